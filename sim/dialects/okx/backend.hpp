#pragma once

#include "sim/dialects/common/order_records.hpp"
#include "sim/dialects/common/requests.hpp"
#include "sim/dialects/okx/rows.hpp"
#include "sim/dialects/okx/settings.hpp"
#include "sim/engine/engine.hpp"
#include "sim/host/order_audit.hpp"

namespace cafnode::sim::okx {

using account_records = order_records<order_row, fill_row, position_row>;
using order_record = account_records::order_record;
using algo_records = order_records<algo_row, fill_row, position_row>;

/// What has happened to one account and is not on its channels yet.
struct account_events {
  std::vector<order_update> orders;
  std::vector<position_row> positions;
  std::vector<algo_row> algos;
};

struct account_state {
  account_records records;
  algo_records algos;
  std::optional<bool> is_hedged; // once the account has set its position mode
};

/// The engine and the accounts, seen in OKX's terms. It turns what the engine does into rows, which it keeps for
/// queries and queues for the channels.
class backend final : private matching_listener {
public:
  backend(host_services& host, const exchange_options& market);

  [[nodiscard]] engine& core() { return engine_; }

  [[nodiscard]] const std::vector<instrument_row>& instruments() const { return instruments_; }

  /// Null when there is none.
  [[nodiscard]] const instrument_row* find(std::string_view id) const;
  [[nodiscard]] const instrument_row* find(std::int64_t code) const;

  [[nodiscard]] listing& listing_of(const instrument_row& on) { return engine_.instruments().at(on.number); }

  [[nodiscard]] account_state& state_of(const std::string& account) { return accounts_[account]; }

  [[nodiscard]] bool is_hedged(const std::string& account);

  /// The user id, the same for all keys of an account.
  [[nodiscard]] std::int64_t uid_of(const std::string& account) const;

  /// The positions of an account at a moment, also flat ones that it has traded.
  [[nodiscard]] std::vector<position_row> positions_of(const std::string& account, base::time_point then);

  /// Gives the engine an order that the gateway took. One that it refuses now ends as cancelled by the system.
  void place(const order_request& asked, const order_row& row);

  /// The same for an algo order, which leaves no trace if it is refused.
  [[nodiscard]] order_result place(const order_request& asked, const algo_row& row);

  /// The news that waits for the orders-algo channel.
  [[nodiscard]] std::vector<algo_row>& algo_updates_of(const std::string& account) { return events_[account].algos; }

  /// The updates that wait for the orders channel.
  [[nodiscard]] std::vector<order_update>& updates_of(const std::string& account) { return events_[account].orders; }

  /// Each is for the positions of `account`, or of everybody if it is empty. Funding is no fill.
  void pay_funding(std::string_view account);
  void liquidate(std::string_view account, std::string_view how, std::int64_t percent);

  /// Queries lose the cancelled orders that never traded.
  void forget_closed(std::string_view account);

  /// Rises with each change of the book.
  [[nodiscard]] std::uint64_t book_changes(const instrument_row& on) const { return book_changes_[on.number]; }

  [[nodiscard]] std::map<std::string, account_events> take_events() { return std::exchange(events_, {}); }

  [[nodiscard]] std::vector<trade> take_trades() { return std::exchange(trades_, {}); }

private:
  void on_order(const order& changed) override;

  void on_trade(const trade& made) override { trades_.push_back(made); }

  void on_user_trade(const user_trade& made) override;
  void on_stop(const order& changed);
  [[nodiscard]] order_row first_row_of(const order& fresh);
  void keep(const std::string& account, order_update update);
  void keep_fill(const std::string& account, order_row row, int sub_type);
  void keep_position(const std::string& account, position_row held);
  void close_position(const std::string& account, const position_row& held, std::string_view how, std::int64_t percent);
  [[nodiscard]] std::vector<std::pair<std::string, position_row>> open_positions(std::string_view account);

  host_services& host_;
  const settings& options_;
  std::vector<instrument_row> instruments_;
  order_audit audit_;
  engine engine_;
  std::map<std::string, account_state> accounts_;
  std::map<std::string, account_events> events_;
  std::vector<trade> trades_;
  std::vector<std::uint64_t> book_changes_;
  const order_row* placing_ = nullptr;
  const algo_row* placing_algo_ = nullptr;
  std::uint64_t bills_ = 680'800'019'754'098'688;
};

/// Null unless the engine has the order open.
[[nodiscard]] order* open_order(backend& exchange, const order_row& row);

/// By its id, or the latest with the label if that is empty. Null when there is none.
[[nodiscard]] const algo_records::order_record* find_algo(backend& exchange, const std::string& account,
                                                          std::string_view id, std::string_view label = {});

} // namespace cafnode::sim::okx

#pragma once

#include "sim/dialects/bybit/encode_market.hpp"
#include "sim/dialects/bybit/settings.hpp"
#include "sim/dialects/common/order_records.hpp"
#include "sim/dialects/common/requests.hpp"
#include "sim/engine/engine.hpp"
#include "sim/host/order_audit.hpp"

#include <set>

namespace cafnode::sim::bybit {

using account_records = order_records<order_row, execution_row, position_row>;
using order_record = account_records::order_record;

/// What has happened to one account and is not on its streams yet.
struct account_events {
  std::vector<order_row> orders;
  std::vector<execution_row> executions;
  std::vector<position_row> positions;
};

struct account_state {
  account_records records;
  std::set<std::size_t> hedged;                            // symbols that were switched to hedge mode
  base::time_point labels_freed = base::time_point::min(); // orders that closed before have given up their label
};

/// The engine and the accounts, seen in Bybit's terms. It turns what the engine does into rows, which it keeps for
/// queries and queues for the streams.
class backend final : private matching_listener {
public:
  backend(host_services& host, const exchange_options& market);

  [[nodiscard]] engine& core() { return engine_; }

  [[nodiscard]] const std::vector<symbol_row>& symbols() const { return symbols_; }

  [[nodiscard]] const symbol_row* find(category group, std::string_view symbol) const;

  [[nodiscard]] listing& listing_of(const symbol_row& on) { return engine_.instruments().at(on.number); }

  [[nodiscard]] account_state& state_of(const std::string& account) { return accounts_[account]; }

  [[nodiscard]] bool is_hedged(const std::string& account, const symbol_row& on);

  /// Gives the engine an order that the gateway took. One that it refuses now ends as Rejected.
  void place(const order_request& asked, const order_row& row);
  void reject(const std::string& account, order_row row, std::string_view reason);

  /// Logs a refusal, and gives it in Bybit's words.
  status refuse(const order_request& asked, refusal why);

  /// Queues a row for the order stream alone.
  void push(const std::string& account, order_row row) { events_[account].orders.push_back(std::move(row)); }

  /// Writes a row of `type` for each position of `account` (empty: of everybody). Funding costs a fee; any other type
  /// closes the position at the mark price.
  void settle_positions(std::string_view account, std::string_view type, std::int64_t percent = 100);

  /// What a restart does: order/realtime loses the closed orders.
  void forget_closed(std::string_view account, bool frees_labels);

  [[nodiscard]] std::vector<coin_row> coins_of(const std::string& account) { return balances_of(engine_, account); }

  [[nodiscard]] position_row with_margin(const std::string& account, position_row held);
  [[nodiscard]] ticker_row ticker_of(const symbol_row& on);
  [[nodiscard]] book_view book_of(const symbol_row& on, std::size_t depth);

  /// Rises with each change of the book.
  [[nodiscard]] std::uint64_t book_seq(const symbol_row& on) const { return book_seqs_[on.number]; }

  [[nodiscard]] std::map<std::string, account_events> take_events() { return std::exchange(events_, {}); }

  [[nodiscard]] std::vector<trade> take_trades() { return std::exchange(trades_, {}); }

private:
  void on_order(const order& changed) override;

  void on_trade(const trade& made) override { trades_.push_back(made); }

  void on_user_trade(const user_trade& made) override;
  void keep_order(const std::string& account, const order_row& row);
  void keep_execution(const std::string& account, execution_row row);
  void settle(const std::string& account, const position_row& held, std::string_view type, std::int64_t percent);

  host_services& host_;
  const settings& options_;
  std::vector<symbol_row> symbols_;
  order_audit audit_;
  engine engine_;
  std::map<std::string, account_state> accounts_;
  std::map<std::string, account_events> events_;
  std::vector<trade> trades_;
  std::uint64_t seq_ = 1'000'000;
  std::vector<std::uint64_t> book_seqs_;
  const order_row* placing_ = nullptr;
};

/// The settings of a host that serves Bybit.
[[nodiscard]] inline const settings& settings_of(const host_services& host) {
  return static_cast<const settings&>(host.options);
}

} // namespace cafnode::sim::bybit

#pragma once

#include "sim/dialects/binance/encode_market.hpp"
#include "sim/dialects/binance/rows.hpp"
#include "sim/dialects/binance/settings.hpp"
#include "sim/dialects/common/order_records.hpp"
#include "sim/dialects/common/request_params.hpp"
#include "sim/engine/engine.hpp"
#include "sim/host/order_audit.hpp"

namespace cafnode::sim::binance {

using account_records = order_records<order_row, trade_row, position_row>;
using algo_records = order_records<algo_row, trade_row, position_row>;

struct account_state {
  account_records records;
  algo_records algos;
  bool is_hedged = false;
};

/// One payload for an account's user stream.
struct user_event {
  std::string account;
  std::string_view type;
  std::string payload;
};

/// The engine and the accounts, seen in Binance's terms. It turns what the engine does into rows for queries and into
/// events for the streams.
class backend final : private matching_listener {
public:
  using level_listener = std::function<void(const symbol_row&, side, numeric price, std::uint64_t book_id)>;

  backend(host_services& host, const exchange_options& market);

  [[nodiscard]] engine& core() { return engine_; }

  [[nodiscard]] const std::vector<symbol_row>& symbols() const { return symbols_; }

  [[nodiscard]] listing& listing_of(const symbol_row& on) { return engine_.instruments().at(on.number); }

  [[nodiscard]] account_state& state_of(const std::string& account) { return accounts_[account]; }

  /// Reads the parameter `symbol`, which is required. Null: the mistake is noted.
  [[nodiscard]] const symbol_row* read_symbol(request_params& given) const;
  [[nodiscard]] market_state market_of(const symbol_row& on);
  [[nodiscard]] bool is_hedged(const std::string& account);

  /// `row` has what the engine does not keep. `modify_id` is echoed in the event of the edit.
  [[nodiscard]] order_result place(const order_request& asked, const order_row& row);
  [[nodiscard]] order_result place(const order_request& asked, const algo_row& row);
  [[nodiscard]] order_result edit(order& open, const edit_request& asked, std::uint64_t by,
                                  std::optional<std::int64_t> modify_id);

  /// By its id, or the latest with the label if that is empty. Null when there is none.
  [[nodiscard]] const algo_records::order_record* find_algo(const std::string& account, std::string_view id,
                                                            std::string_view label = {});

  /// Each is for one account, or for all if it is empty. A liquidation closes every position at the mark price.
  void pay_funding(std::string_view account);
  void liquidate(std::string_view account, std::string_view how, std::int64_t percent);
  void forget_closed(std::string_view account);

  /// `to` hears of each change of a level of a book, while the engine works.
  void listen_to_books(level_listener to) { on_level_ = std::move(to); }

  [[nodiscard]] std::vector<user_event> take_events() { return std::exchange(events_, {}); }

  [[nodiscard]] std::vector<trade> take_trades() { return std::exchange(trades_, {}); }

private:
  void on_order(const order& changed) override;

  void on_trade(const trade& made) override { trades_.push_back(made); }

  void on_user_trade(const user_trade& made) override;
  void on_stop(const order& changed);
  void on_plain_order(const order& changed, const order_row* first);
  void report_algo(const std::string& account, const algo_row& row);
  void report_order(const std::string& account, const order_row& row, std::string_view execution);
  void report_trade(const std::string& account, trade_row made);
  void report_position(const std::string& account, const position_row& held, std::optional<numeric> funding);
  [[nodiscard]] std::vector<std::pair<std::string, position_row>> open_positions(std::string_view account) const;

  host_services& host_;
  const settings& options_;
  std::vector<symbol_row> symbols_;
  order_audit audit_;
  engine engine_;
  std::map<std::string, account_state> accounts_;
  std::vector<user_event> events_;
  std::vector<trade> trades_;
  std::uint64_t last_book_id_ = 600'000'000'000; // all books draw from it
  std::vector<std::uint64_t> book_ids_;
  level_listener on_level_;
  const order_row* placing_ = nullptr;
  const algo_row* placing_algo_ = nullptr;
  std::optional<std::int64_t> modify_id_;
};

} // namespace cafnode::sim::binance

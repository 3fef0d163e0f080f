#pragma once

#include "actors/venues/binance/decode_stop.hpp"
#include "actors/venues/binance/rest_client.hpp"
#include "actors/venues/rest/query_calls.hpp"

namespace cafnode::binance {

/// What the machine's owner asks by REST. No answer is dated: Binance does not say when it read its content.
class queries final : public venues::rest::query_calls {
public:
  using request_id = venues::request_id;

  explicit queries(rest_client& rest);

  /// The list of the whole account weighs 40, and that of a symbol 1. So once the account was listed, only the symbols
  /// in use are, and the whole account again every five minutes. For a new connection it is due a minute after the last
  /// of any connection with its key.
  request_id open_orders();

  /// The next list of open orders has the stops of this symbol too.
  void expect_stops_in(std::string_view symbol) { stop_symbols_.emplace(symbol); }

  /// For lists that wait for another connection's list of the whole account, of its orders or of its trades.
  void retry_lists();
  [[nodiscard]] std::optional<base::time_point> lists_due() const;

  /// By its id, or by its label if it has none.
  request_id look_up(const venues::order_ref& order);
  request_id closed_orders(std::string_view instrument, std::size_t offset);
  request_id fills_of(const venues::order_ref& order, bool is_old = false);
  request_id fills_since(std::string_view instrument, std::int64_t since_ms);
  request_id positions();
  request_id balances();
  request_id instruments();
  request_id read(std::string_view path, std::string_view params);
  request_id set_leverage(std::string_view instrument, base::numeric leverage);
  request_id cancel_all(std::string_view instrument);

private:
  struct wanted_trades {
    request_id id = 0;
    std::int64_t since_ms = 0;
    base::time_point from{}; // an earlier answer is too old
  };

  void list_account_trades(const wanted_trades& wanted);
  void list_trades(request_id id, std::string_view instrument, std::int64_t since_ms);
  venues::orders_listed listing_of(request_id id, row_list<order_row>& list);
  void list_stops(request_id id);
  void look_up_stop(request_id id, const venues::order_ref& stop);
  /// `stop` has made the order, and stands for it while it is not found.
  void search(request_id id, const venues::order_ref& order, std::optional<venues::order_report> stop);
  void list_open_orders(request_id id);
  void list_whole_account(request_id id, bool is_optional);
  void end_open_orders(request_id id, base::time_point asked, row_list<order_row>& list);
  void cancel_symbols(request_id id, const std::string& instrument, row_list<order_row> open);

  rest_client& rest_;
  connection& link_;
  base::time_point whole_list_due_{};         // by the lists of this connection
  std::vector<request_id> waiting_lists_;     // fewer than the owner may have open
  std::vector<wanted_trades> waiting_trades_; // likewise
  base::time_point lists_due_{};
  std::set<std::string> stop_symbols_;
  std::map<request_id, row_list<algo_row>> listed_stops_;      // of lists whose orders are being read
  std::map<std::string, std::string, std::less<>> next_pages_; // by symbol: the time up to which closed orders go on
};

} // namespace cafnode::binance

#pragma once

#include "actors/venues/okx/stop_queries.hpp"
#include "actors/venues/rest/history.hpp"
#include "actors/venues/rest/query_calls.hpp"

#include <string>

namespace cafnode::okx {

/// What the machine's owner asks by REST.
class queries final : public venues::rest::query_calls {
public:
  using request_id = venues::request_id;

  explicit queries(rest_client& rest);

  /// The next list of open orders has the stops too.
  void expect_stops() noexcept { lists_stops_ = has_had_stops_ = true; }

  request_id open_orders();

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
  struct order_search {
    request_id id = 0;
    std::string instrument, order_id, label;
    std::optional<venues::order_report> stop{}; // that has made the order, and stands for it until it is found

    [[nodiscard]] bool names(const venues::order_report& order) const noexcept {
      return order.instrument == instrument && (order_id.empty() ? order.label == label : order.order_id == order_id);
    }
  };

  /// Asks for a list without pages. `listed` makes the answer of its rows and the number of those that are unreadable.
  template<class Row, class Listed>
  request_id ask_rows(std::string_view what, venues::rest::call call, Listed listed);

  void list_orders(request_id id, list_outcome<stop_row> stops);
  void look_up_stop(request_id id, const venues::order_ref& stop);
  void search(const order_search& wanted);
  void mark_other_mode(const venues::rest::fill_span& span, bool is_old, venues::fills_listed listed);
  void label_fills(const venues::rest::fill_span& span, venues::fills_listed listed);
  void on_looked_up(const order_search& wanted, const rest_outcome& outcome);
  void search_history(const order_search& wanted);
  void read_span(venues::rest::fill_span span, bool is_old);

  rest_client& rest_;
  connection& link_;
  venues::rest::closed_pages closed_;
  bool lists_stops_ = false;
  bool has_had_stops_ = false;
};

} // namespace cafnode::okx

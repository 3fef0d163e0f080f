#pragma once

#include "actors/venues/okx/paged_list.hpp"
#include "actors/venues/rest/history.hpp"
#include "actors/venues/rest/query_calls.hpp"

#include <string>

namespace cafnode::okx {

/// What the machine's owner asks by REST.
class queries final : public venues::rest::query_calls {
public:
  using request_id = venues::request_id;

  explicit queries(rest_client& rest);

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
  request_id cancel_all(std::string_view instrument);

private:
  struct order_search {
    request_id id = 0;
    std::string instrument, order_id, label;

    [[nodiscard]] bool names(const venues::order_report& order) const noexcept {
      return order.instrument == instrument && (order_id.empty() ? order.label == label : order.order_id == order_id);
    }
  };

  /// Asks for a list without pages. `listed` makes the answer of its rows and the number of those that are unreadable.
  template<class Row, class Listed>
  request_id ask_rows(std::string_view what, venues::rest::call call, Listed listed);

  void on_looked_up(const order_search& wanted, const rest_outcome& outcome);
  void search_history(const order_search& wanted);
  void read_span(venues::rest::fill_span span, bool is_old);

  rest_client& rest_;
  connection& link_;
  venues::rest::closed_pages closed_;
};

} // namespace cafnode::okx

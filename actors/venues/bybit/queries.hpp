#pragma once

#include "actors/venues/bybit/paged_list.hpp"
#include "actors/venues/rest/history.hpp"
#include "actors/venues/rest/query_calls.hpp"

#include <string>
#include <vector>

namespace cafnode::bybit {

/// What the machine's owner asks by REST.
class queries final : public venues::rest::query_calls {
public:
  using request_id = venues::request_id;

  explicit queries(rest_client& rest);

  request_id open_orders();

  /// By its id, or by its label if it has none.
  request_id look_up(const venues::order_ref& order);
  request_id closed_orders(std::string_view instrument, std::size_t offset);
  request_id fills_of(const venues::order_ref& order);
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
    std::int64_t exchange_ms = 0; // of the first answer
    std::vector<venues::order_report> duplicates{};
  };

  using fill_span = venues::rest::fill_span;

  void search(order_search wanted, bool in_history);
  void read_span(fill_span span);

  rest_client& rest_;
  connection& link_;
  venues::rest::closed_pages closed_;
};

} // namespace cafnode::bybit

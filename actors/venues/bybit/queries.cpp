#include "actors/venues/bybit/queries.hpp"

#include "actors/venues/bybit/decode_rest.hpp"
#include "actors/venues/bybit/encode.hpp"
#include "actors/venues/bybit/mass_cancel.hpp"
#include "actors/venues/bybit/venue.hpp"
#include "actors/venues/rest/json_params.hpp"
#include "actors/venues/rest/query_string.hpp"

#include <algorithm>

namespace cafnode::bybit {

namespace {

using order_list = list_outcome<venues::order_report>;
using fill_list = list_outcome<venues::fill_report>;

constexpr const char* realtime_path = "/v5/order/realtime";
constexpr const char* history_path = "/v5/order/history";
constexpr const char* executions_path = "/v5/execution/list";
constexpr std::size_t orders_per_page = 50;
constexpr std::size_t open_order_pages_max = 1'000;
constexpr std::int64_t span_max_ms = std::int64_t{7} * 24 * 3'600'000;

std::string naming(std::string_view order_id, std::string_view label, std::string query) {
  venues::rest::add_parameter(query, order_id.empty() ? "orderLinkId" : "orderId", order_id.empty() ? label : order_id);
  return query;
}

/// Also for a coin that is not traded any more: what is still held in it would else count as closed.
std::vector<std::string> position_queries_for(const connection& link) {
  auto all = queries_for(link, {}, "limit=200");
  const auto& coins = link.config().own.bybit.settle_coins;
  if (link.category() == venues::bybit_category::linear)
    for (const std::string coin : {"USDT", "USDC"})
      if (std::find(coins.begin(), coins.end(), coin) == coins.end())
        all.push_back("category=linear&settleCoin=" + coin + "&limit=200");
  return all;
}

} // namespace

queries::queries(rest_client& rest) : query_calls{rest, query_credits}, rest_{rest}, link_{rest.link()} {}

queries::request_id queries::open_orders() {
  const auto id = begin("open orders");
  if (id != 0)
    read_list<venues::order_report>(
        rest_, {realtime_path, queries_for(link_, {}, "openOnly=0&limit=50"), open_order_pages_max},
        [this, id](order_list list) {
          answer(id, list.failure, venues::orders_listed{id, std::move(list.rows), list.exchange_ms, list.unreadable});
        });
  return id;
}

queries::request_id queries::look_up(const venues::order_ref& order) {
  const auto id = order.order_id.empty() && order.label.empty() ? 0 : begin("the look-up of an order");
  if (id != 0)
    search({id, std::string{order.instrument}, std::string{order.order_id}, std::string{order.label}}, false);
  return id;
}

/// The realtime list has the open orders and the latest closed ones; a restart at Bybit empties it of those.
void queries::search(order_search wanted, bool in_history) {
  list_request request{.path = in_history ? history_path : realtime_path,
                       .queries =
                           queries_for(link_, wanted.instrument, naming(wanted.order_id, wanted.label, "limit=50")),
                       .rows_enough = 1};
  read_list<venues::order_report>(rest_, std::move(request), [this, wanted, in_history](order_list list) mutable {
    // An answer with other orders has not looked for ours, and proves nothing.
    list.unreadable += std::erase_if(list.rows, [&wanted](const venues::order_report& one) {
      return wanted.order_id.empty() ? one.label != wanted.label : one.order_id != wanted.order_id;
    });
    if (!in_history)
      wanted.exchange_ms = list.exchange_ms;
    // The refusal of a second order under the label is not the order.
    const bool is_absent =
        !list.failure && list.unreadable == 0 && std::all_of(list.rows.begin(), list.rows.end(), [](const auto& one) {
          return one.cause() == venues::cancel_cause::duplicate_label;
        });
    if (is_absent && !in_history) {
      wanted.duplicates = std::move(list.rows);
      return search(std::move(wanted), true);
    }
    if (list.rows.empty())
      list.rows = std::move(wanted.duplicates);
    answer(wanted.id, list.failure,
           venues::orders_listed{wanted.id, std::move(list.rows), wanted.exchange_ms, list.unreadable});
  });
}

queries::request_id queries::closed_orders(std::string_view instrument, std::size_t offset) {
  const auto id = begin("closed orders");
  if (id == 0)
    return 0;
  const auto wanted = closed_.begin(id, instrument, offset);
  list_request request{.path = history_path,
                       .queries = queries_for(link_, instrument, "limit=50"),
                       .rows_enough = instrument.empty() ? 0 : wanted.rows_enough(orders_per_page),
                       .cursor = wanted.cursor,
                       .keeps_closed_only = true};
  read_list<venues::order_report>(rest_, std::move(request), [this, wanted](order_list list) {
    answer(wanted.id, list.failure, closed_.listed(wanted, list));
  });
  return id;
}

queries::request_id queries::fills_of(const venues::order_ref& order) {
  const auto id = order.order_id.empty() && order.label.empty() ? 0 : begin("the trades of an order");
  if (id == 0)
    return 0;
  auto parts = queries_for(link_, order.instrument, naming(order.order_id, order.label, "limit=100"));
  parts.resize(1); // the order's name stands over a settle coin
  read_list<venues::fill_report>(rest_, {executions_path, std::move(parts)}, [this, id](fill_list list) {
    answer(id, list.failure, fill_span{id, {}}.listed(list));
  });
  return id;
}

queries::request_id queries::fills_since(std::string_view instrument, std::int64_t since_ms) {
  const auto id = begin("trades");
  if (id == 0)
    return 0;
  const auto now_ms = link_.exchange_ms();
  const auto from_ms = std::max({since_ms, now_ms - registry_row.proof.trades_kept_ms, std::int64_t{1}});
  // A span that ends within the next hour might end before the last page is read.
  const bool is_cut = from_ms < now_ms - span_max_ms + 3'600'000;
  read_span({id, std::string{instrument}, from_ms, is_cut ? std::min(from_ms + span_max_ms, now_ms) : 0});
  return id;
}

void queries::read_span(fill_span span) {
  auto times = "limit=100&startTime=" + std::to_string(span.from_ms);
  if (span.until_ms != 0)
    times += "&endTime=" + std::to_string(span.until_ms);
  read_list<venues::fill_report>(rest_,
                                 {executions_path, queries_for(link_, span.instrument, times), fill_span::pages_max},
                                 [this, span](fill_list list) mutable {
                                   if (span.cut(list, span_max_ms))
                                     return read_span(std::move(span));
                                   answer(span.id, list.failure, span.listed(list));
                                 });
}

queries::request_id queries::positions() {
  if (link_.category() == venues::bybit_category::spot)
    return no_positions();
  const auto id = begin("positions");
  if (id != 0) {
    read_list<venues::position_report>(
        rest_, {"/v5/position/list", position_queries_for(link_)},
        [this, id](list_outcome<venues::position_report> list) {
          answer(id, list.failure,
                 venues::positions_listed{id, std::move(list.rows), list.exchange_ms, list.unreadable});
        });
  }
  return id;
}

queries::request_id queries::balances() {
  const auto id = begin("balances");
  if (id != 0)
    read_list<wallet_row>(
        rest_, {"/v5/account/wallet-balance", {"accountType=UNIFIED"}}, [this, id](list_outcome<wallet_row> list) {
          if (!list.failure && list.unreadable != 0) // a currency that is left out would look like zero
            list.failure = venues::request_failed{.request = id,
                                                  .text = "a balance does not fit: it is 10^18 or more, or no number"};
          venues::balances_listed found{id, {}};
          for (const auto& one : list.rows)
            found.balances.insert(found.balances.end(), one.coins.begin(), one.coins.end());
          if (!list.rows.empty() && list.rows.front().total.maintenance_margin)
            found.total = list.rows.front().total;
          answer(id, list.failure, found);
        });
  return id;
}

queries::request_id queries::instruments() {
  const auto id = begin("instruments");
  if (id == 0)
    return 0;
  list_request request{.path = "/v5/market/instruments-info",
                       .queries = {"category=" + std::string{word_of(link_.category())} + "&limit=500"},
                       .is_signed = false};
  if (link_.category() == venues::bybit_category::linear) // pre-market contracts are listed only when asked for
    request.queries.push_back(request.queries.front() + "&status=PreLaunch");
  read_list<venues::instrument_rules>(
      rest_, std::move(request), [this, id](list_outcome<venues::instrument_rules> list) {
        answer(id, list.failure, venues::instruments_listed{id, std::move(list.rows), {}, list.unreadable});
      });
  return id;
}

queries::request_id queries::read(std::string_view path, std::string_view params) {
  const bool is_signed = link_.has_login() && !path.starts_with("/v5/market/");
  return read_path("/v5/", {.path = std::string{path}, .is_signed = is_signed}, params);
}

queries::request_id queries::set_leverage(std::string_view instrument, base::numeric leverage) {
  constexpr int code_leverage_unchanged = 110043;
  auto body = R"({"category":")" + std::string{word_of(link_.category())} + '"';
  venues::rest::add_text(body, "symbol", instrument);
  venues::rest::add_text(body, "buyLeverage", leverage.to_string());
  venues::rest::add_text(body, "sellLeverage", leverage.to_string());
  return change_setting({.path = "/v5/position/set-leverage", .body = body + '}'}, code_leverage_unchanged);
}

queries::request_id queries::cancel_all(std::string_view instrument) {
  const auto id = begin_cancel_all();
  if (id == 0)
    return 0;
  cancel_all_orders(rest_, instrument, [this, id](std::int64_t count, std::optional<venues::request_failed> failure) {
    end_cancel_all(id, count, std::move(failure));
  });
  return id;
}

} // namespace cafnode::bybit

#include "actors/venues/bybit/queries.hpp"

#include "actors/venues/bybit/encode.hpp"
#include "actors/venues/bybit/mass_cancel.hpp"
#include "actors/venues/bybit/venue.hpp"
#include "actors/venues/rest/query_string.hpp"

#include <algorithm>
#include <tuple>

namespace cafnode::bybit {

namespace {

using order_list = list_outcome<venues::order_report>;
using fill_list = list_outcome<venues::fill_report>;

constexpr const char* realtime_path = "/v5/order/realtime";
constexpr const char* history_path = "/v5/order/history";
constexpr const char* executions_path = "/v5/execution/list";
constexpr std::size_t orders_per_page = 50;
constexpr std::size_t open_order_pages_max = 400;
constexpr std::size_t fill_pages_max = 50;
constexpr std::size_t default_fills_per_page = 50;
constexpr int span_cuts_max = 8;
constexpr std::size_t bookmarks_max = 64;
constexpr std::int64_t span_max_ms = std::int64_t{7} * 24 * 3'600'000;

std::string naming(std::string_view order_id, std::string_view label, std::string query) {
  venues::rest::add_parameter(query, order_id.empty() ? "orderLinkId" : "orderId", order_id.empty() ? label : order_id);
  return query;
}

/// Bybit lists the newest first, and those of one millisecond in any order.
venues::fills_listed oldest_first(venues::request_id id, fill_list& list) {
  std::reverse(list.rows.begin(), list.rows.end());
  std::stable_sort(list.rows.begin(), list.rows.end(), [](const auto& one, const auto& other) {
    return std::tie(one.at_ms, one.trade_seq) < std::tie(other.at_ms, other.trade_seq);
  });
  return {id, std::move(list.rows), false, list.exchange_ms, list.unreadable};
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

queries::request_id queries::begin(std::string_view what, bool is_urgent) {
  if (!rest_.has_room(is_urgent) || no_positions_.size() >= link_.config().pending_max)
    return 0;
  open_.emplace(++last_id_, what);
  return last_id_;
}

void queries::answer(request_id id, std::optional<venues::request_failed> failure, const venues::event& otherwise) {
  if (open_.erase(id) == 0)
    return;
  if (!failure)
    return link_.out().emit(otherwise);
  failure->request = id;
  link_.out().emit(*failure);
}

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
  const auto mark = std::find_if(bookmarks_.begin(), bookmarks_.end(), [&](const bookmark& one) {
    return one.offset == offset && one.instrument == instrument;
  });
  const auto skipped = mark == bookmarks_.end() ? offset : 0; // without a cursor the list is read from its start
  list_request request{.path = history_path,
                       .queries = queries_for(link_, instrument, "limit=50"),
                       .rows_enough = instrument.empty() ? 0 : skipped + orders_per_page,
                       .cursor = mark == bookmarks_.end() ? std::string{} : mark->cursor,
                       .keeps_closed_only = true};
  read_list<venues::order_report>(
      rest_, std::move(request), [this, id, offset, skipped, name = std::string{instrument}](order_list list) {
        list.rows.erase(list.rows.begin(),
                        list.rows.begin() + static_cast<std::ptrdiff_t>(std::min(skipped, list.rows.size())));
        const bool has_more = !list.cursor.empty();
        if (has_more)
          bookmarks_.push_front({name, offset + list.rows.size() + list.unreadable, list.cursor});
        if (bookmarks_.size() > bookmarks_max)
          bookmarks_.pop_back();
        answer(id, list.failure,
               venues::orders_listed{id, std::move(list.rows), list.exchange_ms, list.unreadable, has_more});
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
    // Beside an order's name Bybit may ignore all else, the cursor too. Less than its default page is then all there
    // is.
    if (list.repeats && list.rows.size() + list.unreadable < default_fills_per_page)
      list.failure.reset();
    answer(id, list.failure, oldest_first(id, list));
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
  read_list<venues::fill_report>(rest_, {executions_path, queries_for(link_, span.instrument, times), fill_pages_max},
                                 [this, span](fill_list list) mutable {
                                   // Too many: what was read is the newest, and the oldest is wanted. The older half of
                                   // the rest is tried.
                                   const auto reached_ms = list.rows.empty() ? 0 : list.rows.back().at_ms;
                                   if (list.is_too_long && span.cuts < span_cuts_max && reached_ms > span.from_ms + 1) {
                                     span.until_ms =
                                         span.from_ms + std::min(reached_ms - span.from_ms, span_max_ms) / 2;
                                     ++span.cuts;
                                     return read_span(std::move(span));
                                   }
                                   auto listed = oldest_first(span.id, list);
                                   listed.has_more = span.until_ms != 0;
                                   listed.continues_ms = span.until_ms;
                                   answer(span.id, list.failure, std::move(listed));
                                 });
}

queries::request_id queries::positions() {
  const auto id = begin("positions");
  if (id != 0 && link_.category() == venues::bybit_category::spot) {
    no_positions_.push_back(id);
    traffic_.sent.other += query_credits;
    traffic_.answered.other += query_credits;
  } else if (id != 0) {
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
    read_list<venues::balance_report>(rest_, {"/v5/account/wallet-balance", {"accountType=UNIFIED"}},
                                      [this, id](list_outcome<venues::balance_report> list) {
                                        answer(id, list.failure, venues::balances_listed{id, std::move(list.rows)});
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
  read_list<venues::instrument_rules>(
      rest_, std::move(request), [this, id](list_outcome<venues::instrument_rules> list) {
        answer(id, list.failure, venues::instruments_listed{id, std::move(list.rows), {}, list.unreadable});
      });
  return id;
}

queries::request_id queries::read(std::string_view path, std::string_view params) {
  auto query = query_of(params.empty() ? "{}" : params);
  const bool is_path = path.starts_with("/v5/") &&
                       path.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-/") == std::string_view::npos;
  const auto id = query && is_path ? begin("a read") : 0;
  if (id == 0)
    return 0;
  const bool is_signed = link_.has_login() && !path.starts_with("/v5/market/");
  rest_.ask({std::string{path}, std::move(*query), {}, is_signed}, [this, id](const rest_outcome& outcome) {
    std::string_view result;
    if (outcome.result != nullptr)
      outcome.result->raw(result); // it was passed over once, so it is whole
    answer(id, outcome.failure, venues::read_answered{id, result});
  });
  return id;
}

queries::request_id queries::cancel_all(std::string_view instrument) {
  const auto id = begin("cancel all", true);
  if (id == 0)
    return 0;
  ++traffic_.sent.matching;
  cancel_all_orders(rest_, instrument, [this, id](std::int64_t count, std::optional<venues::request_failed> failure) {
    ++traffic_.answered.matching;
    answer(id, std::move(failure), venues::all_cancelled{id, count});
  });
  return id;
}

void queries::tick() {
  for (const auto id : std::exchange(no_positions_, {}))
    answer(id, std::nullopt, venues::positions_listed{id, {}, link_.exchange_ms()});
}

std::optional<base::time_point> queries::next_due() const {
  return no_positions_.empty() ? std::nullopt : std::optional{link_.now().steady};
}

void queries::abandon() {
  for (const auto& [id, what] : std::exchange(open_, {}))
    link_.out().emit(venues::request_failed{id, 0, venues::disposition::unknown,
                                            std::string{what} + ": the connection ended without an answer"});
}

} // namespace cafnode::bybit

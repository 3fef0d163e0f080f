#include "actors/venues/okx/queries.hpp"

#include "actors/venues/okx/decode_frame.hpp"
#include "actors/venues/okx/decode_rest.hpp"
#include "actors/venues/okx/encode.hpp"
#include "actors/venues/okx/instrument_codes.hpp"
#include "actors/venues/okx/mass_cancel.hpp"
#include "actors/venues/okx/venue.hpp"
#include "actors/venues/rest/json_params.hpp"
#include "actors/venues/rest/query_string.hpp"

#include <algorithm>

namespace cafnode::okx {

namespace {

using order_list = list_outcome<venues::order_report>;
using fill_list = list_outcome<venues::fill_report>;

constexpr const char* order_path = "/api/v5/trade/order";
constexpr const char* history_path = "/api/v5/trade/orders-history";
constexpr std::size_t orders_per_page = 100;
constexpr std::size_t open_order_pages_max = 400;
constexpr std::int64_t bill_slack_ms = 60'000; // a bill is dated when the balance changes
constexpr std::int64_t archive_kept_ms = std::int64_t{89} * 24 * 3'600'000;

const char* fills_path(bool is_old) noexcept {
  return is_old ? "/api/v5/trade/fills-history" : "/api/v5/trade/fills";
}

/// Whether a `clOrdId` has the form that OKX gives to the order of a stop.
bool is_made_by_okx(std::string_view label) noexcept {
  return label.size() > 1 && label.front() == 'O' && label.find_first_not_of("0123456789", 1) == std::string_view::npos;
}

/// An instrument may have several rows, such as that of a closed position. False: the sum cannot be held.
bool add_position(std::vector<venues::position_report>& to, venues::position_report one) {
  const auto same =
      std::find_if(to.begin(), to.end(), [&one](const auto& each) { return each.instrument == one.instrument; });
  if (same == to.end()) {
    to.push_back(std::move(one));
    return true;
  }
  const auto sum = same->size + one.size;
  if (sum.magnitude() == base::numeric::most())
    return false;
  const auto changed_ms = std::max(same->changed_ms, one.changed_ms);
  if (same->size.is_zero()) {
    *same = std::move(one);
  } else if (!one.size.is_zero()) { // two positions have no one price
    same->average_price = same->liquidation_price = same->leverage = {};
    same->open_profit =
        same->open_profit && one.open_profit ? std::optional{*same->open_profit + *one.open_profit} : std::nullopt;
  }
  same->size = sum;
  same->changed_ms = changed_ms;
  return true;
}

} // namespace

queries::queries(rest_client& rest) : query_calls{rest, query_credits}, rest_{rest}, link_{rest.link()} {}

template<class Row, class Listed>
queries::request_id queries::ask_rows(std::string_view what, venues::rest::call call, Listed listed) {
  const auto id = begin(what);
  if (id == 0)
    return 0;
  auto done = [this, id, path = call.path, listed](const rest_outcome& outcome) {
    std::vector<Row> rows;
    if (outcome.failure || !read_rows(*outcome.result, rows))
      return answer(id, outcome.failure ? *outcome.failure : rest_.unreadable(path, *outcome.result), {});
    link_.tell_notes(*outcome.result);
    const venues::event made = listed(id, rows, outcome.result->passed_over());
    if (!link_.is_over())
      answer(id, std::nullopt, made);
  };
  rest_.ask(std::move(call), std::move(done));
  return id;
}

queries::request_id queries::open_orders() {
  const auto id = begin("open orders");
  if (id != 0 && std::exchange(lists_stops_, false) && !link_.is_spot())
    read_waiting_stops(rest_, [this, id](list_outcome<stop_row> stops) { list_orders(id, std::move(stops)); });
  else if (id != 0)
    list_orders(id, {});
  return id;
}

/// The stops are read first, so that one that fires meanwhile is in either list.
void queries::list_orders(request_id id, list_outcome<stop_row> stops) {
  if (stops.failure)
    return answer(id, stops.failure, {});
  read_orders(rest_, {open_orders_path, {page_query(link_, {})}, open_order_pages_max},
              [this, id, stops = std::move(stops)](order_list list) {
                for (const auto& each : stops.rows)
                  list.rows.push_back(each.order);
                answer(id, list.failure,
                       venues::orders_listed{id, std::move(list.rows), 0, list.unreadable + stops.unreadable});
              });
}

queries::request_id queries::look_up(const venues::order_ref& order) {
  const bool is_named = !order.instrument.empty() && !(order.order_id.empty() && order.label.empty());
  const auto id = is_named ? begin("the look-up of an order") : 0;
  if (id == 0)
    return 0;
  if (order.is_stop)
    look_up_stop(id, order);
  else
    search({id, std::string{order.instrument}, std::string{order.order_id}, std::string{order.label}});
  return id;
}

void queries::look_up_stop(request_id id, const venues::order_ref& stop) {
  has_had_stops_ = true;
  read_stop(rest_, stop, [this, id](list_outcome<stop_row> list) {
    if (list.rows.empty())
      return answer(id, list.failure, venues::orders_listed{id, {}, 0, list.unreadable});
    const auto& [own, made_id] = list.rows.front();
    if (made_id.empty())
      return answer(id, std::nullopt, venues::orders_listed{id, {own}});
    search({id, own.instrument, made_id, own.label, own});
  });
}

void queries::search(const order_search& wanted) {
  const bool by_id = !wanted.order_id.empty();
  std::string query;
  venues::rest::add_parameter(query, "instId", wanted.instrument);
  venues::rest::add_parameter(query, by_id ? "ordId" : "clOrdId", by_id ? wanted.order_id : wanted.label);
  rest_.ask({order_path, std::move(query)},
            [this, wanted](const rest_outcome& outcome) { on_looked_up(wanted, outcome); });
}

void queries::on_looked_up(const order_search& wanted, const rest_outcome& outcome) {
  const auto code = outcome.failure ? outcome.failure->code : 0;
  if (code == code_no_instrument)
    return search_history(wanted);
  venues::orders_listed found{wanted.id, {}};
  if (code == code_no_order && wanted.stop)
    found.orders.push_back(*wanted.stop);
  if (outcome.failure)
    return answer(wanted.id, code == code_no_order ? std::nullopt : outcome.failure, found);
  std::vector<order_row> rows;
  if (!read_rows(*outcome.result, rows))
    return answer(wanted.id, rest_.unreadable(order_path, *outcome.result), found);
  link_.tell_notes(*outcome.result);
  for (auto& one : rows)
    if (wanted.names(one.order))
      found.orders.push_back(std::move(one.order));
  found.unreadable = found.orders.empty() ? 1U : 0U; // only its own code says that there is none
  answer(wanted.id, std::nullopt, found);
}

/// An order of an instrument that is not listed any more is in the history alone, which cannot be asked for it by name.
void queries::search_history(const order_search& wanted) {
  read_orders(rest_, {history_path, {page_query(link_, {})}}, [this, wanted](order_list list) {
    std::erase_if(list.rows, [&wanted](const venues::order_report& one) { return !wanted.names(one); });
    const bool is_found = !list.rows.empty();
    answer(wanted.id, is_found ? std::nullopt : list.failure,
           venues::orders_listed{wanted.id, std::move(list.rows), 0, list.unreadable});
  });
}

queries::request_id queries::closed_orders(std::string_view instrument, std::size_t offset) {
  const auto id = begin("closed orders");
  if (id == 0)
    return 0;
  const auto wanted = closed_.begin(id, instrument, offset);
  list_request request{.path = history_path,
                       .queries = {page_query(link_, instrument)},
                       .rows_enough = wanted.rows_enough(orders_per_page),
                       .cursor = wanted.cursor};
  read_orders(rest_, std::move(request),
              [this, wanted](order_list list) { answer(wanted.id, list.failure, closed_.listed(wanted, list)); });
  return id;
}

queries::request_id queries::fills_of(const venues::order_ref& order, bool is_old) {
  const auto id = order.order_id.empty() ? 0 : begin("the trades of an order");
  if (id == 0)
    return 0;
  auto query = page_query(link_, {}); // its instrument may not be listed any more
  venues::rest::add_parameter(query, "ordId", order.order_id);
  read_fills(rest_, {fills_path(is_old), {std::move(query)}},
             [this, id, name = std::string{order.instrument}, order_id = std::string{order.order_id},
              label = std::string{order.label}](fill_list list) {
               std::erase_if(list.rows, [&name](const venues::fill_report& one) {
                 return !name.empty() && one.instrument != name;
               });
               for (auto& one : list.rows)
                 if (!label.empty() && one.order_id == order_id) // a stop may have made the order
                   one.label = label;
               answer(id, list.failure, venues::rest::fill_span{id, {}}.listed(list));
             });
  return id;
}

queries::request_id queries::fills_since(std::string_view instrument, std::int64_t since_ms) {
  const auto id = begin("trades");
  if (id == 0)
    return 0;
  const auto now_ms = link_.exchange_ms();
  const auto from_ms = std::max({since_ms, now_ms - archive_kept_ms, std::int64_t{1}});
  // What is too old for the list of three days comes from the archive, up to well within those days.
  const auto recent_ms = registry_row.proof.trades_kept_ms;
  const bool is_old = from_ms < now_ms - recent_ms;
  read_span({id, std::string{instrument}, from_ms, is_old ? now_ms - recent_ms / 2 : 0}, is_old);
  return id;
}

void queries::read_span(venues::rest::fill_span span, bool is_old) {
  // OKX does not say whether the ends of a span belong to it.
  auto query = page_query(link_, span.instrument) + "&begin=" + std::to_string(span.from_ms - 1);
  if (span.until_ms != 0)
    query += "&end=" + std::to_string(span.until_ms);
  read_fills(rest_, {fills_path(is_old), {std::move(query)}, venues::rest::fill_span::pages_max},
             [this, span, is_old](fill_list list) mutable {
               if (span.cut(list, archive_kept_ms))
                 return read_span(std::move(span), is_old);
               if (list.failure)
                 return answer(span.id, list.failure, {});
               mark_other_mode(span, is_old, span.listed(list));
             });
}

/// A fill does not name its margin mode, but its bill does. A liquidation may be the first sign of the other mode.
void queries::mark_other_mode(const venues::rest::fill_span& span, bool is_old, venues::fills_listed listed) {
  const auto is_forced = [](const venues::fill_report& one) { return one.forced != venues::forced_by::none; };
  if (link_.is_spot() || listed.fills.empty() ||
      (!link_.shared().settings().has_other_margin_mode && std::ranges::none_of(listed.fills, is_forced)))
    return label_fills(span, std::move(listed));
  const bool trades_cross = link_.config().own.okx.trade_mode == venues::okx_trade_mode::cross;
  auto query = page_query(link_, span.instrument) + (trades_cross ? "&mgnMode=isolated" : "&mgnMode=cross") +
               "&begin=" + std::to_string(std::max<std::int64_t>(1, listed.fills.front().at_ms - bill_slack_ms)) +
               "&end=" + std::to_string(listed.fills.back().at_ms + bill_slack_ms);
  read_other_mode_orders(rest_,
                         {is_old ? "/api/v5/account/bills-archive" : "/api/v5/account/bills", {std::move(query)}},
                         [this, span, listed = std::move(listed)](list_outcome<std::string> orders) mutable {
                           if (orders.failure)
                             return answer(span.id, orders.failure, {});
                           std::ranges::sort(orders.rows);
                           for (auto& one : listed.fills)
                             one.is_of_other_position = std::ranges::binary_search(orders.rows, one.order_id);
                           label_fills(span, std::move(listed));
                         });
}

/// A fill does not name the stop that has made its order. The list of fired stops names their orders.
void queries::label_fills(const venues::rest::fill_span& span, venues::fills_listed listed) {
  bool lacks_label = false;
  for (auto& one : listed.fills)
    if (!link_.stops().relabel(one) && one.forced == venues::forced_by::none)
      lacks_label = lacks_label || is_made_by_okx(one.label) || (one.label.empty() && has_had_stops_);
  if (!lacks_label)
    return answer(span.id, std::nullopt, std::move(listed));
  read_fired_stops(rest_, span.instrument,
                   [this, listed = std::move(listed)](const list_outcome<stop_row>& stops) mutable {
                     for (auto& one : listed.fills)
                       if (!link_.stops().relabel(one) && is_made_by_okx(one.label))
                         one.label.clear(); // so that its order is found by its id
                     answer(listed.request, stops.failure, listed);
                   });
}

queries::request_id queries::positions() {
  if (link_.is_spot())
    return no_positions();
  return ask_rows<position_row>(
      "positions", {"/api/v5/account/positions", link_.market_query()},
      [this](request_id id, std::vector<position_row>& rows, std::size_t unreadable) {
        venues::positions_listed found{id, {}, 0, unreadable};
        std::vector<venues::position_report> apart;
        for (auto& one : rows) {
          if (one.is_hedged && one.position.size.is_zero()) // left from before a change of the mode
            continue;
          if (one.is_hedged && link_.trades())
            link_.refuse_hedge_mode();
          const bool is_apart = !one.is_hedged && link_.is_other_margin_mode(one.margin_mode);
          if (is_apart && !one.position.size.is_zero()) {
            link_.note_other_margin_mode(one.position.instrument);
            apart.push_back(one.position);
          }
          if (one.is_hedged || (!is_apart && !add_position(found.positions, std::move(one.position))))
            ++found.unreadable;
        }
        if (!apart.empty())
          found.of_all_modes = found.positions;
        for (auto& one : apart)
          found.unreadable += add_position(found.of_all_modes, std::move(one)) ? 0 : 1;
        return found;
      });
}

queries::request_id queries::balances() {
  return ask_rows<wallet_row>(
      "balances", {"/api/v5/account/balance"},
      [](request_id id, std::vector<wallet_row>& rows, std::size_t unreadable) -> venues::event {
        if (unreadable != 0) // a currency that is left out would look like zero
          return venues::request_failed{.request = id,
                                        .text = "a balance does not fit: it is 10^18 or more, or no number"};
        venues::balances_listed found{id, {}};
        for (const auto& one : rows)
          found.balances.insert(found.balances.end(), one.coins.begin(), one.coins.end());
        if (!rows.empty() && rows.front().total.maintenance_margin)
          found.total = rows.front().total;
        return found;
      });
}

queries::request_id queries::instruments() {
  return ask_rows<instrument_row>("instruments", instruments_call(link_),
                                  [](request_id id, std::vector<instrument_row>& rows, std::size_t unreadable) {
                                    venues::instruments_listed found{id, {}, {}, unreadable};
                                    for (auto& one : rows)
                                      found.instruments.push_back(std::move(one.rules));
                                    return found;
                                  });
}

queries::request_id queries::read(std::string_view path, std::string_view params) {
  if (auto& shared = link_.shared().settings(); path == account_path) { // see handshake::check_account
    const auto now = link_.now().steady;
    if (now < shared.next_turn && shared.latest && !shared.latest->text.empty())
      return known_read(shared.latest->text);
    shared.next_turn = std::max(shared.next_turn, now + account_window);
  }
  const bool is_public = path.starts_with("/api/v5/public/") || path.starts_with("/api/v5/market/");
  return read_path("/api/v5/", {.path = std::string{path}, .is_signed = link_.has_login() && !is_public}, params);
}

queries::request_id queries::set_leverage(std::string_view instrument, base::numeric leverage) {
  std::string members;
  venues::rest::add_text(members, "lever", leverage.to_string());
  venues::rest::add_text(members, "mgnMode", word_of(link_.trade_mode()));
  return change_setting({.path = "/api/v5/account/set-leverage", .body = write_rest_row(instrument, members)});
}

queries::request_id queries::cancel_all(std::string_view instrument) {
  const auto id = begin_cancel_all();
  if (id != 0)
    cancel_all_orders(rest_, instrument, [this, id](std::int64_t count, std::optional<venues::request_failed> failure) {
      end_cancel_all(id, count, std::move(failure));
    });
  return id;
}

} // namespace cafnode::okx

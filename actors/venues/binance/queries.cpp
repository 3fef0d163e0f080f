#include "actors/venues/binance/queries.hpp"

#include "actors/venues/account_figures.hpp"
#include "actors/venues/binance/decode_market.hpp"
#include "actors/venues/binance/encode.hpp"
#include "actors/venues/binance/trade_history.hpp"
#include "actors/venues/binance/venue.hpp"
#include "actors/venues/rest/query_string.hpp"
#include "runtime/base/points.hpp"

#include <algorithm>
#include <array>
#include <iterator>
#include <memory>

namespace cafnode::binance {

namespace {

constexpr const char* open_orders_path = "/fapi/v1/openOrders";
constexpr const char* open_stops_path = "/fapi/v1/openAlgoOrders";
constexpr const char* order_path = "/fapi/v1/order";
constexpr const char* all_orders_path = "/fapi/v1/allOrders";
constexpr const char* positions_path = "/fapi/v3/positionRisk";
constexpr const char* balances_path = "/fapi/v3/account";
constexpr const char* instruments_path = "/fapi/v1/exchangeInfo";
constexpr const char* cancel_all_path = "/fapi/v1/allOpenOrders";
constexpr std::size_t orders_per_page = 1000;
constexpr std::chrono::minutes whole_list_every{5};        // it finds a symbol of which the stream has told nothing
constexpr std::chrono::minutes whole_list_after_loss{1};   // so reconnects in a row pay for it once
constexpr std::chrono::milliseconds whole_list_polled{10}; // while another connection asks for it
constexpr std::chrono::seconds account_trades_every{3};    // of all connections with one key; each list weighs 30
constexpr const char* any_symbol = "BTCUSDT"; // with none in use, its list still shows that orders can be read
// Behind the first, they are in the order of venues::read_balance_figure.
constexpr key_set<6> assets_keys{"account",
                                 1,
                                 {"assets", "totalInitialMargin", "totalMaintMargin", "totalWalletBalance",
                                  "totalMarginBalance", "availableBalance"}};
constexpr key_set<1> cancelled_keys{"answer", 1, {"code"}};

venues::rest::call open_orders_call(std::string_view symbol) {
  return symbol_call(open_orders_path, symbol, symbol.empty() ? 40 : 1);
}

/// The answer to a look-up: one row, or none.
template<class Row, class Test>
row_list<Row> row_of(rest_client& rest, std::string_view path, const rest_outcome& outcome, Test is_wanted) {
  row_list<Row> list{outcome.failure, {}};
  if (list.failure && list.failure->code == code_no_such_order &&
      list.failure->disposition == venues::disposition::gone)
    list.failure.reset();
  auto* in = outcome.result;
  if (in == nullptr)
    return list;
  bool is_usable = false;
  if (!in->record(is_usable, [&] { return read_row(*in, list.rows.emplace_back()); }))
    list.failure = rest.unreadable(path, *in);
  rest.link().tell_notes(*in);
  // An answer with another order has not looked for ours, and proves nothing.
  list.unreadable = std::erase_if(list.rows, [&](const Row& row) { return !is_usable || !is_wanted(row.order); });
  return list;
}

/// The open orders of several symbols, which are one request each.
template<class Row>
struct symbol_lists {
  std::size_t waiting = 0;
  row_list<Row> list;

  void add(row_list<Row> part) {
    --waiting;
    if (part.failure && part.failure->code != code_unknown_symbol) // an order may have been tried in no symbol
      list.failure = std::move(part.failure);
    list.unreadable += part.unreadable;
    std::ranges::move(part.rows, std::back_inserter(list.rows));
  }
};

venues::fills_listed trades_since(venues::request_id id, venues::fills_listed page, std::int64_t since_ms) {
  page.request = id;
  std::erase_if(page.fills, [since_ms](const venues::fill_report& each) { return each.at_ms < since_ms; });
  return page;
}

/// The state of a mass cancel, which is one request for each symbol.
struct mass_cancel {
  std::size_t waiting = 0;
  std::int64_t count = 0;
  bool has_effect = false;
  std::optional<venues::request_failed> failure;
};

} // namespace

queries::queries(rest_client& rest) : query_calls{rest, query_credits}, rest_{rest}, link_{rest.link()} {}

venues::orders_listed queries::listing_of(request_id id, row_list<order_row>& list) {
  venues::orders_listed listed{id, {}, 0, list.unreadable};
  for (auto& row : list.rows) {
    link_.stops().relabel(row.order);
    link_.heard(row);
    link_.labels().note(row.order);
    listed.orders.push_back(std::move(row.order));
  }
  return listed;
}

queries::request_id queries::open_orders() {
  const auto id = waiting_lists_.size() < link_.config().pending_max ? begin("open orders") : 0;
  if (id != 0)
    stop_symbols_.empty() ? list_open_orders(id) : list_stops(id);
  return id;
}

/// The stops are read first, so that one that fires meanwhile is in either list.
void queries::list_stops(request_id id) {
  constexpr std::int64_t whole_weight = 40;
  auto symbols = std::exchange(stop_symbols_, {});
  if (std::ssize(symbols) >= whole_weight)
    symbols = {std::string{}};
  const auto all = std::make_shared<symbol_lists<algo_row>>();
  all->waiting = symbols.size();
  for (const auto& symbol : symbols)
    rest_.ask(symbol_call(open_stops_path, symbol, symbol.empty() ? whole_weight : 1),
              [this, id, all](const rest_outcome& outcome) {
                all->add(rows_of<algo_row>(rest_, open_stops_path, outcome));
                if (all->waiting != 0)
                  return;
                if (all->list.failure)
                  return answer(id, all->list.failure, {});
                for (const auto& row : all->list.rows)
                  link_.stops().note(row);
                listed_stops_.emplace(id, std::move(all->list));
                list_open_orders(id);
              });
}

void queries::retry_lists() {
  if (link_.now().steady < lists_due_)
    return;
  for (const auto id : std::exchange(waiting_lists_, {}))
    list_open_orders(id);
  for (const auto& wanted : std::exchange(waiting_trades_, {})) {
    const auto& shared = link_.symbols().listing().trades().latest;
    if (!shared || shared->asked < wanted.from || shared->since_ms > wanted.since_ms)
      list_account_trades(wanted);
    else
      answer(wanted.id, std::nullopt, trades_since(wanted.id, shared->page, wanted.since_ms));
  }
}

std::optional<base::time_point> queries::lists_due() const {
  return waiting_lists_.empty() && waiting_trades_.empty() ? std::nullopt : std::optional{lists_due_};
}

void queries::list_open_orders(request_id id) {
  auto& listing = link_.symbols().listing();
  const auto asked = link_.now().steady;
  auto symbols = link_.trades() && !CAFNODE_MUTANT(binance_polls_whole_account) ? listing.instruments() : std::nullopt;
  const auto last = listing.full_listing_asked();
  const bool is_due = !symbols || !last || (asked >= *last + whole_list_after_loss && asked >= whole_list_due_);
  if (is_due && listing.begin_full_listing(asked)) {
    if (symbols) // if it fails, the next try is a cheap one
      whole_list_due_ = asked + whole_list_every;
    return list_whole_account(id, symbols.has_value());
  }
  if (!symbols) {
    lists_due_ = asked + whole_list_polled;
    return waiting_lists_.push_back(id);
  }
  if (symbols->empty())
    symbols->emplace(any_symbol);
  const auto all = std::make_shared<symbol_lists<order_row>>();
  all->waiting = symbols->size();
  for (const auto& symbol : *symbols)
    rest_.ask(open_orders_call(symbol), [this, id, asked, all](const rest_outcome& outcome) {
      all->add(rows_of<order_row>(rest_, open_orders_path, outcome));
      if (all->waiting == 0)
        end_open_orders(id, asked, all->list);
    });
}

void queries::list_whole_account(request_id id, bool is_optional) {
  auto what = open_orders_call({});
  what.is_optional = is_optional;
  rest_.ask(std::move(what), [this, id, is_optional, asked = link_.now().steady](const rest_outcome& outcome) {
    auto list = rows_of<order_row>(rest_, open_orders_path, outcome);
    const bool is_whole = !list.failure && list.unreadable == 0;
    for (const auto& row : list.rows)
      link_.symbols().listing().use(row.order.instrument);
    link_.symbols().listing().end_full_listing(asked, is_whole);
    if (is_optional && list.failure && list.failure->code == 0 &&
        list.failure->disposition == venues::disposition::retry)
      return list_open_orders(id); // it was not sent, and is not due any more
    if (is_whole)
      whole_list_due_ = asked + whole_list_every;
    end_open_orders(id, asked, list);
  });
}

void queries::end_open_orders(request_id id, base::time_point asked, row_list<order_row>& list) {
  auto listed = listing_of(id, list);
  if (!list.failure && list.unreadable == 0)
    link_.symbols().listed(asked);
  if (const auto stops = listed_stops_.extract(id)) {
    listed.unreadable += stops.mapped().unreadable;
    for (auto& row : stops.mapped().rows)
      listed.orders.push_back(std::move(row.order));
  }
  answer(id, list.failure, std::move(listed));
}

queries::request_id queries::look_up(const venues::order_ref& order) {
  const auto id = order.order_id.empty() && order.label.empty() ? 0 : begin("the look-up of an order");
  if (id == 0)
    return 0;
  link_.symbols().listing().use(order.instrument);
  if (order.is_stop)
    look_up_stop(id, order);
  else
    search(id, order, std::nullopt);
  return id;
}

void queries::look_up_stop(request_id id, const venues::order_ref& stop) {
  const auto name = stop_name(stop);
  venues::rest::call what{stop_path};
  venues::rest::add_parameter(what.query, name.name, name.value);
  rest_.ask(std::move(what), [this, id, name = name.value](const rest_outcome& outcome) {
    const auto list = row_of<algo_row>(rest_, stop_path, outcome, [&name](const venues::order_report& one) {
      return one.label == name || one.order_id == name;
    });
    if (list.rows.empty())
      return answer(id, list.failure, venues::orders_listed{id, {}, 0, list.unreadable});
    const auto& row = list.rows.front();
    link_.stops().note(row);
    if (row.order.state == venues::order_state::triggered)
      search(id, {row.order.instrument, row.made_id, row.order.label}, row.order);
    else
      answer(id, std::nullopt, venues::orders_listed{id, {row.order}});
  });
}

void queries::search(request_id id, const venues::order_ref& order, std::optional<venues::order_report> stop) {
  const bool by_id = !order.order_id.empty();
  const std::string name{by_id ? order.order_id : order.label};
  auto what = symbol_call(order_path, order.instrument, 1);
  venues::rest::add_parameter(what.query, by_id ? "orderId" : "origClientOrderId", name);
  const auto is_it = [by_id, name, symbol = std::string{order.instrument}](const venues::order_report& one) {
    return by_id ? one.order_id == name && one.instrument == symbol : one.label == name;
  };
  rest_.ask(std::move(what), [this, id, is_it, stop = std::move(stop)](const rest_outcome& outcome) {
    auto list = row_of<order_row>(rest_, order_path, outcome, is_it);
    auto listed = listing_of(id, list);
    if (stop && listed.orders.empty())
      listed.orders.push_back(*stop);
    answer(id, list.failure, std::move(listed));
  });
}

/// The latest orders by their creation. A later page ends where the one before began.
queries::request_id queries::closed_orders(std::string_view instrument, std::size_t offset) {
  const auto id = begin("closed orders");
  if (id == 0)
    return 0;
  link_.symbols().listing().use(instrument);
  auto what = symbol_call(all_orders_path, instrument, 5, "limit=1000");
  const auto next_page = offset == 0 ? next_pages_.end() : next_pages_.find(instrument);
  const auto cursor = next_page == next_pages_.end() ? std::string{} : next_page->second;
  if (!cursor.empty())
    venues::rest::add_parameter(what.query, "endTime", cursor);
  rest_.ask(std::move(what), [this, id, cursor, symbol = std::string{instrument}](const rest_outcome& outcome) {
    auto list = rows_of<order_row>(rest_, all_orders_path, outcome);
    const auto oldest = std::ranges::min_element(list.rows, {}, [](const auto& row) { return row.order.created_ms; });
    const bool is_full = list.rows.size() + list.unreadable >= orders_per_page && oldest != list.rows.end();
    const auto next = is_full && oldest->order.created_ms > 0 ? std::to_string(oldest->order.created_ms) : cursor;
    std::erase_if(list.rows, [](const order_row& row) { return row.order.state == venues::order_state::open; });
    auto listed = listing_of(id, list);
    listed.has_more = next != cursor && !listed.orders.empty();
    if (listed.has_more)
      next_pages_[symbol] = next;
    answer(id, list.failure, std::move(listed));
  });
  return id;
}

queries::request_id queries::fills_of(const venues::order_ref& order, bool is_old) {
  const auto id = order.order_id.empty() ? 0 : begin("the trades of an order");
  if (id != 0)
    read_trades_of(rest_, order, is_old, [this, id](venues::fills_listed listed, auto failure) {
      listed.request = id;
      answer(id, std::move(failure), venues::event{std::move(listed)});
    });
  return id;
}

queries::request_id queries::fills_since(std::string_view instrument, std::int64_t since_ms) {
  const auto id = waiting_trades_.size() < link_.config().pending_max ? begin("trades") : 0;
  if (id != 0)
    instrument.empty() ? list_account_trades({id, since_ms, link_.now().steady})
                       : list_trades(id, instrument, since_ms);
  return id;
}

void queries::list_trades(request_id id, std::string_view instrument, std::int64_t since_ms) {
  read_trades_since(rest_, std::string{instrument}, since_ms, [this, id](venues::fills_listed listed, auto failure) {
    listed.request = id;
    answer(id, std::move(failure), venues::event{std::move(listed)});
  });
}

/// After a state was put back, all connections search at once.
void queries::list_account_trades(const wanted_trades& wanted) {
  auto& shared = link_.symbols().listing().trades();
  const auto asked = link_.now().steady;
  shared.wanted_since_ms = std::min(shared.wanted_since_ms, wanted.since_ms);
  if (asked < shared.next_turn) {
    lists_due_ = asked + whole_list_polled;
    return waiting_trades_.push_back(wanted);
  }
  shared.next_turn = asked + account_trades_every;
  const auto since_ms = std::exchange(shared.wanted_since_ms, venues::shared_trades::none_ms);
  read_trades_since(rest_, {}, since_ms,
                    [this, &shared, wanted, asked, since_ms](venues::fills_listed page, auto failure) {
                      if (failure || page.has_more)
                        shared.next_turn = {}; // it serves nobody else
                      else
                        shared.latest = {asked, since_ms, page};
                      if (!failure && page.has_more && since_ms != wanted.since_ms)
                        return list_trades(wanted.id, {}, wanted.since_ms);
                      answer(wanted.id, std::move(failure), trades_since(wanted.id, std::move(page), wanted.since_ms));
                    });
}

queries::request_id queries::positions() {
  const auto id = begin("positions");
  if (id != 0)
    rest_.ask(symbol_call(positions_path, {}, 5), [this, id](const rest_outcome& outcome) {
      auto list = rows_of<position_row>(rest_, positions_path, outcome);
      venues::positions_listed listed{id, {}, 0, list.unreadable};
      for (auto& row : list.rows) {
        if (!row.is_hedged) {
          listed.positions.push_back(std::move(row.position));
        } else if (!row.position.size.is_zero()) { // one side of two is not the position
          ++listed.unreadable;
          link_.refuse_hedge_mode();
        }
      }
      answer(id, list.failure, std::move(listed));
    });
  return id;
}

queries::request_id queries::balances() {
  const auto id = begin("balances");
  if (id != 0)
    rest_.ask(symbol_call(balances_path, {}, 5), [this, id](const rest_outcome& outcome) {
      reader::mark assets = nullptr;
      venues::balance_report total{"USD", {}, {}, {}};
      if (auto* in = outcome.result) {
        if (!in->walk(assets_keys, [&](std::size_t key, std::string_view) {
              return key == 0 ? (assets = in->here()) != nullptr : venues::read_balance_figure(*in, key - 1, total);
            }))
          return answer(id, rest_.unreadable(balances_path, *in), {});
        in->go_to(assets);
      }
      auto list = rows_of<venues::balance_report>(rest_, balances_path, outcome);
      if (!list.failure && list.unreadable != 0) // a currency that is left out would look like zero
        list.failure =
            venues::request_failed{.request = id, .text = "a balance does not fit: it is 10^18 or more, or no number"};
      answer(id, list.failure,
             venues::balances_listed{id, std::move(list.rows),
                                     link_.has_shared_margin() ? std::optional{total} : std::nullopt});
    });
  return id;
}

queries::request_id queries::instruments() {
  const auto id = begin("instruments");
  if (id == 0)
    return 0;
  rest_.ask({.path = instruments_path, .is_signed = false}, [this, id](const rest_outcome& outcome) {
    venues::instruments_listed listed{id, {}, {}};
    if (outcome.failure || !read_instruments(*outcome.result, listed.instruments))
      return answer(id, outcome.failure ? *outcome.failure : rest_.unreadable(instruments_path, *outcome.result),
                    listed);
    link_.tell_notes(*outcome.result);
    listed.unreadable = outcome.result->passed_over();
    answer(id, std::nullopt, std::move(listed));
  });
  return id;
}

/// The weight of an endpoint that this version does not use is not known, and is taken for the highest of a read.
queries::request_id queries::read(std::string_view path, std::string_view params) {
  constexpr std::array<std::string_view, 5> light{balances_path, "/fapi/v3/balance", positions_path, all_orders_path,
                                                  "/fapi/v1/accountConfig"};
  const bool is_light = std::ranges::find(light, path) != light.end();
  const auto weight = path == "/fapi/v1/klines"                                            ? 2 // of fewer than 500
                      : path == "/fapi/v1/premiumIndex" || path == "/fapi/v1/openInterest" ? 1 // of one symbol
                      : is_light                                                           ? 5
                                                                                           : 40;
  return read_path("/fapi/", {.path = std::string{path}, .is_signed = link_.has_login(), .weight = weight}, params);
}

queries::request_id queries::set_leverage(std::string_view instrument, base::numeric leverage) {
  auto what = symbol_call("/fapi/v1/leverage", instrument, 1, "leverage=" + leverage.to_string());
  what.method = "POST";
  return change_setting(std::move(what));
}

/// The open orders say which symbols there are, and how many orders: the answer to the cancel does not.
queries::request_id queries::cancel_all(std::string_view instrument) {
  const auto id = begin_cancel_all();
  if (id == 0)
    return 0;
  auto what = open_orders_call(instrument);
  what.is_urgent = true;
  rest_.ask(std::move(what), [this, id, symbol = std::string{instrument}](const rest_outcome& outcome) {
    cancel_symbols(id, symbol, rows_of<order_row>(rest_, open_orders_path, outcome));
  });
  return id;
}

void queries::cancel_symbols(request_id id, const std::string& instrument, row_list<order_row> open) {
  std::map<std::string, std::int64_t> counts;
  for (const auto& symbol : instrument.empty() ? link_.symbols().names(link_.now().steady) : std::set{instrument})
    counts[symbol];
  for (const auto& row : open.rows)
    if (row.order.instrument.empty())
      ++open.unreadable;
    else if (instrument.empty() || row.order.instrument == instrument)
      ++counts[row.order.instrument];
  const auto all = std::make_shared<mass_cancel>();
  all->waiting = counts.size();
  if (instrument.empty() && (open.failure || open.unreadable != 0))
    all->failure = open.failure.value_or(venues::request_failed{
        0, 0, venues::disposition::unknown, std::string{open_orders_path} + ": some open orders cannot be read"});
  if (counts.empty())
    return end_cancel_all(id, 0, all->failure);
  for (const auto& [symbol, count] : counts) {
    auto what = symbol_call(cancel_all_path, symbol, 1);
    what.method = "DELETE";
    what.is_urgent = true;
    rest_.ask(std::move(what), [this, id, all, orders = count,
                                is_named = !instrument.empty()](const rest_outcome& outcome) {
      auto failure = outcome.failure;
      if (!failure && !outcome.result->walk(cancelled_keys, [](std::size_t, std::string_view) { return true; }))
        failure = rest_.unreadable(cancel_all_path, *outcome.result);
      all->has_effect = all->has_effect || !failure;
      all->count += failure ? 0 : orders;
      if (failure && (is_named || failure->code != code_unknown_symbol)) // an order may have been tried in no symbol
        all->failure = std::move(failure);
      if (--all->waiting != 0)
        return;
      if (all->failure && all->has_effect)
        all->failure->disposition = venues::disposition::unknown; // it has happened in part
      end_cancel_all(id, all->count, all->failure);
    });
  }
}

} // namespace cafnode::binance

#include "actors/risk/risk_board.hpp"
#include "control/api_call.hpp"
#include "control/generated/orders.hpp"
#include "control/generated/queries.hpp"
#include "control/orders/order_finder.hpp"
#include "control/orders/order_json.hpp"
#include "control/orders/order_story.hpp"
#include "control/orders/page_place.hpp"
#include "control/pools/pool_orders.hpp"
#include "control/request_reader.hpp"
#include "runtime/base/spelling.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <optional>
#include <set>
#include <tuple>
#include <vector>

namespace cafnode::control {

namespace {

/// What is not a state of the exchange's, but of our knowledge.
constexpr std::string_view in_doubt_word = "in_doubt", live_word = "live", lost_word = "lost";

constexpr std::uint64_t ended_rows_max = 1000; // of a connection, unless all are asked for

struct order_filter {
  std::string connection, instrument, key;
  std::optional<venues::side> side;
  std::vector<std::string> states; // empty: all
  std::optional<page_place> after;
  bool whole = false; // with attempts and fills
  bool all = false;   // all that are remembered, not just the latest of those that are over
  std::uint64_t limit = page_rows_default;
  std::uint64_t latest = ended_rows_max; // of those that are over, for each connection

  [[nodiscard]] bool wants(const orders::intent& each) const {
    return (instrument.empty() || each.asked.instrument == instrument) && (!side || each.asked.side == *side) &&
           (key.empty() || each.origin.key == key) &&
           (states.empty() || std::any_of(states.begin(), states.end(),
                                          [&each](const std::string& state) { return is_in(each, state); }));
  }

  [[nodiscard]] bool wants_over() const {
    return states.empty() || std::any_of(states.begin(), states.end(), [](const std::string& state) {
             return state != in_doubt_word && state != live_word && state != lost_word;
           });
  }

  static bool is_in(const orders::intent& each, std::string_view state) {
    if (state == in_doubt_word)
      return orders::is_in_doubt(each);
    if (state == lost_word)
      return orders::wants_again(each);
    if (state == live_word)
      return !orders::is_settled(each);
    return !orders::is_in_doubt(each) && state == control::word_of(state_of(each));
  }
};

std::vector<std::string> split(std::string_view list) {
  std::vector<std::string> words;
  while (!list.empty()) {
    words.emplace_back(list.substr(0, list.find(',')));
    list.remove_prefix(std::min(words.back().size() + 1, list.size()));
  }
  return words;
}

std::optional<api_fault> read_names(const api_call& call, order_filter& filter) {
  const auto connection = read_text(call.request, api::get_orders::connection, text_kind::connection);
  const auto instrument = read_text(call.request, api::get_orders::instrument, text_kind::instrument);
  if (!connection || !instrument)
    return connection ? instrument.fault() : connection.fault();
  const auto key = read_text(call.request, api::get_orders::key, text_kind::connection);
  if (!key)
    return key.fault();
  if (!key.value().empty() && !(call.views.risk && call.views.risk->rules()->keys().contains(key.value())))
    return api_fault{404, "not_found", "no key has the name " + key.value(), "`cafctl key ls` shows them"};
  filter.key = key.value();
  filter.connection = connection.value();
  filter.instrument = instrument.value();
  const auto after = call.request.query_value(api::get_orders::after.name);
  if (after.empty())
    return std::nullopt;
  filter.after = page_place::read(after);
  if (!filter.after)
    return bad_request("after is not the `next` of a page of orders");
  if (filter.after->life_ms != base::to_unix_ms(call.views.facts.started.wall))
    return api_fault{409, "stale", "the node has started anew since the page before",
                     "begin with the first page again"};
  return std::nullopt;
}

reading<order_filter> read_filter(const api_call& call) {
  constexpr std::array<std::string_view, 10> states{"open",      "filled",  "rejected", "cancelled",   "untriggered",
                                                    "triggered", "unknown", live_word,  in_doubt_word, lost_word};
  order_filter filter;
  const auto limit = read_count(call.request, api::get_orders::limit, page_rows_default, 1, page_rows_max);
  const auto latest = read_count(call.request, api::get_orders::latest, ended_rows_max, 1, ended_rows_max);
  if (!limit || !latest)
    return base::failure{limit ? latest.fault() : limit.fault()};
  filter.limit = limit.value();
  filter.latest = latest.value();
  if (auto fault = read_names(call, filter))
    return base::failure{std::move(*fault)};
  filter.states = split(base::to_lower(call.request.query_value(api::get_orders::state.name)));
  for (const std::string& each : filter.states)
    if (std::find(states.begin(), states.end(), each) == states.end())
      return base::failure{bad_request(fmt::format("there is no state '{}' of an order", shown(each)),
                                       fmt::format("one or more of {}, with commas between", fmt::join(states, ", ")))};
  filter.whole = has_flag(call.request, api::get_orders::attempts);
  filter.all = has_flag(call.request, api::get_orders::all);
  const auto side = base::to_lower(call.request.query_value(api::get_orders::side.name));
  if (side == "buy" || side == "sell")
    filter.side = side == "buy" ? venues::side::buy : venues::side::sell;
  else if (!side.empty())
    return base::failure{bad_request("side is not one of buy, sell")};
  return filter;
}

/// "removed" is none that a connection has while it is there.
api::order_connection describe_phase(const order_holder& of, base::moment now) {
  if (of.is_gone())
    return {.name = of.connection, .phase = "removed", .in_phase_ms = std::nullopt};
  const auto view = of.record->view();
  return {.name = of.connection,
          .phase = of.may_be_old ? "cut_off" : session::to_string(view.phase),
          .in_phase_ms = (now.steady - view.since.steady) / std::chrono::milliseconds{1}};
}

/// Gathers one page: what is not over of all connections, then what is, as far as there is room.
class order_page {
public:
  order_page(const order_filter& filter, std::int64_t life_ms) : filter_{filter}, here_{life_ms, false, {}, 0} {}

  void fill(const std::vector<order_holder>& holders) {
    const auto trading = holders_with_orders(holders);
    for (const bool is_over : {false, true})
      for (const auto* holder : trading)
        if (is_ahead(is_over, *holder) && !add(is_over, *holder)) {
          next_ = here_.text();
          return;
        }
  }

  /// Those in doubt stand first.
  std::string text(const std::vector<order_holder>& holders, base::moment now) {
    std::stable_partition(rows_.begin(), rows_.end(), [](const row& each) { return orders::is_in_doubt(each.order); });
    api::list<api::either<api::order, api::order_with_attempts>> listed;
    std::set<const order_holder*> shown;
    for (const auto& [holder, order] : rows_) {
      if (filter_.whole)
        listed.add(describe_whole_order(holder->connection, order, holder->is_gone()));
      else
        listed.add(describe_order(holder->connection, order, holder->is_gone()));
      shown.insert(holder);
    }
    api::list<api::order_connection> connections;
    for (const auto& each : holders)
      if (shown.contains(&each) || each.may_be_old || each.connection == filter_.connection)
        connections.add(describe_phase(each, now));
    return api::to_json(api::order_page{.orders = std::move(listed), .connections = connections, .next = next_});
  }

private:
  struct row {
    const order_holder* holder; // never null
    orders::intent order;
  };

  // A few are copied at a time: a connection never waits for a list.
  static constexpr std::size_t at_once = 50;
  static constexpr std::size_t weight_max = 50'000; // orders that are looked at, attempts and fills, on one page

  [[nodiscard]] bool is_ahead(bool is_over, const order_holder& holder) const {
    if ((is_over && !filter_.wants_over()) || (!filter_.connection.empty() && !holder.is_called(filter_.connection)))
      return false;
    return !filter_.after ||
           std::tie(is_over, holder.place) >= std::tie(filter_.after->is_over, filter_.after->connection);
  }

  /// False once the page is full.
  bool add(bool is_over, const order_holder& holder) {
    const auto& kept = holder.orders;
    const bool goes_on =
        filter_.after && filter_.after->is_over == is_over && filter_.after->connection == holder.place;
    here_.is_over = is_over;
    here_.connection = holder.place;
    here_.place = goes_on                   ? filter_.after->place
                  : is_over && !filter_.all ? kept->place_before_latest(filter_.latest)
                                            : 0;
    while (rows_.size() < filter_.limit && weight_ < weight_max) {
      const auto room = std::min<std::size_t>(at_once, filter_.limit - rows_.size());
      auto some = is_over ? kept->ended_behind(here_.place, room) : kept->live_after(here_.place, room);
      if (some.empty())
        return true;
      if (!is_over)
        here_.place = some.back().number;
      for (auto& each : some)
        take(holder, std::move(each));
    }
    return false;
  }

  void take(const order_holder& holder, orders::intent one) {
    weight_ += 1 + one.attempts.size() + one.fills.size();
    // One that came to rest while this page was gathered is there already.
    if (filter_.wants(one) && taken_.emplace(&holder, one.number).second)
      rows_.push_back({&holder, std::move(one)});
  }

  const order_filter& filter_;
  page_place here_;
  std::vector<row> rows_;
  std::set<std::pair<const order_holder*, std::uint64_t>> taken_;
  std::size_t weight_ = 0;
  std::optional<std::string> next_;
};

} // namespace

/// Read from the board: no connection is asked, so that it works while all of them are down.
void get_orders(api_call& call) {
  const auto filter = read_filter(call);
  if (!filter)
    return call.fail(filter.fault());
  const std::string& wanted = filter.value().connection;
  const bool only_own = has_flag(call.request, api::get_orders::own);
  if (const auto behind = only_own ? std::nullopt : not_read_yet(call.views, wanted))
    return call.fail(*behind);
  auto holders = order_holders(call.views);
  if (only_own)
    std::erase_if(holders, [](const order_holder& each) { return !each.pool.empty(); });
  if (!wanted.empty() &&
      std::ranges::none_of(holders, [&](const order_holder& each) { return each.is_called(wanted); }))
    return call.fail(no_such_connection(wanted));
  order_page page{filter.value(), base::to_unix_ms(call.views.facts.started.wall)};
  page.fill(holders);
  call.answer(page.text(holders, call.views.clock->now()));
}

void get_order(api_call& call) {
  const auto connection = read_text(call.request, api::get_order::connection, text_kind::connection);
  if (!connection)
    return call.fail(connection.fault());
  auto found = find_order_to_show(call.views, connection.value(), ledger_name(call.views, call.name));
  if (!found && found.fault().code == "not_found" && has_flag(call.request, api::get_order::any_key))
    found = find_order_of_any_key(call.views, connection.value(), call.name).value_or(std::move(found));
  if (!found)
    return call.fail(found.fault());
  const auto& holder = found.value().holder;
  const auto edits_of = [number = found.value().order.number](const orders::ledger& book) {
    return book.edits().of(number);
  };
  const bool is_one_order = holder.orders && holder.connection != holder.pool; // each part has edits of its own
  const auto edits = is_one_order ? holder.orders->read(edits_of) : orders::recent_edits{};
  // The ledger counts the node's own cancel of an order that seemed absent as a loss, and gives it the reason of one.
  std::vector<std::string> cancelled_as_absent;
  for (const auto& each : found.value().order.attempts) {
    const auto was_cancelling = [&report = each.report](const orders::ledger& book) {
      return book.losses().was_cancelling(report.label, report.updated_ms);
    };
    if (holder.orders && each.report.cause() == venues::cancel_cause::connection_lost &&
        holder.orders->read(was_cancelling))
      cancelled_as_absent.push_back(each.report.order_id);
  }
  const auto edit = [](const auto& each) {
    return api::order_edit{.at_ms = each.at_ms,
                           .attempts = each.attempts,
                           .trigger_price = api::unless_zero(each.trigger_price),
                           .amount = each.amount,
                           .price = each.price};
  };
  const auto line = [](const story_line& told) {
    return api::story_line{
        .at_ms = api::only_if(told.is_dated, told.at_ms), .step = word_of(told.step), .text = told.text};
  };
  const auto story = story_of(found.value().order, edits, cancelled_as_absent);
  const auto waiting = waiting_text(found.value().order);
  call.answer(api::to_json(
      api::order_detail{.base = describe_whole_order(holder.connection, found.value().order, holder.is_gone()),
                        .edit_count = edits.count,
                        .edits = api::list_of(edits.last, edit),
                        .cancelled_as_absent = cancelled_as_absent,
                        .connection_now = describe_phase(holder, call.views.clock->now()),
                        .story = api::list_of(story, line),
                        .waiting = api::unless_empty(waiting)}));
}

} // namespace cafnode::control

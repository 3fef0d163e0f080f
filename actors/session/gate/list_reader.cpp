#include "actors/session/gate/list_reader.hpp"

#include "actors/orders/order_names.hpp"
#include "runtime/base/points.hpp"

#include <algorithm>
#include <ranges>
#include <string_view>
#include <unordered_map>
#include <utility>

namespace cafnode::session::gate {

namespace {

/// A heartbeat or a cancel waits for so many rows at most.
std::size_t rows_per_slice() {
  return CAFNODE_MAYBE("reconciler.short_slices") ? 1 : 128;
}

std::int64_t time_of(const list_reader::answer& list) {
  return list.orders.exchange_ms != 0 ? list.orders.exchange_ms : base::to_unix_ms(list.arrived.wall);
}

bool asks_for_open_orders(const orders::errand& asked) {
  return asked.what.ask.kind == orders::question_kind::open_orders;
}

/// Whether a report says something that a working stream would have told. A new time alone is not such a thing: a speed
/// bump sets one.
bool should_have_been_streamed(const gate_core& core, const venues::order_report& report) {
  const auto* known = core.book().find_attempt(report.label);
  if (known == nullptr || report.trigger) // stops have channels of their own, or none
    return !report.trigger;
  const auto& was = known->report;
  const bool is_same = was.state == report.state && was.filled == report.filled && was.amount == report.amount &&
                       was.price == report.price;
  return !is_same && !core.care.is_unheard(core.book().number_of(report.label));
}

/// Whether this is the look-up that was planned to give up the order's edit in doubt.
bool settles_edit(const gate_core& core, const orders::step& asked, const std::string& label) {
  const auto* known = asked.label == label ? core.book().find_attempt(label) : nullptr;
  return known != nullptr && asked.ask.kind != orders::question_kind::closed_orders &&
         asked.from_ms >= known->clear_from_ms;
}

/// By the exchange's ID.
using resting_orders = std::unordered_multimap<std::string_view, const venues::order_report*>;

/// Those of which nothing is in question. It holds until the ledger changes.
resting_orders resting_by_id(const orders::ledger& book) {
  resting_orders all(book.live().size());
  for (const auto& [number, order] : book.live())
    if (const auto& latest = order.latest(); latest.standing == orders::standing::open && latest.is_known() &&
                                             !latest.edit && latest.clear_from_ms == 0 && !order.asked.trigger)
      all.emplace(latest.report.order_id, &latest.report);
  return all;
}

/// The rows of a list that may tell something new. Nearly all of a regular list repeat what the stream has told.
std::vector<std::size_t> possible_news(const orders::ledger& book, const venues::orders_listed& list,
                                       bool skips_known) {
  const auto resting = skips_known ? resting_by_id(book) : resting_orders{};
  const auto gist = [](const venues::order_report& of) {
    return std::tie(of.updated_ms, of.state, of.kind, of.price, of.amount, of.filled, of.label, of.instrument);
  };
  std::vector<std::size_t> news;
  for (const auto& [index, row] : std::views::enumerate(list.orders))
    if (const auto known = resting.find(row.order_id);
        known == resting.end() || row.trigger || gist(*known->second) != gist(row))
      news.push_back(static_cast<std::size_t>(index));
  return news;
}

} // namespace

void list_reader::take(const answer& list) {
  auto rows = begin_list(list);
  if (rows.size() > rows_per_slice()) {
    long_lists_.push_back(
        {.asked = list.asked, .orders = list.orders, .rows = std::move(rows), .arrived = list.arrived});
    return schedule_slice();
  }
  learn_rows(list, rows);
  doubt_unlisted(list);
  on_learned_(list);
}

void list_reader::take_shared(const venues::orders_listed& orders) {
  const orders::errand for_open_orders{};
  const answer list{.asked = for_open_orders, .orders = orders, .arrived = core_.now()};
  learn_rows(list, begin_list(list));
  doubt_unlisted(list);
}

void list_reader::finish() {
  while (!long_lists_.empty())
    learn_slice(long_lists_.front().rows.size());
}

void list_reader::forget() {
  long_lists_.clear();
  found_.clear();
}

/// A timer fires only after the thread has looked at its sockets.
void list_reader::schedule_slice() {
  slice_timer_ = core_.self.after({}, [this] {
    if (long_lists_.empty())
      return;
    learn_slice(rows_per_slice());
    if (!long_lists_.empty())
      schedule_slice();
    core_.attend();
  });
}

/// The end of a list has a step of its own, since it walks through all orders.
void list_reader::learn_slice(std::size_t rows_max) {
  auto& oldest = long_lists_.front();
  const answer list{.asked = oldest.asked, .orders = oldest.orders, .arrived = oldest.arrived};
  if (const auto count = std::min(rows_max, oldest.rows.size() - oldest.learned); count != 0) {
    learn_rows(list, std::span{oldest.rows}.subspan(oldest.learned, count));
    oldest.learned += count;
  } else {
    doubt_unlisted(list);
    on_learned_(list);
    long_lists_.pop_front();
  }
  in_flight_.settle_reported();
}

std::vector<std::size_t> list_reader::begin_list(const answer& list) {
  const bool is_list = asks_for_open_orders(list.asked);
  foreign_ = is_list ? 0 : foreign_;
  listed_ms_ = is_list ? list.orders.exchange_ms : listed_ms_;
  return possible_news(core_.book(), list.orders, is_list && core_.is_reconciled);
}

void list_reader::learn_rows(const answer& list, std::span<const std::size_t> rows) {
  const auto& asked = list.asked;
  const bool is_list = asks_for_open_orders(asked);
  const auto asked_ms = time_of(list);
  for (const auto row : rows) {
    auto report = list.orders.orders[row];
    if ((report.lacks & venues::field_label) != 0 && !is_list &&
        asked.what.ask.kind != orders::question_kind::closed_orders)
      report.label = asked.what.label; // it is the answer to that one
    if (is_list && CAFNODE_MUTANT(open_taken_for_cancelled))
      report.state = venues::order_state::cancelled;
    const bool was_due = core_.is_reconciled && should_have_been_streamed(core_, report);
    const bool was_unknown = is_list && !core_.is_reconciled && core_.book().number_of(report.label) == 0;
    const bool is_news = writer_.learn_listed(report, asked_ms, settles_edit(core_, asked.what, report.label));
    if (const auto* known = is_list ? core_.book().find_attempt(report.label) : nullptr;
        known != nullptr && known->has_unknown_edit() && known->is_known())
      core_.care.found_open(core_.book().number_of(report.label), asked_ms);
    if (is_news && was_due)
      stream_.learned_otherwise(report.label, core_.now().steady);
    if (is_news && was_unknown && !report.label.empty()) // an earlier run left it: it counts as adopted
      found_.push_back(core_.book().number_of(report.label));
    const auto& name = report.label.empty() ? report.order_id : report.label;
    foreign_ += is_list && orders::number_at_exchange(core_.book(), name) == 0 ? 1 : 0;
  }
}

/// What is known as open and is not in the list may be over, if it was there long enough to be listed.
void list_reader::doubt_unlisted(const answer& list) {
  const auto& orders = list.orders;
  if (!asks_for_open_orders(list.asked) || !core_.is_reconciled || orders.unreadable != 0)
    return;
  const auto settled_before_ms = time_of(list) - core_.context.config.care.proof.lag_max_ms;
  resting_orders open(orders.orders.size());
  for (const auto& listed : orders.orders)
    open.emplace(listed.order_id, &listed);
  const auto is_listed = [&open](const venues::order_report& known) {
    const auto [first, last] = open.equal_range(known.order_id);
    return std::any_of(first, last, [&known](const auto& listed) {
      return listed.second->instrument.empty() || listed.second->instrument == known.instrument;
    });
  };
  std::vector<std::string> missing;
  for (const auto& [number, one] : core_.book().live())
    for (const auto& each : one.attempts)
      if (each.standing == orders::standing::open && each.is_known() && each.report.updated_ms < settled_before_ms &&
          !is_listed(each.report))
        missing.push_back(each.report.label);
  for (const auto& label : missing)
    writer_.doubt(label, "the exchange does not list it among the open orders");
}

} // namespace cafnode::session::gate

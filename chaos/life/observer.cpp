#include "chaos/life/observer.hpp"

#include "actors/orders/kept_ledger.hpp"
#include "chaos/judge/exchange_story.hpp"
#include "chaos/judge/standby_times.hpp"
#include "control/cluster/member_event.hpp"
#include "control/telemetry/to_event.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <string_view>
#include <utility>

namespace cafnode::chaos {

namespace {

// By then whatever the exchange did has come to the node.
constexpr std::int64_t word_of_it_us = 1'000'000;

// Of those that are over an operator sees so many.
constexpr std::size_t ended_seen = 50;

std::string_view word_of(venues::order_state state) {
  constexpr std::array<std::string_view, 7> words{"open",        "filled",    "rejected", "cancelled",
                                                  "untriggered", "triggered", "unknown"};
  return words.at(static_cast<std::size_t>(state));
}

shown_order shown(const std::string& node, const std::string& connection, const orders::attempt& order) {
  return {node,
          connection,
          order.report.label,
          order.report.order_id,
          !order.is_over(),
          order.standing == orders::standing::in_doubt,
          order.report.filled,
          std::string{word_of(order.report.state)},
          order.report.amount,
          order.report.price};
}

void add_lists(shown_lists& into, computer& of) {
  constexpr std::size_t all_of_them = 100'000;
  if (of.node() == nullptr)
    return;
  add_members(into.members, of);
  for (const auto& record : of.node()->board().all()) {
    const auto kept = record->orders();
    if (!kept)
      continue;
    for (const auto& some : {kept->live_after(0, all_of_them), kept->latest_ended(ended_seen)})
      for (const auto& one : some)
        for (const auto& each : one.attempts)
          if (!each.is_second)
            into.orders.push_back(shown(of.name(), record->name(), each));
  }
}

/// Pairs the orders and edits of the exchange's log with the moments at which nodes wrote them.
std::vector<told_write> writes_of(world& where) {
  std::vector<told_write> writes;
  const auto way_us = std::chrono::microseconds{conf::cluster_config{}.order_way}.count();
  const auto began_ms = base::to_unix_ms(world::beginning.wall);
  const auto exchange = read_audit(where.exchange().audit());
  for (const auto& request : exchange.requests)
    for (const auto& node : where.computers())
      if (const auto sent = node->told().sent.find({request.connection, request.message});
          sent != node->told().sent.end() && request.deadline_ms != 0)
        writes.push_back({node->name(), sent->second.at_us, (request.deadline_ms - began_ms) * 1000 - way_us});
  return writes;
}

void add_told(testimony& into, computer& of) {
  const auto& told = of.told();
  into.answers.insert(into.answers.end(), told.answers.begin(), told.answers.end());
  for (const auto& notice : told.notices)
    into.events.push_back({told.us(notice.at.steady), of.name(), session::to_event(notice)});
  for (const auto& news : told.config)
    into.events.push_back({told.us(news.at.steady), of.name(), control::to_event(news)});
  for (const auto& news : told.of_cluster)
    into.events.push_back({told.us(news.at.steady), of.name(), news});
  into.leases.insert(into.leases.end(), told.leases.begin(), told.leases.end());

  into.letters.insert(into.letters.end(), told.letters.begin(), told.letters.end());
}

} // namespace

void add_members(std::vector<shown_member>& into, computer& of) {
  if (of.node() == nullptr || of.node()->member() == nullptr)
    return;
  const auto view = of.node()->member()->view();
  for (const auto& row : view->rows)
    into.push_back({of.name(), row.about.node, std::string{cluster::word_of(row.state)},
                    control::incarnation_text(row.about.life.id),
                    std::string{row.is_self ? word_of(of.node()->member()->role()) : ""}});
}

void observer::look() {
  shown_lists lists{world_.age_us(), {}};
  for (const auto& each : world_.computers())
    add_lists(lists, *each);
  looks_.push_back(std::move(lists));
}

void observer::note(const fault_order& fault) {
  const auto lasts = std::chrono::duration_cast<std::chrono::microseconds>(fault.lasts).count();
  troubles_.push_back({world_.age_us(), world_.age_us() + lasts, fault.type, fault.target});
}

testimony observer::told() const {
  testimony all;
  for (const auto& each : world_.computers())
    add_told(all, *each);
  std::ranges::stable_sort(all.answers, {}, &told_answer::at_us);
  std::ranges::stable_sort(all.events, {}, &told_event::at_us);
  std::ranges::stable_sort(all.letters, {}, &told_letter::at_us);
  all.looks = looks_;
  std::ranges::stable_sort(all.leases, {}, &told_lease::from_us);
  all.troubles = troubles_;
  if (world_.plan().cluster && !world_.plan().pool)
    all.writes = writes_of(world_);
  if (world_.plan().cluster)
    excuse_standby(all, world_.computers().front()->name());
  all.rest_us = world_.age_us() - word_of_it_us;
  return all;
}

} // namespace cafnode::chaos

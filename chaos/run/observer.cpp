#include "chaos/run/observer.hpp"

#include "actors/orders/kept_ledger.hpp"
#include "actors/pool/pool_board.hpp"
#include "chaos/judge/exchange_story.hpp"
#include "chaos/judge/labels.hpp"
#include "chaos/judge/standby_times.hpp"
#include "chaos/judge/venue_rules.hpp"
#include "chaos/plan/run_plan.hpp"
#include "chaos/plan/venues/simulated_venue.hpp"
#include "control/cluster/member_event.hpp"
#include "control/pools/pool_summary.hpp"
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

shown_order shown(const std::string& node, const std::string& connection, const orders::attempt& order,
                  const std::string& key) {
  return {node,
          connection,
          order.report.label,
          order.report.order_id,
          !order.is_over(),
          order.standing == orders::standing::in_doubt,
          order.report.filled,
          std::string{word_of(order.report.state)},
          order.report.amount,
          order.report.price,
          key};
}

template<class Ledger>
void add_orders(std::vector<shown_order>& into, const std::string& node, const std::string& connection,
                const Ledger& kept, std::size_t ended, bool with_seconds = false) {
  constexpr std::size_t all_of_them = 100'000;
  for (const auto& some : {kept.live_after(0, all_of_them), kept.latest_ended(ended)})
    for (const auto& one : some)
      for (const auto& each : one.attempts)
        if (with_seconds || !each.is_second)
          into.push_back(shown(node, connection, each, one.origin.key));
}

void add_own_orders(shown_lists& into, computer& of) {
  if (of.node() == nullptr)
    return;
  for (const auto& record : of.node()->board().all())
    if (const auto kept = record->orders())
      add_orders(into.orders, of.name(), record->name(), *kept, ended_seen);
}

void add_pool_orders(shown_lists& into, world& where) {
  const auto* picture = picture_of(where);
  for (const auto& node : where.computers())
    if (picture != nullptr && picture_at(where, *node) == picture)
      for (const auto& [name, row] : picture->tables().connections)
        add_orders(into.orders, node->name(), name, *picture->state.ledger(name), ended_seen);
}

/// As `cafctl pool ls` shows it.
bool is_shown_healthy(world& where) {
  const auto* picture = picture_of(where);
  const auto* row = picture != nullptr ? pool::row_of(picture->tables().pools, pool_name) : nullptr;
  return row != nullptr && control::health_of(*picture, *row, base::time_point::min()).state == "healthy";
}

pool_lists lists_of(world& where, computer& node) {
  pool_lists lists{node.name()};
  const auto* picture = picture_at(where, node);
  if (picture == nullptr)
    return lists;
  const auto& connections = picture->tables().connections;
  lists.cover_owed = picture->tables().covers.size();
  const auto enough = market_of(where.plan()).amount_of(base::numeric::whole(20)); // for an order, on every venue
  for (const auto& [name, row] : picture->tables().pools)
    for (const auto& [side, amount] : row.cover_remainders) {
      lists.cover_remainders += amount;
      lists.cover_owed += amount >= enough ? 1 : 0;
    }
  for (const auto& each : picture->state.records()->fills_after(0, pool::pool_state::fills_kept))
    if (!each.ledger.starts_with(target_pool))
      lists.fills.push_back({each.number, each.what.trade_id, each.what.order_id});
  for (const auto& [name, row] : connections)
    if (row.pool != target_pool)
      add_orders(lists.attempts, node.name(), name, *picture->state.ledger(name), SIZE_MAX, true);
  return lists;
}

/// Pairs the orders and edits of the exchange's log with the moments at which nodes wrote them.
std::vector<told_write> writes_of(world& where) {
  std::vector<told_write> writes;
  const auto way_us = std::chrono::microseconds{conf::cluster_config{}.order_way}.count();
  const auto began_ms = base::to_unix_ms(world::beginning.wall + where.plan().time_of_day);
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
  into.posts.insert(into.posts.end(), told.posts.begin(), told.posts.end());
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

const pool::pool_picture* picture_at(world& where, computer& node) {
  if (node.node() == nullptr || node.is_frozen(where.time().now()))
    return nullptr;
  const auto& picture = node.node()->member()->pools();
  return node.node()->world().home().timers().now().steady < picture.lease_until ? &picture : nullptr;
}

const pool::pool_picture* picture_of(world& where) {
  const pool::pool_picture* newest = nullptr;
  for (const auto& each : where.computers())
    if (const auto* one = picture_at(where, *each);
        one != nullptr && (newest == nullptr || one->tables().applied > newest->tables().applied))
      newest = one;
  return newest;
}

std::size_t unsettled_of(const pool::pool_picture& picture, const std::string& connection) {
  return static_cast<std::size_t>(
      std::ranges::count_if(picture.state.ledger(connection)->book().live(), [](const auto& each) {
        const auto& last = each.second.latest();
        return last.standing != orders::standing::open || !each.second.is_wanted || last.lacks_trades();
      }));
}

void observer::look() {
  shown_lists lists{world_.age_us(), {}};
  for (const auto& each : world_.computers()) {
    add_members(lists.members, *each);
    if (!world_.plan().pool)
      add_own_orders(lists, *each);
  }
  if (world_.plan().pool)
    add_pool_orders(lists, world_);
  lists.is_pool_healthy = world_.plan().pool && is_shown_healthy(world_);
  looks_.push_back(std::move(lists));
}

void observer::note(const fault_order& fault) {
  const auto lasts = std::chrono::duration_cast<std::chrono::microseconds>(fault.lasts).count();
  troubles_.push_back({world_.age_us(), world_.age_us() + lasts, fault.type, fault.target});
  if (world_.plan().pool && fault.type == "net_cut") // to other connections the network between nodes is nothing
    troubles_.push_back({world_.age_us(), world_.age_us() + lasts, "cut_from_log", fault.target});
}

void observer::note_healed() {
  for (auto& each : troubles_)
    if (each.type != "exchange_ban")
      each.to_us = std::min(each.to_us, world_.age_us());
}

testimony observer::told() const {
  testimony all;
  for (const auto& each : world_.computers())
    add_told(all, *each);
  std::ranges::stable_sort(all.answers, {}, &told_answer::at_us);
  std::ranges::stable_sort(all.events, {}, &told_event::at_us);
  std::ranges::stable_sort(all.letters, {}, &told_letter::at_us);
  all.looks = looks_;
  all.is_simulated = true;
  std::ranges::stable_sort(all.leases, {}, &told_lease::from_us);
  all.troubles = troubles_;
  if (world_.plan().cluster && !world_.plan().pool) { // the first node trades only as master
    all.writes = writes_of(world_);
    excuse_standby(all, world_.computers().front()->name());
  }
  all.rest_us = world_.age_us() - word_of_it_us;
  return all;
}

pool_testimony observer::told_of_pool(std::span<const pool_order> orders) const {
  pool_testimony all{world_.plan().pool->rules, {orders.begin(), orders.end()}, {}, world_.age_us()};
  all.limits = world_.limits();
  all.troubles = troubles_;
  for (const auto& node : world_.computers()) {
    for (const auto& each : node->told().notices) {
      const auto* alarm = std::get_if<session::fact::order_alarm>(&each.what);
      const auto* dropped = std::get_if<session::fact::order_dropped>(&each.what);
      if (alarm != nullptr)
        all.alarmed.insert(alarm->label);
      if ((alarm != nullptr || dropped != nullptr) && is_refused_remainder(each.cause))
        all.given_up.emplace(intent_of_label(alarm != nullptr ? alarm->label : dropped->label));
    }
    all.lists.push_back(lists_of(world_, *node));
  }
  return all;
}

} // namespace cafnode::chaos

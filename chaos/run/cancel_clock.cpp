#include "chaos/run/cancel_clock.hpp"

#include "actors/orders/kept_ledger.hpp"
#include "actors/pool/plan/cancel_bound.hpp"
#include "actors/pool/pool_board.hpp"
#include "chaos/judge/labels.hpp"
#include "chaos/judge/rules.hpp"
#include "chaos/plan/catalogue.hpp"
#include "chaos/proxies/proxy_network.hpp"
#include "chaos/run/observer.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>

namespace cafnode::chaos {

namespace {

constexpr std::int64_t between_looks_max_us = 100'000; // of a longer gap nothing is known

/// Under these the exchange does not carry a cancel out, or does not say so. Trouble with its lists, its events or new
/// logins is not among them.
constexpr auto silencing_faults = std::to_array<std::string_view>(
    {"exchange_ban", "exchange_drop_acks", "exchange_execute_late", "exchange_freeze", "exchange_hold_orders",
     "exchange_maintenance", "exchange_mute", "exchange_rate_limit", "exchange_reject_next", "exchange_settlement",
     "exchange_unknown_outcome"});

bool is_in_pool(std::string_view connection) {
  return connection.starts_with(pool_name) && connection.substr(pool_name.size()).starts_with('-');
}

/// Whether the fault stops this session: its socket is held, or an actor on a cancel's way is frozen.
bool stops_session(const fault_order& fault, const std::string& connection) {
  if (fault.type == "hold_link")
    return fault.target.empty() || fault.target == connection;
  const auto is_frozen = [&](const std::string& actor) {
    return fault.target == "**/" + actor || fault.target.ends_with("/" + connection + "/" + actor);
  };
  return fault.type == "freeze_actor" && (is_frozen("order_gate") || is_frozen("exchange_client"));
}

/// By its copy of the log, by what it could not write there, and by the ledgers of its own connections.
void add_unwanted(virtual_node& node, std::set<std::string>& into) {
  const auto& picture = node.member()->pools();
  const auto add = [&](const std::string& connection, const orders::ledger& book) {
    for (const auto& [number, one] : book.live())
      if (!one.is_wanted || picture.unwanted.contains({connection, number}))
        into.emplace(intent_of_label(one.latest().report.label));
  };
  for (const auto& [name, row] : picture.tables().connections) {
    if (row.pool != pool_name)
      continue;
    add(name, picture.state.ledger(name)->book());
    const auto record = node.board().find(name);
    if (const auto own = record ? record->orders() : nullptr)
      own->read([&, &name = name](const orders::ledger& book) { add(name, book); });
  }
}

} // namespace

void cancel_clock::expect(const fault_order& fault) {
  const auto now_us = world_.age_us();
  const auto until_us = fault.lasts.count() == 0 ? never_us : now_us + fault.lasts.count() * 1000;
  if (std::ranges::count(silencing_faults, fault.type) != 0) {
    const auto held_ms = value_of(fault, "ms"); // the last request that it has met comes so much later
    silences_.push_back(
        {{}, {}, held_ms.empty() || until_us == never_us ? until_us : until_us + std::stoll(held_ms) * 1000});
  }
  for (const auto& each : world_.computers()) {
    if (each->node() == nullptr)
      continue;
    if (fault.type == "freeze_actor" && fault.target.ends_with("/keeper"))
      silences_.push_back({each->name(), {}, until_us});
    for (const auto& record : each->node()->board().all())
      if (stops_session(fault, record->name()))
        silences_.push_back({each->name(), record->name(), until_us});
  }
}

bool cancel_clock::is_silenced(const std::string& node, const std::string& connection) const {
  const auto now_us = world_.age_us();
  if (auto* proxies = world_.proxies())
    for (const auto& dial : proxies->history().dials)
      if (dial.is_open_at(now_us) && dial.by.node == node && dial.by.connection == connection &&
          proxies->is_stalled(dial.proxy))
        return true;
  return std::ranges::any_of(silences_, [&](const silence& each) {
    return looked_us_ < each.until_us && (each.node.empty() || each.node == node) &&
           (each.connection.empty() || each.connection == connection);
  });
}

bool cancel_clock::can_cancel(computer& node) const {
  if (node.node() == nullptr || node.is_frozen(world_.time().now()))
    return false;
  return std::ranges::any_of(node.node()->board().all(), [&](const auto& record) {
    if (!is_in_pool(record->name()) || !record->gate())
      return false;
    const auto phase = record->view().phase;
    return (phase == session::phase::reconciling || phase == session::phase::live) &&
           !is_silenced(node.name(), record->name());
  });
}

void cancel_clock::look() {
  const auto now_us = world_.age_us();
  cancel_window window{std::max(looked_us_, now_us - between_looks_max_us), now_us};
  std::set<std::string> unwanted;
  for (std::size_t place = 0; place < world_.computers().size(); ++place) {
    auto& each = *world_.computers()[place];
    const auto* picture = can_cancel(each) ? &each.node()->member()->pools() : nullptr;
    const auto* row = picture != nullptr ? pool::row_of(picture->tables().pools, pool_name) : nullptr;
    if (row == nullptr)
      continue;
    const std::chrono::microseconds bound = pool::cancel_bound(picture->state, row->spec, picture->terms_of(pool_name));
    window.bound_us = std::max(window.bound_us, bound.count());
    window.nodes |= 1U << place;
    window.has_log |= picture_at(world_, each) != nullptr;
    add_unwanted(*each.node(), unwanted);
  }
  looked_us_ = now_us;
  for (const auto& name : unwanted) {
    auto& order = orders_[name];
    order.bound_us = std::max(order.bound_us, window.bound_us);
    if (order.runs.empty() || order.runs.back().second != window.from_us)
      order.runs.emplace_back(window.from_us, now_us);
    order.runs.back().second = now_us;
  }
  if (auto* last = windows_.empty() ? nullptr : &windows_.back();
      last != nullptr && last->to_us == window.from_us && last->nodes == window.nodes &&
      last->has_log == window.has_log && last->bound_us == window.bound_us)
    last->to_us = now_us;
  else if (window.nodes != 0)
    windows_.push_back(window);
}

void cancel_clock::record(run_history& into) const {
  for (const auto& [id, logged] : into.written.exchange.orders) {
    const auto found = is_node_label(logged.label) ? orders_.find(intent_of_label(logged.label)) : orders_.end();
    if (found == orders_.end())
      continue;
    const auto& [runs, bound_us] = found->second;
    const auto over_us = logged.lives() ? looked_us_ : logged.over_us;
    std::int64_t ran_us = 0;
    for (const auto& [from_us, to_us] : runs)
      ran_us += std::max<std::int64_t>(0, std::min(to_us, over_us) - std::max(from_us, logged.placed_us));
    // OKX takes requests for stops only by HTTP.
    for (const auto& fault : into.written.exchange.troubles)
      if (logged.is_stop && into.written.limits.stop_overdue_us != 0 && fault.type == "exchange_http_error")
        for (const auto& [from_us, to_us] : runs)
          ran_us -= std::max<std::int64_t>(0, std::min({to_us, over_us, fault.to_us < 0 ? never_us : fault.to_us}) -
                                                  std::max({from_us, logged.placed_us, fault.from_us}));
    into.hazards["cancel_held_to_bound"] += ran_us > 0 ? 1 : 0;
    into.hazards["cancel_took_a_second"] += ran_us > log_second ? 1 : 0;
    if (ran_us > bound_us)
      add_first(
          into.observed,
          {"cancel_late",
           logged.label,
           over_us,
           fmt::format("it was unwanted from {} ms on, and lived for {} ms in which a node could cancel it; {} ms "
                       "were stated",
                       runs.front().first / 1000, ran_us / 1000, bound_us / 1000),
           {}});
  }
}

} // namespace cafnode::chaos

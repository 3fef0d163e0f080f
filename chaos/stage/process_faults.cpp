#include "chaos/plan/catalogue.hpp"
#include "chaos/plan/chance.hpp"
#include "chaos/plan/link_faults.hpp"
#include "chaos/run/node_text.hpp"
#include "chaos/script/proxy_checks.hpp"
#include "chaos/script/stage_plan.hpp"
#include "chaos/stage/line_finder.hpp"
#include "chaos/stage/machine_time.hpp"
#include "chaos/stage/order_line.hpp"
#include "chaos/stage/own_proxies.hpp"
#include "chaos/stage/process_stage.hpp"
#include "conf/venue_profile.hpp"
#include "runtime/base/spelling.hpp"

#include <fmt/format.h>

#include <algorithm>

// How each fault of the catalogue is done to real processes.
namespace cafnode::chaos {

namespace {

constexpr std::size_t pushes_max = 64;
constexpr std::size_t probes_from = 1'000'000'000; // no operation of a workload has such a number

std::int64_t us(std::chrono::microseconds span) {
  return span.count();
}

} // namespace

process_stage::begun process_stage::keep(begun_fault done, std::function<std::string()> heal) {
  done.id = ++last_id_;
  heals_[done.id] = std::move(heal);
  return done;
}

process_stage::begun process_stage::begin(const fault_order& order) {
  if (const auto wrong = why_not(order))
    return base::failure{*wrong};
  if (order.target == "home") {
    auto aimed = order;
    aimed.target.clear();
    for (std::size_t place = 0; place < nodes_.size() && aimed.target.empty(); ++place)
      aimed.target = nodes_[place].window.role(now_us()).empty() ? "" : first_home(json_caller{address_of(place)});
    return aimed.target.empty() ? base::failure{std::string{"no node has the home of a direct pool"}} : begin(aimed);
  }
  auto done = strike(order);
  if (!done)
    return done;
  auto& at_us = done.value().at_us;
  at_us = at_us == 0 ? now_us() : at_us - offset_us_; // a node says when; all else is done when it has answered
  if (!order.type.starts_with("exchange_"))
    troubles_.push_back({done.value().at_us, done.value().at_us + us(order.lasts), order.type, order.target});
  return done;
}

process_stage::begun process_stage::strike(const fault_order& order) {
  switch (find_fault_kind(order.type)->at) {
  case aim::exchange:
    return strike_exchange(order);
  case aim::connection:
    if (order.type == "move_connection")
      return move_connections(order);
    return order.type == "cut_link" || order.type == "hold_link" ? strike_lines(order) : strike_account(order);
  case aim::link:
    return strike_network(order);
  case aim::proxy:
    return strike_proxies(order);
  case aim::node:
    return order.type == "push_config" ? push_config(order) : strike_nodes(order);
  case aim::actor:
    break;
  }
  if (!pool_)
    return strike_node(first(), order);
  begun done = base::failure{std::string{"no node runs"}};
  for (auto& each : nodes_) // on the first that has it
    if (!done && !each.window.role(now_us()).empty())
      done = strike_node(each, order);
  return done;
}

/// Posts it to the first node that answers; true also where that does not wait for the end.
bool process_stage::ask_any(const std::string& target) {
  for (auto& each : nodes_)
    if (!each.window.role(now_us()).empty())
      return each.hand.post(target);
  return false;
}

process_stage::begun process_stage::move_connections(const fault_order& order) {
  begun_fault done{0, machine_us(), {}};
  for (const auto& name : connections_)
    if (pool_ && (order.target.empty() || order.target == name) &&
        ask_any("/api/v1/connections/" + name + "/move?timeout_ms=20"))
      done.hits.push_back(name);
  return done.hits.empty() ? begun{base::failure{fmt::format("'{}' is nothing that can be moved now", order.target)}}
                           : done;
}

process_stage::begun process_stage::strike_network(const fault_order& order) {
  auto* shim = house_->shim();
  const auto names = shim == nullptr ? std::vector<std::string>{} : node_names(plan_of(options_.own->stage, 1));
  const auto fault = way_fault_of(order, names);
  if (shim == nullptr || fault.ways.empty())
    return base::failure{fmt::format("'{}' is no link between nodes that this runner has started", order.target)};
  const begun_fault done{0, machine_us(), names_of(fault.ways, names)};
  const auto number = shim->begin(fault, order.lasts);
  if (number == 0)
    return done;
  return keep(done, [shim, number] {
    shim->heal(number);
    return std::string{};
  });
}

process_stage::begun process_stage::strike_proxies(const fault_order& order) {
  auto target = order.target;
  if (std::ranges::count(connections_, target) != 0)
    if (const auto line = line_of(target))
      target = host_of_peer(line->peer);
  std::vector<std::string> sessions;
  for (const auto& line : lines_->all())
    if (!line.channels.empty()) // a health check subscribes to nothing
      sessions.push_back(host_of_peer(line.peer));
  auto chance = stream(options_.own->seed, "proxy", last_id_);
  const begun_fault done{0, machine_us(), proxies_meant(target, proxies(), sessions, chance)};
  if (done.hits.empty())
    return base::failure{fmt::format("'{}' means no proxy now", order.target)};
  auto* shim = house_->proxies();
  return keep(done, [shim, number = shim->begin(done.hits, socks_fault_of(order), order.lasts)] {
    shim->heal(number);
    return std::string{};
  });
}

namespace {

/// The place of the node that has this role. On a busy machine a master's lease lapses for moments, so it asks again.
template<class Nodes>
std::optional<std::size_t> place_with_role(process_stage& on, const Nodes& nodes, std::string_view role) {
  constexpr std::int64_t wait_us = 3'000'000;
  constexpr std::int64_t pause_us = 10'000;
  for (const auto until_us = on.now_us() + wait_us; on.now_us() < until_us;) {
    for (std::size_t place = 0; place < nodes.size(); ++place)
      if (base::equal_ignoring_case(nodes[place].window.role(on.now_us()), role))
        return place;
    on.wait_until(on.now_us() + pause_us);
  }
  return std::nullopt;
}

} // namespace

/// Each that is meant and can be struck; one heal is for all of them.
process_stage::begun process_stage::strike_nodes(const fault_order& order) {
  begun_fault all;
  std::vector<std::uint64_t> ids;
  auto why = fmt::format("no node is called {}", order.target);
  auto own_order = order;
  own_order.target.clear();
  const auto planned = plan_of(options_.own->stage, 1).nodes;
  const bool is_by_role = order.target == "master" || order.target == "hedge";
  const auto holder = is_by_role ? place_with_role(*this, nodes_, order.target) : std::nullopt;
  if (is_by_role && !holder)
    return base::failure{fmt::format("no node has become {} within 3 s", order.target)};
  for (std::size_t place = 0; place < nodes_.size(); ++place) {
    auto& each = nodes_[place];
    if (is_by_role ? place != holder : !means_node(order.target, planned[place], ""))
      continue;
    const auto done = strike_node(each, own_order);
    if (!done) {
      why = done.fault();
      continue;
    }
    all.at_us = all.hits.empty() ? done.value().at_us : all.at_us;
    all.hits.push_back(each.window.name());
    if (done.value().id != 0)
      ids.push_back(done.value().id);
  }
  if (ids.empty())
    return all.hits.empty() ? begun{base::failure{why}} : all;
  return keep(all, [this, ids] {
    std::string left;
    for (const auto id : ids)
      left += heal(id);
    return left;
  });
}

process_stage::begun process_stage::strike_node(staged_node& node, const fault_order& order) {
  const auto course = find_fault_kind(order.type)->course;
  if (course == course_of::back || order.type == "freeze_node")
    return strike_own_node(node, order);
  if (order.type == "drain_node")
    return drain(node, order);
  if (order.type == "disk_fills")
    return fill_disk(node, order);
  if (order.type == "kill_agent")
    return node.hand.kill_agent() ? begun{begun_fault{}} : base::failure{std::string{"the node has no agent now"}};
  auto done = node.hand.begin(order);
  if (!done)
    return done;
  if (done.value().hits.empty())
    done.value().hits.push_back(node.window.name());

  const auto id = std::exchange(done.value().id, 0);
  if (course == course_of::once)
    return done;
  return keep(done.value(), [&node, id] { return node.hand.heal(id); });
}

process_stage::begun process_stage::drain(staged_node& node, const fault_order& order) {
  const auto path = "/api/v1/nodes/" + node.window.name();
  if (node.window.role(now_us()).empty() || !node.hand.post(path + "/drain"))
    return base::failure{std::string{"the node does not answer, or is in no cluster"}};
  auto done = keep({}, [this, &node, path] {
    const bool is_done = !node.window.role(now_us()).empty() && node.hand.post(path + "/undrain");
    const bool has_ended = node.keeper && !node.keeper->is_running(); // its next start is up
    return is_done || has_ended ? std::string{} : std::string{"the node does not answer, and may still be drained"};
  });
  if (order.lasts.count() > 0)
    drains_until_us_[done.value().id] = now_us() + us(order.lasts);
  return done;
}

process_stage::begun process_stage::fill_disk(staged_node& node, const fault_order& order) {
  auto* disk = node.keeper->disk();
  if (disk == nullptr)
    return base::failure{std::string{"the node has no disk of its own"}};
  disk->fill(parse_span(value_of(order, "full_after")).value());
  auto done = keep({}, [disk] {
    disk->free();
    return std::string{};
  });
  if (order.lasts.count() > 0)
    drains_until_us_[done.value().id] = now_us() + us(order.lasts);
  return done;
}

/// Undrains the nodes whose time is over, and frees their disks. One that does not answer is asked again each second
/// until the run ends.
void process_stage::end_drains() {
  for (auto next = drains_until_us_.begin(); next != drains_until_us_.end();) {
    auto& [fault, until_us] = *next;
    if (const auto undrain = heals_.find(fault); undrain != heals_.end() && now_us() >= until_us) {
      until_us = now_us() + second_us;
      if (undrain->second().empty())
        heals_.erase(undrain);
    }
    next = heals_.contains(fault) ? std::next(next) : drains_until_us_.erase(next);
  }
}

process_stage::begun process_stage::strike_own_node(staged_node& node, const fault_order& order) {
  auto& keeper = *node.keeper;
  const auto now = now_us();
  const auto until = now + (order.lasts.count() > 0 ? us(order.lasts) : second_us);
  if (!keeper.is_running())
    return base::failure{std::string{"the node does not run now"}};
  if (order.type == "freeze_node")
    keeper.freeze(until);
  else if (order.type == "kill_node")
    keeper.kill(now, until);
  else
    keeper.stop(until);
  return keep({}, [this, &keeper] {
    keeper.heal(now_us());
    return std::string{};
  });
}

process_stage::begun process_stage::push_config(const fault_order& order) {
  auto text = first().hand.config_with(value_of(order, "change"));
  if (!text)
    return base::failure{text.fault()};
  if (pushes_.size() >= pushes_max)
    return base::failure{fmt::format("more than {} changes in one run", pushes_max)};
  pushes_.emplace_back([hand = first().hand, changed = text.value()] { hand.push(changed); });
  return begun_fault{0, 0, {first().window.name()}};
}

/// Each connection of a node has a channel of its own; those of a pool all have the same.
std::optional<exchange_lines::line> process_stage::line_of(const std::string& connection) {
  const auto place = static_cast<std::size_t>(std::ranges::find(connections_, connection) - connections_.begin());
  if (!conf::profile_of(options_.own->stage.venue).has_channels_with_login) {
    return find_order_line(
        connection, *lines_, [this] { return audit(); },
        [this, place] {
          if (crowd_)
            crowd_->ask(probes_from + last_id_++, probe_order(place));
        });
  }
  if (pool_)
    if (const auto heard =
            find_line([this] { return lines_->requests(); },
                      [&] { return ask_any("/api/v1/connections/" + connection + "/reconcile?timeout_ms=500"); }))
      heard_on_[connection] = *heard; // one that is held is not heard: it is where it was
  const auto known = heard_on_.find(connection);
  for (const auto& line : lines_->all())
    if (!pool_ ? std::ranges::find(line.channels, channel_of(place)) != line.channels.end()
               : known != heard_on_.end() && line.id == known->second)
      return line;
  return std::nullopt;
}

process_stage::begun process_stage::strike_lines(const fault_order& order) {
  begun_fault done;
  std::vector<std::int64_t> struck; // found before the first is struck: all at once
  for (const auto& name : connections_)
    if (const auto line = order.target.empty() || order.target == name ? line_of(name) : std::nullopt) {
      done.hits.push_back(name);
      struck.push_back(line->id);
    }
  const auto ids = lines_->break_lines(struck, order);
  if (done.hits.empty())
    return base::failure{fmt::format("'{}' has no link now", order.target)};
  if (ids.empty())
    return done;
  return keep(done, [this, ids] {
    for (const auto id : ids)
      desk_->end(id);
    return std::string{};
  });
}

std::string process_stage::account_of(const std::string& connection) {
  if (pool_ && !connection.empty())
    return account_name(0);
  if (const auto known = std::ranges::find(connections_, connection);
      known != connections_.end() && !conf::profile_of(options_.own->stage.venue).has_channels_with_login)
    return account_name(static_cast<std::size_t>(known - connections_.begin()) % options_.own->stage.accounts);
  const auto line = connection.empty() ? std::nullopt : line_of(connection);
  return line ? line->account : std::string{};
}

process_stage::begun process_stage::strike_account(const fault_order& order) {
  const auto orders = desk_->open_orders(account_of(order.target));
  if (orders.empty())
    return base::failure{std::string{"there is no open order"}};
  const auto& which = orders.back();
  const bool done =
      order.type == "others_fill" ? desk_->fill(which.name(), value_of(order, "amount")) : desk_->cancel(which.name());
  if (!done)
    return base::failure{std::string{"the order was over already"}};
  return begun_fault{0, 0, {which.label}};
}

process_stage::begun process_stage::strike_exchange(const fault_order& order) {
  const auto target = is_of_all_accounts(order.type) ? std::string{} : order.target;
  const auto account = account_of(target);
  if (!target.empty() && account.empty())
    return base::failure{fmt::format("'{}' is not connected, so its account is not known", order.target)};
  std::string why;
  const auto id = desk_->begin(order, account, why);
  if (!id)
    return base::failure{std::move(why)};
  const begun_fault done{0, 0, {account.empty() ? "all" : account}};
  if (*id == 0)
    return done;
  return keep(done, [this, fault = *id] {
    desk_->end(fault);
    return std::string{};
  });
}

std::string process_stage::heal(std::uint64_t fault) {
  const auto found = heals_.find(fault);
  if (found == heals_.end())
    return {};
  const auto how = std::move(found->second);
  heals_.erase(found);
  return how();
}

} // namespace cafnode::chaos

#include "chaos/run/world_faults.hpp"

#include "chaos/network/virtual_network.hpp"
#include "chaos/plan/catalogue.hpp"
#include "chaos/plan/link_faults.hpp"
#include "chaos/plan/venues/simulated_venue.hpp"
#include "chaos/run/node_text.hpp"
#include "chaos/world/memory_http.hpp"
#include "conf/settings.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cerrno>
#include <utility>

namespace cafnode::chaos {

namespace {

/// Between the end of a process and its next start, where the order does not say.
constexpr std::chrono::seconds comes_back{1};

} // namespace

void world_faults::blow::add(std::string hit, std::function<void()> then) {
  hits.push_back(std::move(hit));
  add_heal(std::move(then));
}

void world_faults::blow::add_heal(std::function<void()> then) {
  heal = [first = std::move(heal), then = std::move(then)] {
    if (first)
      first();
    then();
  };
}

const std::vector<world_faults::hand>& world_faults::hands() {
  static const std::vector<hand> all{
      {"cut_link", &world_faults::cut_links},          {"disk_full", &world_faults::fail_disks},
      {"disk_fails", &world_faults::fail_disks},       {"disk_fills", &world_faults::fill_disks},
      {"freeze_node", &world_faults::freeze_nodes},    {"hold_link", &world_faults::hold_links},
      {"kill_node", &world_faults::end_nodes},         {"lose_names", &world_faults::darken_dials},
      {"others_cancel", &world_faults::strike_market}, {"others_fill", &world_faults::strike_market},
      {"push_config", &world_faults::push_configs},    {"refuse_dials", &world_faults::darken_dials},
      {"step_clock", &world_faults::step_clocks},      {"stop_node", &world_faults::end_nodes},
      {"swallow_dials", &world_faults::darken_dials},  {"kill_agent", &world_faults::kill_agents},
      {"drain_node", &world_faults::drain_nodes},      {"move_connection", &world_faults::move_connections},
      {"copy_state", &world_faults::roll_back_nodes},  {"put_back_state", &world_faults::roll_back_nodes},
  };
  return all;
}

struck_fault world_faults::strike(const fault_order& order) {
  if (auto wrong = why_not(order))
    return {0, {}, std::move(*wrong)};
  auto done = carry_out(order);
  if (done.hits.empty())
    return {0, {}, done.trouble.empty() ? fmt::format("'{}' means nothing that is there", order.target) : done.trouble};
  ++hits_[order.type];
  if (!done.heal)
    return {0, std::move(done.hits), {}};
  const auto id = ++last_id_;
  heals_[id] = {order.type, std::move(done.heal)};
  const auto lasts = find_fault_kind(order.type)->course == course_of::back && order.lasts.count() == 0
                         ? std::chrono::milliseconds{comes_back}
                         : order.lasts;
  if (lasts.count() > 0)
    world_.time().agenda().at(world_.time().now() + lasts, [this, id] { static_cast<void>(heal(id)); });
  return {id, std::move(done.hits), {}};
}

bool world_faults::heal(std::uint64_t fault) {
  const auto found = heals_.find(fault);
  if (found == heals_.end())
    return false;
  const auto undo = std::move(found->second.second);
  heals_.erase(found);
  undo();
  return true;
}

void world_faults::heal_all(std::string_view spared) {
  for (const auto& [id, fault] : std::map{heals_})
    if (fault.first != spared)
      static_cast<void>(heal(id));
}

world_faults::blow world_faults::carry_out(const fault_order& order) {
  const auto at = find_fault_kind(order.type)->at;
  if (at == aim::exchange)
    return strike_exchange(order);
  if (at == aim::link)
    return strike_network(order);
  if (at == aim::actor)
    return strike_actors(order);
  const auto found = std::ranges::find(hands(), order.type, &hand::type);
  if (found == hands().end())
    return {{}, {}, fmt::format("the simulation has no {}", order.type)};
  return (this->*found->carry_out)(order);
}

std::function<void()> world_faults::shared_heal(std::string held, std::function<void()> end) {
  ++holders_[held];
  ends_[held].push_back(std::move(end));
  return [this, held = std::move(held)] {
    if (--holders_[held] == 0)
      for (const auto& each : std::exchange(ends_[held], {}))
        each();
  };
}

// -- targets ----------------------------------------------------------------------------------------------------------

std::vector<connection_plan> world_faults::connections_at(const std::string& target) const {
  auto all = connections_of(world_.plan());
  std::erase_if(all, [&](const auto& each) { return !target.empty() && each.name != target; });
  if (target.find("-spare-") != std::string::npos) // no plan lists those
    all.emplace_back().name = target;
  return all;
}

std::vector<computer*> world_faults::nodes_at(const std::string& target) const {
  std::vector<computer*> found;
  for (std::size_t place = 0; const auto& each : world_.computers()) {
    const auto* member = each->node() != nullptr ? each->node()->member() : nullptr;
    if (means_node(target, world_.plan().nodes[place++], member != nullptr ? word_of(member->role()) : ""))
      found.push_back(each.get());
  }
  return found;
}

// -- the exchange -----------------------------------------------------------------------------------------------------

world_faults::blow world_faults::strike_exchange(const fault_order& order) {
  blow done;
  const auto meant = connections_at(order.target);
  if (meant.empty())
    return done;
  const auto account =
      order.target.empty() || is_of_all_accounts(order.type) ? std::string{} : account_name(meant.front().account);
  const auto id = exchange_.begin(order, account, done.trouble);
  if (!id)
    return done;
  done.hits.push_back(account.empty() ? "exchange" : account);
  if (*id != 0)
    done.heal = [this, id = *id] { exchange_.end(id); };
  return done;
}

world_faults::blow world_faults::strike_market(const fault_order& order) {
  blow done;
  const auto meant = connections_at(order.target);
  const auto open = meant.empty() ? std::vector<exchange_desk::open_order>{}
                                  : exchange_.open_orders(account_name(meant.front().account));
  if (open.empty()) {
    done.trouble = "no order is open";
    return done;
  }
  const auto& one = open[static_cast<std::size_t>(chance_.between(0, static_cast<std::int64_t>(open.size()) - 1))];
  if (order.type == "others_fill"
          ? exchange_.fill(
                one.name(),
                market_of(world_.plan()).amount_of(base::numeric::parse(value_of(order, "amount")).value()).to_string())
          : exchange_.cancel(one.name()))
    done.hits.push_back(one.id);
  return done;
}

// -- connections ------------------------------------------------------------------------------------------------------

/// Of several lanes, as often one as all.
std::vector<memory_link*> world_faults::lanes_to_strike(computer& at, const std::string& connection) {
  auto lanes = at.node() != nullptr ? at.node()->lanes_of(connection) : std::vector<memory_link*>{};
  if (lanes.size() > 1 && chance_.chance(1, 2))
    return {lanes[chance_.next() % lanes.size()]};
  return lanes;
}

world_faults::blow world_faults::cut_links(const fault_order& order) {
  blow done;
  for (const auto& each : connections_at(order.target))
    for (const auto& at : world_.computers()) {
      const auto lanes = lanes_to_strike(*at, each.name);
      if (lanes.empty())
        continue;
      if (const auto http = at->node()->http_of(each.name))
        http->cut();
      for (auto* link : lanes)
        link->cut();
      done.hits.push_back(each.name);
    }
  return done;
}

world_faults::blow world_faults::hold_links(const fault_order& order) {
  blow done;
  for (const auto& each : connections_at(order.target))
    for (const auto& at : world_.computers()) {
      const auto lanes = lanes_to_strike(*at, each.name);
      if (lanes.empty())
        continue;
      if (const auto http = at->node()->http_of(each.name))
        done.add_heal(shared_heal("link " + each.name, http->hold()));
      for (auto* link : lanes)
        done.add_heal(shared_heal("link " + each.name, link->hold()));
      done.hits.push_back(each.name);
    }
  return done;
}

world_faults::blow world_faults::darken_dials(const fault_order& order) {
  const auto which = order.type == "refuse_dials" ? &link_weather::refuses
                     : order.type == "lose_names" ? &link_weather::nameless
                                                  : &link_weather::hangs;
  blow done;
  for (auto* each : nodes_at(order.target)) {
    each->weather().*which = true;
    done.add(each->name(), shared_heal(order.type + each->name(), [each, which] { each->weather().*which = false; }));
  }
  return done;
}

// -- nodes ------------------------------------------------------------------------------------------------------------

world_faults::blow world_faults::freeze_nodes(const fault_order& order) {
  blow done;
  for (auto* each : nodes_at(order.target))
    if (each->node() != nullptr) {
      each->freeze_until(base::time_point::max());
      done.add(each->name(), shared_heal(order.type + each->name(), [each] { each->freeze_until({}); }));
    }
  return done;
}

/// What healing does is the next start. Every other kill is a loss of power.
world_faults::blow world_faults::end_nodes(const fault_order& order) {
  blow done;
  for (auto* each : nodes_at(order.target))
    if (each->node() != nullptr) {
      order.type == "kill_node" ? each->kill(chance_.chance(1, 2)) : each->stop();
      done.add(each->name(), [each] { each->start(); });
    }
  return done;
}

world_faults::blow world_faults::roll_back_nodes(const fault_order& order) {
  blow done;
  for (auto* each : nodes_at(order.target))
    if (order.type == "copy_state") {
      each->copy_state();
      done.hits.push_back(each->name());
    } else {
      each->put_back_state();
      done.add(each->name(), [each] { each->start(); });
    }
  return done;
}

world_faults::blow world_faults::step_clocks(const fault_order& order) {
  const auto by = parse_span(value_of(order, "by")).value_or(std::chrono::milliseconds{0});
  blow done;
  for (auto* each : nodes_at(order.target)) {
    each->clock().step(by);
    done.add(each->name(), [each, by] { each->clock().step(-by); });
  }
  return done;
}

world_faults::blow world_faults::fail_disks(const fault_order& order) {
  const int error = order.type == "disk_full" ? ENOSPC : EIO;
  blow done;
  for (auto* each : nodes_at(order.target)) {
    each->fail_writes(error);
    done.add(each->name(), shared_heal("disk " + each->name(), [each] { each->fail_writes(0); }));
  }
  return done;
}

world_faults::blow world_faults::fill_disks(const fault_order& order) {
  const auto span = parse_span(value_of(order, "full_after")).value();
  auto& time = world_.time();
  blow done;
  for (auto* each : nodes_at(order.target)) {
    const auto lasts = std::make_shared<bool>(true);
    const auto empty_disk = std::make_shared<std::function<void()>>([] {});
    each->place_in_cluster().disk_permille = [&time, span, began = time.now()] {
      return static_cast<std::uint32_t>(std::min<std::int64_t>(100 + 900 * (time.now() - began) / span, 1000));
    };
    time.agenda().at(time.now() + span, [this, each, lasts, empty_disk] {
      if (!*lasts)
        return;
      each->fail_writes(ENOSPC);
      *empty_disk = shared_heal("disk " + each->name(), [each] { each->fail_writes(0); });
    });
    done.add_heal([lasts, empty_disk] {
      *lasts = false;
      (*empty_disk)();
    });
    done.add(each->name(),
             shared_heal(order.type + each->name(), [each] { each->place_in_cluster().disk_permille = {}; }));
  }
  return done;
}

world_faults::blow world_faults::push_configs(const fault_order& order) {
  blow done;
  for (auto* each : nodes_at(order.target)) {
    if (each->node() == nullptr)
      continue;
    auto text = conf::set_in_node_text(each->node()->config_text(), value_of(order, "change"));
    if (!text) {
      done.trouble = fmt::format("{}: {}", each->name(), text.fault());
      continue;
    }
    each->node()->push(std::move(text).value());
    done.hits.push_back(each->name());
  }
  return done;
}

// -- the cluster ------------------------------------------------------------------------------------------------------

world_faults::blow world_faults::strike_network(const fault_order& order) {
  auto* network = world_.network();
  if (network == nullptr)
    return {{}, {}, "the nodes are no cluster"};
  const auto fault = way_fault_of(order, network->nodes());
  return {names_of(fault.ways, network->nodes()), network->strike(fault)};
}

world_faults::blow world_faults::kill_agents(const fault_order& order) {
  blow done;
  for (auto* each : nodes_at(order.target))
    if (each->node() != nullptr && each->node()->member() != nullptr && each->node()->member()->kill_agent())
      done.hits.push_back(each->name());
  return done;
}

world_faults::blow world_faults::drain_nodes(const fault_order& order) {
  blow done;
  for (auto* each : nodes_at(order.target))
    if (each->node() != nullptr && each->node()->member() != nullptr) {
      each->node()->member()->drain(true);
      done.add(each->name(), shared_heal(order.type + each->name(), [each] {
                 if (each->node() != nullptr)
                   each->node()->member()->drain(false);
               }));
    }
  return done;
}

world_faults::blow world_faults::move_connections(const fault_order& order) {
  blow done;
  for (const auto& each : connections_at(order.target))
    for (const auto& at : world_.computers())
      if (world_.plan().pool && at->node() != nullptr && at->node()->board().find(each.name)) {
        at->node()->member()->move(each.name);
        done.hits.push_back(each.name);
      }
  return done;
}

// -- actors -----------------------------------------------------------------------------------------------------------

/// The target is "NODES:/PATTERN", or a pattern for all nodes that have connections.
world_faults::blow world_faults::strike_actors(const fault_order& order) {
  const auto sign = order.target.find(":/");
  const auto nodes = sign == std::string::npos ? std::string{} : order.target.substr(0, sign);
  faults::fault_wish wish{"life", order.type, order.target.substr(nodes.empty() ? 0 : sign + 2), order.params};
  wish.lease = std::chrono::minutes{10}; // of a run that dies; here the world does with it
  blow done;
  for (auto* each : nodes_at(nodes == "all" ? "" : nodes)) {
    if (each->node() == nullptr || (nodes.empty() && each->node()->board().all().empty()))
      continue;
    const auto begun = each->node()->faults()->begin(wish);
    if (!begun) {
      done.trouble = begun.fault().text;
      continue;
    }
    for (const auto& path : begun.value().targets)
      done.hits.push_back(path);
    if (find_fault_kind(order.type)->course != course_of::once)
      done.add_heal([desk = std::weak_ptr{each->node()->faults()}, id = begun.value().id] {
        if (const auto open = desk.lock())
          static_cast<void>(open->heal(id));
      });
  }
  return done;
}

} // namespace cafnode::chaos

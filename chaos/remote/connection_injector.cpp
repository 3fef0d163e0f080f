#include "chaos/remote/connection_injector.hpp"

#include "chaos/plan/catalogue.hpp"
#include "chaos/remote/cluster_sight.hpp"
#include "chaos/script/layout.hpp"
#include "chaos/script/node_targets.hpp"
#include "chaos/stage/api_rows.hpp"
#include "chaos/stage/link_probe.hpp"
#include "chaos/stage/order_line.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>

namespace cafnode::chaos {

std::string connection_injector::not_found(const std::string& name) const {
  return fmt::format("the link of '{}' was not found at this simulator: it must be live, logged in and {}", name,
                     asks_over_http_ ? "have sent an order on it" : "not held");
}

injected_fault connection_injector::inject(const fault_order& order) {
  injected_fault done;
  if (order.type == "move_connection")
    move(order, done);
  else if (order.type == "cut_link" || order.type == "hold_link")
    break_lines(order, done);
  else if (order.type.starts_with("others_"))
    strike_order(order, done);
  else
    strike_exchange(order, done);
  return done;
}

std::vector<connection_injector::connection> connection_injector::connections_meant(const std::string& target) const {
  const auto [selector, pattern] = split_target(target);
  const auto nodes = nodes_meant(selector, cluster_.members());
  const auto snapshots = cluster_.snapshots();
  const auto is_meant = [&nodes, this, wanted = pattern](const std::string& node, const std::string& name) {
    return std::ranges::count(nodes, node) != 0 && cluster_.lease_of(node) != nullptr && means_connection(wanted, name);
  };
  std::vector<connection> found;
  for (const auto& pool : pools_of(snapshots))
    for (const auto& slot : pool.connections)
      if (is_meant(slot.node, slot.name))
        found.push_back({slot.name, cluster_.entry_name(), slot.name, true});
  for (const auto& each : snapshots)
    for (const auto& own : each.seen.connections)
      if (const auto& node = each.node.name; !own.path.starts_with(sessions_path) && is_meant(node, own.name))
        found.push_back({own.name, node, each.members.empty() ? own.name : node + ":" + own.name});
  return found;
}

bool connection_injector::finds_a_link(const std::set<std::string>& among) {
  constexpr std::size_t tries_max = 4;
  auto all = connections_meant({});
  std::erase_if(all, [&among](const connection& each) { return !among.empty() && !among.contains(each.shown); });
  all.resize(std::min(all.size(), tries_max));
  return std::ranges::any_of(all, [this](const connection& each) {
    if (!asks_over_http_)
      return line_of(each).has_value();
    return probe_server([this] { return exchange_->lines().http_requests(); }, [&] { return ask_for_list(each); });
  });
}

/// Makes it list its open orders.
bool connection_injector::ask_for_list(const connection& wanted) const {
  const auto target = fmt::format("/api/v1/connections/{}/reconcile?timeout_ms=2000", wanted.name);
  return static_cast<bool>(json_caller{cluster_.address_of(wanted.node)}.call("POST", target));
}

/// One that is held is not heard: it is where it was.
std::optional<exchange_lines::line> connection_injector::line_of(const connection& wanted) {
  const auto& lines = exchange_->lines();
  if (asks_over_http_)
    return find_order_line(
        wanted.name, lines, [this] { return exchange_->audit_so_far(); }, [] {});
  if (const auto heard = probe_link([&] { return lines.requests(); }, [&] { return ask_for_list(wanted); }))
    lines_[wanted.shown] = *heard;
  if (const auto known = lines_.find(wanted.shown); known != lines_.end())
    for (auto& each : lines.all())
      if (each.id == known->second)
        return std::move(each);
  return std::nullopt;
}

void connection_injector::move(const fault_order& order, injected_fault& done) const {
  for (const auto& each : connections_meant(order.target)) {
    if (!each.is_of_pool)
      continue;
    const auto moved = json_caller{cluster_.address_of(each.node)}.call("POST", "/api/v1/connections/" + each.name +
                                                                                    "/move?timeout_ms=20");
    if (moved || moved.fault().status == 504) // it goes on
      done.hits.push_back(each.shown);
    else
      done.refusal = moved.fault().text;
  }
}

void connection_injector::break_lines(const fault_order& order, injected_fault& done) {
  std::vector<std::int64_t> found; // before the first is struck: all at once
  for (const auto& each : connections_meant(order.target))
    if (const auto line = line_of(each)) {
      done.hits.push_back(each.shown);
      found.push_back(line->id);
    } else {
      done.refusal = not_found(each.shown);
    }
  for (const auto id : exchange_->lines().break_lines(found, order))
    done.undo.emplace_back([this, id] {
      exchange_->control().end(id);
      return std::string{};
    });
}

void connection_injector::strike_order(const fault_order& order, injected_fault& done) const {
  auto& control = exchange_->control();
  std::set<std::string> candidates;
  for (const auto& each : connections_meant(order.target))
    for (const auto& row : all_pages(json_caller{cluster_.address_of(each.node)},
                                     "/api/v1/orders?state=open&connection=" + each.name, "orders", 1'000)
                               .rows)
      if (text_in(row, "id").starts_with(order_prefix_))
        candidates.insert(text_in(row, "order_id"));
  auto open = control.open_orders({});
  std::erase_if(open, [&candidates](const exchange_desk::open_order& each) { return !candidates.contains(each.id); });
  if (open.empty())
    done.refusal = order_prefix_.empty() ? "there is no open order" : "the workload has no open order there";
  else if (order.type == "others_fill" ? control.fill(open.back().name(), value_of(order, "amount"))
                                       : control.cancel(open.back().name()))
    done.hits.push_back(open.back().label);
  else
    done.refusal = "the order was over already";
}

void connection_injector::strike_exchange(const fault_order& order, injected_fault& done) {
  std::set<std::string> accounts; // an empty one is all
  if (order.target.empty() || is_of_all_accounts(order.type))
    accounts.emplace();
  else
    for (const auto& each : connections_meant(order.target))
      if (const auto line = line_of(each); line && !line->account.empty())
        accounts.insert(line->account);
  if (accounts.empty())
    done.refusal = not_found(order.target);
  for (const auto& account : accounts) {
    const auto id = exchange_->control().begin(order, account, done.refusal);
    if (id)
      done.hits.push_back(account.empty() ? "all" : account);
    if (id && *id != 0)
      done.undo.emplace_back([this, fault = *id] {
        exchange_->control().end(fault);
        return std::string{};
      });
  }
}

} // namespace cafnode::chaos

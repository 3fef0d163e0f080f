#include "chaos/remote/connection_injector.hpp"

#include "chaos/plan/catalogue.hpp"
#include "chaos/remote/cluster_sight.hpp"
#include "chaos/run/node_text.hpp"
#include "chaos/script/layout.hpp"
#include "chaos/script/node_targets.hpp"
#include "chaos/script/stage_plan.hpp"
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
  std::vector<connection> found;
  if (plan_ != nullptr) {
    const auto names = layout_of(*plan_).connections;
    const auto& contact = cluster_.contact();
    for (std::size_t index = 0; index < names.size(); ++index)
      if (means_connection(pattern, names[index]))
        found.push_back({names[index], contact, names[index], plan_->pool.has_value(), index});
    return found;
  }
  const auto nodes = cluster_.select(selector);
  const auto snapshots = cluster_.snapshots();
  const auto is_meant = [&nodes, this, wanted = pattern](const std::string& node, const std::string& name) {
    return std::ranges::count(nodes, node) != 0 && cluster_.lease_of(node) != nullptr && means_connection(wanted, name);
  };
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
  const bool is_near = plan_ != nullptr;
  if (is_near && !cluster_.may_answer(wanted.node))
    return false;
  const auto target = fmt::format("/api/v1/connections/{}/reconcile?timeout_ms={}", wanted.name, is_near ? 500 : 2'000);
  const auto asked = json_caller{cluster_.address_of(wanted.node)}.call("POST", target);
  return asked || (is_near && asked.fault().status == 504);
}

/// One that is held is not heard: it is where it was.
std::optional<exchange_lines::line> connection_injector::line_of(const connection& wanted) {
  const auto& lines = exchange_->lines();
  if (asks_over_http_)
    return find_order_line(
        wanted.name, lines, [this] { return exchange_->audit_so_far(); }, [&] { send_probe_(wanted.index); });
  if (plan_ != nullptr && !wanted.is_of_pool) { // each has a channel of its own
    for (auto& each : lines.all())
      if (std::ranges::count(each.channels, channel_of(wanted.index)) != 0)
        return std::move(each);
    return std::nullopt;
  }
  const auto search = plan_ != nullptr ? find_line : probe_link; // the first is quicker, but needs a near exchange
  if (const auto heard = search([&] { return lines.requests(); }, [&] { return ask_for_list(wanted); }))
    lines_[wanted.shown] = *heard;
  if (const auto known = lines_.find(wanted.shown); known != lines_.end())
    for (auto& each : lines.all())
      if (each.id == known->second)
        return std::move(each);
  return std::nullopt;
}

std::optional<exchange_lines::line> connection_injector::line_named(const std::string& name) {
  for (const auto& each : connections_meant(name))
    if (each.shown == name)
      return line_of(each);
  return std::nullopt;
}

/// An empty name among them means all accounts.
std::set<std::string> connection_injector::accounts_of(const std::string& target) {
  if (target.empty())
    return {std::string{}};
  std::set<std::string> accounts;
  for (const auto& each : connections_meant(target))
    if (plan_ != nullptr)
      accounts.insert(account_name(each.is_of_pool ? 0 : each.index % plan_->accounts));
    else if (const auto line = line_of(each); line && !line->account.empty())
      accounts.insert(line->account);
  return accounts;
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

std::vector<exchange_desk::open_order> connection_injector::open_orders_of(const std::string& target) {
  auto& control = exchange_->control();
  if (plan_ != nullptr) { // all orders are the run's, so this also works while their node is down
    const auto accounts = accounts_of(target);
    return accounts.empty() ? std::vector<exchange_desk::open_order>{} : control.open_orders(*accounts.begin());
  }
  std::set<std::string> candidates;
  for (const auto& each : connections_meant(target))
    for (const auto& row : all_pages(json_caller{cluster_.address_of(each.node)},
                                     "/api/v1/orders?state=open&connection=" + each.name, "orders", 1'000)
                               .rows)
      if (text_in(row, "id").starts_with(order_prefix_))
        candidates.insert(text_in(row, "order_id"));
  auto open = control.open_orders({});
  std::erase_if(open, [&candidates](const exchange_desk::open_order& each) { return !candidates.contains(each.id); });
  return open;
}

void connection_injector::strike_order(const fault_order& order, injected_fault& done) {
  auto& control = exchange_->control();
  const auto open = open_orders_of(order.target);
  if (open.empty())
    done.refusal = order_prefix_.empty() ? "there is no open order" : "the workload has no open order there";
  else if (order.type == "others_fill" ? control.fill(open.back().name(), value_of(order, "amount"))
                                       : control.cancel(open.back().name()))
    done.hits.push_back(open.back().label);
  else
    done.refusal = "the order was over already";
}

void connection_injector::strike_exchange(const fault_order& order, injected_fault& done) {
  const auto accounts = accounts_of(is_of_all_accounts(order.type) ? "" : order.target);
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

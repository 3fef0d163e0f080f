#include "chaos/remote/pool_workload.hpp"

#include "chaos/stage/api_rows.hpp"

#include <boost/json/value.hpp>
#include <fmt/format.h>

#include <algorithm>
#include <thread>
#include <utility>

namespace cafnode::chaos {

namespace {

constexpr std::size_t orders_per_page = 300;
constexpr std::size_t fills_per_page = 1'000;
constexpr std::size_t fill_pages_max = 100; // a node keeps no more
constexpr std::chrono::milliseconds list_pause{200};

bool read_fills(const json_caller& api, std::int64_t after, std::vector<shown_fill>& into) {
  for (std::size_t pages = 0; pages <= fill_pages_max; ++pages) {
    const auto page = api.call("GET", fmt::format("/api/v1/fills?after={}&limit={}", after, fills_per_page));
    if (!page)
      return false;
    const auto& fills = list_in(page.value(), "fills");
    for (const auto& each : fills) {
      after = number_in(each, "number");
      into.push_back({static_cast<std::uint64_t>(after), text_in(each, "trade_id"), text_in(each, "order_id")});
    }
    if (fills.size() < fills_per_page)
      break;
  }
  return true;
}

std::vector<api_address> order_entries(const remote_cluster& cluster, const api_address& trader) {
  if (!cluster.is_launched())
    return {trader};
  std::vector<api_address> all;
  for (const auto& node : cluster.select("all"))
    all.push_back(cluster.address_of(node));
  return all;
}

} // namespace

pool_workload::pool_workload(const remote_cluster& cluster, const api_address& trader, const seen_pool& pool,
                             std::string id_prefix, std::uint64_t seed, simulated_market market)
    : cluster_{cluster},
      trader_{trader},
      id_prefix_{std::move(id_prefix)},
      connections_{std::max<std::size_t>(1, pool.connections.size())},
      marks_{pool.name, cluster.now_us()},
      users_{order_entries(cluster, trader),
             pool.rules,
             seed,
             [&cluster] { return cluster.now_us(); },
             {pool.name, id_prefix_, market}} {
  if (const auto fills = trader_.call("GET", "/api/v1/fills?limit=1"))
    fills_before_ = number_in(fills.value(), "last");
}

void pool_workload::ask(user_operation wanted) {
  wanted.connection %= connections_;
  users_.ask(wanted);
}

std::optional<pool_lists> pool_workload::lists_of(const std::string& node) {
  const json_caller api{cluster_.address_of(node)};
  const auto listed =
      all_pages(api, "/api/v1/orders?attempts=1&all=1&connection=" + marks_.pool, "orders", orders_per_page);
  pool_lists lists{node};
  if (!listed.is_whole || !read_fills(api, fills_before_, lists.fills))
    return std::nullopt;
  for (const auto& order : listed.rows) {
    const bool is_own = text_in(order, "id").starts_with(id_prefix_);
    for (const auto& attempt : list_in(order, "attempts"))
      (is_own ? marks_.own_labels : marks_.other_labels).insert(text_in(attempt, "label"));
    if (is_own)
      add_attempts(order, node, lists.attempts);
  }
  if (cluster_.is_launched()) // elsewhere, a hedge order may be owed for the fills of others
    if (const auto pool = api.call("GET", "/api/v1/pools/" + marks_.pool))
      lists.cover_owed = static_cast<std::size_t>(number_in(pool.value(), "cover_owed"));
  return lists;
}

pool_testimony pool_workload::told() {
  auto all = users_.told_by_users();
  for (auto& order : all.orders) {
    marks_.prices.insert({order.price, order.edited_price});
    order.id.insert(0, id_prefix_);
  }
  for (const auto& node : cluster_.snapshots())
    if (auto lists = node.answers ? lists_of(node.node.name) : std::nullopt)
      all.lists.push_back(std::move(*lists));
    else if (cluster_.is_launched()) // it has to know every order
      all.lists.push_back({node.node.name});
  return all;
}

std::vector<std::string> pool_workload::cancel_all(std::chrono::milliseconds patience) {
  if (users_.told_by_users().orders.empty())
    return {};
  const auto until_us = cluster_.now_us() + std::chrono::microseconds{patience}.count();
  while (true) {
    const auto listed = all_pages(trader_, "/api/v1/orders?state=live&connection=" + marks_.pool, "orders");
    std::size_t open = 0;
    for (const auto& order : listed.rows)
      if (const auto id = text_in(order, "id"); id.starts_with(id_prefix_)) {
        ++open;
        if (order.at("wanted") != false && cluster_.now_us() < until_us) // a cancel stays in force; the list tells
          static_cast<void>(
              trader_.call("DELETE", fmt::format("/api/v1/orders?timeout_ms=20&connection={}&id={}", marks_.pool, id)));
      }
    if (listed.is_whole && open == 0)
      return {};
    if (cluster_.now_us() >= until_us)
      return {fmt::format("{}; their IDs begin with {}",
                          listed.is_whole ? fmt::format("{} orders of this run are still open", open)
                                          : "the node does not list the orders of this run",
                          id_prefix_)};
    std::this_thread::sleep_for(list_pause);
  }
}

} // namespace cafnode::chaos

#include "chaos/remote/node_snapshot.hpp"

#include "chaos/stage/api_rows.hpp"

#include <boost/json.hpp>

#include <algorithm>
#include <future>

namespace cafnode::chaos {

namespace json = boost::json;

namespace {

constexpr std::size_t page_rows = 1'000;

const json::value& member_of(const json::value& from, std::string_view name) {
  static const json::value none;
  const auto* found = from.is_object() ? from.get_object().if_contains(name) : nullptr;
  return found != nullptr ? *found : none;
}

template<class Choice>
void read_choice(const json::value& pool, std::string_view key, Choice& into) {
  const auto& words = conf::words_of(into);
  if (const auto found = std::ranges::find(words, text_in(pool, key)); found != words.end())
    into = static_cast<Choice>(found - words.begin());
}

seen_pool pool_in(const json::value& row) {
  seen_pool pool;
  pool.name = text_in(row, "name");
  const auto account = text_in(row, "account"); // EXCHANGE/ACCOUNT
  pool.exchange = account.substr(0, account.find('/'));
  read_choice(row, "strategy", pool.rules.strategy);
  read_choice(row, "durability", pool.rules.durability);
  read_choice(row, "after_loss", pool.rules.after_loss);
  pool.unsettled = static_cast<std::size_t>(number_in(row, "cover_owed"));
  for (const auto& each : list_in(row, "connections")) {
    pool.connections.push_back({text_in(each, "name"), text_in(each, "state"), text_in(each, "node")});
    pool.unsettled += static_cast<std::size_t>(number_in(each, "in_doubt") + number_in(each, "to_place_again"));
  }
  return pool;
}

node_snapshot snapshot_of(const json::value& status) {
  node_snapshot out;
  const auto& node = member_of(status, "node");
  out.node = {text_in(node, "name"), text_in(node, "region")};
  out.started = text_in(node, "started");
  out.answers = true;
  out.allows_chaos = member_of(member_of(status, "chaos"), "allowed") == true;
  out.seen.nodes = {out.node.name};
  out.seen.orders_in_doubt = static_cast<std::size_t>(number_in(member_of(status, "orders"), "in_doubt"));
  out.seen.faults = static_cast<std::size_t>(number_in(member_of(status, "chaos"), "faults"));
  return out;
}

void add_members(const json::value& nodes, node_snapshot& into) {
  if (member_of(nodes, "clustered") != true)
    return;
  into.members = members_in(nodes);
  for (const auto& row : list_in(nodes, "nodes"))
    into.seen.members.push_back({into.node.name, text_in(row, "name"), text_in(row, "state"),
                                 text_in(row, "incarnation"), text_in(row, "role")});
}

} // namespace

api_address through(api_address entry, const std::string& node) {
  entry.relay = node;
  return entry;
}

std::vector<seen_node> members_in(const json::value& nodes) {
  std::vector<seen_node> members;
  for (const auto& row : list_in(nodes, "nodes"))
    if (text_in(row, "state") != "left")
      members.push_back({text_in(row, "name"), text_in(row, "region"), text_in(row, "role")});
  return members;
}

base::result<node_snapshot, call_failure> read_snapshot(const json_caller& api, bool with_metrics) {
  // A thread costs more than the answer of a node on this machine.
  const bool is_local = api.address().relay.empty() && api.address().where.starts_with('/');
  const auto policy = is_local ? std::launch::deferred : std::launch::async;
  const auto get = [&api, policy](const char* path) {
    return std::async(policy, [&api, path] { return api.call("GET", path); });
  };
  const auto list = [&api, policy](const char* path, const char* name) {
    return std::async(policy, [&api, path, name] { return all_pages(api, path, name, page_rows); });
  };
  auto nodes_asked = get("/api/v1/nodes"), pools_asked = get("/api/v1/pools");
  auto connections_asked = list("/api/v1/connections", "connections"), tree_asked = list("/api/v1/tree", "rows");
  const auto status = api.call("GET", "/api/v1/status");
  if (!status)
    return base::failure{status.fault()};
  auto out = snapshot_of(status.value());
  const auto nodes = nodes_asked.get(), pools = pools_asked.get();
  const auto connections = connections_asked.get(), tree = tree_asked.get();
  if (out.node.name.empty())
    return base::failure{call_failure{0, "what answers there is no caf-node"}};
  if (!nodes || !connections.is_whole || !tree.is_whole)
    return base::failure{call_failure{0, "the node has stopped answering"}};
  add_members(nodes.value(), out);
  if (!pools && !out.members.empty())
    return base::failure{pools.fault()};
  if (pools)
    for (const auto& row : list_in(pools.value(), "pools"))
      out.pools.push_back(pool_in(row));
  for (const auto& row : connections.rows) {
    out.seen.connections.push_back({text_in(row, "name"), text_in(row, "path"), text_in(row, "phase")});
    out.seen.orders_open += static_cast<std::size_t>(number_in(member_of(row, "orders"), "open"));
    out.links[text_in(row, "name")] = {text_in(row, "exchange"),
                                       static_cast<std::size_t>(number_in(member_of(row, "orders"), "in_doubt"))};
  }
  for (const auto& row : tree.rows)
    out.seen.actors.push_back({text_in(row, "path"), text_in(row, "state"),
                               text_in(row, "strategy") == "simple_one_for_one",
                               static_cast<std::size_t>(number_in(row, "restarts_in_window")),
                               static_cast<std::size_t>(number_in(row, "restarts_allowed"))});
  if (with_metrics) {
    const auto text = api.text("GET", "/metrics");
    if (!text) // else each metric would count as zero
      return base::failure{text.fault()};
    add_metrics(text.value(), out.seen.metrics);
  }
  return out;
}

void hide_exchanges(node_snapshot& node, const std::set<std::string>& exchanges) {
  std::erase_if(node.pools, [&exchanges](const seen_pool& each) { return exchanges.contains(each.exchange); });
  auto& seen = node.seen;
  std::erase_if(seen.connections, [&](const seen_connection& each) {
    const auto& link = node.links[each.name];
    if (!exchanges.contains(link.exchange))
      return false;
    seen.orders_in_doubt -= std::min(seen.orders_in_doubt, link.in_doubt);
    std::erase_if(seen.actors, [&each](const auto& actor) { return (actor.path + "/").starts_with(each.path + "/"); });
    return true;
  });
}

std::map<std::string, std::string> read_venues(const api_address& entry, const std::vector<node_snapshot>& nodes) {
  std::map<std::string, std::string> venues;
  for (const auto& each : nodes) {
    const json_caller api{&each == &nodes.front() ? entry : through(entry, each.node.name)};
    if (!each.answers)
      continue;
    if (const auto shown = api.call("GET", "/api/v1/dashboard/node"))
      for (const auto& row : list_in(shown.value(), "exchanges"))
        venues.try_emplace(text_in(row, "name"), text_in(row, "venue"));
  }
  return venues;
}

base::result<std::vector<node_snapshot>, stage_failure> survey(const api_address& entry) {
  auto first = read_snapshot(json_caller{entry}, false);
  if (!first)
    return base::failure{failure_of(first.fault(), entry.where)};
  std::vector<node_snapshot> all{first.value()};
  for (const auto& member : first.value().members) {
    if (member.name == first.value().node.name)
      continue;
    auto other = read_snapshot(json_caller{through(entry, member.name)}, false);
    if (!other && other.fault().status == 403)
      return base::failure{failure_of(other.fault(), entry.where)};
    all.push_back(other ? std::move(other).value() : node_snapshot{member, {}});
  }
  return all;
}

} // namespace cafnode::chaos

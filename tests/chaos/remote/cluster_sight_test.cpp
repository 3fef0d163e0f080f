#include "chaos/remote/cluster_sight.hpp"
#include "chaos/remote/own_orders.hpp"
#include "chaos/script/layout.hpp"

#include <doctest/doctest.h>
#include <fmt/format.h>

#include <algorithm>

using namespace cafnode;
using namespace cafnode::chaos;

namespace {

/// Each has the connection `alpha`; `quotes-1` runs on the second.
std::vector<node_snapshot> two_nodes() {
  std::vector<node_snapshot> nodes;
  for (const auto* name : {"tokyo-1", "tokyo-2"}) {
    auto& node = nodes.emplace_back(node_snapshot{{name, "tokyo"}, "then", true});
    node.members = {{"tokyo-1", "tokyo"}, {"tokyo-2", "tokyo"}};
    node.pools = {{"quotes", "deribit", {}, {{"quotes-1", "live", "tokyo-2"}}}};
    node.seen.connections = {{"alpha", "tokyo/deribit/alpha", "live"}};
  }
  nodes.back().seen.connections.push_back({"quotes-1", "cluster/pools/sessions/quotes-1", "live"});
  return nodes;
}

std::string phases(const std::vector<node_snapshot>& nodes) {
  std::string text;
  for (const auto& each : cluster_sight(nodes).connections)
    text += fmt::format("{}={} ", each.name, each.phase);
  return text;
}

} // namespace

TEST_CASE("the connections of a silent node are as they were, and those of a dead one are closed") {
  auto nodes = two_nodes();
  nodes.back().answers = false;
  CHECK(phases(nodes) == "tokyo-1:alpha=live tokyo-2:alpha=live quotes-1=live ");
  nodes.back().is_down = true;
  CHECK(phases(nodes) == "tokyo-1:alpha=live tokyo-2:alpha=closed quotes-1=closed ");
}

TEST_CASE("a pool connection is not live before its pool says so") {
  auto nodes = two_nodes();
  nodes.back().pools.front().connections.front().state = "sweeping";
  CHECK(phases(nodes).ends_with("quotes-1=reconciling "));
}

TEST_CASE("the actors of a pool are those of the nodes' trees") {
  auto nodes = two_nodes();
  nodes.back().seen.actors = {{"cluster/pools/sessions/quotes-1/order_gate", "waiting"}};
  const auto actors = cluster_sight(nodes).actors;
  REQUIRE(actors.size() == 1);
  CHECK(actors.front().state == "waiting");
  CHECK(means_actor("tokyo-2:quotes-1/order_gate", actors.front().path));
}

TEST_CASE("an event of one node is not taken for that of another in its region") {
  told_event happened{0, "tokyo-2", {}};
  happened.what.subject = "tokyo/deribit/alpha";
  place_event(happened, "tokyo");
  CHECK(means_actor("alpha", happened.what.subject));
  CHECK(means_actor("tokyo-2:alpha", happened.what.subject));
  CHECK_FALSE(means_actor("tokyo-1:alpha", happened.what.subject));
}

TEST_CASE("the checker sees a run's orders, and one at its price that no node lists, but none of others") {
  std::string log;
  const auto place = [&log](const char* label, int at_us, int price) {
    log += fmt::format(R"({{"t_us":{},"kind":"order_placed","order_id":"{}","label":"{}","price":"{}"}})", at_us, label,
                       label, price) +
           "\n";
  };
  place("quotes-1.own", 20, 100);
  place("quotes-1.unlisted", 20, 100);
  place("quotes-1.theirs", 20, 100);
  place("quotes-1.earlier", 5, 100);
  place("quotes-1.dearer", 20, 101);
  place("alpha.elsewhere", 20, 100);
  auto exchange = read_audit(log);
  keep_own_orders(exchange,
                  {"quotes", 10, {base::numeric::parse("100").value()}, {"quotes-1.own"}, {"quotes-1.theirs"}});
  CHECK(exchange.orders.size() == 2);
  CHECK(exchange.find("quotes-1.own") != nullptr);
  CHECK(exchange.find("quotes-1.unlisted") != nullptr);
  CHECK(exchange.find("quotes-1.theirs") == nullptr);
}

#include "chaos/script/node_targets.hpp"
#include "chaos/script/read_script.hpp"
#include "chaos/script/remote_rules.hpp"

#include <doctest/doctest.h>
#include <fmt/format.h>
#include <fmt/ranges.h>

using namespace cafnode;
using namespace cafnode::chaos;

namespace {

layout three_nodes() {
  layout there;
  there.nodes = {"a", "b", "c"};
  there.cluster = {{"a", "tokyo", "HEDGE"}, {"b", "tokyo", "STANDBY"}, {"c", "paris", "MASTER"}};
  there.connections = {"a:alpha", "b:alpha", "quotes-1"};
  there.actors = {"a:/tokyo/deribit/alpha/order_gate", "b:/tokyo/deribit/alpha/order_gate", "c:/cluster/agent",
                  "cluster/pools/sessions/quotes-1/order_gate"};
  return there;
}

/// The first error, or else the nodes that have to allow chaos.
std::string verdict_on(const std::string& fault, const remote_terms& terms = {false, true, {"quotes"}}) {
  const conf::source from{"x", "apiVersion: caf-node/v1\nkind: Chaos\nname: x\nsteps: [{fault: {" + fault + "}}]\n",
                          conf::source_kind::open};
  conf::fault_sink sink{from};
  auto made = read_script(from, sink);
  REQUIRE_FALSE(sink.has_any_error());
  adapt_to_remote(*made, three_nodes(), terms);
  check_remote(*made, three_nodes(), terms, sink);
  if (sink.has_any_error())
    return sink.take().front().message;
  return fmt::format("{}", fmt::join(nodes_at_risk(*made, three_nodes(), terms), " "));
}

} // namespace

TEST_CASE("a run needs the first node, and each that its faults may reach") {
  CHECK(verdict_on("type: disk_full, target: c") == "a c");
  CHECK(verdict_on("type: disk_full, target: tokyo") == "a b");
  CHECK(verdict_on("type: disk_full, target: master") == "a b c");
  CHECK(verdict_on("type: kill_actor, target: alpha/order_gate") == "a b");
  CHECK(verdict_on("type: kill_actor, target: 'a:order_gate'") == "a");
  CHECK(verdict_on("type: kill_actor, target: agent") == "a c");
  CHECK(verdict_on("type: cut_link, target: quotes-1") == "a b c");
  CHECK(verdict_on("type: net_cut, target: a+b, for: 1s") == "a b");
}

TEST_CASE("the proxies of a running cluster take no faults") {
  CHECK(verdict_on("type: kill_proxy, target: active") == "kill_proxy needs proxies that this runner has started");
}

TEST_CASE("with --node, a fault that names no node strikes only that one") {
  const remote_terms one_node{true, true, {"quotes"}};
  CHECK(verdict_on("type: disk_full", one_node) == "a");
  CHECK(verdict_on("type: kill_actor, target: order_gate", one_node) == "a");
  CHECK(verdict_on("type: cut_link, target: quotes-1", one_node) == "a b c");
  CHECK(verdict_on("type: push_config, change: log.level=debug", one_node) == "a");
  CHECK(verdict_on("type: kill_node", one_node).starts_with("kill_node needs"));
}

TEST_CASE("what a running cluster cannot do is refused with the reason") {
  CHECK(verdict_on("type: cut_link, target: 'c:alpha'") == "nothing here is called 'c:alpha'");
  CHECK(verdict_on("type: move_connection, target: alpha").starts_with("only the connection of a pool"));
  CHECK(verdict_on("type: net_cut, for: 10m").starts_with("net_cut lasts 9m"));
  CHECK(verdict_on("type: exchange_mute", {false, false}) == "exchange_mute is injected by the simulator");
}

TEST_CASE("a role is the node that has it now, and a region that is cut off stays together") {
  const auto cluster = three_nodes().cluster;
  CHECK(nodes_meant("MASTER", cluster) == std::vector<std::string>{"c"});
  CHECK(partition_of("tokyo", cluster, true) == partition{{"a", {"c"}}, {"b", {"c"}}, {"c", {"a", "b"}}});
  CHECK(partition_of("master+hedge", cluster, true) == partition{{"a", {"c"}}, {"c", {"a"}}});
  CHECK(partition_of("a+a", cluster, true).empty());
}

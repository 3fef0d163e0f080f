#include "conf/cluster_document.hpp"

#include <doctest/doctest.h>

using namespace cafnode::conf;
using namespace std::chrono_literals;

namespace {

/// `more` begins on line 9.
cluster_document document_with(const std::string& more) {
  return {"cluster.yaml", R"(apiVersion: caf-node/v1
kind: Cluster
exchanges:
  - name: deribit
    venue: deribit
    url: wss://test.deribit.com/ws/api/v2
    auth: {client_id: one, client_secret: {from: env, name: SECRET}}
    connections: [{name: quotes, count: 2, pool: {}}, {name: feed, account: b, auth: {method: none}, channels: [a.b]}]
)" + more};
}

std::string first_error(const std::string& more) {
  const auto faults = document_with(more).check();
  return has_errors(faults) ? sum_up(faults) : "none";
}

} // namespace

TEST_CASE("a node's section wins over its region's, and that over the common part") {
  const auto document = document_with("drain_timeout: 1s\nregions: {Tokyo: {drain_timeout: 2s, log: {level: warn}}}\n"
                                      "nodes: {tokyo-1: {drain_timeout: 3s}}");
  CHECK(document.resolve({"paris-1", "paris"}).config.drain_timeout == 1s);
  CHECK(document.resolve({"tokyo-2", "tokyo"}).config.drain_timeout == 2s);
  CHECK(document.resolve({"tokyo-1", "tokyo"}).config.drain_timeout == 3s);
  CHECK(document.resolve({"tokyo-1", "tokyo"}).config.log_level == log_level::warn);
}

TEST_CASE("exchanges and connections merge by name; other lists and references are replaced") {
  const auto read = document_with("nodes: {a: {exchanges: [{name: deribit, url: {ca_file: /ca.pem}, "
                                  "auth: {client_secret: {from: file, path: /s}}, connections: [{name: feed, channels: "
                                  "[c.d]}, {name: own, account: b, auth: {method: none}}]}]}}")
                        .resolve({"a", ""});
  REQUIRE(read.usable());
  const auto& exchange = read.config.exchanges.at(0);
  CHECK(exchange.url.host == "test.deribit.com");
  CHECK(exchange.url.ca_file == "/ca.pem");
  CHECK(exchange.auth.client_secret == secret_reference{secret_origin::file, "/s"});
  REQUIRE(exchange.connections.size() == 3);
  CHECK(exchange.connections[1].channels == std::vector<std::string>{"c.d"});
}

TEST_CASE("a host keeps its own keys, and those that the document does not set") {
  const auto host =
      load_text("node.yaml", "apiVersion: caf-node/v1\nkind: Node\ncontrol: {port: 9}\ncluster: {voters: 5}\n"
                             "drain_timeout: 4s\nexchanges: []");
  const auto composed = document_with("drain_timeout: 1s\ncontrol: {address: 192.0.2.1, port: 1}").compose(host, {});
  REQUIRE(composed.usable());
  CHECK(composed.faults.size() == 2);
  CHECK(composed.config.control.port == 9);
  CHECK(composed.config.cluster.voters == 5);
  CHECK(composed.config.drain_timeout == 1s);
  CHECK(diff(load_text({}, print_config(composed, false)).config, composed.config).empty());
}

TEST_CASE("a document without exchanges leaves a host its own") {
  const cluster_document document{"cluster.yaml", "apiVersion: caf-node/v1\nkind: Cluster\ndrain_timeout: 1s"};
  const auto composed = document.compose(load_built_in(), {});
  CHECK(composed.usable());
  CHECK(diff(built_in_config(), composed.config).size() == 1);
}

TEST_CASE("a fault in any section is found, at its place") {
  const auto has = [](const std::string& more, const char* text) {
    return first_error(more).find(text) != std::string::npos;
  };
  CHECK(first_error("regions:\nnodes: {a: }") == "none");
  CHECK(has("nodes:\n  a: {drain_timeout: soon}", "cluster.yaml:10:22"));
  CHECK(has("nodes: [a]", "must be a map of sections"));
  CHECK(has("nodes: {a: 1}", "nodes.a must be a map"));
  CHECK(has("nodes: {a: {}, A: {}}", "twice"));
  CHECK(has("regions: {a_b c: {}}", "no valid name"));
  CHECK(has("nodes: {a: {nodes: {}}}", "unknown key"));
  CHECK(
      has("nodes: {a: {exchanges: [{name: deribit, connections: [{name: quotes, count: 9}]}]}}", "same on every node"));
  CHECK(has("regions: {a: {exchanges: [{name: deribit, rate: {use_percent: 50}}]}}", "same on every node"));
}

TEST_CASE("what only an owner may push is found in sections too, and when it is set to its default") {
  const auto found = [](const std::string& more) {
    return first_for_owner(document_with(""), document_with(more)).value_or("none");
  };
  CHECK(found("nodes: {a: {drain_timeout: 1s}}") == "none");
  CHECK(found("nodes: {a: {alerts: {command: x}}}") == "nodes.a.alerts.command");
  CHECK(found("regions: {r: {exchanges: [{name: deribit, url: 'wss://example.com'}]}}") ==
        "regions.r.exchanges.deribit.url.host");
  CHECK(found("cluster: {voters: 3}") == "cluster.voters");
}

TEST_CASE("a difference is told once for the cluster, and again only where a section makes another") {
  const auto changes = diff(document_with(""), document_with("drain_timeout: 1s\nnodes: {a: {log: {level: warn}}}"));
  REQUIRE(changes.size() == 2);
  CHECK(changes[0].path == "drain_timeout");
  CHECK(changes[1].path == "nodes.a.log.level");
}

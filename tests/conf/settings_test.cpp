#include "conf/assignment.hpp"
#include "conf/cluster_document.hpp"
#include "conf/settings.hpp"

#include <doctest/doctest.h>

#include <algorithm>

using namespace cafnode::conf;

namespace {

const std::string two_exchanges = R"(apiVersion: caf-node/v1
kind: Node
log: # all defaults
alerts: {command: 'echo "$CAF_NODE_ALERT" # a: b'}
exchanges:
  - name: Main
    venue: deribit
    url: wss://a.test/ws/api/v2
    auth: {client_id: '007', client_secret: {from: env, name: SECRET}}
    restart.intensity: 3
    connections: [{name: quotes, count: 2, pool.lost_after: 2s}]
  - {name: other, venue: deribit, url: 'wss://b.test/ws', auth: {method: none}, connections: [{name: prices}]}
)";

/// One line for each difference; or the fault.
std::string effect_of_set(std::string_view lines, const std::string& text = two_exchanges) {
  const auto edited = set_in_cluster_text(text, lines);
  if (!edited)
    return edited.fault();
  const cluster_document after{{}, edited.value()};
  auto out = describe_first_error(after.check());
  for (const auto& each : out.empty() ? diff(cluster_document{{}, text}, after) : std::vector<change>{})
    out += each.path + "=" + each.after + "\n";
  return out;
}

} // namespace

TEST_CASE("a setting changes what it names, and nothing else") {
  CHECK(effect_of_set("log.level=debug") == "log.level=debug\n");
  CHECK(effect_of_set(" Restart.Intensity = 8\r\n\n") ==
        "exchanges.main.restart.intensity=8\nexchanges.other.restart.intensity=8\n");
  CHECK(effect_of_set("exchanges.other.restart.period=2m") == "exchanges.other.restart.period=2m\n");
  CHECK(effect_of_set("connections.quotes.count=3") == "exchanges.main.connections.quotes.count=3\n");
  CHECK(effect_of_set("pool.lost_after=3s") == "exchanges.main.connections.quotes.pool.lost_after=3s\n");
  CHECK(effect_of_set("supervisors.*/main.backoff={cap: 5s}") == "supervisors.*/main.backoff.cap=5s\n");
  CHECK(effect_of_set("restart.strategy=one_for_all") == "supervisors.connections.strategy=one_for_all\n");
  CHECK(effect_of_set("nodes.a.exchanges.main.restart.period=2m") == "nodes.a.exchanges.main.restart.period=2m\n");
  CHECK(set_in_node_text(two_exchanges, "exchanges.main.restart.intensity=3").value() == two_exchanges);
}

TEST_CASE("a setting without a value brings the default back, and a pool stays a pool") {
  CHECK(effect_of_set("restart.intensity=") == "exchanges.main.restart.intensity=5\n");
  const auto read = load_text({}, set_in_node_text(two_exchanges, "pool.lost_after=").value());
  CHECK(read.config.exchanges.at(0).connections.at(0).is_pool);
}

TEST_CASE("the value of a setting stays text") {
  for (const std::string text : {"a: b # c", "echo # c", "# c", "*x &y", "- $HOME=1", "grüße"})
    CHECK(load_text({}, set_in_node_text(two_exchanges, "alerts.command=" + text).value()).config.alerts.command ==
          text);
}

TEST_CASE("a value means what it means in a file") {
  const std::string head = "apiVersion: caf-node/v1\nkind: Cluster\n";
  for (const auto& [key, value] : {std::pair{"drain_timeout", "7s # for the auditors"},
                                   {"drain_timeout", "~"},
                                   {"alerts.command", "null"},
                                   {"log.level", "'warn'"}}) {
    const auto set = set_in_cluster_text(head, std::string{key} + "=" + value).value();
    const cluster_document file{{}, head + key + ": " + value};
    CAPTURE(set);
    CHECK(diff(file, cluster_document{{}, set}).empty());
    CHECK(describe_first_error(file.check()) == describe_first_error(cluster_document{{}, set}.check()));
  }
}

TEST_CASE("a version without exchanges removes none: each node has its own") {
  const auto changes = diff(cluster_document{{}, two_exchanges}, cluster_document{{}, std::string{empty_cluster_text}});
  CHECK(std::ranges::count(changes, change_kind::removed, &change::kind) == 0);
  CHECK(changes.at(0).after == "those of each node's own file");
}

TEST_CASE("a change is taken back without what has followed it") {
  const auto with = [](const std::string& text, std::string_view lines) {
    return set_in_node_text(text, lines).value();
  };
  for (const auto* change : {"restart.intensity=0", "supervisors.all.period=5s", "log.level=warn",
                             "pool.lost_after=", "connections.quotes.count=9"}) {
    CAPTURE(change);
    const auto* later = "supervisors.egress.intensity=7\nexchanges.main.restart.period=3m";
    const auto pushed = with(two_exchanges, change);
    CHECK(without_change(pushed, two_exchanges, pushed) == two_exchanges);
    const cluster_document left{{}, without_change(with(pushed, later), two_exchanges, pushed)};
    CHECK(diff(left, cluster_document{{}, with(two_exchanges, later)}).empty());
  }
  const auto tuned = with(two_exchanges, "supervisors.egress.intensity=33");
  const auto emptied = with(tuned, "supervisors.egress.intensity=");
  const auto both = without_change(with(emptied, "supervisors.services.intensity=44"), tuned, emptied);
  CHECK((both.contains("intensity: 33") && both.contains("intensity: 44")));
  const auto pushed = with(two_exchanges, "log.level=warn");
  CHECK(without_change(with(pushed, "log.level=error"), two_exchanges, pushed) == with(pushed, "log.level=error"));
}

TEST_CASE("restart.intensity reaches the connections without exchanges in the text, and under a rule for all") {
  const std::string empty{empty_cluster_text};
  CHECK(effect_of_set("restart.intensity=8", empty) == "supervisors.connections.intensity=8\n");
  CHECK(effect_of_set("restart.intensity=8", two_exchanges + "supervisors: {all: {intensity: 1}}")
            .starts_with("supervisors.connections.intensity=8\n"));
  CHECK(effect_of_set("orders.valid_for=2s", empty).find("its own file") != std::string::npos);
}

TEST_CASE("a cluster's rules for supervisors merge with a host's, value by value") {
  const cluster_document shared{{}, std::string{empty_cluster_text} + "supervisors: {root: {intensity: 2}}"};
  const auto host = load_text({}, two_exchanges + "supervisors: {root: {intensity: 1, backoff: {first: 1s}}}");
  const auto read = load_text({}, print_config(shared.compose(host, {}), false));
  CHECK(read.config.supervisors ==
        std::vector<supervisor_rule>{{.name = "root", .intensity = 2, .backoff_first_ms = 1000}});
}

TEST_CASE("a bad setting names its cause, and never its value") {
  std::string many;
  for (std::size_t number = 0; number <= assignments_max; ++number)
    many += "supervisors.s" + std::to_string(number) + ".intensity=1\n";
  const std::vector<std::pair<std::string, std::string>> cases{
      {"restart.intensty=8", "did you mean 'restart.intensity'?"},
      {"intensity=8", "did you mean 'restart.intensity'?"},
      {"count=8", "did you mean 'connections.NAME.count'?"},
      {"supervisor.root.period=1s", "did you mean 'supervisors.root.period'?"},
      {"supervisors.root.perod=1s", "did you mean 'supervisors.root.period'?"},
      {"supervisors.intensity=1", "names no supervisor"},
      {"supervisors.root.period=", "is not set"},
      {"supervisors.root.intensity=10001", "out of range"},
      {"supervisors.root.strategy=hunter2", "one_for_all"},
      {"supervisors.root.backoff={first: 2s, cap: 1s}", "longer than"},
      {"exchanges.mian.restart.period=1s", "did you mean 'main'?"},
      {"connections.prices.pool.spares=1", "matches no pool"},
      {"control.port=1", "host's own"},
      {"auth.client_secret=hunter2", "must be a reference"},
      {"auth.client_secret={hunter2", "not valid YAML"},
      {"auth.client_secret:hunter2==", "not KEY=VALUE"},
      {"log.level=info\nlog.level=warn", "twice"},
      {"log.level=warn\rhunter2: 1", "line break"},
      {"\n", "nothing to set"},
      {many, "at most 64"}};
  for (const auto& each : cases) {
    const auto said = effect_of_set(each.first);
    CAPTURE(said);
    CHECK(said.find(each.second) != std::string::npos);
    CHECK(said.find("hunter2") == std::string::npos);
  }
}

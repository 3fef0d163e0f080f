#include "conf/document_edit.hpp"
#include "conf/settings.hpp"
#include "conf/text_edit.hpp"
#include "runtime/base/rng.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <ranges>

using namespace cafnode::conf;

namespace {

constexpr std::string_view commented = R"(# yaml-language-server: $schema=node.schema.json
apiVersion: caf-node/v1
kind: Cluster

# Ask the desk first.
drain_timeout: 12s   # kept 1
log:  # kept 2
alerts:
  command: >-
    logger -t 'caf: node'
    "é"
supervisors: {All: {period: 1m,   # kept 3
                    intensity: 4}}
exchanges:
  # The first.
  - restart.period: "2m"
    name: main  # kept 4
    venue: deribit
    connections:
    - {name: quotes, count: 2, pool: {regions: [a, b]}}  # kept 5
    - name: prices
# The end.
)";

std::string with_replaced(std::string text, std::string_view before, std::string_view after) {
  REQUIRE(text.contains(before));
  return text.replace(text.find(before), before.size(), after);
}

std::string in_crlf(std::string_view text) {
  return text | std::views::split('\n') | std::views::join_with(std::string_view{"\r\n"}) |
         std::ranges::to<std::string>();
}

} // namespace

TEST_CASE("a setting changes only its own place in the text") {
  struct sample {
    std::string setting, before, after;
  };

  const std::vector<sample> samples{{"drain_timeout=5s", "12s", "5s"},
                                    {"drain_timeout=", "drain_timeout: 12s   # kept 1\n", ""},
                                    {"log.level=warn", "log:  #", "log:\n  level: warn  #"},
                                    {"alerts.command=page me", ">-\n    logger -t 'caf: node'\n    \"é\"", "page me"},
                                    {"history.keep_days=9", "prices\n", "prices\nhistory:\n  keep_days: 9\n"},
                                    {"exchanges.main.restart.period=3m", "\"2m\"", "3m"},
                                    {"exchanges.main.restart.period=", "restart.period: \"2m\"\n    ", ""},
                                    {"connections.prices.count=3", "prices\n", "prices\n      count: 3\n"},
                                    {"connections.quotes.count=", "count: 2, ", ""},
                                    {"pool.regions=[a, b, c]", "[a, b]", "[a, b, c]"},
                                    {"pool.regions=[c]", "[a, b]", "[c]"},
                                    {"pool.regions=", "{regions: [a, b]}", "{}"},
                                    {"pool.lost_after=2s", "b]}", "b], lost_after: 2s}"},
                                    {"supervisors.all.intensity=5", "intensity: 4", "intensity: 5"}};
  for (const auto& [setting, before, after] : samples) {
    const auto expected = with_replaced(std::string{commented}, before, after);
    CHECK(set_in_cluster_text(std::string{commented}, setting).value() == expected);
    CHECK(set_in_cluster_text(in_crlf(commented), setting).value() == in_crlf(expected));
  }
}

TEST_CASE("no sequence of settings loses a comment of a key that stays") {
  const std::vector<std::string> settings{"log.level=warn",
                                          "log.level=debug",
                                          "history.keep_days=3",
                                          "history.keep_days=",
                                          "restart.intensity=2",
                                          "restart.intensity=",
                                          "restart.period=",
                                          "restart.period=9s",
                                          "alerts.command=a: 'b' # c",
                                          "alerts.command=",
                                          "pool.regions=[x]",
                                          "pool.regions=",
                                          "pool.spares=1",
                                          "pool.spares=",
                                          "supervisors.*/x.backoff={cap: 2s}",
                                          "supervisors.all.period=3m",
                                          "nodes.a.exchanges.main.restart.period=1s",
                                          "regions.b.connections.prices.count=2",
                                          "nodes.a.log.level=error"};
  for (std::uint64_t seed = 1; seed <= 100; ++seed) {
    cafnode::base::rng chance{seed};
    std::string text{commented};
    for (int step = 0; step < 8; ++step) {
      const auto& setting = settings[chance.next() % settings.size()];
      const auto edited = set_in_cluster_text(text, setting).value();
      INFO(setting, " in\n", text);
      REQUIRE(std::ranges::all_of(std::array{"# yaml", "# Ask", "# kept 1", "# kept 2", "# kept 3", "# kept 4",
                                             "# kept 5", "# The first.", "# The end."},
                                  [&edited](const char* comment) { return edited.contains(comment); }));
      text = edited;
    }
  }
}

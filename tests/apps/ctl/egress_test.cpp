#include "apps/ctl/config_views.hpp"
#include "apps/ctl/egress_outcomes.hpp"
#include "apps/ctl/egress_views.hpp"
#include "control/generated/received.hpp"
#include "tests/apps/ctl/fake_node.hpp"
#include "tests/apps/ctl/json_of.hpp"
#include "tests/apps/program_run.hpp"

#include <doctest/doctest.h>

using cafnode::test::json_of;
using namespace cafnode::ctl;

namespace {

/// A ready proxy, but for `changes`.
value proxy_row(const std::string& id, const std::string& changes = "{}") {
  auto row = json_of(R"({"group":"default","exchange":"deribit","type":"socks5","endpoint":"10.0.0.1:1080",
    "address":"203.0.113.100","role":"primary","state":"ready","cause":"","left_ms":0,"check_due":false,
    "score":{"total":930,"latency":980,"success":1000,"budget":670},"latency_us":1200,"success_permille":1000,
    "requests":120,"failures":0,"checks":9,"budget_used_permille":333,"sockets":2,"sockets_max":6,"sockets_shared":6,
    "requests_per_minute_max":240,"nodes":1,"connections":[],"logins_accepted":[],"logins_refused":[]})");
  row.set("id", value::of_string(id));
  const auto changed = json_of(changes);
  for (const auto& each : changed.items)
    row.set(each.name, each);
  return row;
}

value egress_of(const std::vector<value>& proxies, const std::string& groups = "[]") {
  auto egress = json_of(R"({"share_percent":20,"groups":)" + groups + "}");
  egress.set("proxies", {value::kind::array, {}, {}, proxies});
  return egress;
}

bool mentions(const std::string& text, std::string_view part) {
  return text.find(part) != std::string::npos;
}

cafnode::test::program_run run_egress(const cafnode::test::fake_node& node, std::vector<std::string> words) {
  words.insert(words.begin(), {CAFNODE_CAFCTL, "--addr", node.address(), "egress"});
  return cafnode::test::run_program(words, {});
}

} // namespace

SCENARIO("the list of proxies has every figure within 120 columns, and no score before a check") {
  const auto text =
      egress_text(egress_of({proxy_row("frankfurt-1", R"({"connections":["a","b"]})"),
                             proxy_row("p2", R"({"state":"checking","role":"backup","latency_us":0,"checks":0})")}),
                  {.columns = 120});
  CHECK(text ==
        "PROXY        GROUP    EXCHANGE  STATE     ACTIVE   SCORE  LATENCY  SUCCESS  BUDGET  SOCKETS  REQUESTS  ADDR"
        "ESS\n"
        "frankfurt-1  default  deribit   ready     yes (2)   0.93    1.2ms     100%     33%      2/6       120  203."
        "0.113.100\n"
        "p2           default  deribit   checking  backup       -        -        -     33%      2/6       120  203."
        "0.113.100\n\n");
}

SCENARIO("troubles stand below the list with what to do, a list's only once, and a proxy's words as text") {
  const auto text =
      egress_text(egress_of({proxy_row("p1", R"({"state":"banned","left_ms":9000,"cause":"429\u001b[2J"})"),
                             proxy_row("p2", R"({"logins_refused":["alpha"]})")},
                            R"([{"name":"g","exchange":"a","trouble":"all are down","list_trouble":"it hangs"},
          {"name":"g","exchange":"b","list_trouble":"it hangs"}])"),
                  {});
  CHECK(mentions(text, "group g cannot serve: all are down\n  new connections wait"));
  CHECK(mentions(text, "p1: banned, 9s left: 429?[2J\n  its connections wait until the ban ends"));
  CHECK(mentions(text, "add 203.0.113.100 to the allow-list of the key of alpha"));
  CHECK(mentions(text, "it hangs"));
  CHECK(text.find("it hangs") == text.rfind("it hangs"));
}

SCENARIO("the notes about a thousand failing proxies are few, and a node without proxies says so") {
  CHECK(mentions(egress_text(egress_of(std::vector(1000, proxy_row("p", R"({"state":"ejected"})"))), {}),
                 "and 988 more"));
  CHECK(egress_text(egress_of({}), {}).starts_with("this node has no proxies"));
}

SCENARIO("one proxy shows its score by factor, its connections and its logins") {
  const auto text =
      proxy_text(egress_of({proxy_row("p1", R"({"connections":["a","b"],"logins_accepted":["a"]})")}), {});
  CHECK(mentions(text, "score        0.93: latency 0.98, success 1.00, budget 0.67\n"));
  CHECK(mentions(text, "connections  a, b\nlogins       accepted: a; refused: none\n"));
}

SCENARIO("a check fails by a new failure, a ban or a refused key, and not by an old failure") {
  const auto result = [](const std::string& now) {
    return check_results(egress_of({proxy_row("p", R"({"failures":3})")}), egress_of({proxy_row("p", now)}))
        .at(0)
        .result;
  };
  CHECK(result(R"({"failures":3,"cause":"reset"})") == check_result::passed);
  CHECK(result(R"({"failures":4})") == check_result::failed);
  CHECK(result(R"({"state":"banned"})") == check_result::failed);
  CHECK(result(R"({"logins_refused":["a"]})") == check_result::failed);
  CHECK(result(R"({"sockets":6})") == check_result::skipped);
  CHECK(result(R"({"sockets":6,"checks":10})") == check_result::passed);
  CHECK(result(R"({"check_due":true})") == check_result::pending);
  const auto unused = egress_of({proxy_row("p", R"({"exchange":""})")});
  CHECK(check_results(unused, unused).at(0).result == check_result::skipped);
}

SCENARIO("a connection has moved only when its old proxy no longer has it") {
  const auto before =
      egress_of({proxy_row("p1", R"({"connections":["a","b","c"]})"), proxy_row("p2", R"({"connections":["d"]})")});
  const auto now =
      egress_of({proxy_row("p1", R"({"connections":["b"]})"), proxy_row("p2", R"({"connections":["a","b","d"]})")});
  CHECK(moves_text(proxy_moves(before, now, "p1", "")) ==
        "a moved from p1 to p2\nb is still on p1\nc left p1 and has no proxy yet\n");
  CHECK(proxy_moves(before, now, "default", "").size() == 4);
  const auto waiting = egress_of({proxy_row("p1", R"({"connections":["b"],"waiting_for_orders":["b"]})")});
  CHECK(moves_text(proxy_moves(waiting, waiting, "p1", "")).starts_with("b is still on p1: it waits for its orders"));
}

SCENARIO("check, rotate and drain stop waiting when their time is over, and say what is left") {
  cafnode::test::fake_node node;
  const auto stuck = egress_of({proxy_row("p1", R"({"check_due":true,"connections":["a"]})")}).written();
  node.answers("GET /api/v1/egress", 200, stuck);
  node.answers("GET /api/v1/egress/p1", 200, stuck);
  for (const std::string command : {"check", "rotate", "drain"}) {
    CAPTURE(command);
    node.answers("POST /api/v1/egress/" + command, 200, R"({"target":"p1","connections":1})");
    CHECK(run_egress(node, {command, "p1", "--wait", "150ms"}).status == 7);
    CHECK(run_egress(node, {command, "p1", "--wait", "0"}).status == 0);
  }
  CHECK(run_egress(node, {"drain", "p1", "--wait", "0"}).out.starts_with("a is still on p1\np1 is draining"));
  const auto causes = run_egress(node, {"drain", "p1", "--wait", "150ms"}).err;
  CHECK(mentions(causes, "room"));
  CHECK(mentions(causes, "after_loss"));
  CHECK(run_egress(node, {"drain", "p1", "--undo"}).out == "p1 is no longer drained\n");
  CHECK(run_egress(node, {"undrain", "p1"}).status == 0);
  CHECK(node.heard().ends_with(R"({"target":"p1","undo":true})"));
  CHECK(run_egress(node, {"drain"}).status == 2);
}

SCENARIO("a shell is offered proxies and groups, but no group to drain") {
  cafnode::test::fake_node node;
  node.answers("GET /api/v1/egress", 200, egress_of({proxy_row("p1")}, R"([{"name":"g"}])").written());
  const auto offers = [&node](const char* command) {
    return cafnode::test::run_program({CAFNODE_CAFCTL, "__complete", "--addr", node.address(), "egress", command, ""},
                                      {})
        .out;
  };
  CHECK(offers("check") == "p1\tready\ng\tgroup\n");
  CHECK(offers("drain") == "p1\tready\n");
}

SCENARIO("a plan and a diff tell what a change of proxies does to sessions, and only then") {
  const auto is_noted = [](const std::string& members) {
    return mentions(config_plan_text(json_of(R"({"changes":true,)" + members + "}"), "node.yaml", {}),
                    "connections may change their proxy");
  };
  CHECK(is_noted(R"("node_changes":[{"path":"egress.proxies.p1","kind":"added"}])"));
  CHECK(is_noted(R"("children":[{"why":["exchanges.x.egress: none -> default"]}])"));
  CHECK(is_noted(R"("pools":[{"why":["exchanges.x.connections.q.egress: a -> b"]}])"));
  CHECK_FALSE(is_noted(R"("node_changes":[{"path":"log.level"}],"pools":[{"why":["a.b: c -> d.egress"]}])"));
  CHECK_FALSE(egress_change_text(json_of(R"({"changes":[{"path":"nodes.n.egress.file"}]})")).empty());
  CHECK(egress_change_text(json_of(R"({"changes":[{"path":"log.level"}]})")).empty());
}

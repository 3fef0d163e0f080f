#include "apps/ctl/address_list.hpp"
#include "tests/apps/ctl/fake_node.hpp"
#include "tests/apps/program_run.hpp"

#include <doctest/doctest.h>
#include <fmt/ranges.h>

#include <chrono>

using cafnode::test::fake_node;

namespace {

std::string split_list(std::string_view text) {
  const auto all = cafnode::ctl::split_addresses(text);
  return all ? fmt::format("{}", fmt::join(all.value(), "|")) : all.fault();
}

constexpr auto list_halted = R"({"durable":true,"halts":[]})";
constexpr auto list_unconfirmed = R"({"error":{"code":"timed_out","message":"it has halted alone"}})";

/// Three nodes that answer the health check, and a shell that lists them.
struct three_listed {
  three_listed() {
    for (auto* each : {&first, &second, &third})
      each->answers("GET /livez", 200, R"({"status":"ok"})");
  }

  [[nodiscard]] cafnode::test::program_run run(std::vector<std::string> words, const std::string& before = {}) const {
    words.insert(words.begin(), CAFNODE_CAFCTL);
    return cafnode::test::run_program(
        words, {fmt::format("CAF_ADDR={},{},{},{}", before, first.address(), second.address(), third.address())});
  }

  fake_node first, second, third;
};

bool was_changed(const fake_node& node) {
  return node.heard().starts_with("POST") || node.heard().starts_with("DELETE");
}

} // namespace

SCENARIO("a list of addresses is read as people type it") {
  for (const auto* text : {"a:1,b:2", "a:1, b:2", " a:1 b:2 ", "a:1;b:2;", "a:1\r\nb:2\r\n", "a:1\tb:2", ",a:1,,b:2,",
                           "a:1,b:2,a:1", R"(["a:1", "b:2"])", "[a:1, b:2]", "'a:1' 'b:2'", "- a:1\n- b:2\n",
                           "# hosts\na:1 # tokyo\nb:2", "a:1,\u00A0b:2"})
    CHECK_MESSAGE(split_list(text) == "a:1|b:2", text);
  CHECK(split_list("[::1]") == "[::1]");
  CHECK(split_list("[::1]:7601,[::2]") == "[::1]:7601|[::2]");
  CHECK(split_list("[[::1]:7601, https://[::2]]") == "[::1]:7601|https://[::2]");
  CHECK(split_list("/my nodes/a.sock /my nodes/b.sock tokyo-1") == "/my nodes/a.sock|/my nodes/b.sock|tokyo-1");
  CHECK(split_list("/run/my node,a:1") == "/run/my node|a:1");
}

SCENARIO("a list of addresses is refused for the word that is none") {
  CHECK(split_list("a:1,b:x").starts_with("'b:x' is not an address"));
  CHECK(split_list("a:7601,7602").starts_with("'7602' is not an address"));
  for (const auto* nothing : {" , ", "[]", "#a:1"})
    CHECK(split_list(nothing).starts_with("not an address"));
  std::string many;
  for (std::size_t port = 1; port <= cafnode::ctl::addresses_max; ++port)
    many += fmt::format("a:{},", port);
  CHECK(cafnode::ctl::split_addresses(many).has_value());
  CHECK(split_list(many + "b:1") == "more than 64 addresses");
}

SCENARIO("a command goes to the first node of a list that answers") {
  three_listed nodes;
  for (auto* each : {&nodes.first, &nodes.second, &nodes.third})
    each->answers("POST /api/v1/resume", 200, list_halted);
  WHEN("a host refuses, and a named node does not run") {
    const auto dead = fake_node{}.address();
    const auto done = nodes.run({"resume", "--all"}, "nobody-1," + dead);
    CHECK(done.status == 0);
    CHECK(done.err.find("passing over " + dead) != std::string::npos);
    CHECK(was_changed(nodes.first));
    CHECK_FALSE(was_changed(nodes.second));
  }
  WHEN("two hosts are silent") {
    nodes.first.ignores("GET /livez");
    nodes.second.ignores("GET /livez");
    const auto began = std::chrono::steady_clock::now();
    const auto done = nodes.run({"resume", "--all", "--timeout", "60s", "-o", "json"});
    CHECK(std::chrono::steady_clock::now() - began < std::chrono::seconds{20});
    CHECK(done.status == 0);
    CHECK(done.err.empty());
    CHECK(was_changed(nodes.third));
    CHECK_FALSE(was_changed(nodes.first));
  }
  WHEN("none answers") {
    for (auto* each : {&nodes.first, &nodes.second, &nodes.third})
      each->ignores("GET /livez");
    const auto done = nodes.run({"resume", "--all", "--timeout", "300ms"});
    CHECK(done.status == 3);
    CHECK(done.err.find(nodes.third.address()) != std::string::npos);
  }
}

SCENARIO("a change that may have happened is not repeated at another node") {
  three_listed nodes;
  WHEN("its answer is lost") {
    nodes.first.ignores("POST /api/v1/resume");
  }
  WHEN("the node cannot confirm it") {
    nodes.first.answers("POST /api/v1/resume", 504, list_unconfirmed);
  }
  CHECK(nodes.run({"resume", "--all", "--timeout", "2s"}).status == 7);
  CHECK(was_changed(nodes.first));
  CHECK_FALSE(was_changed(nodes.second));
  CHECK_FALSE(was_changed(nodes.third));
}

SCENARIO("a halt is repeated until a node confirms it") {
  three_listed nodes;
  nodes.first.ignores("POST /api/v1/halt");
  nodes.second.answers("POST /api/v1/halt", 504, list_unconfirmed);
  WHEN("the last one does") {
    nodes.third.answers("POST /api/v1/halt", 200, list_halted);
    CHECK(nodes.run({"halt", "--all", "--timeout", "2s"}).status == 0);
  }
  WHEN("none does, a later refusal does not hide what has happened") {
    const auto done = nodes.run({"halt", "--all", "--timeout", "2s", "-o", "json"});
    CHECK(done.status == 7);
    CHECK(done.err.find("it has halted alone") != std::string::npos);
  }
  CHECK(was_changed(nodes.second));
  CHECK(was_changed(nodes.third));
}

SCENARIO("a cancel of all that a cut-off node cannot write goes on at the next") {
  three_listed nodes;
  nodes.first.answers("DELETE /api/v1/orders", 200, R"({"matched":2,"left":1,"durable":false,"complete":false})");
  nodes.second.answers("DELETE /api/v1/orders", 200, R"({"matched":2,"left":1,"durable":true,"complete":false})");
  nodes.second.answers("GET /api/v1/cancels", 200, R"({"matched":0,"left":0,"durable":true,"complete":true})");
  CHECK(nodes.run({"order", "cancel", "--all"}).status == 0);
  CHECK_FALSE(was_changed(nodes.third));
}

SCENARIO("a command that changes the node that takes it goes to the first address or nowhere") {
  const three_listed nodes;
  for (const auto& words : std::vector<std::vector<std::string>>{
           {"config", "rollback", "3"}, {"config", "apply", "/dev/null"}, {"sup", "restart", "cluster/pools"}}) {
    const auto done = nodes.run(words, fake_node{}.address());
    CHECK(done.status == 3);
    CHECK(done.err.find("only the first address") != std::string::npos);
  }
  CHECK_FALSE(was_changed(nodes.first));
  static_cast<void>(nodes.run({"config", "rollback", "3", "--cluster"}, fake_node{}.address()));
  CHECK(was_changed(nodes.first));
}

#include "chaos/run/world_faults.hpp"
#include "runtime/cluster/agent_messages.hpp"
#include "runtime/cluster/agent_parcels.hpp"
#include "runtime/cluster/question_relay.hpp"
#include "runtime/cluster/remote_name.hpp"
#include "runtime/process/ask.hpp"
#include "runtime/process/tell.hpp"

#include <doctest/doctest.h>

using namespace cafnode;
using namespace cafnode::cluster;
using namespace std::chrono_literals;
using process::reason_code;

namespace {

chaos::world_plan three_regions(std::uint64_t seed) {
  chaos::world_plan plan;
  plan.order_seed = seed;
  for (const char* name : {"a", "b", "c"}) {
    auto& node = plan.nodes.emplace_back();
    node.name = name;
    node.region = plan.nodes.size() - 1;
    node.seed = 10 * seed + node.region;
  }
  plan.nodes[1].ahead = 1h;
  plan.cluster = {chaos::distances::continents, seed};
  return plan;
}

/// Three nodes that know each other; a user on `a`, and on `b` one that answers each parcel with itself.
struct three_nodes {
  explicit three_nodes(std::uint64_t seed = 1) : all{three_regions(seed)} {
    start_echo();
    pass(5s);
  }

  chaos::virtual_node& at(const char* name) { return *all.find_node(name)->node(); }

  void pass(base::duration span) { all.time().pass(span); }

  void start_echo() {
    echo = at("b")
               .world()
               .spawn_function("echo", [](auto&) -> caf::behavior { return {[](const parcel& what) { return what; }}; })
               .id();
  }

  void as_user(const std::function<void(process::process_base&)>& act) {
    why = {};
    static_cast<void>(at("a").world().spawn_function("user", [act](process::process_base& self) -> caf::behavior {
      act(self);
      return {[](caf::unit_t) {}};
    }));
    pass(1s);
  }

  remote_process find(const remote_name& name) {
    remote_process it;
    as_user([&](auto& self) {
      find_process(
          self, name, [&it](const auto& found) { it = found; }, [this](const auto& reason) { why = reason; });
    });
    return it;
  }

  template<class Answer = parcel, class Question>
  std::optional<Answer> ask(const caf::actor& whom, const Question& what) {
    std::optional<Answer> said;
    as_user([&](auto& self) {
      process::ask(
          self, whom, 900ms, what, [&said](const Answer& answer) { said = answer; },
          [this](const auto& reason) { why = reason; });
    });
    return said;
  }

  member_state seen(const char* by, const char* node) { return at(by).member()->view()->find(node)->state; }

  void strike(const chaos::fault_order& fault, base::duration then) {
    REQUIRE(faults.strike(fault).trouble == "");
    pass(then);
  }

  caf::error why; // of the last failure
  caf::actor_id echo = 0;
  chaos::world all;
  chaos::world_faults faults{all, 1};
};

parcel letter_of(std::size_t bytes) {
  return {parcel_schema::user, 7, 1, std::string(bytes, 'x')};
}

} // namespace

SCENARIO("a process on another node is found by its path or its name, and asked like one at home") {
  three_nodes three;
  const auto echo = three.find({"b", 0, "echo"});
  CHECK(three.ask(echo.handle, letter_of(3)).value().bytes == "xxx");
  auto& there = three.at("b").world();
  REQUIRE(there.services().names().claim("parrot", find_here(there.system(), "echo")));
  CHECK(three.find({"b", echo.incarnation, "parrot"}).handle.id() == three.echo);
  CHECK(three.find({"a", 0, "tokyo"}).handle);
  CHECK_FALSE(three.find({"c", 0, "echo"}).handle);
  CHECK(process::code_of(three.why) == reason_code::refused);
  CHECK_FALSE(three.find({"nowhere", 0, "echo"}).handle);
  CHECK(process::code_of(three.why) == reason_code::peer_unavailable);
}

SCENARIO("who watches a process on another node hears why it has ended") {
  three_nodes three;
  const auto echo = three.find({"b", 0, "echo"});
  three.as_user([&](auto& self) { self.watch(echo.handle, [&three](const auto& reason) { three.why = reason; }); });
  const auto stop_with = [&three](std::string text) {
    process::ask_to_stop(find_here(three.at("b").world().system(), "echo"),
                         process::make_reason(reason_code::crashed, std::move(text)));
    three.pass(1s);
  };
  WHEN("it crashes") {
    stop_with("out of ink");
    CHECK(process::code_of(three.why) == reason_code::crashed);
    CHECK(process::text_of(three.why) == "out of ink");
  }
  WHEN("its reason is too long for a link") {
    stop_with(std::string(100'000, 'x'));
    CHECK(process::code_of(three.why) == reason_code::peer_unavailable);
  }
  WHEN("its node is killed") {
    three.strike({"kill_node", "b"}, 100ms);
    CHECK(process::code_of(three.why) == reason_code::peer_unavailable);
  }
}

SCENARIO("neither a handle nor a name of one incarnation leads to the next") {
  for (std::uint64_t seed = 1; seed <= 5; ++seed) {
    CAPTURE(seed);
    three_nodes three{seed};
    const auto before = three.find({"b", 0, "echo"});
    three.strike({"kill_node", "b", {}, 10ms}, 10ms);
    three.start_echo();
    three.pass(5s);
    CHECK_FALSE(three.ask(before.handle, letter_of(1)));
    CHECK_FALSE(three.find({"b", before.incarnation, "echo"}).handle);
    CHECK(process::text_of(three.why) == "b is another incarnation now");
    CHECK(three.ask(three.find({"b", 0, "echo"}).handle, letter_of(1)));
  }
}

SCENARIO("a message above 64 kB costs its sender, and not the link") {
  three_nodes three;
  const auto echo = three.find({"b", 0, "echo"}).handle;
  CHECK_FALSE(three.ask(echo, letter_of(message_bytes_max)));
  CHECK(process::code_of(three.why) == reason_code::refused);
  CHECK(three.at("a").member()->view()->too_long == 1);
  CHECK(three.ask(echo, letter_of(parcel_bytes_max)).value().bytes.size() == parcel_bytes_max);
}

SCENARIO("what an agent does not know is counted and answered") {
  three_nodes three;
  auto odd = parcel_of(agent_word::wish, member_act::drain);
  WHEN("it is of another schema") {
    odd.schema = parcel_schema::user;
  }
  WHEN("it is of another kind") {
    odd.kind = 999;
  }
  WHEN("it is of a later version") {
    ++odd.version;
  }
  WHEN("it cannot be read") {
    odd.bytes.clear();
  }
  const auto said = three.ask(three.find({"b", 0, std::string{agent_name}}).handle, odd).value();
  CHECK(said.schema == parcel_schema::unknown);
  CHECK(said.kind == odd.kind);
  CHECK(three.at("b").member()->view()->unknown_parcels == 1);
  CHECK(three.seen("a", "b") == member_state::up);
}

SCENARIO("a node is drained from any other, and an agent that begins anew goes on from the one before") {
  three_nodes three;
  const auto wish = [&three](member_act act) {
    return three.ask<node_answer>(find_agent(three.at("a").world().system()), member_wish{act, "b"}).value().fault;
  };
  three.pass(60s);
  CHECK(wish(member_act::drain) == "");
  three.strike({"kill_agent", "b"}, 5s);
  CHECK(three.seen("b", "b") == member_state::draining);
  CHECK(three.seen("c", "b") == member_state::draining);
  CHECK(wish(member_act::undrain) == "");
  CHECK(three.seen("c", "b") == member_state::up);
}

SCENARIO("a node without an agent does not go on showing the others up") {
  three_nodes three;
  for (int kills = 0; kills < 20 && three.at("b").member()->kill_agent(); ++kills)
    three.pass(3s); // until its supervisor has had enough for a while
  CHECK(three.seen("b", "a") == member_state::unreachable);
  CHECK(three.at("b").member()->view()->trouble.starts_with("this node's agent has ended"));
}

SCENARIO("a node that stands still, is cut off, is gone or has left is each said as what it is") {
  three_nodes three;
  WHEN("it stands still") {
    three.strike({"freeze_node", "b", {}, 60s}, 150ms);
    CHECK(three.seen("a", "b") == member_state::suspect);
    three.pass(25s);
    CHECK(three.seen("a", "b") == member_state::suspect);
    three.pass(15s);
    CHECK(three.seen("a", "b") == member_state::down);
  }
  WHEN("only the way to it has failed") {
    three.strike({"net_cut", "b>a", {}, 60s}, 3s);
    CHECK(three.seen("a", "b") == member_state::unreachable);
    three.pass(50s);
    CHECK(three.seen("a", "b") == member_state::unreachable);
    CHECK(three.seen("c", "b") == member_state::up);
  }
  WHEN("it says good-bye") {
    three.strike({"stop_node", "b", {}, 60s}, 10s);
    CHECK(three.seen("a", "b") == member_state::left);
  }
  three.pass(70s);
  CHECK(three.seen("a", "b") == member_state::up);
}

SCENARIO("where no datagram passes, a node that stands still is noticed over the second stream") {
  three_nodes three;
  three.strike({"net_no_udp", "all"}, 2s);
  CHECK(three.seen("a", "b") == member_state::up);
  CHECK(three.at("a").member()->view()->links.front().beats_by_stream);
  three.strike({"freeze_node", "b", {}, 1s}, 250ms);
  CHECK(three.seen("a", "b") == member_state::suspect);
}

SCENARIO("how far a node is, and how far its clock is off, is measured") {
  three_nodes three;
  const auto view = three.at("a").member()->view();
  const auto link = *std::ranges::find(view->links, "b", &link_row::node);
  CHECK(link.round_trip_us == 74'000);
  CHECK(link.clock_ahead_us == 3'600'000'000);
  CHECK(link.detection_us == 80'000);
}

SCENARIO("answers for other nodes have their bounds") {
  three_nodes three;
  std::size_t answer_bytes = 2 * parcel_bytes_max;
  const auto relay = three.at("a").world().spawn_function("relay", [&](process::process_base& self) -> caf::behavior {
    const auto own =
        std::make_shared<question_relay>(self, [&](const auto&, auto done) { done(std::string(answer_bytes, 'x')); });
    return {[own, &self](const std::string& text) { own->on_question(text, self.make_response_promise()); },
            [own](const question_answered& answer) { own->on_answered(answer); },
            [own](caf::tick_atom) { own->sweep(); }};
  });
  const auto why_not = [&] {
    std::uint64_t more = 0;
    std::string text, why;
    REQUIRE(open(three.ask(relay, std::string{}).value(), agent_word::piece, more, text, why));
    return why;
  };
  for (std::size_t i = 0; i < question_relay::questions_max; ++i)
    CHECK(why_not() == "");
  CHECK(why_not().starts_with("too many"));
  process::tell_anonymous(relay, caf::tick_atom::value); // nobody has fetched the rest of those
  answer_bytes = question_relay::answer_bytes_max + 1;
  CHECK(why_not().starts_with("the answer is too long"));
}

SCENARIO("a node of another level is refused by name, with its release and the remedy") {
  three_nodes three;
  member other;
  other.node = "d";
  other.address = "10.0.0.4:7700";
  other.version = "9.0.0";
  other.life = {1, 1};
  const auto agent = three.find({"a", 0, std::string{agent_name}}).handle;
  const auto send = [&](const auto& news) { three.as_user([&](auto& self) { process::tell(self, agent, news); }); };
  const auto answer_dial = [&](const member& from, std::uint64_t level) {
    auto outcome = std::make_shared<dial_outcome>();
    outcome->address = other.address;
    outcome->answer = {verdict::other_level, level, from};
    send(dial_ended{outcome});
  };
  const auto refusal = [&] { return three.at("a").member()->view()->unreached.at(other.address); };
  WHEN("it is of a later level, and is dialed") {
    answer_dial(other, base::level + 1);
    CHECK(refusal().starts_with("d runs caf-node 9.0.0, which is of a later level, and is refused: install that"));
  }
  WHEN("it is of an earlier level, and says its name only when it dials") {
    answer_dial({}, 0);
    CHECK(refusal().starts_with("the node there runs a release of an earlier level"));
    send(visitor_came{.visit = 1'000'000, .hello = {.from = other, .level = 1}});
    answer_dial({}, 0);
    CHECK(refusal().starts_with("d runs caf-node 9.0.0, which is of an earlier level, and is refused: install this"));
  }
  CHECK(three.at("a").member()->view()->find("d") == nullptr);
  three.pass(20s);
  CHECK(three.at("a").member()->view()->unreached.empty());
}

#include "runtime/process/tell.hpp"
#include "runtime/virtual/virtual_world.hpp"
#include "trading/order_dispatcher.hpp"

#include <caf/response_promise.hpp>
#include <doctest/doctest.h>

using namespace cafnode;
using namespace std::chrono_literals;

namespace {

using service_answer = session::order_outcome;

/// A service with the connection "alpha", whose gate reads requests and answers none.
struct service_rig {
  service_rig() {
    const auto hold = [this](process::process_base& self, std::string name) {
      heard.push_back(std::move(name));
      return promises.emplace_back(self.make_response_promise());
    };
    gate = world.spawn_function("gate", [hold](process::process_base& self) -> caf::behavior {
      return {[&self, hold](const session::edit_order& edit) { return hold(self, edit.name); },
              [&self, hold](const session::cancel_order& cancel) { return hold(self, cancel.name); }};
    });
    board->open("alpha", "deribit", "tokyo/deribit/alpha")->set_gate(gate);
  }

  void edit(std::string name) {
    service.edit("alpha", {std::move(name), {}, {}}, 1s,
                 [this](const service_answer& said) { answers.push_back(said); });
  }

  virtual_time::virtual_world world;
  std::shared_ptr<session::board> board = std::make_shared<session::board>();
  std::vector<std::string> heard;
  std::vector<caf::response_promise> promises;
  std::vector<service_answer> answers;
  caf::actor gate;
  trading::order_service service{world.system(), {"tokyo-1", board}};
};

} // namespace

SCENARIO("requests reach the gate in their order, and each has one answer by its deadline") {
  service_rig rig;
  for (const auto* name : {"a", "b", "c"})
    rig.edit(name);
  rig.world.pass(1001ms);
  CHECK(rig.heard == std::vector<std::string>{"a", "b", "c"});
  REQUIRE(rig.answers.size() == 3);
  CHECK(rig.answers.back().end == session::request_end::unknown);
}

SCENARIO("a service that is full refuses edits, and still takes cancels") {
  service_rig rig;
  for (std::size_t each = 0; each <= trading::order_dispatcher::open_max; ++each)
    rig.edit("q");
  rig.service.cancel("alpha", {"gone"}, 1s, [](const service_answer&) {});
  rig.world.run();
  REQUIRE(rig.answers.size() == 1);
  CHECK(rig.answers.front().reason == session::refusal_reason::too_many_requests);
  CHECK(rig.heard.back() == "gone");
  rig.world.pass(1001ms);
}

SCENARIO("a dispatcher that is killed leaves no request without an answer, and is replaced") {
  service_rig rig;
  rig.edit("a");
  rig.world.run();
  for (const auto& each : rig.world.services().live())
    if (each.label == trading::dispatcher_name)
      process::kill(each.handle);
  rig.world.run();
  REQUIRE(rig.answers.size() == 1);
  CHECK(rig.answers.front().end == session::request_end::unknown);
  rig.edit("b");
  rig.world.pass(1001ms);
  CHECK(rig.heard.back() == "b");
}

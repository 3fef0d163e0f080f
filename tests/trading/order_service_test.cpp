#include "runtime/process/tell.hpp"
#include "runtime/virtual/virtual_world.hpp"
#include "trading/dispatch_queue.hpp"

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
    start_dispatcher();
  }

  void start_dispatcher() {
    dispatcher = service.spawn_dispatcher("dispatcher");
    world.run();
  }

  void kill_dispatcher() {
    process::kill(dispatcher);
    world.run();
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
  caf::actor dispatcher;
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

SCENARIO("a killed dispatcher's open request is in doubt, and its successor gets the later requests in order") {
  service_rig rig;
  rig.edit("a");
  rig.world.run();
  process::kill(rig.dispatcher);
  rig.edit("unread");
  rig.world.run();
  rig.edit("while down");
  rig.start_dispatcher();
  REQUIRE(rig.answers.size() == 1);
  CHECK(rig.answers.front().end == session::request_end::unknown);
  rig.world.pass(1001ms);
  CHECK(rig.heard == std::vector<std::string>{"a", "unread", "while down"});
}

SCENARIO("while the dispatcher stays down, an edit is refused and a cancel is carried out") {
  service_rig rig;
  rig.kill_dispatcher();
  rig.edit("edit");
  rig.service.cancel("alpha", {"cancel"}, 1s, [](const service_answer&) {});
  rig.world.pass(trading::dispatch_queue::restart_wait_max + 1ms);
  REQUIRE(rig.answers.size() == 1);
  CHECK(rig.answers.front().end == session::request_end::unavailable);
  rig.start_dispatcher();
  rig.world.pass(1001ms);
  CHECK(rig.heard == std::vector<std::string>{"cancel"});
}

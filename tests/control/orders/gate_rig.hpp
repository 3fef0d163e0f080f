#pragma once

#include "runtime/virtual/virtual_world.hpp"
#include "tests/control/orders/ledger_rig.hpp"
#include "trading/order_service.hpp"

#include <caf/response_promise.hpp>

namespace cafnode::test {

/// An API with the real order service. Its connections have gates that note each request and give `answer`.
struct gate_rig : ledger_rig {
  gate_rig() {
    actions.orders =
        std::make_shared<trading::order_service>(world.system(), trading::service_inputs{"tokyo-1", board});
  }

  ~gate_rig() {
    actions.orders->close();
    unanswered.clear();
    world.run();
  }

  /// A live connection without orders yet.
  std::shared_ptr<orders::kept_ledger> open_with_gate(const std::string& name) {
    auto ledger = open(name, session::phase::live);
    const auto record = board->find(name);
    ++record->counters.lives;
    record->set_gate(world.spawn_function("gate", [this, name](process::process_base& self) -> caf::behavior {
      const auto reply = [this, &self, name](const std::string& request) {
        heard = name + " " + request;
        auto promise = self.make_response_promise();
        if (answer)
          promise.deliver(*answer);
        else
          unanswered.push_back(promise);
        return promise;
      };
      const auto text = [](const std::optional<base::numeric>& number) { return number ? number->to_string() : "-"; };
      return {[this, reply](const session::place_order& order) {
                heard_order = order;
                return reply(order.instrument + " " + order.price.to_string());
              },
              [reply, text](const session::edit_order& edit) {
                return reply(edit.name + " " + text(edit.amount) + " " + text(edit.price));
              },
              [reply](const session::cancel_order& cancel) { return reply(cancel.name); },
              [this](const session::cancel_orders& all) {
                heard_filter = all.filter;
                return session::orders_marked{marked, true};
              }};
    }));
    return ledger;
  }

  /// Lets time pass until the request has its response, or should have had it.
  std::shared_ptr<heard_reply> ask(const std::string& method, const std::string& target, const std::string& body = {}) {
    auto reply = api_rig::ask(method, target, body);
    world.run();
    if (!reply->answered)
      world.pass(std::chrono::minutes{1});
    return reply;
  }

  virtual_time::virtual_world world;
  std::optional<session::order_outcome> answer; // none: the gates are silent
  std::size_t marked = 0;                       // by a cancel of all orders
  std::string heard;
  session::place_order heard_order;
  std::optional<orders::order_filter> heard_filter;
  std::vector<caf::response_promise> unanswered;
};

} // namespace cafnode::test

#pragma once

#include "actors/orders/order_stream.hpp"
#include "actors/risk/rule_codec.hpp"
#include "tests/actors/pool/pool_rig.hpp"

namespace cafnode::pool {

/// A healthy pool, and the key "maker", whose session has lease 1 at node "a1".
struct strategy_rig : pool_rig {
  strategy_rig() {
    join({"a1", "b1"});
    pass(3s);
    rule(risk::command::create_key{{"maker"}});
    rule(risk::command::hold_lease{"maker", "s", 1'000});
  }

  pool_news rule(const risk::command::any& what) { return say("a1", command::rule{7, risk::written(what)}); }

  static orders::command::place keyed(std::string_view id, std::int64_t amount = 100) {
    auto made = order(orders::keyed_id(id, "maker"));
    made.terms.amount = whole(amount);
    made.origin = {"maker", 1, "text"};
    made.evidence = {1'000};
    return made;
  }

  [[nodiscard]] orders::intent intent_of(std::string_view id) const {
    return state.order("q", orders::keyed_id(id, "maker")).value();
  }

  /// What the exchange says of its latest attempt.
  [[nodiscard]] orders::command::reported report_of(std::string_view id, venues::order_state as,
                                                    std::string reason = {}) const {
    auto report = intent_of(id).latest().report;
    report.order_id = report.label;
    report.state = as;
    report.lacks = 0;
    report.cancel_reason = std::move(reason);
    report.updated_ms = static_cast<std::int64_t>(state.tables().applied);
    return {report};
  }

  void rest(const std::string& connection, std::string_view id, std::int64_t amount = 100) {
    write(connection, keyed(id, amount));
    write(connection, report_of(id, venues::order_state::open));
  }

  void lose(const std::string& connection, std::string_view id) {
    write(connection, report_of(id, venues::order_state::cancelled, "cancel_on_disconnect"));
  }

  void restart_from_checkpoint() { state = pool_state::recall(state.checkpoint()).value(); }

  [[nodiscard]] orders::order_event last_event() const {
    return *state.stream()->after("maker", state.stream()->last("maker") - 1, 1).value().at(0);
  }
};

} // namespace cafnode::pool

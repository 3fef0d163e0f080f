#pragma once

#include "actors/pool/state/hedge_book.hpp"
#include "conf/hedge_size.hpp"
#include "tests/actors/pool/pool_rig.hpp"

namespace cafnode::pool {

inline base::numeric number(std::string_view text) {
  return base::numeric::parse(text).value();
}

inline conf::hedge_rule rule_of(std::string_view size) {
  return {"BTC", "h", "BTCUSDT", conf::parse_hedge_size(size).value()};
}

/// Three nodes with the pool "q", whose order "x" buys and fills at 99, and the pool "h" of another account.
struct hedge_rig : pool_rig {
  hedge_rig() {
    auto target = spec;
    target.name = "h";
    target.account = "deribit/other";
    target.count = 1;
    target.identity = 2;
    join({"a1", "b1", "c1"});
    for (const auto& [node, report] : up)
      say(node, command::offer{{spec, target}});
    pass(3s);
    write("q-1", order("x"));
  }

  void ask(hedge_command::any what, const std::string& node = "a1") { say(node, command::hedge{std::move(what)}); }

  /// Of most nodes.
  void use(const std::vector<conf::hedge_rule>& rules) {
    for (const auto* node : {"a1", "b1"})
      ask(hedge_command::offer{{{node, "q", rules}}}, node);
  }

  [[nodiscard]] const std::vector<hedge_row>& rows() const { return state.tables().hedges.rows; }

  [[nodiscard]] const hedge_row& balance() const { return rows().at(0); }

  /// Cuts an order and gives it to the ledger of "h".
  orders::intent sell(std::int64_t amount) {
    ask(hedge_command::cut{balance().number, whole(-amount)});
    auto wanted = order(balance().open.back().id());
    wanted.terms.instrument = "BTCUSDT";
    wanted.terms.side = venues::side::sell;
    wanted.terms.kind = venues::order_kind::market;
    wanted.terms.amount = whole(amount);
    write("h-1", wanted);
    return state.order("h", wanted.id).value();
  }

  void end(const orders::intent& hedge, std::int64_t filled) {
    if (filled != 0)
      write("h-1", trade_of(hedge, filled));
    auto report = hedge.latest().report;
    report.order_id = report.label;
    report.filled = whole(filled);
    report.state = report.filled == hedge.amount ? venues::order_state::filled : venues::order_state::cancelled;
    report.updated_ms = 5'000;
    write("h-1", orders::command::reported{report});
  }
};

} // namespace cafnode::pool

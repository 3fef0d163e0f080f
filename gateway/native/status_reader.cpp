#include "gateway/native/status_reader.hpp"

#include "gateway/rpc/request.hpp"
#include "runtime/base/points.hpp"

#include <utility>

namespace cafnode::gateway {

namespace {

json_writer begin_status(std::string_view method, const std::string& pool) {
  auto out = begin_notification(method);
  out.open_object().field("pool", pool);
  return out;
}

std::string end_status(json_writer& out) {
  return std::move(out.close_object().close_object()).take();
}

/// Of the strictest halt that the key's orders in this pool meet.
std::string halt_notification(const risk::rule_book& rules, const std::string& pool, const std::string& key) {
  const auto& halts = rules.halts();
  auto strictest = halts.end();
  for (const auto& scope : {std::string{risk::all_scope}, risk::pool_scope(pool), risk::key_scope(key)}) {
    const auto found = halts.find(scope);
    if (found == halts.end() || (scope.starts_with(risk::pool_prefix) && CAFNODE_MUTANT(pool_halt_untold)))
      continue;
    if (strictest == halts.end() ||
        (strictest->second.mode != risk::halt_mode::halted && found->second.mode == risk::halt_mode::halted))
      strictest = found;
  }
  auto out = begin_status("halt", pool);
  if (strictest == halts.end()) {
    out.field("mode", "none").key("scope").null().key("reason").null().key("at_ms").null();
    return end_status(out);
  }
  const auto& [scope, halt] = *strictest;
  out.field("mode", halt.mode == risk::halt_mode::halted ? "halted" : "reduce_only").field("scope", scope);
  out.field("reason", halt.reason.empty() ? std::nullopt : std::optional{halt.reason});
  return end_status(out.field("at_ms", halt.at_ms));
}

std::string connection_notification(const std::string& pool, const connection_status& how) {
  auto out = begin_status("connection", pool);
  out.field("state", how.state).field("can_trade", how.can_trade);
  if (!how.home.empty())
    out.field("home", how.home);
  return end_status(out.field("healthy", how.healthy).field("total", how.total));
}

std::string budget_notification(const std::string& pool, const budget_status& left) {
  auto out = begin_status("budget", pool);
  out.field("orders_left", left.orders_left).field("edits_left", left.edits_left);
  return end_status(out.field("rate_left", left.rate_left).field("complete", left.is_complete));
}

} // namespace

void status_reader::tell(client_socket& socket) {
  auto& context = socket.context();
  const auto now = context.loop.now();
  auto rules = context.rules();
  const bool has_new_rules = rules != rules_;
  const bool has_room = socket.has_room(); // a halt does not wait for it
  if (!has_new_rules && (now < due_ || !has_room))
    return;
  rules_ = std::move(rules);
  due_ = now + status_board::connections_every;
  const bool is_budget_due = has_room && wants_budget_ && now >= budget_due_;
  if (is_budget_due)
    budget_due_ = now + status_board::budget_every;
  const auto& key = *socket.key();
  auto before = std::exchange(told_, {});
  for (const auto& pool : context.names.pools_of(key)) {
    auto known = before.extract(pool.name);
    auto& told = known ? told_.insert(std::move(known)).position->second : told_[pool.name];
    const bool is_first = told.halt.empty();
    if (is_first || (has_new_rules && !(rules_->halts().empty() && CAFNODE_MUTANT(resume_untold))))
      if (auto text = halt_notification(*rules_, pool.name, key.name); std::exchange(told.halt, text) != text)
        socket.send(std::move(text));
    if (!has_room)
      continue;
    if (const auto how = context.status.connections_of(pool.name);
        std::exchange(told.connections, how) != how && (is_first || !CAFNODE_MUTANT(outage_untold)))
      socket.send(connection_notification(pool.name, how));
    if (!is_budget_due)
      continue;
    if (const auto left = context.status.budget_of(pool, key.name); std::exchange(told.budget, left) != left)
      socket.send(budget_notification(pool.name, left));
  }
  for (const auto& [pool, told] : before) // the configuration no longer has it
    socket.send(connection_notification(pool, {"removed"}));
}

} // namespace cafnode::gateway

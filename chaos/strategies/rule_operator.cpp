#include "chaos/strategies/rule_operator.hpp"

#include "actors/pool/pool_board.hpp"
#include "actors/risk/rule_book.hpp"
#include "chaos/plan/venues/simulated_venue.hpp"

#include <fmt/format.h>

namespace cafnode::chaos {

namespace {

constexpr std::chrono::seconds operator_patience{2};

risk::command::any command_of(const rule_change& what, std::string_view instrument, std::int64_t now_us) {
  const auto key = what.scope.substr(what.scope.find(':') + 1);
  const auto& limits = what.limits;
  switch (what.kind) {
  case change_kind::create_key:
    if (!what.reads_pool.empty())
      return risk::command::create_key{
          {.name = key, .secret = base::secret{secret_of_key(key)}, .pools = {what.reads_pool}, .may_trade = false}};
    return risk::command::create_key{
        {.name = key, .secret = base::secret{secret_of_key(key)}, .lease_ms = what.needs_lease ? 30'000 : 0}};
  case change_kind::revoke_key:
    return risk::command::revoke_key{key};
  case change_kind::set_limits:
    return risk::command::set_limits{what.scope,
                                     std::string{what.is_for_any ? std::string_view{} : instrument},
                                     {limits.amount, limits.value, limits.collar, limits.position},
                                     limits.rate};
  case change_kind::halt:
    return risk::command::halt{what.scope,
                               {what.is_reduce_only ? risk::halt_mode::reduce_only : risk::halt_mode::halted,
                                what.keeps_orders,
                                {},
                                now_us / 1000}};
  case change_kind::set_position:
    return risk::command::set_position{
        what.scope, std::string{pool_name}, std::string{instrument}, what.size, {}, "operator", "a run", now_us / 1000};
  case change_kind::resume:
    break;
  }
  return risk::command::resume{what.scope};
}

std::string change_text(const rule_change& what) {
  constexpr std::array kinds{"create", "revoke", "limit", "halt", "resume", "set the position of"};
  const auto& limits = what.limits;
  auto text = fmt::format("{} {}{}{}", kinds.at(static_cast<std::size_t>(what.kind)), what.scope,
                          what.is_reduce_only ? " reduce-only" : "", what.keeps_orders ? " keeping orders" : "");
  if (what.kind == change_kind::set_limits)
    text += fmt::format(" to amount {}, value {}, collar {}, position {}, rate {}", limits.amount.to_string(),
                        limits.value.to_string(), limits.collar.to_string(), limits.position.to_string(), limits.rate);
  return what.kind == change_kind::set_position ? text + " to " + what.size.to_string() : text;
}

} // namespace

void rule_operator::tick() {
  const auto now = world_.time().now();
  if (queue_.empty() || now < waits_until_)
    return;
  via_ = std::exchange(queue_.front().node, std::nullopt).value_or(via_);
  const auto node = via_++ % world_.computers().size();
  auto& at = *world_.computers()[node];
  if (at.node() == nullptr)
    return;
  waits_until_ = now + operator_patience + std::chrono::milliseconds{200};
  history_.changes.push_back({queue_.front(), world_.age_us(), never_us, node});
  const auto on_answer = [this, &at, place = history_.changes.size() - 1, which = ++tries_](const auto& answer) {
    if (at.weather().sealed) // a process that is killed says nothing
      return;
    auto& asked = history_.changes[place];
    history_.lines.emplace(world_.age_us(), fmt::format("operator via {}: {}: {}", at.name(), change_text(asked.what),
                                                        answer.is_done() ? "done" : answer.text));
    if (answer.is_done())
      asked.done_us = world_.age_us();
    else if (answer.end != session::request_end::unknown)
      asked.asked_us = never_us; // nothing was changed
    if (which != tries_)
      return;
    waits_until_ = {};
    const bool is_crossed = !answer.is_done() && answer.text.ends_with(risk::crossed_note);
    if (asked.what.kind == change_kind::set_position)
      ++history_.teeth[answer.is_done() ? "position_set" : "position_set_refused"];
    history_.teeth["change_crossed"] += is_crossed ? 1 : 0;
    if ((answer.is_answered() && !is_crossed) || asked.what.kind == change_kind::set_position)
      queue_.pop_front();
  };
  auto command = command_of(queue_.front(), market_of(world_.plan()).instrument, world_.age_us());
  if (auto* set = std::get_if<risk::command::set_position>(&command)) {
    const auto& state = at.node()->member()->pools().state;
    set->was = state.records()->exposure_of(set->pool, risk::key_in(set->scope), set->instrument).position;
  }
  at.node()->strategies().change(std::move(command), operator_patience, on_answer);
}

} // namespace cafnode::chaos

#include "chaos/judge/amount_rules.hpp"

#include "chaos/judge/case_file.hpp"
#include "chaos/judge/holders.hpp"
#include "chaos/judge/labels.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::chaos {

namespace {

using base::numeric;

constexpr std::int64_t followed_within_us = 3'000'000;
constexpr std::int64_t recovered_within_us = 15'000'000;

struct logged_fill {
  const logged_order* order = nullptr;
  const logged_step* step = nullptr;
  std::string holder{}; // empty: the operator, or somebody else on the account

  [[nodiscard]] bool is_exit() const { return is_node_label(order->label) && order->steps.front().reduce_only; }

  [[nodiscard]] bool is_immediate() const { return !order->is_stop && order->over_us == order->placed_us; }

  [[nodiscard]] numeric change() const { return order->buys ? step->amount : -step->amount; }
};

using market_name = std::pair<std::string, std::string>; // account and instrument

std::set<std::string> keys_named_in(const testimony& told) {
  std::set<std::string> keys;
  for (const auto& look : told.looks)
    for (const auto& order : look.orders)
      keys.insert(order.key);
  for (const auto& event : told.events) {
    if (event.what.subject.starts_with("key:"))
      keys.insert(event.what.subject.substr(4));
    if (const auto id = event.what.kind == "fill_seen" ? field_of(event.what, "id") : ""; id.contains('@'))
      keys.emplace(id.substr(id.rfind('@') + 1));
  }
  keys.erase("");
  return keys;
}

/// The fills of each market, by time.
std::map<market_name, std::vector<logged_fill>> fills_of(const exchange_story& exchange, const holder_names& holders) {
  std::map<market_name, std::vector<logged_fill>> fills;
  for (const auto& [id, order] : exchange.orders)
    for (const auto& step : order.steps)
      if (step.what == order_step::filled)
        fills[{order.account, order.instrument}].push_back(
            {&order, &step, is_node_label(order.label) ? holders.of(order.label) : std::string{}});
  // Trades are numbered, and an entry can have the time of the exit that follows it.
  for (auto& [market, of_market] : fills)
    std::ranges::stable_sort(of_market, {}, [](const logged_fill& fill) {
      return std::tuple{fill.step->at_us, fill.is_exit(), fill.step->trade_id.size(), fill.step->trade_id};
    });
  return fills;
}

/// From then on the fills alone no longer say what each holder has.
std::int64_t fills_decide_until_us(const exchange_story& exchange, const testimony& told) {
  auto until_us = std::numeric_limits<std::int64_t>::max();
  for (const auto& forced : exchange.liquidations)
    until_us = std::min(until_us, forced.at_us);
  for (const auto& event : told.events)
    if (event.what.kind == "position_set" || event.what.kind == "orders_given_up")
      until_us = std::min(until_us, event.at_us);
  for (const auto& fault : told.troubles)
    if (fault.type == "put_back_state")
      until_us = std::min(until_us, fault.from_us);
  return until_us;
}

class exit_judge {
public:
  exit_judge(const quiet_times& quiet, std::span<const logged_fill> earlier) : quiet_{quiet}, earlier_{earlier} {}

  /// What the holder had on the exit's side, plus what the nodes need not have followed yet.
  [[nodiscard]] numeric room_for(const logged_fill& exit) const {
    const auto decided_us = exit.is_immediate() ? exit.order->placed_us : exit.step->at_us;
    // A stop may be placed before its entry.
    if (exit.order->is_stop && !was_followed(last_request_us(*exit.order), decided_us))
      return exit.step->amount;
    numeric room;
    for (const auto& fill : earlier_) {
      const auto closable = exit.order->buys ? -fill.change() : fill.change();
      const bool is_bound = fill.order == exit.order || (exit.is_immediate() && fill.is_exit() && fill.is_immediate());
      if (fill.holder == exit.holder &&
          (closable > numeric{} || is_bound || was_followed(fill.step->at_us, decided_us)))
        room += closable;
    }
    return room;
  }

private:
  [[nodiscard]] static std::int64_t last_request_us(const logged_order& order) {
    auto at_us = order.placed_us;
    for (const auto& step : order.steps)
      at_us = step.what == order_step::edited ? step.at_us : at_us;
    return at_us;
  }

  [[nodiscard]] bool was_followed(std::int64_t happened_us, std::int64_t by_us) const {
    const auto since_us = by_us - happened_us;
    return since_us >= followed_within_us &&
           (quiet_.quiet_for(by_us) >= std::min(by_us, since_us + recovered_within_us) ||
            quiet_.longest_quiet(happened_us, by_us) >= recovered_within_us);
  }

  const quiet_times& quiet_;
  std::span<const logged_fill> earlier_;
};

void check_exits(std::span<const logged_fill> fills, const quiet_times& quiet, std::int64_t until_us, bool has_hedges,
                 amount_findings& found) {
  for (std::size_t place = 0; place < fills.size() && fills[place].step->at_us < until_us; ++place) {
    const auto& fill = fills[place];
    if (!fill.is_exit() || (fill.holder.empty() && has_hedges))
      continue;
    ++found.teeth["exit_checked"];
    if (const auto room = exit_judge{quiet, fills.first(place)}.room_for(fill); fill.step->amount > room)
      add_first(found.violations, {"exit_beyond_holder",
                                   fill.order->label,
                                   fill.step->at_us,
                                   fmt::format("this exit has closed {}, and {} had {}", fill.step->amount.to_string(),
                                               fill.holder.empty() ? "the operator" : fill.holder, room.to_string()),
                                   {}});
  }
}

/// What the holder's stops in that market were asked for, and have not traded themselves.
numeric left_by_stops(const exchange_story& exchange, const holder_names& holders, const logged_fill& closing) {
  std::map<std::string_view, std::pair<numeric, numeric>> stops; // by intent: the most that it was for, and its fills
  for (const auto& [id, order] : exchange.orders)
    if (is_node_label(order.label) && order.instrument == closing.order->instrument &&
        order.account == closing.order->account && order.buys == closing.order->buys &&
        (order.is_stop || stops.contains(intent_of_label(order.label))) && holders.of(order.label) == closing.holder) {
      auto& [amount, filled] = stops[intent_of_label(order.label)];
      for (const auto& step : order.steps)
        amount = step.what == order_step::filled ? amount : std::max(amount, step.amount);
      filled += order.filled;
    }
  numeric left;
  for (const auto& [intent, sums] : stops)
    left += std::max(numeric{}, sums.first - sums.second);
  return left;
}

/// Until its first flatten, every order of the guard is for the rest of a stop.
void check_rests(std::span<const logged_fill> fills, const exchange_story& exchange, const testimony& told,
                 const holder_names& holders, amount_findings& found) {
  std::set<std::string_view> of_guard;
  auto until_us = std::numeric_limits<std::int64_t>::max();
  for (const auto& event : told.events) {
    if (event.what.kind == "fill_seen" && field_of(event.what, "id").starts_with("flatten-"))
      of_guard.insert(field_of(event.what, "label"));
    if (event.what.kind == "flatten_started" || event.what.kind == "loss_limit_reached")
      until_us = std::min(until_us, event.at_us - recovered_within_us); // a node can tell of it after its first fill
  }
  std::map<std::pair<std::string, bool>, numeric> closed; // by holder and side
  for (const auto& fill : fills) {
    if (fill.step->at_us >= until_us || is_closing_label(fill.order->label) || !of_guard.contains(fill.order->label))
      continue;
    ++found.teeth["stop_rest_checked"];
    const auto sum = closed[{fill.holder, fill.order->buys}] += fill.step->amount;
    if (const auto left = left_by_stops(exchange, holders, fill); sum > left)
      add_first(found.violations,
                {"request_overfilled",
                 fill.order->label,
                 fill.step->at_us,
                 fmt::format("the guard has closed {} for stops that had left {}", sum.to_string(), left.to_string()),
                 {}});
  }
}

} // namespace

amount_findings check_amounts(const exchange_story& exchange, const testimony& told, bool has_hedges) {
  amount_findings found;
  const holder_names holders{keys_named_in(told)};
  const quiet_times quiet{told.troubles, exchange.troubles};
  const auto until_us = fills_decide_until_us(exchange, told);
  for (const auto& [market, fills] : fills_of(exchange, holders)) {
    if (std::ranges::any_of(fills, &holder_names::is_unsure, &logged_fill::holder))
      continue;
    check_exits(fills, quiet, until_us, has_hedges, found);
    check_rests(fills, exchange, told, holders, found);
  }
  return found;
}

} // namespace cafnode::chaos

#include "chaos/hedges/hedge_checker.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

namespace cafnode::chaos {

namespace {

/// The product counts in integers. This has 64 bits of mantissa, so sums of a run are right to far below `tolerance`.
using real = long double;
constexpr real tolerance = 0.6e-8L;

real real_of(base::numeric value) {
  return static_cast<real>(value.units()) / base::numeric::one;
}

struct signed_fill {
  std::int64_t at_us = 0;
  real amount = 0; // in the unit of the target instrument; a sell is negative
};

std::vector<signed_fill> fills_in(const exchange_story& log, const std::string& instrument,
                                  const conf::hedge_size& size) {
  std::vector<signed_fill> all;
  for (const auto& [id, order] : log.orders)
    for (const auto& step : order.steps) {
      if (step.what != order_step::filled || order.instrument != instrument)
        continue;
      const auto price = size.price == conf::price_use::none ? 1 : real_of(step.price);
      const auto amount = real_of(step.amount) * real_of(size.times) / real_of(size.per);
      all.push_back(
          {step.at_us, (order.buys ? 1 : -1) * (size.price == conf::price_use::per ? amount / price : amount * price)});
    }
  return all;
}

real net_of(const std::vector<signed_fill>& fills) {
  real sum = 0;
  for (const auto& each : fills)
    sum += each.amount;
  return sum;
}

real gross_until(const std::vector<signed_fill>& fills, std::int64_t at_us) {
  real sum = 0;
  for (const auto& each : fills)
    sum += each.at_us <= at_us ? std::abs(each.amount) : 0;
  return sum;
}

/// Of an amount of one in the target instrument, at least: there is room for the price's moves.
real unit_value(const hedge_evidence& told) {
  const auto& rules = told.target;
  return (rules.unit_size.is_zero() ? 1 : real_of(rules.unit_size)) *
         (rules.is_inverse ? 1 : real_of(told.price) * 0.95L);
}

/// What that order passes; empty: no limit.
std::string limit_passed(const logged_order& order, const std::vector<signed_fill>& hedges,
                         const hedge_evidence& told) {
  const auto& limits = told.limits;
  real position = 0;
  for (const auto& each : hedges)
    position += each.at_us <= order.changed_us ? each.amount : 0;
  const auto is_above = [](real is, base::numeric limit) {
    return !limit.is_zero() && is > real_of(limit) + tolerance;
  };
  if (order.changed_us >= limits.until_us)
    return {};
  return is_above(real_of(order.amount), limits.amount)                     ? "amount"
         : is_above(real_of(order.amount) * unit_value(told), limits.value) ? "value"
         : is_above(std::abs(position), limits.position)                    ? "position"
                                                                            : "";
}

real least_order(const hedge_evidence& told) {
  const auto& rules = told.target;
  const auto unit = unit_value(told);
  const auto step = real_of(rules.amount_step);
  return std::max({step, real_of(rules.amount_min), std::ceil(real_of(rules.value_min) / unit / step) * step});
}

} // namespace

std::vector<violation> check_hedges(const exchange_story& first, const exchange_story& second,
                                    const hedge_evidence& told) {
  std::vector<violation> found;
  const auto blame = [&found](const std::string& rule, std::int64_t at_us, std::string why) {
    if (std::ranges::count(found, rule, &violation::rule) == 0)
      found.push_back({rule, {}, at_us, std::move(why), {}});
  };
  const auto fills = fills_in(first, told.rule.instrument, told.rule.size);
  const auto hedges = fills_in(second, told.rule.to_instrument, {});
  // What is owed is rounded to eight places, so with a lot of that size each change of side may cost one.
  const auto rounding = 2 * tolerance * static_cast<real>(fills.size());
  for (const auto& each : hedges)
    if (const auto hedged = gross_until(hedges, each.at_us), filled = gross_until(fills, each.at_us);
        hedged > filled + rounding)
      blame("hedge_too_much", each.at_us, fmt::format("{:.8f} were hedged for fills of {:.8f}", hedged, filled));
  for (const auto& [id, order] : first.orders)
    if (order.instrument != told.rule.instrument)
      blame("hedge_hedged_again", order.placed_us,
            fmt::format("nobody has asked for {} in {}", order.label, order.instrument));
  for (const auto& [id, order] : second.orders) {
    if (const auto limit = limit_passed(order, hedges, told); !limit.empty())
      blame("hedge_over_limit", order.placed_us,
            fmt::format("{} of {} passes the pool's {} limit", order.label, order.amount.to_string(), limit));
    if (told.is_size_wrong)
      blame("hedge_overvalued", order.placed_us, fmt::format("{} is for a rule with a wrong size", order.label));
  }
  if (told.balances.empty())
    blame("hedge_shown_wrong", told.rest_us, "no node shows the rule");
  const auto left = -net_of(fills) - net_of(hedges);
  const bool is_due = std::abs(left) >= least_order(told) - tolerance;
  if (is_due && !told.is_size_wrong)
    blame("hedge_left", told.rest_us, fmt::format("{:.8f} {} are not hedged", left, told.rule.to_instrument));
  for (const auto& [node, row] : told.balances) {
    if (is_due && told.is_size_wrong && row.alarm.empty())
      blame("hedge_wait_untold", told.rest_us, node + " shows no alarm for the rule");
    if (std::abs(left - real_of(row.owed)) > tolerance)
      blame("hedge_not_once", told.rest_us,
            fmt::format("fills of {:.8f} and hedges of {:.8f} leave {:.8f}, but {} owes {}", net_of(fills),
                        net_of(hedges), left, node, row.owed.to_string()));
    if (row.fills != fills.size() || std::abs(net_of(hedges) - real_of(row.hedged)) > tolerance)
      blame("hedge_shown_wrong", told.rest_us,
            fmt::format("{} shows {} fills and {} hedged, for {} and {:.8f}", node, row.fills, row.hedged.to_string(),
                        fills.size(), net_of(hedges)));
  }
  return found;
}

} // namespace cafnode::chaos

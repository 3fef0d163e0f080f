#include "actors/pool/plan/distribution.hpp"

#include <fmt/format.h>

namespace cafnode::pool {

std::vector<responder> responders(const pool_tables& tables, const lookout& seen, const pool_spec& pool,
                                  const by_name<std::uint32_t>& in_flight, std::string_view incumbent) {
  std::vector<responder> all;
  for (const auto& [name, row] : tables.connections_like(pool.name)) {
    const auto* node = row_of(seen.nodes, row.node);
    if (row.pool != pool.name || row.number > pool.count || !row.takes_orders() || node == nullptr ||
        !node->link.is_heard)
      continue;
    const auto* busy = row_of(in_flight, name);
    const auto* owner = row_of(tables.nodes, row.node);
    const std::uint64_t queue_us = owner != nullptr ? owner->said.wait_of(name) : 0;
    all.push_back(
        {name,
         std::uint64_t{row.said.latency_us} * (1 + (busy != nullptr ? *busy : 0)) + queue_us + node->link.round_trip_us,
         row.said.latency_us != 0});
  }
  // One that can send no order is asked only if all are so: its refusal then names the cause.
  const auto has_obstacle = [&tables](const responder& each) {
    return !tables.connections.at(each.connection).is_healthy();
  };
  if (!std::ranges::all_of(all, has_obstacle))
    std::erase_if(all, has_obstacle);
  const auto is_silent = [&tables](const responder& each) {
    return tables.connections.at(each.connection).said.is_silent;
  };
  if (!std::ranges::all_of(all, is_silent))
    std::erase_if(all, is_silent);
  std::ranges::stable_sort(all, {}, [incumbent](const responder& each) {
    return std::pair{!each.is_measured, each.connection == incumbent ? each.cost_us : each.cost_us * 11 / 10 + 500};
  });
  return all;
}

std::string why_first(const std::vector<responder>& ranked) {
  const auto ms = [](const responder& of) {
    return of.is_measured ? fmt::format("{:.1f} ms", static_cast<double>(of.cost_us) / 1e3) : "not measured";
  };
  if (ranked.size() == 1)
    return "the only one that takes orders now";
  return fmt::format("first responder: {}, {} {}{}", ms(ranked[0]), ranked[1].connection, ms(ranked[1]),
                     ranked[1].is_measured && ranked[1].cost_us < ranked[0].cost_us ? "; a tie, so it stays" : "");
}

std::vector<order_part> parts_of(base::numeric amount, const venues::instrument_rules& rules, std::uint32_t part_lots,
                                 const std::vector<responder>& ranked) {
  constexpr std::int64_t parts_max = 32;
  const auto step = rules.amount_step.is_zero() ? rules.amount_min : rules.amount_step;
  if (!amount.is_multiple_of(step))
    return {};
  const auto lots = amount.units() / step.units();
  const auto least = std::max<base::int128>(1, (rules.amount_min.units() + step.units() - 1) / step.units());
  const auto count = std::min<base::int128>({lots / least / part_lots, std::ssize(ranked), parts_max});
  std::vector<order_part> parts;
  for (std::int64_t each = 0; count > 1 && each < count; ++each)
    parts.push_back({ranked[parts.size()].connection,
                     base::numeric::from_units((lots / count + (each < lots % count ? 1 : 0)) * step.units())});
  return parts;
}

} // namespace cafnode::pool

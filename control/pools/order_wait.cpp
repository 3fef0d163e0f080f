#include "control/pools/order_wait.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace cafnode::control {

namespace {

/// From `owner` to the master, to a majority of the voters, and back. Only the master measures its writes to etcd.
std::int64_t commit_us(const std::string& owner, const consensus::log_status& log, const cluster::cluster_view& view) {
  std::vector<std::int64_t> trips;
  for (const auto& seat : log.seats)
    if (seat.sits.votes() && !log.etcd)
      trips.push_back(seat.is_heard ? round_trip_us(view, log.master, seat.sits.node) : INT32_MAX);
  std::ranges::sort(trips);
  const auto majority_us = trips.empty() || trips[trips.size() / 2] == INT32_MAX ? 0 : trips[trips.size() / 2];
  return round_trip_us(view, owner, log.master) + majority_us;
}

std::string milliseconds_text(std::int64_t us) {
  return fmt::format("{:.{}f} ms", static_cast<double>(us) / 1000, us < 10'000 ? 1 : 0);
}

std::string wait_text(const order_wait& wait, const std::string& node, const std::string& owner, bool waits_for_log) {
  std::vector<std::string> parts;
  if (node != owner)
    parts.push_back(fmt::format("the way to {} ({})", owner, milliseconds_text(wait.forward_us)));
  if (waits_for_log)
    parts.push_back(fmt::format("the log ({})", milliseconds_text(wait.log_us)));
  parts.push_back(fmt::format("the exchange ({})", milliseconds_text(wait.exchange_us)));
  return fmt::format("{}{}", parts.size() == 1 ? "only " : "", fmt::join(parts, ", "));
}

} // namespace

std::int64_t commits_of(conf::pool_durability durability) {
  if (durability == conf::pool_durability::global)
    return 3;
  return durability == conf::pool_durability::quorum ? 1 : 0;
}

std::int64_t round_trip_us(const cluster::cluster_view& view, const std::string& from, const std::string& to) {
  const auto measured_us = [&view](const std::string& by, const std::string& other) -> std::int64_t {
    if (const auto* row = view.find(by))
      for (const auto& each : row->about.sees)
        if (each.node == other && each.how == cluster::sight::alive)
          return each.round_trip_us;
    return 0;
  };
  return std::min(measured_us(from, to), measured_us(to, from));
}

std::optional<order_wait> order_wait_at(const std::string& node, const pool::pool_tables& tables,
                                        const pool::pool_spec& pool, const consensus::log_status& log,
                                        const cluster::cluster_view& view) {
  std::optional<order_wait> best;
  for (std::uint32_t number = 1; number <= pool.count; ++number) {
    const auto* row = pool::row_of(tables.connections, pool.connection(number));
    const auto* owner = row != nullptr ? pool::row_of(tables.nodes, row->node) : nullptr;
    if (owner == nullptr || !row->takes_orders() || !row->is_healthy())
      continue;
    const bool is_home = pool::is_direct(pool) && number == pool::home_number;
    const std::int64_t commits = is_home ? 0 : std::max<std::int64_t>(1, commits_of(pool.rules.durability));
    const auto* way = owner->reach_of(pool.exchange);
    const auto one_commit_us = commit_us(row->node, log, view);
    order_wait wait{pool.connection(number), round_trip_us(view, node, row->node), commits * one_commit_us,
                    way != nullptr ? way->round_trip_us : 0, one_commit_us};
    wait.text = wait_text(wait, node, row->node, commits != 0);
    if (is_home)
      return wait;
    if (!best || wait.total_us() < best->total_us())
      best = std::move(wait);
  }
  return best;
}

} // namespace cafnode::control

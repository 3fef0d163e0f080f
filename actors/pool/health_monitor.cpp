#include "actors/pool/health_monitor.hpp"

#include "actors/pool/tenancy.hpp"
#include "runtime/cluster/cluster_board.hpp"
#include "runtime/cluster/master/cluster_log.hpp"

#include <algorithm>

namespace cafnode::pool {

namespace {

constexpr std::chrono::seconds measure_every{1};
constexpr double errors_smoothed_over_s = 30;

/// Each dial but the first follows a failure.
std::uint64_t errors_of(const session::connection_counters& counters) {
  return counters.protocol_faults + counters.heartbeats_missed + std::max<std::uint64_t>(counters.opens, 1) - 1;
}

} // namespace

health_monitor::~health_monitor() {
  at_.inputs.log->avoid_mastership(false);
}

/// An empty exchange stands for any.
bool health_monitor::is_watched(std::string_view exchange) const {
  return std::ranges::any_of(at_.offers, [exchange](const pool_offer& each) {
    return each.spec.rules.predict != conf::pool_predict::off && (exchange.empty() || each.spec.exchange == exchange);
  });
}

void health_monitor::tick(const std::vector<reach>& reaches) {
  if (at_.now() < due_)
    return;
  due_ = std::max(due_, at_.now() - measure_every / 2) + measure_every;
  std::vector<measurement> measured;
  measure_host(measured);
  measure_errors(measured);
  for (const auto& each : reaches)
    measured.push_back({trend_kind::latency, each.exchange, each.round_trip_us});
  std::erase_if(measured, [this](const measurement& each) { return !is_watched(each.exchange); });
  trends_.add(measured, at_.now());
  at_.inputs.log->avoid_mastership(at_.picture.seen.evacuations.avoids(at_.inputs.node, {}));
}

/// A zero means that there is no such measurement here.
void health_monitor::measure_host(std::vector<measurement>& into) const {
  const auto add = [&into](trend_kind kind, std::int64_t value) {
    if (value > 0)
      into.push_back({kind, {}, static_cast<std::uint32_t>(std::min<std::int64_t>(value, UINT32_MAX))});
  };
  const auto view = at_.inputs.nodes->latest();
  if (const auto* own = view->find(at_.inputs.node)) {
    add(trend_kind::memory, own->about.health.memory_permille);
    add(trend_kind::disk, own->about.health.disk_permille);
    add(trend_kind::lateness, own->about.health.lateness_us);
  }
  add(trend_kind::sync_time, at_.inputs.master->latest().write_took / std::chrono::microseconds{1});
}

void health_monitor::measure_errors(std::vector<measurement>& into) {
  struct tally {
    double errors = 0;
    double sessions = 0;
  };

  by_name<tally> by_exchange;
  const auto counts_before = std::exchange(error_counts_, {});
  for (const auto& [exchange, record] : sessions_.records()) {
    const auto count = error_counts_[record->name()] = errors_of(record->counters);
    const auto* before = row_of(counts_before, record->name());
    auto& sum = by_exchange[exchange];
    sum.errors += before != nullptr && *before < count ? static_cast<double>(count - *before) : 0;
    ++sum.sessions;
  }
  std::erase_if(error_rates_, [&by_exchange](const auto& each) { return !by_exchange.contains(each.first); });
  for (const auto& [exchange, sum] : by_exchange) {
    auto& rate = error_rates_[exchange];
    rate += (3'600 * sum.errors / sum.sessions - rate) / errors_smoothed_over_s;
    into.push_back({trend_kind::errors, exchange, static_cast<std::uint32_t>(std::min(rate, 1e9))});
  }
}

node_outlook health_monitor::outlook() const {
  node_outlook made{trends_.forecasts()};
  for (const auto& each : at_.offers)
    if (each.spec.rules.predict == conf::pool_predict::act)
      made.acts_for.push_back(each.spec.name);
  return made;
}

} // namespace cafnode::pool

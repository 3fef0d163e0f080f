#include "control/dashboard/node_meter.hpp"

#include "actors/orders/order_records.hpp"
#include "actors/pool/pool_inputs.hpp"
#include "control/dashboard/dashboard_model.hpp"
#include "control/egress/egress_json.hpp"
#include "control/egress/egress_summary.hpp"
#include "control/orders/order_holders.hpp"
#include "control/pools/pool_orders.hpp"
#include "control/view_json.hpp"
#include "runtime/cluster/cluster_board.hpp"

#include <algorithm>
#include <utility>

namespace cafnode::control {

namespace {

constexpr std::size_t fills_per_count = 10'000;

cluster::health own_health(const node_views& views, const dashboard_inputs& inputs) {
  if (!views.cluster)
    return inputs.measure ? inputs.measure() : cluster::health{};
  const auto members = views.cluster->latest();
  const auto* own = members->find(views.facts.name);
  return own != nullptr ? own->about.health : cluster::health{};
}

/// Of the fills after `last`, those since the node's start that `is_ours` accepts.
template<class Predicate>
std::uint64_t new_fills(const orders::order_records* records, std::uint64_t& last, base::wall_time started,
                        Predicate is_ours) {
  if (records == nullptr)
    return 0;
  const auto fills = records->fills_after(last, fills_per_count);
  if (!fills.empty())
    last = fills.back().number;
  return static_cast<std::uint64_t>(std::ranges::count_if(fills, [&](const orders::told_fill& each) {
    return each.what.at_ms >= base::to_unix_ms(started) && is_ours(each);
  }));
}

std::optional<std::uint64_t> unless_zero(std::uint64_t value) {
  return value == 0 ? std::nullopt : std::optional{value};
}

} // namespace

void node_meter::count_connections() {
  auto departed = std::exchange(counted_, {});
  std::map<std::string, totals> added; // by exchange
  const auto read = [&added](const session::connection_record& record, const totals& before) {
    const auto& counters = record.counters;
    const totals now{counters.orders_sent.load(), counters.round_trip.count(), counters.round_trip.sum_us()};
    auto& sum = added[record.exchange()];
    sum.orders_sent += now.orders_sent - before.orders_sent;
    sum.trips += now.trips - before.trips;
    sum.trips_us += now.trips_us - before.trips_us;
    return now;
  };
  auto exchanges_before = std::exchange(exchanges_, {});
  own_open_ = own_in_doubt_ = 0;
  for (const auto& record : views_.board->all()) {
    const auto known = departed.extract(record);
    counted_.emplace(record, read(*record, known ? known.mapped() : totals{}));
    const auto view = record->view();
    auto& exchange = exchanges_[view.exchange];
    ++exchange.connections;
    exchange.live += view.phase == session::phase::live ? 1 : 0;
    if (!view.path.starts_with(pool::sessions_path)) {
      own_open_ += record->counters.orders_open.load();
      own_in_doubt_ += record->counters.orders_in_doubt.load();
    }
  }
  for (const auto& [record, before] : departed)
    read(*record, before);
  for (const auto& [name, sum] : added)
    orders_sent_ += sum.orders_sent;
  for (auto& [name, exchange] : exchanges_)
    if (const auto& sum = added[name]; exchange.live != 0)
      exchange.round_trip_us =
          sum.trips != 0 && sum.trips_us != 0 ? sum.trips_us / sum.trips : exchanges_before[name].round_trip_us;
}

/// Every node has the fills of a pool. One counts where its connection runs.
void node_meter::count_fills() {
  const auto started = views_.facts.started.wall;
  fills_ += new_fills(views_.records.get(), last_own_fill_, started, [](const orders::told_fill&) { return true; });
  fills_ += new_fills(pool_records(views_).get(), last_pool_fill_, started, [this](const orders::told_fill& fill) {
    const auto ledger = std::string_view{fill.ledger}.substr(0, fill.ledger.find('#'));
    return views_.board->find(ledger.substr(ledger.rfind('/') + 1)) != nullptr;
  });
}

void node_meter::take_sample() {
  alarms_.collect(*views_.events, views_.clock->now().steady);
  count_connections();
  count_fills();
  const auto health = own_health(views_, inputs_);
  sample now{
      base::to_unix_ms(views_.clock->now().wall), health.cpu_permille, health.memory_permille, 0, 0, orders_sent_};
  for (const auto& [name, exchange] : exchanges_) {
    now.live += exchange.live;
    now.round_trip_us = std::max(now.round_trip_us, exchange.round_trip_us);
  }
  samples_.push_back(now);
  if (samples_.size() > samples_max)
    samples_.pop_front();
}

std::string node_meter::summary_json() {
  alarms_.collect(*views_.events, views_.clock->now().steady);
  count_connections();
  count_fills();
  const auto sites = inputs_.sites.current();
  const auto latest = samples_.empty() ? sample{} : samples_.back();
  json_writer out;
  out.open_object().field("name", views_.facts.name).field("started", views_.facts.started.wall);
  out.key("location").raw(location_json(sites.node));
  out.field("chaos_allowed", views_.chaos != nullptr);
  out.field("cpu_permille", latest.cpu_permille).field("memory_permille", latest.memory_permille);
  write_verdict(out, views_);
  alarms_.write(out);
  out.key("orders")
      .open_object()
      .field("sent", orders_sent_)
      .field("fills", fills_)
      .field("deserted", deserted_orders(views_));
  out.field("own_open", own_open_).field("own_in_doubt", own_in_doubt_).close_object();
  const auto egress = view_of(views_.egress.get());
  write_egress_counts(out, egress);
  out.key("exchanges").open_array();
  for (const auto& site : sites.exchanges) {
    const auto found = exchanges_.find(site.name);
    const auto figures = found != exchanges_.end() ? found->second : exchange_figures{};
    out.open_object().field("name", site.name).field("venue", site.venue);
    out.key("location").raw(location_json(site.location));
    out.field("connections", figures.connections).field("live", figures.live);
    write_egress_counts(out, egress, site.name);
    out.field("round_trip_us", unless_zero(figures.round_trip_us)).close_object();
  }
  return std::move(out.close_array().close_object()).take();
}

std::string node_meter::history_json() const {
  json_writer out;
  const auto column = [&](std::string_view name, auto sample::*field) {
    out.key(name).open_array();
    for (const auto& each : samples_)
      out.value(each.*field);
    out.close_array();
  };
  out.open_object();
  column("at_ms", &sample::at_ms);
  column("cpu_permille", &sample::cpu_permille);
  column("memory_permille", &sample::memory_permille);
  column("live", &sample::live);
  column("round_trip_us", &sample::round_trip_us);
  column("orders_sent", &sample::orders_sent);
  return std::move(out.close_object()).take();
}

} // namespace cafnode::control

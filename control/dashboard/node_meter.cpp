#include "control/dashboard/node_meter.hpp"

#include "actors/orders/order_records.hpp"
#include "actors/pool/pool_inputs.hpp"
#include "control/dashboard/dashboard_model.hpp"
#include "control/egress/egress_json.hpp"
#include "control/egress/egress_summary.hpp"
#include "control/orders/order_holders.hpp"
#include "control/pools/pool_orders.hpp"
#include "control/telemetry/board_metrics.hpp"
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

/// Of the fills after `last`, those since the node's start.
std::vector<orders::told_fill> new_fills(const orders::order_records* records, std::uint64_t& last,
                                         base::wall_time started) {
  if (records == nullptr)
    return {};
  auto fills = records->fills_after(last, fills_per_count);
  if (!fills.empty())
    last = fills.back().number;
  std::erase_if(fills, [started](const auto& each) { return each.what.at_ms < base::to_unix_ms(started); });
  return fills;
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
    const totals now{counters.orders_sent.load(), counters.round_trip.count(), counters.round_trip.sum_us(),
                     counters.order_round_trip.count(), counters.order_round_trip.sum_us()};
    auto& sum = added[record.exchange()];
    sum.orders_sent += now.orders_sent - before.orders_sent;
    sum.trips += now.trips - before.trips;
    sum.trips_us += now.trips_us - before.trips_us;
    sum.answers += now.answers - before.answers;
    sum.answers_us += now.answers_us - before.answers_us;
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
  for (auto& [name, exchange] : exchanges_) {
    const auto& sum = added[name];
    const auto& before = exchanges_before[name];
    exchange.answers = before.answers + sum.answers;
    exchange.answers_us = before.answers_us + sum.answers_us;
    if (exchange.live != 0)
      exchange.round_trip_us = sum.trips != 0 && sum.trips_us != 0 ? sum.trips_us / sum.trips : before.round_trip_us;
  }
}

/// Every node has the fills of a pool. One counts where its connection runs.
void node_meter::count_fills() {
  const auto started = views_.facts.started.wall;
  own_fills_ += new_fills(views_.records.get(), last_own_fill_, started).size();
  for (const auto& fill : new_fills(pool_records(views_).get(), last_pool_fill_, started)) {
    const auto ledger = std::string_view{fill.ledger}.substr(0, fill.ledger.find('#'));
    ++pool_fills_;
    pool_fills_here_ += views_.board->find(ledger.substr(ledger.rfind('/') + 1)) != nullptr ? 1U : 0U;
  }
}

void node_meter::take_sample() {
  alarms_.collect(*views_.events, views_.clock->now().steady);
  count_connections();
  count_fills();
  const auto health = own_health(views_, inputs_);
  sample now{
      base::to_unix_ms(views_.clock->now().wall), health.cpu_permille, health.memory_permille, 0, 0, orders_sent_};
  for (auto& [name, exchange] : exchanges_) {
    now.live += exchange.live;
    now.round_trip_us = std::max(now.round_trip_us, exchange.round_trip_us);
    exchange.budget_permille = budget_used_permille(*views_.board, name, views_.clock->now().steady);
    now.exchanges.emplace(name, exchange);
    exchange.answers = exchange.answers_us = 0;
  }
  for (const auto& [reason, counter] : inputs_.refusals)
    if (const auto total = counter->value(); total != refusals_[reason])
      now.refusals.emplace(reason, total - std::exchange(refusals_[reason], total));
  samples_.push_back(std::move(now));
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
      .field("fills", own_fills_ + pool_fills_here_)
      .field("own_fills", own_fills_)
      .field("pool_fills", pool_fills_)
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

void node_meter::write_exchange_history(json_writer& out) const {
  out.key("exchanges").open_array();
  for (const auto& site : inputs_.sites.current().exchanges) {
    const auto column = [&](std::string_view name, auto exchange_figures::*field) {
      out.key(name).open_array();
      for (const auto& each : samples_) {
        const auto found = each.exchanges.find(site.name);
        out.value(found != each.exchanges.end() ? found->second.*field : 0);
      }
      out.close_array();
    };
    out.open_object().field("name", site.name);
    column("round_trip_us", &exchange_figures::round_trip_us);
    column("answers", &exchange_figures::answers);
    column("answers_us", &exchange_figures::answers_us);
    column("budget_permille", &exchange_figures::budget_permille);
    out.close_object();
  }
  out.close_array();
}

void node_meter::write_refusal_history(json_writer& out) const {
  out.key("refusals").open_array();
  for (const auto& each : samples_)
    for (const auto& [reason, count] : each.refusals)
      out.open_object().field("at_ms", each.at_ms).field("reason", reason).field("count", count).close_object();
  out.close_array();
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
  write_exchange_history(out);
  write_refusal_history(out);
  out.key("day_profit").open_array();
  for (const auto& each : inputs_.day_profit.points())
    out.open_object()
        .field("at_ms", each.at_ms)
        .field("profit", each.profit)
        .field("currency", each.currency)
        .close_object();
  out.close_array();
  return std::move(out.close_object()).take();
}

} // namespace cafnode::control

#include "control/dashboard/node_meter.hpp"

#include "actors/orders/order_records.hpp"
#include "actors/pool/pool_inputs.hpp"
#include "control/dashboard/dashboard_model.hpp"
#include "control/egress/egress_json.hpp"
#include "control/egress/egress_summary.hpp"
#include "control/generated/dashboard.hpp"
#include "control/generated/node.hpp"
#include "control/orders/order_holders.hpp"
#include "control/pools/pool_orders.hpp"
#include "control/telemetry/board_metrics.hpp"
#include "control/view_json.hpp"
#include "history/service.hpp"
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

std::vector<profit_curve::point> recorded_profit(const node_views& views) {
  std::vector<profit_curve::point> points;
  if (!views.history)
    return points;
  const auto summary = views.history->summarized();
  for (const auto& point : summary->points) {
    const auto profit = base::numeric::parse(point.profit.value_or(""));
    points.push_back({point.at_ms, profit ? std::optional{profit.value()} : std::nullopt, point.currency});
  }
  return points;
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
  count_connections();
  count_fills();
  const auto sites = inputs_.sites.current();
  const auto latest = samples_.empty() ? sample{} : samples_.back();
  const auto egress = view_of(views_.egress.get());
  const auto exchange = [&](const auto& site) {
    const auto found = exchanges_.find(site.name);
    const auto figures = found != exchanges_.end() ? found->second : exchange_figures{};
    return api::node_summary_exchange{.name = site.name,
                                      .venue = site.venue,
                                      .location = api::if_any(site.location, describe_place),
                                      .connections = figures.connections,
                                      .live = figures.live,
                                      .egress = describe_link_proxies(egress, site.name),
                                      .round_trip_us = api::unless_zero(figures.round_trip_us)};
  };
  const auto verdict = verdict_of(views_);
  const api::node_summary_orders counts{.sent = orders_sent_,
                                        .fills = own_fills_ + pool_fills_here_,
                                        .own_fills = own_fills_,
                                        .pool_fills = pool_fills_,
                                        .deserted = deserted_orders(views_),
                                        .own_open = own_open_,
                                        .own_in_doubt = own_in_doubt_};
  return api::to_json(
      api::node_summary{.name = views_.facts.name,
                        .started = views_.facts.started.wall,
                        .location = api::if_any(sites.node, describe_place),
                        .chaos_allowed = views_.chaos != nullptr,
                        .cpu_permille = latest.cpu_permille,
                        .memory_permille = latest.memory_permille,
                        .state = to_string(verdict.health),
                        .why = verdict.why,
                        .alarm = views_.alarms->tally(alarm_tally::level::alarm, *views_.events).describe(),
                        .orders = counts,
                        .egress = describe_proxy_counts(egress),
                        .exchanges = api::list_of(sites.exchanges, exchange)});
}

api::exchange_history node_meter::history_of(const std::string& exchange) const {
  const auto column = [&](auto exchange_figures::*field) {
    api::list<api::integer> values;
    for (const auto& each : samples_) {
      const auto found = each.exchanges.find(exchange);
      values.add(found != each.exchanges.end() ? found->second.*field : 0);
    }
    return values;
  };
  return {.name = exchange,
          .round_trip_us = column(&exchange_figures::round_trip_us),
          .answers = column(&exchange_figures::answers),
          .answers_us = column(&exchange_figures::answers_us),
          .budget_permille = column(&exchange_figures::budget_permille)};
}

std::string node_meter::history_json() const {
  const auto column = [this](auto sample::*field) {
    api::list<api::integer> values;
    for (const auto& each : samples_)
      values.add(each.*field);
    return values;
  };
  api::list<api::refusal_sample> refusals;
  for (const auto& each : samples_)
    for (const auto& [reason, count] : each.refusals)
      refusals.add(api::refusal_sample{.at_ms = each.at_ms, .reason = reason, .count = count});
  const auto exchange = [this](const auto& site) { return history_of(site.name); };
  const auto day_profit = inputs_.day_profit.joined_with(recorded_profit(views_));
  const auto point = [](const auto& each) {
    return api::profit_sample{.at_ms = each.at_ms, .profit = each.profit, .currency = each.currency};
  };
  return api::to_json(api::history{.at_ms = column(&sample::at_ms),
                                   .cpu_permille = column(&sample::cpu_permille),
                                   .memory_permille = column(&sample::memory_permille),
                                   .live = column(&sample::live),
                                   .round_trip_us = column(&sample::round_trip_us),
                                   .orders_sent = column(&sample::orders_sent),
                                   .exchanges = api::list_of(inputs_.sites.current().exchanges, exchange),
                                   .refusals = refusals,
                                   .day_profit = api::list_of(day_profit.points(), point)});
}

} // namespace cafnode::control

#include "control/cluster/cluster_metrics.hpp"

#include "control/cluster/role_event.hpp"
#include "runtime/observe/metric_names.hpp"

#include <algorithm>

namespace cafnode::control {

namespace {

namespace metric = observe::metric;

constexpr double micro = 1e-6, milli = 1e-3;

template<class Figure>
void put_figure(observe::registry& to, const observe::metric_spec& spec, const observe::label_values& labels,
                Figure figure, double unit = 1) {
  to.add_reading(spec, labels, [value = static_cast<double>(figure) * unit] { return value; });
}

void put_health(observe::registry& to, const std::string& node, const cluster::health& how) {
  put_figure(to, metric::member_cpu, {node}, how.cpu_permille, milli);
  put_figure(to, metric::member_memory, {node}, how.memory_permille, milli);
  put_figure(to, metric::member_disk, {node}, how.disk_permille, milli);
  put_figure(to, metric::member_connections, {node, "total"}, how.connections);
  put_figure(to, metric::member_connections, {node, "live"}, how.live);
  put_figure(to, metric::member_connections, {node, "failed"}, how.failed);
  put_figure(to, metric::member_answer, {node, "mean"}, how.answer_mean_us, micro);
  put_figure(to, metric::member_answer, {node, "p99"}, how.answer_p99_us, micro);
  put_figure(to, metric::member_lateness, {node}, how.lateness_us, micro);
  if (how.clock_error_us)
    put_figure(to, metric::member_clock_error, {node}, *how.clock_error_us, micro);
  for (const auto& each : how.exchanges)
    put_figure(to, metric::member_exchange_latency, {node, each.exchange}, each.round_trip_us, micro);
}

} // namespace

void renew_cluster_metrics(observe::registry& to, const cluster::cluster_board& board) {
  to.forget_readings({&metric::member_cpu, &metric::member_memory, &metric::member_disk, &metric::member_connections,
                      &metric::member_answer, &metric::member_lateness, &metric::member_clock_error,
                      &metric::member_exchange_latency, &metric::link_latency, &metric::link_detection});
  const auto view = board.latest();
  for (std::size_t state = 0; state < cluster::state_words.size(); ++state)
    put_figure(to, metric::cluster_nodes, {std::string{cluster::state_words[state]}},
               std::ranges::count(view->rows, static_cast<cluster::member_state>(state), &cluster::member_row::state));
  for (const auto& row : view->rows)
    if (cluster::is_heard(row.state)) // what the others said last is old
      put_health(to, row.about.node, row.about.health);
  for (const auto& each : view->links) {
    put_figure(to, metric::link_latency, {each.node}, each.round_trip_us, micro);
    put_figure(to, metric::link_detection, {each.node}, each.detection_us, micro);
  }
  put_figure(to, metric::false_alarms, {}, view->beats.alarms.count);
  put_figure(to, metric::false_alarm_time, {}, view->beats.alarms.total_us, micro);
  put_figure(to, metric::cluster_refused, {"datagram"}, view->beats.refused);
  put_figure(to, metric::cluster_refused, {"unknown_parcel"}, view->unknown_parcels);
  put_figure(to, metric::cluster_refused, {"too_long"}, view->too_long);
  put_figure(to, metric::cluster_insecure, {}, board.is_insecure());
}

void renew_master_metrics(observe::registry& to, const cluster::master_board& board) {
  const auto log = board.latest();
  for (const auto each : consensus::role_words)
    put_figure(to, metric::node_role, {std::string{each}}, each == word_of(log.role));
  put_figure(to, metric::master_known, {}, !log.master.empty());
  put_figure(to, metric::master_epoch, {}, log.term);
  put_figure(to, metric::master_takeovers, {}, board.takeovers.load());
  put_figure(to, metric::master_lapses, {}, board.lapses.load());
  if (log.role == consensus::node_role::master)
    for (const auto& [name, us] : steps_of(log.won->steps))
      put_figure(to, metric::master_step, {std::string{name}}, us, micro);
  put_figure(to, metric::log_index, {"last"}, log.last.index);
  put_figure(to, metric::log_index, {"durable"}, log.durable);
  put_figure(to, metric::log_index, {"commit"}, log.commit);
  put_figure(to, metric::log_write, {}, std::chrono::duration<double>{log.write_took}.count());
  put_figure(to, metric::cluster_refused, {"log_packet"}, board.dropped.load());
}

} // namespace cafnode::control

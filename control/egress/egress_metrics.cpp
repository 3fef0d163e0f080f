#include "control/egress/egress_metrics.hpp"

#include "control/egress/egress_summary.hpp"
#include "runtime/observe/metric_names.hpp"

#include <array>

namespace cafnode::control {

namespace {

/// Writes series that have their first labels in common.
class series_writer {
public:
  series_writer(observe::registry& metrics, observe::label_values labels)
      : metrics_{metrics}, labels_{std::move(labels)} {}

  void put(const observe::metric_spec& spec, double value, std::string_view last_label = {}) const {
    auto labels = labels_;
    if (!last_label.empty())
      labels.emplace_back(last_label);
    metrics_.add_reading(spec, labels, [value] { return value; });
  }

private:
  observe::registry& metrics_;
  observe::label_values labels_;
};

void put_proxy_series(observe::registry& metrics, const egress::route_view& route) {
  namespace metric = observe::metric;
  const series_writer series{metrics, {route.exchange, route.group, route.id}};
  series.put(metric::proxy_state, 1, to_string(route.state));
  series.put(metric::proxy_score, route.score.total / 1e3, "total");
  series.put(metric::proxy_score, route.score.latency / 1e3, "latency");
  series.put(metric::proxy_score, route.score.success / 1e3, "success");
  series.put(metric::proxy_score, route.score.budget / 1e3, "budget");
  if (route.latency_us != 0)
    series.put(metric::proxy_latency, route.latency_us / 1e6);
  series.put(metric::proxy_success, route.success_permille / 1e3);
  series.put(metric::proxy_budget, route.budget_used_permille / 1e3);
  series.put(metric::proxy_sockets, route.sockets);
  series.put(metric::proxy_active, route.connections.empty() ? 0 : 1);
  series.put(metric::proxy_requests, static_cast<double>(route.requests));
  series.put(metric::proxy_failures, static_cast<double>(route.failures));
  series.put(metric::proxy_checks, static_cast<double>(route.checks));
}

void put_group_series(observe::registry& metrics, const egress::egress_view& view, const egress::group_view& group) {
  namespace metric = observe::metric;
  std::array<double, egress::proxy_state_names.size()> in_state{};
  double on_primaries = 0, on_backups = 0, logins_refused = 0;
  for (const auto& route : view.routes)
    if (route.group == group.name && route.exchange == group.exchange) {
      ++in_state.at(static_cast<std::size_t>(route.state));
      (route.role == conf::proxy_role::backup ? on_backups : on_primaries) +=
          static_cast<double>(route.connections.size());
      logins_refused += route.logins_refused.empty() ? 0 : 1;
    }
  const series_writer series{metrics, {group.exchange, group.name}};
  for (std::size_t state = 0; state < in_state.size(); ++state)
    series.put(metric::egress_proxies, in_state.at(state), egress::proxy_state_names.at(state));
  series.put(metric::egress_connections, on_primaries, "primary");
  series.put(metric::egress_connections, on_backups, "backup");
  series.put(metric::egress_waiting, group.waiting);
  series.put(metric::egress_serving, group.trouble.empty() ? 1 : 0);
  series.put(metric::egress_logins_refused, logins_refused);
  series.put(metric::egress_rotations, static_cast<double>(group.rotations));
}

} // namespace

void renew_egress_metrics(observe::registry& metrics, const egress::egress_view& view) {
  namespace metric = observe::metric;
  metrics.forget_readings(metric::of_egress());
  for (const auto* route : notable_routes(view, proxies_in_metrics_max))
    if (!route->exchange.empty())
      put_proxy_series(metrics, *route);
  const series_writer series{metrics, {}};
  for (const auto& group : view.groups) {
    if (!group.exchange.empty())
      put_group_series(metrics, view, group);
    series.put(metric::egress_list_failing, group.list_trouble.empty() ? 0 : 1, group.name);
  }
  if (!view.file.empty())
    series.put(metric::egress_file_failing, view.file_trouble.empty() ? 0 : 1);
}

void add_egress_metrics(observe::registry& metrics, std::shared_ptr<const egress::board> board) {
  metrics.before_render([&metrics, board = std::move(board)] { renew_egress_metrics(metrics, view_of(board.get())); });
}

} // namespace cafnode::control

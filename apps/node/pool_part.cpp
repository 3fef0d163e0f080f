#include "apps/node/pool_part.hpp"

#include "actors/pool/pool_inputs.hpp"
#include "actors/pool/state/pool_news.hpp"
#include "actors/session/io_seats.hpp"
#include "apps/node/alert_sink.hpp"
#include "apps/node/cluster_settings.hpp"
#include "runtime/base/resource_limits.hpp"
#include "runtime/cluster/master/lease_clock.hpp"
#include "runtime/cluster/members/life_id.hpp"
#include "runtime/observe/log.hpp"

namespace cafnode::node {

namespace {

const observe::channel pool_log{"pool"};

void log_news(const observe::event& happened) {
  namespace kind = pool::happened;
  const auto level =
      kind::needs_person(happened.kind) || happened.kind == kind::replacement_failed ? observe::level::error
      : happened.kind == kind::degraded || happened.kind == kind::lost || happened.kind == kind::forecast_raised
          ? observe::level::warn
          : observe::level::info;
  auto fields = happened.fields;
  fields.insert(fields.begin(), {observe::kv("subject", happened.subject), observe::kv("cause", happened.cause)});
  pool_log.write(level, happened.kind, fields);
}

} // namespace

base::result<supervision::child_spec, std::string> pools_of(const cluster_inputs& inputs, process::home& where,
                                                            cluster::cluster_log& log, alert_sink& alerts) {
  const auto& config = *inputs.config;
  const auto& sight = *inputs.sight;
  auto offers = pool::offers_of(config);
  if (!offers)
    return base::failure{offers.fault()};
  static const cluster::lease_clock of_machine;
  const auto address = describe(config, {}, 0).address;
  return pool::pools_child(where,
                           {config.name,
                            config.region,
                            address.substr(0, address.rfind(':')),
                            base::usable_cores(),
                            cluster::draw_life_id(),
                            std::move(offers).value(),
                            {session::seats_on(inputs.host->engine()),
                             &inputs.host->clock(),
                             sight.board,
                             sight.told,
                             sight.told,
                             0,
                             {},
                             {nullptr, config.cluster.order_way},
                             sight.risk,
                             sight.egress},
                            &of_machine,
                            &log,
                            inputs.board,
                            inputs.master,
                            sight.pools,
                            [told = sight.told, &alerts, name = config.name](observe::event happened, bool is_alert) {
                              log_news(happened);
                              told->publish_beside_log(happened);
                              happened.fields.push_back(observe::kv("told_by", name));
                              if (is_alert)
                                alerts.raise(happened);
                            }});
}

} // namespace cafnode::node

#include "runtime/cluster/node_ports.hpp"

#include "runtime/cluster/beats/beat_thread.hpp"
#include "runtime/cluster/links/actor_link.hpp"
#include "runtime/cluster/links/tcp_desk.hpp"
#include "runtime/observe/log.hpp"

namespace cafnode::cluster {

node_ports::node_ports(host::actor_host& host)
    : host_{host}, actors_{host.engine().trading_thread()}, streams_{host.system(), host.clock(), "streams"} {
  streams_.use_escape_hook([](std::string_view text) {
    static const observe::channel told{"cluster"};
    told.error("an exception left a callback of a link", {observe::kv("err", text)});
  });
  streams_.start();
  run_actor_links(host_.system(), &actors_);
}

node_ports::~node_ports() {
  streams_.stop();
  actors_.stop();
  run_actor_links(host_.system(), nullptr);
}

base::result<std::unique_ptr<node_ports>, std::string> node_ports::open(host::actor_host& host,
                                                                        const port_options& options) {
  constexpr const char* advice = "; --cluster-port and --cluster-address say where other nodes reach this node";
  std::unique_ptr<node_ports> made{new node_ports{host}};
  made->log_ = options.log;
  auto beats = make_beat_thread({options.address,
                                 options.port,
                                 options.life_id,
                                 news_to_agent(host.system(), options.log.get()),
                                 {},
                                 options.heartbeat_interval});
  if (!beats)
    return base::failure{beats.fault() + advice};
  const auto usual_timeout = options.heartbeat_interval * static_cast<std::int64_t>(silence::beats_missed);
  beats.value()->wait_at_least(options.heartbeat_timeout.count() != 0 ? options.heartbeat_timeout : usual_timeout);
  made->beats_ = std::move(beats).value();
  auto desk = make_tcp_desk(
      {options.address, options.port, options.tls, &host.clock(), &made->actors_.context(), &made->streams_.context()},
      calls_to_agent(host.system()));
  if (!desk)
    return base::failure{desk.fault() + advice};
  made->desk_ = std::move(desk).value();
  return made;
}

} // namespace cafnode::cluster

#include "runtime/cluster/links/actor_link.hpp"

#include "runtime/cluster/links/line_scribe.hpp"
#include "runtime/cluster/links/parcel.hpp"

#include <caf/io/basp_broker.hpp>
#include <caf/io/middleman.hpp>
#include <caf/message_handler.hpp>

#include <cstring>
#include <set>
#include <utility>

namespace cafnode::cluster {

namespace {

constexpr std::chrono::seconds patience{3};

caf::actor broker_of(caf::actor_system& system) {
  return system.middleman().named_broker<caf::io::basp_broker>(caf::atom("BASP"));
}

broker_loop& loop_of(caf::actor_system& system) {
  return static_cast<broker_loop&>(system.middleman().backend());
}

class homed_middleman final : public caf::io::middleman {
public:
  homed_middleman(caf::actor_system& system, std::uint64_t id) : middleman{system}, loop_{&system}, id_{id} {
    loop_.thread_id({}); // no thread is the loop's: all takes its turn
  }

  caf::io::network::multiplexer& backend() override { return loop_; }

  /// This is where CAF's own middleman names the node, as a friend of the system; no actor is there yet.
  void init(caf::actor_system_config&) override {
    caf::node_id::default_data::host_id_type host{};
    std::memcpy(host.data(), &id_, sizeof id_);
    const_cast<caf::node_id&>(system().node()) = caf::make_node_id(1, host);
  }

private:
  broker_loop loop_;
  std::uint64_t id_;
};

} // namespace

void prepare_actor_links(process::system_config& config, std::uint64_t drawn_id) {
  config.module_factories.emplace_back([drawn_id](caf::actor_system& system) {
    return new homed_middleman{system, drawn_id};
  });
  config.set("middleman.workers", std::size_t{0}); // a remote ask takes a third of the time
  config.set("middleman.manual-multiplexing", true);
  config.set("middleman.attach-utility-actors", true);
  config.set("middleman.heartbeat-interval", caf::timespan{0}); // the agent judges links, by its own turns
  config.add_message_types<caf::id_block::cafnode_cluster>();
}

void run_actor_links(caf::actor_system& system, process::home* where) {
  loop_of(system).move_to(where);
}

std::uint64_t messages_too_long(caf::actor_system& system) {
  return loop_of(system).too_long;
}

void offer_agent(caf::actor_system& system, std::shared_ptr<line> over, const caf::actor& agent) {
  caf::anon_send(broker_of(system), caf::publish_atom::value, make_line_scribe(loop_of(system), std::move(over)),
                 agent_port, caf::actor_cast<caf::strong_actor_ptr>(agent), std::set<std::string>{});
}

void fetch_agent(process::process_base& self, const std::shared_ptr<line>& over, fetched done) {
  auto question =
      caf::make_message(caf::connect_atom::value, make_line_scribe(loop_of(self.system()), over), agent_port);
  const auto said = std::make_shared<fetched>(std::move(done));
  caf::message_handler on_agent{
      [said](const caf::node_id&, const caf::strong_actor_ptr& agent, const std::set<std::string>&) {
        (*said)(caf::actor_cast<caf::actor>(agent), {});
      }};
  self.ask_message(
      caf::actor_cast<caf::strong_actor_ptr>(broker_of(self.system())), patience, std::move(question),
      [on_agent](caf::type_erased_tuple& reply) mutable { return static_cast<bool>(on_agent(reply)); },
      [said, over](const caf::error& reason) {
        over->cut();
        (*said)(nullptr,
                "the nodes are linked, but their actor systems could not connect: " + process::text_of(reason));
      });
}

} // namespace cafnode::cluster

#include "runtime/cluster/links/actor_link.hpp"

#include "runtime/cluster/parcel.hpp"

#include <caf/io/basp_broker.hpp>
#include <caf/io/middleman.hpp>
#include <caf/message_handler.hpp>

#include <set>
#include <utility>

namespace cafnode::cluster {

namespace {

constexpr std::chrono::seconds patience{3};

caf::actor broker_of(caf::actor_system& system) {
  return system.middleman().named_broker<caf::io::basp_broker>(caf::atom("BASP"));
}

} // namespace

void prepare_actor_links(process::system_config& config) {
  config.load<caf::io::middleman>();
  config.set("middleman.workers", std::size_t{0}); // a remote ask takes a third of the time
  config.add_message_types<caf::id_block::cafnode_cluster>();
}

void offer_agent(caf::actor_system& system, actor_wire& wire, const caf::actor& agent) {
  caf::anon_send(broker_of(system), caf::publish_atom::value, wire.hand_over(system), agent_port,
                 caf::actor_cast<caf::strong_actor_ptr>(agent), std::set<std::string>{});
}

void fetch_agent(process::process_base& self, const std::shared_ptr<actor_wire>& wire, fetched done) {
  auto question = caf::make_message(caf::connect_atom::value, wire->hand_over(self.system()), agent_port);
  const auto said = std::make_shared<fetched>(std::move(done));
  caf::message_handler on_agent{
      [said](const caf::node_id&, const caf::strong_actor_ptr& agent, const std::set<std::string>&) {
        (*said)(caf::actor_cast<caf::actor>(agent), {});
      }};
  self.ask_message(
      caf::actor_cast<caf::strong_actor_ptr>(broker_of(self.system())), patience, std::move(question),
      [on_agent](caf::type_erased_tuple& reply) mutable { return static_cast<bool>(on_agent(reply)); },
      [said, wire](const caf::error& reason) {
        wire->cut();
        (*said)(nullptr,
                "the nodes know each other, and their actors do not come together: " + process::text_of(reason) +
                    "; two containers with one network address and one process id look the same to them");
      });
}

} // namespace cafnode::cluster

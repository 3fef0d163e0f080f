#include "chaos/world/virtual_member.hpp"

#include "chaos/network/virtual_desk.hpp"
#include "chaos/network/virtual_detector.hpp"
#include "chaos/world/pen_pal.hpp"
#include "control/cluster/member_event.hpp"
#include "runtime/cluster/agent_tree.hpp"
#include "runtime/cluster/links/actor_link.hpp"
#include "runtime/cluster/remote_name.hpp"

namespace cafnode::chaos {

struct virtual_member::parts {
  parts(virtual_time::virtual_world& in, cluster_place& at, std::uint64_t life_id, sim::agenda& io)
      : world{in},
        where{at},
        desk{*at.network, at.place, io, cluster::calls_to_agent(in.system())},
        beats{*at.network, at.place, life_id,
              at.is_punctual ? cluster::beat_timing{true, std::chrono::milliseconds{8}} : cluster::beat_timing{},
              cluster::news_to_agent(in.system())} {}

  virtual_time::virtual_world& world;
  cluster_place& where;
  virtual_desk desk;
  virtual_detector beats;
  std::shared_ptr<cluster::cluster_board> board = std::make_shared<cluster::cluster_board>();
  caf::actor root;
  bool is_sealed = false;
};

virtual_member::virtual_member(virtual_time::virtual_world& world, cluster_place& where, cluster::member self,
                               sim::agenda& io, told_log& told)
    : parts_{std::make_unique<parts>(world, where, self.life.id, io)} {
  cluster::run_actor_links(world.system(), &world.home());
  cluster::agent_inputs inputs;
  inputs.self = self;
  inputs.remembered = where.remembered;
  inputs.seeds.push_back(where.network->nodes().front());
  inputs.seed = self.life.id;
  inputs.links = &parts_->desk;
  inputs.beats = &parts_->beats;
  inputs.board = parts_->board;
  inputs.remember = [&where](const auto& addresses) { where.remembered = addresses; };
  inputs.on_change = [this, &told, &io](const cluster::member_row& row, std::optional<cluster::member_state> before) {
    if (!parts_->is_sealed)
      told.of_cluster.push_back(control::to_event(row, before, io.now()));
  };
  parts_->root = cluster::start_agent(world.system(), world.home(), std::move(inputs), nullptr);
  if (where.writes_letters)
    start_pen_pal(
        world, self, where.network->nodes(),
        [this, &told, &io, to = self.node](std::string from, std::uint64_t life_id) {
          if (!parts_->is_sealed)
            told.letters.push_back({told.us(io.now().steady), to, std::move(from), control::incarnation_text(life_id)});
        });
}

virtual_member::~virtual_member() {
  cluster::run_actor_links(parts_->world.system(), nullptr);
}

std::shared_ptr<const cluster::cluster_view> virtual_member::view() const {
  return parts_->board->latest();
}

void virtual_member::leave() {
  process::ask_to_stop(parts_->root);
}

bool virtual_member::kill_agent() {
  const auto agent = cluster::find_agent(parts_->world.system());
  if (agent)
    process::kill(agent);
  return static_cast<bool>(agent);
}

void virtual_member::seal() {
  parts_->is_sealed = true;
  parts_->where.network->close(parts_->where.place);
}

} // namespace cafnode::chaos

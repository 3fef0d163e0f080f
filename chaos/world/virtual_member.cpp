#include "chaos/world/virtual_member.hpp"

#include "actors/pool/pool_inputs.hpp"
#include "actors/pool/pool_messages.hpp"
#include "chaos/network/virtual_desk.hpp"
#include "chaos/network/virtual_detector.hpp"
#include "chaos/world/memory_link.hpp"
#include "chaos/world/pen_pal.hpp"
#include "chaos/world/pool_tap.hpp"
#include "chaos/world/virtual_log.hpp"
#include "control/cluster/log_settings.hpp"
#include "control/cluster/member_event.hpp"
#include "control/cluster/role_event.hpp"
#include "runtime/cluster/agent_messages.hpp"
#include "runtime/cluster/agent_tree.hpp"
#include "runtime/cluster/links/actor_link.hpp"
#include "runtime/cluster/remote_name.hpp"
#include "runtime/process/tell.hpp"

namespace cafnode::chaos {

namespace {

/// The pools' lease clock. It is far from the steady clock, so that comparing times of the two breaks a rule.
class shifted_clock final : public base::clock_source {
public:
  explicit shifted_clock(const base::clock_source& steady) : steady_{steady} {}

  [[nodiscard]] base::moment now() const override { return {steady_.now().steady + std::chrono::hours{1'000}}; }

private:
  const base::clock_source& steady_;
};

} // namespace

struct virtual_member::parts {
  parts(virtual_time::virtual_world& in, cluster_place& at, const conf::node_config& config, std::uint64_t life_id,
        sim::agenda& time, told_log& to)
      : world{in},
        where{at},
        io{time},
        told{to},
        name{config.name},
        settings{config.cluster},
        log{open_log(config, life_id)},
        desk{*at.network, at.place, io, cluster::calls_to_agent(in.system())},
        beats{*at.network, at.place, life_id,
              at.is_punctual ? cluster::beat_timing{true, std::chrono::milliseconds{8}}
                             : cluster::beat_timing{.slower = static_cast<int>(1 + settings.lease.count() / 100)},
              cluster::news_to_agent(in.system(), log.get())} {}

  /// Null: the disk does not give it.
  std::unique_ptr<cluster::cluster_log> open_log(const conf::node_config& config, std::uint64_t seed) {
    const bool has_pool = std::ranges::any_of(config.exchanges, conf::has_pool);
    cluster::log_inputs inputs;
    inputs.who = control::participant_of(config, "chaos", seed);
    inputs.who.limits.kept_bytes = has_pool ? 8'192 * where.log_scale : 100; // likewise
    inputs.who.founding_wait = {};                                           // a life is short, and loses no disk
    inputs.is_preferred = settings.preferred;
    inputs.nodes = board;
    inputs.board = master;
    inputs.on_change = [this](const auto& now, auto before, bool is_takeover) {
      if (!is_sealed)
        told.of_cluster.push_back(control::to_event(now, before, is_takeover, io.now()));
    };
    inputs.on_failure = [this](const std::string& why) {
      CAFNODE_INVARIANT(why.starts_with("the journal"), why.c_str()); // all else is a broken rule
      has_failed = true;
    };
    inputs.on_lease = [this](base::lease granted) { note(is_sealed ? base::lease{} : granted); };
    auto opened =
        open_virtual_log(std::move(inputs), where, io, has_pool ? 65'536 : 8'192); // so that snapshots are made
    has_failed = !opened;
    return opened;
  }

  supervision::child_spec pools_of(const conf::node_config& config, session::depot_inputs depot) {
    constexpr std::uint64_t checkpoint_entries = 100;      // so that nodes begin from checkpoints
    const std::size_t piece_bytes = 300 * where.log_scale; // and masters end in the middle of one
    depot.records = nullptr;
    depot.master = {nullptr, settings.order_way};
    const auto tell = [this](observe::event happened, bool) {
      happened.at = io.now();
      if (!is_sealed)
        told.of_cluster.push_back(std::move(happened));
    };
    return pool::pools_child(world.home(),
                             {name, config.region, name, 1, depot.seed, pool::offers_of(config).value(), depot,
                              &lease_clock, log.get(), board, master, pools, tell, checkpoint_entries, piece_bytes});
  }

  void note(base::lease granted) {
    const auto now_us = told.us(io.now().steady);
    const auto to_us = granted.holds_at(master->lease.now()) ? told.us(where.clock->when(granted.until)) : now_us;
    auto& all = told.leases;
    if (!all.empty() && all.back().to_us > now_us) {
      all.back().to_us = to_us;
      all.back().meant_us = std::max(all.back().meant_us, to_us);
    } else if (to_us > now_us) {
      all.push_back({name, granted.epoch, now_us, to_us, to_us});
    }
  }

  virtual_time::virtual_world& world;
  cluster_place& where;
  sim::agenda& io;
  told_log& told;
  std::string name;
  conf::cluster_config settings;
  bool is_sealed = false;
  bool has_failed = false;
  std::shared_ptr<cluster::cluster_board> board = std::make_shared<cluster::cluster_board>();
  std::shared_ptr<cluster::master_board> master = std::make_shared<cluster::master_board>(world.home().timers());
  std::unique_ptr<cluster::cluster_log> log;
  std::shared_ptr<pool::pool_board> pools = std::make_shared<pool::pool_board>();
  shifted_clock lease_clock{world.home().timers()};
  virtual_desk desk;
  virtual_detector beats;
  caf::actor root;
};

virtual_member::virtual_member(virtual_time::virtual_world& world, cluster_place& where,
                               const conf::node_config& config, cluster::member self, sim::agenda& io, told_log& told,
                               const session::depot_inputs& depot)
    : parts_{std::make_unique<parts>(world, where, config, self.life.id, io, told)}, life_id_{self.life.id} {
  cluster::run_actor_links(world.system(), &world.home());
  cluster::agent_inputs inputs;
  inputs.self = self;
  inputs.remembered = where.remembered;
  inputs.seeds.push_back(where.network->nodes().front());
  inputs.seed = self.life.id;
  inputs.links = &parts_->desk;
  inputs.beats = &parts_->beats;
  inputs.log = parts_->log.get();
  inputs.board = parts_->board;
  inputs.feel = [&where] {
    cluster::health how;
    how.disk_permille = where.disk_permille ? where.disk_permille() : 0;
    return how;
  };
  inputs.remember = [&where](const auto& addresses) { where.remembered = addresses; };
  inputs.on_change = [this, &told, &io](const cluster::member_row& row, std::optional<cluster::member_state> before) {
    if (!parts_->is_sealed)
      told.of_cluster.push_back(control::to_event(row, before, io.now()));
  };
  if (parts_->log && std::ranges::any_of(config.exchanges, conf::has_pool))
    inputs.tenants.push_back(parts_->pools_of(config, depot));
  parts_->root = cluster::start_agent(world.system(), world.home(), world.home(), std::move(inputs), nullptr);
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

std::shared_ptr<const cluster::cluster_board> virtual_member::cluster_board() const {
  return parts_->board;
}

std::shared_ptr<const pool::pool_board> virtual_member::pool_board() const {
  return parts_->pools;
}

std::shared_ptr<const cluster::master_board> virtual_member::master_board() const {
  return parts_->master;
}

cluster::cluster_log* virtual_member::log() const {
  return parts_->log.get();
}

consensus::node_role virtual_member::role() const {
  return parts_->master->latest().role;
}

session::mastery virtual_member::mastery() const {
  if (!parts_->settings.orders_need_lease)
    return {};
  return {{parts_->master, &parts_->master->lease}, parts_->settings.order_way};
}

bool virtual_member::has_failed() const {
  return parts_->has_failed;
}

/// Only the exchange's log will say whether it is an order or an edit.
void virtual_member::note_sent(const sent_message& sent) {
  const bool has_pool = !pools().offered.empty() && !parts_->is_sealed;
  const auto breach =
      has_pool ? breach_by(sent.text, pools(), parts_->name, parts_->master->lease.now()) : std::nullopt;
  if (breach || parts_->settings.orders_need_lease)
    parts_->told.sent[{sent.connection, sent.number}] = {parts_->told.us(parts_->io.now().steady), breach.value_or(""),
                                                         breach ? std::string{sent.text} : ""};
}

void virtual_member::note_post(const std::string& connection, const std::string& target) {
  const bool has_pool = !parts_->is_sealed && !pools().offered.empty();
  if (const auto* row = has_pool ? pool::row_of(pools().tables().connections, connection) : nullptr)
    parts_->told.posts.push_back({parts_->name, connection, target, parts_->told.us(parts_->io.now().steady),
                                  row->node == parts_->name && parts_->master->lease.now() < pools().lease_until});
}

const pool::pool_picture& virtual_member::pools() const {
  return *parts_->pools->read([](const pool::pool_picture& picture) { return &picture; });
}

void virtual_member::drain(bool is_drained) {
  process::tell_anonymous(
      cluster::find_agent(parts_->world.system()),
      cluster::member_wish{is_drained ? cluster::member_act::drain : cluster::member_act::undrain, parts_->name});
}

void virtual_member::move(const std::string& connection) {
  process::tell_anonymous(cluster::find_here(parts_->world.system(), pool::keeper_name),
                          pool::move_request{connection, {}});
}

bool virtual_member::hands_over() const {
  return !pools().offered.empty() && cluster::find_here(parts_->world.system(), cluster::agent_root);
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
  parts_->note({});
  parts_->where.network->close(parts_->where.place);
}

} // namespace cafnode::chaos

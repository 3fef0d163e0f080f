#include "chaos/world/virtual_member.hpp"

#include "actors/pool/pool_messages.hpp"
#include "apps/assembly/cluster_parts.hpp"
#include "apps/assembly/node_assembly.hpp"
#include "chaos/network/virtual_desk.hpp"
#include "chaos/network/virtual_detector.hpp"
#include "chaos/world/home_tap.hpp"
#include "chaos/world/memory_link.hpp"
#include "chaos/world/pen_pal.hpp"
#include "chaos/world/pool_tap.hpp"
#include "chaos/world/virtual_log.hpp"
#include "control/cluster/member_event.hpp"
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
  parts(virtual_time::virtual_world& in, cluster_place& at, const conf::node_config& config, cluster::member who,
        sim::agenda& time, told_log& to)
      : world{in},
        where{at},
        io{time},
        told{to},
        self{std::move(who)},
        name{config.name},
        settings{config.cluster},
        has_pool{std::ranges::any_of(config.exchanges, conf::has_pool)} {}

  /// The log is kept short, so that nodes begin from snapshots.
  base::result<node::cluster_ports, node::join_fault> open(cluster::log_inputs inputs) {
    inputs.who.limits.kept_bytes = has_pool ? 8'192 * where.log_scale : 100;
    inputs.who.founding_wait = std::chrono::seconds{where.has_lost_log ? 10 : 0}; // most runs are short
    inputs.on_lease = [this](base::lease granted) { note(is_sealed ? base::lease{} : granted); };
    log = open_virtual_log(std::move(inputs), where, io, has_pool ? 65'536 : 8'192);
    if (!log)
      return base::failure{node::join_fault{false, "the disk does not give the log"}};
    const auto timing = where.is_punctual
                            ? cluster::beat_timing{true, std::chrono::milliseconds{8}}
                            : cluster::beat_timing{.slower = static_cast<int>(1 + settings.lease.count() / 100)};
    desk.emplace(*where.network, where.place, io, cluster::calls_to_agent(world.system()));
    beats.emplace(*where.network, where.place, self.life.id, timing, cluster::news_to_agent(world.system(), log.get()));
    return node::cluster_ports{log.get(), &*desk, &*beats, &world.home(), &world.home()};
  }

  cluster::agent_inputs agent_inputs() {
    cluster::agent_inputs inputs;
    inputs.self = self;
    inputs.remembered = where.remembered;
    inputs.seeds.push_back(where.network->nodes().front());
    inputs.seed = self.life.id;
    inputs.feel = [this] {
      cluster::health how;
      how.disk_permille = where.disk_permille ? where.disk_permille() : 0;
      return how;
    };
    inputs.remember = [this](const auto& addresses) { where.remembered = addresses; };
    return inputs;
  }

  void publish(observe::event happened) {
    happened.at = io.now();
    if (!is_sealed)
      told.of_cluster.push_back(std::move(happened));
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
  cluster::member self;
  std::string name;
  conf::cluster_config settings;
  bool has_pool;
  bool is_sealed = false;
  bool has_failed = false;
  std::shared_ptr<cluster::cluster_board> board = std::make_shared<cluster::cluster_board>();
  std::shared_ptr<cluster::master_board> master = std::make_shared<cluster::master_board>(world.home().timers());
  std::unique_ptr<cluster::cluster_log> log;
  std::shared_ptr<pool::pool_board> pools = std::make_shared<pool::pool_board>();
  shifted_clock lease_clock{world.home().timers()};
  std::optional<virtual_desk> desk;
  std::optional<virtual_detector> beats;
};

virtual_member::virtual_member(virtual_time::virtual_world& world, cluster_place& where,
                               const conf::node_config& config, cluster::member self, sim::agenda& io, told_log& told)
    : parts_{std::make_unique<parts>(world, where, config, std::move(self), io, told)}, life_id_{parts_->self.life.id} {
  cluster::run_actor_links(world.system(), &world.home());
}

virtual_member::~virtual_member() {
  cluster::run_actor_links(parts_->world.system(), nullptr);
}

node::cluster_boards virtual_member::boards() const {
  return {parts_->board, parts_->master, parts_->pools};
}

void virtual_member::join(node::assembled_node& core, std::uint64_t seed,
                          std::shared_ptr<supervision::event_sink> tree_events) {
  auto* own = parts_.get();
  node::cluster_parts given;
  given.cluster_name = "chaos";
  given.agent = own->agent_inputs();
  given.log_seed = life_id_;
  given.pool_seed = seed;
  given.lease_clock = &own->lease_clock;
  given.open = std::bind_front(&parts::open, own);
  given.publish = std::bind_front(&parts::publish, own);
  given.on_log_failure = [own](const std::string& why) {
    CAFNODE_INVARIANT(why.starts_with("the journal"), why.c_str()); // all else is a broken rule
    own->has_failed = true;
  };
  given.tree_events = std::move(tree_events);
  given.runs_pools = own->has_pool;
  // So that nodes begin from checkpoints, and masters end in the middle of one.
  given.checkpoints = node::checkpoint_sizes{100, 300 * own->where.log_scale};
  if (const auto joined = core.join(std::move(given)); !joined) {
    CAFNODE_INVARIANT(!joined.fault().lasts, joined.fault().text.c_str());
    own->has_failed = true;
  } else if (own->where.writes_letters) {
    start_pen_pal(own->world, own->self, own->where.network->nodes(), [own](std::string from, std::uint64_t life_id) {
      if (!own->is_sealed)
        own->told.letters.push_back(
            {own->told.us(own->io.now().steady), own->name, std::move(from), control::incarnation_text(life_id)});
    });
  }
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

bool virtual_member::has_failed() const {
  return parts_->has_failed;
}

/// Only the exchange's log will say whether it is an order or an edit.
void virtual_member::note_sent(const sent_message& sent, const session::board& sessions) {
  const bool has_pool = !pools().offered.empty() && !parts_->is_sealed;
  auto breach = has_pool ? breach_by(sent.text, pools(), parts_->name, parts_->master->lease.now()) : std::nullopt;
  if (has_pool && !breach)
    breach = breach_by_home(sent.text, pools(), sessions, parts_->name);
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
  process::tell_anonymous(cluster::find_here(parts_->world.system(), pool::controller_name),
                          pool::move_request{connection, {}});
}

bool virtual_member::hands_over() const {
  return !pools().offered.empty() && cluster::find_here(parts_->world.system(), cluster::agent_root);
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

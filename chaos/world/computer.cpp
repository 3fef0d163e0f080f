#include "chaos/world/computer.hpp"

#include "actors/orders/open_records.hpp"
#include "chaos/world/memory_socket.hpp"
#include "chaos/world/virtual_folder.hpp"
#include "chaos/world/virtual_journal.hpp"
#include "chaos/world/virtual_log.hpp"
#include "runtime/store/sync_counter.hpp"
#include "trading/strategy_service.hpp"

#include <algorithm>
#include <cerrno>
#include <utility>

namespace cafnode::chaos {

namespace {

constexpr std::chrono::milliseconds kill_grace{1500}; // of a node that stops, beside its drain_timeout
constexpr std::chrono::seconds revival{1};            // of a node that ended by itself
constexpr std::chrono::seconds put_back_takes{8};

std::map<std::string, std::string> contents_of(virtual_disk& disk) {
  std::map<std::string, std::string> files;
  for (const auto& name : disk.list()) {
    const auto file = disk.open(name, false).value();
    auto& content = files[name];
    content.resize(disk.size(file).value());
    static_cast<void>(disk.read(file, 0, content));
    disk.close(file);
  }
  return files;
}

} // namespace

computer::computer(const conf::node_config& config, computer_traits traits, sim::virtual_exchange& exchange,
                   sim::agenda& world)
    : name_{config.name},
      file_{conf::print_config({config, {}, {}}, false)},
      traits_{traits},
      exchange_{exchange},
      world_{world},
      clock_{world.now(), traits.clock},
      io_{world.now()},
      damage_{~traits.seed},
      counter_damage_{~traits.seed + 1},
      told_{world} {
  traits_.cluster.clock = &clock_;
}

computer::~computer() {
  kill();
}

// -- its process ------------------------------------------------------------------------------------------------------

void computer::start() {
  if (node_) {
    starts_again_ = is_stopping_;
    return;
  }
  if (world_.now().steady < put_back_until_) {
    world_.at(put_back_until_, [this] { start(); });
    return;
  }
  ++starts_;
  base::rng chance{traits_.seed ^ (starts_ << 32U)};
  auto orders = open_orders(chance.next());
  if (!orders) { // the disk does not give them: whoever keeps processes alive tries again
    world_.at(world_.now().steady + revival, [this, which = starts_] {
      if (starts_ == which && !node_)
        start();
    });
    return;
  }
  node_birth birth;
  birth.now = clock_.at(world_.now().steady);
  birth.seed = chance.next();
  birth.order = {traits_.order, chance.next()};
  birth.messages_per_turn = traits_.messages_per_turn;
  way_to_disk_ = std::make_unique<disk_vfs>(disk_, io_, chance.next());
  node_ = std::make_unique<virtual_node>(open_config(disk_, *way_to_disk_, file_, birth.now.wall), std::move(orders),
                                         std::move(birth),
                                         node_surroundings{exchange_, io_, weather_, told_, traits_.cluster});
  if (serves_strategies_)
    node_->open_gateway();
  confirm_copy();
}

void computer::serve_strategies() {
  serves_strategies_ = true;
  if (node_)
    node_->open_gateway();
}

std::shared_ptr<memory_socket> computer::dial_gateway(base::duration latency, socket_client client) {
  auto socket = std::make_shared<memory_socket>(world_, io_, latency, std::move(client));
  socket->dial([this, &dialed = *socket] {
    if (!node_ || !node_->accept(dialed.shared_from_this()))
      dialed.refuse("the connection was refused");
  });
  return socket;
}

std::shared_ptr<orders::order_records> computer::open_orders(std::uint64_t seed) {
  store::journal_options options;
  options.log.seed = seed;
  options.log.segment_bytes = std::uint64_t{1} << 20U; // small, so that snapshots are made in every longer life
  options.snapshot_bytes = std::uint64_t{2} << 20U;
  options.counter = store::sync_counter::open(std::make_unique<virtual_folder>(counter_disk_), seed).value();
  orders::ledger_limits limits;
  limits.ended_max = traits_.orders_remembered;
  auto opened = orders::open_records(
      [&](store::digest& start, store::digest_maker maker) {
        return virtual_journal::open(disk_, io_, options, start, std::move(maker), [](std::string_view) {});
      },
      limits, {}, orders::counter_check{options.counter.get(), base::to_unix_ms(clock_.at(world_.now().steady).wall)});
  return opened ? std::move(opened).value() : nullptr;
}

/// The disk is sealed first; the node seals its links and what it says before it goes.
void computer::kill(bool loses_power) {
  if (way_to_disk_)
    way_to_disk_->seal();
  loses_power ? disk_.lose_power(damage_) : disk_.let_go();
  // A copy from the last second before a loss of power can pass for the latest state: docs/concepts/guarantees.md.
  loses_power && !copy_ ? counter_disk_.lose_power(counter_damage_) : counter_disk_.let_go();
  if (auto& of_log = traits_.cluster.log_disk; traits_.cluster.network != nullptr)
    loses_power ? of_log.lose_power(damage_) : of_log.let_go();
  node_.reset();
  way_to_disk_.reset();
  frozen_until_ = {};
  is_stopping_ = false;
  starts_again_ = false;
}

void computer::stop() {
  if (!node_ || is_stopping_) // a process begins to stop only once
    return;
  is_stopping_ = true;
  node_->stop();
  world_.at(world_.now().steady + node_->drain_timeout() + kill_grace, [this, which = starts_] {
    if (starts_ == which && node_)
      end_process();
  });
}

void computer::fail_writes(int error) {
  disk_.fail_writes(error);
  traits_.cluster.log_disk.fail_writes(error == ENOSPC ? EDQUOT : error); // as where blocks are never written over
}

void computer::copy_state(bool has_log) {
  copy_ = contents_of(disk_);
  if (has_log)
    log_copy_ = contents_of(traits_.cluster.log_disk);
}

void computer::put_back_state() {
  kill();
  put_back_until_ = world_.now().steady + put_back_takes;
  if (copy_)
    disk_.replace_all(*copy_);
  if (log_copy_)
    traits_.cluster.log_disk.replace_all(*log_copy_);
}

void computer::replace_state(const store::digest* log) {
  kill();
  disk_.replace_all({});
  auto& log_disk = traits_.cluster.log_disk;
  log_disk.replace_all({});
  traits_.cluster.has_lost_log = true;
  if (log != nullptr)
    write_virtual_log(log_disk, *log);
}

/// The runs that put back only a journal check its orders and searches, so their operator resumes at once.
void computer::confirm_copy() {
  if (copy_ && !log_copy_ && node_->strategies().board()->rules()->unconfirmed_past() != nullptr)
    node_->strategies().change(risk::command::resume{std::string{risk::all_scope}}, revival, [](const auto&) {});
}

void computer::end_process() {
  const bool by_itself = !is_stopping_;
  const bool again = starts_again_;
  kill();
  if (again)
    start();
  else if (by_itself)
    world_.at(world_.now().steady + revival, [this] { start(); });
}

// -- party ------------------------------------------------------------------------------------------------------------

base::time_point computer::next_due() {
  if (!node_)
    return io_.next_due();
  const auto now = io_.now().steady;
  const auto first = node_->world().is_ready() ? now : std::min(io_.next_due(), clock_.when(node_->world().next_due()));
  return std::max(first, frozen_until_);
}

void computer::turn_clocks(base::time_point at) {
  io_.turn_to(at);
  if (node_)
    node_->world().set_clocks(clock_.at(at));
}

void computer::run_due() {
  io_.run_due();
  if (!node_)
    return;
  node_->world().run_due();
  if (!is_stopping_ && node_->member() != nullptr && node_->member()->has_failed())
    return end_process();
  if (!node_->is_over())
    return;
  node_.reset(); // it ends by itself, with its disk at hand
  end_process();
}

} // namespace cafnode::chaos

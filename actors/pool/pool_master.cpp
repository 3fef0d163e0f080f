#include "actors/pool/pool_master.hpp"

#include "actors/pool/cancel_quota.hpp"
#include "actors/pool/checkpoint_builder.hpp"
#include "actors/pool/order_quota.hpp"
#include "actors/pool/state/queue_reader.hpp"
#include "runtime/base/points.hpp"
#include "runtime/cluster/master/cluster_log.hpp"
#include "runtime/consensus/log/queue_key.hpp"
#include "runtime/observe/log.hpp"

namespace cafnode::pool {

namespace {

const observe::channel rescue_log{"pool"};

constexpr std::chrono::seconds trimmed_after{5}; // who has not read it by then has lost its lease anyway
constexpr std::chrono::seconds build_patience{30};
constexpr std::uint64_t commands_of_entry = 5;
constexpr int emptied_at_once = 256;
constexpr std::size_t pieces_at_once = 8; // orders wait behind them

/// The master decides anew only when it has read its last decree. Decrees about keys are apart from that: each rests on
/// one key alone, and across regions the wait would cost a successor a whole commit.
bool is_awaited(const batch& decree) {
  return !decree.commands.empty() && !std::holds_alternative<command::rule>(decree.commands.front());
}

} // namespace

void pool_master::act(bool is_second) {
  const auto epoch = at_.inputs.master->lease.left().epoch;
  if (epoch == 0)
    return;
  if (std::exchange(epoch_, epoch) != epoch) {
    coordinator_.reset();
    rescue_.emplace(epoch, at_.inputs.piece_bytes);
    checkpoint_ = {};
    emptied_ = 0;
    built_by_ = at_.awaits_conversion() ? base::time_point{} : built_by_;
  }
  if (at_.awaits_conversion())
    return convert_queue();
  rescue_queue(); // also before this node has caught up: a full queue keeps it from that
  if (!at_.picture.has_caught_up || at_.is_queue_full)
    return;
  if (const auto now = at_.lease_now(); now - std::exchange(acted_, now) > node_lease / 3 || !coordinator_) {
    coordinator_.emplace(now);
    keys_ = {};
    waits_until_ = {};
  }
  if (auto passes = keys_.decide(at_.picture.state, at_.picture.seen); !passes.empty())
    decree(std::move(passes));
  if (at_.now() < waits_until_)
    return;
  unseen_ = 0;
  auto commands =
      coordinator_->decide(at_.picture.state, at_.picture.seen, is_second, base::to_unix_ms(at_.self.now().wall));
  if (commands.empty()) {
    std::ranges::move(cancel_grants(at_), std::back_inserter(commands));
    std::ranges::move(order_grants(at_), std::back_inserter(commands));
  }
  const bool is_announced = at_.queue.epoch() == epoch_; // by a decree all see that there is another master
  const bool has_decided = !commands.empty();
  if (has_decided || !is_announced)
    decree(std::move(commands));
  // Decisions go first, but not until the queue is full.
  if (is_announced && (!has_decided || at_.tables().applied - base_ >= 2 * at_.inputs.checkpoint_entries))
    go_on_with_checkpoint();
}

void pool_master::rescue_queue() {
  const bool is_full = at_.is_queue_full || (at_.tables().applied % 32 == 0 && CAFNODE_MAYBE("pool.queue_seems_full"));
  write_beside_queue(rescue_->next({at_.picture.state, at_.copies, at_.queue.base(), is_full}, at_.now()));
}

/// Every master makes the same bytes, so the next one goes on with the pieces that the log has.
void pool_master::convert_queue() {
  if (rescue_->has_copy())
    return write_beside_queue(rescue_->next_pieces(at_.copies, at_.now()));
  if (at_.now() < built_by_)
    return;
  built_by_ = at_.now() + build_patience;
  build_checkpoint(at_.self.system(), *at_.inputs.log, true,
                   [this, post = controller_.post](std::optional<command::checkpoint> made) {
                     post([this, built = std::make_shared<decltype(made)>(std::move(made))] {
                       if (!at_.awaits_conversion()) { // an earlier master has done it
                         built_by_ = {};
                       } else if (*built) {
                         rescue_log.info(
                             "the log of an earlier release is converted",
                             {observe::kv("entry", (*built)->base), observe::kv("bytes", (*built)->bytes.size())});
                         built_by_ = {};
                         rescue_->begin_copy(std::move(**built));
                       } else {
                         rescue_log.error("the log of an earlier release cannot be converted, and is left as it is: "
                                          "restore a backup");
                       }
                     });
                   });
}

void pool_master::write_beside_queue(const std::vector<consensus::command>& commands) {
  for (const auto& each : commands)
    at_.inputs.log->ask({consensus::act::write, {}, each}, [](const consensus::wish_answer& answer) {
      if (answer.was == consensus::fate::refused)
        rescue_log.error("no checkpoint could be written beside the queue of the pools",
                         {observe::kv("err", answer.text)});
    });
}

/// What does not fit is decided anew.
void pool_master::decree(std::vector<command::any> commands) {
  batch what{at_.inputs.node, epoch_, 0, 0, false, std::move(commands)};
  while (written(what).size() > consensus::value_table::value_bytes_max)
    what.commands.resize(what.commands.size() / 2);
  if (is_awaited(what)) {
    waits_until_ = at_.now() + node_lease;
    ++unseen_;
  }
  write({epoch_, std::string{pool_queue}, written(what)});
}

void pool_master::write(consensus::command what) {
  at_.inputs.log->ask({consensus::act::write, {}, std::move(what)},
                      [this, post = controller_.post,
                       note_full_queue = controller_.keeper.note_full_queue](const consensus::wish_answer& answer) {
                        if (answer.was == consensus::fate::unavailable)
                          post([this] { waits_until_ = {}; });
                        else if (answer.was ==
                                 consensus::fate::refused) // or its epoch is over: a new entry follows then
                          note_full_queue();
                      });
}

void pool_master::saw(const batch& entry) {
  if (entry.number == 0 && entry.run == epoch_ && is_awaited(entry) && unseen_ != 0 && --unseen_ == 0)
    waits_until_ = {};
  if (const auto base = at_.queue.base(); std::exchange(base_, base) != base) {
    trimmed_ = std::max(trimmed_, base - std::min<std::uint64_t>(base, consensus::value_table::keys_max));
    trim_from_ = at_.now() + trimmed_after;
    pieces_ = (checkpoint_.bytes.size() + at_.inputs.piece_bytes - 1) / at_.inputs.piece_bytes;
    checkpoint_ = {};
  }
}

/// False: there is more that has to go first.
bool pool_master::make_room(bool is_due) {
  if (trimmed_ < base_) {
    if (at_.now() >= trim_from_ || is_due)
      write({epoch_,
             consensus::key_in(pool_queue, trimmed_ = std::min(base_, trimmed_ + queue_rescue::trimmed_at_once))});
    return false;
  }
  const auto& abandoned = at_.queue.abandoned();
  auto next = std::ranges::upper_bound(abandoned, emptied_);
  for (auto left = emptied_at_once; next != abandoned.end() && left > 0; --left)
    write({epoch_, consensus::key_in(pool_queue, emptied_ = *next++), ""});
  return next == abandoned.end();
}

void pool_master::go_on_with_checkpoint() {
  const auto applied = at_.tables().applied;
  // A checkpoint's pieces are entries too. Those of a large one must not make the next one due by themselves.
  const auto usual = at_.inputs.checkpoint_entries;
  const auto entries_max = std::max<std::uint64_t>(usual, pieces_ + usual / 4);
  const auto copied = at_.copies.base();
  const bool is_due =
      applied - base_ >= entries_max || at_.queue.weight() >= entries_max * commands_of_entry || copied > base_;
  if (checkpoint_.base < copied) // the entries after it are being trimmed
    checkpoint_ = {};
  if (!make_room(is_due))
    return;
  const auto& whole = checkpoint_.bytes;
  if (whole.empty() ? is_due : CAFNODE_MAYBE("pool.checkpoint_begins_anew"))
    begin_checkpoint();
  for (auto offset = at_.queue.written_of(checkpoint_.base); offset < whole.size() && unseen_ < pieces_at_once;
       offset += at_.inputs.piece_bytes)
    if (!CAFNODE_MAYBE("pool.piece_refused"))
      decree(
          {command::checkpoint{checkpoint_.base, offset, whole.size(), whole.substr(offset, at_.inputs.piece_bytes)}});
}

/// If the queue cannot be read anew, only the state in memory can save it. That is worth a pause of the trading thread.
void pool_master::begin_checkpoint() {
  if (at_.now() < built_by_)
    return;
  built_by_ = at_.now() + build_patience;
  build_checkpoint(at_.self.system(), *at_.inputs.log, false,
                   [this, post = controller_.post, epoch = epoch_](std::optional<command::checkpoint> made) {
                     post([this, epoch, built = std::make_shared<decltype(made)>(std::move(made))] {
                       built_by_ = {};
                       if (epoch != epoch_ || (*built && (*built)->base <= base_))
                         return;
                       checkpoint_ =
                           *built ? std::move(**built)
                                  : command::checkpoint{at_.tables().applied, 0, 0, at_.picture.state.checkpoint()};
                     });
                   });
}

} // namespace cafnode::pool

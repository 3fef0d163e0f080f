#include "actors/pool/pool_master.hpp"

#include "actors/pool/state/queue_reader.hpp"
#include "runtime/cluster/master/log_desk.hpp"
#include "runtime/consensus/log/queue_key.hpp"

namespace cafnode::pool {

namespace {

constexpr std::uint64_t trimmed_at_once = 1'000; // the thread of the lease does it
constexpr std::chrono::seconds trimmed_after{5}; // who has not read it by then has lost its lease anyway
constexpr std::uint64_t commands_of_entry = 5;

} // namespace

bool pool_master::acts() const {
  return at_.picture.has_caught_up && at_.inputs.master->lease.left().epoch != 0;
}

void pool_master::act(bool is_second) {
  const auto epoch = at_.inputs.master->lease.left().epoch;
  if (epoch == 0 || !at_.picture.has_caught_up)
    return;
  const auto now = at_.now();
  const bool is_new = std::exchange(epoch_, epoch) != epoch;
  if (now - std::exchange(acted_, now) > node_lease / 3 || is_new) {
    coordinator_.emplace(now);
    checkpoint_ = {};
    waits_until_ = {};
  }
  if (now < waits_until_)
    return;
  auto commands =
      coordinator_->decide(at_.picture.state, at_.picture.seen, is_second, base::to_unix_ms(at_.self.now().wall));
  if (commands.empty())
    go_on_with_checkpoint(commands);
  if (!commands.empty() || is_new) // by which all see that there is another master
    decree(std::move(commands));
}

/// What does not fit is decided anew.
void pool_master::decree(std::vector<command::any> commands) {
  batch what{at_.inputs.node, epoch_, 0, 0, false, std::move(commands)};
  while (written(what).size() > consensus::value_table::value_bytes_max)
    what.commands.resize(what.commands.size() / 2);
  waits_until_ = what.commands.empty() ? waits_until_ : at_.now() + node_lease;
  write(std::string{pool_queue}, written(what));
}

void pool_master::write(std::string key, std::optional<std::string> bytes) {
  at_.inputs.log->ask({consensus::act::write, {}, {epoch_, std::move(key), std::move(bytes)}},
                      [this, post = at_.post](const consensus::wish_answer& answer) {
                        if (answer.was == consensus::fate::unavailable)
                          post([this] { waits_until_ = {}; });
                      });
}

void pool_master::saw(const batch& entry) {
  weight_ += entry.commands.size();
  if (entry.number == 0 && entry.run == epoch_ && !entry.commands.empty()) {
    waits_until_ = {};
    if (const auto* piece = std::get_if<command::checkpoint>(&entry.commands.front());
        piece != nullptr && piece->base == checkpoint_.base)
      checkpoint_.offset = piece->offset + piece->bytes.size();
  }
  if (const auto* end = checkpoint_end(entry)) {
    trimmed_ = std::max(trimmed_, end->base - std::min<std::uint64_t>(end->base, consensus::value_table::keys_max));
    base_ = end->base;
    weight_ = 0;
    trim_from_ = at_.now() + trimmed_after;
    checkpoint_ = {};
  }
}

void pool_master::go_on_with_checkpoint(std::vector<command::any>& commands) {
  const auto applied = at_.tables().applied;
  const auto entries_max = at_.inputs.checkpoint_entries;
  const bool is_due = applied - base_ >= entries_max || weight_ >= entries_max * commands_of_entry;
  if (trimmed_ < base_) {
    if (at_.now() >= trim_from_ || is_due)
      write(consensus::key_in(pool_queue, trimmed_ = std::min(base_, trimmed_ + trimmed_at_once)), std::nullopt);
    return;
  }
  auto& whole = checkpoint_.bytes;
  if (whole.empty() && is_due)
    checkpoint_ = {applied, 0, 0, at_.picture.state.checkpoint()};
  if (!whole.empty())
    commands.emplace_back(command::checkpoint{checkpoint_.base, checkpoint_.offset, whole.size(),
                                              whole.substr(checkpoint_.offset, outbox::batch_bytes)});
}

} // namespace cafnode::pool

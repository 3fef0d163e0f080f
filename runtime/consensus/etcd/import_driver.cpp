#include "runtime/consensus/etcd/import_driver.hpp"

#include "runtime/consensus/etcd/import_plan.hpp"

#include <fmt/format.h>

namespace cafnode::consensus::etcd {

import_driver::import_driver(context& shared, log_mirror& mirror, const peer_table& peers, const claimant& claims,
                             std::optional<log_content> restored)
    : shared_{shared},
      mirror_{mirror},
      peers_{peers},
      claims_{claims},
      restored_{std::move(restored)},
      founding_from_{shared.now() + shared.who.founding_wait} {}

void import_driver::recover(std::string text, on_answer answered) {
  if (running_)
    return answered({fate::unavailable, "this node is writing the log into etcd already"});
  const auto& read = mirror_.last_read();
  running_.emplace(shared_, claims_.next_claim(epoch_leap, read ? read->at.term : 0),
                   std::vector{unchanged(mirror_.master_key())}, recovered_log(mirror_, shared_.who.seed));
  answered_ = std::move(answered);
  answer_text_ = std::move(text);
  answer_due_ = shared_.now() + shared_.who.limits.stall;
}

bool import_driver::has_other_backup() const {
  const auto& read = mirror_.last_read();
  return restored_ && read && read->name.id != restored_->top.name.id;
}

std::string import_driver::hindrance() const {
  if (has_other_backup())
    return fmt::format("the state folder has a restored backup of another log than the one below {} in etcd. To "
                       "run the backup, stop all nodes, this one last, and empty that prefix; to discard it, remove "
                       "the folder `log` from the state",
                       shared_.keys.begin);
  if (restored_ || mirror_.state() != mirror_state::empty)
    return {};
  if (auto why = peers_.why_not_found(); !why.empty())
    return why;
  return shared_.now() < founding_from_
             ? "etcd has no log yet, and this node waits some seconds for nodes that may have one"
             : "";
}

time_point import_driver::turn() {
  const auto now = shared_.now();
  if (running_)
    if (auto result = running_->result())
      finish(std::move(*result));
  if (answered_ && now >= answer_due_)
    std::exchange(answered_,
                  nullptr)({fate::unknown, "the log is still being written into etcd: see `cafctl log status`"});
  if (restored_ && mirror_.is_following() && supersedes(mirror_.top(), *restored_))
    restored_.reset();
  const auto state = mirror_.state();
  const bool is_wanted = restored_
                             ? state == mirror_state::empty || state == mirror_state::damaged || mirror_.is_following()
                             : state == mirror_state::empty;
  // A claim without a head is another node's import, for as long as that may take.
  const bool is_free =
      restored_ || mirror_.master_key().revision == 0 || now >= mirror_.changed_at() + shared_.who.limits.stall;
  if (!running_ && is_wanted && is_free && now >= retry_from_ && hindrance().empty())
    begin();
  return running_ ? running_->turn() : time_point::max();
}

void import_driver::begin() {
  const log_name name{peers_.around().unix_ms, shared_.who.seed | 1U};
  running_.emplace(shared_, claims_.next_claim(1, restored_ ? restored_->top.at.term : 0),
                   std::vector{unchanged(mirror_.master_key())}, restored_ ? restored_log(*restored_) : new_log(name));
}

void import_driver::finish(wish_answer result) {
  running_.reset();
  retry_from_ = shared_.now() + 2 * pulse_every;
  mirror_.reload();
  if (result.was == fate::done) {
    restored_.reset();
    result.text = std::move(answer_text_);
  }
  if (answered_)
    std::exchange(answered_, nullptr)(std::move(result));
}

} // namespace cafnode::consensus::etcd

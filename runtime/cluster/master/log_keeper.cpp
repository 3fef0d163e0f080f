#include "runtime/cluster/master/log_keeper.hpp"

#include "runtime/process/messages.hpp"
#include "runtime/process/tell.hpp"

namespace cafnode::cluster {

struct log_has_work {};

} // namespace cafnode::cluster

CAFNODE_LOCAL_MESSAGE(cafnode::cluster::log_has_work)

namespace cafnode::cluster {

log_keeper::log_keeper(caf::actor_config& config, cluster_log& desk, detector& beats)
    : process_base{config, std::string{agent_root} + "/log"}, desk_{desk}, beats_{beats} {}

caf::behavior log_keeper::behave() {
  desk_.open(id(), beats_, [self = caf::actor{this}] { process::tell_anonymous(self, log_has_work{}); });
  work();
  return {[this](log_has_work) { work(); }};
}

/// An earlier timer that finds nothing to do costs less than a new one for each message.
void log_keeper::work() {
  const auto wait = std::max<base::duration>(desk_.work(), std::chrono::microseconds{20});
  if (reason_ && desk_.has_retired())
    return stop(*reason_);
  if (const auto at = now().steady; due_ <= at || at + wait + wait / 16 < due_) {
    due_ = at + wait;
    timer_ = after(wait, [this] {
      due_ = {};
      work();
    });
  }
}

void log_keeper::on_stop(const caf::error& reason) {
  constexpr std::chrono::milliseconds hand_over_max{1'200};
  if (std::exchange(reason_, reason))
    return;
  stop_timer_ = after(hand_over_max, [this] { stop(*reason_); });
  desk_.retire();
  work();
}

void log_keeper::on_end(const caf::error&) {
  desk_.close(id());
}

} // namespace cafnode::cluster

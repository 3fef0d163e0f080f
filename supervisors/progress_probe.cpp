#include "supervisors/progress_probe.hpp"

#include <caf/actor_cast.hpp>

#include <utility>

namespace cafnode::supervision {

progress_probe::progress_probe(process::process_base& watched)
    : handle_{caf::actor_cast<caf::actor>(&watched)}, watched_{&watched}, handled_{watched.messages_handled()} {}

progress_probe::finding progress_probe::look() {
  // This is read first: once the thread has run the job, the process has had its turn for the probe.
  const bool has_had_turn = has_thread_run_ && has_thread_run_->load();
  if (const auto handled = watched_->messages_handled(); std::exchange(handled_, handled) != handled) {
    quiet_looks_ = 0;
    has_thread_run_ = nullptr;
    return finding::moved;
  }
  if (has_thread_run_)
    return has_had_turn ? finding::stalled : finding::quiet;
  if (++quiet_looks_ == 1)
    process::send_control(*watched_, process::control_kind::probe, 0);
  if (quiet_looks_ == looks_per_bound) {
    has_thread_run_ = std::make_shared<std::atomic<bool>>(false);
    process::post_job(watched_->home_system(), watched_->pinned_to(), [has_run = has_thread_run_] { *has_run = true; });
  }
  return finding::quiet;
}

} // namespace cafnode::supervision

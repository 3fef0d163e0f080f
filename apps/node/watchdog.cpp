#include "apps/node/watchdog.hpp"

#include "runtime/process/fence.hpp"
#include "runtime/process/system_config.hpp"
#include "supervisors/supervisor_process.hpp"

#include <fmt/format.h>

#include <pthread.h>

namespace cafnode::node {

namespace {

using probe_finding = supervision::progress_probe::finding;

constexpr int looks_per_bound = supervision::progress_probe::looks_per_bound;
constexpr int looks_per_search = 5; // a search copies the list of all actors

bool is_over_or_given_up(const caf::actor& actor) {
  return actor->getf(caf::abstract_actor::is_terminated_flag | caf::abstract_actor::is_cleaned_up_flag) ||
         process::find_process(actor)->is_fenced();
}

} // namespace

watchdog::watchdog(inputs given) : inputs_{std::move(given)} {
  threads_[nullptr].name = "the scheduler of the supervisors";
  for (const auto& [home, name] : inputs_.threads)
    threads_[home].name = name;
}

watchdog::~watchdog() {
  {
    const std::lock_guard lock{mutex_};
    is_over_ = true;
  }
  bell_.notify_all();
  if (thread_.joinable())
    thread_.join();
}

void watchdog::start() {
  thread_ = std::thread{[this] {
    std::unique_lock lock{mutex_};
    while (!bell_.wait_for(lock, inputs_.progress_within / looks_per_bound, [this] { return is_over_; }))
      look();
  }};
  pthread_setname_np(thread_.native_handle(), "watchdog");
}

void watchdog::look() {
  if (looks_++ % looks_per_search == 0)
    find_actors();
  auto roots = look_at_roots();
  inputs_.stalls->set_unsupervised(std::move(roots), look_at_threads());
  look_at_suspects();
}

void watchdog::find_actors() {
  for (const auto& [label, handle] : process::services_of(*inputs_.system).live()) {
    auto& actor = *process::find_process(handle);
    if (!threads_.contains(actor.pinned_to()))
      threads_[actor.pinned_to()].name = "the thread of " + label;
    if (const bool is_root = inputs_.is_root(label); is_root || actor.mailbox_length() > 0)
      (is_root ? roots_ : suspects_).try_emplace(handle.id(), watched_actor{supervision::progress_probe{actor}, label});
  }
}

std::string watchdog::report(const std::string& subject, int reported_looks) const {
  auto sentence = fmt::format("{} stands still and cannot be replaced: the node ends if that lasts for {} s", subject,
                              inputs_.progress_within * end_bounds / std::chrono::seconds{1});
  if (reported_looks == 0)
    inputs_.alert(subject, sentence);
  if (reported_looks == end_bounds * looks_per_bound)
    inputs_.end_node();
  return sentence;
}

std::vector<std::string> watchdog::look_at_threads() {
  std::vector<std::string> stuck;
  for (auto& [home, thread] : threads_)
    if (thread.has_run->exchange(false)) {
      thread.silent_looks = 0;
      process::post_job(*inputs_.system, home, [has_run = thread.has_run] { *has_run = true; });
    } else if (const auto late = ++thread.silent_looks - thread_bounds * looks_per_bound; late >= 0) {
      stuck.push_back(report(thread.name, late));
    }
  return stuck;
}

std::vector<std::string> watchdog::look_at_roots() {
  std::erase_if(roots_, [](const auto& root) { return is_over_or_given_up(root.second.probe.handle()); });
  std::vector<std::string> stalled;
  for (auto& [id, root] : roots_)
    if (root.probe.look() == probe_finding::stalled)
      stalled.push_back(report(root.label, root.stalled_looks++));
    else
      root.stalled_looks = 0;
  return stalled;
}

/// A killed supervisor kills its children, but is not there to give up a child that does not end. That child would keep
/// its name, and so its successor from starting.
void watchdog::look_at_suspects() {
  for (auto each = suspects_.begin(); each != suspects_.end();) {
    auto& suspect = each->second;
    const auto found = is_over_or_given_up(suspect.probe.handle()) ? probe_finding::moved : suspect.probe.look();
    if (found == probe_finding::stalled && ++suspect.stalled_looks > orphan_bounds * looks_per_bound) {
      inputs_.alert(suspect.label, suspect.label + " stands still without a supervisor, and is given up");
      supervision::supervisor_process::give_up(suspect.probe.handle());
    }
    each = found == probe_finding::moved ? suspects_.erase(each) : std::next(each);
  }
}

} // namespace cafnode::node

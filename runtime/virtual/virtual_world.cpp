#include "runtime/virtual/virtual_world.hpp"

#include "runtime/base/invariant.hpp"

#include <caf/actor_registry.hpp>
#include <caf/scheduler/test_coordinator.hpp>

#include <algorithm>
#include <cstddef>
#include <utility>

namespace cafnode::virtual_time {

namespace {

// Beyond this two processes talk to each other without end.
constexpr std::size_t resumes_max = 10'000'000;

caf::scheduler::test_coordinator& scheduler_of(caf::actor_system& system) {
  return static_cast<caf::scheduler::test_coordinator&>(system.scheduler()); // virtual_config names it
}

/// Addresses differ from run to run; these do not.
std::uint64_t id_of(const caf::resumable* ready) {
  const auto* actor = dynamic_cast<const caf::abstract_actor*>(ready);
  return actor != nullptr ? actor->id() : 0;
}

} // namespace

manual_home::manual_home(caf::actor_system& system, base::turn_order order, base::moment start)
    : process::home{&system}, order_{std::move(order)}, now_{start} {}

manual_home::~manual_home() {
  while (!ready_.empty())
    caf::intrusive_ptr_release(take_next());
}

std::size_t manual_home::run() {
  CAFNODE_INVARIANT(!running_, "run() inside a handler");
  running_ = true;
  std::size_t resumed = 0;
  while (!ready_.empty()) {
    CAFNODE_INVARIANT(++resumed < resumes_max, "the processes of this test never come to rest");
    auto* next = take_next();
    switch (next->resume(this, messages_per_turn_)) {
    case caf::resumable::resume_later:
      ready_.push_back(next);
      break;
    case caf::resumable::done:
    case caf::resumable::awaiting_message:
      caf::intrusive_ptr_release(next);
      break;
    case caf::resumable::shutdown_execution_unit:
      break;
    }
  }
  running_ = false;
  return resumed;
}

void manual_home::set_messages_per_turn(std::size_t count) {
  CAFNODE_INVARIANT(count > 0, "a turn without a message never ends");
  messages_per_turn_ = count;
}

caf::resumable* manual_home::take_next() {
  const auto at = ready_.begin() + static_cast<std::ptrdiff_t>(order_.next(ready_, id_of));
  auto* next = *at;
  ready_.erase(at);
  return next;
}

void manual_home::pass(base::duration span) {
  const auto end = now_ + span;
  run();
  for (auto due = queue_.earliest(); due && *due <= end.steady; due = queue_.earliest()) {
    now_ = now_ + (std::max(*due, now_.steady) - now_.steady);
    const auto fired = queue_.pop_due(now_.steady);
    process::fire_timer(fired->target, fired->token);
    run();
  }
  now_ = now_ + (end.steady - now_.steady);
}

void manual_home::set_clocks(base::moment now) {
  CAFNODE_INVARIANT(now.steady >= now_.steady, "a steady clock went back");
  now_ = now;
}

bool manual_home::fire_due() {
  if (due_.empty())
    while (auto next = queue_.pop_due(now_.steady))
      due_.push_back(std::move(*next));
  if (due_.empty())
    return false;
  const auto chosen = due_.begin() + static_cast<std::ptrdiff_t>(order_.any(due_.size()));
  const auto fired = std::move(*chosen);
  due_.erase(chosen);
  process::fire_timer(fired.target, fired.token); // a process ignores one that it has cancelled meanwhile
  return true;
}

std::optional<base::duration> manual_home::next_due() const {
  const auto due = queue_.earliest();
  if (!due)
    return std::nullopt;
  return std::max(base::duration::zero(), *due - now_.steady);
}

void manual_home::exec_later(caf::resumable* what) {
  CAFNODE_INVARIANT(is_here(), "a virtual world is of one thread");
  ready_.push_back(what);
}

process::timer_source::ticket manual_home::arm(base::time_point due, caf::weak_actor_ptr target, std::uint64_t token) {
  return queue_.arm(due, std::move(target), token);
}

void manual_home::cancel(ticket armed) {
  queue_.cancel(armed);
}

virtual_config::virtual_config(const change& configure) {
  module_factories.clear(); // no scheduler of its own: the one that is named here
  set("scheduler.policy", caf::atom("testing"));
  if (configure)
    configure(*this);
}

virtual_world::virtual_world(base::turn_order order, base::moment start, const virtual_config::change& configure)
    : config_{configure}, system_{config_}, home_{system_, std::move(order), start} {
  services().use_timers(home_.timers());
  scheduler_of(system_).clock().current_time = start.steady;
}

virtual_world::~virtual_world() {
  run();
  end();
  // An actor of a test that is no process may be left; waiting for it would never end.
  system_.await_actors_before_shutdown(system_.registry().running() == 0);
}

void virtual_world::run() {
  auto& scheduler = scheduler_of(system_);
  while (home_.run() + scheduler.run() > 0)
    continue;
}

void virtual_world::pass(base::duration span) {
  const auto end = now().steady + span;
  run();
  for (auto due = next_due(); due <= end; due = next_due()) {
    home_.pass(std::max(due, now().steady) - now().steady);
    fire_of_caf();
    run();
  }
  home_.pass(end - now().steady);
  fire_of_caf();
}

void virtual_world::end() {
  for (const auto& left : services().live())
    process::kill(left.handle);
  run();
}

bool virtual_world::is_ready() {
  return home_.ready() > 0 || scheduler_of(system_).has_job();
}

base::time_point virtual_world::next_due() {
  const auto& of_caf = scheduler_of(system_).clock().schedule();
  const auto first = of_caf.empty() ? base::time_point::max() : of_caf.begin()->first;
  const auto wait = home_.next_due();
  return wait ? std::min(first, now().steady + *wait) : first;
}

void virtual_world::run_due() {
  fire_of_caf();
  run();
  while (home_.fire_due())
    run();
}

/// One due time after the other: CAF fires all that is due before anybody runs.
void virtual_world::fire_of_caf() {
  auto& clock = scheduler_of(system_).clock();
  clock.current_time = now().steady;
  static_cast<void>(clock.advance_time(base::duration::zero()));
}

caf::actor virtual_world::spawn_function(std::string label, function_process::behave_function behave) {
  return spawn<function_process>(std::move(label), std::move(behave));
}

std::optional<caf::error> virtual_world::ended(const caf::actor& who) {
  std::optional<caf::error> reason;
  const auto observer = spawn_function("observer", [&reason, who](process::process_base& self) -> caf::behavior {
    self.watch(who, [&reason](const caf::error& why) { reason = why; });
    return {};
  });
  run();
  process::kill(observer);
  run();
  return reason;
}

function_process::function_process(caf::actor_config& config, std::string label, behave_function behave)
    : process_base{config, std::move(label)}, behave_{std::move(behave)} {}

} // namespace cafnode::virtual_time

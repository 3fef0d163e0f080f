#include "runtime/host/io_unit.hpp"

#include "runtime/base/deferred_work.hpp"
#include "runtime/base/idle_work.hpp"
#include "runtime/base/invariant.hpp"
#include "runtime/host/io_timers.hpp"
#include "runtime/host/last_words.hpp"

#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>
#include <caf/resumable.hpp>

#include <algorithm>
#include <deque>
#include <exception>
#include <mutex>
#include <new>
#include <pthread.h>
#include <thread>
#include <utility>

namespace cafnode::host {

namespace {

/// Bounds one phase of a cycle. Its first step is always allowed.
class phase_limit {
public:
  explicit phase_limit(std::size_t steps_max) : steps_max_{steps_max} {}

  [[nodiscard]] bool allows_step() {
    if (++steps_ > 1)
      return steps_ <= steps_max_ && has_time();
    until_ = base::clock::now() + io_unit::phase_max;
    return true;
  }

  [[nodiscard]] bool has_time() const { return base::clock::now() < until_; }

private:
  std::size_t steps_max_;
  std::size_t steps_ = 0;
  base::time_point until_{};
};

/// A turn ends early when its phase has no more time.
caf::resumable::resume_result take_turn(io_unit& unit, caf::resumable& actor, const phase_limit& limit) {
  for (std::size_t taken = 1;; ++taken) {
    const auto result = actor.resume(&unit, 1);
    if (result != caf::resumable::resume_later || !limit.has_time() || taken >= io_unit::messages_per_turn)
      return result;
  }
}

} // namespace

struct io_unit::machinery {
  machinery(const base::clock_source& clock, std::string thread_name)
      : name{std::move(thread_name)}, context{1}, keep_open{context.get_executor()}, timers{context, clock, runs_on} {}

  void run(io_unit& self);
  template<class Work>
  bool guarded(const Work& work);
  void run_some_events(base::idle_work& idle);
  [[nodiscard]] bool spin();
  void poll_some();
  void drain(io_unit& self) noexcept;
  void take_inbox();
  void measure_cycle();

  std::string name;
  std::deque<caf::resumable*> ready; // the thread's own
  std::mutex inbox_mutex;
  std::vector<caf::resumable*> inbox; // from other threads
  std::vector<caf::resumable*> taken; // an empty vector to swap with the inbox
  std::atomic<bool> has_inbox{false};
  boost::asio::io_context context; // behind the queues: what its callbacks hold may still be queued when it goes
  boost::asio::executor_work_guard<boost::asio::io_context::executor_type> keep_open;
  std::atomic<std::thread::id> runs_on{};
  io_timers timers;
  base::deferred_work deferred;
  escape_function on_escape;
  std::chrono::microseconds spin_for{0};
  std::optional<unsigned> core;
  std::shared_ptr<step_meter> meter = std::make_shared<step_meter>();
  std::atomic<bool> is_measured{false};
  std::optional<base::duration> processor_time; // at the end of the last cycle
  base::time_point spun_until{};
  std::thread thread;
};

io_unit::io_unit(caf::actor_system& system, const base::clock_source& clock, std::string name)
    : process::home{&system}, machinery_{std::make_unique<machinery>(clock, std::move(name))} {}

io_unit::~io_unit() {
  stop();
  auto& own = *machinery_;
  own.take_inbox();
  for (auto* left : own.ready)
    caf::intrusive_ptr_release(left);
}

void io_unit::use_escape_hook(escape_function hook) {
  machinery_->on_escape = std::move(hook);
}

void io_unit::use_spinning(std::chrono::microseconds spin_for, std::optional<unsigned> core) {
  machinery_->spin_for = spin_for;
  machinery_->core = core;
}

std::shared_ptr<const step_meter> io_unit::measure_cycles() {
  machinery_->is_measured = true;
  return machinery_->meter;
}

void io_unit::start() {
  auto& own = *machinery_;
  CAFNODE_INVARIANT(!own.thread.joinable(), "an I/O unit was started twice");
  own.thread = std::thread{[this] { machinery_->run(*this); }};
  pthread_setname_np(own.thread.native_handle(), own.name.substr(0, 15).c_str());
  if (own.core) {
    cpu_set_t only{};
    CPU_SET(*own.core, &only);
    pthread_setaffinity_np(own.thread.native_handle(), sizeof only, &only); // if refused, it spins wherever it runs
  }
}

void io_unit::stop() {
  auto& own = *machinery_;
  CAFNODE_INVARIANT(!is_here(), "an I/O thread cannot wait for itself");
  own.keep_open.reset();
  own.context.stop();
  if (own.thread.joinable())
    own.thread.join();
}

void io_unit::abandon() noexcept {
  machinery_->context.stop();
  if (machinery_->thread.joinable())
    machinery_->thread.detach();
}

boost::asio::io_context& io_unit::context() noexcept {
  return machinery_->context;
}

void io_unit::exec_later(caf::resumable* what) {
  auto& own = *machinery_;
  if (is_here()) {
    own.ready.push_back(what); // run() drains after the event that runs now
    return;
  }
  {
    const std::lock_guard guard{own.inbox_mutex};
    own.inbox.push_back(what);
  }
  // One wake-up for however many arrive before it has run.
  if (!own.has_inbox.exchange(true))
    boost::asio::post(own.context, [] {});
}

process::timer_source& io_unit::timers() noexcept {
  return machinery_->timers;
}

bool io_unit::is_here() const noexcept {
  return machinery_->runs_on.load(std::memory_order_relaxed) == std::this_thread::get_id();
}

void io_unit::machinery::run(io_unit& self) {
  runs_on.store(std::this_thread::get_id(), std::memory_order_relaxed);
  base::idle_work idle;
  const auto cycle = [&] {
    guarded([&] { run_some_events(idle); });
    drain(self);
  };
  while (!context.stopped()) {
    for (bool is_done = guarded([&] { deferred.around(cycle); }); !is_done;) // nothing deferred waits for an event
      is_done = guarded([this] { deferred.around([] {}); });
    if (is_measured.load(std::memory_order_relaxed))
      measure_cycle();
  }
  runs_on.store(std::thread::id{}, std::memory_order_relaxed);
}

/// A wait costs processor time only if it spins, and that part is left out.
void io_unit::machinery::measure_cycle() {
  const auto used = processor_time_of_thread();
  const auto now = base::clock::now();
  if (const auto before = std::exchange(processor_time, used))
    meter->add(std::min<base::duration>(used - *before, now - spun_until), now);
}

/// False: it has thrown.
template<class Work>
bool io_unit::machinery::guarded(const Work& work) {
  try {
    work();
    return true;
  } catch (const std::bad_alloc&) {
    end_out_of_memory();
  } catch (const std::exception& escaped) {
    if (on_escape)
      on_escape(escaped.what());
  } catch (...) {
    if (on_escape)
      on_escape("an exception that is no std::exception");
  }
  return false;
}

void io_unit::machinery::run_some_events(base::idle_work& idle) {
  if (!idle.is_empty() && idle.is_overdue(base::clock::now()))
    return idle.run();
  if (!ready.empty())
    return poll_some();
  if (!idle.is_empty())
    return context.poll_one() == 0 ? idle.run() : void();
  if (spin_for.count() == 0 || !spin())
    context.run_one();
}

/// False: nothing has happened for `spin_for`.
bool io_unit::machinery::spin() {
  for (const auto until = base::clock::now() + spin_for; (spun_until = base::clock::now()) < until;)
    if (context.poll_one() > 0 || context.stopped())
      return true;
  return false;
}

void io_unit::machinery::poll_some() {
  // A backlog: look at the sockets, but do not wait for them.
  for (phase_limit limit{events_per_look}; limit.allows_step() && context.poll_one() > 0;)
    continue;
}

void io_unit::machinery::drain(io_unit& self) noexcept {
  if (has_inbox.load(std::memory_order_acquire))
    take_inbox();
  for (phase_limit limit{turns_per_event}; !ready.empty() && limit.allows_step();) {
    auto* next = ready.front();
    ready.pop_front();
    switch (take_turn(self, *next, limit)) {
    case caf::resumable::resume_later:
      ready.push_back(next);
      break;
    case caf::resumable::done:
    case caf::resumable::awaiting_message:
      caf::intrusive_ptr_release(next);
      break;
    case caf::resumable::shutdown_execution_unit:
      break;
    }
  }
}

void io_unit::machinery::take_inbox() {
  // Lowered before the look: whoever comes in between raises it again and wakes this thread once more.
  has_inbox.store(false, std::memory_order_release);
  {
    const std::lock_guard guard{inbox_mutex};
    taken.swap(inbox);
  }
  ready.insert(ready.end(), taken.begin(), taken.end());
  taken.clear();
}

} // namespace cafnode::host

#include "bench/supervise_bed.hpp"

#include "bench/contest.hpp"

#include <fstream>
#include <malloc.h>
#include <stdexcept>
#include <time.h>
#include <unistd.h>

namespace cafnode::bench {

namespace {

host::host_options one_thread() {
  host::host_options options;
  options.io_threads = 1;
  options.scheduler_threads = 1;
  return options;
}

} // namespace

supervise_bed::supervise_bed(place where)
    : host_{one_thread()}, home_{where == place::home ? &host_.engine().unit(0) : nullptr} {}

end_watcher::end_watcher(caf::actor_config& config, caf::actor target, std::promise<void>& ended)
    : caf::event_based_actor{config}, target_{std::move(target)}, ended_{&ended} {
  set_down_handler([this](const caf::down_msg&) {
    ended_->set_value();
    quit();
  });
}

caf::behavior end_watcher::make_behavior() {
  monitor(target_);
  target_ = nullptr;
  return {[](stop_atom) {}};
}

void crash_loop::on_ready(std::size_t index, caf::event_based_actor& child) {
  const auto now = steady::now();
  children[index] = caf::actor{&child};
  if (++starts > children.size() && replaced == 1 && index != victim)
    ++strangers;
  if (--awaited > 0)
    return;
  ended_at = now;
  samples_us.push_back(std::chrono::duration<double, std::micro>(now - crashed_at).count());
  child.send(driver, ready_atom::value);
}

void crash_loop::release_children() {
  require(crashes == (at_once ? children.size() : rounds) && starts == children.size() + rounds * replaced &&
              strangers == 0,
          "the children that started are not the replacements of those that crashed");
  children.clear();
}

crash_driver::crash_driver(caf::actor_config& config, crash_loop& loop)
    : caf::event_based_actor{config}, loop_{&loop} {}

caf::behavior crash_driver::make_behavior() {
  return {[this](ready_atom) { on_ready(); }};
}

void crash_driver::on_ready() {
  auto& loop = *loop_;
  if (!booted_) {
    booted_ = true;
    loop.samples_us.clear();
    loop.samples_us.reserve(loop.rounds);
    loop.began_at = steady::now();
    if (loop.asker)
      send(loop.asker, start_atom::value);
  } else if (loop.rotates) {
    loop.victim = (loop.victim + 1) % loop.children.size();
  }
  if (loop.samples_us.size() == loop.rounds) {
    loop.over = true;
    loop.done.set_value();
    return quit();
  }
  loop.awaited = loop.replaced;
  if (!loop.at_once)
    return send(loop.children[loop.victim], crash_atom::value);
  for (const auto& child : loop.children)
    send(child, crash_atom::value);
}

void crash_role::crash() const {
  ++loop->crashes;
  loop->crashed_at = steady::now();
  throw std::runtime_error{"boom"};
}

void start_count::on_ready(steady::time_point asked) {
  if (timed)
    samples_us.push_back(std::chrono::duration<double, std::micro>(steady::now() - asked).count());
  if (++ready == wanted)
    all_ready.set_value();
}

memory_use memory_now() {
  const auto heap = ::mallinfo2();
  std::ifstream file{"/proc/self/statm"};
  double pages = 0;
  double resident = 0;
  file >> pages >> resident;
  return {static_cast<double>(heap.uordblks + heap.hblkhd), resident * static_cast<double>(::sysconf(_SC_PAGESIZE))};
}

double milliseconds_between(steady::time_point from, steady::time_point to) {
  return std::chrono::duration<double, std::milli>(to - from).count();
}

run_moment run_now() {
  timespec used{};
  ::clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &used);
  return {steady::now(), static_cast<double>(used.tv_sec) * 1e9 + static_cast<double>(used.tv_nsec), memory_now()};
}

figures start_stop_figures(std::size_t children, const run_moment& began, const run_moment& ready,
                           const run_moment& ended) {
  const auto each = static_cast<double>(children);
  return {{"start_ms", milliseconds_between(began.at, ready.at)},
          {"stop_ms", milliseconds_between(ready.at, ended.at)},
          {"start_ns", (ready.processor_ns - began.processor_ns) / each},
          {"stop_ns", (ended.processor_ns - ready.processor_ns) / each},
          {"bytes", (ready.memory.allocated - began.memory.allocated) / each},
          {"resident_bytes", (ready.memory.resident - began.memory.resident) / each}};
}

} // namespace cafnode::bench

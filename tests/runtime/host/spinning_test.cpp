#include "runtime/host/actor_host.hpp"
#include "runtime/host/io_unit.hpp"

#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>
#include <doctest/doctest.h>

#include <future>
#include <sched.h>
#include <sys/resource.h>

namespace cafnode::host {

namespace {

constexpr int timer_waits = 30;

long sleeps_of_this_thread() {
  rusage used{};
  ::getrusage(RUSAGE_THREAD, &used);
  return used.ru_nvcsw;
}

struct thread_at_rest {
  int sleepless_waits = 0;
  int allowed_cores = 0;
};

/// Waits for 30 timers of 10 ms in turn. A page fault or a lock can put any thread to sleep in some of those waits.
thread_at_rest wait_on_spinning_thread(std::chrono::milliseconds spin_for) {
  actor_host running{{.spin_for = spin_for, .spin_cores = {static_cast<unsigned>(::sched_getcpu())}}};
  auto& context = running.engine().unit(0).context();
  boost::asio::steady_timer timer{context};
  thread_at_rest seen;
  for (int wait = 0; wait < timer_waits; ++wait) {
    std::promise<void> fired;
    const auto done = fired.get_future();
    boost::asio::post(context, [&] {
      timer.expires_after(std::chrono::milliseconds{10});
      timer.async_wait([&seen, fired = std::move(fired),
                        before = sleeps_of_this_thread()](const boost::system::error_code&) mutable {
        cpu_set_t allowed{};
        ::sched_getaffinity(0, sizeof allowed, &allowed);
        seen.allowed_cores = CPU_COUNT(&allowed);
        seen.sleepless_waits += sleeps_of_this_thread() == before ? 1 : 0;
        fired.set_value();
      });
    });
    done.wait();
  }
  return seen;
}

} // namespace

TEST_CASE("the longest step counts for one window at least, and for two at most") {
  using namespace std::chrono_literals;
  const base::time_point start{100 * step_meter::window};
  step_meter meter;
  meter.add(7ms, start + 29s);
  meter.add(2ms, start + 29s);
  meter.add(3ms, start + 31s);
  CHECK(meter.longest(start + 59s) == 7ms);
  CHECK(meter.longest(start + 61s) == 3ms);
  meter.add(1ms, start + 91s);
  CHECK(meter.longest(start + 91s) == 1ms);
  CHECK(meter.longest(start + 1h) == 0ms);
}

TEST_CASE("a spinning I/O thread stays on its core, and sleeps only after its time") {
  const auto spinning = wait_on_spinning_thread(std::chrono::minutes{1});
  CHECK(spinning.allowed_cores == 1);
  CHECK(spinning.sleepless_waits > timer_waits / 2);
  CHECK(wait_on_spinning_thread(std::chrono::milliseconds{1}).sleepless_waits < timer_waits);
}

} // namespace cafnode::host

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

long sleeps_of_this_thread() {
  rusage used{};
  ::getrusage(RUSAGE_THREAD, &used);
  return used.ru_nvcsw;
}

/// How often the thread slept while it waited 300 ms for a timer, and the cores that it may use.
std::pair<long, int> wait_on_spinning_thread(std::chrono::milliseconds spin_for) {
  actor_host running{{.spin_for = spin_for, .spin_cores = {static_cast<unsigned>(::sched_getcpu())}}};
  auto& context = running.engine().unit(0).context();
  boost::asio::steady_timer timer{context};
  std::promise<std::pair<long, int>> seen;
  boost::asio::post(context, [&] {
    timer.expires_after(std::chrono::milliseconds{300});
    timer.async_wait([&seen, before = sleeps_of_this_thread()](const boost::system::error_code&) {
      cpu_set_t allowed{};
      ::sched_getaffinity(0, sizeof allowed, &allowed);
      seen.set_value({sleeps_of_this_thread() - before, CPU_COUNT(&allowed)});
    });
  });
  return seen.get_future().get();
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
  CHECK(wait_on_spinning_thread(std::chrono::minutes{1}) == std::pair{0L, 1});
  CHECK(wait_on_spinning_thread(std::chrono::milliseconds{1}).first > 0);
}

} // namespace cafnode::host

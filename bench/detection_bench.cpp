#include "bench/cluster_bed.hpp"
#include "bench/cluster_bench.hpp"
#include "bench/contest.hpp"
#include "bench/processor.hpp"
#include "chaos/stage/program.hpp"
#include "runtime/base/resource_limits.hpp"
#include "runtime/cluster/beats/beat_thread.hpp"
#include "runtime/cluster/beats/urgent_mutex.hpp"

#include <algorithm>
#include <chrono>
#include <csignal>
#include <memory>
#include <mutex>
#include <stdexcept>
#include <thread>
#include <unistd.h>

namespace cafnode::bench {

namespace {

using clock = std::chrono::steady_clock;

constexpr const char* here = "127.0.0.1";
constexpr std::uint64_t node_id = 1;
constexpr std::chrono::milliseconds warm_up{400}; // of heartbeats, until the way is known to be short
constexpr std::chrono::seconds patience{5};

std::string at(std::uint16_t port) {
  return std::string{here} + ":" + std::to_string(port);
}

/// Two that listen to the node, each with a thread of its own, and when both have called it silent at once.
class observers {
public:
  observers() {
    for (const std::size_t which : {0U, 1U}) {
      auto made = cluster::make_beat_thread(
          {here, ports_[which], which + 2, [this, which](const auto& news) { hear(which, news); }});
      if (!made)
        throw std::runtime_error{made.fault()};
      beats_[which] = std::move(made).value();
    }
  }

  chaos::program start_node() {
    const auto ports = std::to_string(node_port_) + "," + std::to_string(ports_[0]) + "," + std::to_string(ports_[1]);
    for (const auto& each : beats_)
      each->begin({node_id, node_id, at(node_port_), {}});
    auto node = chaos::program::run({"/proc/self/exe", {"cluster", "--beats", ports}, "/dev/null"});
    require(node.has_value(), node ? "" : node.fault());
    wait_until([this] { return is_heard_[0] && is_heard_[1]; });
    return std::move(node).value();
  }

  /// Strikes the node, and makes sure that it is gone. Gives when both had noticed.
  clock::time_point end_node(chaos::program& node, int signal) {
    node.signal(signal);
    wait_until([this] { return !is_heard_[0] && !is_heard_[1]; });
    node.kill();
    std::this_thread::sleep_for(2 * cluster::beat_table::slow); // what it has sent last is read
    const std::lock_guard guard{mutex_};
    --agreed_; // this one was true
    return agreed_at_;
  }

  /// Since the last call, while no node runs.
  double false_alarms() {
    const std::lock_guard guard{mutex_};
    return std::exchange(agreed_, 0);
  }

  [[nodiscard]] bool is_real_time() const { return beats_[0]->figures().is_real_time; }

private:
  void hear(std::size_t which, const cluster::beat_news& news) {
    const std::lock_guard guard{mutex_};
    if (std::exchange(is_heard_[which], news.has_heard && !news.is_silent) && !is_heard_[0] && !is_heard_[1]) {
      ++agreed_;
      agreed_at_ = clock::now();
    }
  }

  void wait_until(const std::function<bool()>& holds) {
    for (const auto end = clock::now() + patience; clock::now() < end;
         std::this_thread::sleep_for(cluster::beat_table::slow))
      if (const std::lock_guard guard{mutex_}; holds())
        return;
    throw std::runtime_error{"the start or the end of a process was not noticed in five seconds"};
  }

  std::uint16_t node_port_ = free_port();
  std::array<std::uint16_t, 2> ports_{free_port(), free_port()};
  cluster::urgent_mutex mutex_;
  std::array<bool, 2> is_heard_{};
  int agreed_ = 0;
  clock::time_point agreed_at_;
  std::array<std::unique_ptr<cluster::beat_thread>, 2> beats_; // last: they use all of the above
};

bench_case struck_case(const std::string& name, int signal, std::size_t rounds, observers& two) {
  std::vector<double> times;
  double early = 0; // suspicions that came before the strike: they answer nothing
  progress(name);
  for (std::size_t tries = 0; times.size() < rounds; ++tries) {
    require(tries < 2 * rounds + 2, "the observers suspect the process before it is struck");
    progress("rounds", times.size(), rounds);
    auto node = two.start_node();
    std::this_thread::sleep_for(warm_up);
    const auto struck = clock::now();
    if (const auto noticed = two.end_node(node, signal); noticed > struck)
      times.push_back(std::chrono::duration<double, std::milli>(noticed - struck).count());
    else
      ++early;
  }
  std::ranges::sort(times);
  const auto rank = [&times](std::size_t percent) { return times[(times.size() * percent + 99) / 100 - 1]; };
  return {name,
          {{"detected_p50_ms", rank(50)},
           {"detected_p99_ms", rank(99)},
           {"detected_max_ms", times.back()},
           {"false_alarms", two.false_alarms() + early}},
          {},
          {},
          {{{}, "detected_p99_ms", 10}}};
}

/// How often both say at once that a process is silent which is well, beside `hogs` threads that never rest.
bench_case well_case(const std::string& name, std::size_t seconds, unsigned hogs, observers& two) {
  progress(name);
  auto node = two.start_node();
  keep_busy(hogs, std::chrono::seconds{seconds});
  two.end_node(node, SIGKILL);
  return {name,
          {{"seconds", static_cast<double>(seconds)}, {"false_alarms", two.false_alarms()}},
          {},
          {},
          {{{}, "false_alarms", 0}}};
}

} // namespace

void add_detection(report& out, const cluster_options& options) {
  observers two;
  if (options.wants("kill"))
    out.cases.push_back(struck_case("kill", SIGKILL, options.rounds, two));
  if (options.wants("freeze"))
    out.cases.push_back(struck_case("freeze", SIGSTOP, options.rounds, two));
  if (options.wants("idle"))
    out.cases.push_back(well_case("idle", options.idle_seconds, 0, two));
  if (options.wants("busy"))
    out.cases.push_back(well_case("busy", options.idle_seconds, base::usable_cores(), two));
  if (!two.is_real_time())
    out.notes.emplace_back("real-time scheduling is not allowed here: a silence takes 150 ms");
}

void be_a_node(const std::vector<std::uint16_t>& ports) {
  auto beats = cluster::make_beat_thread({here, ports.front(), node_id, [](const auto&) {}});
  if (!beats)
    throw std::runtime_error{beats.fault()};
  for (std::size_t i = 1; i < ports.size(); ++i)
    beats.value()->begin({i, i + 1, at(ports[i]), {}});
  for (;;)
    ::pause();
}

} // namespace cafnode::bench

#include "bench/cluster_bench.hpp"

#include "runtime/cluster/beats/beat_thread.hpp"

#include <algorithm>
#include <atomic>
#include <chrono>
#include <csignal>
#include <fcntl.h>
#include <memory>
#include <netinet/in.h>
#include <spawn.h>
#include <stdexcept>
#include <sys/socket.h>
#include <sys/wait.h>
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

std::uint16_t free_port() {
  const int probe = ::socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0);
  sockaddr_in own{};
  own.sin_family = AF_INET;
  own.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  socklen_t size = sizeof own;
  const bool has_one = ::bind(probe, reinterpret_cast<const sockaddr*>(&own), size) == 0 &&
                       ::getsockname(probe, reinterpret_cast<sockaddr*>(&own), &size) == 0;
  ::close(probe);
  if (!has_one)
    throw std::runtime_error{"there is no free UDP port"};
  return ntohs(own.sin_port);
}

/// One that listens to the node, and knows since when it hears nothing.
class observer {
public:
  observer(std::uint64_t id, std::uint16_t node_port) : id_{id}, node_port_{node_port}, port_{free_port()} {
    auto made = cluster::make_beat_thread(here, port_, id, [this](const cluster::beat_news& news) {
      has_heard_ = news.has_heard;
      if (news.is_silent && news.has_heard && silent_since_.load() == 0)
        silent_since_ = clock::now().time_since_epoch().count();
      else if (!news.is_silent)
        silent_since_ = 0;
    });
    if (!made)
      throw std::runtime_error{made.fault()};
    beats_ = std::move(made).value();
  }

  void begin() {
    beats_->end(node_id);
    silent_since_ = 0;
    has_heard_ = false;
    beats_->begin({node_id, node_id, at(node_port_), {}});
  }

  [[nodiscard]] std::uint16_t port() const noexcept { return port_; }

  [[nodiscard]] clock::time_point silent_since() const {
    return clock::time_point{clock::duration{silent_since_.load()}};
  }

  [[nodiscard]] bool is_real_time() const { return beats_->figures().is_real_time; }

private:
  std::uint64_t id_;
  std::uint16_t node_port_;
  std::uint16_t port_;
  std::atomic<bool> has_heard_{false};
  std::atomic<clock::rep> silent_since_{0};
  std::unique_ptr<cluster::beat_thread> beats_;
};

pid_t start_node(std::uint16_t port, const observer& one, const observer& other) {
  const auto ports = std::to_string(port) + "," + std::to_string(one.port()) + "," + std::to_string(other.port());
  std::string program = "caf-bench";
  std::string command = "cluster";
  std::string flag = "--beats";
  std::string value = ports;
  char* words[] = {program.data(), command.data(), flag.data(), value.data(), nullptr};
  pid_t pid = 0;
  if (::posix_spawn(&pid, "/proc/self/exe", nullptr, nullptr, words, environ) != 0)
    throw std::runtime_error{"the process that is to be killed cannot be started"};
  return pid;
}

/// Milliseconds until both have noticed.
double strike(int signal, std::uint16_t port, observer& one, observer& other) {
  const auto node = start_node(port, one, other);
  std::this_thread::sleep_for(std::chrono::milliseconds{100});
  one.begin();
  other.begin();
  std::this_thread::sleep_for(warm_up);
  const auto struck = clock::now();
  ::kill(node, signal);
  auto noticed = clock::time_point{};
  while (noticed == clock::time_point{} && clock::now() - struck < patience) {
    std::this_thread::sleep_for(std::chrono::milliseconds{1});
    const auto first = one.silent_since();
    const auto second = other.silent_since();
    if (first > struck && second > struck)
      noticed = std::max(first, second);
  }
  ::kill(node, SIGKILL);
  ::waitpid(node, nullptr, 0);
  if (noticed == clock::time_point{})
    throw std::runtime_error{"the end of a process was not noticed in five seconds"};
  return std::chrono::duration<double, std::milli>(noticed - struck).count();
}

double part_of(const std::vector<double>& sorted, double part) {
  return sorted[std::min(sorted.size() - 1, static_cast<std::size_t>(part * static_cast<double>(sorted.size())))];
}

bench_case struck_case(const std::string& name, int signal, std::size_t rounds, std::uint16_t port, observer& one,
                       observer& other) {
  std::vector<double> times;
  for (std::size_t i = 0; i < rounds; ++i)
    times.push_back(strike(signal, port, one, other));
  std::sort(times.begin(), times.end());
  return {name,
          {{"detected_p50_ms", part_of(times, 0.5)},
           {"detected_p99_ms", part_of(times, 0.99)},
           {"detected_max_ms", times.back()}},
          {},
          {},
          {{{}, "detected_p99_ms", 10}}};
}

/// How often both say at once that a process is silent which is well.
bench_case idle_case(std::size_t seconds, std::uint16_t port, observer& one, observer& other) {
  const auto node = start_node(port, one, other);
  std::this_thread::sleep_for(std::chrono::milliseconds{100});
  one.begin();
  other.begin();
  std::size_t alarms = 0;
  bool was_alarm = false;
  for (const auto end = clock::now() + std::chrono::seconds{seconds}; clock::now() < end;) {
    std::this_thread::sleep_for(std::chrono::milliseconds{1});
    const auto none = clock::time_point{};
    const bool is_alarm = one.silent_since() != none && other.silent_since() != none;
    alarms += is_alarm && !was_alarm ? 1 : 0;
    was_alarm = is_alarm;
  }
  ::kill(node, SIGKILL);
  ::waitpid(node, nullptr, 0);
  return {"idle",
          {{"seconds", static_cast<double>(seconds)}, {"false_alarms", static_cast<double>(alarms)}},
          {},
          {},
          {{{}, "false_alarms", 0}}};
}

} // namespace

report run_cluster(const cluster_options& options) {
  if (!options.beats.empty())
    be_a_node(options.beats);
  const auto port = free_port();
  observer one{2, port};
  observer other{3, port};
  const auto is_wanted = [&](const char* name) {
    return options.cases.empty() || std::find(options.cases.begin(), options.cases.end(), name) != options.cases.end();
  };
  report out{"cluster", {}};
  if (is_wanted("kill"))
    out.cases.push_back(struck_case("kill", SIGKILL, options.rounds, port, one, other));
  if (is_wanted("freeze"))
    out.cases.push_back(struck_case("freeze", SIGSTOP, options.rounds, port, one, other));
  if (is_wanted("idle"))
    out.cases.push_back(idle_case(options.idle_seconds, port, one, other));
  if (!one.is_real_time())
    out.notes.emplace_back("real-time scheduling is not allowed here: a silence takes 150 ms");
  return out;
}

void be_a_node(const std::vector<std::uint16_t>& ports) {
  auto beats = cluster::make_beat_thread(here, ports.front(), node_id, [](const auto&) {});
  if (!beats)
    throw std::runtime_error{beats.fault()};
  for (std::size_t i = 1; i < ports.size(); ++i)
    beats.value()->begin({i, i + 1, at(ports[i]), {}});
  for (;;)
    ::pause();
}

} // namespace cafnode::bench

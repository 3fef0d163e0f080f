#include "bench/cluster_bed.hpp"

#include "bench/contest.hpp"
#include "runtime/base/descriptor.hpp"
#include "runtime/cluster/beats/beat_port.hpp"
#include "runtime/cluster/links/line_session.hpp"
#include "runtime/host/clock.hpp"
#include "runtime/identity/link_handshake.hpp"
#include "runtime/identity/trial_cluster.hpp"

#include <csignal>
#include <filesystem>
#include <netinet/tcp.h>
#include <numeric>
#include <stdexcept>
#include <sys/prctl.h>
#include <sys/wait.h>

namespace cafnode::bench {

namespace {

/// `call` is bind or connect.
bool at_loopback(int (*call)(int, const sockaddr*, socklen_t), int socket, std::uint16_t port) {
  const auto place = cluster::read_place("127.0.0.1:" + std::to_string(port)).value();
  return call(socket, reinterpret_cast<const sockaddr*>(&place.where), place.size) == 0;
}

/// Over a socket that blocks.
cluster::line_session shake_hands(identity::link_tls_source& tls, identity::link_end end, int socket) {
  const int on = 1;
  ::setsockopt(socket, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
  const auto now = host::machine_clock{}.now();
  identity::link_handshake hands{tls.current(now.wall).value(), end, socket, {"bench"}, now.wall,
                                 base::time_point::max()};
  if (hands.step(now.steady) != identity::link_step::done)
    throw std::runtime_error{"bare TLS: no handshake"};
  cluster::line_session made{socket, hands.release()};
  made.read_ahead();
  return made;
}

} // namespace

std::uint16_t free_port() {
  static auto last = static_cast<std::uint16_t>(20'000 + ::getpid() % 100 * 100);
  const auto is_free = [](int kind) {
    return at_loopback(::bind, base::descriptor{::socket(AF_INET, kind, 0)}.get(), last);
  };
  while (++last < 32'768)
    if (is_free(SOCK_STREAM) && is_free(SOCK_DGRAM))
      return last;
  throw std::runtime_error{"there is no free port"};
}

side_process::side_process(const std::function<void()>& work) : id_{::fork()} {
  if (id_ < 0)
    throw std::runtime_error{"no other process can be started"};
  if (id_ != 0)
    return;
  ::prctl(PR_SET_PDEATHSIG, SIGKILL);
  try {
    work();
  } catch (const std::exception& problem) {
    std::fprintf(stderr, "caf-bench: %s\n", problem.what());
  }
  ::_exit(0);
}

side_process::~side_process() {
  ::kill(id_, SIGKILL);
  ::waitpid(id_, nullptr, 0);
}

double side_process::processor_seconds() const {
  clockid_t its{};
  timespec used{};
  if (::clock_getcpuclockid(id_, &its) != 0 || ::clock_gettime(its, &used) != 0)
    throw std::runtime_error{"a process that is measured has ended"};
  return static_cast<double>(used.tv_sec) + static_cast<double>(used.tv_nsec) / 1e9;
}

trial_nodes::trial_nodes(std::size_t count) : folder_{std::filesystem::temp_directory_path()} {
  std::vector<identity::node_name> names;
  for (std::size_t place = 0; place < count; ++place) {
    names.push_back({"bench", "bench", name(place)});
    ports_.push_back(free_port());
  }
  if (const auto made = identity::write_trial_cluster(folder(), names, host::machine_clock{}.now().wall); !made)
    throw std::runtime_error{made.fault().message};
}

std::shared_ptr<identity::link_tls_source> trial_nodes::tls(std::size_t place) const {
  return std::make_shared<identity::link_tls_source>(
      identity::identity_files{folder() + "/" + name(place) + ".pem", folder() + "/ca.crt"});
}

/// A record for each message, and no runtime at all.
figures talk_over_tls(const trial_nodes& two, const talk_plan& plan) {
  const auto port = free_port();
  const base::descriptor door{::socket(AF_INET, SOCK_STREAM, 0)}, own{::socket(AF_INET, SOCK_STREAM, 0)};
  if (!at_loopback(::bind, door.get(), port) || ::listen(door.get(), 1) != 0 ||
      !at_loopback(::connect, own.get(), port))
    throw std::runtime_error{"bare TLS: no connection"};
  const std::string word(talk_plan::bytes, '!');
  auto heard = word;
  const side_process echo{[&] {
    auto there = shake_hands(*two.tls(1), identity::link_end::listening, ::accept(door.get(), nullptr, nullptr));
    for (std::size_t arrived = 0; there.read(heard) && (heard == word || there.write(counted_message(arrived)));)
      ++arrived;
  }};
  auto here = shake_hands(*two.tls(0), identity::link_end::dialing, own.get());
  std::size_t sent = 0;
  const auto ask_after = [&](std::size_t words) {
    const auto question = counted_message(sent + words);
    sent += words + 1;
    const auto began = base::clock::now();
    while (words-- > 0 && here.write(word))
      continue;
    if (!here.write(question) || here.read(heard) != talk_plan::bytes)
      throw std::runtime_error{"bare TLS: no answer"};
    const std::chrono::duration<double, std::micro> took = base::clock::now() - began;
    require(heard == question, "bare TLS: an answer does not match its question");
    return took.count();
  };
  std::vector<double> times;
  for (std::size_t i = 0; i < talk_plan::warm_up + plan.asks + plan.batches(); ++i)
    times.push_back(ask_after(i < talk_plan::warm_up + plan.asks ? 0 : talk_plan::batch));
  return talk_figures(plan, times);
}

std::string counted_message(std::size_t count) {
  auto text = std::to_string(count);
  text.resize(talk_plan::bytes, '?');
  return text;
}

figures talk_figures(const talk_plan& plan, const std::vector<double>& times_us) {
  const auto batches = times_us.end() - static_cast<std::ptrdiff_t>(plan.batches());
  std::vector<double> asks{times_us.begin() + talk_plan::warm_up, batches};
  auto out = percentiles(asks);
  out.emplace_back("per_s", 1e6 * static_cast<double>(plan.batches() * talk_plan::batch) /
                                std::accumulate(batches, times_us.end(), 0.));
  return out;
}

} // namespace cafnode::bench

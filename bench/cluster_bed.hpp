#pragma once

#include "bench/report.hpp"
#include "bench/scratch_folder.hpp"
#include "runtime/identity/link_tls.hpp"

#include <functional>
#include <sys/types.h>

// What the benchmarks of a cluster stand on. All of it throws std::runtime_error where it cannot be had.
namespace cafnode::bench {

/// One of loopback that TCP and UDP have free, below those that the system gives out by itself.
[[nodiscard]] std::uint16_t free_port();

/// Does `work` in a process of its own, until this goes. Only while the caller has no other thread.
class side_process {
public:
  explicit side_process(const std::function<void()>& work);
  side_process(const side_process&) = delete;
  side_process& operator=(const side_process&) = delete;
  ~side_process();

  [[nodiscard]] double processor_seconds() const;

private:
  pid_t id_;
};

/// Names, ports and certificates for some nodes of the region `bench`.
class trial_nodes {
public:
  explicit trial_nodes(std::size_t count);

  [[nodiscard]] const std::string& folder() const noexcept { return folder_.path(); }

  [[nodiscard]] static std::string name(std::size_t place) { return "node-" + std::to_string(place + 1); }

  [[nodiscard]] std::uint16_t port(std::size_t place) const { return ports_[place]; }

  [[nodiscard]] std::string address(std::size_t place) const { return "127.0.0.1:" + std::to_string(port(place)); }

  [[nodiscard]] std::shared_ptr<identity::link_tls_source> tls(std::size_t place) const;

private:
  scratch_folder folder_;
  std::vector<std::uint16_t> ports_;
};

/// Two processes: one asks the other, one question at a time; then it tells, and asks after each batch.
struct talk_plan {
  static constexpr std::size_t bytes = 64;
  static constexpr std::size_t warm_up = 1'000; // questions that do not count
  static constexpr std::size_t batch = 1'000;

  std::size_t asks = 0;
  bool has_tls = true;
  bool on_other_thread = false; // than that of the links

  [[nodiscard]] std::size_t batches() const noexcept { return asks * 20 / batch; }
};

/// A question says how many messages were sent before it, and its answer how many have arrived. They must be equal.
[[nodiscard]] std::string counted_message(std::size_t count);

/// p50_us, p99_us and per_s, of the times of all rounds.
[[nodiscard]] figures talk_figures(const talk_plan& plan, const std::vector<double>& times_us);

// Each gives those, and is for a process of its own.
[[nodiscard]] figures talk_as_actors(const trial_nodes& two, const talk_plan& plan);
[[nodiscard]] figures talk_over_tls(const trial_nodes& two, const talk_plan& plan);

} // namespace cafnode::bench

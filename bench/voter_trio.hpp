#pragma once

#include "bench/report.hpp"
#include "bench/scratch_folder.hpp"
#include "chaos/stage/program.hpp"
#include "chaos/ways/distances.hpp"
#include "runtime/base/time.hpp"
#include "runtime/net/http_client.hpp"

#include <array>

namespace cafnode::bench {

/// Three real processes that elect a leader: ours, or etcd's. All of it throws std::runtime_error where it cannot be
/// had.
class voter_trio {
public:
  static constexpr std::size_t count = 3;

  struct reign {
    std::size_t place = 0;
    std::int64_t term = 0;
    base::time_point since{};
    figures steps{}; // in ms before `since`
    std::int64_t lapses = 0;
  };

  virtual ~voter_trio() { std::ranges::for_each(running_, &chaos::program::kill); }

  /// Waits until all three are in step.
  reign settle();

  /// Waits until another one leads, in a later term.
  reign await_successor(const reign& before);

  void signal(std::size_t place, int number);

  /// What runs there is killed first.
  void start(std::size_t place);

  /// Cuts one off, and gives what heals that.
  virtual std::function<void()> cut(std::size_t place) = 0;

  /// What writes 128 bytes.
  [[nodiscard]] virtual net::http_call write_call(std::size_t place) const = 0;

protected:
  struct look {
    std::optional<reign> leads;
    bool is_in_step = false;
  };

  explicit voter_trio(const std::string& above) : folder_{above} {}

  [[nodiscard]] virtual look look_at(std::size_t place) const = 0;
  [[nodiscard]] virtual std::vector<std::string> command(std::size_t place) const = 0;

  scratch_folder folder_;
  std::chrono::milliseconds look_every_{2};

private:
  std::array<chaos::program, count> running_;
};

/// With their logs below `folder`. With distances, even `none`, the shim is between them, and they can be cut.
[[nodiscard]] std::unique_ptr<voter_trio> our_trio(const std::string& folder, std::optional<chaos::distances> apart);

/// With their log on that member of etcd.
[[nodiscard]] std::unique_ptr<voter_trio> our_trio_on(const voter_trio& etcd, std::size_t member,
                                                      const std::string& folder);

[[nodiscard]] bool has_etcd();

/// Null: it is not installed. Its election timeout is ten heartbeats.
[[nodiscard]] std::unique_ptr<voter_trio> etcd_trio(const std::string& folder, int heartbeat_ms);

} // namespace cafnode::bench

#pragma once

#include "runtime/cluster/beats/beat_bell.hpp"
#include "runtime/cluster/beats/beat_thread.hpp"
#include "runtime/cluster/beats/introducer.hpp"
#include "runtime/cluster/beats/master_sight.hpp"
#include "runtime/cluster/beats/urgent_mutex.hpp"

#include <atomic>
#include <mutex>
#include <thread>
#include <vector>

namespace cafnode::cluster {

/// A detector without a node around it: what cafnode/heartbeat.h gives to other languages, and says the rules of. What
/// is wrong is thrown as a sentence, which that border catches. Any thread.
class master_watch {
public:
  static constexpr std::size_t peers_max = 14;

  using on_change = std::function<void(const master_sight&)>;

  master_watch(std::string name, const std::string& address, std::span<const unsigned char> secret);
  ~master_watch();

  void add_peer(const std::string& name, const std::string& address);
  void set_timeout(std::chrono::milliseconds least);
  void update(std::uint64_t term, bool leads, bool has_quorum);
  void call(on_change wanted);
  [[nodiscard]] master_sight sight();
  [[nodiscard]] std::uint32_t timeout_us();

private:
  struct peer {
    std::string name;
    std::string address;
    introducer hello;
  };

  /// What the thread of the heartbeats leaves for ours.
  struct mail {
    std::array<beat_news, peers_max> news{};
    std::array<beat_datagram, 64> strangers{};
    std::size_t stranger_count = 0;
  };

  void run();
  void meet(std::span<const unsigned char> datagram);
  [[nodiscard]] beat_news news_of(std::size_t place);
  master_sight look();

  const std::string name_;
  const std::string address_;
  const beat_key secret_;
  const std::uint64_t life_id_;
  beat_bell bell_;
  std::atomic<bool> ends_{false};
  urgent_mutex mail_mutex_;
  mail mail_;
  std::mutex mutex_; // of what follows
  std::vector<peer> peers_;
  beat_role role_{.is_voter = true};
  std::uint64_t latest_term_ = 0;
  std::uint64_t settled_us_ = 0; // until then a master may not have been found
  on_change on_change_;
  std::optional<std::pair<bool, bool>> told_;
  std::unique_ptr<beat_thread> beats_;
  std::thread thread_;
};

} // namespace cafnode::cluster

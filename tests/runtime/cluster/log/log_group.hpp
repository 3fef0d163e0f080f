#pragma once

#include "runtime/cluster/master/etcd_log.hpp"
#include "tests/runtime/cluster/log/etcd_service.hpp"

#include <array>
#include <atomic>
#include <deque>

namespace cafnode::test {

/// What happens between one node and etcd.
struct etcd_path {
  bool holds_requests = false; // in `held`; the node hears that they have timed out
  std::atomic<bool> drops_events{false};
  std::atomic<int> answers_to_lose{0}; // of transactions that write values
  std::vector<consensus::etcd::transaction> held;
};

/// Three nodes that know their logs only as a cluster_log. The test is their keeper, their links and their detector,
/// and checks at each step that no two hold a lease.
class log_group {
public:
  static constexpr std::size_t size = 3;

  struct node;

  /// Starts all three, and waits for a master.
  explicit log_group(bool is_on_etcd, std::unique_ptr<etcd_service> service = make_etcd_service(), bool starts = true);
  ~log_group();

  /// What ran there before is killed.
  void start(std::size_t place, const std::function<void(cluster::log_inputs&, cluster::etcd_inputs&)>& change = {});
  void kill(std::size_t place);
  void freeze(std::size_t place, bool is_frozen);
  void cut_off(std::size_t place, bool is_cut_off);

  void pass(base::duration span);
  void await(const char* what, const std::function<bool()>& holds);
  /// The master, once all nodes that run and are linked know it and each other.
  std::size_t await_master();

  /// Gives the answer, when there is one.
  std::shared_ptr<std::optional<consensus::wish_answer>> begin(std::size_t place, consensus::wish wanted);
  consensus::wish_answer ask(std::size_t place, consensus::wish wanted);
  /// Gives its revision. Repeats while the answer is that nothing happened.
  consensus::log_index write(std::size_t place, consensus::command what);
  /// All values, once the node has applied `revision`.
  std::vector<consensus::value> values(std::size_t place, consensus::log_index revision);
  cluster::log_copy copy(std::size_t place);

  [[nodiscard]] static std::string name(std::size_t place) { return {static_cast<char>('a' + place)}; }

  [[nodiscard]] cluster::cluster_log& log(std::size_t place);
  [[nodiscard]] consensus::log_status status(std::size_t place) const;
  [[nodiscard]] bool has_lease(std::size_t place) const;

  [[nodiscard]] etcd_path& path(std::size_t place) { return paths_.at(place); }

  [[nodiscard]] etcd_service& etcd() { return *service_; }

private:
  void step();
  [[nodiscard]] bool is_active(std::size_t place) const;

  bool is_on_etcd_;
  std::unique_ptr<etcd_service> service_;
  std::uint64_t starts_ = 0;
  std::array<etcd_path, size> paths_;
  std::array<std::unique_ptr<node>, size> nodes_;
};

} // namespace cafnode::test

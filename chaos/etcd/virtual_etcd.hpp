#pragma once

#include "chaos/etcd/etcd_store.hpp"
#include "runtime/base/rng.hpp"
#include "sim/virtual/agenda.hpp"

#include <array>
#include <memory>

namespace cafnode::chaos {

/// What goes wrong with etcd, for one node or for all.
enum class etcd_fault : std::uint8_t {
  lost_answers, // requests are committed, and time out
  late_commits, // requests time out, and are committed up to 3 s later
  no_leader,    // requests fail or hang, and watches end or fall silent
  silent_watch, // a member without a quorum: the watch stays open and brings nothing
  lost_events,  // the watch leaves revisions out
  late_events,  // the watch lags by up to a second
  compaction,   // once
  full_quota
};

inline constexpr std::array<std::string_view, 8> etcd_fault_names{
    "etcd_lost_answers", "etcd_late_commits", "etcd_no_leader",  "etcd_silent_watch",
    "etcd_lost_events",  "etcd_late_events",  "etcd_compaction", "etcd_full_quota"};

/// An etcd cluster in virtual time, as its clients see it. One thread.
class virtual_etcd {
public:
  /// `world` outlives it, and runs nothing after its end.
  virtual_etcd(sim::agenda& world, std::uint64_t seed) : world_{world}, chance_{seed} {}

  /// Its callbacks come through `io`, which stands still with the node and outlives this.
  [[nodiscard]] std::unique_ptr<consensus::etcd::client> client_for(std::string node, sim::agenda& io);

  /// An empty `node` means all.
  void strike(etcd_fault what, const std::string& node, base::duration lasts);

  void heal() { faults_.clear(); }

  /// Ends all watches, and goes on from a snapshot.
  void restore(etcd_store snapshot);

  /// As a person with etcdctl would.
  consensus::etcd::outcome apply(const consensus::etcd::transaction& wanted);

  [[nodiscard]] const etcd_store& store() const noexcept { return store_; }

  /// How often each fault has met a request or a watch, by its name.
  [[nodiscard]] const std::map<std::string, std::uint64_t>& hits() const noexcept { return hits_; }

private:
  class node_client;
  struct connection;

  struct active_fault {
    etcd_fault what;
    std::string node;
    base::time_point until;
  };

  [[nodiscard]] bool suffers(etcd_fault what, const std::string& node);

  void count(etcd_fault what) { ++hits_[std::string{etcd_fault_names.at(static_cast<std::size_t>(what))}]; }

  [[nodiscard]] base::duration travel() { return std::chrono::microseconds{chance_.between(300, 2'000)}; }

  void transact(const std::shared_ptr<connection>& from, consensus::etcd::transaction wanted, base::duration timeout,
                std::function<void(consensus::etcd::outcome)> done);
  void feed(const std::shared_ptr<connection>& to);
  void end_watch(const std::shared_ptr<connection>& of, consensus::etcd::failure why);
  void deliver(const std::shared_ptr<connection>& to, base::time_point at, std::function<void()> call);

  sim::agenda& world_;
  base::rng chance_;
  etcd_store store_;
  std::vector<std::shared_ptr<connection>> connections_;
  std::vector<active_fault> faults_;
  std::map<std::string, std::uint64_t> hits_;
};

} // namespace cafnode::chaos

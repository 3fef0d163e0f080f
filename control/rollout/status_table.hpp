#pragma once

#include "conf/cluster_document.hpp"
#include "control/rollout/records.hpp"

#include <atomic>
#include <mutex>

namespace cafnode::control::rollout {

/// The cluster's document that a node runs. It is kept in the state folder, so that a restart begins with it.
struct applied_document {
  std::uint64_t number = 0;
  std::string hash{}; // empty: none
  std::string text{};
  std::string node{}; // whom it was composed for
  std::string region{};
  std::uint64_t own_version = 0; // in the node's own store: what ran before the first document
};

template<class Archive>
void fields(Archive& all, applied_document& of) {
  all(of.number, of.hash, of.text, of.node, of.region, of.own_version);
}

/// The text that a node runs: its own file with the cluster's document over it. The fault names the place.
[[nodiscard]] base::result<std::string, std::string> compose_text(const conf::loaded& file, std::string name,
                                                                  const applied_document& document);

/// What the rollout service shares with the rest of its node. Any thread.
class status_table {
public:
  std::atomic<std::uint64_t> running{0};
  std::atomic<bool> in_sync{true};
  std::atomic<bool> differs{false}; // what runs is not the file with the document over it
  /// The node has read the log, and runs the version that the cluster has decided on, if there is any.
  std::atomic<bool> is_final{false};

  [[nodiscard]] applied_document document() const {
    const std::lock_guard guard{mutex_};
    return document_;
  }

  void set_document(applied_document document) {
    const std::lock_guard guard{mutex_};
    document_ = std::move(document);
  }

  /// Empty: the node has taken the cluster's configuration, or there is none.
  [[nodiscard]] std::string why_not_ready() const {
    const std::lock_guard guard{mutex_};
    return why_not_ready_;
  }

  void set_readiness(std::string why_not) {
    const std::lock_guard guard{mutex_};
    why_not_ready_ = std::move(why_not);
  }

  /// Empty: the node runs the version that it should, or has not failed at it.
  [[nodiscard]] std::string why_refused() const {
    const std::lock_guard guard{mutex_};
    return why_refused_;
  }

  void set_refusal(std::string why) {
    const std::lock_guard guard{mutex_};
    why_refused_ = std::move(why);
  }

private:
  mutable std::mutex mutex_;
  applied_document document_;
  std::string why_refused_;
  std::string why_not_ready_ = "the node has not looked for the cluster's configuration yet";
};

} // namespace cafnode::control::rollout

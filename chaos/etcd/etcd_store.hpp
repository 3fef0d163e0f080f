#pragma once

#include "runtime/consensus/etcd/client.hpp"

#include <deque>
#include <map>

namespace cafnode::chaos {

/// A model of what etcd's members agree on: keys, their history, and the quota. A copy is a snapshot. Pure.
class etcd_store {
public:
  using key_value = consensus::etcd::key_value;
  using revision_number = consensus::etcd::revision_number;

  [[nodiscard]] consensus::etcd::outcome apply(const consensus::etcd::transaction& wanted);

  /// The changes of these keys from a revision on.
  [[nodiscard]] std::vector<key_value> events(const std::string& key, const std::string& end,
                                              revision_number from) const;

  /// Forgets the history before the present revision.
  void compact();

  [[nodiscard]] revision_number revision() const noexcept { return revision_; }

  [[nodiscard]] revision_number compacted() const noexcept { return compacted_; }

  bool is_full = false; // the alarm of the quota: it refuses every transaction that has a put

private:
  struct change {
    key_value now;
    std::optional<key_value> before;
  };

  [[nodiscard]] bool holds(const consensus::etcd::condition& one) const;
  [[nodiscard]] std::vector<key_value> read(const consensus::etcd::operation& get) const;
  void write(const consensus::etcd::operation& one, revision_number at);

  std::map<std::string, key_value> keys_;
  std::deque<change> history_;
  revision_number revision_ = 1;
  revision_number compacted_ = 0;
};

} // namespace cafnode::chaos

#pragma once

#include "runtime/base/level.hpp"
#include "runtime/consensus/etcd/client.hpp"
#include "runtime/consensus/log/kept_state.hpp"

#include <span>

namespace cafnode::consensus::etcd {

// What the log keeps in etcd; docs/internals/etcd.md has the reasons.

/// Nodes of different levels have no link, but may all reach etcd. A node stops at a head of a higher format, so the
/// first head of a master of this level fences the nodes of lower levels for good.
inline constexpr std::uint32_t latest_format = base::level;
inline constexpr base::duration lease_max = std::chrono::seconds{1};

/// The keys of one cluster.
struct key_layout {
  /// `prefix` ends with a slash.
  explicit key_layout(const std::string& prefix)
      : begin{prefix},
        end{end_of(prefix)},
        master{prefix + "master"},
        head{prefix + "head"},
        values{prefix + "v/"},
        values_end{end_of(values)},
        absent{prefix + "absent"} {}

  [[nodiscard]] static std::string end_of(std::string prefix) {
    ++prefix.back();
    return prefix;
  }

  /// Changes nothing, but takes a transaction through etcd's own log: a plain read may be stale after a pause.
  [[nodiscard]] operation barrier() const { return {operation::kind::erase, absent}; }

  std::string begin;
  std::string end;
  std::string master;
  std::string head;
  std::string values;
  std::string values_end;
  std::string absent;
};

/// The key `master`. Every write is conditional on it.
struct claim {
  std::uint32_t format = latest_format;
  std::string cluster{};
  term_number epoch = 0;
  std::string node{};            // empty: the master has ended its lease
  std::uint64_t incarnation = 0; // of that node's process
  std::int64_t lease_ns = 0;
  std::int64_t inherited_ns = 0; // of earlier masters: waited out before the first head of this epoch
  std::string successor{};       // whom a master that has ended its lease wants
  bool is_ordered = false;       // by a person
};

/// One command of a transaction. The bytes of a put are in the key that it wrote.
struct step {
  std::string key;
  bool is_put = false;
  bool is_emptying = false;
};

/// The key `head`, which every transaction of a master writes.
struct head {
  std::uint32_t format = latest_format;
  std::string cluster{};
  log_name name{};
  position at{};
  std::uint64_t sequence = 0; // counts transactions
  std::uint64_t checksum = 0; // of all values
  std::vector<std::string> ranking{};
  std::vector<step> steps{}; // the last one has the index of `at`
};

/// A whole log, to be written into etcd.
struct log_content {
  head top{};
  std::vector<shared_value> values{}; // by key
};

[[nodiscard]] std::string encoded(const claim& what);
[[nodiscard]] std::string encoded(const head& what);

/// None: the key is absent, or this is not what a node writes.
[[nodiscard]] std::optional<claim> read_claim(std::string_view bytes);
[[nodiscard]] std::optional<head> read_head(std::string_view bytes);
[[nodiscard]] shared_value read_value(const key_layout& keys, const key_value& stored);

/// Makes etcd have `one` under `key`, or nothing where that is null.
[[nodiscard]] operation storing(const key_layout& keys, const std::string& key, const value* one);

/// Holds while the key is as it was read.
[[nodiscard]] condition unchanged(const key_value& read);

/// The checksum of all values is the sum of these.
[[nodiscard]] std::uint64_t checksum_of(const value& one) noexcept;
[[nodiscard]] std::uint64_t checksum_of(std::span<const shared_value> values) noexcept;

/// The keys under which two lists, each by key, differ.
[[nodiscard]] std::vector<std::string> differing_keys(std::span<const shared_value> left,
                                                      std::span<const shared_value> right);

} // namespace cafnode::consensus::etcd

#pragma once

#include "runtime/consensus/log/entry.hpp"

#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <string_view>
#include <vector>

namespace cafnode::consensus {

/// Sets a value, or removes it. In a queue (queue_key.hpp) it appends one under the next number; under the key of an
/// entry it removes all up to that but the last, or, with no bytes in its value, empties that one.
struct command {
  term_number epoch = 0; // under which it was decided
  std::string key;
  std::optional<std::string> bytes{};
  std::optional<log_index> if_revision{}; // only where the value has this one; 0: where there is none
};

/// What became of a command; the same on every member.
enum class effect : std::uint8_t { done, stale_epoch, conflict, full };

struct value {
  std::string key;
  std::optional<std::string> bytes; // none: it was removed
  log_index revision = 0;           // of the entry that did it

  /// What it takes of a message, at most.
  [[nodiscard]] std::size_t weight() const noexcept { return key.size() + (bytes ? bytes->size() : 0) + 24; }

  friend bool operator==(const value&, const value&) = default;
};

using shared_value = std::shared_ptr<const value>;

/// A page of what has happened after a revision, oldest first.
struct changes {
  std::vector<value> values;
  log_index resume = 0; // where the next page begins
  bool has_gap = false; // what was replaced or removed since then is not all known any more
};

/// The state machine: what the committed commands add up to, by key and by revision. Pure.
class value_table {
public:
  static constexpr std::size_t key_bytes_max = 256;
  static constexpr std::size_t value_bytes_max = 32'768;
  /// Queues have room of their own: no user can take what orders need.
  static constexpr std::size_t keys_max = 65'536;
  static constexpr std::size_t bytes_max = std::size_t{64} << 20U;
  static constexpr std::size_t queue_bytes_max = 4 * bytes_max; // two checkpoints, and what is between them
  static constexpr std::size_t past_max = 1'024;                // replaced and removed values, for those who watch
  static constexpr std::size_t page_bytes = 262'144;

  value_table() = default;
  value_table(const std::vector<shared_value>& values, log_index as_of);

  /// `at` is where it stands in the log: a command of another epoch than that term changes nothing.
  effect apply(command what, position at);

  /// Null: there is none.
  [[nodiscard]] const value* find(std::string_view key) const;
  /// The first whose key is not before this one; null: there is none.
  [[nodiscard]] const value* first_from(std::string_view key) const;

  /// All, by key. Values never change, so none is copied.
  [[nodiscard]] std::vector<shared_value> all() const;

  [[nodiscard]] changes since(log_index revision, std::string_view prefix) const;
  /// The number of its latest entry; 0: it has none.
  [[nodiscard]] std::uint64_t last_in(std::string_view queue) const;

  /// Nothing has changed after it.
  [[nodiscard]] log_index revision() const noexcept { return revision_; }

  [[nodiscard]] std::size_t size() const noexcept { return by_key_.size(); }

  [[nodiscard]] std::size_t bytes() const noexcept { return of_queues_.bytes + of_others_.bytes; }

private:
  struct room {
    std::size_t keys = 0;
    std::size_t bytes = 0;
  };

  [[nodiscard]] room& room_of(const value& one) noexcept;
  void release(const value& one);
  void trim(std::string_view through);
  void empty(const std::string& key);
  void add(const shared_value& one);
  void retire(log_index revision);

  std::map<std::string_view, shared_value> by_key_; // each key is that of its value
  std::map<log_index, shared_value> by_revision_;   // the past ones, too
  std::deque<log_index> past_;
  log_index complete_after_ = 0;
  log_index revision_ = 0;
  room of_queues_;
  room of_others_;
};

template<class Archive>
void fields(Archive& all, command& of) {
  all(of.epoch, of.key, of.bytes, of.if_revision);
}

template<class Archive>
void fields(Archive& all, value& of) {
  all(of.key, of.bytes, of.revision);
}

} // namespace cafnode::consensus

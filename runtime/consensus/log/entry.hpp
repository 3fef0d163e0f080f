#pragma once

#include <compare>
#include <cstdint>
#include <string>

namespace cafnode::consensus {

/// Who has a log on one disk. It is drawn when the disk is empty, so that a node that has lost its disk is somebody
/// else. 0: nobody.
using member_id = std::uint64_t;
using term_number = std::uint64_t;
using log_index = std::uint64_t;

/// Names an entry. Of two logs the one whose last position is greater is the newer one.
struct position {
  term_number term = 0;
  log_index index = 0;

  friend auto operator<=>(const position&, const position&) = default;
};

/// Append, never renumber: disks and nodes of other versions have them.
enum class entry_kind : std::uint8_t {
  barrier = 0, // the first of a term
  pulse = 1,   // shows that disks still work, and ranks the successors of the master
  roster = 2,
  command = 3
};

struct entry {
  term_number term = 0;
  entry_kind kind = entry_kind::barrier;
  std::string bytes{};

  /// What it takes of a message, at most.
  [[nodiscard]] std::size_t weight() const noexcept { return bytes.size() + 16; }

  friend bool operator==(const entry&, const entry&) = default;
};

template<class Archive>
void fields(Archive& all, position& of) {
  all(of.term, of.index);
}

template<class Archive>
void fields(Archive& all, entry& of) {
  all(of.term, of.kind, of.bytes);
}

} // namespace cafnode::consensus

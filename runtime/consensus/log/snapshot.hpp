#pragma once

#include "runtime/consensus/log/roster.hpp"
#include "runtime/consensus/log/value_table.hpp"

namespace cafnode::consensus {

/// A part of a snapshot, as it travels and as it is written down.
struct snapshot_piece {
  position at;
  roster members;
  std::uint64_t total = 0;  // values in all pieces
  std::uint64_t offset = 0; // in those before this one
  std::vector<value> values{};
};

/// What a log adds up to at a committed position; the same whoever takes it.
struct snapshot {
  position at;
  roster members; // as of `at`
  std::vector<shared_value> values{};

  /// As many values from `offset` on as fit into `bytes`, and one at least unless that is 0.
  [[nodiscard]] snapshot_piece piece(std::uint64_t offset, std::size_t bytes) const {
    snapshot_piece part{at, members, values.size(), offset};
    for (std::size_t used = 0; offset < values.size() && bytes != 0; ++offset) {
      used += values[offset]->weight();
      if (used > bytes && !part.values.empty())
        break;
      part.values.push_back(*values[offset]);
    }
    return part;
  }
};

template<class Archive>
void fields(Archive& all, snapshot_piece& of) {
  all(of.at, of.members, of.total, of.offset, of.values);
}

} // namespace cafnode::consensus

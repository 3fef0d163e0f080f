#pragma once

#include "runtime/store/fault.hpp"
#include "runtime/store/sync_counter.hpp"

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

namespace cafnode::node {

struct counter_request {
  std::string node;
  std::string state_folder;
  std::string named_folder;                 // of --counter; empty: the first of the next is used
  std::vector<std::string> runtime_folders; // see net::counter_folders; never empty
  std::uint64_t new_id = 0;
};

/// A runtime folder that has more counters than this loses those whose state folders are gone.
inline constexpr std::size_t counters_max = 64;

/// Opens the counter of a state folder. A state has only one, since a second would fall behind and confirm an old
/// copy. So a counter that an earlier start has left in another runtime folder, or in STATE-counter, is moved here.
/// Refused: other users could reach the folder, another process has it, or it cannot be written.
[[nodiscard]] store::result<std::shared_ptr<store::sync_counter>> open_counter(const counter_request& request);

} // namespace cafnode::node

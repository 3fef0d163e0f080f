#pragma once

#include "control/config/config_version.hpp"

#include <algorithm>
#include <span>
#include <vector>

// A node's history is its account of what chaos runs have pushed, so a restart loses nothing of it.
namespace cafnode::control {

/// The history keeps so many pushes that still stand, each with the version before.
inline constexpr std::size_t run_pushes_max = 10;

[[nodiscard]] inline std::string push_reason(std::string_view run_id) {
  return "chaos run " + std::string{run_id};
}

[[nodiscard]] inline std::string take_back_reason(std::string_view run_id) {
  return "takes back the " + push_reason(run_id);
}

struct run_push {
  std::string run_id;
  std::uint64_t version = 0;
  std::uint64_t before = 0; // the version that ran until then
};

/// The pushes that nothing in `history` has taken back, the newest first.
[[nodiscard]] inline std::vector<run_push> standing_pushes(std::span<const version_entry> history) {
  std::vector<run_push> pushes;
  const auto prefix = push_reason({});
  std::uint64_t before = 0;
  for (const auto& entry : history) {
    if (entry.state != version_state::committed && entry.state != version_state::stable)
      continue;
    if (entry.source == version_source::pushed && entry.why.starts_with(prefix))
      pushes.insert(pushes.begin(), {entry.why.substr(prefix.size()), entry.number, before});
    std::erase_if(pushes, [&entry](const run_push& push) { return entry.why == take_back_reason(push.run_id); });
    before = entry.number;
  }
  pushes.resize(std::min(pushes.size(), run_pushes_max));
  return pushes;
}

} // namespace cafnode::control

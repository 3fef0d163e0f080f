#pragma once

#include <charconv>
#include <cstdint>
#include <string>
#include <string_view>

namespace cafnode::consensus {

/// Values whose keys begin so are entries of a queue, "queue/NAME/", and are numbered from 1 without a gap. A queue is
/// the log of a state machine that runs on another thread than the lease, and makes its own checkpoints.
inline constexpr std::string_view queues = "queue/";

/// A recovery goes on so many revisions later: beyond what lost voters may have told anybody. The numbers of a queue do
/// not show it, so this is how its readers know that entries may be lost.
inline constexpr std::uint64_t revision_leap = 1'000'000'000;

[[nodiscard]] inline std::string key_in(std::string_view queue, std::uint64_t number) {
  constexpr std::size_t digits = 20; // keys stand in the order of their numbers
  const auto text = std::to_string(number);
  return std::string{queue}.append(digits - text.size(), '0').append(text);
}

/// 0: the key is not of this queue.
[[nodiscard]] inline std::uint64_t number_in(std::string_view queue, std::string_view key) noexcept {
  std::uint64_t number = 0;
  if (key.starts_with(queue))
    std::from_chars(key.data() + queue.size(), key.data() + key.size(), number);
  return number;
}

} // namespace cafnode::consensus

#pragma once

#include "runtime/base/level.hpp"
#include "runtime/cluster/members/member.hpp"

#include <cstdint>
#include <string>
#include <string_view>

/// The first words over a new link, once both ends have shown their certificates: who dialed says who it is, and who
/// listens says what is to become of the link.
namespace cafnode::cluster {

/// What a connection is dialed for. A link is first one for actors; its second stream follows.
enum class line_use : std::uint8_t { actors = 0, side = 1 };

/// Of a node of another level, only the name, region, address and version are read. Every level writes these first.
struct greeting {
  member from;
  line_use use = line_use::actors;
  std::uint32_t level = base::level; // the releases up to 0.4.0 say 1
};

enum class verdict : std::uint8_t {
  welcome = 0,
  introduced = 1, // of two nodes the one whose name comes first dials: the other end will, or has done so already
  again = 2,      // an earlier link has to go first: dial again soon
  raise = 3,      // this life's number is too low: take a higher one than `number`, and dial again
  self = 4,       // the address is the dialer's own
  name_taken = 5, // another process with this name is in the cluster, and lives
  other_level = 6 // the two nodes do not link; the releases up to 0.4.0 do not say who they are
};

struct greeting_answer {
  cluster::verdict verdict = verdict::welcome;
  std::uint64_t number = 0; // of `raise`; with `other_level`, the level of the node that answers, or 0
  member from;
};

/// Tells an operator which node is refused for its level, and what to do. The name and version may be empty.
/// `cafctl node roll` reads the name and the words "an earlier level" or "a later level".
[[nodiscard]] std::string level_refusal(const member& refused, std::uint64_t level);

/// Longer ones are refused.
constexpr std::size_t greeting_bytes_max = 16'384;

// As they are written. Reading gives false for what is none; what a later version has appended is left out.
[[nodiscard]] std::string written(const greeting& hello);
[[nodiscard]] bool read(std::string_view text, greeting& hello);
[[nodiscard]] std::string written(const greeting_answer& answer);
[[nodiscard]] bool read(std::string_view text, greeting_answer& answer);
[[nodiscard]] std::string written(const gossip& told);
[[nodiscard]] bool read(std::string_view text, gossip& told);

} // namespace cafnode::cluster

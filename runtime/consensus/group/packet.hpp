#pragma once

#include "runtime/consensus/core/messages.hpp"
#include "runtime/consensus/group/fitness.hpp"
#include "runtime/consensus/group/wish.hpp"
#include "runtime/consensus/log/kept_state.hpp"

namespace cafnode::consensus {

/// What each node tells each other one, now and then, whether it has a log or not.
struct hello {
  member_id id = 0;
  std::string region;
  std::string policy;     // in words
  std::uint64_t view = 0; // a sum of the nodes that it knows, if it would found a log with them; else 0
  bool has_leader = false;
  position last;
  fitness fit;
  std::vector<member_id> lagging{}; // voters, as the master has found them
};

struct wish_passed {
  std::uint64_t token = 0;
  wish wanted;
};

struct answer_passed {
  std::uint64_t token = 0;
  wish_answer answer;
};

using packet_body = std::variant<message, hello, wish_passed, answer_passed>;

/// All that goes from node to node about the log. Below 64 kB with the bounds of `tuning` as they come.
struct packet {
  log_name log; // the sender's
  packet_body body;
};

[[nodiscard]] std::string written(const packet& what);

/// None: it is none, or of a kind that this version does not know. What a later version appends is passed over.
[[nodiscard]] std::optional<packet> read_packet(std::string_view bytes);

} // namespace cafnode::consensus

#pragma once

#include "runtime/consensus/log/snapshot.hpp"

#include <variant>

namespace cafnode::consensus {

// -- elections --------------------------------------------------------------------------------------------------------

/// Why somebody stands for election. Append, never renumber.
enum class candidacy : std::uint8_t {
  timeout = 0,   // it knows no leader, or has not heard from it for long
  suspicion = 1, // most voters miss the heartbeats of the leader
  handed = 2,    // the leader wants it
  ordered = 3    // a person has told the leader so
};

/// One round of asking. An answer counts only for the one that it names.
struct ballot {
  term_number term = 0;
  bool is_pre = false;     // only whether they would: it changes nothing
  std::uint64_t round = 0; // drawn

  friend bool operator==(const ballot&, const ballot&) = default;
};

struct vote_ask {
  ballot asked;
  position last;
  candidacy why = candidacy::timeout;
};

struct vote_granted {
  ballot asked;
  std::int64_t lease_left_ns = 0; // of what the voter has granted to earlier leaders
};

/// Append, never renumber.
enum class objection : std::uint8_t { old_term = 0, has_leader = 1, has_voted = 2, newer_log = 3 };

struct vote_refused {
  ballot asked;
  objection why = objection::old_term;
};

/// The leader has ended its lease for good, and wants this one to follow it.
struct timeout_now {
  position last;
  candidacy why = candidacy::handed;
};

/// The other answer to it is a vote_ask.
struct timeout_refused {};

// -- replication ------------------------------------------------------------------------------------------------------

/// On all that a leader sends, and sent back with each answer.
struct stamp {
  std::uint64_t sequence = 0;
  std::int64_t sent_ns = 0;  // by the leader's clock
  std::int64_t lease_ns = 0; // whoever answers grants so long
};

/// Without entries it is a heartbeat.
struct append {
  stamp sent;
  position previous;
  log_index commit = 0;
  log_index match = 0; // who holds less has lost what it has acknowledged
  std::vector<entry> entries{};
};

struct append_ok {
  stamp sent;
  log_index verified = 0; // so far it has what the leader has
  log_index matched = 0;  // and so far that is on its disk
};

struct append_refused {
  stamp sent;
  position hint; // its last entry that the leader may have, too
};

/// To the leader of an earlier term. Says nothing of the log.
struct stale {};

struct install {
  stamp sent;
  snapshot_piece piece;
};

/// Append, never renumber.
enum class install_stage : std::uint8_t { under_way = 0, piece_missed = 1, installed = 2 };

/// Says nothing of a disk: only an append_ok does.
struct install_answer {
  stamp sent;
  position at;
  install_stage stage = install_stage::under_way;
  std::uint64_t has = 0; // values
};

// -- all of them ------------------------------------------------------------------------------------------------------

using message_body = std::variant<vote_ask, vote_granted, vote_refused, timeout_now, timeout_refused, append, append_ok,
                                  append_refused, stale, install, install_answer>;

struct message {
  member_id from = 0;
  member_id to = 0;
  term_number term = 0; // always the sender's own
  message_body body;
};

} // namespace cafnode::consensus

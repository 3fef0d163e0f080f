#pragma once

#include "runtime/consensus/log/value_table.hpp"

#include <functional>

namespace cafnode::consensus {

/// Append, never renumber.
enum class act : std::uint8_t {
  write = 0,    // `what`; with epoch 0, under whichever master there is
  read = 1,     // `what.key`, under the lease: it sees all that was answered before
  transfer = 2, // to `node`; without one, to the hedge
  promote = 3,
  demote = 4,
  weigh_recovery = 5, // says what the next would lose
  recover = 6         // the node that is asked goes on as the only voter
};

/// What somebody wants of the cluster. Any node takes it to the master.
struct wish {
  act does = act::read;
  std::string node{};
  command what{};
};

/// Append, never renumber.
enum class fate : std::uint8_t {
  done = 0,
  refused = 1,     // nothing has happened, and asking again changes nothing
  unavailable = 2, // nothing has happened; it may work later
  unknown = 3,     // it may have happened, or still happen
};

struct wish_answer {
  fate was = fate::unknown;
  std::string text{}; // a sentence for who asked
  term_number epoch = 0;
  log_index revision = 0; // of what was written or read; 0: there is no such value
  std::optional<std::string> bytes{};
};

/// Called once.
using on_answer = std::function<void(wish_answer)>;

} // namespace cafnode::consensus

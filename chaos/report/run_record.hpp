#pragma once

#include "chaos/plan/fault_order.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace cafnode::chaos {

/// How one thing that a script demands came out.
enum class finding : std::uint8_t {
  waiting, // not decided yet; a run that is over has none
  passed,
  failed,
  skipped, // the run was over before it could be seen
  broken,  // it could not be found out: a fault of the runner or of the stage
};

/// Which part of a run something belongs to.
enum class run_phase : std::uint8_t { start, steady_before, steps, heal, steady_after, rest };

/// One thing that was demanded: a check of the steady state, an expectation, an invariant, the heal, a rule of the
/// judge. Times are microseconds since the run began.
struct recorded_check {
  run_phase phase = run_phase::steps;
  std::string step;  // its id; empty: of the whole run
  std::string id;    // of the check: "live-again"
  std::string wants; // in words: "connection alpha is live within 2 s"
  finding result = finding::waiting;
  std::string found;                   // in words, what was seen instead or how it came
  std::int64_t from_us = 0;            // since when it was watched
  std::int64_t at_us = 0;              // when it was decided
  std::optional<std::int64_t> most_us; // it has to come within this; none: it is about something else than how soon
  std::vector<std::string> story;      // of a failure: the latest events, a line each

  friend bool operator==(const recorded_check&, const recorded_check&) = default;
};

/// One step of the script, in its order. All stand in the record from the beginning, so that a reader of a run that
/// goes on sees what is to come.
struct recorded_step {
  std::string id;
  std::string does;          // in words: "kills tokyo/deribit/alpha/exchange_client", "waits for 5 s"
  std::int64_t from_us = -1; // -1: not begun
  std::int64_t to_us = -1;   // -1: not over
  bool is_aborted = false;   // the run has ended before the step's time was over

  friend bool operator==(const recorded_step&, const recorded_step&) = default;
};

struct recorded_fault {
  std::string step;
  fault_order what;
  std::vector<std::string> hits; // what was struck
  std::int64_t from_us = 0;
  std::int64_t to_us = -1; // when it was over, which is `from_us` where it strikes once; -1: it is under way
  std::string trouble;     // why it could not be begun or healed; empty: it was

  friend bool operator==(const recorded_fault&, const recorded_fault&) = default;
};

struct recorded_event {
  std::int64_t at_us = 0;
  std::string node;
  std::string kind;
  std::string subject;
  std::string text; // for people

  friend bool operator==(const recorded_event&, const recorded_event&) = default;
};

/// A figure over time: orders in doubt, live connections.
struct recorded_sample {
  std::int64_t at_us = 0;
  std::int64_t in_doubt = 0;
  std::int64_t live = 0;
  std::int64_t connections = 0;
  std::int64_t faults = 0;

  friend bool operator==(const recorded_sample&, const recorded_sample&) = default;
};

struct recorded_phase {
  run_phase phase = run_phase::start;
  std::int64_t from_us = 0;
  std::int64_t to_us = -1; // -1: it goes on

  friend bool operator==(const recorded_phase&, const recorded_phase&) = default;
};

/// The workload's orders from one kill to the next. Each harmed order counts once.
struct order_tally {
  std::uint64_t exposed = 0;      // open or requested meanwhile
  std::uint64_t refused = 0;      // a request was turned away
  std::uint64_t in_doubt = 0;     // a request got no sure answer
  std::uint64_t placed_again = 0; // it left the book, and the node restored it
  std::uint64_t cancelled = 0;    // by the exchange, and not restored

  friend bool operator==(const order_tally&, const order_tally&) = default;
};

/// What the death of one kind of actor has cost.
struct recorded_recovery {
  std::string kind;  // a path: "cluster/pools/sessions/CONNECTION/order_gate"
  std::string actor; // that was chosen; empty: none was
  finding result = finding::skipped;
  std::string note;                         // why it has not passed; empty for a root
  std::int64_t from_us = -1;                // when the kill was sent; -1: never
  std::optional<std::int64_t> restarted_us; // from the kill until it ran again
  std::optional<std::int64_t> recovered_us; // from the kill until all was steady
  order_tally orders;

  friend bool operator==(const recorded_recovery&, const recorded_recovery&) = default;
};

enum class run_verdict : std::uint8_t { passed, failed, aborted, not_started };

/// Everything that one run of a script left: the one source of all reports, and what is replayed.
struct run_record {
  std::string name;
  std::string description;
  std::string world;   // "simulation", "processes"
  std::string script;  // its text
  std::string version; // of caf-node
  std::uint64_t seed = 0;
  std::string began;  // RFC 3339
  std::string replay; // the command that runs the same again
  run_verdict verdict = run_verdict::not_started;
  std::string why; // in one sentence
  std::int64_t took_us = 0;
  std::vector<std::string> nodes;
  std::vector<std::string> workload; // what users did meanwhile, in words, a line each
  std::vector<recorded_phase> phases;
  std::vector<recorded_step> steps;
  std::vector<recorded_fault> faults;
  std::vector<recorded_check> checks;
  std::vector<recorded_event> events;   // by `note`
  std::vector<recorded_sample> samples; // by `note`
  std::uint64_t events_left_out = 0;
  std::vector<recorded_recovery> recoveries; // of `each_actor`; depth first

  friend bool operator==(const run_record&, const run_record&) = default;
};

/// How many events and samples a record keeps.
inline constexpr std::size_t events_max = 4'000;
inline constexpr std::size_t samples_max = 2'000;

/// Adds an event. Of more than `events_max` the first and the latest are kept, and the others counted.
void note(run_record& run, recorded_event event);

/// Adds a sample. Of more than `samples_max` those that lie close together become one, which has the worst of each.
void note(run_record& run, const recorded_sample& sample);

} // namespace cafnode::chaos

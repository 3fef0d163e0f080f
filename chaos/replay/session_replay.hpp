#pragma once

#include "actors/venues/registry.hpp"

#include <map>
#include <set>

namespace cafnode::chaos {

/// One line of a recording.
struct recorded_line {
  std::size_t number = 0; // in its file
  base::duration after{}; // the start of its session
  std::string kind;
  std::vector<std::string> args;
};

struct recorded_session {
  const venues::venue* venue = nullptr;
  std::string connection;
  std::int64_t unix_ms = 0;
  std::vector<recorded_line> lines; // the first has the machine's settings
};

/// What a machine could not read.
struct replay_finding {
  std::size_t line = 0;
  std::string kind;
  std::string text;
};

struct replay_result {
  std::size_t frames = 0;
  std::size_t answers = 0;
  std::size_t unasked = 0; // answers to HTTP requests that this machine did not make
  std::size_t order_reports = 0;
  std::size_t fills = 0;
  bool was_ready = false;
  std::string end; // why the machine gave up; empty: it did not
  std::vector<replay_finding> findings;
};

/// Tells a new machine of the venue all that the recorded one was told. Nothing is sent anywhere. Throws
/// std::invalid_argument for a line whose arguments do not fit.
[[nodiscard]] replay_result replay_session(const recorded_session& session);

} // namespace cafnode::chaos

#pragma once

#include "runtime/base/time.hpp"
#include "runtime/cluster/beats/beat.hpp"
#include "runtime/cluster/links/line.hpp"
#include "runtime/cluster/members/greeting.hpp"

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace cafnode::cluster {

/// A line that both ends want. It is cut when this goes, whoever else holds it, unless it was taken out.
struct new_line {
  new_line() = default;
  new_line(const new_line&) = delete;
  new_line& operator=(const new_line&) = delete;

  ~new_line() {
    if (line)
      line->cut();
  }

  std::shared_ptr<cluster::line> line;
  line_use use = line_use::actors;
  member from;             // the other end, as it describes itself; its names are those of its certificate
  base::wall_time until{}; // when that certificate ends
  std::string beats_to;    // the address of its heartbeats
  beat_key key{};          // of these
};

/// What came of a dial.
struct dial_outcome {
  std::string address;
  line_use use = line_use::actors;
  bool is_refused = false;        // its machine says that nobody listens there
  std::string why;                // it failed; empty: `answer` is there
  greeting_answer answer;         //
  std::shared_ptr<new_line> made; // if it was welcome
};

/// What came of the look-up of a seed name.
struct lookup_outcome {
  std::string seed;                   // HOST:PORT
  std::vector<std::string> addresses; // IP:PORT, all that this node can dial
  std::string why;                    // there is none
};

/// Makes links: dials, listens, shakes hands and greets, each within a few seconds, whatever the other end does. Nobody
/// else waits. Any thread.
class link_desk {
public:
  static constexpr std::chrono::seconds patience{3}; // for a handshake with its greeting

  /// Called on the desk's thread.
  struct calls {
    std::function<void(dial_outcome)> on_dialed;

    /// Somebody has dialed, and waits for `answer(visit, ...)`.
    std::function<void(std::uint64_t visit, const greeting& hello)> on_visitor;

    /// One that was welcome has heard so.
    std::function<void(std::shared_ptr<new_line>)> on_welcomed;

    std::function<void(lookup_outcome)> on_looked_up{};
  };

  virtual ~link_desk() = default;
  virtual void dial(std::string address, const greeting& hello) = 0;
  virtual void look_up_seed(std::string seed) = 0;
  virtual void answer(std::uint64_t visit, greeting_answer said) = 0;
};

} // namespace cafnode::cluster

#pragma once

#include "runtime/base/result.hpp"
#include "runtime/cluster/beats/beat.hpp"
#include "runtime/cluster/links/actor_wire.hpp"
#include "runtime/cluster/members/greeting.hpp"
#include "runtime/identity/link_tls.hpp"

#include <cstdint>
#include <functional>
#include <memory>
#include <string>

namespace cafnode::cluster {

/// A link that both ends want, ready for the actors.
struct new_link {
  std::shared_ptr<actor_wire> wire;
  member from;             // the other end, as it describes itself; its names are those of its certificate
  base::wall_time until{}; // when that certificate ends
  std::string beats_to;    // the address of its heartbeats
  beat_key key{};          // of these
};

/// What came of a dial.
struct dial_outcome {
  std::string address;
  bool is_refused = false;                 // its machine says that nobody listens there
  std::string why;                         // it failed; empty: `answer` is there
  greeting_answer answer;                  //
  std::shared_ptr<cluster::new_link> link; // if it was welcome
};

/// Makes links: dials, listens, shakes hands and greets, each within a few seconds, whatever the other end does. A
/// thread of its own, and nobody else waits. Any thread.
class link_desk {
public:
  /// Called on the desk's thread.
  struct calls {
    std::function<void(dial_outcome)> on_dialed;

    /// Somebody has dialed, and waits for `answer(visit, ...)`.
    std::function<void(std::uint64_t visit, const member& who)> on_visitor;

    /// One that was welcome has heard so.
    std::function<void(std::shared_ptr<new_link>)> on_welcomed;
  };

  virtual ~link_desk() = default;
  virtual void dial(std::string address, const member& self) = 0;
  virtual void answer(std::uint64_t visit, greeting_answer said) = 0;
};

struct link_desk_options {
  std::string address; // to listen on
  std::uint16_t port = 0;
  std::shared_ptr<identity::link_tls_source> tls;
  const base::clock_source* clock = nullptr; // outlives the desk
};

/// The fault says why the port cannot be had.
[[nodiscard]] base::result<std::unique_ptr<link_desk>, std::string> make_link_desk(const link_desk_options& options,
                                                                                   link_desk::calls calls);

} // namespace cafnode::cluster

#pragma once

#include "runtime/base/result.hpp"
#include "runtime/cluster/beats/beat_figures.hpp"
#include "runtime/cluster/beats/beat_table.hpp"

#include <cstdint>
#include <functional>
#include <memory>
#include <string>

namespace cafnode::cluster {

/// Where heartbeats of a link go, and how they are sealed.
struct beat_partner {
  link_number link = 0;
  std::uint64_t life_id = 0;
  std::string address; // "10.0.0.7:7700", an address and no name
  beat_key key{};
};

/// Sends heartbeats to all partners and listens for theirs, on a thread of its own that runs ahead of all others where
/// the host allows it. Any thread.
class beat_thread {
public:
  /// Called on its thread when somebody falls silent, is heard again or says to be something else to the election, and
  /// once a second for everybody.
  using on_news = std::function<void(const beat_news&)>;

  virtual ~beat_thread() = default;
  virtual void begin(beat_partner partner) = 0;
  virtual void end(link_number link) = 0;

  /// How often this node sends over a link; the other end decides for itself.
  virtual void rate(link_number link, beat_rate wanted) = 0;

  /// What this node is to the election of a master. Others hear it at once when it is news to them.
  virtual void say(const beat_role& role) = 0;

  [[nodiscard]] virtual beat_figures figures() const = 0;
};

/// Takes the UDP port at `address`. The fault says why it cannot be had.
[[nodiscard]] base::result<std::unique_ptr<beat_thread>, std::string>
make_beat_thread(const std::string& address, std::uint16_t port, std::uint64_t life_id, beat_thread::on_news news);

} // namespace cafnode::cluster

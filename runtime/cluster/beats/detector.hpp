#pragma once

#include "runtime/cluster/beats/beat_figures.hpp"
#include "runtime/cluster/beats/beat_table.hpp"

#include <cstdint>
#include <functional>
#include <span>
#include <string>

namespace cafnode::cluster {

/// Where heartbeats of a link go, and how they are sealed.
struct beat_partner {
  link_number link = 0;
  std::uint64_t life_id = 0;
  std::string address; // "10.0.0.7:7700", an address and no name
  beat_key key{};
};

/// The failure detector of a node: sends heartbeats to all partners and listens for theirs. Any thread.
class detector {
public:
  /// Called when somebody falls silent, is heard again or says to be something else to the election, and once a second
  /// for everybody.
  using on_news = std::function<void(const beat_news&)>;

  /// Takes a heartbeat to the other end of a link; never waits.
  using carrier = std::function<void(std::span<const unsigned char> beat)>;

  virtual ~detector() = default;
  virtual void begin(beat_partner partner) = 0;
  virtual void end(link_number link) = 0;

  /// What carries heartbeats over this link while datagrams do not get through.
  virtual void fall_back_on(link_number link, carrier stream) = 0;

  /// One came that way.
  virtual void carried(std::span<const unsigned char> beat) = 0;

  /// How often this node sends over a link; the other end decides for itself.
  virtual void rate(link_number link, beat_rate wanted) = 0;

  /// What this node is to the election of a master. Others hear it at once when it is news to them.
  virtual void say(const beat_role& role) = 0;

  [[nodiscard]] virtual beat_figures figures() const = 0;
};

} // namespace cafnode::cluster

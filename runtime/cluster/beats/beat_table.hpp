#pragma once

#include "runtime/cluster/beats/beat.hpp"
#include "runtime/cluster/beats/silence.hpp"
#include "runtime/cluster/members/membership.hpp"

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

namespace cafnode::cluster {

/// How often a partner gets heartbeats.
enum class beat_rate : std::uint8_t {
  by_distance, // every millisecond if it is near, and a takeover may depend on it: to four partners at most
  slow,        // every 10 ms
  fast         // every millisecond if it is near
};

/// What is heard over a link.
struct beat_news {
  link_number link = 0;
  bool has_heard = false; // anything at all
  bool is_silent = false;
  std::uint32_t round_trip_us = 0;
  beat_role role; // what the other end has said last
};

/// What a host can keep of its promises to be in time.
struct beat_timing {
  bool is_punctual = false;             // heartbeats may go every millisecond
  silence::microseconds least{150'000}; // the shortest silence that it can tell from its own stumbling
};

/// The partners of a node in heartbeats: what comes from them, what is due to them, and who is silent. Takes no memory
/// once it is made. Pure: time is an argument, and datagrams are carried by somebody else.
class beat_table {
public:
  static constexpr std::size_t partners_max = 128;
  static constexpr silence::microseconds slow{10'000};
  static constexpr silence::microseconds fast{1'000};

  struct leaving {
    std::size_t seat = 0; // of whom it goes to
    beat_datagram datagram;
  };

  beat_table(std::uint64_t life_id, const beat_timing& timing);

  /// The seat that the partner gets; none: all are taken. A later link to the same life takes the place of the one
  /// before.
  std::optional<std::size_t> begin(link_number link, std::uint64_t life_id, const beat_seal& seal);
  void end(link_number link);
  void rate(link_number link, beat_rate wanted);
  void promise(const beat_timing& timing);

  /// What this node tells of itself from now on. True: everybody has to hear of it at once.
  bool say(const beat_role& role);

  /// False: no partner has sent it, or it is an old one.
  bool hear(std::span<const unsigned char> datagram, std::uint64_t now_us);

  /// `span` has passed by this node's own ticks since the last turn. `tells_all`: there are news of everybody.
  void turn(std::uint64_t now_us, silence::microseconds span, bool tells_all);

  // After a turn, until the next one.
  [[nodiscard]] std::span<const leaving> to_send() const noexcept { return leaving_; }

  [[nodiscard]] std::span<const beat_news> to_tell() const noexcept { return told_; }

  /// How long to wait for the next turn.
  [[nodiscard]] silence::microseconds pace() const noexcept { return pace_; }

private:
  struct partner {
    link_number link = 0; // 0: the seat is free
    std::uint64_t life_id = 0;
    beat_seal seal;
    cluster::silence silence{std::chrono::milliseconds{0}};
    beat_rate rate = beat_rate::by_distance;
    beat_form form = beat_form::plain;
    beat_role role;
    std::uint64_t number = 0; // of the last heartbeat to it
    std::uint64_t due_us = 0;
    bool was_silent = false;
    bool has_news = false;
  };

  partner* of_life(std::uint64_t id);
  partner* of_link(link_number link);
  [[nodiscard]] bool is_urgent(const partner& one) const;
  void send(partner& one, silence::microseconds every, std::uint64_t now_us);

  std::uint64_t life_id_;
  beat_timing timing_;
  beat_role role_;
  silence::microseconds pace_ = slow;
  std::vector<partner> seats_;
  std::vector<leaving> leaving_;
  std::vector<beat_news> told_;
};

} // namespace cafnode::cluster

#pragma once

#include "runtime/cluster/beats/alarm_tally.hpp"
#include "runtime/cluster/beats/beat.hpp"
#include "runtime/cluster/beats/loss_watch.hpp"
#include "runtime/cluster/beats/punctuality.hpp"
#include "runtime/cluster/beats/silence.hpp"
#include "runtime/cluster/members/link_number.hpp"

#include <array>
#include <cstdint>
#include <optional>
#include <span>

namespace cafnode::cluster {

/// How often a partner gets heartbeats.
enum class beat_rate : std::uint8_t {
  by_distance, // every 3 ms if it is near, and a takeover may depend on it
  slow,        // every 10 ms
  fast         // every 3 ms if it is near
};

/// Heartbeats are datagrams; while those of either end are missed, they take the link's second stream as well.
enum class beat_way : std::uint8_t { datagram, stream };

/// What is heard over a link.
struct beat_news {
  link_number link = 0;
  bool has_heard = false; // anything at all
  bool is_silent = false;
  std::uint32_t round_trip_us = 0;
  beat_role role; // what the other end has said last
  beat_way way = beat_way::datagram;
  std::uint32_t limit_us = 0; // so long without a heartbeat is a silence now
};

/// The partners of a node in heartbeats: what comes from them, what is due to them, and who is silent. Takes no memory
/// once it is made. Pure: time is an argument, and datagrams are carried by somebody else.
class beat_table {
public:
  static constexpr std::size_t partners_max = 128;
  static constexpr silence::microseconds slow{10'000};
  static constexpr silence::microseconds fast{3'000};
  static constexpr silence::microseconds fastest{1'000}; // in place of `fast`, while heartbeats are being lost
  static constexpr silence::microseconds by_stream{20'000};

  struct leaving {
    std::size_t seat = 0; // of whom it goes to
    beat_way way = beat_way::datagram;
    beat_datagram datagram{};
  };

  beat_table(std::uint64_t life_id, const beat_timing& timing);

  /// The seat that the partner gets; none: all are taken. A later link to the same life takes the place of the one
  /// before.
  std::optional<std::size_t> begin(link_number link, std::uint64_t life_id, const beat_seal& seal);
  [[nodiscard]] std::optional<std::size_t> seat_of(link_number link) const;
  void end(link_number link);
  void rate(link_number link, beat_rate wanted);
  void promise(const beat_timing& timing);

  /// What this node tells of itself from now on. True: everybody has to hear of it at once.
  bool say(const beat_role& role);

  /// False: no partner has sent it, or it is an old one.
  bool hear(std::span<const unsigned char> datagram, std::uint64_t now_us, beat_way way = beat_way::datagram);

  /// `span` has passed by this node's own ticks since the last turn. `tells_all`: there are news of everybody.
  void turn(std::uint64_t now_us, silence::microseconds span, bool tells_all);

  // After a turn, until the next one.
  [[nodiscard]] std::span<const leaving> to_send() const noexcept { return {leaving_.data(), leaving_count_}; }

  [[nodiscard]] std::span<const beat_news> to_tell() const noexcept { return {told_.data(), told_count_}; }

  /// How long to wait for the next turn.
  [[nodiscard]] silence::microseconds pace() const noexcept { return pace_; }

  [[nodiscard]] false_alarms alarms(std::uint64_t now_us) const noexcept { return alarms_.at(now_us); }

private:
  struct partner {
    link_number link = 0; // 0: the seat is free
    std::uint64_t life_id = 0;
    beat_seal seal;
    silence datagrams{std::chrono::milliseconds{0}};
    silence stream{std::chrono::milliseconds{0}};
    loss_watch losses;
    beat_rate rate = beat_rate::by_distance;
    beat_role role;
    std::uint64_t number = 0;       // of the last heartbeat to it
    std::uint64_t heard_number = 0; // likewise from it, by either way
    std::uint64_t due_us = 0;
    std::uint64_t stream_due_us = 0;
    std::optional<std::uint64_t> silent_since_us;
    bool misses_datagrams = false; // ours
    bool has_news = false;
  };

  std::span<partner> taken() noexcept { return {seats_.data(), seats_taken_}; }

  partner* of_life(std::uint64_t id);
  [[nodiscard]] bool is_urgent(const partner& one) const;
  void judge(partner& one, std::uint64_t now_us, bool tells);
  [[nodiscard]] silence::microseconds send_datagram(partner& one, std::uint64_t now_us);
  void send(partner& one, beat_way way, silence::microseconds every, std::uint64_t now_us);

  std::uint64_t life_id_;
  beat_timing timing_;
  beat_role role_;
  silence::microseconds pace_ = slow;
  alarm_tally alarms_;
  std::size_t partners_ = 0;
  std::size_t seats_taken_ = 0; // beyond it nobody has ever sat
  std::size_t leaving_count_ = 0;
  std::size_t told_count_ = 0;
  std::array<partner, partners_max> seats_;
  std::array<leaving, 2 * partners_max> leaving_;
  std::array<beat_news, partners_max> told_;
};

} // namespace cafnode::cluster

#pragma once

#include "actors/venues/bybit/connection.hpp"

#include <chrono>
#include <map>
#include <span>
#include <string>
#include <vector>

namespace cafnode::bybit {

/// What is known of a topic's data since it was last subscribed.
struct feed_state {
  bool has_snapshot = false;
  std::uint64_t update = 0;
  std::uint64_t change_id = 0;
  venues::ticker ticker{}; // of a book of depth 1: its best bid and ask
};

/// One topic of the public lane.
struct topic {
  enum class status : std::uint8_t { off, subscribing, on, unsubscribing };

  std::string instrument;
  bool is_wanted = false;     // by the owner
  bool serves_ticker = false; // a spot ticker has its bid and ask from this book
  status state = status::off;
  bool was_on = false;
  bool is_stale = false;   // to be subscribed anew
  bool goes_alone = false; // a request that it was part of has failed
  bool is_missing = false; // the exchange has refused it
  int unanswered = 0;
  base::time_point not_before{}; // of the next subscription
  feed_state feed{};

  [[nodiscard]] bool is_needed() const noexcept { return is_wanted || serves_ticker; }

  [[nodiscard]] bool flows() const noexcept {
    return is_needed() && !is_stale && (state == status::on || state == status::subscribing);
  }
};

/// Brings what the public lane is subscribed to in line with what is wanted.
class subscriptions {
public:
  static constexpr std::size_t topics_per_request = 10; // the limit of spot
  static constexpr std::size_t requests_max = 16;
  static constexpr std::size_t topic_bytes_max = 21'000; // Bybit's, for all of one connection
  static constexpr int unanswered_max = 3;
  static constexpr std::chrono::seconds renewal_gap{1};
  static constexpr std::chrono::seconds missing_retry{30};

  explicit subscriptions(connection& link) : link_{link} {}

  /// These from now on. The first call ends in `stage::resumed`, once each is subscribed or refused.
  void want(std::span<const std::string> channels);

  /// One that `flows` stays where it is until the next `tick` or `on_answer`.
  [[nodiscard]] topic* find(std::string_view name);

  /// Subscribes a topic anew, for a fresh snapshot.
  void renew(topic& stale);

  void on_answer(const frame_head& head);
  void tick();

  [[nodiscard]] std::optional<base::time_point> next_due() const noexcept { return due_; }

  [[nodiscard]] bool is_resumed() const noexcept { return is_resumed_; }

private:
  struct request {
    bool subscribes = true;
    std::vector<std::string> topics;
    base::time_point due{};
  };

  topic& add(const std::string& name);
  void send_requests();
  void send(bool subscribes, std::vector<std::string>& names);
  void on_refused(const request& asked);
  void on_overdue(const request& asked);
  void settle();

  connection& link_;
  std::map<std::string, topic, std::less<>> topics_;
  std::map<venues::request_id, request> requests_;
  venues::request_id last_id_ = 0;
  std::vector<std::string> missing_; // not told yet
  std::optional<base::time_point> due_;
  bool is_resumed_ = false;
};

} // namespace cafnode::bybit

#pragma once

#include "actors/venues/rest/connection.hpp"

#include <chrono>
#include <map>
#include <span>
#include <string>
#include <vector>

namespace cafnode::venues::rest {

/// What is known of a topic's data since it was last subscribed.
struct feed_state {
  bool has_snapshot = false;
  std::uint64_t update = 0;
  std::uint64_t change_id = 0;
  venues::ticker ticker{}; // what this topic has told of it
};

/// One topic of a public lane.
struct topic {
  enum class status : std::uint8_t { off, subscribing, on, unsubscribing };

  std::string instrument;
  bool is_wanted = false;     // by the owner
  bool serves_ticker = false; // a ticker that is wanted has some of its fields from here
  status state = status::off;
  bool was_on = false;
  bool is_stale = false;    // to be subscribed anew
  bool goes_alone = false;  // a request that it was part of has failed
  bool is_missing = false;  // the exchange has refused it
  bool is_given_up = false; // its data cannot be read
  int unanswered = 0;
  unsigned renewals = 0;         // in a row
  base::time_point asked_at{};   // when it was last subscribed
  base::time_point not_before{}; // of the next subscription
  feed_state feed{};
  std::optional<base::time_point> unreadable_at{}; // when it last had a number that cannot be held

  [[nodiscard]] bool is_needed() const noexcept { return (is_wanted || serves_ticker) && !is_given_up; }

  [[nodiscard]] bool flows() const noexcept {
    return is_needed() && !is_stale && (state == status::on || state == status::subscribing);
  }
};

/// Brings what one public lane is subscribed to in line with what is wanted.
class subscriptions {
public:
  static constexpr std::size_t requests_max = 16;
  static constexpr int unanswered_max = 3;
  /// The first renewal is made at once. The pause then doubles, until a subscription has lasted `renewal_calm`.
  static constexpr std::chrono::seconds renewal_gap{1};
  static constexpr std::chrono::seconds renewal_gap_max{32};
  static constexpr std::chrono::seconds renewal_calm{30};
  static constexpr std::chrono::seconds snapshot_patience{5};
  static constexpr std::chrono::seconds missing_retry{30};
  static constexpr std::chrono::minutes unreadable_window{1};

  /// `request_gap`: so long lies between two requests at least.
  subscriptions(connection& link, std::size_t topics_per_request, base::duration request_gap = {})
      : link_{link}, topics_per_request_{topics_per_request}, request_gap_{request_gap} {}

  subscriptions(const subscriptions&) = delete;
  subscriptions& operator=(const subscriptions&) = delete;
  virtual ~subscriptions() = default;

  /// These from now on. The first call ends in `on_resumed`, once each is subscribed or refused.
  void want(std::span<const std::string> channels);

  /// One that `flows` stays where it is until the next `tick` or answer.
  [[nodiscard]] topic* find(std::string_view name);

  /// Subscribes a topic anew, for a fresh snapshot.
  void renew(topic& stale);

  /// Whether its snapshot may still come. A change before that is of an earlier subscription, and shows no gap.
  [[nodiscard]] bool awaits_snapshot(const topic& of) const;

  /// A frame of this topic had that fault. The second number within `unreadable_window` that cannot be held ends the
  /// topic until somebody wants it anew, since each new subscription would bring the same number. False: it goes on.
  bool gives_up(std::string_view name, const protocol_fault& fault);

  /// The answer to a whole request. `was_there`: it is refused because its topics are subscribed already.
  void answered(request_id id, bool is_ok, std::string_view message, bool was_there = false);

  /// The answer for one topic of a request, where each has its own.
  void confirmed(request_id id, std::string_view name);

  void tick();

  [[nodiscard]] std::optional<base::time_point> next_due() const noexcept { return due_; }

  [[nodiscard]] bool is_resumed() const noexcept { return is_resumed_; }

protected:
  virtual void send_request(bool subscribes, request_id id, std::span<const std::string> names) = 0;
  [[nodiscard]] virtual std::string instrument_of(std::string_view name) const = 0;

  /// The topics that complete this one, if it is a ticker.
  [[nodiscard]] virtual std::vector<std::string> helpers_of(std::string_view) const { return {}; }

  /// Why one connection cannot have so many topics, with names of so many bytes; empty: it can.
  [[nodiscard]] virtual std::string_view why_too_many(std::size_t /*topics*/, std::size_t /*bytes*/) const {
    return {};
  }

  virtual void on_resumed() { link_.out().emit(stage_reached{stage::resumed}); }

  void set_request_gap(base::duration gap) noexcept { request_gap_ = gap; }

  [[nodiscard]] connection& link() const noexcept { return link_; }

private:
  struct request {
    bool subscribes = true;
    std::vector<std::string> topics;
    base::time_point due{};
  };

  topic& add(const std::string& name);
  void send_requests();
  void send(bool subscribes, std::vector<std::string>& names);
  void on_confirmed(bool subscribes, topic& one);
  void on_refused(const request& asked);
  void on_overdue(const request& asked);
  void settle();

  connection& link_;
  std::size_t topics_per_request_;
  base::duration request_gap_;
  base::time_point next_request_{};
  std::map<std::string, topic, std::less<>> topics_;
  std::map<request_id, request> requests_;
  request_id last_id_ = 0;
  std::vector<std::string> missing_; // not told yet
  std::optional<base::time_point> due_;
  bool is_resumed_ = false;
};

} // namespace cafnode::venues::rest

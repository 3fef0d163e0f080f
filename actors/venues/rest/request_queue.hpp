#pragma once

#include "actors/venues/machine.hpp"

#include <chrono>
#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <string>

namespace cafnode::venues::rest {

/// One REST request before it is signed.
struct call {
  std::string path;
  std::string query = {}; // without the question mark
  std::string body = {};  // not empty: a POST
  bool is_signed = true;
  bool is_urgent = false;                              // goes ahead of the others, and finds room when they do not
  std::string method = {};                             // empty: as the body says
  std::int64_t weight = 1;                             // against the limit of the address
  bool needs_permit = false;                           // it leaves only while `outbox::may_write`
  std::optional<std::chrono::milliseconds> deadline{}; // none: the configured one
  request_id order_request = 0;                        // see http_request
  std::int64_t valid_until_ms = 0;                     // of that request; 0: it has no deadline
  bool is_optional = false;                            // see http_request
  std::int64_t timers_weight = 0;                      // likewise

  /// Whether it changes nothing, and so may be sent again.
  [[nodiscard]] bool only_reads() const noexcept { return method.empty() ? body.empty() : method == "GET"; }
};

/// The REST requests of one machine, from when they are wanted to their one outcome. They wait while `outbox::ask`
/// says "not now" or their endpoint is paused, and are signed only as they leave.
class request_queue {
public:
  static constexpr std::size_t urgent_room = 32;
  /// After a "not now" that no answer of ours may end.
  static constexpr std::chrono::milliseconds ask_again{20};
  /// The outbox ends a request at its deadline. Should it not, the queue does so much later.
  static constexpr std::chrono::seconds outcome_late_max{5};

  using signer = std::function<http_request(const call&)>;

  struct entry {
    request_id id = 0;
    call what;
    std::chrono::milliseconds deadline{}; // for the wait, and again for the answer
    base::time_point due{};
    std::optional<base::time_point> sent_at{};
  };

  explicit request_queue(std::size_t room) : room_{room} {}

  /// Whether new work may begin. The next page of a list takes the place of the last one, and need not ask.
  [[nodiscard]] bool has_room(bool is_urgent) const noexcept { return size() < room_ + (is_urgent ? urgent_room : 0); }

  [[nodiscard]] std::size_t size() const noexcept { return waiting_.size() + sent_.size(); }

  request_id add(call what, std::chrono::milliseconds deadline, base::time_point now);

  /// Sends what may go now.
  void send(const signer& sign, base::time_point now, outbox& out);

  /// Nothing goes to this path before `until`; to any path, if it is empty.
  void pause(const std::string& path, base::time_point until);

  /// The request that an answer belongs to, if it is under way.
  [[nodiscard]] std::optional<entry> take(request_id id);

  /// One that has waited too long, to leave or for its outcome.
  [[nodiscard]] std::optional<entry> take_overdue(base::time_point now);

  /// When to call `send` and `take_overdue`.
  [[nodiscard]] std::optional<base::time_point> next_due() const;

private:
  std::size_t room_;
  request_id last_id_ = 0;
  std::deque<entry> waiting_; // the urgent ones first
  std::deque<entry> sent_;
  std::map<std::string, base::time_point> paused_;
  std::optional<base::time_point> send_at_;
};

} // namespace cafnode::venues::rest

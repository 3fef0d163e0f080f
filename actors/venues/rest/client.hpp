#pragma once

#include "actors/venues/rest/connection.hpp"
#include "actors/venues/rest/request_queue.hpp"

#include <functional>
#include <map>
#include <optional>

namespace cafnode::venues::rest {

/// What an exchange says of the limit of an endpoint.
struct limit_status {
  std::int64_t limit = 0;
  std::optional<std::int64_t> remaining{};
  std::int64_t reset_ms = 0;
};

/// The outcome of one REST request.
struct outcome {
  std::optional<request_failed> failure{}; // its `request` is 0
  json::reader* result = nullptr;          // without a failure: stands before the result
  std::int64_t exchange_ms = 0;
  limit_status limits{};
  bool may_repeat = false;                   // it was refused for its time or for the rate
  std::optional<base::time_point> sent_at{}; // of a request that was answered: it may have waited in the queue
  std::string_view body{};                   // of the answer to an order request, with room behind it
};

/// A REST API: sends requests as there is room, and gives each one outcome. A venue says how a request is signed and
/// what an answer means.
class client {
public:
  /// A query whose outcome `may_repeat` is sent so often at most.
  static constexpr int tries_max = 3;

  /// Called once, never from inside `ask`, and not after the connection's end.
  using handler = std::function<void(const outcome&)>;

  explicit client(connection& link) : shared_{link}, queue_{link.config().pending_max} {}

  client(const client&) = delete;
  client& operator=(const client&) = delete;
  virtual ~client() = default;

  [[nodiscard]] connection& link() const noexcept { return shared_; }

  [[nodiscard]] bool has_room(bool is_urgent) const noexcept { return queue_.has_room(is_urgent); }

  void ask(call what, handler done, int tries = 1);

  /// The request for the exchange's time.
  [[nodiscard]] virtual call time_call() const = 0;

  /// Learns the exchange's time anew, unless that is under way.
  void refresh_time();

  /// The failure for a result that the reader could not read; tells the fault.
  [[nodiscard]] request_failed unreadable(std::string_view path, json::reader& in);
  [[nodiscard]] request_failed unreadable(std::string_view path, protocol_fault fault);

  /// The caller holds a `scratch_use`.
  void answered(const http_answer& answer);
  void tick();

  [[nodiscard]] std::optional<base::time_point> next_due() const { return queue_.next_due(); }

  /// Requests so far, and those of them that have their outcome. Order requests are counted by `order_calls`.
  [[nodiscard]] std::int64_t asked() const noexcept { return asked_; }

  [[nodiscard]] std::int64_t settled() const noexcept { return settled_; }

protected:
  using entry = request_queue::entry;

  /// Called as the request leaves.
  [[nodiscard]] virtual http_request sign(const call& what) = 0;

  /// May `pause`, `refresh_time` or end the connection. `answer.status` is 0 where there is no answer.
  [[nodiscard]] virtual outcome outcome_of(const entry& request, const http_answer& answer) = 0;

  /// Whether answers of this path must stay out of logs.
  [[nodiscard]] virtual bool holds_secrets(std::string_view) const { return false; }

  /// Nothing goes to this path for so long; to any path, if it is empty.
  void pause(const std::string& path, base::duration wait) { queue_.pause(path, shared_.now().steady + wait); }

  /// What the status of an answer means where its body says no more.
  [[nodiscard]] request_failed http_failure(const std::string& path, const http_answer& answer) const;

private:
  struct waiter {
    handler done;
    int tries = 1;
  };

  void send();
  void finish(entry request, const outcome& result);

  connection& shared_;
  request_queue queue_;
  std::map<request_id, waiter> waiters_;
  std::int64_t asked_ = 0;
  std::int64_t settled_ = 0;
  bool refreshes_time_ = false;
};

/// A request without its signature.
[[nodiscard]] http_request unsigned_request(const call& what);

} // namespace cafnode::venues::rest

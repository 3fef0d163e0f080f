#pragma once

#include "runtime/base/result.hpp"
#include "runtime/base/time.hpp"

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace cafnode::consensus::etcd {

/// etcd's own count of its changes. It may go back at a restore, so the log has revisions of its own.
using revision_number = std::int64_t;

struct key_value {
  std::string key;
  std::string value{};
  revision_number revision = 0; // of its last change
  bool is_deleted = false;      // only in a watch

  friend bool operator==(const key_value&, const key_value&) = default;
};

/// Holds if the key has `value`; without one, if it was last changed at `revision`, where 0 means that it is absent.
struct condition {
  std::string key;
  std::optional<std::string> value{};
  revision_number revision = 0;
};

struct operation {
  enum class kind : std::uint8_t { get, put, erase };

  kind does = kind::get;
  std::string key;
  std::string end{};            // of a range, not included; empty: the key alone
  std::string value{};          // of a put
  revision_number revision = 0; // at which a get reads; 0: the latest
  std::int64_t limit = 0;       // of the keys that a get gives; 0: none
};

/// By default etcd refuses more than `operations_max`, and a put of a key that another operation puts or erases.
struct transaction {
  static constexpr std::size_t operations_max = 128;

  std::vector<condition> conditions{};
  std::vector<operation> on_success{};
  std::vector<operation> on_failure{};
};

struct reply {
  revision_number revision = 0;
  bool has_succeeded = false;
  std::vector<key_value> values{}; // of all gets, in their order

  /// Null: no get has found it.
  [[nodiscard]] const key_value* find(std::string_view key) const noexcept {
    for (const auto& each : values)
      if (each.key == key)
        return &each;
    return nullptr;
  }
};

/// After any of these a write may have happened, or may still happen.
struct failure {
  enum class kind : std::uint8_t { unreachable, denied, full, compacted };

  kind is = kind::unreachable;
  std::string text{}; // for the operator

  [[nodiscard]] bool says(std::string_view words) const noexcept { return text.find(words) != std::string::npos; }

  /// The transaction is above `--max-txn-ops`.
  [[nodiscard]] bool is_too_long() const noexcept { return says("too many operations"); }
};

using outcome = base::result<reply, failure>;

struct watch_request {
  std::string key;
  std::string end;
  revision_number from = 0;
  std::function<void(std::vector<key_value>)> on_events; // of whole revisions, in their order
  std::function<void(failure)> on_end;
};

/// The part of etcd's API that the log uses. No call waits, or calls back before it has returned.
class client {
public:
  client() = default;
  client(const client&) = delete;
  client& operator=(const client&) = delete;
  virtual ~client() = default;

  /// Sends it once. `done` is called once, within about `timeout`.
  virtual void transact(transaction wanted, base::duration timeout, std::function<void(outcome)> done) = 0;

  /// Replaces the watch before, which may still deliver what it has received.
  virtual void watch(watch_request wanted) = 0;

  /// The member that the next request goes to.
  [[nodiscard]] virtual std::string endpoint() const = 0;
};

} // namespace cafnode::consensus::etcd

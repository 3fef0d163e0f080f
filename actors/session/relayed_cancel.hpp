#pragma once

#include "runtime/base/time.hpp"
#include "runtime/process/messages.hpp"

#include <algorithm>
#include <atomic>
#include <cstdint>
#include <memory>
#include <string>

namespace cafnode::session {

/// What one try of a cancel has brought.
enum class cancel_result : std::uint8_t {
  pending,
  failed,  // not sent, not answered, or refused for a reason that says nothing of the order
  taken,   // acknowledged, which does not prove that it was carried out
  gone,    // the exchange has no such open order now
  no_room, // too many requests waited on its way, so it has cost the exchange nothing
};

/// When to repeat a cancel whose effect no query confirms. Pure.
struct cancel_retry {
  static constexpr std::chrono::milliseconds pause_min{250}, pause_max{4000}, pause_after_taken{2000};
  static constexpr std::chrono::milliseconds pause_after_no_room{50};
  /// An order that the exchange has never confirmed may still arrive after a cancel has missed it.
  static constexpr unsigned label_tries = 5;

  base::time_point due{};
  unsigned tries = 0;
  bool is_final = false;

  [[nodiscard]] bool is_due(base::time_point now) const noexcept { return !is_final && due <= now; }

  /// `has_id`: the cancel named the order by the exchange's ID, not by its label.
  void note(cancel_result result, bool has_id, base::time_point now) noexcept {
    if (result == cancel_result::no_room) {
      due = now + pause_after_no_room;
      return;
    }
    const std::chrono::milliseconds pause = pause_min * (1U << std::min(tries, 4U));
    ++tries;
    is_final = result == cancel_result::gone && (has_id || tries > label_tries);
    due = now + std::clamp(pause, result == cancel_result::taken ? pause_after_taken : pause_min, pause_max);
  }
};

/// The cancel of an order that any connection of the account has placed. The gate that sends it writes nothing into its
/// ledger. Only `result` changes, from any thread.
struct relayed_cancel {
  std::string instrument;
  std::string order_id; // empty: it goes by the label
  std::string label;
  bool is_stop = false; // see venues::order_ref
  std::atomic<cancel_result> result{cancel_result::pending};
};

/// To a gate, which sends it after the cancels of its own orders. Its sender takes it back by letting go of it.
struct relay_cancel {
  std::weak_ptr<relayed_cancel> what;
};

} // namespace cafnode::session

CAFNODE_LOCAL_MESSAGE(cafnode::session::relay_cancel)

#pragma once

#include "actors/orders/checked_time.hpp"

#include <map>
#include <string>

namespace cafnode::risk {

/// The time by which a node takes steps that cannot be undone. Its witnesses are the exchanges, heard by this node or
/// by another node. The steady clock carries each witness's time on. The host's wall clock confirms nothing, and only
/// chooses between witnesses that differ. Times are in Unix ms. Pure.
class confirmed_time {
public:
  /// A witness whose time jumps, and not to the host's, is believed only when the jump has lasted so long.
  static constexpr std::chrono::seconds jump_doubted_for{60};
  /// A witness that is silent for so long is dropped when another is heard.
  static constexpr std::chrono::minutes witness_kept_for{10};

  void hear_exchange(const std::string& exchange, const orders::clock_reading& reading, base::moment now);
  /// `exchange_ms` is that node's `first_hand_ms`.
  void hear_node(const std::string& node, std::int64_t exchange_ms, base::moment now);

  /// None: no witness has been heard since the node started.
  [[nodiscard]] std::optional<std::int64_t> ms(base::moment now) const;

  /// By the exchanges that this node has heard itself. Nodes pass on only this, so no error goes round in a circle.
  [[nodiscard]] std::optional<std::int64_t> first_hand_ms(base::moment now) const;

private:
  enum class source : std::uint8_t { exchange, node };
  using witness_name = std::pair<source, std::string>;

  struct witness {
    orders::exchange_clock clock{};
    base::time_point heard{};
    std::optional<base::time_point> jumped{}; // since when its readings are doubted
  };

  void hear(witness_name name, std::int64_t exchange_ms, std::optional<base::time_point> asked, base::moment now);
  [[nodiscard]] std::optional<std::int64_t> nearest_ms(base::moment now, bool is_first_hand) const;

  std::map<witness_name, witness> witnesses_; // bounded by the exchanges and the nodes
};

/// Says how far the host's clock is off, as "60 days ahead of". Empty: it is right, or no time is confirmed.
[[nodiscard]] std::string clock_error_text(std::optional<std::int64_t> confirmed_ms, base::moment now);

} // namespace cafnode::risk

#pragma once

#include "actors/pool/keeper_context.hpp"

namespace cafnode::pool {

/// Tells the log the hedge rules of this node's configuration, as soon as every node can read them. Until then no fill
/// is hedged by them, and it says so.
class hedge_announcer {
public:
  static constexpr std::chrono::seconds alarm_after{10};

  explicit hedge_announcer(keeper_context& context) : at_{context} {}

  void settle();

private:
  [[nodiscard]] std::string hindrance(const std::vector<offered_hedges>& own) const;
  void hold_back(const std::vector<offered_hedges>& own, const std::string& why);

  keeper_context& at_;
  std::uint64_t command_ = 0;
  std::optional<base::time_point> held_since_;
};

} // namespace cafnode::pool

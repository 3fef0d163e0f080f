#pragma once

#include "actors/pool/keeper_context.hpp"

namespace cafnode::pool {

/// Tells the log the hedge rules of this node's configuration.
class hedge_announcer {
public:
  explicit hedge_announcer(keeper_context& context) : at_{context} {}

  void settle();

private:
  keeper_context& at_;
  std::uint64_t command_ = 0;
};

} // namespace cafnode::pool

#pragma once

#include "actors/pool/order_router.hpp"

namespace cafnode::pool {

/// On the HEDGE node, or on the master where there is none: places the cover that the log owes, through a session of
/// its own where it has one, and takes it back when it is not wanted any more. Two nodes that both do so place one
/// order.
class cover_holder {
public:
  static constexpr std::size_t at_once = 64;
  static constexpr unsigned tries_max = 20;

  cover_holder(keeper_context& context, order_router& router) : at_{context}, router_{router} {}

  void settle();

private:
  struct course {
    bool is_asked = false;
    std::uint64_t command = 0;
    base::time_point not_before{};
    unsigned refusals = 0;
    std::string refusal;
    std::optional<base::time_point> exposed_since;
  };

  [[nodiscard]] bool is_its_turn() const;
  [[nodiscard]] bool leaves_exposed(const cover_row& cover) const;
  void step(std::uint64_t number, const cover_row& cover, course& so_far);
  void ask(std::uint64_t number, const cover_row& cover, order_wish wish);

  keeper_context& at_;
  order_router& router_;
  std::shared_ptr<std::map<std::uint64_t, course>> courses_ =
      std::make_shared<std::map<std::uint64_t, course>>(); // the router may answer last
};

} // namespace cafnode::pool

#pragma once

#include "trading/pools/hedge_context.hpp"

namespace cafnode::pool {

/// Places the cover that the log owes, on the node whose turn that is, and takes it back when it is not wanted any
/// more. Cover that cannot be placed waits, with an alarm. Two nodes that both do this place one order for each
/// attempt.
class cover_holder {
public:
  static constexpr std::size_t at_once = 64; // of one pool

  cover_holder(keeper_context& context, order_router& router) : at_{context}, router_{router} {}

  void settle();

private:
  struct course {
    bool is_asked = false;
    std::uint64_t command = 0;
    base::time_point not_before{};
    unsigned failures = 0; // in a row
    std::string failure;   // why the last of them failed
    std::optional<base::time_point> exposed_since;
    std::optional<base::time_point> stuck_since;
  };

  [[nodiscard]] bool leaves_exposed(const cover_row& cover) const;
  void keep_marks_wanted();
  void step(std::uint64_t number, const cover_row& cover, course& so_far);
  void place(std::uint64_t number, const cover_row& cover, course& so_far);
  void on_settled(std::uint64_t number, const cover_row& cover, const orders::intent& order, course& so_far);
  void try_again(std::uint64_t number, const cover_row& cover, base::numeric filled, course& so_far);
  void wait(std::uint64_t number, const cover_row& cover, const std::string& why, course& so_far);
  void ask(std::uint64_t number, const cover_row& cover, order_wish wish);

  keeper_context& at_;
  order_router& router_;
  base::time_point next_marks_{};
  std::shared_ptr<std::map<std::uint64_t, course>> courses_ =
      std::make_shared<std::map<std::uint64_t, course>>(); // the router may answer last
};

} // namespace cafnode::pool

#pragma once

#include "runtime/base/rng.hpp"

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <vector>

namespace cafnode::base {

/// How it is decided who runs next of those that are ready.
enum class order_policy : std::uint8_t {
  first_come, // whoever became ready first
  uniform,    // anybody, with the same chance
  priorities, // each has a drawn priority; now and then who would be next falls behind all others and stays there
};

/// Decides who runs next, by its policy and a seed. Pure. Uniform chance rarely keeps one process waiting for long;
/// priorities do, and a few drops find what needs a few switches at the right moments.
class turn_order {
public:
  /// Falls happen within that many turns; later all priorities stay as they are.
  static constexpr std::int64_t turns_with_falls = 8'000;

  turn_order() = default; // first come, first served

  turn_order(order_policy policy, std::uint64_t seed, std::size_t falls = 2);

  /// Uniform with a seed, first come without one.
  turn_order(std::optional<std::uint64_t> seed) // NOLINT(google-explicit-constructor): a seed is an order
      : turn_order{seed ? order_policy::uniform : order_policy::first_come, seed.value_or(0)} {}

  turn_order(std::nullopt_t) {} // NOLINT(google-explicit-constructor): no seed

  turn_order(std::uint64_t seed) : turn_order{order_policy::uniform, seed} {} // NOLINT(google-explicit-constructor)

  /// The place of who is next among `ready`, of whom there is at least one; `id_of` gives a number that stays with
  /// each.
  template<class Ready, class IdOf>
  std::size_t next(const Ready& ready, IdOf id_of) {
    if (policy_ != order_policy::priorities)
      return any(ready.size());
    std::size_t first = 0;
    for (std::size_t place = 1; place < ready.size(); ++place)
      if (priority_of(id_of(ready[place])) > priority_of(id_of(ready[first])))
        first = place;
    take_turn(id_of(ready[first]));
    return first;
  }

  /// One of `count` things that have no number.
  std::size_t any(std::size_t count) {
    return policy_ == order_policy::first_come
               ? 0
               : static_cast<std::size_t>(chance_.between(0, static_cast<std::int64_t>(count) - 1));
  }

private:
  [[nodiscard]] std::uint64_t priority_of(std::uint64_t id) const;
  void take_turn(std::uint64_t id);

  order_policy policy_ = order_policy::first_come;
  std::uint64_t seed_ = 0;
  rng chance_{0};
  std::vector<std::int64_t> falls_;               // at which turns, the next one last
  std::map<std::uint64_t, std::uint64_t> fallen_; // new priorities of those who fell
  std::int64_t turns_ = 0;
};

} // namespace cafnode::base

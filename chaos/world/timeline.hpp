#pragma once

#include "chaos/world/life_trail.hpp"
#include "chaos/world/party.hpp"
#include "runtime/base/turn_order.hpp"
#include "sim/virtual/agenda.hpp"

#include <cstddef>
#include <vector>

namespace cafnode::chaos {

/// The one time of a virtual world. It goes from one moment at which something is due to the next, and who comes first
/// of those that are due at once is decided by an order: nothing else, neither addresses nor numbers that CAF gives.
class timeline final : private party {
public:
  static constexpr std::size_t turns_max = 1'000'000; // at one moment: beyond it somebody never comes to rest

  timeline(base::moment start, base::turn_order order);

  /// `who` outlives this.
  void add(party& who) { parties_.push_back(&who); }

  /// What happens to the world from outside, and its clock.
  [[nodiscard]] sim::agenda& agenda() noexcept { return agenda_; }

  [[nodiscard]] base::time_point now() const { return agenda_.now().steady; }

  /// Everything that is due until `end` happens, each thing at its time.
  void pass_to(base::time_point end);

  void pass(base::duration span) { pass_to(now() + span); }

  /// Who had a turn when, until now.
  [[nodiscard]] life_trail trail() const;

  void forget_trail() { trail_.forget(); }

private:
  [[nodiscard]] base::time_point next_due() override { return agenda_.next_due(); }

  void turn_clocks(base::time_point at) override { agenda_.turn_to(at); }

  void run_due() override { agenda_.run_due(); }

  [[nodiscard]] base::time_point first_due();
  void turn_all(base::time_point at);
  [[nodiscard]] base::time_point run_moment();

  sim::agenda agenda_;
  base::turn_order order_;
  std::vector<party*> parties_;
  life_trail trail_;
  std::vector<base::time_point> dues_; // of each party, as it said last
  std::vector<std::size_t> due_;       // places of those that are due now; kept for its memory
};

} // namespace cafnode::chaos

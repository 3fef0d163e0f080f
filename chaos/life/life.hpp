#pragma once

#include "chaos/life/observer.hpp"
#include "chaos/life/other_people.hpp"
#include "chaos/life/point_table.hpp"
#include "chaos/life/proxy_operator.hpp"
#include "chaos/life/users.hpp"
#include "chaos/life/world.hpp"
#include "chaos/life/world_faults.hpp"
#include "chaos/plan/life_plan.hpp"

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>

namespace cafnode::chaos {

/// One life: a world, what its users and others ask for, and what breaks, as a plan says. Ends at rest: all is healed
/// but what the plan leaves, and it was given time to find its way back. One thread; the same plan gives the same.
class life {
public:
  explicit life(const life_plan& plan);

  /// From the beginning to rest.
  void run();

  /// The next chapter of the same life: what this plan wants of its users and what it breaks, from now on, to rest. The
  /// world stays what it is.
  void go_on(const life_plan& next);

  /// Ends all orders and connections, and forgets what was written down of them: the next chapter begins a story of its
  /// own.
  void forget();

  [[nodiscard]] chaos::world& world() noexcept { return *world_; }

  /// How often each kind of fault found something to hit.
  [[nodiscard]] const std::map<std::string, std::size_t, std::less<>>& hits() const noexcept { return faults_.hits(); }

  /// Which named points fired in the product, and whether its mutant was reached.
  [[nodiscard]] const point_table& points() const noexcept { return points_; }

  /// Everything that users and operators saw, at rest.
  [[nodiscard]] testimony told() const { return observer_.told(); }

  /// Nothing if the world has no proxies.
  [[nodiscard]] proxy_findings check_proxies(const exchange_story& exchange) const;

  /// A hash over what was logged and told; equal for equal lives.
  [[nodiscard]] std::uint64_t fingerprint();

private:
  void live_chapter();
  void arm();
  void strike(const fault_order& fault);
  void look_again();
  void start_proxies();

  life_plan plan_;
  point_table points_;
  std::unique_ptr<chaos::world> world_;
  users users_;
  other_people others_;
  world_faults faults_;
  observer observer_;
  std::optional<proxy_operator> proxies_;
  base::time_point banned_until_{};
};

} // namespace cafnode::chaos

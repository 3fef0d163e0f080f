#include "chaos/run/point_table.hpp"

#include "chaos/plan/chance.hpp"

#include <utility>

namespace cafnode::chaos {

point_table::point_table(std::uint64_t seed, std::string mutant)
    : seed_{seed}, mutant_{std::move(mutant)}, silent_{stream(seed, "points").chance(1, 5)} {}

point_record& point_table::record_of(std::string_view point) {
  if (const auto found = points_.find(point); found != points_.end())
    return found->second;
  auto chance = stream(seed_, point);
  const bool is_active = chance.chance(1, 4);
  return points_.emplace(point, point_record{chance, is_active}).first->second;
}

bool point_table::fires(std::string_view point) {
  if (silent_ && point != forced_)
    return false;
  auto& one = record_of(point);
  ++one.passes;
  const bool fires = point == forced_ || (one.is_active && one.chance.chance(1, 4));
  one.fired += fires ? 1 : 0;
  return fires;
}

void point_table::without_points(const std::function<void()>& scene) {
  const bool was_silent = std::exchange(silent_, true);
  scene();
  silent_ = was_silent;
}

bool point_table::is_on(std::string_view mutant) {
  const bool on = !mutant_.empty() && mutant == mutant_;
  reached_ += on ? 1 : 0;
  return on || (do_own_connections_open_ && mutant == "own_connection_opens");
}

} // namespace cafnode::chaos

#pragma once

#include "runtime/base/points.hpp"
#include "runtime/base/rng.hpp"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>

namespace cafnode::chaos {

/// One named point in one life.
struct point_record {
  base::rng chance;
  bool is_active = false;
  std::size_t passes = 0;
  std::size_t fired = 0;
};

/// The named points and the mutant of one life (runtime/base/points.hpp). A point is activated once a life, when it is
/// first passed, with 25 %; an active one fires with 25 % at each pass. In one step every life would be equally mad,
/// and none would get far. One life in five has no points at all. Each name has a stream of chance of its own.
class point_table final : public base::point_desk {
public:
  /// `mutant`: the wrong behaviour that is on; empty: none.
  point_table(std::uint64_t seed, std::string mutant);

  bool fires(std::string_view point) override;
  bool is_on(std::string_view mutant) override;

  /// That point fires at every pass, also in silence.
  void force(std::string point) { forced_ = std::move(point); }

  /// The nodes' own connections open positions although they are in a cluster, whose real ones only close.
  void let_own_connections_open() noexcept { do_own_connections_open_ = true; }

  /// From now on no point fires, so that a life can come to rest; the mutant stays on.
  void silence() noexcept { silent_ = true; }

  /// No point fires while `scene` runs. Some points refuse orders, and a trial needs those that open its positions.
  void without_points(const std::function<void()>& scene);

  /// Those that were passed, by name.
  [[nodiscard]] const std::map<std::string, point_record, std::less<>>& points() const noexcept { return points_; }

  /// How often the product came to where the mutant changes what it does.
  [[nodiscard]] std::size_t mutant_reached() const noexcept { return reached_; }

private:
  point_record& record_of(std::string_view point);

  std::uint64_t seed_;
  std::string mutant_;
  std::string forced_;
  bool silent_;
  bool do_own_connections_open_ = false;
  std::map<std::string, point_record, std::less<>> points_;
  std::size_t reached_ = 0;
};

} // namespace cafnode::chaos

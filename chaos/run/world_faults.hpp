#pragma once

#include "chaos/plan/fault_order.hpp"
#include "chaos/run/exchange_desk.hpp"
#include "chaos/run/world.hpp"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace cafnode::chaos {

/// What became of a fault that somebody wanted.
struct struck_fault {
  std::uint64_t id = 0;          // 0: it is over already
  std::vector<std::string> hits; // what it struck; empty: nothing, and `trouble` says why
  std::string trouble;
};

/// Carries out the faults of the catalogue on a virtual world, and heals them: in their time, or when told to. Of what
/// an order names by a pattern, all is struck; an empty target stands for everything.
class world_faults {
public:
  /// `seed` draws which of several open orders is meant. `where` outlives it.
  world_faults(world& where, std::uint64_t seed) : world_{where}, exchange_{where.desk()}, chance_{seed} {}

  struck_fault strike(const fault_order& order);

  /// False: there is no such fault any more.
  bool heal(std::uint64_t fault);

  /// Ends all that is under way, but for faults of that type.
  void heal_all(std::string_view spared = {});

  /// How many are under way.
  [[nodiscard]] std::size_t active() const noexcept { return heals_.size(); }

  /// How often each type found something to hit.
  [[nodiscard]] const std::map<std::string, std::size_t, std::less<>>& hits() const noexcept { return hits_; }

private:
  /// What a kind of fault did, and what ends it; none: it is over.
  struct blow {
    std::vector<std::string> hits;
    std::function<void()> heal{};
    std::string trouble{};

    void add(std::string hit, std::function<void()> then);
    void add_heal(std::function<void()> then);
  };

  struct hand {
    std::string_view type;
    blow (world_faults::*carry_out)(const fault_order&);
  };

  static const std::vector<hand>& hands();

  blow carry_out(const fault_order& order);
  blow strike_exchange(const fault_order& order);
  blow strike_market(const fault_order& order);
  blow strike_actors(const fault_order& order);
  blow strike_network(const fault_order& order);
  blow kill_agents(const fault_order& order);
  blow drain_nodes(const fault_order& order);
  blow move_connections(const fault_order& order);
  blow cut_links(const fault_order& order);
  blow hold_links(const fault_order& order);
  blow darken_dials(const fault_order& order);
  blow freeze_nodes(const fault_order& order);
  blow end_nodes(const fault_order& order);
  blow roll_back_nodes(const fault_order& order);
  blow step_clocks(const fault_order& order);
  blow fail_disks(const fault_order& order);
  blow fill_disks(const fault_order& order);
  blow push_configs(const fault_order& order);

  /// Gives a heal that does `end` only if no other fault holds the same thing, so that each lasts its own time.
  [[nodiscard]] std::function<void()> shared_heal(std::string held, std::function<void()> end);
  [[nodiscard]] std::vector<memory_link*> lanes_to_strike(computer& at, const std::string& connection);
  [[nodiscard]] std::vector<connection_plan> connections_at(const std::string& target) const;
  [[nodiscard]] std::vector<computer*> nodes_at(const std::string& target) const;

  world& world_;
  exchange_desk exchange_;
  base::rng chance_;
  std::map<std::uint64_t, std::pair<std::string, std::function<void()>>> heals_; // of what is under way, by type
  std::map<std::string, std::vector<std::function<void()>>> ends_;               // by what faults hold
  std::map<std::string, std::size_t> holders_;                                   // likewise
  std::uint64_t last_id_ = 0;
  std::map<std::string, std::size_t, std::less<>> hits_;
};

} // namespace cafnode::chaos

#include "chaos/search/mutant_hunt.hpp"

#include "chaos/search/node_simulation.hpp"

namespace cafnode::chaos {

hunt_result hunt(const mutant& wanted, std::uint64_t first, std::uint64_t lives_max, const life_size& size,
                 const living& live) {
  const node_simulation subject{{.size = size}};
  const auto run = [&](std::uint64_t seed, std::string_view name) {
    return to_result(live(subject.plan({seed, std::string{name}, wanted.nodes, {}, {}, std::string{wanted.venue}})));
  };
  driver::hunt_tally tally{wanted};
  for (auto seed = first; seed < first + lives_max; ++seed)
    if (tally.add(run(seed, wanted.name), [&] { return run(seed, {}); }))
      break;
  return tally.result();
}

} // namespace cafnode::chaos

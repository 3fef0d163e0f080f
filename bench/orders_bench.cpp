#include "bench/orders_bench.hpp"

#include "bench/contest.hpp"
#include "bench/pools_bench.hpp"

#include <algorithm>
#include <stdexcept>
#include <utility>

namespace cafnode::bench {

report run_orders(orders_options options) {
  options.place.folder = options.ledger.folder = options.folder;
  report out{"orders", {}};
  for (const auto& name : options.cases) {
    progress(name);
    if (name == "place" || name == "place_local")
      out.cases.push_back(place_case(options.place, name == "place_local"));
    else if (name == "place_quorum")
      out.cases.push_back(place_quorum_case(std::clamp<std::size_t>(options.place.rounds / 20, 1, 60), options.folder));
    else if (name == "ledger")
      out.cases.push_back(ledger_case(options.ledger));
    else if (name == "storm")
      for (auto& one : storm_cases(options.storm))
        out.cases.push_back(std::move(one));
    else
      throw std::runtime_error{"no case is called " + name + ": place, place_local, place_quorum, ledger, storm"};
  }
  return out;
}

} // namespace cafnode::bench

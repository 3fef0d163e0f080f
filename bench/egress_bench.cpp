#include "bench/egress_bench.hpp"

#include "bench/contest.hpp"
#include "bench/proxy_choice_bench.hpp"
#include "bench/proxy_heartbeat_bench.hpp"
#include "bench/proxy_kill_bench.hpp"

namespace cafnode::bench {

report run_egress(const egress_options& options) {
  report out{"egress", {}};
  for (const auto& name : options.cases) {
    progress(name);
    out.cases.push_back(name == "heartbeat" ? proxy_heartbeat_case(options.rounds)
                        : name == "choose"  ? proxy_choice_case(options.rounds)
                                            : proxy_kill_case(options.kills));
  }
  return out;
}

} // namespace cafnode::bench

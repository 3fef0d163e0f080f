#pragma once

#include "chaos/remote/remote_stage.hpp"
#include "chaos/run_command.hpp"
#include "chaos/script/remote_rules.hpp"
#include "conf/fault.hpp"

#include <string>
#include <vector>

namespace cafnode::chaos {

/// Why a command on a running cluster ends before it has touched anything.
struct setup_failure {
  script_exit exit = script_exit::usage;
  std::string text;
};

[[nodiscard]] setup_failure setup_failure_of(const stage_failure& why);

/// A cluster that was found and looked at.
struct found_cluster {
  api_address entry;
  std::vector<node_snapshot> nodes;
  layout names;
  remote_terms terms;
  std::set<std::string> other_exchanges{}; // that were taken out of all this
};

/// `node` is the value of --node; if it is empty, `line.addr` is looked up as cafctl does.
[[nodiscard]] base::result<found_cluster, setup_failure> find_cluster(const cluster_line& line,
                                                                      const std::string& node);

/// Takes the exchanges of other venues out of `cluster`, for a run with a simulator of the script's venue. Fails if the
/// workload, or the pool that `line` names, would then have no place.
[[nodiscard]] std::optional<setup_failure> keep_to_venue(found_cluster& cluster, const script& made,
                                                         const cluster_line& line);

/// Fits a script to the cluster, and gives what is wrong with it there.
[[nodiscard]] std::vector<conf::fault> fit_script(script& made, const std::string& file, const found_cluster& cluster);

/// Reads the other credentials, and checks that the tokens may do what the script needs.
[[nodiscard]] base::result<remote_options, setup_failure>
remote_options_of(const run_options& options, const script& made, const found_cluster& cluster);

/// Fills in a missing --exchange for the demo or a local trial. Their launcher writes "SOCKET.exchange", with the
/// address of Deribit's simulator and, on a second line, the file of its token.
void find_local_simulator(const found_cluster& cluster, const script& made, run_options& options);

} // namespace cafnode::chaos

#pragma once

#include "runtime/consensus/log/kept_state.hpp"
#include "runtime/store/fault.hpp"

namespace cafnode::cluster {

struct opened_log {
  std::unique_ptr<store::journal> journal;
  consensus::kept_state kept;
  bool has_past = false; // a damaged one lies beside it
};

/// Opens the log of `node` of `cluster` in `folder`, and holds it against other processes. One that is damaged is moved
/// to FOLDER.damaged-N, and an empty one takes its place, to be filled by the others. One of another node, cluster or
/// of a later version is refused. `tell` gets sentences for the operator, on any thread.
[[nodiscard]] store::result<opened_log> open_log_folder(const std::string& folder, const std::string& cluster,
                                                        const std::string& node,
                                                        const std::function<void(std::string_view)>& tell);

} // namespace cafnode::cluster

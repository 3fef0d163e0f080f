#pragma once

#include "control/config/config_store.hpp"
#include "runtime/consensus/group/wish.hpp"

namespace cafnode::control {

/// Changes whenever a version of the cluster's configuration is proposed or gets another state: what to watch.
inline constexpr std::string_view config_index_key = "config/index";

/// The versions of a cluster's configuration, in its log. `ask` takes a wish to the master and waits for the answer.
/// Any number of nodes may use theirs at once: of two steps that meet, one is refused. A `system` fault says whether
/// its step may have been done all the same.
[[nodiscard]] std::unique_ptr<config_store>
make_log_config_store(std::function<consensus::wish_answer(consensus::wish)> ask);

} // namespace cafnode::control

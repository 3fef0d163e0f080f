#pragma once

#include "actors/egress/egress_inputs.hpp"
#include "supervisors/supervisor.hpp"

#include <memory>

namespace cafnode::egress {

/// The supervisor `egress`, one_for_one, with `supplier`, `checker` and, in a cluster, `shares`.
[[nodiscard]] supervision::supervisor_plan egress_tree(egress_inputs inputs,
                                                       std::shared_ptr<supervision::event_sink> events);

} // namespace cafnode::egress

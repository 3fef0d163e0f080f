#pragma once

#include "control/telemetry/telemetry.hpp"

#include <functional>
#include <memory>

namespace cafnode::node {

/// Gives what logs and publishes the events of proxies, and raises their alerts.
[[nodiscard]] std::function<void(observe::event, bool is_alert)>
egress_publisher(std::shared_ptr<control::telemetry> told);

} // namespace cafnode::node

#pragma once

#include "conf/node_config.hpp"
#include "control/telemetry/telemetry.hpp"

#include <functional>
#include <memory>

namespace cafnode::node {

/// Gives what logs and publishes the events of proxies, and raises their alerts. For one thread.
[[nodiscard]] std::function<void(observe::event, bool is_alert)>
egress_publisher(std::shared_ptr<control::telemetry> told, const conf::node_config& config);

} // namespace cafnode::node

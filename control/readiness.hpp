#pragma once

#include "control/node_views.hpp"

#include <string>
#include <string_view>

namespace cafnode::control {

inline constexpr std::string_view gateway_is_full =
    "the gateway is full, and refuses new sockets: raise gateway.sockets_max";

/// Why a node should be sent no work, a sentence for each check; empty: that check passes. It is the verdict of /readyz
/// on every port, and of the metric.
struct readiness {
  std::string stage;   // it is starting, catching up or stopping, or a part of it stands still
  std::string trading; // no order and cancel could be sent through it
  std::string gateway; // it has no room for another strategy

  [[nodiscard]] bool is_ready() const noexcept { return stage.empty() && trading.empty() && gateway.empty(); }
};

/// One pool or connection that can trade is enough, so that one exchange's trouble sends nobody away from the others.
/// `only` names the one that has to; empty: any. A node that has nothing to trade through is ready. Any thread.
[[nodiscard]] readiness readiness_of(const node_views& views, std::string_view only = {});

/// Empty: all threads run. Otherwise a read of the trading state may never return.
[[nodiscard]] std::string why_stuck(const node_views& views);

/// What an own connection lacks that sends only cancels and exits, as a sentence. Empty: it is no such connection.
[[nodiscard]] std::string setup_trouble(const session::connection_view& connection);

/// Empty: the history is written, or the node keeps none. It never makes a node unready.
[[nodiscard]] std::string history_trouble(const node_views& views);

} // namespace cafnode::control

#pragma once

#include "actors/egress/views.hpp"
#include "runtime/observe/metrics.hpp"

#include <memory>

namespace cafnode::egress {
class board;
} // namespace cafnode::egress

namespace cafnode::control {

/// So many proxies have series of their own, the most notable first; the series of groups count all.
inline constexpr std::size_t proxies_in_metrics_max = 500;

/// Has each scrape read the board. A node without proxies has no such series.
void add_egress_metrics(observe::registry& metrics, std::shared_ptr<const egress::board> board);

/// Replaces all series about proxies by those of `view`.
void renew_egress_metrics(observe::registry& metrics, const egress::egress_view& view);

} // namespace cafnode::control

#pragma once

#include "actors/pool/state/forecast.hpp"
#include "actors/pool/state/pool_news.hpp"

namespace cafnode::pool {

/// Adds an event for each forecast of `node` that has become due between two reports, or has ceased to be. Pure.
void add_forecast_events(const std::string& node, const node_outlook& before, const node_outlook& now,
                         std::vector<observe::event>& into);

} // namespace cafnode::pool

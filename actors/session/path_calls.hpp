#pragma once

#include "actors/session/socket_makers.hpp"
#include "runtime/process/process_base.hpp"

#include <functional>

namespace cafnode::session {

/// Takes a maker from `source` for each request. Where that has none to give, the request fails a moment later as not
/// sent, so that its machine always hears of it. `owner` outlives the requests.
[[nodiscard]] call_maker calls_from(process::process_base& owner, std::function<call_maker()> source);

} // namespace cafnode::session

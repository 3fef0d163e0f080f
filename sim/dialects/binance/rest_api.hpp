#pragma once

#include "sim/dialects/binance/dispatcher.hpp"

namespace cafnode::sim::binance {

/// Serves one HTTP request. Parameters come in the query, in a form as the body, or in both.
void serve_rest(dispatcher& calls, client& from, const http_call& call);

/// Answers the HTTP request of a client, with the headers that tell of the limits.
void respond(client& to, const api_reply& reply);

} // namespace cafnode::sim::binance

#pragma once

#include "actors/venues/http.hpp"
#include "actors/venues/lane.hpp"
#include "runtime/net/http_ask.hpp"
#include "runtime/net/ws_link.hpp"

#include <functional>
#include <memory>

namespace cafnode::session {

/// Makes the link of one lane; its calls go to the handler.
using link_maker =
    std::function<std::unique_ptr<net::ws_link>(const venues::lane_spec& lane, net::ws_link_handler& handler)>;

/// Makes one HTTP request. `may_write` is asked right before it is written; `done` is not called from inside.
using call_maker = std::function<std::unique_ptr<net::http_ask>(
    const venues::http_request& request, std::function<bool()> may_write, std::function<void(net::http_outcome)> done)>;

[[nodiscard]] net::http_question question_of(const venues::http_request& request);
[[nodiscard]] venues::http_answer answer_of(venues::request_id request, net::http_outcome outcome);

} // namespace cafnode::session

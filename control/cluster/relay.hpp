#pragma once

#include "runtime/net/http_server.hpp"

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

/// How one node's control API asks another's: requests and answers as texts that travel between nodes.
namespace cafnode::control {

struct api_call;

/// Whether it is one of the few writes that a node carries out for another: they kill, restart, reconcile, steer
/// proxies or inject a fault, and place or cancel no order.
[[nodiscard]] bool is_relayed_write(const net::http_request& request);

/// Has that node answer the call, which this one has allowed.
void forward_to_node(const api_call& call, const std::string& node);

/// The path and the query; of a relayed write also the method and the body.
[[nodiscard]] std::string question_text(const net::http_request& request);
[[nodiscard]] std::optional<net::http_request> read_question(std::string_view text);

[[nodiscard]] std::string answer_text(const net::http_response& response);
[[nodiscard]] std::optional<net::http_response> read_answer(std::string_view text);

/// Gives `answered` the text of the answer, once; what would go on for ever is refused.
[[nodiscard]] std::shared_ptr<net::http_reply> reply_to_node(std::function<void(std::string)> answered);

} // namespace cafnode::control

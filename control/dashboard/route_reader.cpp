#include "control/dashboard/route_reader.hpp"

#include "control/api_fault.hpp"
#include "control/cluster/relay.hpp"
#include "control/request_text.hpp"
#include "runtime/cluster/cluster_board.hpp"
#include "runtime/exact_json/value.hpp"

#include <fmt/format.h>

#include <memory>
#include <optional>
#include <utility>

namespace cafnode::control {

namespace {

constexpr std::chrono::seconds read_timeout{4};

net::http_response decoded(const std::string& text) {
  auto response = read_answer(text);
  return response ? std::move(*response) : to_response({502, "bad_answer", "the response cannot be read", {}});
}

/// Spares a dead node's viewers the timeout.
std::optional<api_fault> why_unreadable(const node_views& views, const std::string& node) {
  const auto members = views.cluster ? views.cluster->latest() : nullptr;
  const auto* row = members ? members->find(node) : nullptr;
  if (row == nullptr)
    return api_fault{404, "not_found", "no node has the name " + shown(node), {}};
  if (!cluster::is_heard(row->state))
    return api_fault{503, "unavailable", fmt::format("{} does not answer: {}", node, word_of(row->state)), {}};
  return std::nullopt;
}

net::http_request as_local_get(net::http_request request) {
  request.method = "GET";
  request.origin = net::http_origin::local;
  return request;
}

} // namespace

route_reader::route_reader(const node_views& views, const control_actions& actions, net::http_handler local)
    : views_{views}, actions_{actions}, local_{std::move(local)} {}

void route_reader::read(const std::string& node, net::http_request request, on_response done) const {
  const auto finish = [post = views_.post, done = std::move(done)](net::http_response response) {
    post([done, shared = std::make_shared<net::http_response>(std::move(response))] { done(*shared); });
  };
  request = as_local_get(std::move(request));
  if (node == views_.facts.name)
    return local_(std::move(request), reply_to_node([finish](const std::string& text) { finish(decoded(text)); }));
  if (const auto fault = why_unreadable(views_, node))
    return finish(to_response(*fault));
  actions_.ask_node(node, question_text(request), read_timeout,
                    [finish](const base::result<std::string, action_failure>& outcome) {
                      finish(outcome ? decoded(outcome.value()) : to_response(to_fault(outcome.fault())));
                    });
}

exact_json::value route_reader::read_now(std::string path) const {
  net::http_request request;
  request.path = std::move(path);
  const auto written = std::make_shared<std::string>();
  local_(as_local_get(std::move(request)), reply_to_node([written](std::string text) { *written = std::move(text); }));
  const auto response = decoded(*written);
  return response.status == 200 ? exact_json::parse_or_null(response.body) : exact_json::value{};
}

} // namespace cafnode::control

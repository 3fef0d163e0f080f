#include "control/cluster/relay.hpp"

#include "control/api_call.hpp"
#include "control/request_text.hpp"
#include "runtime/base/actor_names.hpp"
#include "runtime/base/record_codec.hpp"
#include "runtime/cluster/cluster_board.hpp"

#include <utility>
#include <vector>

namespace cafnode::control {

namespace {

constexpr std::chrono::seconds relay_patience{4}; // cafctl waits a little longer

class reply_by_text final : public net::http_reply {
public:
  explicit reply_by_text(std::function<void(std::string)> answered) : answered_{std::move(answered)} {}

  ~reply_by_text() override {
    if (answered_)
      send(to_response(api_fault{504, "timed_out", "the node did not answer itself in time", ""}));
  }

  void send(net::http_response response) override {
    if (const auto answered = std::exchange(answered_, nullptr))
      answered(answer_text(response));
  }

  std::shared_ptr<net::http_stream> stream(int, std::string) override {
    send(to_response(
        api_fault{400, "bad_request", "a streaming request is not relayed between nodes", "ask that node itself"}));
    return std::make_shared<closed_stream>();
  }

private:
  class closed_stream final : public net::http_stream {
  public:
    bool write(std::string_view) override { return false; }

    void finish() override {}
  };

  std::function<void(std::string)> answered_;
};

/// People often type a region for its node.
std::string unknown_node_hint(const cluster::cluster_view& view, const std::string& name) {
  std::vector<std::string> names;
  for (const auto& row : view.rows) {
    if (row.about.region == name)
      return "did you mean '" + row.about.node + "'? `cafctl node ls` shows all";
    names.push_back(row.about.node);
  }
  const auto nearest = base::resolve_actor_name(name, names).nearest;
  return (nearest.empty() ? "" : "did you mean '" + nearest + "'? ") + "`cafctl node ls` shows all";
}

} // namespace

bool is_relayed_write(const net::http_request& request) {
  const auto& path = request.path;
  if (path.starts_with("/api/v1/chaos/")) // the node that carries it out checks that it allows chaos
    return request.method == "POST" || request.method == "DELETE";
  return request.method == "POST" &&
         (path == "/api/v1/alarms/acknowledge" || path == "/api/v1/tree/kill" || path == "/api/v1/tree/restart" ||
          path.starts_with("/api/v1/egress/") || (path.starts_with("/api/v1/nodes/") && path.ends_with("/kill")) ||
          (path.starts_with("/api/v1/connections/") && path.ends_with("/reconcile")));
}

void forward_to_node(const api_call& call, const std::string& node) {
  if (!call.actions.ask_node)
    return call.fail(
        {501, "not_implemented", "this node is in no cluster", "see cluster.identity in its configuration"});
  if (call.views.cluster && call.views.cluster->latest()->find(node) == nullptr)
    return call.fail({404, "not_found", "no node has the name " + shown(node),
                      unknown_node_hint(*call.views.cluster->latest(), node)});
  call.actions.ask_node(
      node, question_text(call.request), relay_patience,
      [reply = call.reply, node,
       is_write = is_relayed_write(call.request)](const base::result<std::string, action_failure>& outcome) {
        if (!outcome && is_write)
          return reply->send(to_response(
              {504, "timed_out", outcome.fault().text, "it may still have happened: look before asking again"}));
        if (!outcome)
          return reply->send(to_response(to_fault(outcome.fault())));
        auto answer = read_answer(outcome.value());
        reply->send(answer ? std::move(*answer)
                           : to_response({502, "bad_answer", node + " sent an answer that cannot be read",
                                          "run one version on all nodes"}));
      });
}

std::string question_text(const net::http_request& request) {
  std::vector<std::string> query;
  for (const auto& [name, value] : request.query) {
    query.push_back(name);
    query.push_back(value);
  }
  std::string text;
  base::record_writer to{text};
  to(request.path, query);
  if (is_relayed_write(request))
    to(request.method, request.body);
  return text;
}

std::optional<net::http_request> read_question(std::string_view text) {
  net::http_request request;
  std::vector<std::string> query;
  base::record_reader from{text};
  from(request.path, query);
  request.method = "GET";
  if (!from.rest().empty()) {
    from(request.method, request.body);
    request.headers.emplace_back("x-caf-node", "1");
  }
  if (!from.is_good() || query.size() % 2 != 0 || (request.method != "GET" && !is_relayed_write(request)))
    return std::nullopt;
  request.origin = net::http_origin::local; // the other node has asked who it is
  for (std::size_t at = 0; at < query.size(); at += 2)
    request.query.emplace_back(std::move(query[at]), std::move(query[at + 1]));
  return request;
}

std::string answer_text(const net::http_response& response) {
  std::string text;
  base::record_writer to{text};
  to(response.status, response.content_type, response.body);
  return text;
}

std::optional<net::http_response> read_answer(std::string_view text) {
  net::http_response response;
  base::record_reader from{text};
  from(response.status, response.content_type, response.body);
  return from.is_good() && response.status >= 100 ? std::optional{std::move(response)} : std::nullopt;
}

std::shared_ptr<net::http_reply> reply_to_node(std::function<void(std::string)> answered) {
  return std::make_shared<reply_by_text>(std::move(answered));
}

} // namespace cafnode::control

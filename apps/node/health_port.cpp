#include "apps/node/health_port.hpp"

#include "runtime/net/http_target.hpp"

#include <memory>
#include <utility>

namespace cafnode::node {

namespace {

constexpr std::size_t health_clients_max = 8; // within the reserve of file_plan.cpp

net::http_response health_response(int status, const std::string& word) {
  return {status, "application/json", R"({"status":")" + word + R"("})"};
}

class verdict_reply final : public net::http_reply {
public:
  explicit verdict_reply(std::shared_ptr<net::http_reply> client) : client_{std::move(client)} {}

  void send(net::http_response response) override {
    client_->send(response.status == 200 ? health_response(200, "ok") : health_response(503, "not_ready"));
  }

  std::shared_ptr<net::http_stream> stream(int status, std::string content_type) override {
    return client_->stream(status, std::move(content_type));
  }

private:
  std::shared_ptr<net::http_reply> client_;
};

} // namespace

net::http_server_options health_port_options(std::string address, std::uint16_t port) {
  net::http_server_options options;
  options.address = std::move(address);
  options.port = port;
  options.names.emplace_back(net::any_host);
  options.connections_max = health_clients_max;
  options.urgent_max = 0;
  options.body_bytes_max = 1024;
  return options;
}

net::http_handler health_port_handler(net::http_handler api) {
  return [api = std::move(api)](const net::http_request& request, std::shared_ptr<net::http_reply> reply) {
    if (request.path != "/livez" && request.path != "/readyz")
      return reply->send(health_response(404, "not_found"));
    if (request.method != "GET" && request.method != "HEAD") {
      auto refusal = health_response(405, "method_not_allowed");
      refusal.headers.emplace_back("Allow", "GET, HEAD");
      return reply->send(std::move(refusal));
    }
    net::http_request bare;
    bare.method = "GET";
    bare.path = bare.target = request.path;
    for (const auto& each : request.query)
      if (each.first == "only" || each.first == "pool")
        bare.query.push_back(each);
    api(std::move(bare), std::make_shared<verdict_reply>(std::move(reply)));
  };
}

} // namespace cafnode::node

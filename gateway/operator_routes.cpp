#include "gateway/operator_routes.hpp"

#include "control/api_fault.hpp"
#include "control/cluster/relay.hpp"
#include "control/generated/queries.hpp"
#include "control/generated/strategies.hpp"
#include "control/request_reader.hpp"
#include "gateway/account_reads.hpp"
#include "gateway/market/market_json.hpp"
#include "runtime/net/tls_source.hpp"

#include <charconv>

namespace cafnode::gateway {

namespace {

constexpr std::string_view relay_route = status_board::peer_route;
constexpr std::chrono::seconds data_patience{3}; // less than the control API's relay waits
constexpr std::chrono::seconds peer_patience{2};

void send_object(net::http_reply& reply, json_writer& out) {
  reply.send({200, "application/json", std::move(out.close_object()).take()});
}

void answer_market(gateway_context& context, const net::http_request& request,
                   const std::shared_ptr<net::http_reply>& reply) {
  const auto exchange =
      control::read_text(request, control::api::get_from_gateway::exchange, control::text_kind::connection);
  const auto instrument =
      control::read_text(request, control::api::get_from_gateway::instrument, control::text_kind::instrument);
  const auto depth = control::read_count(request, control::api::get_from_gateway::depth, 10, 1, 1'000);
  if (!exchange || !instrument || !depth)
    return reply->send(to_response(!exchange ? exchange.fault() : !instrument ? instrument.fault() : depth.fault()));
  if (instrument.value().empty())
    return reply->send(to_response(control::bad_request("the parameter instrument is missing")));
  const auto kind = request.path.ends_with("/book") ? topic_kind::book : topic_kind::ticker;
  const auto named = exchange.value().empty() ? context.names.exchange_listing(instrument.value()) : exchange.value();
  const auto wanted = context.market.subscribe("#operator", named, {kind, instrument.value()});
  if (!wanted) {
    const bool is_busy = wanted.fault().reason == refusal_reason::too_many_requests;
    return reply->send(
        control::to_response({is_busy ? 503 : 404, is_busy ? "busy" : "not_found", wanted.fault().text, {}}));
  }
  const auto& source = wanted.value();
  context.waits.add(
      wait_table::next_tick, [source] { return source->is_live() || source->is_unknown(); },
      context.loop.now() + data_patience,
      [&context, source, reply, depth = depth.value()](bool) {
        if (source->is_unknown())
          return reply->send(
              control::to_response({404, "not_found", "the exchange has no instrument " + source->name().name, {}}));
        if (!source->is_live())
          return reply->send(control::to_response(
              {503, "stale", source->stale_since() ? source->why_stale() : "the exchange has sent nothing yet",
               "`cafctl gateway` shows the node's market data"}));
        const auto* market = context.market.find(source->exchange());
        const auto relay = market != nullptr ? market->relayed_by() : std::string{};
        json_writer out;
        write_update(out.open_object(), *source,
                     source->name().kind == topic_kind::book ? source->snapshot(depth) : *source->latest());
        send_object(*reply, out.field("relayed_by", relay.empty() ? std::nullopt : std::optional{relay}));
      });
}

/// None: the node has no gateway, or runs a version without one.
std::optional<relay_peer> peer_in(const std::string& node, const std::string& answer,
                                  const std::shared_ptr<net::tls_source>& trust) {
  const auto response = control::read_answer(answer);
  const auto body = response && response->status == 200 ? parse_json(response->body) : json{};
  if (!body)
    return std::nullopt;
  const auto& url = body.value()["url"].text;
  const auto host_at = url.find("://");
  const auto port_at = url.rfind(':');
  if (host_at == std::string::npos || port_at <= host_at)
    return std::nullopt;
  relay_peer peer{node, {}, body.value()["token"].text};
  auto& address = peer.address;
  address.host = url.substr(host_at + 3, port_at - host_at - 3);
  std::erase_if(address.host, [](char each) { return each == '[' || each == ']'; });
  std::from_chars(url.data() + port_at + 1, url.data() + url.size(), address.port);
  address.path = "/v1";
  address.deadline = peer_patience;
  if (url.starts_with("wss:"))
    address.tls_from = trust;
  return peer;
}

} // namespace

void answer_operator(gateway_context& context, const std::string& url, const net::http_request& request,
                     const std::shared_ptr<net::http_reply>& reply) {
  if (request.path.starts_with("/api/v1/market/"))
    return answer_market(context, request, reply);
  if (request.path == "/api/v1/leverage")
    return answer_leverage(context, request, reply);
  namespace api = control::api;
  json_writer rows;
  if (request.path == relay_route) {
    context.status.describe_quotas(rows);
    const api::gateway_relay relay{
        .url = url, .quotas = api::verbatim{std::move(rows).take()}, .token = context.relay_token};
    return reply->send({200, "application/json", api::to_json(relay)});
  }
  context.market.describe(rows);
  const api::gateway_status status{.url = url,
                                   .sockets = context.sockets.size(),
                                   .sockets_max = context.inputs.config.sockets_max,
                                   .unread_bytes = context.backlogs.bytes(),
                                   .unread_dropped = context.backlogs.dropped(),
                                   .markets = api::verbatim{std::move(rows).take()}};
  reply->send({200, "application/json", api::to_json(status)});
}

relay_finder make_relay_finder(const gateway_inputs& inputs) {
  const auto trust = std::make_shared<net::tls_source>(net::tls_client_options{inputs.config.tls_ca_file, true});
  return [other_nodes = inputs.other_nodes, ask_node = inputs.ask_node, post = inputs.loop.post,
          trust](const std::string&, std::size_t turn, std::function<void(std::optional<relay_peer>)> found) {
    const auto nodes = other_nodes && ask_node ? other_nodes() : std::vector<std::string>{};
    if (nodes.empty())
      return found(std::nullopt);
    const auto& node = nodes[turn % nodes.size()];
    net::http_request question;
    question.path = relay_route;
    ask_node(node, control::question_text(question), peer_patience,
             [node, post, trust,
              found = std::move(found)](const base::result<std::string, control::action_failure>& answer) {
               post([found, peer = answer ? peer_in(node, answer.value(), trust) : std::nullopt] { found(peer); });
             });
  };
}

} // namespace cafnode::gateway

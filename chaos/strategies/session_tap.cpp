#include "chaos/strategies/session_tap.hpp"

#include "actors/pool/pool_board.hpp"
#include "chaos/plan/venues/simulated_venue.hpp"

#include <boost/json/parse.hpp>

#include <algorithm>

namespace cafnode::chaos {

namespace {

/// A gateway waits so long for a new key and for the log, and starts the countdown again when the log has answered.
constexpr std::int64_t hold_max_us = 2'500'000;

} // namespace

socket_tap session_tap::tap_for(std::size_t node) {
  auto& at = sockets_.emplace_back(tapped_socket{node});
  return {[self = shared_from_this(), &at](const std::string& text) { self->on_arrival(at, text); },
          [self = shared_from_this(), &at](const std::string& text) { self->on_sent(at, text); }};
}

void session_tap::on_arrival(tapped_socket& at, const std::string& text) {
  const auto request = boost::json::parse(text);
  const auto& method = request.at("method");
  const auto& params = request.at("params").as_object();
  if (params.contains("standby"))
    at.standby_of = params.at("session").as_string();
  const bool holds = (method == "login" && !at.standby_of) || method == "lease.renew";
  if (holds)
    at.holds[request.at("id").as_int64()] = world_.age_us();
  if (method == "order.place")
    note_order(at, params.at("id").as_string());
  if (method.as_string().starts_with("order."))
    note_request(at, request.as_object());
  if (method == "orders.subscribe" && params.contains("after"))
    note_resume(at, params.at("after").to_number<std::uint64_t>());
  if (method == "status.subscribe") {
    at.samples = history_.statuses.size();
    history_.statuses.emplace_back();
  }
  if (method == "lease.moved" && lease_ != 0)
    history_.leases[lease_].moved_at[at.node] = world_.age_us();
  if (method == "logout" && lease_ != 0)
    history_.leases[lease_].is_released = true;
  if (holds || method == "order.place" || method == "order.edit") {
    renewed_us_[at.node] = world_.age_us();
    update_lease();
  }
}

void session_tap::on_sent(tapped_socket& at, const std::string& text) {
  const auto parsed = boost::json::parse(text);
  const auto& message = parsed.as_object();
  if (const auto* method = message.if_contains("method")) {
    at.lease = *method == "lease_ended" ? 0 : at.lease;
    if (const auto* fill = message.at("params").as_object().if_contains("fill"); fill != nullptr && is_at_home(at))
      history_.timed.push_back(
          {std::string{fill->at("trade_id").as_string()}, std::string{fill->at("id").as_string()}, 0, world_.age_us()});
    return note_status(at, method->as_string(), message.at("params"));
  }
  if (const auto* said = message.if_contains("result");
      said != nullptr && said->is_object() && said->get_object().contains("resumed"))
    at.told.reads_orders = true;
  if (auto timed = at.requests.extract(message.at("id").as_int64()); timed && message.contains("result")) {
    timed.mapped().sent_us = world_.age_us();
    history_.timed.push_back(std::move(timed.mapped()));
  }
  if (at.holds.erase(message.at("id").as_int64()) == 0)
    return;
  update_lease();
  const auto* result = message.if_contains("result");
  if (result != nullptr && at.samples)
    sample_status(at);
  if (result == nullptr || result->at("lease").is_null())
    return;
  at.lease = result->at("lease").to_number<std::uint64_t>();
  at.standby_of.reset();
  note_lease(at.lease);
  renewed_us_[at.node] = world_.age_us();
  update_lease();
}

void session_tap::note_lease(std::uint64_t number) {
  history_.leases[number].timeout_us = std::chrono::microseconds{traits_.timeout}.count();
  lease_ = std::max(lease_, number);
}

bool session_tap::is_at_home(const tapped_socket& at) const {
  auto& host = *world_.computers()[at.node];
  return traits_.is_early && host.node() != nullptr &&
         host.node()->member()->pools().tables().home_node_of(pool_name) == host.name();
}

void session_tap::note_request(tapped_socket& at, const boost::json::object& request) {
  const auto& params = request.at("params").as_object();
  if (const auto* price = params.if_contains("price"))
    if (const auto known = history_.requests.find(base::numeric::parse(price->as_string()).value());
        known != history_.requests.end())
      known->second.arrived_us = world_.age_us();
  if (is_at_home(at) && params.contains("id"))
    at.requests[request.at("id").as_int64()] = {std::string{request.at("method").as_string()},
                                                std::string{params.at("id").as_string()}, world_.age_us()};
}

/// A session's next lease begins after the end of the last one. So a node that has named the next lease has read any
/// order that an earlier try has placed under the last one. A second login goes by its node's log until it renews.
void session_tap::note_order(const tapped_socket& at, std::string_view id) {
  auto& order = *std::ranges::find(history_.orders, id, &strategy_order::id);
  const auto& tables = world_.computers()[at.node]->node()->member()->pools().tables();
  const auto* joined = at.standby_of ? tables.rules.find_lease(order.key, *at.standby_of) : nullptr;
  if (joined != nullptr)
    note_lease(joined->number);
  if (tables.claim_of(std::string{pool_name}, orders::keyed_id(order.id, order.key)) != nullptr)
    ++history_.teeth["order_repeated"];
  else
    order.lease = std::max(order.lease, joined != nullptr ? joined->number : at.lease);
}

void session_tap::note_resume(const tapped_socket& at, std::uint64_t after) {
  if (const auto stream = world_.computers()[at.node]->node()->strategies().board()->stream())
    ++history_.teeth[stream->last(traits_.key) < after ? "stream_awaited" : "stream_resumed"];
}

void session_tap::note_status(tapped_socket& at, std::string_view method, const boost::json::value& params) {
  if (method == "halt")
    at.told.halt = params.at("mode").as_string();
  if (method == "position" && params.at("instrument").as_string() == market_of(world_.plan()).instrument)
    at.told.told_uncertain = !params.at("certain").as_bool();
  if (method != "connection")
    return;
  at.told.told_healthy = params.at("healthy").as_int64();
  ++at.told.notifications;
}

void session_tap::sample_status(const tapped_socket& at) {
  auto& host = *world_.computers()[at.node];
  if (host.node() == nullptr || !host.node()->strategies().is_current())
    return;
  auto& sample = history_.statuses[*at.samples].emplace_back(at.told);
  sample.key = traits_.key;
  sample.node = host.name();
  sample.at_us = world_.age_us();
  const auto& tables = host.node()->member()->pools().tables();
  if (const auto* row =
          tables.rules.positions().find(risk::key_scope(traits_.key), pool_name, market_of(world_.plan()).instrument))
    sample.doubt = row->is_certain ? 0 : row->number;
  for (const auto& [name, row] : tables.connections)
    sample.healthy += row.pool == pool_name && row.is_healthy() && row.number <= tables.spec_of(row).count ? 1 : 0;
}

void session_tap::update_lease() {
  if (lease_ == 0)
    return;
  auto& lease = history_.leases[lease_];
  lease.last_at = renewed_us_;
  for (const auto& socket : sockets_)
    for (const auto& [id, arrived_us] : socket.holds)
      lease.last_at[socket.node] = std::max(lease.last_at[socket.node], arrived_us + hold_max_us);
  lease.renewed_us = std::ranges::max_element(lease.last_at, {}, [](const auto& each) { return each.second; })->second;
}

} // namespace cafnode::chaos

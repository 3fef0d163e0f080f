#include "gateway/gateway.hpp"

#include "actors/orders/early_stream.hpp"
#include "actors/risk/account_board.hpp"
#include "gateway/account_reads.hpp"
#include "gateway/native/native_call.hpp"
#include "gateway/native/native_socket.hpp"
#include "gateway/operator_routes.hpp"
#include "gateway/shadow/shadow_api.hpp"
#include "runtime/base/deferred_work.hpp"
#include "runtime/net/http_error.hpp"
#include "runtime/net/ws_request.hpp"
#include "trading/strategy_service.hpp"

#include <algorithm>
#include <atomic>
#include <utility>

namespace cafnode::gateway {

namespace {

constexpr std::chrono::milliseconds busy_tick{20};
constexpr std::chrono::milliseconds quiet_tick{1000};
constexpr std::size_t events_per_flush = 32;
constexpr std::size_t socket_queue_max = std::size_t{16} << 20U; // a list of instruments is a few MB

std::string_view without_slash(std::string_view path) {
  return path.size() > 1 && path.ends_with('/') ? path.substr(0, path.size() - 1) : path;
}

} // namespace

gateway::gateway(gateway_inputs inputs) {
  auto find_relay = make_relay_finder(inputs);
  context_ = std::make_shared<gateway_context>(std::move(inputs), std::move(find_relay));
  http_ = std::make_unique<shadow_http>(*context_);
}

std::function<void()> gateway::waker() {
  struct signal {
    decltype(event_loop::post) post;
    decltype(event_loop::dispatch) dispatch;
    std::atomic<bool> is_raised{false};
  };

  const auto shared = std::make_shared<signal>();
  shared->post = context_->loop.post;
  shared->dispatch = context_->loop.dispatch;
  return [this, shared] {
    if (shared->is_raised.exchange(true))
      return;
    const auto take = [this, shared] {
      shared->is_raised.store(false);
      take_news();
    };
    // Never at once: the caller holds locks, and has frames to write first.
    if (base::deferred_work::is_collecting())
      base::deferred_work::defer([shared, take] { shared->dispatch(take); });
    else
      shared->post(take);
  };
}

gateway::~gateway() {
  context_->risk->on_change("gateway", {});
  context_->risk->early()->on_change({});
  context_->risk->marks().on_demand({});
  context_->risk->accounts().on_hurry({});
  if (stream_)
    stream_->on_change({});
  context_->orders.stop();
  context_->waits.clear();
  context_->market.stop();
}

void gateway::start(std::string url) {
  url_ = std::move(url);
  context_->risk->on_change("gateway", waker());
  context_->risk->early()->on_change(waker());
  context_->risk->marks().on_demand([this, post = context_->loop.post] { post([this] { hurry(); }); });
  if (context_->loop.make_link)
    context_->risk->accounts().on_hurry([this, post = context_->loop.post] {
      post([this] {
        read_accounts(*context_);
        hurry();
      });
    });
  take_news();
  tick();
}

void gateway::serve(const net::http_request& request, std::shared_ptr<net::http_reply> reply) {
  const auto path = without_slash(request.path);
  hurry();
  if (!net::is_same_origin(request))
    return reply->send(net::http_error(403, "wrong_origin", "this request comes from a page of another site"));
  if (path == "/v1" || path == "/ws/api/v2")
    return upgrade(request, *reply, path == "/v1");
  if (path == "/api/v2" || path.starts_with("/api/v2/"))
    return http_->serve(request, std::move(reply));
  if (path == "/v1/openrpc.json")
    return reply->send({200, "application/json", std::string{openrpc_document()}});
  if (path == "/readyz")
    return answer_readiness(request, *reply);
  reply->send(net::http_error(404, "not_found", "there is nothing at " + control::shown(path),
                              "the native API is a WebSocket at /v1; Deribit's is at /ws/api/v2 and /api/v2"));
}

/// Anybody may ask, so the answer names no pool and no address.
void gateway::answer_readiness(const net::http_request& request, net::http_reply& reply) {
  const auto& inputs = context_->inputs;
  const char* why_not = note_if_full()                     ? "this gateway has no room for another socket"
                        : !inputs.strategies->is_current() ? "this node is not in touch with the cluster's log"
                        : inputs.is_node_ready && !inputs.is_node_ready(request.query_value("pool"))
                            ? "this node can send no order now"
                            : nullptr;
  if (why_not != nullptr)
    return reply.send(net::http_error(503, "unavailable", why_not, "go to another node"));
  reply.send({200, "text/plain", "ok\n"});
}

/// Sockets without a login do not count: they make room.
bool gateway::note_if_full() {
  const auto& inputs = context_->inputs;
  const auto keeps_its_place = [](const auto& each) {
    const auto socket = each.lock();
    return socket && !socket->is_anonymous();
  };
  const bool is_full =
      context_->sockets.size() >= inputs.config.sockets_max &&
      std::cmp_greater_equal(std::ranges::count_if(context_->sockets, keeps_its_place), inputs.config.sockets_max);
  if (inputs.is_full)
    inputs.is_full->store(is_full);
  return is_full;
}

void gateway::upgrade(const net::http_request& request, net::http_reply& reply, bool is_native) {
  if (auto refusal = net::why_no_websocket(request))
    return reply.send(std::move(*refusal));
  make_room();
  net::ws_upgrade how;
  how.handler = is_native ? make_native_socket(context_) : make_shadow_socket(context_);
  how.key = request.header("sec-websocket-key");
  how.message_bytes_max = request_bytes_max;
  how.queue_bytes_max = socket_queue_max;
  reply.upgrade(std::move(how));
}

/// Sockets without a login, and second logins, never take the last places.
void gateway::make_room() {
  constexpr std::size_t spare = 4;
  const auto& sockets = context_->sockets;
  if (sockets.size() + spare < context_->inputs.config.sockets_max)
    return;
  for (const auto& each : sockets)
    if (const auto socket = each.lock();
        socket && (socket->is_anonymous() || socket->is_standby()) && socket->is_open() && socket->age() > busy_tick)
      return socket->drop();
}

void gateway::answer(const net::http_request& request, const std::shared_ptr<net::http_reply>& reply) {
  answer_operator(*context_, url_, request, reply);
  hurry();
}

void gateway::drain(const std::string& why) {
  context_->why_closed = why;
  close_all(close_code::restart, why, false);
}

void gateway::close_all(close_code code, const std::string& reason, bool only_logged_in) {
  for (const auto& each : context_->sockets)
    if (const auto socket = each.lock(); socket && (socket->key() || !only_logged_in))
      socket->close(code, reason);
}

void gateway::note_changed_orders() {
  if (!stream_)
    return;
  auto& waits = context_->waits;
  const auto before = std::exchange(orders_noted_, stream_->last({}));
  if (waits.is_empty())
    return;
  context_->early.refresh(context_->loop.now());
  const auto events = stream_->after({}, before, orders::order_stream::events_kept);
  if (!events)
    return waits.check_all();
  for (const auto& each : *events)
    waits.note_order(each->order.id, each->order.key);
}

/// The rules or the orders have changed.
void gateway::take_news() {
  if (auto stream = context_->stream(); stream != stream_) {
    stream_ = std::move(stream);
    stream_->on_change(waker());
  }
  note_changed_orders();
  if (context_->rules()->version() != rules_version_)
    context_->waits.note_change(wait_table::rules);
  context_->waits.check_changed();
  context_->ring_order_followers();
  base::deferred_work{}.around([this] { context_->hub->flush(events_per_flush); }); // so that they share writes
  if (const auto version = context_->rules()->version(); std::exchange(rules_version_, version) != version)
    tick_sockets();
}

void gateway::tick_sockets() {
  auto& sockets = context_->sockets;
  std::erase_if(sockets, [](const auto& each) { return each.expired(); });
  for (const auto& each : sockets)
    if (const auto socket = each.lock(); socket && socket->is_open())
      socket->tick();
}

void gateway::hurry() {
  if (!std::exchange(is_busy_, true))
    context_->loop.post([this] { tick(); });
}

void gateway::tick() {
  auto& context = *context_;
  if (const bool is_current = context.inputs.strategies->is_current();
      std::exchange(was_current_, is_current) && !is_current)
    close_all(close_code::elsewhere, "this node has lost touch with the cluster: go to another", true);
  context.stalls.note(context.loop.now());
  if (const auto stream = context.is_in_cluster() ? context.stream() : nullptr)
    context.stalls.note_place({stream->id(), stream->last({})}, !context.sockets.empty());
  context.ring_order_followers();
  if (context.loop.make_link) {
    read_accounts(context);
    context.market.tick();
  }
  context.orders.tick();
  context.peers.tick();
  context.early.refresh(context.loop.now()); // else a bot's next request would have to take all that has piled up
  context.waits.check_all();
  tick_sockets();
  context.backlogs.recount();
  note_if_full();
  const bool is_idle =
      context.sockets.empty() && context.market.is_idle() && context.orders.is_idle() && context.waits.is_empty();
  // One more quick turn: what was asked for a moment ago may not have begun yet.
  const bool was_busy = std::exchange(is_busy_, !is_idle);
  context.loop.post_after(is_idle && !was_busy ? quiet_tick : busy_tick, [this, turn = ++tick_turn_] {
    if (turn == tick_turn_)
      tick();
  });
}

} // namespace cafnode::gateway

#include "chaos/strategies/gateway_client.hpp"

#include "runtime/net/signing.hpp"

#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>
#include <fmt/format.h>

#include <algorithm>
#include <array>

namespace cafnode::chaos {

using namespace std::chrono_literals;

namespace {

// As in clients/python.
constexpr auto open_within = 2s;
constexpr auto login_within = 3s; // with the subscription
constexpr auto ping_every = 500ms;
constexpr auto pong_within = 1s;
constexpr auto retry_pause = 250ms; // between two tries of a request, and two rounds over the nodes
constexpr auto response_grace = 500ms;
constexpr auto seek_pause = 1s;
constexpr auto call_timeout = 8s;
constexpr auto idle_renewal = 1'000ms;
constexpr int renewals_per_lease = 5;
constexpr auto ping_soon_after = 50ms;
constexpr auto silent_max = 250ms; // and two round trips

/// Refusals that leave open what an earlier try has done.
constexpr auto inconclusive_reasons =
    std::to_array<std::string_view>({"not_master", "not_live", "lease_ended", "expired", "over_budget",
                                     "too_many_requests", "config_changing", "not_durable", "order_in_doubt"});

constexpr std::array socket_latencies{100us, 100us, 1'000us, 8'000us, 40'000us};

call_outcome outcome_in(const boost::json::object& response) {
  constexpr std::int64_t unknown_code = 2;
  if (const auto* result = response.if_contains("result"))
    return {.what = call_outcome::kind::done, .result = result->as_object()};
  const auto& error = response.at("error");
  const auto* sent = error.at("data").as_object().if_contains("sent");
  return {error.at("code") == unknown_code ? call_outcome::kind::unknown : call_outcome::kind::refused,
          std::string{error.at("data").at("reason").as_string()},
          std::string{error.at("message").as_string()},
          false,
          {},
          error.at("code") != unknown_code && sent != nullptr && *sent == "no"};
}

} // namespace

struct gateway_client::connection {
  std::size_t node = 0;
  std::shared_ptr<memory_socket> socket{};
  std::string trouble{};        // why it is to be closed
  base::time_point usable_by{}; // else it is given up; max(): it is in use
  base::time_point ping_from = base::time_point::max();
  base::time_point pong_by = base::time_point::max();
  bool is_ready = false; // false: its node can only cancel
  std::int64_t last_id = 0;
  std::map<std::int64_t, on_response> waiting{};
  base::duration latency{};
  base::time_point heard_at{};
  bool is_chosen = false; // it replaces the current one as soon as it has its stream
};

gateway_client::gateway_client(world& where, client_login login, client_listener& listener)
    : world_{where}, login_{std::move(login)}, listener_{listener}, chance_{login_.seed}, next_node_{login_.node} {}

gateway_client::~gateway_client() {
  for (const auto* each : {current_.get(), candidate_.get(), standby_.get(), former_.get()})
    if (each != nullptr)
      each->socket->hang_up();
}

memory_socket* gateway_client::socket() const noexcept {
  return current_ ? current_->socket.get() : nullptr;
}

void gateway_client::tick() {
  watch_silence();
  for (auto* place : {&current_, &candidate_, &standby_, &former_})
    watch(*place);
  keep_standby();
  if (!candidate_ && !(current_ && current_->is_ready) && now() >= dial_from_)
    candidate_ = open(next_node_++, &gateway_client::log_in);
  if (!candidate_ && current_ && home_ && *home_ != current_->node && now() >= seek_from_ &&
      (login_.copy.empty() || login_.held != 0)) {
    seek_from_ = now() + seek_pause;
    next_node_ = *home_;
    candidate_ = open(next_node_++, &gateway_client::log_in);
  }
  renew();
  for (auto next = calls_.begin(); next != calls_.end();)
    try_again(next++);
}

void gateway_client::log_out() {
  if (current_)
    send(*current_, "logout", {}, [](const call_outcome&) {});
}

void gateway_client::move() {
  if (current_)
    close(current_, "it moves on");
  tick();
}

void gateway_client::pause(base::time_point until) {
  silent_since_.reset();
  for (auto* each : {current_.get(), candidate_.get(), standby_.get(), former_.get()})
    if (each != nullptr)
      each->socket->stall_to_client(until);
}

// -- finding a node ---------------------------------------------------------------------------------------------------

std::unique_ptr<gateway_client::connection> gateway_client::open(std::size_t node,
                                                                 void (gateway_client::*on_open)(connection&)) {
  auto opened =
      std::make_unique<connection>(connection{(login_.stays ? login_.node : node) % world_.computers().size()});
  auto& at = *opened;
  at.usable_by = now() + open_within;
  at.latency = socket_latencies.at(static_cast<std::size_t>(chance_.between(0, std::ssize(socket_latencies) - 1)));
  const auto on_pong = [this, &at] {
    at.pong_by = base::time_point::max();
    at.heard_at = now();
  };
  at.socket = world_.computers()[at.node]->dial_gateway(
      at.latency,
      {[this, &at, on_open] { (this->*on_open)(at); }, [this, &at](const std::string& text) { on_message(at, text); },
       on_pong, [&at](const std::string& why) { at.trouble = why; }, listener_.tap_for(at.node)});
  return opened;
}

void gateway_client::note_home(const boost::json::object& status) {
  home_.reset();
  const auto* home = login_.seeks_home ? status.if_contains("home") : nullptr;
  for (std::size_t node = 0; home != nullptr && node < world_.computers().size(); ++node)
    if (home->as_string() == world_.computers()[node]->name())
      home_ = node;
}

boost::json::object gateway_client::begin_login(connection& at) {
  at.usable_by = now() + login_within;
  at.ping_from = now() + ping_every;
  const auto now_ms = base::to_unix_ms(world_.time().agenda().now().wall);
  const auto nonce = fmt::format("{:016x}", chance_.next());
  boost::json::object params{{"key", login_.key},
                             {"session", login_.session},
                             {"timestamp_ms", now_ms},
                             {"nonce", nonce},
                             {"signature", net::hmac_hex(login_.secret, fmt::format("{}\n{}\n", now_ms, nonce))}};
  if (login_.lease != 0ms)
    params["lease_ms"] = login_.lease.count();
  if (login_.is_early)
    params["early"] = true;
  if (!login_.copy.empty()) {
    params["copy"] = login_.copy;
    params["lease"] = login_.held;
  }
  return params;
}

void gateway_client::log_in(connection& at) {
  send(at, "login", begin_login(at),
       [this, &at, asked_us = world_.age_us()](const call_outcome& said) { on_login(at, said, asked_us); });
}

/// A node that is not ready is used, for cancels, only after all have been tried.
void gateway_client::on_login(connection& at, const call_outcome& said, std::int64_t asked_us) {
  if (said.what != call_outcome::kind::done) {
    if (said.reason == "wrong_credentials")
      listener_.on_wrong_credentials();
    at.trouble = "no login: " + said.text;
    return;
  }
  at.is_ready = said.result.at("ready").as_bool();
  if (!at.is_ready && (current_ || misses_ < world_.computers().size())) {
    at.trouble = "it is not ready";
    return;
  }
  if (current_)
    close(current_, "another node is ready");
  at.is_chosen = true;
  const auto use = [this, &at, asked_us, lease = said.result.at("lease")] {
    listener_.on_note(at.node, at.is_ready ? "logged in" : "logged in, only to cancel");
    if (!lease.is_null())
      note_lease(at.node, lease.to_number<std::uint64_t>(), asked_us);
    at.usable_by = base::time_point::max();
    current_ = std::move(candidate_);
    next_node_ = at.node + 1;
    misses_ = 0;
    for (auto next = calls_.begin(); next != calls_.end();)
      try_again(next++);
  };
  if (!at.is_ready)
    return use();
  subscribe(at, use);
}

void gateway_client::subscribe(connection& at, std::function<void()> then) {
  send(at, "orders.subscribe", resume_, [this, &at, then = std::move(then)](const call_outcome& subscribed) {
    if (subscribed.what != call_outcome::kind::done) {
      at.trouble = "no stream: " + subscribed.text;
      return;
    }
    resume_ = {{"stream", subscribed.result.at("stream")}, {"after", subscribed.result.at("seq")}};
    listener_.on_subscribed(at.node, subscribed.result);
    then();
  });
  send(at, "status.subscribe", {}, [](const call_outcome&) {});
}

void gateway_client::watch(std::unique_ptr<connection>& place) {
  if (!place)
    return;
  auto& at = *place;
  if (!at.trouble.empty() || now() >= std::min(at.usable_by, at.pong_by))
    return close(place, at.trouble.empty() ? "it does not answer" : at.trouble);
  if (now() < at.ping_from || at.pong_by != base::time_point::max())
    return;
  at.ping_from = now() + ping_every;
  at.pong_by = now() + pong_within;
  at.socket->ping();
}

void gateway_client::close(std::unique_ptr<connection>& place, const std::string& why) {
  if (place == candidate_ && ++misses_ % world_.computers().size() == 0)
    dial_from_ = now() + retry_pause;
  const auto closed = std::move(place);
  closed->socket->hang_up();
  listener_.on_note(closed->node, "left: " + why);
  for (auto& each : calls_)
    if (each.sent_on == closed.get()) {
      each.sent_on = nullptr;
      each.last = {call_outcome::kind::unknown, "no_answer", why, true};
    }
}

// -- the second login -------------------------------------------------------------------------------------------------

void gateway_client::note_lease(std::size_t node, std::uint64_t number, std::int64_t asked_us) {
  holders_[node] = now() + login_.lease;
  if (!login_.copy.empty() && login_.held == 0)
    login_.held = number;
  listener_.on_lease(node, number, asked_us);
}

void gateway_client::keep_standby() {
  if (!current_ && standby_ && standby_->is_ready && !(candidate_ && candidate_->is_chosen)) {
    current_ = std::move(standby_);
    listener_.on_note(current_->node, "goes on with its second login");
    next_node_ = current_->node + 1;
    renew_from_ = now();
    subscribe(*current_, [] {}); // requests wait neither for this nor for the lease
  }
  if (!current_ || !current_->is_ready || login_.stays)
    return;
  if (standby_ && standby_->node == current_->node)
    close(standby_, "the second login is at the same node");
  if (!standby_ && now() >= standby_from_) {
    standby_from_ = now() + 2 * retry_pause;
    standby_ = open(current_->node + 1 + standby_tries_++ % (world_.computers().size() - 1),
                    &gateway_client::log_in_as_standby);
  }
  std::erase_if(holders_, [this](const auto& each) { return each.second <= now(); });
  const auto former = std::ranges::find_if(holders_, [this](const auto& each) { return each.first != current_->node; });
  if (!former_ && former != holders_.end() && holders_.contains(current_->node) && now() >= tell_from_) {
    tell_from_ = now() + 2 * retry_pause;
    former_ = open(former->first, &gateway_client::log_in_as_standby);
  }
}

void gateway_client::log_in_as_standby(connection& at) {
  auto params = begin_login(at);
  params["standby"] = true;
  send(at, "login", std::move(params), [this, &at](const call_outcome& said) {
    if (&at == former_.get()) {
      send(at, "lease.moved", {}, [this, &at](const call_outcome&) {
        holders_.erase(at.node);
        at.trouble = "it knows of the move";
      });
      return;
    }
    at.is_ready = said.what == call_outcome::kind::done && said.result.at("ready").as_bool();
    at.usable_by = base::time_point::max();
    if (!at.is_ready)
      at.trouble = "it takes no second login";
  });
}

void gateway_client::watch_silence() {
  const auto waits = [this](const open_call& each) {
    return each.sent_on == current_.get() && each.wanted.method.starts_with("order.");
  };
  if (!current_ || !standby_ || !standby_->is_ready || std::ranges::none_of(calls_, waits))
    return silent_since_.reset();
  if (!silent_since_ || current_->heard_at > *silent_since_)
    silent_since_ = now();
  const auto silence = now() - *silent_since_;
  if (silence >= ping_soon_after + silent_max + 4 * current_->latency && standby_->heard_at > *silent_since_)
    current_->trouble = "it is silent, and the other node answers";
  for (auto* each : {current_.get(), standby_.get()})
    if (silence >= ping_soon_after && each->heard_at <= *silent_since_)
      each->ping_from = now();
}

// -- messages ---------------------------------------------------------------------------------------------------------

std::int64_t gateway_client::send(connection& at, std::string_view method, boost::json::object params,
                                  on_response heard) {
  const auto id = ++at.last_id;
  at.waiting.emplace(id, std::move(heard));
  at.socket->write(boost::json::serialize(
      boost::json::object{{"jsonrpc", "2.0"}, {"id", id}, {"method", method}, {"params", std::move(params)}}));
  return id;
}

void gateway_client::on_message(connection& at, const std::string& text) {
  at.heard_at = now();
  const auto parsed = boost::json::parse(text);
  const auto& message = parsed.as_object();
  const auto* method = message.if_contains("method");
  if (method == nullptr) {
    if (const auto waiting = at.waiting.extract(message.at("id").as_int64()))
      waiting.mapped()(outcome_in(message));
    return;
  }
  const auto& params = message.at("params").as_object();
  if (*method == "lease_ended")
    return listener_.on_lease_ended(params.at("lease").to_number<std::uint64_t>());
  if (*method == "lease_granted")
    return note_lease(at.node, params.at("lease").to_number<std::uint64_t>(), world_.age_us());
  if (*method == "connection")
    note_home(params);
  if (!params.contains("seq"))
    return listener_.on_notice(at.node, method->as_string(), params);
  resume_["after"] = params.at("seq");
  listener_.on_event(at.node, params);
}

// -- requests ---------------------------------------------------------------------------------------------------------

/// Without a lease, a renewal still finds out that the node is cut off.
void gateway_client::renew() {
  if (is_renewing_ || now() < renew_from_ || !current_)
    return;
  const auto every = login_.lease != 0ms ? login_.lease / renewals_per_lease : idle_renewal;
  renew_from_ = now() + every;
  is_renewing_ = true;
  const auto heard = [this, asked_us = world_.age_us()](const call_outcome& said) {
    is_renewing_ = false;
    if (said.what == call_outcome::kind::done && !said.result.at("lease").is_null())
      note_lease(current_->node, said.result.at("lease").to_number<std::uint64_t>(), asked_us);
  };
  start({"lease.renew", {}, heard}, 2 * every);
}

void gateway_client::call(client_call wanted) {
  wanted.params["timeout_ms"] = 0;
  start(std::move(wanted), call_timeout);
}

void gateway_client::start(client_call wanted, base::duration timeout) {
  try_again(calls_.insert(calls_.end(), {std::move(wanted), now() + timeout}));
}

void gateway_client::try_again(call_place call) {
  if (call->sent_on != nullptr) {
    if (now() < call->deadline + response_grace)
      return;
    call->sent_on->waiting.erase(call->id);
    call->last = {call_outcome::kind::unknown, "no_answer", "the node has not answered", true};
  }
  if (now() >= call->deadline)
    return finish(call);
  if (!current_ || !current_->trouble.empty() || now() < call->next_try)
    return;
  if (call->wanted.is_wanted && !call->wanted.is_wanted()) {
    call->last.reason = "superseded";
    call->last.text = "a later request for this order has taken its place";
    return finish(call);
  }
  auto params = call->wanted.params;
  if (call->wanted.method == "lease.renew" && !login_.copy.empty())
    params["lease"] = login_.held;
  if (auto* left = params.if_contains("timeout_ms"))
    *left = std::max<std::int64_t>(1, (call->deadline - now()) / 1ms);
  if (auto* is_first = call->wanted.params.if_contains("first"))
    call->was_first = std::exchange(is_first->as_bool(), false);
  call->sent_on = current_.get();
  call->id = send(*current_, call->wanted.method, std::move(params),
                  [this, call](const call_outcome& said) { on_try(call, said); });
}

void gateway_client::on_try(call_place call, const call_outcome& said) {
  const bool may_be_done = call->last.may_be_done || said.what == call_outcome::kind::unknown;
  call->sent_on = nullptr;
  call->next_try = now() + retry_pause;
  call->last = said;
  call->last.may_be_done = may_be_done;
  if (call->was_first && said.is_unsent)
    call->wanted.params["first"] = true;
  if (said.what == call_outcome::kind::unknown)
    return;
  if (said.reason == "not_master") {
    current_->is_ready = false;
    return;
  }
  const bool is_open = may_be_done && std::ranges::count(inconclusive_reasons, said.reason) != 0;
  if (!is_open || said.reason == "lease_ended")
    finish(call);
}

void gateway_client::finish(call_place call) {
  const auto ended = std::move(*call);
  calls_.erase(call);
  ended.wanted.finish(ended.last);
}

} // namespace cafnode::chaos

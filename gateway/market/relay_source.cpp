#include "gateway/market/relay_source.hpp"

#include "gateway/market/market_json.hpp"

#include <fmt/format.h>

namespace cafnode::gateway {

namespace {

constexpr std::chrono::seconds relay_probe_after{1};
constexpr std::chrono::seconds relay_silence_max{3};
constexpr std::chrono::milliseconds marks_asked_every{500}; // the other node forgets them after a second
constexpr std::size_t marks_per_ping = 256;                 // within the size of a request
constexpr std::size_t relay_reads_max = 128;
constexpr net::link_limits relay_limits{std::size_t{64} << 20U, std::size_t{4} << 20U};

std::optional<topic_kind> kind_named(std::string_view word) {
  for (const auto kind : {topic_kind::ticker, topic_kind::book, topic_kind::trades, topic_kind::other})
    if (to_string(kind) == word)
      return kind;
  return std::nullopt;
}

} // namespace

relay_source::relay_source(const event_loop& loop, relay_peer peer, topic_table& topics,
                           std::function<void(const topic*)> on_news)
    : loop_{loop},
      peer_{std::move(peer)},
      topics_{topics},
      on_news_{std::move(on_news)},
      link_{loop.make_link(peer_.address, relay_limits, *this)},
      heard_at_{loop.now()} {
  link_->open();
}

relay_source::~relay_source() {
  for (auto& [id, done] : reads_)
    loop_.post([done = std::move(done)] {
      done({venues::refusal_reason::not_live, "the node that relays the exchange is gone"});
    });
}

std::uint64_t relay_source::call(std::string_view method, const std::function<void(json_writer&)>& write_params) {
  json_writer out;
  out.open_object().field("jsonrpc", "2.0").field("id", ++last_id_).field("method", method).key("params").open_object();
  write_params(out.field("exchange", topics_.exchange()));
  link_->send(std::move(out.close_object().close_object()).take());
  return last_id_;
}

void relay_source::ask(const exchange_read& wanted, on_read done) {
  if (reads_.size() >= relay_reads_max)
    return done({venues::refusal_reason::too_many_requests, "too many reads wait for the exchange"});
  const auto id = call(
      "relay.read", [&wanted](json_writer& out) { out.field("method", wanted.method).field("params", wanted.params); });
  reads_.emplace(std::to_string(id), std::move(done));
}

void relay_source::tick() {
  const auto silence = loop_.now() - heard_at_;
  if (silence >= relay_silence_max)
    fail("it is silent");
  else if (is_live() && silence >= relay_probe_after && !std::exchange(has_probed_, true))
    call("relay.ping", [](json_writer&) {});
  if (is_live() && std::exchange(version_, topics_.version()) != topics_.version())
    subscribe();
  if (is_live() && loop_.now() - marks_asked_at_ >= marks_asked_every)
    ask_for_marks();
}

/// Only the other node can confirm a quiet ticker before its mark price expires.
void relay_source::ask_for_marks() {
  marks_asked_at_ = loop_.now();
  std::vector<std::string_view> names;
  topics_.for_each([&](topic& each) {
    if (marks_asked_at_ < each.health().marks_wanted_until)
      names.push_back(each.name().name);
  });
  for (std::size_t first = 0; first < names.size(); first += marks_per_ping)
    call("relay.ping", [&](json_writer& out) {
      out.key("marks").open_array();
      for (auto at = first; at < std::min(first + marks_per_ping, names.size()); ++at)
        out.value(names[at]);
      out.close_array();
    });
}

void relay_source::subscribe() {
  std::set<topic_name> wanted;
  topics_.for_each([&](topic& each) {
    wanted.insert(each.name());
    if (!subscribed_.contains(each.name()))
      each.resume_trades(loop_.unix_ms());
  });
  const auto ask_for = [this](std::string_view method, const topic_name& name) {
    call(method,
         [&name](json_writer& out) { out.field("channel", to_string(name.kind)).field("instrument", name.name); });
  };
  for (const auto& each : subscribed_)
    if (!wanted.contains(each))
      ask_for("relay.unsubscribe", each);
  for (const auto& each : wanted)
    if (!subscribed_.contains(each))
      ask_for("relay.subscribe", each);
  subscribed_ = std::move(wanted);
}

void relay_source::on_link_open() {
  call("relay.login", [this](json_writer& out) { out.field("token", peer_.token); });
  link_->read_next();
}

void relay_source::on_link_frame() {
  has_frame_ = true;
  loop_.wake();
}

void relay_source::step() {
  if (!std::exchange(has_frame_, false) || !trouble_.empty())
    return;
  heard_at_ = loop_.now();
  has_probed_ = false;
  const auto message = parse_json(link_->frame());
  if (!message)
    return fail("it sends what cannot be read");
  const topic* changed = nullptr;
  if (message.value()["id"].is(json::kind::null))
    changed = take_notification(message.value());
  else
    take_response(message.value());
  on_news_(changed);
  link_->read_next();
}

void relay_source::take_response(const json& message) {
  const auto& error = message["error"];
  const auto& result = message["result"];
  if (auto read = reads_.extract(message["id"].text)) {
    const auto reason = !error.is(json::kind::null)        ? venues::refusal_reason::not_live
                        : result["refused"].text == "true" ? venues::refusal_reason::exchange_refused
                                                           : venues::refusal_reason::none;
    loop_.post([done = std::move(read.mapped()),
                answer = read_result{reason, error["message"].text, result["text"].text}] { done(answer); });
  } else if (!error.is(json::kind::null)) {
    fail(error["message"].text);
  } else if (!std::exchange(is_live_, true)) {
    tick();
  }
}

const topic* relay_source::take_notification(const json& message) {
  const auto& fields = message["params"];
  const bool is_stale = message["method"].text == "stale";
  const auto kind = kind_named(is_stale ? fields["channel"].text : message["method"].text);
  auto* found = kind ? topics_.find({*kind, fields["instrument"].text}) : nullptr;
  if (found == nullptr)
    return nullptr;
  if (is_stale && fields["reason"].text == "unknown_instrument") {
    found->set_unknown(loop_.now(), fields["text"].text);
  } else if (is_stale) {
    found->set_stale(fmt::format("at {}: {}", peer_.node, fields["text"].text), loop_.now());
  } else if (!found->publish(read_update(fields, loop_.clock->now()))) { // subscribing again brings a snapshot
    subscribed_.erase(found->name());
    version_.reset();
  }
  return found;
}

void relay_source::on_link_closed(const net::close_info& info) {
  fail(info.reason.empty() ? info.detail : info.reason);
  on_news_(nullptr);
}

void relay_source::fail(std::string why) {
  if (!trouble_.empty())
    return;
  trouble_ = fmt::format("the relay by {} has failed: {}", peer_.node, why);
  if (is_live_)
    topics_.set_stale(trouble_, loop_.now());
}

} // namespace cafnode::gateway

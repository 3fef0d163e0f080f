#include "actors/orders/instrument_table.hpp"
#include "gateway/market/market_json.hpp"
#include "gateway/native/native_call.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <array>
#include <set>

namespace cafnode::gateway {

// Market data and instruments; and the same market data for other nodes.

namespace {

constexpr std::int64_t depth_max = 1'000;
constexpr std::int64_t interval_max_ms = 60'000;
constexpr std::int64_t unix_max_ms = 9'999'999'999'999; // a larger time is in a finer unit
constexpr std::size_t relayed_bytes_max = 16'384;
constexpr std::int64_t full_socket_cost = 2; // it takes a look at each of its subscriptions

venues::candle_period read_period(params& in) {
  const auto period = venues::candle_period_of(in.text("period", text_kind::word).value_or("1m"));
  if (period)
    return *period;
  std::string known;
  for (const auto& each : venues::candle_periods)
    known.append(known.empty() ? "" : ", ").append(each.word);
  in.fail("period", "is not one of " + known);
  return venues::candle_periods.front();
}

struct asked_channel {
  topic_name name;
  std::string instrument;
  std::string_view period{}; // of candles
};

asked_channel read_topic(params& in) {
  in.require({"channel", "instrument"});
  const auto kind = in.word<topic_kind>("channel", {{"ticker", topic_kind::ticker},
                                                    {"book", topic_kind::book},
                                                    {"trades", topic_kind::trades},
                                                    {"stats", topic_kind::stats},
                                                    {"candles", topic_kind::candles}});
  const auto instrument = in.text("instrument", text_kind::instrument).value_or("");
  if (kind == topic_kind::candles) {
    const auto period = read_period(in).word;
    return {candle_topic(instrument, period), instrument, period};
  }
  if (in.take("period") != nullptr)
    in.fail("period", "is only for candles");
  return {{kind.value_or(topic_kind::ticker), instrument}, instrument};
}

/// That of the key's default pool, unless one is named.
std::string exchange_for(const native_call& call, const std::optional<std::string>& named) {
  const auto pool = call.context().names.find_pool(call.key(), {});
  if (pool && !named)
    return pool.value().exchange->name;
  const auto found = call.context().names.find_exchange(named.value_or(""));
  return found ? found.value()->name : named.value_or("");
}

std::string subscription_name(std::string_view exchange, const topic_name& name) {
  return fmt::format("{} {} {}", exchange, to_string(name.kind), name.name);
}

bool read_topic_into(client_socket& socket, const std::shared_ptr<topic>& source, reading_rules rules,
                     bool with_frames) {
  const auto reader = std::make_shared<topic_reader>(source, rules);
  return socket.subscribe(
      subscription_name(source->exchange(), source->name()),
      [reader, &loop = socket.context().loop, with_frames]() -> std::optional<std::string> {
        if (!reader->has_news())
          return std::nullopt;
        const auto now = loop.now();
        const auto news = reader->next(now);
        return news ? std::optional{market_notification(reader->of(), *news, with_frames, now)} : std::nullopt;
      },
      reader);
}

void subscribe(native_call& call) {
  const auto [name, instrument, period] = read_topic(call.in);
  const auto named = call.in.text("exchange", text_kind::connection);
  const auto depth = call.in.whole("depth", 1, depth_max);
  const auto interval = call.in.whole("interval_ms", 0, interval_max_ms);
  if (depth && name.kind != topic_kind::book)
    call.in.fail("depth", "is only for a book");
  if (interval && (name.kind == topic_kind::trades || name.kind == topic_kind::candles))
    call.in.fail("interval_ms", fmt::format("is not for {}, which cannot be merged", to_string(name.kind)));
  if (call.is_faulty())
    return;
  const auto exchange = exchange_for(call, named);
  if (!call.socket->make_place_for(subscription_name(exchange, name))) {
    call.refuse(refusal_reason::too_many_requests,
                fmt::format("a socket has at most {} subscriptions", client_socket::subscriptions_max));
    call.socket->spend(full_socket_cost);
    return;
  }
  const auto source = call.context().market.subscribe(call.key().name, exchange, name);
  if (!source) {
    const auto listing = source.fault().reason == refusal_reason::unknown_instrument
                             ? call.context().names.exchange_listing(instrument)
                             : std::string{};
    call.refuse(source.fault().reason,
                listing.empty() || listing == exchange
                    ? source.fault().text
                    : fmt::format("{}; the exchange {} lists it: pass it as `exchange`", source.fault().text, listing));
    if (source.fault().reason == refusal_reason::too_many_requests) // that took a look at every topic
      call.socket->spend(market_service::refusal_cost);
    return;
  }
  json_writer out;
  out.open_object().field("exchange", exchange).field("instrument", instrument);
  call.respond(finished(period.empty() ? out : out.field("period", period)));
  read_topic_into(*call.socket, source.value(),
                  {static_cast<std::size_t>(depth.value_or(0)), std::chrono::milliseconds{interval.value_or(0)}},
                  false);
}

void unsubscribe(native_call& call) {
  const auto name = read_topic(call.in).name;
  const auto named = call.in.text("exchange", text_kind::connection);
  if (call.is_faulty())
    return;
  json_writer out;
  call.respond(finished(out.open_object().field(
      "was_subscribed", call.socket->unsubscribe(subscription_name(exchange_for(call, named), name)))));
}

/// An exchange may lack a usual kind, and may have one of its own. None: it is one of those.
std::optional<rpc_error> why_no_kind(const orders::instrument_table& listed, const std::string& kind) {
  std::set<std::string_view> kinds{"future", "future_combo", "option", "option_combo", "spot"};
  if (!kinds.contains(kind))
    for (const auto& each : listed.all())
      kinds.insert(each.kind);
  if (kinds.contains(kind))
    return std::nullopt;
  return native_error(rpc_code::invalid_params, "bad_request",
                      fmt::format("kind is none of {}; a perpetual is a future", fmt::join(kinds, ", ")));
}

void list_instruments(native_call& call) {
  const auto named = call.in.text("exchange", text_kind::connection);
  const auto name = call.in.text("name", text_kind::instrument);
  const auto kind = call.in.text("kind", text_kind::word);
  if (call.is_faulty() || !call.socket->spend(name ? 0 : 1'000))
    return;
  auto& context = call.context();
  const auto exchange = context.names.find_exchange(exchange_for(call, named));
  if (!exchange)
    return call.refuse(refusal_reason::not_found, exchange.fault());
  const auto table = [&context, exchange = exchange.value()->name] { return context.names.instruments(exchange); };
  constexpr std::chrono::minutes whole_list_good_for{5}; // for a strategy that looks through it for new listings
  if (const auto known = table();
      known && (name ? known->find(*name) == nullptr : context.loop.now() - known->read_at() > whole_list_good_for))
    context.names.doubt_instruments(exchange.value()->name);
  constexpr std::chrono::seconds list_patience{4}; // the node may just have started
  context.waits.add(
      wait_table::next_tick, [table] { return table() != nullptr; }, context.loop.now() + list_patience,
      [table, name, kind, respond = call.respond](bool is_read) {
        const auto listed = is_read ? table() : nullptr;
        if (!listed)
          return respond(base::failure{
              native_refusal(refusal_reason::not_live, "this node has not read the exchange's instruments")});
        if (name && listed->find(*name) == nullptr)
          return respond(
              base::failure{native_refusal(refusal_reason::unknown_instrument, "the exchange does not list " + *name)});
        if (auto fault = kind ? why_no_kind(*listed, *kind) : std::nullopt)
          return respond(base::failure{std::move(*fault)});
        json_writer out;
        out.open_object().key("instruments").open_array();
        for (const auto& each : name ? std::span{listed->find(*name), 1} : std::span{listed->all()})
          if (!kind || each.kind == *kind)
            write_instrument(out, each);
        respond(finished(out.close_array()));
      });
}

void get_stats(native_call& call) {
  call.in.require({"instrument"});
  const auto instrument = call.in.text("instrument", text_kind::instrument).value_or("");
  const auto exchange = exchange_for(call, call.in.text("exchange", text_kind::connection));
  if (call.is_faulty())
    return;
  const auto answer = [respond = call.respond, exchange, instrument](const auto& read) {
    if (!read)
      return respond(base::failure{native_refusal(read.fault().reason, read.fault().text)});
    json_writer out;
    write_stats(out.open_object().field("exchange", exchange).field("instrument", instrument), read.value());
    respond(finished(out));
  };
  call.context().market.read_stats(call.key().name, exchange, instrument, answer);
}

void get_candles(native_call& call) {
  call.in.require({"instrument"});
  venues::candle_query wanted{call.in.text("instrument", text_kind::instrument).value_or(""), read_period(call.in)};
  wanted.count = call.in.whole("count", 1, venues::candle_query::count_max).value_or(wanted.count);
  wanted.until_ms = call.in.whole("until_ms", 1, unix_max_ms).value_or(0);
  const auto exchange = exchange_for(call, call.in.text("exchange", text_kind::connection));
  if (call.is_faulty())
    return;
  const auto answer = [respond = call.respond, exchange, wanted](const auto& read) {
    if (!read)
      return respond(base::failure{native_refusal(read.fault().reason, read.fault().text)});
    json_writer out;
    out.open_object().field("exchange", exchange).field("instrument", wanted.instrument);
    write_candles(out.field("period", wanted.period.word), read.value());
    respond(finished(out));
  };
  call.context().market.read_candles(call.key().name, exchange, wanted, answer);
}

// -- for other nodes --------------------------------------------------------------------------------------------------

std::string relayed_text(params& in, std::string_view name) {
  return in.any_text(name, relayed_bytes_max).value_or("");
}

void relay_login(native_call& call) {
  auto& context = call.context();
  const auto exchange = context.names.find_exchange(relayed_text(call.in, "exchange"));
  if (!base::equal_in_constant_time(relayed_text(call.in, "token"), context.relay_token) ||
      !call.socket->is_anonymous()) {
    call.respond(base::failure{native_error(native_code::not_logged_in, "wrong_credentials", "the token is wrong")});
    return call.socket->count_fault();
  }
  const auto* market = exchange ? context.market.find(exchange.value()->name) : nullptr;
  if (!exchange || (market != nullptr && market->is_cut_off()))
    return call.refuse(refusal_reason::not_live, exchange ? "it does not reach the exchange either" : exchange.fault());
  call.socket->trust();
  call.state->relayed_exchange = exchange.value()->name;
  call.respond(std::string{"{}"});
}

topic_name relayed_topic(params& in) {
  const auto kind = in.word<topic_kind>("channel", {{"ticker", topic_kind::ticker},
                                                    {"book", topic_kind::book},
                                                    {"trades", topic_kind::trades},
                                                    {"other", topic_kind::other}});
  return {kind.value_or(topic_kind::other), relayed_text(in, "instrument")};
}

void relay_subscribe(native_call& call) {
  const auto name = relayed_topic(call.in);
  const auto& exchange = call.state->relayed_exchange;
  call.respond(std::string{"{}"});
  const auto source = call.context().market.subscribe("#relay", exchange, name);
  if (source && read_topic_into(*call.socket, source.value(), {}, true))
    return;
  topic refused{exchange, name};
  if (!source && source.fault().reason == refusal_reason::unknown_instrument)
    refused.set_unknown({}, source.fault().text);
  else
    refused.set_stale(source ? "it relays too many channels" : source.fault().text, {});
  call.socket->send(market_notification(refused, {}, true));
}

void relay_unsubscribe(native_call& call) {
  call.socket->unsubscribe(subscription_name(call.state->relayed_exchange, relayed_topic(call.in)));
  call.respond(std::string{"{}"});
}

void relay_ping(native_call& call) {
  for (const auto& instrument : call.in.texts("marks"))
    call.context().market.want_mark(call.state->relayed_exchange, instrument);
  call.respond(std::string{"{}"});
}

void relay_read(native_call& call) {
  const exchange_read wanted{exchange_read::kind::any, relayed_text(call.in, "method"),
                             relayed_text(call.in, "params")};
  call.context().market.read_public(
      call.state->relayed_exchange, wanted, {{}, "#relay"}, [respond = call.respond](const read_result& read) {
        const bool is_refused = read.reason == refusal_reason::exchange_refused;
        if (read.reason != refusal_reason::none && !is_refused)
          return respond(base::failure{native_refusal(read.reason, read.text)});
        json_writer out;
        respond(finished(out.open_object().field("refused", is_refused).field("text", read.result)));
      });
}

constexpr std::array methods_of_data{
    native_method{"market.subscribe", method_access::key, subscribe},
    native_method{"market.unsubscribe", method_access::key, unsubscribe},
    native_method{"instruments", method_access::key, list_instruments},
    native_method{"market.stats", method_access::key, get_stats},
    native_method{"market.candles", method_access::key, get_candles, 100},
    native_method{"relay.login", method_access::anybody, relay_login, 100},
    native_method{"relay.subscribe", method_access::node, relay_subscribe},
    native_method{"relay.unsubscribe", method_access::node, relay_unsubscribe},
    native_method{"relay.read", method_access::node, relay_read},
    native_method{"relay.ping", method_access::node, relay_ping},
};

} // namespace

std::span<const native_method> data_methods() {
  return methods_of_data;
}

} // namespace cafnode::gateway

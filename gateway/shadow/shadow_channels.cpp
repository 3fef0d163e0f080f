#include "gateway/native/position_notices.hpp"
#include "gateway/shadow/shadow_call.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <set>

namespace cafnode::gateway {

// Subscriptions. A channel that is not served is left out of the response, as Deribit does, and nothing is sent
// unasked.

namespace {

constexpr std::int64_t subscribe_cost_max = 500; // in requests: more could never be paid at once

using channel_parts = std::vector<std::string>;

constexpr std::size_t channel_bytes_max = 128;
constexpr std::size_t doubted_max = 4'096;
constexpr std::int64_t snapshot_cost = 20; // as for a list of open orders

channel_parts parts_of(std::string_view channel) {
  channel_parts parts;
  for (std::size_t from = 0; from <= channel.size();) {
    const auto dot = std::min(channel.find('.', from), channel.size());
    parts.emplace_back(channel.substr(from, dot - from));
    from = dot + 1;
  }
  return parts;
}

bool is_interval(std::string_view word) {
  return word == "raw" || word == "100ms" || word == "agg2";
}

/// What a public channel reads; none: it is not served.
std::optional<std::pair<topic_name, reading_rules>> public_topic(const std::string& channel, const channel_parts& parts,
                                                                 bool has_raw_data) {
  const auto& family = parts.front();
  const bool has_interval = is_interval(parts.back());
  reading_rules rules{.hears_stale = false};
  if (has_raw_data && parts.back() != "raw" && family != "trades")
    rules.interval = std::chrono::milliseconds{100};
  if (parts.size() == 3 && has_interval && (family == "ticker" || family == "book" || family == "trades"))
    return std::pair{topic_name{family == "ticker" ? topic_kind::ticker
                                : family == "book" ? topic_kind::book
                                                   : topic_kind::trades,
                                parts[1]},
                     rules};
  const bool is_top = family == "book" && parts.size() == 5 && has_interval &&
                      (parts[3] == "1" || parts[3] == "10" || parts[3] == "20");
  if (is_top && parts[2] == "none") {
    rules.depth = std::stoul(parts[3]);
    return std::pair{topic_name{topic_kind::book, parts[1]}, rules};
  }
  const bool is_state =
      is_top || (parts.size() == 2 && (family == "quote" || family == "deribit_price_index" ||
                                       family == "deribit_volatility_index" || family == "estimated_expiration_price"));
  const bool is_flow = (family == "perpetual" && parts.size() == 3 && has_interval) ||
                       (family == "trades" && parts.size() == 4 && has_interval) ||
                       (channel.starts_with("instrument.state.") && parts.size() == 4) ||
                       (channel.starts_with("chart.trades.") && parts.size() == 4) ||
                       (channel.starts_with("markprice.options.") && parts.size() == 3);
  if (!is_state && !is_flow)
    return std::nullopt;
  const auto name =
      parts.back() == "raw" ? channel.substr(0, channel.rfind('.')) + ".100ms" : channel; // raw takes a login
  return std::pair{topic_name{topic_kind::other, name},
                   reading_rules{.hears_stale = false, .starts_with_latest = is_state}};
}

bool read_market(const shadow_call& call, const std::string& channel, const topic_result& source, reading_rules rules) {
  if (!source || source.value()->is_unknown())
    return false;
  const auto reader = std::make_shared<topic_reader>(source.value(), rules);
  const bool is_book = source.value()->name().kind == topic_kind::book;
  if (is_book)
    call.state->books.push_back(reader);
  if (!source.value()->latest())
    call.state->unproven.emplace_back(channel, reader);
  return call.socket->subscribe(
      channel,
      [reader, channel, is_book, is_top = rules.depth != 0, &loop = call.context.loop]() -> std::optional<std::string> {
        while (const auto news = reader->has_news() ? reader->next(loop.now()) : std::nullopt) {
          const auto& update = *news->update;
          const auto& text = update.text(channel, [&] {
            return is_book ? book_message(channel, reader->of(), update, is_top) : passed_message(channel, update);
          });
          if (!text.empty())
            return text;
        }
        return std::nullopt;
      },
      reader);
}

/// Lets each state and each fill of an order pass once, whether its early or its numbered event comes first.
class repeat_filter {
public:
  bool passes(const orders::order_event& event, bool is_for_trades) {
    const bool is_early = event.number == 0;
    if (is_early && told_.size() + trades_.size() >= told_max) // the numbered event follows
      return false;
    if (!is_for_trades)
      return is_new_state(event.order, is_early);
    std::pair trade{event.order.order_id, event.fill->what.trade_id};
    return is_early ? trades_.insert(std::move(trade)).second : trades_.erase(trade) == 0;
  }

private:
  static constexpr std::size_t told_max = 65'536;

  bool is_new_state(const orders::order_view& order, bool is_early) {
    const auto substance_of = [](const orders::order_view& of) {
      return std::tuple{of.status, of.terms.amount, of.terms.price, of.filled, of.terms.trigger, of.has_fired};
    };
    const auto known = told_.find(order.order_id);
    if (known == told_.end()) {
      if (is_early)
        told_.emplace(order.order_id, order);
      return true;
    }
    // After a takeover the log may have older terms until the order is out of doubt.
    const bool is_new = is_no_older(order, known->second) && (order.is_over() || !order.is_in_doubt) &&
                        substance_of(order) != substance_of(known->second);
    if (is_new)
      known->second = order;
    if (!is_early && order.is_over())
      told_.erase(known);
    return is_new;
  }

  std::map<std::string, orders::order_view> told_;       // by order_id: those with an early event, until their end
  std::set<std::pair<std::string, std::string>> trades_; // told early, and not numbered yet
};

/// Turns events into what a bot is told of its orders. An attempt that is placed again never shows.
class order_teller {
public:
  order_teller(std::string channel, order_selection chosen, bool tells_trades, bool is_raw)
      : channel_{std::move(channel)}, chosen_{std::move(chosen)}, tells_trades_{tells_trades}, is_raw_{is_raw} {}

  void expect_early_events() { repeats_.emplace(); }

  /// If it is in doubt, the bot may have been told that it is open, even before it subscribed.
  void note(const orders::order_view& order) {
    if (order.status == orders::order_status::pending && order.is_in_doubt && doubted_.size() < doubted_max)
      doubted_.insert(order.order_id);
  }

  std::string order_message(const gateway_context& context, const orders::order_event& event) {
    if (!chosen_.matches(event.order) || (tells_trades_ ? !event.fill : !is_news(event)) ||
        (repeats_ && !repeats_->passes(event, tells_trades_)))
      return {};
    auto out = begin_subscription(channel_);
    const bool is_list = tells_trades_ || !is_raw_;
    if (is_list)
      out.open_array();
    tells_trades_ ? write_deribit_trade(out, event)
                  : write_deribit_order(out, event.order, deribit_average(context, event.order));
    return end_subscription(is_list ? out.close_array() : out);
  }

  /// For `user.changes`, which has an order, its trade and the key's position in one message.
  std::string change_message(gateway_context& context, const orders::order_event& event) {
    if (!chosen_.matches(event.order) || (!is_news(event) && !event.fill))
      return {};
    const auto& instrument = event.order.terms.instrument;
    auto out = begin_subscription(channel_);
    write_deribit_order(out.open_object().field("instrument_name", instrument).key("orders").open_array(), event.order,
                        deribit_average(context, event.order));
    out.close_array().key("trades").open_array();
    if (event.fill)
      write_deribit_trade(out, event);
    out.close_array().key("positions").open_array();
    if (event.fill && kind_of_name(instrument) != "spot") {
      const auto size = position_after(context, event);
      out.open_object()
          .field("instrument_name", instrument)
          .field("kind", kind_of_name(instrument))
          .field("direction", size.is_zero()     ? "zero"
                              : size > numeric{} ? "buy"
                                                 : "sell");
      out.key("size").raw(size.to_string()).close_object();
    }
    return end_subscription(out.close_array().close_object());
  }

private:
  /// A rejection is in the response, unless the order was in doubt for so long that the response said "open".
  bool is_news(const orders::order_event& event) {
    const auto& order = event.order;
    if (order.status == orders::order_status::pending) {
      note(order);
      return false;
    }
    const bool was_doubted = doubted_.erase(order.order_id) != 0;
    return order.status == orders::order_status::rejected ? was_doubted : !event.changes_only_flags;
  }

  std::string channel_;
  order_selection chosen_;
  bool tells_trades_;
  bool is_raw_;
  std::set<std::string> doubted_;
  std::optional<repeat_filter> repeats_; // where early events come
};

bool read_own(const shadow_call& call, const std::string& channel, const channel_parts& parts) {
  if (!call.socket->key() || parts.size() < 3)
    return false;
  if (parts[1] == "portfolio" && parts.size() == 3) {
    const auto pool = call.find_pool();
    return pool &&
           read_market(call, channel, call.context.market.subscribe(call.socket->key()->name, pool.value(), channel),
                       {.hears_stale = false, .starts_with_latest = true});
  }
  const auto stream = call.context.stream();
  if ((parts[1] != "orders" && parts[1] != "trades" && parts[1] != "changes") || parts.size() < 4 || parts.size() > 5 ||
      !is_interval(parts.back()) || !stream)
    return false;
  const auto unless_any = [](const std::string& word) { return word == "any" ? std::string{} : word; };
  const auto chosen =
      parts.size() == 4
          ? order_selection{parts[2]}
          : order_selection{{}, control::normalized(text_kind::instrument, unless_any(parts[3])), unless_any(parts[2])};
  if (!call.socket->spend(snapshot_cost))
    return false;
  const auto before = stream->snapshot(scope_of(*call.key));
  order_teller teller{channel, chosen, parts[1] == "trades", parts.back() == "raw"};
  for (const auto& each : before.orders)
    teller.note(each);
  if (parts[1] == "changes") // only the log knows the position, so it has no early events
    return call.socket->follow_orders(
        channel, before.stream, before.number,
        [teller, &context = call.context](const orders::order_event& event) mutable {
          return teller.change_message(context, event);
        },
        {}, false);
  const auto pool = call.key->may_trade ? call.find_pool() : std::nullopt;
  const bool with_early = pool && !call.context.names.home_of(pool->name).empty();
  if (with_early)
    teller.expect_early_events();
  return call.socket->follow_orders(
      channel, before.stream, before.number,
      [teller = std::move(teller), &context = call.context](const orders::order_event& event) mutable {
        return teller.order_message(context, event);
      },
      {}, with_early);
}

/// `refusals` counts those of this request for the key's share. After a few, its other public channels are left out
/// untried: what they would cost closes the socket before the answer.
bool subscribe_to(const shadow_call& call, const std::string& channel, int& refusals) {
  constexpr int refusals_max = 20;
  const auto& known = call.socket->subscriptions();
  if (known.contains(channel)) // a second snapshot would be merged into the first
    return true;
  const auto parts = parts_of(channel);
  const auto is_word = [](const std::string& part) {
    return !part.empty() && !control::why_not(text_kind::word, part);
  };
  if (known.size() >= client_socket::subscriptions_max || channel.size() > channel_bytes_max ||
      !std::ranges::all_of(parts, is_word))
    return false;
  if (parts.front() == "user")
    return read_own(call, channel, parts);
  const auto wanted = public_topic(channel, parts, call.context.inputs.config.raw_market_data);
  if (!wanted || refusals >= refusals_max)
    return false;
  const auto& key = call.socket->key();
  const auto source = call.context.market.subscribe(key ? key->name : "#anonymous", call.exchange(), wanted->first);
  if (!source && source.fault().reason == venues::refusal_reason::too_many_requests) { // that looked at every topic
    call.socket->spend(market_service::refusal_cost);
    ++refusals;
  }
  return read_market(call, channel, source, wanted->second);
}

void change_channels(shadow_call& call) {
  call.in.require({"channels"});
  const auto channels = call.in.texts("channels");
  if (call.is_faulty() || call.lacks_exchange() ||
      !call.socket->spend(std::min<std::int64_t>(std::ssize(channels), subscribe_cost_max)))
    return;
  std::erase_if(call.state->books, [](const auto& each) { return each.expired(); });
  json_writer out;
  out.open_array();
  int refusals = 0;
  for (const auto& each : channels)
    if (call.method.ends_with("/subscribe") ? subscribe_to(call, each, refusals) : call.socket->unsubscribe(each))
      out.value(each);
  call.respond(std::move(out.close_array()).take());
}

void unsubscribe_all(shadow_call& call) {
  for (const auto& each : std::set{call.socket->subscriptions()})
    if (call.method.starts_with("private/") || !each.starts_with("user."))
      call.socket->unsubscribe(each);
  call.respond(std::string{R"("ok")"});
}

constexpr std::array shadow_channels{
    shadow_method{"public/subscribe", method_access::anybody, change_channels, 1, true},
    shadow_method{"public/unsubscribe", method_access::anybody, change_channels, 1, true},
    shadow_method{"public/unsubscribe_all", method_access::anybody, unsubscribe_all, 1, true},
    shadow_method{"private/subscribe", method_access::key, change_channels, 1, true},
    shadow_method{"private/unsubscribe", method_access::key, change_channels, 1, true},
    shadow_method{"private/unsubscribe_all", method_access::key, unsubscribe_all, 1, true},
};

} // namespace

std::span<const shadow_method> shadow_channel_methods() {
  return shadow_channels;
}

} // namespace cafnode::gateway

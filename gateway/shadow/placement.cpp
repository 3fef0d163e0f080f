#include "gateway/shadow/placement.hpp"

#include "actors/orders/instrument_table.hpp"
#include "actors/orders/number_rules.hpp"
#include "actors/session/asked_again.hpp"
#include "gateway/native/native_json.hpp"
#include "gateway/shadow/order_response.hpp"
#include "runtime/net/signing.hpp"

namespace cafnode::gateway::deribit_orders {

namespace {

constexpr std::size_t order_label_max = 64;

// -- buy and sell -----------------------------------------------------------------------------------------------------

/// The ID that a bot has given its order, in the node's alphabet; empty: none.
std::string read_client_id(shadow_call& call, const std::string& label) {
  auto id = call.in.any_text("clientOrderId", order_label_max).value_or(call.key->label_is_id ? label : "");
  const bool is_plain = !control::why_not(text_kind::order_id, id) && why_no_order_id(id).empty();
  constexpr std::size_t hash_digits = 40;
  return is_plain ? id : "x" + net::hmac_hex("order id", id).substr(0, hash_digits);
}

/// At Deribit a stop outlives its bot, unless its socket cancels on disconnect. Here that holds for one that can only
/// reduce: any other needs the lease.
void read_stop(shadow_call& call, std::string_view type, session::place_order& order) {
  auto& in = call.in;
  if (type != "stop_market" && type != "stop_limit" && type != "take_market" && type != "take_limit")
    return in.refuse("type", "caf-node places limit, market, stop_market, stop_limit, take_market and take_limit");
  in.require({"trigger_price", "trigger"});
  order.trigger = {in.amount("trigger_price").value_or(numeric{}),
                   type.starts_with("stop") ? venues::stop_kind::stop_loss : venues::stop_kind::take_profit,
                   read_price_source(in).value_or(venues::price_source::mark)};
  const bool ends_with_socket = call.state && call.state->cancels_on_disconnect;
  order.is_protective = in.flag("protective").value_or(order.reduce_only && !ends_with_socket);
  if (order.is_protective && !order.reduce_only)
    in.fail("protective", "needs reduce_only");
}

session::place_order read_new_order(shadow_call& call) {
  using venues::order_kind;
  using venues::time_in_force;
  auto& in = call.in;
  session::place_order order;
  in.require({"instrument_name"});
  order.instrument = in.text("instrument_name", text_kind::instrument).value_or("");
  order.side = call.method == "private/buy" ? venues::side::buy : venues::side::sell;
  const auto type = in.text("type", text_kind::word).value_or("limit");
  order.kind = type.ends_with("market") ? order_kind::market : order_kind::limit;
  order.amount = read_amount(call, order.instrument).value_or(numeric{});
  if (order.amount.is_zero())
    in.fail("amount", "is missing");
  if (order.kind == order_kind::limit)
    in.require({"price"});
  const auto price = in.number("price"); // Deribit ignores that of a market order
  order.price = order.kind == order_kind::limit ? price.value_or(numeric{}) : numeric{};
  order.tif = in.word<time_in_force>("time_in_force", {{"good_til_cancelled", time_in_force::good_til_cancelled},
                                                       {"good_til_day", time_in_force::good_til_day},
                                                       {"fill_or_kill", time_in_force::fill_or_kill},
                                                       {"immediate_or_cancel", time_in_force::immediate_or_cancel}})
                  .value_or(order.tif);
  order.post_only = in.flag("post_only").value_or(false);
  order.reduce_only = in.flag("reduce_only").value_or(false);
  if (type != "limit" && type != "market")
    read_stop(call, type, order);
  allow_only(in, "mmp", false);
  order.origin = {call.key->name, 0, in.any_text("label", order_label_max).value_or("")};
  order.id = read_client_id(call, order.origin.label);
  return order;
}

void answer_placed(const order_response& response, const session::order_outcome& outcome, bool may_rest) {
  response.take(outcome);
  if (outcome.outcome == session::outcome::refused)
    return response.respond(base::failure{deribit_error(outcome)});
  const auto is_known = [outcome](const order_view& view) { return has_caught_up(view, outcome); };
  const auto finish = [outcome](const order_response& to, const std::optional<order_view>& view) {
    if (!view || view->status == order_status::pending)
      return to.fail_unknown(outcome.text);
    if (view->status != order_status::rejected)
      return to.succeed(*view);
    to.respond(base::failure{deribit_error(session::refusal_of(
        refusal_reason::not_live, view->text.empty() ? "the order never reached the exchange" : view->text))});
  };
  response.await(is_known, answer_patience,
                 [is_known, finish, may_rest](const order_response& to, const std::optional<order_view>& view) {
                   // The log has it, so it will rest, or the stream will say that it is cancelled.
                   if (view && view->status == order_status::pending && view->is_in_doubt && may_rest)
                     return to.succeed(*view);
                   to.await(is_known, to.patience(), finish);
                 });
}

/// A new order on its way. Deribit moves a plain post-only order that would trade to just inside the spread. The node
/// sends only prices that it has checked against the limits, so it places a new order at that price instead.
struct placement {
  static constexpr int moves_max = 3;

  session::place_order order;
  order_response response;
  std::string exchange;
  bool moves_price = false;
  int moves = 0;
  std::shared_ptr<open_placement> open{};

  /// Lets the key's other requests see this one until its response.
  void announce(bool closes_position) {
    open = response.context->placements.add({{},
                                             closes_position,
                                             (order.kind == venues::order_kind::limit || order.trigger) &&
                                                 order.tif != venues::time_in_force::immediate_or_cancel &&
                                                 order.tif != venues::time_in_force::fill_or_kill});
    open->order.key = response.key;
    open->order.label = order.origin.label;
    open->order.terms.instrument = order.instrument;
    open->order.terms.kind = order.kind;
    open->order.terms.trigger = order.trigger;
    response.respond = [own = open, respond = std::move(response.respond)](const rpc_reply& reply) {
      own->is_answered = true;
      respond(reply);
    };
  }

  /// The ID of the order that takes the place of one that has crossed.
  [[nodiscard]] static std::string next_id(const std::string& keyed_id) {
    constexpr std::size_t hash_digits = 40;
    return orders::keyed_id("m" + net::hmac_hex("moved order", keyed_id).substr(0, hash_digits),
                            orders::key_of_id(keyed_id));
  }

  void send() const {
    if (open->is_cancelled)
      return response.respond(base::failure{
          deribit_error(deribit_code::not_open_order, "a later cancel has taken it: nothing was placed")});
    open->pool = response.pool;
    open->keyed_id = order.id;
    const auto left =
        std::chrono::ceil<std::chrono::milliseconds>(response.asked + answer_patience - response.context->loop.now());
    response.context->orders.place(response.pool, order, left, [self = *this](const session::order_outcome& outcome) {
      if (self.moves_price && self.moves < moves_max && outcome.outcome == session::outcome::refused &&
          outcome.reason == refusal_reason::would_cross)
        return self.move_price(outcome);
      answer_placed(self.response, outcome, session::terms_of(self.order).after_loss == orders::after_loss::restore);
    });
  }

  void move_price(const session::order_outcome& crossed) const {
    json_writer asked;
    asked.open_object().field("instrument_name", order.instrument).close_object();
    response.context->market.read_public(exchange, {exchange_read::kind::any, "public/ticker", std::move(asked).take()},
                                         {{}, response.key, {}, 1}, [self = *this, crossed](const read_result& ticker) {
                                           const auto price = self.price_inside_spread(ticker.result);
                                           if (!price || self.open->is_cancelled)
                                             return answer_placed(self.response, crossed, false);
                                           auto next = self;
                                           ++next.moves;
                                           next.order.price = *price;
                                           next.order.id = next.response.keyed_id = next_id(self.order.id);
                                           next.send();
                                         });
  }

  /// Never worse for the bot than its own price. None: the ticker or the tick size is not known.
  [[nodiscard]] std::optional<numeric> price_inside_spread(const std::string& ticker) const {
    const bool is_buy = order.side == venues::side::buy;
    const auto table = response.context->names.instruments(exchange);
    const auto* rules = table ? table->find(order.instrument) : nullptr;
    const auto read = parse_json(ticker);
    const auto best = numeric::parse(read ? read.value()[is_buy ? "best_ask_price" : "best_bid_price"].text : "");
    if (rules == nullptr || !best)
      return std::nullopt;
    if (best.value().is_zero()) // that side is empty by now
      return order.price;
    return is_buy ? std::min(order.price, best.value() - orders::tick_at(*rules, best.value()))
                  : std::max(order.price, best.value() + orders::tick_at(*rules, best.value() + rules->tick));
  }

  /// A bot that repeats its request means the order that came of it.
  void follow_earlier_moves() {
    for (auto later = response; moves_price && moves < moves_max; ++moves) {
      later.keyed_id = next_id(order.id);
      const auto moved = later.order();
      if (!moved)
        return;
      order.id = response.keyed_id = later.keyed_id;
      order.price = moved->terms.price;
    }
  }
};

placement placement_of(const shadow_call& call, const trading_pool& pool, session::place_order order) {
  order.id_use = order.id.empty() ? session::id_use::first : session::id_use::unknown;
  order.id = orders::keyed_id(order.id.empty() ? call.context.orders.new_id() : order.id, call.key->name);
  return {order, response_to(call, pool.name, order.id), pool.exchange->name};
}

void with_lease(const shadow_call& call, placement placing, void (*then)(const placement&)) {
  const auto go_on = [placing = std::move(placing),
                      then](const base::result<std::uint64_t, session::order_outcome>& lease) mutable {
    if (!lease)
      return placing.response.respond(base::failure{deribit_error(lease.fault())});
    placing.order.origin.lease = placing.order.is_protective ? 0 : lease.value();
    then(placing);
  };
  if (call.state && call.state->cancels_on_disconnect)
    touch_socket(call.context, *call.key, *call.state, go_on);
  else
    touch_key(call.context, *call.key, go_on);
}

// -- close_position ---------------------------------------------------------------------------------------------------

/// The key's live reduce-only orders in the instrument, as the log has them. The exchange holds them only to the
/// account's position, so beside a closing order they could take the key's past zero. A protective stop stays:
/// the closing order may rest, or fail.
std::vector<order_view> other_exits(const placement& closing) {
  auto& context = *closing.response.context;
  const auto stream = context.stream();
  auto found = stream ? stream->snapshot(closing.response.key).orders : std::vector<order_view>{};
  std::erase_if(found, [&](const order_view& each) {
    return each.is_over() || !each.terms.reduce_only || (each.terms.is_protective && !each.has_fired) ||
           each.terms.instrument != closing.order.instrument ||
           context.names.pool_of(each.connection) != closing.response.pool;
  });
  return found;
}

/// Whether the log has all that the key was told early of its fills and exits in the instrument.
bool is_logged(const placement& closing) {
  auto& context = *closing.response.context;
  context.early.refresh(context.loop.now());
  // An older order is in the log, unless the node has lost touch; and a busy ledger may have dropped it again.
  const auto recent = context.early.changed_since(closing.response.key, closing.response.asked - answer_patience);
  return std::ranges::all_of(recent, [&](const order_view* early) {
    if (early->terms.instrument != closing.order.instrument ||
        (early->filled.is_zero() && (early->is_over() || !early->terms.reduce_only)))
      return true;
    const auto logged = context.names.find_by_order_id(early->order_id);
    return logged && logged->filled >= early->filled;
  });
}

/// Goes on once that holds. The order needs the rest of the request's time.
void close_when(const placement& closing, bool (*holds)(const placement&), void (*then)(const placement&)) {
  const auto& response = closing.response;
  response.context->waits.add(
      orders::keyed_id({}, response.key), [closing, holds] { return holds(closing); },
      response.asked + answer_patience / 2,
      [closing, then](bool has_held) {
        if (closing.open->is_answered)
          return;
        if (has_held)
          return then(closing);
        closing.response.respond(base::failure{
            deribit_error(deribit_code::temporarily_unavailable,
                          "other orders of this key are still changing its position: nothing was placed")});
      });
}

/// None: there is nothing to close, and the request is answered.
std::optional<numeric> position_to_close(const placement& closing) {
  const auto& response = closing.response;
  const auto stream = response.context->stream();
  if (!is_position_certain(*response.context->rules(), response.key, response.pool, closing.order.instrument)) {
    response.respond(base::failure{deribit_error(deribit_code::forbidden,
                                                 "this key's position is uncertain, as after a liquidation: send a "
                                                 "reduce_only order, or see `cafctl position set`")});
    return std::nullopt;
  }
  const auto held = stream ? stream->position_of(response.key, response.pool, closing.order.instrument) : numeric{};
  if (!held.is_zero())
    return held;
  response.respond(base::failure{
      stream
          ? deribit_error(deribit_code::already_closed, "this key has no position in " + closing.order.instrument +
                                                            "; a reduce_only order closes one that others have opened")
          : deribit_error(session::refusal_of(refusal_reason::not_master,
                                              "this node has not caught up with the cluster's log"))});
  return std::nullopt;
}

void send_closing(const placement& closing) {
  const auto held = position_to_close(closing);
  if (!held)
    return;
  auto ready = closing;
  ready.order.side = *held > numeric{} ? venues::side::sell : venues::side::buy;
  ready.order.amount = held->magnitude();
  ready.send();
}

void replace_exits(const placement& closing) {
  if (!position_to_close(closing))
    return;
  const auto& response = closing.response;
  for (const auto& each : other_exits(closing))
    response.context->orders.cancel(response.pool, orders::keyed_id(each.id, each.key), answer_patience,
                                    [closing](const session::order_outcome& outcome) {
                                      // That exit stays, so the wait for its end would be in vain.
                                      if (outcome.reason == refusal_reason::halted && !closing.open->is_answered)
                                        closing.response.respond(base::failure{deribit_error(outcome)});
                                    });
  close_when(
      closing, [](const placement& one) { return other_exits(one).empty(); }, send_closing);
}

} // namespace

void place_order(shadow_call& call) {
  auto order = read_new_order(call);
  const bool moves_price = !call.in.flag("reject_post_only").value_or(false) && order.post_only;
  const auto pool = call.is_faulty(true) ? std::nullopt : call.pool();
  if (!pool || (!order.reduce_only && is_stale(call)))
    return;
  order.is_early = tells_early(call.context, pool->name);
  order.needs_label = order.is_early && !order.origin.label.empty();
  auto placing = placement_of(call, *pool, std::move(order));
  placing.moves_price = moves_price;
  placing.announce(false);
  if (placing.order.id_use != session::id_use::first)
    placing.follow_earlier_moves();
  with_lease(call, std::move(placing), [](const placement& ready) { ready.send(); });
}

void close_position(shadow_call& call) {
  using venues::order_kind;
  session::place_order order;
  call.in.require({"instrument_name", "type"});
  order.instrument = call.in.text("instrument_name", text_kind::instrument).value_or("");
  order.kind = call.in.word<order_kind>("type", {{"limit", order_kind::limit}, {"market", order_kind::market}})
                   .value_or(order_kind::market);
  if (order.kind == order_kind::limit)
    call.in.require({"price"});
  const auto price = call.in.number("price");
  order.price = order.kind == order_kind::limit ? price.value_or(numeric{}) : numeric{};
  const auto pool = call.is_faulty(true) ? std::nullopt : call.pool();
  if (!pool)
    return;
  for (const auto& each : call.context.placements.of_key(call.key->name))
    if (each->closes_position && each->order.terms.instrument == order.instrument)
      return call.fail(deribit_code::temporarily_unavailable, "another request is closing this position");
  order.reduce_only = true;
  order.origin.key = call.key->name;
  auto closing = placement_of(call, *pool, std::move(order));
  closing.announce(true);
  with_lease(call, std::move(closing), [](const placement& one) { close_when(one, is_logged, replace_exits); });
}

} // namespace cafnode::gateway::deribit_orders

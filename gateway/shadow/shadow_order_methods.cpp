#include "actors/orders/exposure_book.hpp"
#include "actors/orders/instrument_table.hpp"
#include "actors/orders/number_rules.hpp"
#include "actors/session/asked_again.hpp"
#include "actors/venues/deribit/rules.hpp"
#include "gateway/native/native_json.hpp"
#include "gateway/shadow/shadow_call.hpp"
#include "runtime/net/signing.hpp"

#include <fmt/format.h>

#include <array>
#include <set>

namespace cafnode::gateway {

// Orders. Deribit has no state "in doubt", and a bot takes an error for final, so a response waits until the ledger
// knows what has happened.

namespace {

using namespace std::chrono_literals;
using orders::order_status;
using orders::order_view;
using shadow_responder = std::function<void(const rpc_reply&)>;

constexpr auto answer_patience = 8s; // ccxt waits for 10 s
constexpr auto socket_patience = 60s;
constexpr std::size_t order_label_max = 64;
constexpr std::size_t order_id_max = 96;

/// A request for one order, from its outcome to its response.
struct order_response {
  gateway_context* context = nullptr;
  shadow_responder respond;
  std::string pool;
  std::string key;
  std::string keyed_id;
  bool is_on_socket = false;
  base::time_point asked{};
  std::set<std::string> earlier_trades{}; // of the order, before the request
  bool is_bare = false;                   // the order alone, as for a cancel

  [[nodiscard]] std::optional<order_view> order() const {
    context->early.refresh(context->loop.now());
    return context->early.newest(context->early.order_id_of(keyed_id), context->names.find_order(pool, keyed_id));
  }

  void take(const session::order_outcome& outcome) const {
    context->early.refresh(context->loop.now());
    if (outcome.view)
      context->early.take(*outcome.view, context->loop.now());
  }

  [[nodiscard]] std::vector<orders::shared_event> fills_of(const order_view& view) const {
    const auto stream = view.filled.is_zero() ? nullptr : context->stream();
    auto fills = stream ? stream->fills(key) : std::vector<orders::shared_event>{};
    std::erase_if(fills, [&view](const auto& each) { return each->order.order_id != view.order_id; });
    context->early.add_fills(view.order_id, fills);
    return fills;
  }

  void succeed(const order_view& view) const {
    json_writer out;
    if (is_bare) {
      write_deribit_order(out, view);
      return respond(std::move(out).take());
    }
    write_deribit_order(out.open_object().key("order"), view);
    out.key("trades").open_array();
    for (const auto& each : fills_of(view))
      if (!earlier_trades.contains(each->fill->what.trade_id))
        write_deribit_trade(out, *each);
    respond(std::move(out.close_array().close_object()).take());
  }

  /// Calls `then` with the order once it is as `holds` wants it, or with what is known when the time is up.
  void await(std::function<bool(const order_view&)> holds, base::duration patience,
             std::function<void(const order_response&, const std::optional<order_view>&)> then) const {
    context->waits.add(
        keyed_id,
        [self = *this, holds = std::move(holds)] {
          const auto view = self.order();
          return view && holds(*view);
        },
        asked + patience, [self = *this, then = std::move(then)](bool) { then(self, self.order()); });
  }

  [[nodiscard]] base::duration patience() const { return is_on_socket ? socket_patience : answer_patience; }

  void fail_unknown(const std::string& why) const {
    respond(base::failure{deribit_error(deribit_code::temporarily_unavailable,
                                        "it is not known yet what has become of this request: " + why)});
  }
};

order_response response_to(const shadow_call& call, std::string pool, std::string keyed_id) {
  return {&call.context,       call.respond,           std::move(pool),        call.key->name,
          std::move(keyed_id), call.socket != nullptr, call.context.loop.now()};
}

/// Whether the ledger has all that the exchange's response has said.
bool has_caught_up(const order_view& view, const session::order_outcome& outcome) {
  const auto& report = outcome.order;
  const bool is_ended = orders::is_over(report.state) &&
                        venues::cancel_cause_of(report.cancel_reason) != venues::cancel_cause::connection_lost;
  return view.is_over() || (view.status == order_status::open &&
                            (outcome.outcome != session::outcome::done || (!is_ended && view.filled >= report.filled)));
}

// -- buy and sell -----------------------------------------------------------------------------------------------------

/// Refuses a parameter unless it says what happens anyway.
void allow_only(params& in, std::string_view name, bool usual) {
  if (in.flag(name).value_or(usual) != usual)
    in.refuse(name, "caf-node does not carry out this parameter");
}

std::optional<numeric> read_amount(shadow_call& call, const std::string& instrument) {
  const auto amount = call.in.amount("amount");
  const auto contracts = call.in.amount("contracts");
  if (!contracts)
    return amount;
  const auto table = call.context.names.instruments(call.exchange());
  const auto* rules = table ? table->find(instrument) : nullptr;
  const auto contract = rules == nullptr ? numeric{} : rules->contract;
  const auto counted = product(*contracts, contract, base::rounding::toward_zero);
  if (contract.is_zero())
    call.in.fail("contracts", "cannot be counted, as this node does not know the instrument: give the amount");
  else if (counted != product(*contracts, contract, base::rounding::away_from_zero) || (amount && *amount != counted))
    call.in.fail("contracts", "does not fit the amount");
  return counted;
}

/// The ID that a bot has given its order, in the node's alphabet; empty: none.
std::string read_client_id(shadow_call& call, const std::string& label) {
  auto id = call.in.any_text("clientOrderId", order_label_max).value_or(call.key->label_is_id ? label : "");
  const bool is_plain = !control::why_not(text_kind::order_id, id) && why_no_order_id(id).empty();
  constexpr std::size_t hash_digits = 40;
  return is_plain ? id : "x" + net::hmac_hex("order id", id).substr(0, hash_digits);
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
  if (type != "limit" && type != "market")
    in.refuse("type", "caf-node places limit and market orders only");
  order.kind = type == "market" ? order_kind::market : order_kind::limit;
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
                                             order.kind == venues::order_kind::limit &&
                                                 order.tif != venues::time_in_force::immediate_or_cancel &&
                                                 order.tif != venues::time_in_force::fill_or_kill});
    open->order.key = response.key;
    open->order.label = order.origin.label;
    open->order.terms.instrument = order.instrument;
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

/// True: the request may have waited through a stall of this node, and the call is answered.
bool is_stale(const shadow_call& call) {
  const bool has_waited = call.socket && call.socket->is_request_stale();
  if (has_waited)
    call.respond(base::failure{deribit_error(session::refusal_of(refusal_reason::expired, stall_watch::refusal_text))});
  return has_waited;
}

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
    placing.order.origin.lease = lease.value();
    then(placing);
  };
  if (call.state && call.state->cancels_on_disconnect)
    touch_socket(call.context, *call.key, *call.state, go_on);
  else
    touch_key(call.context, *call.key, go_on);
}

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

// -- close_position ---------------------------------------------------------------------------------------------------

/// The key's live reduce-only orders in the instrument, as the log has them. The exchange holds them only to the
/// account's position, so beside a closing order they could take the key's past zero.
std::vector<order_view> other_exits(const placement& closing) {
  auto& context = *closing.response.context;
  const auto stream = context.stream();
  auto found = stream ? stream->snapshot(closing.response.key).orders : std::vector<order_view>{};
  std::erase_if(found, [&](const order_view& each) {
    return each.is_over() || !each.terms.reduce_only || each.terms.instrument != closing.order.instrument ||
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
                                    [](const auto&) {});
  close_when(
      closing, [](const placement& one) { return other_exits(one).empty(); }, send_closing);
}

/// Closes the key's own position: the rest of the account's is that of other strategies.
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

// -- edit and cancel --------------------------------------------------------------------------------------------------

std::vector<order_view> live_orders(const shadow_call& call, const order_selection& chosen) {
  auto found = newest_live_orders(call.context, call.key->name);
  std::erase_if(found, [&chosen](const order_view& each) { return !chosen.matches(each); });
  return found;
}

/// The key's order that the call names; none: there is no such order, or it is another key's.
std::optional<order_view> named_order(shadow_call& call) {
  if (call.method.ends_with("_by_label")) {
    auto chosen = read_selection(call);
    call.in.require({"instrument_name"});
    chosen.instrument = call.in.text("instrument_name", text_kind::instrument).value_or("");
    auto found = live_orders(call, chosen);
    if (found.size() > 1)
      call.in.fail("label", "is that of several open orders");
    return found.empty() ? std::nullopt : std::optional{std::move(found.front())};
  }
  call.in.require({"order_id"});
  const auto order = newest_order(call.context, call.in.any_text("order_id", order_id_max).value_or(""));
  return order && order->key == call.key->name ? order : std::nullopt;
}

/// None: the call is answered.
std::optional<order_response> response_for(const shadow_call& call, const std::optional<order_view>& order) {
  if (call.is_faulty(true))
    return std::nullopt;
  if (!order || order->is_over()) {
    call.fail(order ? deribit_code::not_open_order : deribit_code::order_not_found);
    return std::nullopt;
  }
  return response_to(call, call.context.names.pool_of(order->connection), orders::keyed_id(order->id, order->key));
}

void edit_order(shadow_call& call) {
  const auto order = named_order(call);
  const auto terms = order ? order->terms : orders::order_terms{};
  session::edit_order change{{}, read_amount(call, terms.instrument), call.in.number("price")};
  if (!change.amount && !change.price)
    call.in.fail("amount", "or price has to be given");
  call.in.take("instrument_name"); // the order's ID says it
  const auto post_only = call.in.flag("post_only");
  call.in.take("reject_post_only");
  const auto reduce_only = call.in.flag("reduce_only");
  allow_only(call.in, "mmp", false);
  if (order && (post_only.value_or(terms.post_only) != terms.post_only ||
                reduce_only.value_or(terms.reduce_only) != terms.reduce_only))
    call.in.refuse(reduce_only.value_or(terms.reduce_only) != terms.reduce_only ? "reduce_only" : "post_only",
                   "an edit keeps the flags of its order");
  auto response = response_for(call, order);
  if (!response || is_stale(call))
    return;
  change.name = response->keyed_id;
  change.is_early = tells_early(call.context, response->pool);
  for (const auto& each : response->fills_of(*order))
    response->earlier_trades.insert(each->fill->what.trade_id);
  const auto has_terms = [change](const order_view& view) {
    return view.terms.amount == change.amount.value_or(view.terms.amount) &&
           view.terms.price == change.price.value_or(view.terms.price);
  };
  call.context.orders.edit(
      response->pool, change, answer_patience,
      [response = *response, has_terms](const session::order_outcome& outcome) {
        response.take(outcome);
        if (outcome.outcome == session::outcome::refused)
          return response.respond(base::failure{deribit_error(outcome)});
        const bool is_done = outcome.outcome == session::outcome::done;
        // A later edit may have overtaken this one.
        const auto is_through = [outcome, has_terms, is_done](const order_view& view) {
          return has_caught_up(view, outcome) &&
                 (view.is_over() || has_terms(view) || (is_done && view.updated_ms > outcome.order.updated_ms));
        };
        response.await(
            is_through, is_done ? answer_patience : response.patience(),
            [has_terms, is_done, why = outcome.text](const order_response& to, const std::optional<order_view>& view) {
              if (view && (is_done || has_terms(*view)))
                return to.succeed(*view);
              view && view->is_over() ? to.respond(base::failure{deribit_error(deribit_code::not_open_order)})
                                      : to.fail_unknown(why);
            });
      });
}

void cancel_order(shadow_call& call) {
  for (const auto& each : call.in.members()) // nothing beside the ID can change what a cancel does
    if (each.name != "order_id")
      call.in.take(each.name);
  auto response = response_for(call, named_order(call));
  if (!response)
    return;
  response->is_bare = true;
  call.context.orders.cancel(
      response->pool, response->keyed_id, answer_patience,
      [response = *response](const session::order_outcome& outcome) {
        response.take(outcome);
        if (outcome.outcome == session::outcome::refused)
          return response.respond(base::failure{deribit_error(outcome)});
        response.await(&order_view::is_over, response.patience(),
                       [why = outcome.text](const order_response& to, const std::optional<order_view>& view) {
                         if (!view || !view->is_over())
                           return to.fail_unknown(why);
                         view->status == order_status::filled
                             ? to.respond(base::failure{deribit_error(deribit_code::not_open_order)})
                             : to.succeed(*view);
                       });
      },
      tells_early(call.context, response->pool));
}

// -- many cancels -----------------------------------------------------------------------------------------------------

/// The result of a cancel with `detailed`: the cancelled ones of these orders, by instrument.
std::string cancel_report(gateway_context& context, const std::vector<order_view>& asked) {
  std::map<std::string, std::vector<order_view>> by_instrument;
  for (const auto& each : asked)
    if (auto ended = newest_order(context, each.order_id); ended && ended->status == order_status::cancelled)
      by_instrument[each.terms.instrument].push_back(std::move(*ended));
  json_writer out;
  out.open_array();
  for (const auto& [instrument, cancelled] : by_instrument) {
    out.open_object()
        .field("currency", deribit::currency_of(instrument))
        .field("type", "limit")
        .field("instrument_name", instrument)
        .key("result")
        .open_array();
    for (const auto& each : cancelled)
      write_deribit_order(out, each);
    out.close_array().close_object();
  }
  return std::move(out.close_array()).take();
}

/// Adds up the parts of one request, and responds once the ledger shows its orders as over.
class cancel_count {
public:
  cancel_count(const shadow_call& call, std::vector<order_view> known, bool is_detailed)
      : response_{response_to(call, {}, {})}, known_{std::move(known)}, is_detailed_{is_detailed} {}

  void expect() { ++open_; }

  void take(std::size_t cancelled, bool is_complete) {
    count_ += cancelled;
    is_complete_ = is_complete_ && is_complete;
    if (--open_ != 0)
      return;
    auto& context = *response_.context;
    const auto are_over = [&context, known = known_]() mutable {
      while (!known.empty()) {
        const auto found = newest_order(context, known.back().order_id);
        if (found && !found->is_over())
          break;
        known.pop_back();
      }
      return known.empty();
    };
    context.waits.add(
        orders::keyed_id({}, response_.key), are_over, response_.asked + response_.patience(),
        [response = response_, count = count_, listed = is_detailed_ ? std::optional{known_} : std::nullopt,
         is_complete = is_complete_ || !known_.empty()](bool is_over) {
          (is_over && is_complete)
              ? response.respond(listed ? cancel_report(*response.context, *listed) : std::to_string(count))
              : response.fail_unknown("the cancels are sent as soon as they can be");
        });
  }

private:
  order_response response_;
  std::vector<order_view> known_;
  bool is_detailed_;
  std::size_t open_ = 1;
  std::size_t count_ = 0;
  bool is_complete_ = true;
};

void cancel_many(shadow_call& call) {
  const auto chosen = read_selection(call);
  const bool is_detailed = call.in.flag("detailed").value_or(false);
  call.in.take("freeze_quotes"); // a key has no mass quotes
  auto known = live_orders(call, chosen);
  // Rather too many than too few: all combinations in the instrument's currency.
  if (call.in.flag("include_combos").value_or(false) && !chosen.instrument.empty())
    for (auto& each : live_orders(call, {{}, std::string{deribit::currency_of(chosen.instrument)}, "combo"}))
      if (!chosen.matches(each))
        known.push_back(std::move(each));
  if (known.empty() && call.context.names.is_unlisted(*call.key, chosen.instrument))
    call.in.fail("instrument_name", "is not listed by the exchange");
  if (call.is_faulty(true))
    return;
  const auto count = std::make_shared<cancel_count>(call, known, is_detailed);
  std::set<std::string> instruments;
  if (!chosen.label && chosen.currency.empty() && chosen.currencies.empty() && chosen.pair.empty() &&
      chosen.kind.empty()) // also what has not reached the ledger yet
    instruments.insert(chosen.instrument);
  std::set<std::pair<std::string, std::string>> singles; // pool and ID
  const auto add = [&](const order_view& order, const std::string& pool, const std::string& keyed_id) {
    if (chosen.label)
      singles.emplace(pool, keyed_id);
    else if (!instruments.contains(""))
      instruments.insert(order.terms.instrument);
  };
  for (const auto& each : known)
    add(each, call.context.names.pool_of(each.connection), orders::keyed_id(each.id, each.key));
  for (const auto& each : call.context.placements.of_key(call.key->name))
    if (each->may_rest && chosen.matches(each->order)) {
      each->is_cancelled = true;
      if (!each->keyed_id.empty())
        add(each->order, each->pool, each->keyed_id);
    }
  for (const auto& [pool, keyed_id] : singles) {
    count->expect();
    call.context.orders.cancel(
        pool, keyed_id, answer_patience,
        [count](const session::order_outcome& outcome) {
          count->take(outcome.outcome == session::outcome::refused ? 0 : 1, true);
        },
        tells_early(call.context, pool));
  }
  for (const auto& each : instruments) {
    count->expect();
    call.context.orders.cancel_all({{}, {}, {each, {}, call.key->name}}, answer_patience, [count](const auto& report) {
      count->take(report ? report.value().matched : 0, report && report.value().left == 0 && report.value().is_durable);
    });
  }
  count->take(0, true);
}

constexpr std::array shadow_orders{
    shadow_method{"private/buy", shadow_access::trade, place_order},
    shadow_method{"private/sell", shadow_access::trade, place_order},
    shadow_method{"private/edit", shadow_access::trade, edit_order},
    shadow_method{"private/edit_by_label", shadow_access::trade, edit_order, 10},
    shadow_method{"private/cancel", shadow_access::trade, cancel_order},
    shadow_method{"private/cancel_by_label", shadow_access::trade, cancel_many, 10},
    shadow_method{"private/cancel_all", shadow_access::trade, cancel_many, 20},
    shadow_method{"private/cancel_all_by_instrument", shadow_access::trade, cancel_many, 20},
    shadow_method{"private/cancel_all_by_currency", shadow_access::trade, cancel_many, 20},
    shadow_method{"private/cancel_all_by_currency_pair", shadow_access::trade, cancel_many, 20},
    shadow_method{"private/cancel_all_by_kind_or_type", shadow_access::trade, cancel_many, 20},
    shadow_method{"private/close_position", shadow_access::trade, close_position, 20},
};

} // namespace

std::span<const shadow_method> shadow_order_methods() {
  return shadow_orders;
}

} // namespace cafnode::gateway

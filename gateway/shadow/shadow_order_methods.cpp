#include "actors/venues/deribit/rules.hpp"
#include "gateway/shadow/order_response.hpp"
#include "gateway/shadow/placement.hpp"

#include <array>
#include <set>

namespace cafnode::gateway {

namespace deribit_orders {

namespace {

constexpr std::size_t order_id_max = 96;

// -- edit and cancel --------------------------------------------------------------------------------------------------

std::vector<order_view> live_orders(const shadow_call& call, const order_selection& chosen) {
  auto found = newest_live_orders(call.context, call.key->name, chosen.label);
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

/// Bots repeat the terms that they do not change, also those that a stop has no use for.
session::edit_order read_change(shadow_call& call, const orders::order_terms& terms, bool has_fired) {
  auto& in = call.in;
  session::edit_order change{{}, read_amount(call, terms.instrument), {}};
  if (terms.trigger && terms.kind == venues::order_kind::market)
    in.take("price");
  else
    change.price = in.number("price");
  if (in.may_have_unread()) {
    change.trigger_price = in.amount("trigger_price");
    if (const auto by = read_price_source(in); by && terms.trigger && *by != terms.trigger->by)
      in.refuse("trigger", "an edit keeps the kind of price that triggers its stop");
  }
  if (!change.amount && !change.price && !change.trigger_price)
    in.fail("amount", "or price has to be given, or a stop's trigger_price");
  else if (has_fired && (change.amount || change.price) && change.trigger_price == venues::price_of(terms.trigger))
    change.trigger_price.reset();
  return change;
}

void edit_order(shadow_call& call) {
  const auto order = named_order(call);
  const auto terms = order ? order->terms : orders::order_terms{};
  auto change = read_change(call, terms, order && order->has_fired);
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
           view.terms.price == change.price.value_or(view.terms.price) &&
           (!change.trigger_price || *change.trigger_price == venues::price_of(view.terms.trigger));
  };
  call.context.orders.edit(
      response->pool, change, answer_patience,
      [response = *response, has_terms](const session::order_outcome& outcome) {
        response.take(outcome);
        if (outcome.outcome == session::outcome::refused)
          return response.respond(base::failure{deribit_error(outcome)});
        const bool is_done = outcome.outcome == session::outcome::done;
        // A later edit may have overtaken this one, and the exchange may have stopped the price at its band.
        const auto is_through = [outcome, has_terms, is_done](const order_view& view) {
          const auto& told = outcome.order;
          const bool is_as_told = view.terms.price == told.price && view.terms.amount == told.amount && !told.trigger;
          return has_caught_up(view, outcome) &&
                 (view.is_over() || has_terms(view) || (is_done && (is_as_told || view.updated_ms > told.updated_ms)));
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

/// The result of a cancel with `detailed`: the cancelled ones of these orders, by instrument and type.
std::string cancel_report(gateway_context& context, const std::vector<order_view>& asked) {
  std::map<std::pair<std::string, bool>, std::vector<order_view>> by_instrument;
  for (const auto& each : asked)
    if (auto ended = newest_order(context, each.order_id); ended && ended->status == order_status::cancelled)
      by_instrument[{each.terms.instrument, is_waiting_stop(each)}].push_back(std::move(*ended));
  json_writer out;
  out.open_array();
  for (const auto& [group, cancelled] : by_instrument) {
    const auto& [instrument, are_stops] = group;
    out.open_object()
        .field("currency", deribit::currency_of(instrument))
        .field("type", are_stops ? "trigger" : "limit")
        .field("instrument_name", instrument)
        .key("result")
        .open_array();
    for (const auto& each : cancelled)
      write_deribit_order(out, each, deribit_average(context, each));
    out.close_array().close_object();
  }
  return std::move(out.close_array()).take();
}

/// Whether the order of this cancel stays, so that nobody need wait for its end.
bool leaves_order_open(const session::order_outcome& outcome) {
  using enum refusal_reason;
  return outcome.outcome == session::outcome::refused && outcome.end != session::request_end::unknown &&
         outcome.reason != filled && outcome.reason != cancelled && outcome.reason != not_found &&
         outcome.reason != order_in_doubt && !orders::is_over(outcome.order.state);
}

/// Adds up the parts of one request. It responds once the ledger shows its orders as over, or with the refusal of a
/// part once all parts are answered.
class cancel_count {
public:
  cancel_count(const shadow_call& call, std::vector<order_view> known, bool is_detailed)
      : response_{response_to(call, {}, {})}, known_{std::move(known)}, is_detailed_{is_detailed} {}

  void expect() { ++open_; }

  /// Before the `take` of its part.
  void note(const session::order_outcome& outcome) {
    if (leaves_order_open(outcome))
      refusal_ = outcome;
  }

  void take(std::size_t cancelled, bool is_complete) {
    count_ += cancelled;
    is_complete_ = is_complete_ && is_complete;
    if (--open_ != 0)
      return;
    if (refusal_)
      return response_.respond(base::failure{deribit_error(*refusal_)});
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
  std::optional<session::order_outcome> refusal_;
};

/// The cluster's cancel-all cannot filter by label or type. It still serves the type `limit` if the key has no stop.
bool needs_single_cancels(const shadow_call& call, const order_selection& chosen) {
  if (chosen.label || chosen.type != "limit")
    return chosen.label || !chosen.type.empty();
  const auto is_stop = [](const order_view& each) { return each.terms.trigger.has_value(); };
  return std::ranges::any_of(live_orders(call, {}), is_stop) ||
         std::ranges::any_of(call.context.placements.of_key(call.key->name), is_stop, &open_placement::order);
}

/// Whether its bot may have gone on at another node while this one stood still.
bool may_be_overtaken(const shadow_call& call) {
  auto& context = call.context;
  return context.is_in_cluster() &&
         (call.socket ? call.socket->is_request_stale() : context.stalls.may_have_waited_long(context.loop.now()));
}

/// Spares what the bot has placed at another node meanwhile.
void cancel_older_orders(const shadow_call& call, const std::vector<order_view>& known) {
  auto& context = call.context;
  std::set<std::string_view> meant;
  for (const auto& each : known)
    meant.insert(each.order_id);
  for (const auto& each : context.orders_from_before_pause(call.key->name))
    if (meant.contains(each.order_id))
      context.orders.cancel(context.names.pool_of(each.connection), orders::keyed_id(each.id, each.key),
                            answer_patience, [](const session::order_outcome&) {});
  response_to(call, {}, {}).fail_unknown(stall_watch::partial_cancel_text);
}

/// Deribit's type `all` names stops, so it takes protective ones too.
void cancel_many(shadow_call& call) {
  const auto chosen = read_selection(call);
  const bool is_detailed = call.in.flag("detailed").value_or(false);
  call.in.take("freeze_quotes"); // a key has no mass quotes
  auto known = live_orders(call, chosen);
  // Rather too many than too few: all combinations in the instrument's currency.
  if (call.in.flag("include_combos").value_or(false) && !chosen.instrument.empty())
    for (auto& each : live_orders(
             call,
             {.currency = std::string{deribit::currency_of(chosen.instrument)}, .kind = "combo", .type = chosen.type}))
      if (!chosen.matches(each))
        known.push_back(std::move(each));
  if (known.empty() && call.context.names.is_unlisted(*call.key, chosen.instrument))
    call.in.fail("instrument_name", "is not listed by the exchange");
  if (call.is_faulty(true))
    return;
  if (may_be_overtaken(call))
    return cancel_older_orders(call, known);
  const auto count = std::make_shared<cancel_count>(call, known, is_detailed);
  std::set<std::string> instruments;
  const bool is_by_id = needs_single_cancels(call, chosen);
  if (!is_by_id && chosen.currency.empty() && chosen.currencies.empty() && chosen.pair.empty() &&
      chosen.kind.empty()) // also what has not reached the ledger yet
    instruments.insert(chosen.instrument);
  std::set<std::pair<std::string, std::string>> singles; // pool and ID
  const auto add = [&](const order_view& order, const std::string& pool, const std::string& keyed_id) {
    if (is_by_id)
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
          count->note(outcome);
          count->take(outcome.outcome == session::outcome::refused ? 0 : 1, true);
        },
        tells_early(call.context, pool));
  }
  for (const auto& each : instruments) {
    count->expect();
    const orders::order_filter filter{each, {}, call.key->name, chosen.type.empty()};
    call.context.orders.cancel_all({{}, {}, filter}, answer_patience, [count](const auto& report) {
      if (!report)
        count->note(report.fault());
      count->take(report ? report.value().matched : 0, report && report.value().left == 0 && report.value().is_durable);
    });
  }
  count->take(0, true);
}

constexpr std::array shadow_orders{
    shadow_method{"private/buy", method_access::order, place_order},
    shadow_method{"private/sell", method_access::order, place_order},
    shadow_method{"private/edit", method_access::order, edit_order},
    shadow_method{"private/edit_by_label", method_access::order, edit_order, 10},
    shadow_method{"private/cancel", method_access::cancel, cancel_order},
    shadow_method{"private/cancel_by_label", method_access::cancel, cancel_many, 10},
    shadow_method{"private/cancel_all", method_access::cancel, cancel_many, 20},
    shadow_method{"private/cancel_all_by_instrument", method_access::cancel, cancel_many, 20},
    shadow_method{"private/cancel_all_by_currency", method_access::cancel, cancel_many, 20},
    shadow_method{"private/cancel_all_by_currency_pair", method_access::cancel, cancel_many, 20},
    shadow_method{"private/cancel_all_by_kind_or_type", method_access::cancel, cancel_many, 20},
    shadow_method{"private/close_position", method_access::order, close_position, 20},
};

} // namespace

} // namespace deribit_orders

std::span<const shadow_method> shadow_order_methods() {
  return deribit_orders::shadow_orders;
}

} // namespace cafnode::gateway

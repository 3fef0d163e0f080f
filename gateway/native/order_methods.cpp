#include "actors/orders/instrument_table.hpp"
#include "gateway/native/native_call.hpp"
#include "gateway/native/position_notices.hpp"
#include "runtime/base/points.hpp"
#include "trading/strategy_service.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <array>

namespace cafnode::gateway {

// Orders, and the stream of what becomes of them.

namespace {

using std::chrono::milliseconds;

constexpr std::int64_t timeout_usual_ms = 5'000;
constexpr std::int64_t timeout_max_ms = 60'000;
constexpr std::size_t strategy_label_max = 64;
constexpr std::size_t order_name_max = 256; // an ID with its key, or an order_id
/// For this node to read the log as far as the last one had. A node that is cut off counts as current for 2.5 s more,
/// so one that is still current after this time has read all that the client can know.
constexpr milliseconds resume_patience{2'600};
constexpr milliseconds lease_end_patience{2'000}; // for the log to end a lease whose countdown has run out here

milliseconds read_timeout(params& in) {
  return milliseconds{in.whole("timeout_ms", 1, timeout_max_ms).value_or(timeout_usual_ms)};
}

std::optional<venues::side> read_side(params& in) {
  return in.word<venues::side>("side", {{"buy", venues::side::buy}, {"sell", venues::side::sell}});
}

std::string read_id(params& in, std::string_view name = "id") {
  auto id = in.text(name, text_kind::order_id).value_or("");
  if (const auto wrong = why_no_order_id(id); !wrong.empty())
    in.fail(name, std::string{wrong});
  return id;
}

/// What makes an order a stop, or an exit of a pair.
[[gnu::noinline]] void read_conditions(params& in, session::place_order& order) {
  using venues::price_source;
  using venues::stop_kind;
  const auto kind =
      in.word<stop_kind>("trigger", {{"stop_loss", stop_kind::stop_loss}, {"take_profit", stop_kind::take_profit}});
  const auto by = in.word<price_source>("trigger_by", {{"mark", price_source::mark}, {"last", price_source::last}});
  order.is_protective = in.flag("protective").value_or(false);
  order.partner = read_id(in, "pair_with");
  if (const auto price = in.amount("trigger_price"))
    order.trigger = {*price, kind.value_or(stop_kind::stop_loss), by.value_or(price_source::mark)};
  else if (kind || by || order.is_protective)
    in.fail("trigger_price", "is missing: trigger, trigger_by and protective are for a stop");
  if (order.trigger && in.take("price") == nullptr && in.take("type") == nullptr)
    order.kind = venues::order_kind::market;
  if (order.is_protective && order.after_loss.value_or(orders::after_loss::restore) != orders::after_loss::restore)
    in.fail("after_loss", "is not restore, and a protective stop is always restored");
  if (!order.is_protective && order.partner.empty())
    return;
  order.reduce_only = in.flag("reduce_only").value_or(true);
  if (!order.reduce_only)
    in.fail("reduce_only", "is false, and a protective stop or an exit of a pair is always reduce-only");
}

/// After the request's other parameters.
session::place_order read_order(params& in) {
  using venues::order_kind;
  using venues::time_in_force;
  session::place_order order;
  in.require({"instrument", "side", "amount"});
  order.id = read_id(in);
  order.instrument = in.text("instrument", text_kind::instrument).value_or("");
  order.side = read_side(in).value_or(order.side);
  order.kind =
      in.word<order_kind>("type", {{"limit", order_kind::limit}, {"market", order_kind::market}}).value_or(order.kind);
  const auto* amount = in.take("amount");
  order.follows_position = amount != nullptr && amount->text == "position";
  order.amount = order.follows_position ? numeric{} : in.amount("amount").value_or(numeric{});
  order.tif = in.word<time_in_force>("tif", {{"good_til_cancelled", time_in_force::good_til_cancelled},
                                             {"good_til_day", time_in_force::good_til_day},
                                             {"fill_or_kill", time_in_force::fill_or_kill},
                                             {"immediate_or_cancel", time_in_force::immediate_or_cancel},
                                             {"gtc", time_in_force::good_til_cancelled},
                                             {"day", time_in_force::good_til_day},
                                             {"fok", time_in_force::fill_or_kill},
                                             {"ioc", time_in_force::immediate_or_cancel}})
                  .value_or(order.tif);
  order.post_only = in.flag("post_only").value_or(false);
  order.reduce_only = in.flag("reduce_only").value_or(false);
  order.after_loss = in.word<orders::after_loss>("after_loss", {{"restore", orders::after_loss::restore},
                                                                {"leave", orders::after_loss::leave},
                                                                {"cancel", orders::after_loss::cancel}});
  if (const auto is_first = in.flag("first"))
    order.id_use = *is_first ? session::id_use::first : session::id_use::repeat;
  order.origin.label = in.any_text("label", strategy_label_max).value_or("");
  const auto price = in.number("price");
  order.price = price.value_or(numeric{});
  if (in.may_have_unread())
    read_conditions(in, order);
  if (order.follows_position && !order.is_protective)
    in.fail("amount", "is position, which only a protective stop can have");
  if (price.has_value() != (order.kind == order_kind::limit))
    in.fail("price",
            price ? "is given, and a market order has none" : "is missing; a market order has the type market");
  if (order.post_only && order.kind == order_kind::market)
    in.fail("post_only", "is set, and a market order trades at once");
  return order;
}

/// What to add to a refusal in the pool `asked`: the key's other pools that list the instrument or, without an
/// instrument, that have the order. Empty: there are none.
std::string pool_hint(gateway_context& context, const std::string& asked, const std::string& keyed_id,
                      const std::string& instrument = {}) {
  const auto rules = context.rules();
  const auto* key = rules->find_key(std::string_view{keyed_id}.substr(keyed_id.rfind(orders::key_sign) + 1));
  if (key == nullptr)
    return {};
  const auto has_it = [&](const trading_pool& pool) {
    if (instrument.empty())
      return context.names.find_order(pool.name, keyed_id).has_value();
    const auto table = context.names.instruments(pool.exchange->name);
    return table && table->find(instrument) != nullptr;
  };
  std::vector<std::string> right;
  for (const auto& each : context.names.pools_of(*key))
    if (has_it(each))
      right.push_back(each.name);
  if (right.empty() || std::ranges::count(right, asked) != 0)
    return {};
  return fmt::format("; the request went to the pool {}, and the {} is in {}: pass that as `pool`", asked,
                     instrument.empty() ? "order" : "instrument", fmt::join(right, " or "));
}

rpc_error error_with_hint(gateway_context& context, const session::order_outcome& outcome, const std::string& pool,
                          const std::string& keyed_id, const std::string& instrument) {
  auto error = native_error(outcome);
  if (outcome.reason == (instrument.empty() ? refusal_reason::not_found : refusal_reason::unknown_instrument))
    error.message += pool_hint(context, pool, keyed_id, instrument);
  return error;
}

/// The order as it is after the request.
rpc_reply reply_to(gateway_context& context, const open_order_request& asked, const session::order_outcome& outcome) {
  auto order = outcome.view                                   ? std::optional{*outcome.view}
               : outcome.outcome == session::outcome::refused ? std::nullopt
                                                              : context.names.find_order(asked.pool, asked.keyed_id);
  const bool is_taken =
      asked.is_cancel && order && (order->is_cancelling || order->status > orders::order_status::filled);
  if (outcome.outcome != session::outcome::done && !is_taken)
    return base::failure{error_with_hint(context, outcome, asked.pool, asked.keyed_id, asked.instrument)};
  constexpr std::size_t usual_bytes = 640;
  json_writer out;
  out.reserve(usual_bytes);
  out.open_object().key("order");
  if (order) {
    overlay(*order, outcome.order);
    write_order(out, *order, asked.pool);
    write_version(out, *order);
  } else {
    out.null();
  }
  return finished(out);
}

/// Takes the response over from `call`. `instrument` is that of a new order.
on_outcome answering(native_call& call, const std::string& pool, const std::string& keyed_id,
                     const std::string& instrument = {}, bool is_cancel = false) {
  auto& context = call.context();
  auto& slot = context.open_requests.take();
  slot.respond = std::move(call.respond);
  slot.pool = pool;
  slot.keyed_id = keyed_id;
  slot.instrument = instrument;
  slot.is_cancel = is_cancel;
  return [&context, &slot](const session::order_outcome& outcome) {
    const auto respond = std::move(slot.respond);
    respond(reply_to(context, slot, outcome));
    context.open_requests.give_back(slot);
  };
}

/// Only the log ends a lease. Until it has, a renewal can still save the lease with all its orders.
void refuse_late_request(const native_call& call, milliseconds timeout) {
  auto& context = call.context();
  const auto has_ended = [&context, lease = call.state->lease] {
    return !context.rules()->leases().contains(lease) || CAFNODE_MUTANT(lease_end_told_early);
  };
  context.waits.add(
      wait_table::rules, has_ended, context.loop.now() + std::min(timeout, lease_end_patience),
      [respond = call.respond](bool is_over) {
        respond(base::failure{
            is_over
                ? native_refusal(refusal_reason::lease_ended, "the lease has ended, and its orders are being "
                                                              "cancelled: nothing was sent; lease.renew starts another")
                : native_refusal(refusal_reason::expired, "the request came after the lease had run out at this node: "
                                                          "nothing was sent, and earlier orders may still rest")});
      });
}

/// False: the call is refused.
bool is_fresh(const native_call& call) {
  const bool is_stale = call.socket->is_request_stale();
  if (is_stale)
    call.refuse(refusal_reason::expired, stall_watch::refusal_text);
  return !is_stale;
}

/// Whatever a strategy asks for shows that its loop runs. False: it has no lease here.
bool renews_lease(const native_call& call) {
  auto& state = *call.state;
  if (call.socket->is_standby() && state.lease_timeout != milliseconds{0})
    return (state.lease =
                call.context().inputs.strategies->join(call.key().name, state.session, state.lease_timeout)) != 0;
  // While a lease that has run out here is asked for again, the log may have ended it without this node knowing.
  const bool is_held = state.lease != 0 && !call.context().orders.is_asking_for(call.key().name, state.session);
  return state.lease_timeout == milliseconds{0} ||
         (is_held && call.context().inputs.strategies->renew(call.key().name, state.session) == state.lease);
}

void refuse_without_lease(const native_call& call, milliseconds timeout) {
  if (!call.context().inputs.strategies->is_current())
    call.refuse(
        refusal_reason::not_master,
        "this node is not in touch with the cluster's log: nothing was sent, and earlier orders may still rest");
  else if (!call.state->has_had_lease)
    call.refuse(refusal_reason::not_master, "this node could not hold the lease at the login: nothing was sent, and "
                                            "earlier orders may still rest; lease.renew holds it");
  else
    refuse_late_request(call, timeout);
}

/// As the log has it, or else as the pool's home has told an early client of it, or as its successor has found it.
std::optional<orders::order_view> order_in(const native_call& call, const std::string& pool,
                                           const std::string& keyed_id) {
  const auto& names = call.context().names;
  auto order = names.find_order(pool, keyed_id);
  if (!order && call.state->is_early)
    order = names.find_unlogged(pool, keyed_id);
  return order ? order : names.find_unnamed(pool, keyed_id);
}

/// The pool that has the key's order of this ID, unless one is named.
std::optional<trading_pool> pool_with(const native_call& call, const std::optional<std::string>& named,
                                      const std::string& keyed_id) {
  auto usual = call.pool(named);
  auto& names = call.context().names;
  if (!usual || named || call.key().pools.size() == 1 || order_in(call, usual->name, keyed_id))
    return usual;
  for (auto& each : names.pools_of(call.key()))
    if (order_in(call, each.name, keyed_id))
      return std::move(each);
  return usual;
}

/// A protective stop needs no lease. It needs the log, and a client that hears `not_master` goes to another node.
bool goes_without_lease(const native_call& call, bool is_protective) {
  return is_protective && call.context().inputs.strategies->is_current();
}

/// The first amount of a stop that follows its position. Zero or less: it would close nothing.
numeric first_amount(const native_call& call, const std::string& pool, const session::place_order& order) {
  const auto stream = call.context().stream();
  const auto size = stream ? stream->position_of(call.key().name, pool, order.instrument) : numeric{};
  const auto amount = order.side == venues::side::sell ? size : -size;
  const auto known = amount > numeric{} ? std::nullopt : order_in(call, pool, order.id); // it is repeated
  return known ? known->terms.amount : amount;
}

void send_order(native_call& call, const std::string& pool, session::place_order order, milliseconds timeout,
                bool may_repeat) {
  if (!renews_lease(call) && !goes_without_lease(call, order.is_protective))
    return refuse_without_lease(call, timeout);
  if (!order.reduce_only && !is_fresh(call))
    return;
  order.is_early = call.state->is_early && !call.socket->is_standby(); // only the log knows that the lease goes on
  order.id_use = may_repeat ? order.id_use : session::id_use::first;
  if (order.reduce_only && may_repeat && call.socket->may_be_left()) // another node may have sent it by now
    order.id_use = session::id_use::repeat;
  order.origin.key = call.key().name;
  order.origin.holder = call.state->holder();
  order.origin.lease = order.is_protective || CAFNODE_MUTANT(order_without_lease) ? 0 : call.state->lease;
  auto done = answering(call, pool, order.id, order.instrument);
  call.context().orders.place(pool, std::move(order), timeout, std::move(done));
}

/// A client with early events hears of its first fill before the log does, and may ask for the stop at once.
[[gnu::noinline]] void send_sized_to_position(native_call& call, const std::string& pool, session::place_order order,
                                              milliseconds timeout, bool may_repeat) {
  constexpr milliseconds fill_patience{2000};
  auto& context = call.context();
  auto send = [call, pool, order, timeout, may_repeat, holder = call.state->holder()](bool) mutable {
    if (!call.socket->key() || call.state->holder() != holder)
      return call.refuse(refusal_reason::not_permitted, "the login has ended: nothing was sent");
    order.amount = first_amount(call, pool, order);
    if (order.amount > numeric{})
      return send_order(call, pool, std::move(order), timeout, may_repeat);
    const auto size = order.side == venues::side::sell ? order.amount : -order.amount;
    call.refuse(refusal_reason::not_reducing,
                fmt::format("the key holds {} {} in {}, which this stop would not close: place it after the first fill",
                            size.to_string(), order.instrument, pool));
  };
  const auto is_decided = [call, pool, order] {
    return !call.state->is_early || !call.socket->key() || first_amount(call, pool, order) > numeric{};
  };
  context.waits.add(wait_table::next_tick, is_decided, context.loop.now() + std::min(timeout, fill_patience), send);
}

void place(native_call& call) {
  const auto named = call.in.text("pool", text_kind::connection);
  const auto timeout = read_timeout(call.in);
  auto order = read_order(call.in);
  if (call.is_faulty())
    return;
  auto& entry = call.context().orders;
  const bool may_repeat = !order.id.empty();
  if (!may_repeat)
    order.id = entry.new_id();
  order.id = orders::keyed_id(order.id, call.key().name);
  const bool is_paired = !order.partner.empty();
  if (is_paired)
    order.partner = orders::keyed_id(order.partner, call.key().name);
  const auto pool =
      may_repeat || is_paired ? pool_with(call, named, is_paired ? order.partner : order.id) : call.pool(named);
  if (pool)
    (order.follows_position ? send_sized_to_position : send_order)(call, pool->name, std::move(order), timeout,
                                                                   may_repeat);
}

void edit(native_call& call) {
  call.in.require({"id"});
  session::edit_order change{orders::keyed_id(read_id(call.in), call.key().name), call.in.amount("amount"),
                             call.in.number("price")};
  change.holder = call.state->holder();
  change.is_early = call.state->is_early && !call.socket->is_standby();
  const auto named = call.in.text("pool", text_kind::connection);
  const auto timeout = read_timeout(call.in);
  if (call.in.may_have_unread())
    change.trigger_price = call.in.amount("trigger_price");
  if (!change.amount && !change.price && !change.trigger_price)
    call.in.fail("price", "or amount has to be given, or a stop's trigger_price");
  const auto pool = call.is_faulty() ? std::nullopt : pool_with(call, named, change.name);
  if (!pool)
    return;
  if (!renews_lease(call))
    if (const auto order = order_in(call, pool->name, change.name);
        !goes_without_lease(call, order && order->terms.is_protective))
      return refuse_without_lease(call, timeout);
  if (is_fresh(call))
    call.context().orders.edit(pool->name, change, timeout, answering(call, pool->name, change.name));
}

void cancel(native_call& call) {
  call.in.require({"id"});
  const auto id = orders::keyed_id(read_id(call.in), call.key().name);
  const auto named = call.in.text("pool", text_kind::connection);
  const auto timeout = read_timeout(call.in);
  if (const auto pool = call.is_faulty() ? std::nullopt : pool_with(call, named, id))
    call.context().orders.cancel(pool->name, id, timeout, answering(call, pool->name, id, {}, true),
                                 call.state->is_early, call.state->holder());
}

/// Its client may have gone on at another node, and a cancel of all orders would take what it has placed there. A
/// client that still waits repeats a request whose outcome is unknown.
void cancel_older_orders(const native_call& call, const trading::cancel_all_request& wanted, milliseconds timeout) {
  auto& context = call.context();
  for (const auto& each : context.orders_from_before_pause(call.key().name)) {
    orders::intent like;
    like.asked = each.terms;
    like.origin.key = each.key;
    if (const auto pool = context.names.pool_of(each.connection);
        wanted.filter.matches(like) && (wanted.connection.empty() || wanted.connection == pool))
      context.orders.cancel(
          pool, orders::keyed_id(each.id, each.key), timeout, [](const session::order_outcome&) {}, false,
          wanted.filter.holder);
  }
  auto partial = session::refusal_of(refusal_reason::expired, stall_watch::partial_cancel_text);
  partial.outcome = session::outcome::in_doubt;
  call.respond(base::failure{native_error(partial)});
}

/// A holder's protective stops are cancelled one by one, since only the log may decide on those.
void cancel_with_stops(const native_call& call, trading::cancel_all_request wanted, milliseconds timeout,
                       trading::on_cancelled done) {
  struct tally {
    trading::cancel_all_result result = trading::cancel_all_report{};
    std::size_t open = 1;
    std::size_t stops = 0;
    std::size_t stops_left = 0;
  };

  auto& context = call.context();
  const auto stream = context.stream();
  const auto counts = std::make_shared<tally>();
  const auto count_answer = [counts, done = std::move(done)] {
    if (--counts->open != 0)
      return;
    if (counts->result) {
      counts->result.value().matched += counts->stops;
      counts->result.value().left += counts->stops_left;
    }
    done(counts->result);
  };
  for (const auto& order : stream ? stream->snapshot(wanted.filter.key).orders : std::vector<orders::order_view>{}) {
    orders::intent like;
    like.asked = order.terms;
    like.origin.key = order.key;
    const auto pool = context.names.pool_of(order.connection);
    if (!order.terms.is_protective || !wanted.filter.matches(like) ||
        (!wanted.connection.empty() && wanted.connection != pool))
      continue;
    ++counts->open;
    ++counts->stops;
    const auto count_stop = [counts, count_answer](const session::order_outcome& said) {
      counts->stops_left += said.is_done() || said.reason == refusal_reason::filled ? 0 : 1;
      count_answer();
    };
    context.orders.cancel(pool, orders::keyed_id(order.id, order.key), timeout, count_stop, false,
                          wanted.filter.holder);
  }
  wanted.filter.with_protective = false;
  context.orders.cancel_all(std::move(wanted), timeout, [counts, count_answer](const auto& result) {
    counts->result = result;
    count_answer();
  });
}

void cancel_all(native_call& call) {
  trading::cancel_all_request wanted;
  wanted.filter = {call.in.text("instrument", text_kind::instrument).value_or(""), read_side(call.in), call.key().name};
  wanted.filter.with_protective = call.in.flag("protective").value_or(false);
  wanted.filter.holder = call.state->holder();
  const auto named = call.in.text("pool", text_kind::connection);
  const auto timeout = read_timeout(call.in);
  if (call.is_faulty() || (named && !call.pool(named)))
    return;
  wanted.connection = named.value_or(""); // the name of a pool stands for its connections
  if (call.context().is_in_cluster() &&
      (call.socket->is_request_stale() || (!call.socket->is_open() && call.socket->may_be_left())))
    return cancel_older_orders(call, wanted, timeout);
  const auto unlisted =
      call.context().names.is_unlisted(call.key(), wanted.filter.instrument) ? wanted.filter.instrument : "";
  const auto answer = [respond = call.respond, unlisted](const trading::cancel_all_result& report) {
    if (!report)
      return respond(base::failure{native_error(report.fault())});
    if (report.value().matched == 0 && !unlisted.empty())
      return respond(base::failure{native_refusal(refusal_reason::unknown_instrument,
                                                  "nothing was cancelled: the exchange does not list " + unlisted)});
    json_writer out;
    out.open_object().field("matched", report.value().matched).field("left", report.value().left);
    respond(finished(out.field("durable", report.value().is_durable)));
  };
  if (wanted.filter.holder != 0 && wanted.filter.with_protective)
    return cancel_with_stops(call, std::move(wanted), timeout, answer);
  call.context().orders.cancel_all(std::move(wanted), timeout, answer);
}

void respond_with_order(const native_call& call, const orders::order_view& order, std::string_view pool) {
  json_writer out;
  write_order(out.open_object().key("order"), order, pool);
  call.respond(finished(out));
}

/// For a read-only key, which has no orders of its own.
void get_order_of_pools(native_call& call) {
  const auto name = call.in.any_text("id", order_name_max).value_or("");
  const auto named = call.in.text("pool", text_kind::connection);
  if (call.is_faulty() || (named && !call.pool(named)))
    return;
  auto& names = call.context().names;
  for (const auto& each : names.pools_of(call.key()))
    if (const auto order = !named || *named == each.name ? names.find_by_any_name(each.name, name) : std::nullopt)
      return respond_with_order(call, *order, each.name);
  call.refuse(refusal_reason::not_found,
              fmt::format("there is no order {} in {}; a read-only key names an order by ID@KEY or by its order_id",
                          name, named ? "the pool " + *named : "this key's pools"));
}

void get_order(native_call& call) {
  call.in.require({"id"});
  if (!call.key().may_trade)
    return get_order_of_pools(call);
  const auto id = read_id(call.in);
  const auto named = call.in.text("pool", text_kind::connection);
  const auto keyed = orders::keyed_id(id, call.key().name);
  const auto pool = call.is_faulty() ? std::nullopt : pool_with(call, named, keyed);
  if (!pool)
    return;
  const auto order = order_in(call, pool->name, keyed);
  for (const auto& each : order ? std::vector<trading_pool>{} : call.context().names.pools_of(call.key()))
    if ((!named || *named == each.name) && call.context().names.is_being_swept(each.name, call.key().name))
      return call.refuse(refusal_reason::order_in_doubt,
                         fmt::format("{} is looking for the orders of its lost home, and {} may be one: ask again in a "
                                     "few seconds",
                                     each.name, id));
  if (!order)
    return call.refuse(refusal_reason::not_found, fmt::format("the key {} has no order {}{}", call.key().name, id,
                                                              pool_hint(call.context(), pool->name, keyed)));
  respond_with_order(call, *order, pool->name);
}

/// Null: the call is answered.
std::shared_ptr<orders::order_stream> stream_for(const native_call& call) {
  auto stream = call.is_faulty() ? nullptr : call.context().stream();
  if (!stream && !call.in.finish())
    call.refuse(refusal_reason::not_master, "this node has not caught up with the cluster's log");
  return stream;
}

std::string early_notification(gateway_context& context, const orders::order_event& event) {
  const auto pool = context.names.pool_of(event.order.connection);
  auto out = begin_notification(event.fill ? "early_fill" : "early_order");
  out.open_object();
  if (event.fill && CAFNODE_MUTANT(home_numbers_fills))
    out.field("seq", context.stream()->last(orders::stream_scope{event.order.key}) + 1);
  write_version(out, event.order);
  write_order(out.key("order"), event.order, pool);
  if (event.fill)
    write_early_fill(out.key("fill"), event, pool, context.names.exchange_of(pool));
  return std::move(out.close_object().close_object()).take();
}

void write_logged_fill(json_writer& out, gateway_context& context, const orders::order_event& event) {
  const auto pool = context.names.pool_of(event.order.connection);
  write_fill(out, event, pool, context.names.exchange_of(pool), position_after(context, event));
}

void follow(client_socket& socket, const native_state& state, std::uint64_t stream, std::uint64_t after,
            side_notices notices) {
  socket.follow_orders(
      "#orders", stream, after,
      [&context = socket.context(), may_trade = socket.key()->may_trade, is_early = state.is_early,
       seq = after](const orders::order_event& event) mutable {
        if (is_early && event.number == 0)
          return early_notification(context, event);
        seq = may_trade ? event.number : seq + 1;
        auto out = begin_notification(event.fill ? "fill" : "order");
        out.open_object().field("seq", seq);
        if (is_early)
          write_version(out, event.order);
        write_order(out.key("order"), event.order, context.names.pool_of(event.order.connection));
        if (event.fill)
          write_logged_fill(out.key("fill"), context, event);
        return std::move(out.close_object().close_object()).take();
      },
      std::move(notices), state.is_early);
}

struct resume_point {
  std::uint64_t stream = 0;
  std::uint64_t after = 0;
};

/// `from` is none for a snapshot. A node that has caught up by a checkpoint meanwhile may have another stream.
void begin_stream(client_socket& socket, const native_state& state, std::optional<resume_point> from,
                  const rpc_responder& respond) {
  auto& context = socket.context();
  const auto stream = context.stream();
  const auto scope = scope_of(*socket.key());
  const bool resumes = from && stream->id(scope) == from->stream && stream->after(scope, from->after, 0);
  // Before the snapshot, so that no change falls between.
  auto notices = position_notices(socket, resumes);
  const auto snapshot = resumes ? orders::stream_snapshot{from->stream, from->after, {}, {}} : stream->snapshot(scope);
  json_writer out;
  out.open_object()
      .field("stream", std::to_string(snapshot.stream))
      .field("seq", snapshot.number)
      .field("resumed", resumes);
  if (!resumes) {
    out.key("orders").open_array();
    for (const auto& each : snapshot.orders)
      write_order(out, each, context.names.pool_of(each.connection));
    write_positions(out.close_array(), snapshot.positions, *context.rules());
  }
  respond(finished(out));
  auto first = snapshot.number;
  if (resumes && CAFNODE_MUTANT(resume_skips_missed))
    first = stream->last(scope);
  if (resumes && first != 0 && CAFNODE_MUTANT(resume_repeats_last))
    --first;
  follow(socket, state, snapshot.stream, first, std::move(notices));
}

void subscribe_orders(native_call& call) {
  constexpr std::size_t digits_max = 20;
  const auto name = call.in.any_text("stream", digits_max);
  const auto after = call.in.whole("after", 0, INT64_MAX);
  if (name.has_value() != after.has_value())
    call.in.fail(name ? "after" : "stream", "is missing: a stream is resumed by its name and a number");
  const auto stream = stream_for(call);
  if (!stream)
    return;
  auto& context = call.context();
  const auto scope = scope_of(call.key());
  const auto id = stream->id(scope);
  if (!after || *name != std::to_string(id))
    return begin_stream(*call.socket, *call.state, std::nullopt, call.respond);
  const auto number = static_cast<std::uint64_t>(*after);
  const auto has_read = [&context, scope, number] { return context.stream()->last(scope) >= number; };
  const auto resume = [socket = call.socket, state = call.state, id, number, respond = call.respond](bool is_read) {
    if (!is_read && !socket->context().inputs.strategies->is_current()) // its snapshot would take the client back
      return respond(base::failure{native_refusal(refusal_reason::not_master,
                                                  "this node has not read the cluster's log that far: go to another")});
    begin_stream(*socket, *state, resume_point{id, number}, respond);
  };
  context.waits.add(orders::keyed_id({}, call.key().name), has_read, context.loop.now() + resume_patience, resume);
}

void list_fills(native_call& call) {
  const auto stream = stream_for(call);
  if (!stream)
    return;
  json_writer out;
  out.open_object().key("fills").open_array();
  for (const auto& each : stream->fills(scope_of(call.key())))
    write_logged_fill(out, call.context(), *each);
  call.respond(finished(out.close_array()));
}

void list_positions(native_call& call) {
  const auto stream = stream_for(call);
  if (!stream)
    return;
  json_writer out;
  const auto scope = scope_of(call.key());
  write_positions(out.open_object(), stream->snapshot(scope).positions, *call.context().rules());
  call.respond(finished(out));
}

constexpr std::array methods_of_orders{
    native_method{"order.place", method_access::order, place},
    native_method{"order.edit", method_access::order, edit},
    native_method{"order.cancel", method_access::cancel, cancel, 1, true},
    native_method{"order.cancel_all", method_access::cancel, cancel_all, 20, true},
    native_method{"order.get", method_access::key, get_order},
    native_method{"orders.subscribe", method_access::key, subscribe_orders, 200},
    native_method{"fills", method_access::key, list_fills, 200},
    native_method{"positions", method_access::key, list_positions, 20},
};

} // namespace

std::span<const native_method> order_methods() {
  return methods_of_orders;
}

} // namespace cafnode::gateway

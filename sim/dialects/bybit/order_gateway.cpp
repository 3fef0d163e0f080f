#include "sim/dialects/bybit/order_gateway.hpp"

#include "sim/dialects/bybit/encode_account.hpp"
#include "sim/dialects/bybit/engine_terms.hpp"
#include "sim/dialects/bybit/order_params.hpp"
#include "sim/dialects/bybit/private_streams.hpp"

#include <fmt/format.h>

namespace cafnode::sim::bybit {

namespace {

std::string_view audit_op(std::string_view method) {
  if (method == "order.create" || method == "order.amend")
    return method == "order.create" ? "place" : "edit";
  return method == "order.cancel" ? "cancel" : "cancel_all";
}

status check_value(const symbol_row& on, numeric qty, numeric price) {
  if ((on.group == category::inverse ? qty : multiply(qty, price)) >= on.value_min)
    return {};
  return {on.group == category::spot ? 170140 : 110094,
          "Order does not meet minimum order value " + on.value_min.to_string() + on.quote};
}

status status_on(const symbol_row& on, refusal why) {
  why.is_spot = on.group == category::spot;
  return status_of(why);
}

/// The orders of a batch, each with the category of the whole. Empty: there are none, or too many.
std::vector<params> rows_of_batch(const params& given) {
  const auto group = given.logged("category");
  const auto* list = given.find("request");
  std::vector<params> rows;
  if (list == nullptr || !list->is_array() || list->get_array().size() > (group == "spot" ? 10U : 20U))
    return rows;
  for (const auto& each : list->get_array()) {
    if (!each.is_object())
      return {};
    auto row = each.get_object();
    row["category"] = group;
    rows.emplace_back(std::move(row));
  }
  return rows;
}

bool would_trade(const listing& at, const order& open, numeric price) {
  return at.book.first_against(open.direction, price) != nullptr;
}

} // namespace

order_gateway::order_gateway(host_services& host, backend& exchange, access_control& access)
    : host_{host},
      exchange_{exchange},
      access_{access},
      options_{settings_of(host)},
      pipeline_{host, options_.engine_delay_ms, [this] { publish_private(host_, exchange_); }} {}

void order_gateway::serve(client& from, order_call call) {
  if (call.tag.method == "order.cancel-batch")
    return serve_batch(from, call);
  const std::string label = call.given.logged("orderLinkId");
  note_order_request(host_, call.tag,
                     {audit_op(call.tag.method), call.given.logged("symbol"), label, call.given.logged("orderId"),
                      call.timestamp_ms + call.window_ms});
  admission admitted{access_.check_window(call.timestamp_ms, call.window_ms)};
  if (admitted.outcome.failed())
    note_expired(host_, call.tag, label);
  else
    admitted = access_.admit(from, call.tag, call.given.logged("category") == "spot");
  if (admitted.outcome.failed())
    return call.answer(from, admitted, "{}");
  decision decided = decide(call);
  admitted.outcome = decided.outcome;
  if (!admitted.outcome.failed())
    return pass_on(call, admitted, std::move(decided));
  deliver_reply(host_, call.tag, [answer = call.answer, admitted](client& to) { answer(to, admitted, "{}"); });
}

/// Batches have a limit of their own, which counts orders. Each order has its result, and the whole succeeds anyway.
void order_gateway::serve_batch(client& from, const order_call& call) {
  auto rows = rows_of_batch(call.given);
  if (rows.empty())
    return call.answer(from, {{10001, "params error: request must hold 1 to 20 orders, on spot 1 to 10"}}, "{}");
  for (const params& row : rows)
    note_order_request(host_, call.tag,
                       {"cancel", row.logged("symbol"), row.logged("orderLinkId"), row.logged("orderId"),
                        call.timestamp_ms + call.window_ms});
  admission whole{access_.check_window(call.timestamp_ms, call.window_ms)};
  if (whole.outcome.failed()) {
    note_expired(host_, call.tag, {});
    return call.answer(from, whole, "{}");
  }
  const std::string group = call.given.logged("category");
  std::string named;
  std::string results;
  std::vector<std::function<void()>> work;
  for (params& row : rows) {
    const admission admitted = access_.admit(from, call.tag, group == "spot");
    if (named.empty() && admitted.outcome.failed())
      return call.answer(from, admitted, "{}");
    whole.limit = admitted.limit;
    order_call one{call.tag, std::move(row), call.timestamp_ms, call.window_ms, {}};
    decision decided = admitted.outcome.failed() ? decision{admitted.outcome} : decide(one);
    add_row(named, fmt::format(R"({{"category":{},"symbol":{},"orderId":{},"orderLinkId":{}}})", quote(group),
                               quote(one.given.logged("symbol")), quote(one.given.logged("orderId")),
                               quote(one.given.logged("orderLinkId"))));
    add_row(results, fmt::format(R"({{"code":{},"msg":{}}})", decided.outcome.code, quote(decided.outcome.message)));
    if (decided.execute)
      work.push_back(std::move(decided.execute));
  }
  whole.extension = R"({"list":[)" + results + "]}";
  pass_on(call, whole, {{}, R"({"list":[)" + named + "]}", [work = std::move(work)] {
                          for (const auto& each : work)
                            each();
                        }});
}

order_gateway::decision order_gateway::decide(order_call& call) {
  if (call.tag.method == "order.create")
    return create(call);
  if (call.tag.method == "order.cancel-all")
    return cancel_all(call);
  const auto named = find_target(call);
  if (!named)
    return {named.fault()};
  decision decided = call.tag.method == "order.amend" ? amend(call, named.value()) : cancel(call, named.value());
  if (decided.outcome.failed())
    return decided;
  decided.result = encode_order_ids(named.value().row.id, named.value().row.label);
  decided.execute = pipeline::behind(named.value().under_way, std::move(decided.execute));
  return decided;
}

void order_gateway::pass_on(const order_call& call, const admission& admitted, decision decided) {
  const auto answer_with = [this, &call](const admission& outcome, const std::string& result) {
    return [this, tag = call.tag, answer = call.answer, outcome, result] {
      deliver_reply(host_, tag, [answer, outcome, result](client& to) { answer(to, outcome, result); });
    };
  };
  admission unknown{{10000, "Server Timeout"}, admitted.limit};
  const auto* fault = host_.faults.look(fault_type::unknown_outcome, call.tag.connection, call.tag.account);
  if (fault != nullptr && fault->number("code", host_.chance.chance(1, 2) ? 10000 : 10016) == 10016)
    unknown.outcome = {10016, "Internal server error"};
  pipeline_.pass_on(call.tag, {std::move(decided.execute), answer_with(admitted, decided.result),
                               answer_with(unknown, "{}"), std::move(decided.fail_late)});
}

order_gateway::decision order_gateway::create(order_call& call) {
  const symbol_row* on = read_symbol(call.given, exchange_);
  if (on == nullptr)
    return {call.given.mistake()};
  listing& at = exchange_.listing_of(*on);
  order_row row = read_new_order(call.given, *on, at.mark);
  if (call.given.mistake().failed())
    return {call.given.mistake()};
  if (on->group == category::spot)
    row.position_idx = 0;
  order_request asked = request_of(row, at);
  asked.account = call.tag.account;
  asked.connection = socket_of(call.tag);
  if (status refused = check_new(asked, row); refused.failed())
    return {std::move(refused)};
  if (options_.engine_checks_window)
    asked.valid_until_ms = call.timestamp_ms + call.window_ms;
  asked.id = row.id = exchange_.core().reserve_order_id(at);
  return {{},
          encode_order_ids(row.id, row.label),
          pipeline_.enter(asked.account, row, [this, asked](const order_row& taken) { arrive(asked, taken); })};
}

status order_gateway::check_new(const order_request& asked, const order_row& row) {
  const symbol_row& on = *row.on;
  const account_records& records = exchange_.state_of(asked.account).records;
  const int idx = row.position_idx;
  if (exchange_.is_hedged(asked.account, on) ? idx != 1 && idx != 2 : idx != 0)
    return {10001, "position idx not match position mode"};
  const std::int64_t stops = exchange_.core().orders().stop_count(asked.account, on.number);
  std::int64_t open = row.is_stop() ? stops : records.open_count(on) - stops; // of its own kind
  bool is_used = is_label_used(asked.account, row.label);
  for (const auto& each : pipeline_.under_way(asked.account)) {
    open += each->row.on == &on && each->row.is_stop() == row.is_stop() ? 1 : 0;
    is_used = is_used || (!row.label.empty() && each->row.label == row.label);
  }
  if (is_used && options_.gateway_checks_label)
    return exchange_.refuse(asked, {refusal_kind::duplicate_label});
  if (row.is_stop() && open >= options_.stops_max)
    return exchange_.refuse(asked, {refusal_kind::too_many_stops});
  if (!row.is_stop() && open >= options_.open_orders_max)
    return exchange_.refuse(asked, {refusal_kind::too_many_orders, whole(options_.open_orders_max)});
  const bool closes_side = idx != 0 && (idx == 2) == row.is_buy;
  if (closes_side && absolute(records.position(on, idx, base::time_point::max()).size) < row.qty)
    return exchange_.refuse(asked, {refusal_kind::nothing_to_reduce});
  if (const auto why = exchange_.core().check(asked, host_.now()))
    return exchange_.refuse(asked, *why);
  if (const auto floor = scale(asked.at->mark, options_.bid_floor_percent, 100);
      row.is_buy && !row.is_market && row.price < floor)
    return exchange_.refuse(asked, {refusal_kind::price_too_low, floor});
  status low = row.reduce_only ? status{} : check_value(on, row.qty, row.is_market ? asked.at->mark : row.price);
  if (low.failed())
    note_rejected(host_, asked, low);
  return low;
}

void order_gateway::arrive(const order_request& asked, const order_row& row) {
  if (is_label_used(asked.account, asked.label)) {
    exchange_.refuse(asked, {refusal_kind::duplicate_label});
    exchange_.reject(asked.account, row, "EC_DuplicatedClOrdID");
  } else {
    exchange_.place(asked, row);
  }
}

bool order_gateway::is_label_used(const std::string& account, const std::string& label) {
  const account_state& state = exchange_.state_of(account);
  const order_record* known = state.records.with_label(label);
  if (known == nullptr || known->row.latest().is_open())
    return known != nullptr;
  const base::time_point closed = known->row.changed_at();
  return closed > state.labels_freed &&
         host_.now().steady - closed < std::chrono::milliseconds{options_.label_memory_ms};
}

base::result<order_gateway::target, status> order_gateway::find_target(order_call& call) {
  const symbol_row* on = read_symbol(call.given, exchange_);
  const std::string_view id = call.given.text("orderId");
  const std::string_view label = call.given.text("orderLinkId");
  if (id.empty() && label.empty())
    call.given.refuse("orderId or orderLinkId is required");
  if (call.given.mistake().failed())
    return base::failure{call.given.mistake()};
  const account_records& records = exchange_.state_of(call.tag.account).records;
  const order_record* known = id.empty() ? records.with_label(label) : records.with_id(*on, id);
  if (known != nullptr && known->row.latest().is_open() && known->row.latest().on == on)
    return target{known->row.latest()};
  if (options_.cancel_follows_orders)
    for (const auto& each : pipeline_.under_way(call.tag.account))
      if (each->row.on == on && (id.empty() ? each->row.label == label : each->row.id == id)) {
        if (each->followers.size() >= pipeline::followers_max)
          return base::failure{status{110079, "The order is processing and can not be operated"}};
        return target{each->row, each};
      }
  return base::failure{status_on(*on, {refusal_kind::order_closed})};
}

order_gateway::decision order_gateway::amend(order_call& call, const target& named) {
  const order_row& row = named.row;
  edit_request asked;
  asked.amount = call.given.number("qty");
  asked.price = call.given.number("price");
  asked.trigger_price = call.given.number("triggerPrice");
  asked.trigger = read_trigger_by(call.given);
  if (call.given.mistake().failed())
    return {call.given.mistake()};
  if (asked.price && row.is_buy && row.on->group != category::spot && options_.edit_band_percent != 0) {
    const auto edge =
        scale(exchange_.listing_of(*row.on).mark, numeric::whole(options_.edit_band_percent), numeric::whole(100));
    asked.price = std::min(*asked.price, floor_to(edge, row.on->tick));
  }
  edit_request total = asked;
  if (asked.amount && !options_.amend_qty_includes_fills)
    total.amount = *asked.amount + row.filled;
  const numeric qty = total.amount.value_or(row.qty);
  const numeric price = total.price.value_or(row.price);
  const numeric trigger_price = asked.trigger_price.value_or(row.trigger_price);
  if (qty == row.qty && price == row.price && trigger_price == row.trigger_price &&
      asked.trigger.value_or(row.trigger_by) == row.trigger_by && pipeline_.is_idle(call.tag.account))
    return {{10001, "The order remains unchanged as the parameters entered match the existing ones."}};
  if (const order* open = in_engine(row))
    if (const auto why = exchange_.core().check_edit(*open, total, host_.now());
        why && why->kind != refusal_kind::post_only_would_trade)
      return {status_on(*row.on, *why)};
  if (status low = check_value(*row.on, qty, row.is_stop() && row.is_market ? trigger_price : price);
      low.failed() && !row.reduce_only)
    return {std::move(low)};
  if (options_.engine_checks_window)
    asked.valid_until_ms = call.timestamp_ms + call.window_ms;
  return {{},
          {},
          [this, tag = call.tag, row, asked] { amend_now(tag, row, asked); },
          [this, account = call.tag.account, row] { push_unchanged(account, row, "EC_Others"); }};
}

void order_gateway::amend_now(const request_tag& by, const order_row& row, edit_request asked) {
  order* open = in_engine(row);
  if (open == nullptr || !open->is_live())
    return push_unchanged(by.account, row, "EC_OrigClOrdIDDoesNotExist");
  if (asked.amount && !options_.amend_qty_includes_fills)
    asked.amount = *asked.amount + open->filled;
  if (!options_.crossing_amend_cancels && open->post_only &&
      would_trade(exchange_.listing_of(*row.on), *open, asked.price.value_or(open->price)))
    return push_unchanged(by.account, row, "EC_PostOnlyWillTakeLiquidity");
  if (!exchange_.core().edit(*open, asked, socket_of(by), host_.now()))
    push_unchanged(by.account, row, "EC_Others");
}

void order_gateway::push_unchanged(const std::string& account, const order_row& row, std::string_view reason) {
  const order_record* known = exchange_.state_of(account).records.with_id(*row.on, row.id);
  if (known == nullptr || !options_.failed_amend_is_told)
    return;
  order_row told = known->row.latest();
  told.reject_reason = reason;
  told.updated_ms = now_ms(host_);
  exchange_.push(account, std::move(told));
}

order_gateway::decision order_gateway::cancel(const order_call& call, const target& named) {
  return {{}, {}, [this, tag = call.tag, row = named.row] {
            if (order* open = in_engine(row); open != nullptr && open->is_live())
              return exchange_.core().cancel(*open, socket_of(tag), host_.now());
            const order_record* known = exchange_.state_of(tag.account).records.with_id(*row.on, row.id);
            if (known == nullptr || known->row.latest().status != "Filled" || !options_.double_filled)
              return;
            order_row again = known->row.latest();
            again.cancel_type = "CancelByUser";
            again.reject_reason = "EC_OrigClOrdIDDoesNotExist";
            again.updated_ms = now_ms(host_);
            exchange_.push(tag.account, std::move(again));
          }};
}

/// Only of the orders that are in the book now, and of at most 500 contracts.
order_gateway::decision order_gateway::cancel_all(order_call& call) {
  const symbol_filter filter = read_filter(call.given, exchange_);
  const bool is_spot = filter.group == category::spot;
  const std::string_view kind = call.given.text("orderFilter");
  if (filter.is_empty() && !is_spot)
    call.given.refuse("symbol, baseCoin or settleCoin is required");
  if (call.given.mistake().failed())
    return {call.given.mistake()};
  std::vector<order_row> chosen;
  std::string list;
  for (const order* each : exchange_.core().orders().live(call.tag.account)) {
    const symbol_row& on = exchange_.symbols()[each->on];
    if (!filter.takes(on) || (!is_spot && chosen.size() == 500))
      continue;
    if (!kind.empty() && (is_trigger(each->type) ? kind != "StopOrder" : kind != "Order" && kind != "OpenOrder"))
      continue;
    chosen.push_back({.on = &on, .id = each->id});
    list.append(list.empty() ? "" : ",").append(encode_order_ids(each->id, each->label));
  }
  return {
      {}, R"({"list":[)" + list + R"(],"success":"1"})", [this, by = socket_of(call.tag), chosen = std::move(chosen)] {
        for (const order_row& each : chosen)
          if (order* open = in_engine(each); open != nullptr && open->is_live())
            exchange_.core().cancel(*open, by, host_.now());
      }};
}

} // namespace cafnode::sim::bybit

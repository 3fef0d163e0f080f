#include "gateway/shadow/shadow_call.hpp"
#include "trading/strategy_service.hpp"

#include <algorithm>
#include <array>

namespace cafnode::gateway {

// What a bot reads of its orders and trades, from the ledger.

namespace {

using orders::order_view;

constexpr std::int64_t rows_max = 10'000;
constexpr std::size_t queried_id_max = 96;

/// Null: the call is answered.
std::shared_ptr<orders::order_stream> current_stream(const shadow_call& call) {
  if (call.is_faulty())
    return nullptr;
  auto stream = call.context.stream();
  if (stream && call.context.inputs.strategies->is_current())
    return stream;
  call.fail(deribit_code::retry, "this node is not in touch with the cluster's log");
  return nullptr;
}

void respond_with(const shadow_call& call, const std::vector<order_view>& orders) {
  json_writer out;
  out.open_array();
  for (const auto& each : orders)
    write_deribit_order(out, each, deribit_average(call.context, each));
  call.respond(std::move(out.close_array()).take());
}

std::vector<order_view> open_of(const shadow_call& call, const order_selection& chosen) {
  auto found = newest_live_orders(call.context, scope_of(*call.key), chosen.label);
  std::erase_if(found, [&chosen](const order_view& each) { return !is_shown(each) || !chosen.matches(each); });
  std::ranges::stable_sort(found, std::greater{}, &order_view::created_ms);
  return found;
}

std::vector<order_view> ended_of(const shadow_call& call, const trading_pool& pool, const order_selection& chosen) {
  auto found = call.context.names.ended_orders(pool.name, scope_of(*call.key).key);
  std::erase_if(found, [&chosen](const order_view& each) {
    return each.status == orders::order_status::rejected || !chosen.matches(each);
  });
  return found;
}

void get_open_orders(shadow_call& call) {
  const auto chosen = read_selection(call);
  if (current_stream(call))
    respond_with(call, open_of(call, chosen));
}

void get_orders_by_label(shadow_call& call) {
  const auto chosen = read_selection(call);
  const auto pool = current_stream(call) ? call.pool() : std::nullopt;
  if (!pool)
    return;
  auto found = open_of(call, chosen);
  std::ranges::move(ended_of(call, *pool, chosen), std::back_inserter(found));
  respond_with(call, found);
}

void get_order_history(shadow_call& call) {
  constexpr std::int64_t usual_count = 20;
  const auto chosen = read_selection(call);
  const auto count = call.in.whole("count", 1, rows_max).value_or(usual_count);
  const auto offset = call.in.whole("offset", 0, INT32_MAX).value_or(0);
  const bool with_unfilled = call.in.flag("include_unfilled").value_or(false);
  const auto pool = current_stream(call) ? call.pool() : std::nullopt;
  if (!pool)
    return;
  auto found = ended_of(call, *pool, chosen);
  std::erase_if(found, [with_unfilled](const order_view& each) { return !with_unfilled && each.filled.is_zero(); });
  found.erase(found.begin(), found.begin() + std::min(offset, std::ssize(found)));
  found.resize(static_cast<std::size_t>(std::min(count, std::ssize(found))));
  respond_with(call, found);
}

/// None: the call is answered.
std::optional<order_view> queried_order(shadow_call& call) {
  call.in.require({"order_id"});
  const auto id = call.in.any_text("order_id", queried_id_max).value_or("");
  if (!current_stream(call))
    return std::nullopt;
  auto order = newest_order(call.context, id);
  if (const auto scope = scope_of(*call.key); order && (scope.key.empty() || order->key == scope.key) &&
                                              scope.has_pool(call.context.names.pool_of(order->connection)))
    return order;
  call.fail(deribit_code::order_not_found);
  return std::nullopt;
}

void get_order_state(shadow_call& call) {
  if (const auto order = queried_order(call)) {
    json_writer out;
    write_deribit_order(out, *order, deribit_average(call.context, *order));
    call.respond(std::move(out).take());
  }
}

void write_trades(json_writer& out, const std::vector<orders::shared_event>& events) {
  out.open_array();
  for (const auto& each : events)
    write_deribit_trade(out, *each);
  out.close_array();
}

void get_trades_of_order(shadow_call& call) {
  const auto order = queried_order(call);
  if (!order)
    return;
  auto found = call.context.stream()->fills(scope_of(*call.key));
  std::erase_if(found, [&order](const auto& each) { return each->order.order_id != order->order_id; });
  call.context.early.add_fills(order->order_id, found);
  json_writer out;
  write_trades(out, found);
  call.respond(std::move(out).take());
}

void get_trades(shadow_call& call) {
  constexpr std::int64_t usual_count = 10;
  auto& in = call.in;
  const auto chosen = read_selection(call);
  const auto count = static_cast<std::size_t>(in.whole("count", 1, rows_max).value_or(usual_count));
  const bool is_rising = in.word<bool>("sorting", {{"asc", true}, {"desc", false}, {"default", false}}).value_or(false);
  const auto range = [&in](std::string_view from, std::string_view to) {
    return std::pair{in.whole(from, 0, INT64_MAX).value_or(0), in.whole(to, 0, INT64_MAX).value_or(INT64_MAX)};
  };
  const auto times = range("start_timestamp", "end_timestamp");
  const auto numbers = range("start_seq", "end_seq");
  for (const auto* name : {"start_id", "end_id", "subaccount_id"})
    if (in.take(name) != nullptr)
      in.refuse(name, "caf-node selects trades by time and by trade_seq");
  const auto stream = current_stream(call);
  if (!stream)
    return;
  auto found = stream->fills(scope_of(*call.key));
  std::erase_if(found, [&](const orders::shared_event& each) {
    const auto number = static_cast<std::int64_t>(each->fill->trade_seq);
    const auto at_ms = each->fill->what.at_ms;
    return !chosen.matches(each->order) || at_ms < times.first || at_ms > times.second || number < numbers.first ||
           number > numbers.second;
  });
  std::ranges::stable_sort(found, {}, [](const orders::shared_event& each) { return each->fill->what.at_ms; });
  if (!is_rising)
    std::ranges::reverse(found);
  json_writer out;
  out.open_object().field("has_more", found.size() > count);
  found.resize(std::min(count, found.size()));
  write_trades(out.key("trades"), found);
  call.respond(std::move(out.close_object()).take());
}

constexpr std::array shadow_queries{
    shadow_method{"private/get_order_state", method_access::key, get_order_state},
    shadow_method{"private/get_open_orders", method_access::key, get_open_orders, 20},
    shadow_method{"private/get_open_orders_by_currency", method_access::key, get_open_orders, 20},
    shadow_method{"private/get_open_orders_by_instrument", method_access::key, get_open_orders, 20},
    shadow_method{"private/get_open_orders_by_label", method_access::key, get_open_orders, 20},
    shadow_method{"private/get_order_state_by_label", method_access::key, get_orders_by_label, 1'000},
    shadow_method{"private/get_order_history_by_currency", method_access::key, get_order_history, 1'000},
    shadow_method{"private/get_order_history_by_instrument", method_access::key, get_order_history, 1'000},
    shadow_method{"private/get_user_trades_by_order", method_access::key, get_trades_of_order, 20},
    shadow_method{"private/get_user_trades_by_currency", method_access::key, get_trades, 100},
    shadow_method{"private/get_user_trades_by_currency_and_time", method_access::key, get_trades, 100},
    shadow_method{"private/get_user_trades_by_instrument", method_access::key, get_trades, 100},
    shadow_method{"private/get_user_trades_by_instrument_and_time", method_access::key, get_trades, 100},
};

} // namespace

std::span<const shadow_method> shadow_query_methods() {
  return shadow_queries;
}

} // namespace cafnode::gateway

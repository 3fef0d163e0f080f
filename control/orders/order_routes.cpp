#include "control/api_call.hpp"
#include "control/generated/queries.hpp"
#include "control/orders/cancel_all_routes.hpp"
#include "control/orders/key_exits.hpp"
#include "control/orders/order_finder.hpp"
#include "control/orders/order_json.hpp"
#include "control/orders/order_refusal.hpp"
#include "control/pools/pool_orders.hpp"
#include "control/request_reader.hpp"
#include "trading/order_service.hpp"

#include <fmt/format.h>

namespace cafnode::control {

namespace {

const api_fault no_orders{501, "not_implemented", "this node takes no orders here", {}};

int status_of(session::outcome outcome) {
  switch (outcome) {
  case session::outcome::done:
    return 200;
  case session::outcome::refused:
    return 422;
  case session::outcome::in_doubt:
    return 202;
  }
  return 202;
}

/// Why a stop that was accepted may not protect. Empty if there is no such reason.
std::string_view stop_warning(const venues::order_report& order) {
  using enum venues::order_state;
  if (!order.trigger)
    return {};
  if (order.state == cancelled || order.state == filled || order.state == rejected)
    return "this stop has ended, and guards nothing: a new stop needs a new id";
  if (order.kind != venues::order_kind::limit || order.trigger->kind != venues::stop_kind::stop_loss)
    return {};
  const bool would_rest =
      order.side == venues::side::sell ? order.price > order.trigger->price : order.price < order.trigger->price;
  return would_rest ? "when this stop fires, the market has passed its limit price, so its order may not trade" : "";
}

/// Sends what became of an order. What the exchange or the gate refused is an error whose text is theirs.
session::on_outcome answer_with(std::shared_ptr<net::http_reply> reply, std::string connection, bool is_cancel) {
  return
      [reply = std::move(reply), connection = std::move(connection), is_cancel](const session::order_outcome& result) {
        if (!result.is_answered() || result.outcome == session::outcome::refused)
          return reply->send(to_response(order_refusal(result)));
        const auto of_stop = is_cancel || result.outcome != session::outcome::done ? "" : stop_warning(result.order);
        reply->send({status_of(result.outcome), "application/json", order_outcome_json(connection, result, of_stop)});
      };
}

/// Hands an order to the order service, once its connection and deadline are known to be right.
template<class Method, class Order>
void forward(api_call& call, Method method, const std::string& connection, Order order, bool is_deserted = false) {
  if (!call.actions.orders)
    return call.fail(no_orders);
  const auto deadline = read_deadline(call.request);
  if (!deadline)
    return call.fail(order_refusal(deadline.fault()));
  if (!is_deserted && !connection.empty() && call.views.board->find(connection) == nullptr &&
      !is_pooled(call.views, connection))
    return call.fail(order_refusal(no_such_connection(connection)));
  std::invoke(method, *call.actions.orders, connection, std::move(order), deadline.value(),
              answer_with(call.reply, connection, std::is_same_v<Order, session::cancel_order>));
}

/// The connection that has an order. Empty: it is for the pools to say, which may know more than this node has read.
reading<std::string> connection_with(const node_views& views, const std::string& name) {
  const auto found = find_order_in_care(views, {}, name);
  if (!found && ((found.fault().code != "not_found" && found.fault().code != "behind") || !has_pools(views)))
    return base::failure{found.fault()};
  return found && found.value().holder.pool.empty() ? found.value().holder.connection : std::string{};
}

/// The removed connection that has this order, if another connection of its account can cancel it.
std::optional<std::string> deserted_connection_with(const node_views& views, const std::string& connection,
                                                    const std::string& name) {
  if (deserted_orders(views) == 0)
    return std::nullopt;
  const auto found = find_order(views, connection, name);
  return found && has_stand_in(views, found.value().holder) ? std::optional{found.value().holder.connection}
                                                            : std::nullopt;
}

/// A caller who gives a key means that key's order. An operator's order may have the same ID.
std::optional<api_fault> why_not_of_key(const api_call& call, const std::string& connection, const std::string& name) {
  const auto key = read_text(call.request, api::delete_orders::key, text_kind::connection);
  if (!key)
    return key.fault();
  if (key.value().empty())
    return std::nullopt;
  const auto found = find_order(call.views, connection, name);
  if ((found ? found.value().order.id : name).ends_with(orders::keyed_id("", key.value())))
    return std::nullopt;
  return bad_request(fmt::format("{} names no order of the key {}", shown(name), key.value()),
                     "nothing was cancelled; a strategy's order is named ID@KEY");
}

} // namespace

void post_orders(api_call& call) {
  auto asked = read_place(call.request.body);
  if (!asked)
    return call.fail(order_refusal(asked.fault()));
  if (const auto& name = asked.value().connection; is_namesake(call.views, name))
    return call.fail(order_refusal(
        api_fault{409, "conflict",
                  name + " is a connection of this node, and a pool of the cluster or one of its: nothing was sent",
                  "ask another node for the pool, and rename this node's connection"}));
  auto& [connection, order] = asked.value();
  if (const auto fault = order.origin.is_by_operator ? assign_to_key(call.views, connection, order)
                         : order.reduce_only         ? assign_to_holder(call.views, connection, order)
                                                     : std::nullopt)
    return call.fail(order_refusal(*fault));
  forward(call, &trading::order_service::place, connection, std::move(order));
}

void patch_orders(api_call& call) {
  const auto read = read_edit(call.request.body);
  if (!read)
    return call.fail(order_refusal(read.fault()));
  auto asked = read.value();
  asked.name = ledger_name(call.views, asked.name);
  if (const auto fault = why_ambiguous(call.views, asked.name))
    return call.fail(order_refusal(*fault));
  if (asked.connection.empty()) {
    const auto found = connection_with(call.views, asked.name);
    if (!found)
      return call.fail(order_refusal(found.fault()));
    asked.connection = found.value();
  }
  if (const auto fault =
          asked.amount ? why_not_raised(call.views, asked.connection, asked.name, *asked.amount) : std::nullopt)
    return call.fail(order_refusal(*fault));
  forward(call, &trading::order_service::edit, asked.connection,
          session::edit_order{.name = asked.name,
                              .amount = asked.amount,
                              .price = asked.price,
                              .waits_at_most = session::order_wait_max,
                              .trigger_price = asked.trigger_price});
}

void delete_orders(api_call& call) {
  const auto is_given = [&call](std::string_view name) { return !call.request.query_value(name).empty(); };
  const bool is_all = has_flag(call.request, api::delete_orders::all);
  if (is_all ? is_given(api::delete_orders::id.name)
             : is_given(api::delete_orders::pool.name) || is_given(api::delete_orders::instrument.name) ||
                   is_given(api::delete_orders::side.name))
    return call.fail(order_refusal(bad_request("give either id, or all=true with pool, connection, instrument and side",
                                               "nothing was cancelled")));
  if (is_all)
    return delete_all_orders(call);
  auto connection = read_text(call.request, api::delete_orders::connection, text_kind::connection);
  const auto id = read_text(call.request, api::delete_orders::id, text_kind::order_id);
  if (!connection || !id)
    return call.fail(order_refusal(connection ? id.fault() : connection.fault()));
  if (id.value().empty())
    return call.fail(
        order_refusal(bad_request("which order?", "DELETE /api/v1/orders?id=ID, its label or the exchange's id")));
  const auto name = ledger_name(call.views, id.value());
  if (const auto fault = why_ambiguous(call.views, name))
    return call.fail(order_refusal(*fault));
  if (const auto fault = why_not_of_key(call, connection.value(), name))
    return call.fail(order_refusal(*fault));
  const auto deserted = deserted_connection_with(call.views, connection.value(), name);
  if (deserted) {
    connection = *deserted;
  } else if (connection.value().empty()) {
    const auto found = connection_with(call.views, name);
    if (!found)
      return call.fail(order_refusal(found.fault()));
    connection = found.value();
  }
  session::cancel_order order;
  order.name = name;
  order.waits_at_most = session::order_wait_max;
  forward(call, &trading::order_service::cancel, connection.value(), std::move(order), deserted.has_value());
}

} // namespace cafnode::control

#include "apps/ctl/check/stop_check.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::exchange_check {

waiting_stop place_stop(check_session& session, const far_order& order, const std::string& label) {
  const auto& settings = session.settings();
  venues::order_request request;
  request.instrument = settings.instrument;
  request.amount = order.amount;
  request.price = order.amended_price;
  request.label = label;
  request.trigger = venues::trigger{order.price, venues::stop_kind::take_profit};
  if (const auto answer = session.send(std::move(request)); answer.failure)
    return base::failure{answer.failure->text};
  const auto is_it = [&](const venues::order_report& each) {
    return each.label == label && each.state == venues::order_state::untriggered &&
           venues::price_of(each.trigger) == order.price;
  };
  const auto deadline = settings.clock.now().steady + session.lag() + settings.timeout;
  while (!session.orders().back().is_over && settings.clock.now().steady < deadline) {
    const auto answer = session.list_with_stops();
    const auto* open = answer.as<venues::orders_listed>();
    if (open == nullptr)
      return base::failure{answer.failure ? answer.failure->text : "the open orders could not be read"};
    if (std::ranges::any_of(open->orders, is_it))
      return session.orders().size() - 1;
    session.connection().pause(std::chrono::milliseconds{500});
  }
  return base::failure{std::string{"the open orders do not list it as waiting at its trigger"}};
}

assessment check_stop(check_session& session, const far_order& order, const std::string& label) {
  const auto stop = place_stop(session, order, label);
  if (!stop)
    return {verdict::failed, stop.fault()};
  if (const auto answer = session.cancel(stop.value()); answer.failure)
    return {verdict::failed, "its cancel failed: " + answer.failure->text};
  if (const auto why = session.await_end(stop.value()); !why.empty())
    return {verdict::failed, why};
  if (session.orders()[stop.value()].latest.state != venues::order_state::cancelled)
    return {verdict::failed, "the exchange did not tell of its cancel"};
  return {verdict::held, fmt::format("a take-profit at {} was placed, listed and cancelled", order.price.to_string())};
}

assessment check_survival(check_session& session, const waiting_stop& stop, const std::string& what) {
  if (!stop)
    return {verdict::not_checked, "no stop was waiting: " + stop.fault()};
  const auto answer = session.cancel(stop.value());
  if (!answer.failure)
    return {verdict::held, "a stop outlived " + what};
  if (answer.failure->disposition != venues::disposition::gone)
    return {verdict::not_checked, "its cancel failed: " + answer.failure->text};
  return {verdict::failed, "a stop did not outlive " + what + ", so it protects nothing while no node runs"};
}

assessment check_reduce_only(check_session& session, const far_order& order, const std::string& label) {
  venues::order_request request;
  request.instrument = session.settings().instrument;
  request.amount = order.amount;
  request.price = order.price;
  request.label = label;
  request.post_only = request.reduce_only = true;
  if (const auto answer = session.send(std::move(request)); answer.failure)
    return {answer.failure->reason == venues::refusal_reason::not_reducing ? verdict::held : verdict::not_checked,
            "a reduce-only buy without a short position was refused: " + answer.failure->text};
  const auto index = session.orders().size() - 1;
  if (const auto why = session.await_end(index); !why.empty())
    return {verdict::not_checked, why};
  if (session.orders()[index].is_over)
    return {verdict::held, "the exchange has ended a reduce-only buy without a short position"};
  session.cancel(index);
  return {verdict::failed, "a reduce-only buy rests without a short position, so a stop could open one"};
}

} // namespace cafnode::exchange_check

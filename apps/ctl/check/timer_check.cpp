#include "apps/ctl/check/timer_check.hpp"

#include "actors/session/machine_settings.hpp"
#include "apps/ctl/check/stop_check.hpp"

#include <algorithm>

namespace cafnode::exchange_check {

namespace {

/// Empty: it rests, as the last of the session's orders.
std::string rest_order(check_session& session, const far_order& order, const std::string& label) {
  if (const auto answer = session.place(order, label); answer.failure)
    return "its order failed: " + answer.failure->text;
  const auto rests = [&session] { return session.orders().back().was_in_book; };
  return session.connection().wait(rests, session.settings().timeout) ? "" : "its order was not seen in the book";
}

/// Empty: the timer can take nothing but the check's own orders.
std::string why_timer_is_unsafe(check_session& session, const std::string& label, bool has_stops) {
  const auto answer = has_stops ? session.list_with_stops() : session.ask(&venues::machine::list_open_orders);
  const auto* open = answer.as<venues::orders_listed>();
  if (open == nullptr || open->unreadable != 0)
    return "the open orders could not be read";
  const auto is_own = [&label](const venues::order_report& each) { return each.label.starts_with(label); };
  return std::ranges::all_of(open->orders, is_own) ? "" : "it might cancel the account's other open orders";
}

assessment assess_bystander(check_session& session, std::size_t index) {
  const auto answer = session.cancel(index);
  if (!answer.failure)
    return {verdict::held, "an order that was not placed under the timer went on resting"};
  if (answer.failure->disposition != venues::disposition::gone)
    return {verdict::not_checked, "its cancel failed: " + answer.failure->text};
  return {verdict::failed, "an order that was not placed under the timer was cancelled too"};
}

} // namespace

timer_findings check_timer(check_session& session, const far_order& order, const std::string& label, bool has_stops) {
  const auto& exchange = session.settings().exchange;
  const auto not_checked = [](const std::string& why) {
    return timer_findings{{verdict::not_checked, why}, {verdict::not_checked, why}, {verdict::not_checked, why}};
  };
  if (!exchange.cancel_on_disconnect)
    return not_checked("cancel_on_disconnect is false");
  if (const auto why = why_timer_is_unsafe(session, label, has_stops); !why.empty())
    return not_checked(why);
  const auto bystander = session.orders().size();
  const bool is_shared = !exchange.orders.exclusive_account;
  if (const auto why = is_shared ? rest_order(session, order, label + "4") : ""; !why.empty())
    return not_checked(why);
  if (!session.log_in(true))
    return {{verdict::failed, session.connection().end().text}, {verdict::not_checked, "no timer was set"}};
  const auto stop = has_stops ? place_stop(session, order, label + "8")
                              : waiting_stop{base::failure{std::string{"see the check `stop`"}}};
  const auto index = session.orders().size();
  if (const auto why = rest_order(session, order, label + "5"); !why.empty())
    return not_checked(why);
  session.connection().drop();
  session.connection().pause(session.timer_length());
  if (!session.log_in(false))
    return not_checked("no further login: " + session.connection().end().text);
  if (const auto why = session.await_end(index); !why.empty())
    return not_checked(why);
  auto fires = assess_firing(session.orders()[index].latest, session.timer_due(),
                             cafnode::session::venue_of(exchange).orders.tells_cancel_cause);
  if (!session.orders()[index].is_over)
    return {std::move(fires), {verdict::not_checked, "the timer did not fire"}};
  return {std::move(fires),
          is_shared ? assess_bystander(session, bystander)
                    : assessment{verdict::not_checked, "the account is exclusive"},
          check_survival(session, stop, "the cancel timer")};
}

} // namespace cafnode::exchange_check

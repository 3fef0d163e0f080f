#include "apps/ctl/order_views.hpp"
#include "control/generated/received.hpp"

#include <fmt/format.h>

#include <string_view>

// `cafctl order show`: an order's terms, and its story as the node tells it.
namespace cafnode::ctl {

namespace {

/// "10 at 60000", "10 at the market".
std::string terms_of(received<api::order_detail> order) {
  const bool is_limit = order.type() != "market";
  return text_of(order.amount()) + (is_limit ? " at " + text_of(order.price()) : " at the market");
}

std::string loss_text(received<api::order_detail> order) {
  const std::string after_loss = text_of(order.after_loss());
  return after_loss == "restore" ? "what is left of it is placed again"
         : after_loss == "leave" ? "it is not placed again"
                                 : "it is not placed again, and what is left of it is cancelled";
}

/// A cancel was asked for, which says nothing of how the order ends.
std::string unwanted_text(received<api::order_detail> order) {
  const std::string state = text_of(order.state());
  if (state == "filled")
    return "no, but it filled before the cancel took effect";
  return state == "cancelled" && !order.in_doubt().get() ? "no: it was cancelled, and is not placed again"
                                                         : "no: its cancel was asked for, and it is not placed again";
}

} // namespace

std::string order_text(received<api::order_detail> order, const look& how) {
  const bool waits = is_given(order.waiting());
  const std::string note = text_of(order.note()), state = text_of(order.state_text());
  std::string out = fmt::format("{}  {} {} {}  {}\n", tinted(name_of(order), tint::bold, how), order.side(),
                                order.instrument(), terms_of(order), tinted(state, state_tint(state), how));
  const auto line = [&](std::string_view title, const std::string& text, tint with = tint::none) {
    out += fmt::format("{:<14}{}\n", title, tinted(wrapped(text, 14, how), with, how));
  };
  line("filled", fmt::format("{} of {}, {} left", order.filled(), order.amount(), order.remainder()));
  if (order.filled() != "0" && is_given(order.average_price()))
    line("average price", text_of(order.average_price()));
  // A stop that the exchange refuses as it fires ends without an order.
  const auto* unfired = is_order_over(order) ? "made no order" : "not fired";
  if (const auto trigger = text_of(order.trigger_price()); trigger != "-")
    line(order.trigger() == "take_profit" ? "take-profit" : "stop-loss",
         fmt::format("at a {} price of {}; it has {}{}", order.trigger_by(), trigger,
                     order.fired().get() ? "fired" : unfired, order.protective().get() ? "; protective" : ""));
  if (const auto partner = text_of(order.pair_with()); partner != "-")
    line("paired with", partner);
  line("connection", text_of(order.connection()));
  if (order.wanted().get())
    line("after a loss", loss_text(order));
  else
    line("wanted", unwanted_text(order));
  if (note != "-")
    line("note", note, tint::warn);
  out += "\n";
  for (const auto told : order.story())
    out += fmt::format("{:<23}  {}\n", is_given(told.at_ms()) ? moment_text(told.at_ms().get()) : "",
                       wrapped(text_of(told.text()), 25, how));
  if (waits)
    out += tinted(wrapped("now it waits " + text_of(order.waiting()), 2, how), tint::warn, how) + "\n";
  const std::string phase = text_of(order.connection_now().phase());
  const bool may_change = !is_order_over(order) || waits;
  if (order.deserted().get() && may_change)
    out += tinted(wrapped(removed_text(text_of(order.connection())), 2, how), tint::warn, how) + "\n";
  else if (phase != "live" && phase != "-" && may_change)
    out += tinted(wrapped(fmt::format("{} is {} for {}: this is what was last known of it, and the exchange is asked "
                                      "before the connection is live again",
                                      order.connection(), phase, span_text(order.connection_now().in_phase_ms().get())),
                          2, how),
                  tint::warn, how) +
           "\n";
  return out;
}

} // namespace cafnode::ctl

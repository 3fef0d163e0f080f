#include "actors/session/gate/request_check.hpp"

#include "actors/orders/instrument_book.hpp"
#include "actors/orders/number_rules.hpp"
#include "actors/orders/stop_rules.hpp"
#include "actors/session/asked_again.hpp"

#include <fmt/format.h>

namespace cafnode::session::gate {

namespace {

/// Which rule a refused request breaks. Its text is that of the first one that does.
refusal_reason broken_rule(const session_context& context, const std::string& instrument, base::numeric amount,
                           base::numeric price, const std::string& text) {
  const auto table = context.outside.instruments ? context.outside.instruments->table() : nullptr;
  const auto* rules = table ? table->find(instrument) : nullptr;
  const auto is_told = [&text](const std::optional<std::string>& wrong) { return wrong && text.starts_with(*wrong); };
  if (amount <= base::numeric{} || amount > orders::order_amount_max || text.starts_with("amount ") ||
      (rules != nullptr &&
       (is_told(orders::wrong_amount(*rules, amount)) || is_told(orders::wrong_value(*rules, amount, price)))))
    return refusal_reason::bad_amount;
  if (rules == nullptr)
    return table ? refusal_reason::unknown_instrument : refusal_reason::bad_request;
  return is_told(orders::wrong_price(*rules, price)) ? refusal_reason::off_tick : refusal_reason::instrument_closed;
}

order_outcome bad_request(const std::string& why) {
  return refusal_of(refusal_reason::bad_request, why + ": nothing was sent");
}

std::optional<order_outcome> check_trigger(const session_context& context, const std::string& instrument,
                                           base::numeric price) {
  if (price <= base::numeric{})
    return bad_request("a trigger price has to be above zero");
  const auto table = context.outside.instruments ? context.outside.instruments->table() : nullptr;
  const auto* rules = table ? table->find(instrument) : nullptr;
  if (rules != nullptr && rules->kind != "future")
    return bad_request("stops are for futures and perpetuals, and " + instrument + " is neither");
  if (const auto wrong = rules != nullptr ? orders::wrong_price(*rules, price) : std::nullopt)
    return refusal_of(refusal_reason::off_tick, "the trigger " + *wrong);
  return std::nullopt;
}

std::optional<order_outcome> check_stop_edit(const session_context& context, const orders::intent& one,
                                             const edit_order& wanted) {
  if (!one.asked.trigger)
    return bad_request("this order is no stop, and has no trigger");
  if (wanted.price && one.asked.kind == venues::order_kind::market)
    return bad_request("this stop makes a market order, which has no price: change its trigger price");
  if (one.trigger() && !context.config.traits.edits_stops && one.asked.after_loss != orders::after_loss::restore)
    return bad_request("this exchange changes a stop by cancel and place, which needs after_loss restore");
  if (one.trigger() && !context.config.traits.edits_stops &&
      one.attempts.size() + orders::stop_attempts_reserved >= orders::label_shape::attempts_max)
    return refusal_of(refusal_reason::too_many_orders,
                      "this stop takes no more edits: place a new stop, and then cancel this one");
  return wanted.trigger_price ? check_trigger(context, one.asked.instrument, *wanted.trigger_price) : std::nullopt;
}

} // namespace

std::optional<order_outcome> check_conditions(const session_context& context, const place_order& wanted) {
  if (wanted.is_protective && (!wanted.trigger || !wanted.reduce_only))
    return bad_request("a protective order is a reduce-only stop, and needs a trigger price");
  if (wanted.trigger && (wanted.post_only || wanted.tif != venues::time_in_force::good_til_cancelled))
    return bad_request("a stop is good til cancelled, and not post-only");
  if (!wanted.partner.empty()) {
    const auto live = [&book = context.orders->book()](const std::string& id) {
      const auto found = id.empty() ? book.live().end() : book.live().find(book.number_of_id(id));
      return found != book.live().end() && found->second.is_wanted ? &found->second : nullptr;
    };
    const auto* other = live(wanted.partner);
    const auto why = wanted.id.empty() ? "both exits of a pair need an id"
                                       : orders::why_no_pair(terms_of(wanted), wanted.origin.key, other,
                                                             other != nullptr && live(other->partner) != nullptr);
    if (!why.empty())
      return bad_request(why);
  }
  return wanted.trigger ? check_trigger(context, wanted.instrument, wanted.trigger->price) : std::nullopt;
}

std::optional<order_outcome> check_request(const session_context& context, const place_order& wanted,
                                           base::moment now) {
  if (wanted.tif == venues::time_in_force::good_til_day && !context.config.traits.has_day_orders)
    return refusal_of(refusal_reason::bad_request, "this exchange has no good-til-day orders: nothing was sent");
  if (auto refused = wanted.is_conditional() || wanted.is_protective ? check_conditions(context, wanted) : std::nullopt)
    return refused;
  const auto wrong = why_not(context, wanted, now);
  if (!wrong)
    return std::nullopt;
  return refusal_of(broken_rule(context, wanted.instrument, wanted.amount, wanted.price, *wrong), *wrong);
}

std::optional<order_outcome> check_request(const session_context& context, const edit_order& wanted, base::moment now) {
  const auto& book = context.orders->book();
  const auto& one = book.live().at(book.number_of(wanted.name));
  if (auto refused = one.asked.trigger || wanted.trigger_price ? check_stop_edit(context, one, wanted) : std::nullopt)
    return refused;
  if (auto outdated = why_outdated(
          one, {.amount = wanted.amount, .price = {}, .promises = {}, .trigger_price = wanted.trigger_price}))
    return outdated;
  const auto wrong = why_not(context, wanted, now);
  if (!wrong)
    return std::nullopt;
  const auto left = wanted.amount.value_or(one.amount) - (one.filled - one.latest().traded);
  return refusal_of(broken_rule(context, one.asked.instrument, left, wanted.price.value_or(one.price), *wrong), *wrong);
}

std::optional<order_outcome> why_outdated(const orders::intent& one, const waiting_edit& edit) {
  if (one.has_fired && (edit.trigger_price || one.asked.kind == venues::order_kind::market))
    return refusal_of(refusal_reason::fired, "this stop has fired, and takes no more edits");
  const auto& amount = edit.amount;
  if (!amount || *amount > one.filled || one.filled.is_zero())
    return std::nullopt;
  return refusal_of(refusal_reason::bad_amount,
                    fmt::format("{} of it are filled already, which leaves nothing to change: cancel it instead",
                                one.filled.to_string()));
}

} // namespace cafnode::session::gate

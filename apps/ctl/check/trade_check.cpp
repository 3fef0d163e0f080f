#include "apps/ctl/check/trade_check.hpp"

#include "actors/orders/number_rules.hpp"
#include "actors/risk/profit_rules.hpp"
#include "actors/session/machine_settings.hpp"
#include "actors/venues/data_query.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::exchange_check {

namespace {

using namespace std::chrono_literals;
using base::numeric;

constexpr auto stop_awaited_for = 60s;
constexpr int shown_places = 8;

std::string shown(numeric figure) {
  return figure.rounded(shown_places).to_string();
}

numeric part_of(numeric value, std::int64_t parts) {
  return quotient(value.magnitude(), numeric::whole(parts), base::rounding::nearest);
}

/// Exchanges round each figure to eight places, and Deribit's funding accrues without a booking.
bool agree(numeric ours, numeric theirs, numeric position_value) {
  return (ours - theirs).magnitude() <= numeric::scaled(5, shown_places) + part_of(position_value, 50'000);
}

numeric mark_of(const venues::position_report& position) {
  return position.mark_price.is_zero() ? position.average_price : position.mark_price;
}

numeric on_tick(const venues::instrument_rules& rules, numeric price, base::rounding direction) {
  return price.rounded_to(orders::tick_at(rules, price), direction);
}

/// None: the exchange does not list that currency.
std::optional<venues::balance_report> balance_in(const reply& answer, const std::string& currency) {
  const auto* listed = answer.as<venues::balances_listed>();
  if (listed == nullptr)
    return std::nullopt;
  const auto found = std::ranges::find(listed->balances, currency, &venues::balance_report::currency);
  return found == listed->balances.end() ? std::nullopt : std::optional{*found};
}

} // namespace

void trade_check::run(const note_taker& note) {
  const auto earlier = read_position();
  const auto before = balance_in(session_.ask(&venues::machine::list_balances), rules_.settlement_currency);
  if (earlier && !earlier->size.is_zero())
    return note("trade_open", {verdict::failed, fmt::format("the account holds {} {}: close that first",
                                                            earlier->size.to_string(), rules_.name)});
  if (rules_.kind != "future" || !earlier || !before)
    return note("trade_open", {verdict::failed, "it takes a future, the account's positions and a balance in its "
                                                "currency: name another with --instrument"});
  const auto since_ms = session_.exchange_ms() - 1'000;
  auto position = open();
  if (!position)
    return note("trade_open", {verdict::failed, position.fault()});
  note("trade_open", {verdict::held, fmt::format("bought {} at {}, and the positions list it", amount_.to_string(),
                                                 shown(position.value().average_price))});
  note("trade_open_profit", check_open_profit(position.value()));
  note("trade_margin", check_margin(position.value()));
  note("trade_stop", fire_stop(position.value()));
  if (const auto left = read_position(); left && left->size.is_zero())
    position = open();
  note("trade_flatten", position ? flatten(position.value()) : assessment{verdict::failed, position.fault()});
  note("trade_money", check_money(*before, since_ms));
}

bool trade_check::close_position() {
  constexpr int tries_max = 3;
  for (int tries = 0; may_hold_ && tries < tries_max; ++tries) {
    if (tries == 0 && session_.settings().warn)
      session_.settings().warn("closing the position in " + rules_.name + ", which takes some seconds");
    if (!session_.connection().is_ready())
      static_cast<void>(session_.log_in(false));
    auto exit = next_order(venues::side::sell);
    exit.reduce_only = true;
    session_.send(std::move(exit));
    session_.connection().pause(session_.lag()); // until then a list may lack the buy
    const auto position = read_position();
    may_hold_ = !position || !position->size.is_zero();
  }
  session_.clean_up();
  return !may_hold_;
}

base::duration trade_check::patience() const {
  return session_.lag() + session_.settings().timeout;
}

std::optional<venues::position_report> trade_check::read_position() {
  const auto answer = session_.ask(&venues::machine::list_positions);
  const auto* listed = answer.as<venues::positions_listed>();
  if (listed == nullptr || listed->unreadable != 0)
    return std::nullopt;
  venues::position_report own{rules_.name, {}, {}};
  for (const auto& position : listed->positions)
    if (position.instrument == rules_.name)
      own = position;
    else
      holds_others_ = holds_others_ || !position.size.is_zero();
  return own;
}

/// Gives the last reading, also if it has another size.
std::optional<venues::position_report> trade_check::await_position(numeric size, base::duration patience) {
  const auto& clock = session_.settings().clock;
  for (const auto end = clock.now().steady + patience;; session_.connection().pause(500ms))
    if (auto position = read_position(); !position || position->size == size || clock.now().steady >= end)
      return position;
}

venues::order_request trade_check::next_order(venues::side side) {
  venues::order_request order;
  order.instrument = rules_.name;
  order.side = side;
  order.kind = venues::order_kind::market;
  order.amount = amount_;
  order.label = label_ + std::to_string(++orders_);
  return order;
}

base::result<venues::position_report, std::string> trade_check::open() {
  may_hold_ = true;
  if (const auto answer = session_.send(next_order(venues::side::buy)); answer.failure)
    return base::failure{answer.failure->text};
  auto position = await_position(amount_, patience());
  if (!position || position->size != amount_)
    return base::failure{fmt::format("the positions do not list a market buy of {}", amount_.to_string())};
  return std::move(*position);
}

/// In the currency of the profit. A position's profit is the change of this figure.
numeric trade_check::worth_of(numeric size, numeric price) const {
  const auto sums = risk::worth_at(size, price);
  const auto own = rules_.is_inverse ? sums.inverse : sums.linear;
  return rules_.unit_size.is_zero() ? own : product(own, rules_.unit_size, base::rounding::nearest);
}

assessment trade_check::check_open_profit(const venues::position_report& position) const {
  if (!position.open_profit || position.mark_price.is_zero())
    return {verdict::not_checked, "the exchange does not state it with its mark price"};
  const auto value = worth_of(position.size, position.mark_price);
  const auto ours = value - worth_of(position.size, position.average_price);
  return {agree(ours, *position.open_profit, value) ? verdict::held : verdict::failed,
          fmt::format("a node counts {} {}, and the exchange {}", shown(ours), rules_.settlement_currency,
                      shown(*position.open_profit))};
}

assessment trade_check::check_margin(const venues::position_report& position) {
  const auto answer = session_.ask(&venues::machine::list_balances);
  const auto* listed = answer.as<venues::balances_listed>();
  const auto margin =
      listed != nullptr && listed->total ? listed->total : balance_in(answer, rules_.settlement_currency);
  if (!margin || !margin->initial_margin || !margin->maintenance_margin)
    return {verdict::failed, "the balances state no margin, so a node cannot warn before a liquidation"};
  const auto value = worth_of(position.size, mark_of(position)).magnitude();
  const bool is_comparable = !holds_others_ && margin->currency == rules_.settlement_currency;
  const bool is_sound = *margin->maintenance_margin > numeric{} &&
                        *margin->maintenance_margin <= *margin->initial_margin &&
                        (!is_comparable || *margin->maintenance_margin < value);
  return {is_sound ? verdict::held : verdict::failed,
          fmt::format("a position worth {} {} takes {} {} to open, and {} to keep", shown(value),
                      rules_.settlement_currency, shown(*margin->initial_margin), margin->currency,
                      shown(*margin->maintenance_margin))};
}

/// One stop lies just below the mark price and one just above, so the market's next move fires either.
assessment trade_check::fire_stop(const venues::position_report& position) {
  const auto mark = mark_of(read_position().value_or(position));
  const auto distance = part_of(mark, 10'000);
  std::vector<std::size_t> stops;
  std::string refusal;
  for (const auto trigger :
       {venues::trigger{on_tick(rules_, mark - distance, base::rounding::toward_zero), venues::stop_kind::stop_loss},
        venues::trigger{on_tick(rules_, mark + distance, base::rounding::away_from_zero),
                        venues::stop_kind::take_profit}}) {
    auto stop = next_order(venues::side::sell);
    stop.reduce_only = true;
    stop.trigger = trigger;
    if (const auto answer = session_.send(std::move(stop)); answer.failure)
      refusal = answer.failure->text;
    else
      stops.push_back(session_.orders().size() - 1);
  }
  const auto left = stops.empty() ? std::nullopt : await_position({}, stop_awaited_for);
  for (const auto index : stops)
    if (!session_.orders()[index].is_over)
      session_.cancel(index);
  if (!left)
    return {verdict::failed, stops.empty() ? refusal : "the positions could not be read"};
  if (!left->size.is_zero())
    return {verdict::not_checked, "the market has reached neither of two stops beside it within a minute"};
  return {verdict::held, "a reduce-only stop has fired, and has closed the position"};
}

assessment trade_check::flatten(const venues::position_report& position) {
  const auto mark = mark_of(read_position().value_or(position));
  auto exit = next_order(venues::side::sell);
  exit.kind = venues::order_kind::limit;
  exit.price = on_tick(rules_, mark - part_of(mark, 100), base::rounding::away_from_zero);
  exit.tif = venues::time_in_force::immediate_or_cancel;
  exit.reduce_only = true;
  if (const auto answer = session_.send(std::move(exit)); answer.failure)
    return {verdict::failed, answer.failure->text};
  if (const auto left = await_position({}, patience()); !left || !left->size.is_zero())
    return {verdict::failed, "a reduce-only sell 1 % below the mark price has not closed the position"};
  may_hold_ = false;
  return {verdict::held, "a reduce-only sell 1 % below the mark price has closed the position"};
}

/// With the fees that are no trade's. None: it cannot be read, or has a word that no node knows.
std::optional<numeric> trade_check::read_funding(std::int64_t since_ms) {
  const auto& settings = session_.settings();
  venues::funding_reading reading{*session::venue_of(settings.exchange).data, settings.login.own, since_ms,
                                  session_.exchange_ms()};
  while (const auto call = reading.next()) {
    const auto answer = session_.ask(&venues::machine::read, call->method, call->params);
    if (answer.failure ? !reading.skip() : !reading.take(answer.result).empty())
      return std::nullopt;
  }
  numeric sum;
  for (const auto& payment : reading.result().payments) {
    if (payment.instrument == rules_.name && !payment.unknown_word.empty())
      return std::nullopt;
    sum += payment.instrument == rules_.name ? payment.amount : numeric{};
  }
  return sum;
}

assessment trade_check::check_money(const venues::balance_report& before, std::int64_t since_ms) {
  if (const auto left = read_position(); !left || !left->size.is_zero() || holds_others_)
    return {verdict::not_checked, "it takes an account without positions"};
  session_.connection().pause(session_.lag());
  const auto answer = session_.ask(&venues::machine::list_fills_since, rules_.name, since_ms);
  const auto* listed = answer.as<venues::fills_listed>();
  const auto funding = read_funding(since_ms);
  const auto after = balance_in(session_.ask(&venues::machine::list_balances), before.currency);
  if (listed == nullptr || listed->fills.empty() || !funding || !after)
    return {verdict::failed, "the trades, the bookings or the balance could not be read, or have an unknown word"};
  numeric profit;
  numeric fees;
  for (const auto& fill : listed->fills) {
    profit += -worth_of(fill.side == venues::side::buy ? fill.amount : -fill.amount, fill.price);
    fees += fill.fee_currency.empty() || fill.fee_currency == before.currency ? fill.fee : numeric{};
  }
  const auto change = after->equity - before.equity;
  return {agree(profit - fees + *funding, change, worth_of(amount_, listed->fills.front().price)) ? verdict::held
                                                                                                  : verdict::failed,
          fmt::format("a node counts a profit of {} {}, fees of {} and funding of {}; the equity has changed by {}",
                      shown(profit), before.currency, shown(fees), shown(*funding), shown(change))};
}

} // namespace cafnode::exchange_check

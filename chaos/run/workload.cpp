#include "chaos/run/workload.hpp"

#include "actors/session/order_messages.hpp"
#include "chaos/plan/venues/simulated_venue.hpp"
#include "chaos/run/prices.hpp"
#include "sim/dialects/deribit/instruments.hpp"

#include <algorithm>
#include <array>
#include <utility>

namespace cafnode::chaos {

namespace {

// How long a user waits for an answer.
constexpr std::chrono::seconds own_patience{5};
constexpr std::chrono::seconds pool_patience{3};
constexpr std::chrono::milliseconds short_patience{300};

/// Every third amount goes to the market's twin, if it has one.
std::string instrument_of(const world_plan& plan, traded_kind kind, const user_operation& wanted) {
  if (const auto twin = market_of(plan).twin_instrument; !twin.empty() && wanted.amount.units() % 3 == 0)
    return std::string{twin};
  if (kind != traded_kind::spread)
    return kind == traded_kind::linear ? "BTC_USDC-PERPETUAL" : std::string{market_of(plan).instrument};
  const auto listed = sim::default_instruments(world::beginning, {});
  return std::ranges::find_if(listed, &sim::instrument::is_spread)->name;
}

/// Operations count contracts of 10 USD. One of the linear future is 0.0001 BTC.
base::numeric amount_of(const world_plan& plan, traded_kind kind, const user_operation& wanted) {
  return kind == traded_kind::linear ? base::numeric::from_units(wanted.amount.units() / 100'000)
                                     : market_of(plan).amount_of(wanted.amount);
}

/// The spread begins at 120.
base::numeric price_of(traded_kind kind, const user_operation& wanted) {
  const auto price = price_at(wanted.buys, wanted.ticks_away);
  return kind == traded_kind::spread ? price - price_at(true, 240) : price;
}

session::place_order placing(const world_plan& plan, traded_kind kind, const user_operation& wanted) {
  session::place_order asked;
  asked.instrument = instrument_of(plan, kind, wanted);
  asked.side = wanted.buys ? venues::side::buy : venues::side::sell;
  asked.amount = amount_of(plan, kind, wanted);
  asked.reduce_only = wanted.reduce_only;
  if (wanted.at_market) {
    asked.kind = venues::order_kind::market;
    return asked;
  }
  asked.price = price_of(kind, wanted);
  if (wanted.immediate)
    asked.tif = venues::time_in_force::immediate_or_cancel;
  asked.post_only = wanted.post_only && !wanted.immediate;
  return asked;
}

/// What a user heard of it, beside when. It has no outcome where it is not known what became of the request.
told_answer heard(told_answer asked, const session::order_outcome& outcome) {
  constexpr std::array words{"done", "refused", "in_doubt"};
  if (outcome.end != session::request_end::unknown)
    asked.outcome = words.at(static_cast<std::size_t>(outcome.outcome));
  if (!outcome.order.label.empty())
    asked.label = outcome.order.label;
  asked.order_id = outcome.order.order_id;
  asked.text = outcome.text;
  asked.reason = venues::to_string(outcome.reason);
  return asked;
}

/// Every fourth user does not wait for a cancel to leave.
session::cancel_order cancelling(std::size_t index, const std::string& label) {
  return {label, index % 4 == 0 ? std::chrono::milliseconds{1} : session::order_wait_max};
}

last_word heard_of(const session::order_outcome& answer) {
  constexpr std::array outcomes{last_word::done, last_word::refused, last_word::promised};
  if (answer.is_answered())
    return outcomes.at(static_cast<std::size_t>(answer.outcome));
  return answer.end == session::request_end::unknown     ? last_word::unknown
         : answer.end == session::request_end::not_found ? last_word::no_such
                                                         : last_word::unavailable;
}

session::edit_order edit_of(const pool_order& order, bool edits_back) {
  const auto amount = edits_back ? order.amount : order.edited_amount;
  return {order.id, order.edited_amount != order.amount ? std::optional{amount} : std::nullopt,
          edits_back ? order.price : order.edited_price, session::order_wait_max};
}

session::place_order placing_of(const pool_order& order, const std::string& instrument) {
  session::place_order wanted{
      order.id,     instrument, order.buys ? venues::side::buy : venues::side::sell, venues::order_kind::limit,
      order.amount, order.price};
  if (order.is_immediate)
    wanted.tif = venues::time_in_force::immediate_or_cancel;
  wanted.post_only = order.is_post_only;
  if (order.after_loss)
    wanted.after_loss = static_cast<orders::after_loss>(*order.after_loss);
  return wanted;
}

told_answer request_to(const computer& at, std::string connection, std::size_t operation, user_act act) {
  told_answer asked;
  asked.operation = operation;
  asked.node = at.name();
  asked.connection = std::move(connection);
  asked.act = act;
  return asked;
}

/// Asks a node that runs, and records request and answer. `done` is not called if the process ends first.
template<class Question>
void send(computer& at, told_answer asked, Question question, std::chrono::milliseconds patience,
          session::on_outcome done) {
  if constexpr (std::is_same_v<Question, session::edit_order>) {
    asked.amount = question.amount.value_or(asked.amount);
    asked.price = question.price.value_or(asked.price);
  }
  auto& told = at.told();
  const auto on_answer = [&told, number = told.ask(asked), asked,
                          done = std::move(done)](const session::order_outcome& said) {
    if (told.answer(number, heard(asked, said)))
      done(said);
  };
  auto& service = at.node()->orders();
  if constexpr (std::is_same_v<Question, session::place_order>)
    service.place(asked.connection, std::move(question), patience, on_answer);
  else if constexpr (std::is_same_v<Question, session::edit_order>)
    service.edit(asked.connection, std::move(question), patience, on_answer);
  else
    service.cancel(asked.connection, std::move(question), patience, on_answer);
}

} // namespace

workload::workload(world& where, std::uint64_t seed, bool users_vary)
    : world_{where},
      others_{where.exchange(), where.plan()},
      connections_{connections_of(where.plan())},
      orders_(connections_.size()) {
  if (where.plan().pool)
    pool_users_.emplace(seed, users_vary, market_of(where.plan()));
}

workload::own_order* workload::aim(const user_operation& wanted) {
  auto& placed = orders_[wanted.connection];
  return placed.empty() ? nullptr : &placed[placed.size() - 1 - wanted.aims_at % placed.size()];
}

bool workload::ask(std::size_t index, const user_operation& wanted) {
  if (pool_users_) {
    const auto calls = pool_users_->calls_for(wanted);
    open_calls_ += calls.size();
    for (const auto& each : calls)
      each.cancels_side ? cancel_side(each) : call_pool(each);
    return !calls.empty();
  }
  if (wanted.act == user_act::place)
    return ask_owner(index, wanted, placing(world_.plan(), connections_[wanted.connection].trades, wanted), {});
  auto* which = aim(wanted);
  if (which == nullptr)
    return false;
  return wanted.act == user_act::edit ? edit(index, wanted, *which)
                                      : ask_owner(index, wanted, cancelling(index, which->label), which->label);
}

bool workload::edit(std::size_t index, const user_operation& wanted, own_order& which) {
  if (!wanted.keeps_amount)
    which.wanted.amount = wanted.amount;
  if (!wanted.keeps_price)
    which.wanted.ticks_away = wanted.ticks_away;
  const auto kind = connections_[wanted.connection].trades;
  return ask_owner(
      index, wanted,
      session::edit_order{which.label, amount_of(world_.plan(), kind, which.wanted), price_of(kind, which.wanted)},
      which.label);
}

template<class Question>
bool workload::ask_owner(std::size_t index, const user_operation& wanted, Question question, std::string label) {
  const auto& name = connections_[wanted.connection].name;
  auto& at = *world_.find_connection(name);
  const auto record = at.node() != nullptr ? at.node()->board().find(name) : nullptr;
  if (!record || (!record->gate() && wanted.act != user_act::cancel))
    return false;
  auto asked = request_to(at, name, index, wanted.act);
  asked.label = std::move(label);
  send(at, std::move(asked), std::move(question), own_patience, [this, wanted](const session::order_outcome& said) {
    if (wanted.act == user_act::place && said.is_answered() && said.outcome != session::outcome::refused)
      orders_[wanted.connection].push_back({said.order.label, wanted});
  });
  return true;
}

void workload::call_pool(const pool_call& what) {
  const auto hear = [this, what, is_over = std::make_shared<bool>()](last_word how, const std::string& text) {
    if (std::exchange(*is_over, true))
      return;
    if (const auto next = pool_users_->hear(what, how, text, world_.age_us()))
      world_.time().agenda().at(world_.time().now() + std::chrono::milliseconds{50},
                                [this, next] { call_pool(*next); });
    else
      --open_calls_;
  };
  auto& at = *world_.computers()[what.via % world_.computers().size()];
  if (at.node() == nullptr)
    return hear(last_word::unavailable, at.name() + " does not run");
  const std::chrono::milliseconds patience = what.is_impatient ? short_patience : pool_patience;
  world_.time().agenda().at(world_.time().now() + patience + std::chrono::milliseconds{200},
                            [hear] { hear(last_word::unknown, "no answer"); });
  const auto done = [hear, &at](const session::order_outcome& answer) {
    hear(heard_of(answer), "via " + at.name() + ": " + answer.text);
  };
  const auto& order = pool_users_->orders()[what.order];
  auto asked = request_to(at, order.target, what.order, what.act);
  if (what.act == user_act::place) {
    send(at, std::move(asked), placing_of(order, pool_users_->instrument()), patience, done);
  } else if (what.act == user_act::edit) {
    asked.amount = order.amount; // unless the edit names another
    send(at, std::move(asked), edit_of(order, what.edits_back), patience, done);
  } else {
    send(at, std::move(asked), session::cancel_order{order.id, session::order_wait_max}, patience, done);
  }
}

/// It is recorded as a cancel of each order of that side.
void workload::cancel_side(const pool_call& what) {
  auto& at = *world_.computers()[what.via % world_.computers().size()];
  world_.time().agenda().at(world_.time().now() + pool_patience, [this] { --open_calls_; });
  if (at.node() == nullptr)
    return;
  const bool buys = pool_users_->orders()[what.order].buys;
  std::vector<std::pair<std::uint64_t, told_answer>> requests;
  for (std::size_t place = 0; place < pool_orders().size(); ++place)
    if (auto asked = request_to(at, std::string{pool_name}, place, user_act::cancel); pool_orders()[place].buys == buys)
      requests.emplace_back(at.told().ask(asked), asked);
  const auto done = [this, &at, requests, meant = pool_users_->begin_cancel_all(buys)](const auto& answer) {
    const bool holds = !at.weather().sealed && answer && answer.value().is_durable;
    const bool is_done = holds && answer.value().left == 0;
    for (auto [number, asked] : requests) {
      asked.outcome = is_done && std::ranges::count(meant, asked.operation) != 0 ? "done" : "";
      static_cast<void>(at.told().answer(number, std::move(asked)));
    }
    if (holds)
      pool_users_->end_cancel_all(meant, is_done ? last_word::done : last_word::promised, answer.value().is_complete(),
                                  world_.age_us());
  };
  at.node()->orders().cancel_all({std::string{pool_name}, {}, {{}, buys ? venues::side::buy : venues::side::sell}},
                                 pool_patience, done);
}

void workload::forget() {
  for (auto& each : orders_)
    each = {};
}

} // namespace cafnode::chaos

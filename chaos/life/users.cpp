#include "chaos/life/users.hpp"

#include "actors/session/order_messages.hpp"
#include "chaos/life/prices.hpp"
#include "runtime/process/ask.hpp"
#include "sim/market/instrument.hpp"

#include <algorithm>
#include <array>
#include <utility>

namespace cafnode::chaos {

namespace {

constexpr std::chrono::seconds patience{5}; // of a user, for an answer

std::string instrument_of(traded_kind kind) {
  if (kind != traded_kind::spread)
    return kind == traded_kind::linear ? "BTC_USDC-PERPETUAL" : "BTC-PERPETUAL";
  const auto listed = sim::default_instruments(world::beginning, {});
  return std::ranges::find_if(listed, &sim::instrument::is_spread)->name;
}

/// Operations count contracts of 10 USD. One of the linear future is 0.0001 BTC.
base::decimal amount_of(traded_kind kind, const user_operation& wanted) {
  return kind == traded_kind::linear ? base::decimal::from_raw(wanted.amount.raw() / 100'000) : wanted.amount;
}

/// The spread begins at 120.
base::decimal price_of(traded_kind kind, const user_operation& wanted) {
  const auto price = price_at(wanted.buys, wanted.ticks_away);
  return kind == traded_kind::spread ? price - price_at(true, 240) : price;
}

session::place_order placing(traded_kind kind, const user_operation& wanted) {
  session::place_order asked;
  asked.instrument = instrument_of(kind);
  asked.side = wanted.buys ? venues::side::buy : venues::side::sell;
  asked.amount = amount_of(kind, wanted);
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

/// What a user heard of it, beside when.
told_answer heard(told_answer asked, const session::order_outcome& outcome) {
  constexpr std::array words{"done", "refused", "in_doubt"};
  asked.outcome = words.at(static_cast<std::size_t>(outcome.outcome));
  if (!outcome.order.label.empty())
    asked.label = outcome.order.label;
  asked.order_id = outcome.order.order_id;
  asked.text = outcome.text;
  return asked;
}

} // namespace

users::users(world& where) : world_{where}, connections_{connections_of(where.plan())}, orders_(connections_.size()) {}

users::own_order* users::aim(const user_operation& wanted) {
  auto& placed = orders_[wanted.connection];
  return placed.empty() ? nullptr : &placed[placed.size() - 1 - wanted.aims_at % placed.size()];
}

bool users::ask(std::size_t index, const user_operation& wanted) {
  if (wanted.act == user_act::place)
    return ask_gate(index, wanted, placing(connections_[wanted.connection].trades, wanted), {});
  auto* which = aim(wanted);
  if (which == nullptr)
    return false;
  return wanted.act == user_act::edit ? edit(index, wanted, *which)
                                      : ask_gate(index, wanted, session::cancel_order{which->label}, which->label);
}

bool users::edit(std::size_t index, const user_operation& wanted, own_order& which) {
  if (!wanted.keeps_amount)
    which.wanted.amount = wanted.amount;
  if (!wanted.keeps_price)
    which.wanted.ticks_away = wanted.ticks_away;
  const auto kind = connections_[wanted.connection].trades;
  return ask_gate(index, wanted,
                  session::edit_order{which.label, amount_of(kind, which.wanted), price_of(kind, which.wanted)},
                  which.label);
}

template<class Question>
bool users::ask_gate(std::size_t index, const user_operation& wanted, Question question, std::string label) {
  const auto& name = connections_[wanted.connection].name;
  auto& at = *world_.find_connection(name);
  const auto record = at.node() != nullptr ? at.node()->board().find(name) : nullptr;
  const auto gate = record ? record->gate() : caf::actor{};
  if (!gate)
    return false;
  auto& told = at.told();
  told_answer asked;
  asked.operation = index;
  asked.node = at.name();
  asked.connection = name;
  asked.act = wanted.act;
  asked.label = std::move(label);
  const auto number = told.ask(asked);
  const auto on_answer = [this, number, wanted, asked, &told](const session::order_outcome& outcome) {
    const bool places = wanted.act == user_act::place && outcome.outcome != session::outcome::refused;
    if (told.answer(number, heard(asked, outcome)) && places)
      orders_[wanted.connection].push_back({outcome.order.label, wanted});
  };
  const auto on_silence = [number, asked, &told] { static_cast<void>(told.answer(number, asked)); };
  at.node()->world().spawn_function("user", [gate, question, on_answer, on_silence](process::process_base& self) {
    process::ask(
        self, gate, patience, question,
        [&self, on_answer](const session::order_outcome& outcome) {
          on_answer(outcome);
          self.quit();
        },
        [&self, on_silence](const caf::error&) {
          on_silence();
          self.quit();
        });
    return caf::behavior{[](caf::unit_t) {}};
  });
  return true;
}

void users::forget() {
  for (auto& each : orders_)
    each = {};
}

} // namespace cafnode::chaos

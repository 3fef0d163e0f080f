#pragma once

#include "actors/venues/machine.hpp"

#include <tuple>

namespace cafnode::session::recording {

/// The calls to a machine that a recording has, under their names there.
inline constexpr std::tuple recorded_calls{
    std::pair{"open", &venues::machine::open},
    std::pair{"lane_opened", &venues::machine::lane_opened},
    std::pair{"pinged", &venues::machine::pinged},
    std::pair{"tick", &venues::machine::tick},
    std::pair{"change", &venues::machine::change},
    std::pair{"answer_heartbeat", &venues::machine::answer_heartbeat},
    std::pair{"place", &venues::machine::place},
    std::pair{"edit", &venues::machine::edit},
    std::pair{"cancel_order", &venues::machine::cancel_order},
    std::pair{"look_up_order", &venues::machine::look_up_order},
    std::pair{"list_order_fills", &venues::machine::list_order_fills},
    std::pair{"cancel_all", &venues::machine::cancel_all},
    std::pair{"list_open_orders", &venues::machine::list_open_orders},
    std::pair{"query_label", &venues::machine::query_label},
    std::pair{"list_fills_since", &venues::machine::list_fills_since},
    std::pair{"list_closed_orders", &venues::machine::list_closed_orders},
    std::pair{"list_more_closed_orders", &venues::machine::list_more_closed_orders},
    std::pair{"list_positions", &venues::machine::list_positions},
    std::pair{"list_instruments", &venues::machine::list_instruments},
    std::pair{"list_balances", &venues::machine::list_balances},
    std::pair{"read", &venues::machine::read},
    std::pair{"log_out", &venues::machine::log_out},
    std::pair{"abandon", &venues::machine::abandon}};

template<class Method>
[[nodiscard]] std::string_view name_of_call(Method method) {
  std::string_view name = "other";
  const auto look = [&](const auto& row) {
    if constexpr (std::is_same_v<decltype(row.second), Method>)
      name = row.second == method ? row.first : name;
  };
  std::apply([&](const auto&... rows) { (look(rows), ...); }, recorded_calls);
  return name;
}

// The arguments of a call are a list of words. Append fields: a reader takes the default for a missing word.

void each_word(auto& all, std::optional<venues::trigger>& of) {
  auto trigger = of.value_or(venues::trigger{});
  all(trigger.price, trigger.kind, trigger.by);
  of = trigger.price.is_zero() ? std::nullopt : std::optional{trigger};
}

void each_word(auto& all, venues::order_request& of) {
  all(of.instrument, of.side, of.kind, of.amount, of.price, of.label, of.tif, of.post_only, of.reduce_only,
      of.valid_until_ms, of.trigger);
}

void each_word(auto& all, venues::edit_request& of) {
  all(of.order_id, of.amount, of.price, of.post_only, of.reduce_only, of.valid_until_ms, of.instrument, of.side,
      of.label, of.keeps_amount, of.trigger);
}

void each_word(auto& all, venues::order_ref& of) {
  int flags = (of.in_batch ? 1 : 0) + (of.is_stop ? 2 : 0); // in one word, since another argument may follow
  all(of.instrument, of.order_id, of.label, flags);
  of.in_batch = flags % 2 != 0;
  of.is_stop = flags >= 2;
}

void each_word(auto& all, venues::live_settings& of) {
  all(of.channels, of.answer_deadline, of.query_deadline);
}

/// Without the credentials.
void each_word(auto& all, venues::machine_config& of) {
  auto& own = of.own;
  all(of.auth, of.heartbeat_interval, of.cancel_on_disconnect, of.channels, of.answer_deadline, of.query_deadline,
      of.follows_orders, of.cancel_after, of.timer_tag, own.bybit.category, own.bybit.settle_coins, own.okx.market,
      own.okx.trade_mode, own.binance.renew_after, own.binance.listen_key_every, own.orders_by_rest, of.nonce_seed);
}

class word_writer {
public:
  template<class... Values>
  void operator()(const Values&... values) {
    (add(values), ...);
  }

  std::vector<std::string> words;

private:
  template<class Value>
  void add(const Value& value) {
    if constexpr (std::is_convertible_v<Value, std::string_view>) {
      words.emplace_back(value);
    } else if constexpr (std::is_enum_v<Value> || std::is_integral_v<Value>) {
      words.push_back(std::to_string(static_cast<std::int64_t>(value)));
    } else if constexpr (std::is_same_v<Value, base::numeric>) {
      words.push_back(value.to_string());
    } else if constexpr (requires { value.count(); }) {
      add(value.count());
    } else if constexpr (std::is_same_v<Value, std::vector<std::string>>) {
      add(value.size());
      words.insert(words.end(), value.begin(), value.end());
    } else {
      auto copy = value;
      each_word(*this, copy);
    }
  }
};

} // namespace cafnode::session::recording

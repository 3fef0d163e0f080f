#include "actors/venues/binance/decode_account.hpp"

#include "actors/venues/account_figures.hpp"
#include "actors/venues/wire/json_plain.hpp"

#include <array>
#include <type_traits>

namespace cafnode::binance {

namespace {

using namespace venues::rest::fields;
using venues::cancel_cause;
using venues::order_state;

// The same fields in the same order, under their long and their short names.
constexpr key_set<15> order_keys{"order",
                                 9,
                                 {"orderId", "clientOrderId", "symbol", "side", "status", "price", "origQty",
                                  "executedQty", "updateTime", "avgPrice", "type", "timeInForce", "reduceOnly",
                                  "positionSide", "time"}};
constexpr key_set<16> update_keys{
    "order", 9, {"i", "c", "s", "S", "X", "p", "q", "z", "T", "ap", "o", "f", "R", "ps", "x", "er"}};
constexpr std::array<std::uint16_t, 9> order_fields{
    venues::field_id,    venues::field_label,  venues::field_instrument, venues::field_side,   venues::field_state,
    venues::field_price, venues::field_amount, venues::field_filled,     venues::field_updated};

constexpr key_set<10> trade_keys{
    "trade", 7, {"id", "orderId", "symbol", "time", "side", "price", "qty", "commission", "commissionAsset", "maker"}};
constexpr key_set<10> update_trade_keys{"trade", 7, {"t", "i", "s", "T", "S", "L", "l", "n", "N", "m"}};

constexpr key_set<14> position_keys{"position",
                                    0,
                                    {"symbol", "s", "positionAmt", "pa", "entryPrice", "ep", "positionSide", "ps",
                                     "updateTime", "markPrice", "liquidationPrice", "leverage", "unRealizedProfit",
                                     "positionInitialMargin"}};
constexpr key_set<2> income_keys{"income", 2, {"symbol", "time"}};
constexpr key_set<6> balance_keys{
    "balance", 2, {"asset", "walletBalance", "availableBalance", "unrealizedProfit", "initialMargin", "maintMargin"}};

/// What is needed of an order beside its report, to tell why it ended.
struct order_words {
  std::string_view status, time_in_force, execution;
  std::int64_t expiry_reason = 0;
};

bool read_order_state(reader& in, std::string_view name, order_state& to, std::string_view& word) {
  word = quoted(in);
  to = word == "NEW" || word == "PARTIALLY_FILLED"                             ? order_state::open
       : word == "FILLED" || word == "NEW_INSURANCE" || word == "NEW_ADL"      ? order_state::filled
       : word == "CANCELED" || word == "EXPIRED" || word == "EXPIRED_IN_MATCH" ? order_state::cancelled
       : word == "REJECTED"                                                    ? order_state::rejected
                                                                               : order_state::unknown;
  return to != order_state::unknown ? step_over(in)
                                    : in.fail(fault_kind::unknown_word, "is no state of an order", name, in.token());
}

bool read_id(reader& in, std::string_view name, std::string& to) {
  const auto found = in.peek() == '"' ? quoted(in) : in.token();
  bool is_digits = !found.empty() && found.size() <= 20;
  for (const char c : found)
    is_digits &= static_cast<unsigned char>(c - '0') <= 9;
  if (!is_digits)
    return in.fail(fault_kind::wrong_shape, "is not an id", name, in.token());
  to.assign(found);
  return step_over(in);
}

bool read_hedged(reader& in, std::string_view name, bool& to) {
  std::string_view side;
  const bool is_read = read_word(in, name, side);
  to = side == "LONG" || side == "SHORT";
  return is_read;
}

template<class Row>
bool read_order_field(reader& in, std::size_t key, std::string_view name, Row& row, order_words& words) {
  auto& to = row.order;
  switch (key) {
  case 0:
    return read_id(in, name, to.order_id);
  case 1:
    return in.text(name, to.label);
  case 2:
    return in.text(name, to.instrument);
  case 3:
    return read_side_of(in, name, "BUY", "SELL", to.side);
  case 4:
    return read_order_state(in, name, to.state, words.status);
  case 5:
    return read_exact(in, name, to.price);
  case 6:
    return read_exact(in, name, to.amount);
  case 7:
    return read_exact(in, name, to.filled);
  case 8:
    return in.whole(name, to.updated_ms);
  case 9:
    return read_rounded(in, name, to.average_price);
  case 10:
    to.kind = quoted(in) == "LIMIT" ? venues::order_kind::limit : venues::order_kind::market;
    return true;
  case 11:
    return read_word(in, name, words.time_in_force);
  case 12:
    return in.flag(name, to.reduce_only);
  case 13:
    return read_hedged(in, name, row.is_hedged);
  case 14:
    return std::is_same_v<Row, order_update> ? read_word(in, name, words.execution) : in.whole(name, to.created_ms);
  default:
    return read_whole(in, name, words.expiry_reason);
  }
}

/// A cancel by the countdown looks like anybody's.
cancel_cause cause_of(const venues::order_report& order, const order_words& words) {
  const auto reason = words.expiry_reason;
  if (reason == 1 || reason == 3 || words.status == "EXPIRED_IN_MATCH")
    return cancel_cause::self_trade;
  if (reason != 0)
    return reason == 2 || reason == 9 ? cancel_cause::not_filled
           : reason == 4              ? cancel_cause::reduce_only
           : reason == 5              ? cancel_cause::liquidation
           : reason == 7              ? cancel_cause::expired
                                      : cancel_cause::other;
  if (words.status == "CANCELED")
    return cancel_cause::user;
  const bool was_not_to_rest =
      order.kind == venues::order_kind::market || words.time_in_force == "IOC" || words.time_in_force == "FOK";
  return was_not_to_rest && words.status == "EXPIRED" ? cancel_cause::not_filled : cancel_cause::other;
}

template<class Row, std::size_t N>
bool read_order(reader& in, const key_set<N>& keys, Row& to, order_words& words) {
  auto& order = to.order;
  const auto read = [&](std::size_t key, std::string_view name) { return read_order_field(in, key, name, to, words); };
  if (!venues::json::walk_plain(in, keys, read)) {
    order = {};
    words = {};
    const auto lacking = [&order](std::size_t key) {
      if (key < order_fields.size())
        order.lacks |= order_fields[key];
    };
    if (!in.walk_bearing(keys, read, lacking))
      return false;
  }
  if (order.label.empty() && (order.order_id.empty() || order.instrument.empty())) // ids count per symbol
    return in.fail(fault_kind::wrong_shape, "cannot be identified", "order");
  order.post_only = words.time_in_force == "GTX";
  if (order.state != order_state::cancelled && order.state != order_state::rejected)
    return true;
  to.is_expired = words.status == "EXPIRED";
  const auto cause = cause_of(order, words);
  order.cancel_reason = cause == cancel_cause::other ? words.status : to_string(cause);
  return true;
}

bool read_trade_field(reader& in, std::size_t key, std::string_view name, venues::fill_report& to) {
  switch (key) {
  case 0:
    return in.whole(name, to.trade_seq);
  case 1:
    return read_id(in, name, to.order_id);
  case 2:
    return in.text(name, to.instrument);
  case 3:
    return in.whole(name, to.at_ms);
  case 4:
    return read_side_of(in, name, "BUY", "SELL", to.side);
  case 5:
    return read_exact(in, name, to.price);
  case 6:
    return read_exact(in, name, to.amount);
  case 7:
    return read_rounded(in, name, to.fee);
  case 8:
    return in.is_null() || in.text(name, to.fee_currency);
  default:
    return in.flag(name, to.maker);
  }
}

bool read_trade(reader& in, const key_set<10>& keys, venues::fill_report& to) {
  bool is_usable = true;
  const bool is_read = in.walk_bearing(
      keys, [&](std::size_t key, std::string_view name) { return read_trade_field(in, key, name, to); },
      [&](std::size_t key) {
        constexpr std::array<std::uint16_t, 3> fields{venues::field_side, venues::field_price, venues::field_amount};
        is_usable = is_usable && key > 3;
        if (key >= 4 && key <= 6)
          to.lacks |= fields[key - 4];
      });
  to.trade_id = std::to_string(to.trade_seq);
  return is_read && (is_usable || in.fail(fault_kind::wrong_shape, "cannot be identified", "trade"));
}

} // namespace

bool read_row(reader& in, order_row& to) {
  order_words words;
  return read_order(in, order_keys, to, words);
}

[[gnu::flatten]] bool read_row(reader& in, order_update& to) {
  order_words words;
  to.begin = in.here();
  auto& order = to.order; // what an update need not have
  order.kind = venues::order_kind::limit;
  order.average_price = {};
  order.cancel_reason.clear();
  order.reduce_only = false;
  order.lacks = 0;
  const bool is_read = read_order(in, update_keys, to, words);
  to.execution = words.execution;
  order.created_ms = words.execution == "NEW" ? order.updated_ms : 0;
  return is_read;
}

bool read_update_fill(reader& in, venues::fill_report& to) {
  return read_trade(in, update_trade_keys, to);
}

bool read_row(reader& in, venues::fill_report& to) {
  return read_trade(in, trade_keys, to);
}

bool read_row(reader& in, income_row& to) {
  return in.walk(income_keys, [&](std::size_t key, std::string_view name) {
    return key == 0 ? in.text(name, to.symbol) : in.whole(name, to.at_ms);
  });
}

bool read_row(reader& in, position_row& to) {
  auto& position = to.position;
  bool has_size = false;
  base::numeric margin;
  const bool is_read = in.walk(position_keys, [&](std::size_t key, std::string_view name) {
    if (key == 13)
      margin = venues::json::figure_at(in).value_or(base::numeric{});
    if (key > 8)
      return key == 13 || read_position_figure(in, key - 9, position);
    has_size = has_size || key / 2 == 1;
    return key / 2 == 0   ? in.text(name, position.instrument)
           : key / 2 == 1 ? read_exact(in, name, position.size)
           : key / 2 == 2 ? read_rounded(in, name, position.average_price)
           : key / 2 == 3 ? read_hedged(in, name, to.is_hedged)
                          : in.whole(name, position.changed_ms);
  });
  if (position.leverage.is_zero() &&
      !margin.is_zero()) // version 3 has only the margin, which is the value over the leverage
    position.leverage =
        multiply_divide(position.size.magnitude(), position.mark_price, margin, base::rounding::nearest).rounded(0);
  return is_read && ((has_size && !position.instrument.empty()) ||
                     in.fail(fault_kind::wrong_shape, "has no symbol or no size", "position"));
}

bool read_row(reader& in, venues::balance_report& to) {
  base::numeric unrealized;
  const bool is_read = in.walk(balance_keys, [&](std::size_t key, std::string_view name) {
    if (key > 3)
      return read_balance_figure(in, key - 4, to);
    return key == 0 ? in.text(name, to.currency)
                    : read_rounded(in, name,
                                   key == 1   ? to.balance
                                   : key == 2 ? to.available
                                              : unrealized);
  });
  to.equity = to.balance + unrealized;
  return is_read;
}

venues::forced_by forced_close_of(std::string_view label) noexcept {
  return label.starts_with("autoclose-")              ? venues::forced_by::liquidation
         : label.starts_with("adl_autoclose")         ? venues::forced_by::deleveraging
         : label.starts_with("settlement_autoclose-") ? venues::forced_by::settlement
                                                      : venues::forced_by::none;
}

} // namespace cafnode::binance

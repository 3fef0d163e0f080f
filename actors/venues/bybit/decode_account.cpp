#include "actors/venues/bybit/decode_account.hpp"

#include "actors/venues/account_figures.hpp"
#include "actors/venues/wire/json_plain.hpp"
#include "actors/venues/wire/json_tree.hpp"
#include "runtime/base/points.hpp"

#include <array>

namespace cafnode::bybit {

namespace {

using venues::cancel_cause;
using venues::order_state;

constexpr key_set<19> order_keys{"order",
                                 9,
                                 {"orderId", "orderLinkId", "symbol", "side", "orderStatus", "price", "qty",
                                  "cumExecQty", "updatedTime", "createdTime", "avgPrice", "orderType", "timeInForce",
                                  "reduceOnly", "cancelType", "rejectReason", "positionIdx", "category", "marketUnit"}};
constexpr std::array<std::uint16_t, 9> order_fields{
    venues::field_id,    venues::field_label,  venues::field_instrument, venues::field_side,   venues::field_state,
    venues::field_price, venues::field_amount, venues::field_filled,     venues::field_updated};

constexpr key_set<18> execution_keys{"execution",
                                     9,
                                     {"execId", "orderId", "symbol", "execTime", "execType", "side", "execPrice",
                                      "execQty", "orderLinkId", "execFee", "feeCurrency", "isMaker", "seq", "category",
                                      "markPrice", "indexPrice", "orderPrice", "orderQty"}};

constexpr key_set<12> position_keys{"position",
                                    3,
                                    {"symbol", "side", "size", "avgPrice", "entryPrice", "positionIdx", "category",
                                     "updatedTime", "markPrice", "liqPrice", "leverage", "unrealisedPnl"}};

/// What is needed of an order beside its report, to tell why it ended.
struct order_words {
  std::string_view time_in_force, cancel_type, unit;
  bool is_deactivated = false;
};

bool read_order_state(reader& in, order_state& to) {
  const auto word = quoted(in);
  to = word == "New" || word == "PartiallyFilled"                                          ? order_state::open
       : word == "Filled"                                                                  ? order_state::filled
       : word == "Cancelled" || word == "PartiallyFilledCanceled" || word == "Deactivated" ? order_state::cancelled
       : word == "Rejected"                                                                ? order_state::rejected
       : word == "Untriggered"                                                             ? order_state::untriggered
       : word == "Triggered"                                                               ? order_state::triggered
                                                                                           : order_state::unknown;
  return to != order_state::unknown
             ? step_over(in)
             : in.fail(fault_kind::unknown_word, "is no state of an order", "orderStatus", in.token());
}

bool read_hedged(reader& in, std::string_view key, bool& to) {
  std::int64_t index = 0;
  const bool read = in.token() == "0" || read_whole(in, key, index);
  to = index != 0;
  return read;
}

bool read_order_field(reader& in, std::size_t key, std::string_view name, order_row& row, order_words& words) {
  auto& to = row.order;
  switch (key) {
  case 0:
    return in.text(name, to.order_id);
  case 1:
    return in.text(name, to.label);
  case 2:
    return in.text(name, to.instrument);
  case 3:
    return read_side(in, name, to.side);
  case 4:
    words.is_deactivated = quoted(in) == "Deactivated";
    return read_order_state(in, to.state);
  case 5:
    return read_exact_or_blank(in, name, to.price);
  case 6:
    return read_exact(in, name, to.amount);
  case 7:
    return read_exact_or_blank(in, name, to.filled);
  case 8:
    return read_whole(in, name, to.updated_ms);
  case 9:
    return read_whole(in, name, to.created_ms);
  case 10:
    return read_rounded(in, name, to.average_price);
  case 11:
    to.kind = quoted(in) == "Limit" ? venues::order_kind::limit : venues::order_kind::market;
    return true;
  case 12:
    return read_word(in, name, words.time_in_force);
  case 13:
    return in.flag(name, to.reduce_only);
  case 14:
    return read_word(in, name, words.cancel_type);
  case 15:
    return read_word(in, name, row.reject_reason);
  case 16:
    return read_hedged(in, name, row.is_hedged);
  case 17:
    return read_word(in, name, row.category);
  default:
    return read_word(in, name, words.unit);
  }
}

cancel_cause cause_of(const order_row& row, const order_words& words) {
  const auto type = words.cancel_type;
  const auto reason = row.reject_reason;
  if (reason == "EC_PostOnlyWillTakeLiquidity")
    return cancel_cause::post_only;
  if (reason == "EC_DuplicatedClOrdID")
    return cancel_cause::duplicate_label;
  if (type == "CancelByDCP")
    return CAFNODE_MUTANT(bybit_dcp_is_user) ? cancel_cause::user : cancel_cause::connection_lost;
  if (type == "CancelBySmp" || reason.ends_with("BySelfMatch"))
    return cancel_cause::self_trade;
  if (reason == "EC_NoImmediateQtyToFill" || reason == "EC_NoEnoughQtyToFill" || reason == "EC_CancelForNoFullFill")
    return cancel_cause::not_filled;
  if (type == "CancelByReduceOnly")
    return cancel_cause::reduce_only;
  if (type.ends_with("Liq") || type.ends_with("Adl"))
    return cancel_cause::liquidation;
  if (type == "CancelBySettle" || type == "CancelByDelivery")
    return cancel_cause::expired;
  const bool has_type = !type.empty() && type != "UNKNOWN";
  if (type == "CancelByUser" || (!has_type && reason == "EC_PerCancelRequest"))
    return cancel_cause::user;
  const bool was_not_to_rest = words.time_in_force == "IOC" || words.time_in_force == "FOK";
  return !has_type && was_not_to_rest && row.order.state == order_state::cancelled ? cancel_cause::not_filled
                                                                                   : cancel_cause::other;
}

/// Bybit tells a failed amend or cancel, and a second order under a label, by a report with a `rejectReason`.
[[gnu::flatten]] void interpret(order_row& row, const order_words& words) {
  auto& order = row.order;
  const auto reason = row.reject_reason;
  const bool has_reason = !reason.empty() && reason != "EC_NoError";
  order.post_only = words.time_in_force == "PostOnly";
  if (order.kind == venues::order_kind::market)
    order.price = {}; // Bybit shows the worst price that it would allow
  if (words.unit == "quoteCoin" && order.kind == venues::order_kind::market) {
    order.amount = {};
    order.lacks |= venues::field_amount;
  }
  row.edit_failed = has_reason && (order.state == order_state::open || order.state == order_state::untriggered) &&
                    reason != "EC_CancelReplaceOrder";
  if (order.state == order_state::rejected) {
    row.edit_failed =
        reason == "EC_OrigClOrdIDDoesNotExist" || reason == "EC_TooLateToCancel" || reason == "EC_OrderNotExist";
    row.is_state = !row.edit_failed;
  } else if (order.state != order_state::cancelled) {
    return;
  }
  const auto cause = cause_of(row, words);
  if (cause == cancel_cause::post_only && order.filled.is_zero())
    order.state = order_state::rejected;
  const auto own_word = words.cancel_type.starts_with("Cancel") ? words.cancel_type : has_reason ? reason : "other";
  order.cancel_reason = cause == cancel_cause::other ? own_word.substr(0, 64) : to_string(cause);
}

/// A stop keeps its id and its trigger's fields when it fires, so only the status tells it from its order.
bool may_be_stop(const venues::order_report& order, const order_words& words) noexcept {
  if (order.state != order_state::cancelled)
    return order.state != order_state::open && order.state != order_state::filled && !order.post_only;
  // Nobody can cancel a market order, and a lost one that passed for fired would be sent to the market.
  return words.is_deactivated || (order.kind == venues::order_kind::market && words.cancel_type == "CancelByDCP");
}

/// Reads the row again, so that other orders do not pay for the keys of a stop.
[[gnu::cold, gnu::noinline]] bool complete_stop(reader& in, reader::mark begin, order_row& to) {
  constexpr std::int64_t arrival_max_ms = 1000;
  venues::json::tree row;
  in.go_to(begin);
  if (!read_tree(in, row))
    return false;
  auto& order = to.order;
  const auto price = venues::exact_in(row["triggerPrice"]).value_or(base::numeric{});
  if (price.is_zero() || !order.filled.is_zero()) // a trailing stop has neither a trigger nor a label at first
    return order.state != order_state::untriggered || order.label.empty() ||
           in.fail(fault_kind::bad_number, "cannot be read", "triggerPrice");
  const bool is_loss = (venues::whole_in(row["triggerDirection"]) == 1) == (order.side == venues::side::buy);
  order.trigger = {price, is_loss ? venues::stop_kind::stop_loss : venues::stop_kind::take_profit,
                   row["triggerBy"].text == "MarkPrice" ? venues::price_source::mark : venues::price_source::last};
  if (order.state == order_state::rejected && order.cause() != cancel_cause::duplicate_label &&
      (order.cause() == cancel_cause::reduce_only ||
       venues::whole_in(row["updatedTime"]) - venues::whole_in(row["createdTime"]) > arrival_max_ms))
    order.state = order_state::cancelled;
  return true;
}

/// The account's owner has made it, like any trade by others.
bool is_by_owner(std::string_view type) noexcept {
  return type == "BlockTrade" || type == "MovePosition" || type == "FutureSpread";
}

/// A split changes the size and the price together, and a dividend moves money. The nodes book neither.
bool is_corporate_action(std::string_view type) noexcept {
  return type == "ForwardSplitSettle" || type == "ForwardSplitOpen" || type == "ReverseSplitSettle" ||
         type == "ReverseSplitOpen" || type == "Dividend" || type == "CorporateAction";
}

[[gnu::cold, gnu::noinline]] void note_cause(execution_row& row) {
  using enum venues::forced_by;
  const auto type = row.type;
  row.fill.forced = type == "BustTrade"                      ? liquidation
                    : type == "AdlTrade"                     ? deleveraging
                    : type == "Delivery" || type == "Settle" ? settlement
                    : is_by_owner(type) || type.empty()      ? none
                                                             : unknown_word;
  if (row.fill.forced == unknown_word)
    row.fill.unknown_word = type.substr(0, 64);
  if (row.kind == execution_kind::position_change)
    row.fill.label.clear();
}

bool read_execution_kind(reader& in, execution_kind& to) {
  const auto word = quoted(in);
  if (word == "Trade")
    to = execution_kind::trade;
  else if (word == "Funding")
    to = execution_kind::funding;
  else if (word == "BustTrade" || word == "AdlTrade" || word == "Delivery" || word == "Settle" || is_by_owner(word) ||
           is_corporate_action(word))
    to = execution_kind::position_change;
  else
    return in.fail(fault_kind::unknown_word, "is no known kind of execution", "execType", in.token());
  return true;
}

bool read_execution_field(reader& in, std::size_t key, std::string_view name, execution_row& row) {
  auto& to = row.fill;
  switch (key) {
  case 0:
    return in.text(name, to.trade_id);
  case 1:
    return in.text(name, to.order_id);
  case 2:
    return in.text(name, to.instrument);
  case 3:
    return in.whole(name, to.at_ms);
  case 4:
    row.type = quoted(in);
    return read_execution_kind(in, row.kind);
  case 5:
    return read_side(in, name, to.side);
  case 6:
    return read_exact(in, name, to.price);
  case 7:
    return read_exact(in, name, to.amount);
  case 8:
    return in.text(name, to.label);
  case 9:
    return read_rounded(in, name, to.fee);
  case 10:
    return in.is_null() || in.text(name, to.fee_currency);
  case 11:
    return in.flag(name, to.maker);
  case 12:
    return is_blank(in) || in.whole(name, to.trade_seq);
  case 13:
    return read_word(in, name, row.category);
  case 14:
    return read_rounded(in, name, to.market.mark_price);
  case 15:
    return read_rounded(in, name, to.market.index_price);
  default:
    return read_exact_or_blank(in, name, key == 16 ? to.order_price : to.order_amount);
  }
}

} // namespace

bool read_row(reader& in, order_row& to) {
  order_words words;
  const auto begin = in.here();
  const auto read = [&](std::size_t key, std::string_view name) { return read_order_field(in, key, name, to, words); };
  if (!venues::json::walk_plain(in, order_keys, read)) {
    to = {};
    words = {};
    const auto lacking = [&to](std::size_t key) {
      if (key < order_fields.size())
        to.order.lacks |= order_fields[key];
    };
    if (!in.walk_bearing(order_keys, read, lacking))
      return false;
  }
  if (to.order.order_id.empty() && to.order.label.empty())
    return in.fail(fault_kind::wrong_shape, "has neither an id nor a label", "order");
  interpret(to, words);
  return !may_be_stop(to.order, words) || complete_stop(in, begin, to);
}

bool read_row(reader& in, execution_row& to) {
  bool is_usable = true;
  const bool read = in.walk_bearing(
      execution_keys, [&](std::size_t key, std::string_view name) { return read_execution_field(in, key, name, to); },
      [&](std::size_t key) {
        constexpr std::array<std::uint16_t, 3> fields{venues::field_side, venues::field_price, venues::field_amount};
        is_usable = is_usable && key > 3;
        if (key >= 5 && key <= 7)
          to.fill.lacks |= fields[key - 5];
      });
  if (read && to.kind != execution_kind::trade && to.kind != execution_kind::funding)
    note_cause(to);
  return read && ((is_usable && !to.fill.trade_id.empty()) ||
                  in.fail(fault_kind::wrong_shape, "cannot be identified", "execution"));
}

bool read_row(reader& in, position_row& to) {
  std::string_view side;
  auto& position = to.position;
  const bool read = in.walk(position_keys, [&](std::size_t key, std::string_view name) {
    switch (key) {
    case 0:
      return in.text(name, position.instrument);
    case 1:
      return read_word(in, name, side);
    case 2:
      return read_exact(in, name, position.size);
    case 3:
    case 4:
      return read_rounded(in, name, position.average_price);
    case 5:
      return read_hedged(in, name, to.is_hedged);
    case 7:
      return read_whole(in, name, position.changed_ms);
    default:
      return key == 6 ? read_word(in, name, to.category) : read_position_figure(in, key - 8, position);
    }
  });
  if (!read || position.size.is_zero())
    return read;
  if (position.size < base::numeric{} || (side != "Buy" && side != "Sell"))
    return in.fail(fault_kind::unknown_word, "is neither long nor short", "position", side);
  if (side == "Sell")
    position.size = -position.size;
  return true;
}

void complete_fee_currency(venues::fill_report& fill, venues::bybit_category category) {
  if (category == venues::bybit_category::spot) {
    // Where Bybit names no coin, its rule holds: a fee is taken from what is received, a rebate is paid in what is
    // given.
    fill.is_fee_in_base = fill.fee_currency.empty() ? (fill.side == venues::side::buy) == (fill.fee > base::numeric{})
                                                    : fill.instrument.starts_with(fill.fee_currency) &&
                                                          !fill.instrument.ends_with(fill.fee_currency);
    return;
  }
  if (!fill.fee_currency.empty())
    return;
  if (category == venues::bybit_category::inverse)
    fill.fee_currency = fill.instrument.substr(0, fill.instrument.rfind("USD"));
  else
    fill.fee_currency = fill.instrument.find("USDT") != std::string::npos ? "USDT" : "USDC";
}

} // namespace cafnode::bybit

#include "actors/venues/okx/decode_account.hpp"

#include "actors/venues/account_figures.hpp"
#include "actors/venues/wire/json_plain.hpp"
#include "runtime/base/points.hpp"

#include <algorithm>
#include <array>
#include <limits>

namespace cafnode::okx {

namespace {

using venues::cancel_cause;
using venues::order_state;

constexpr key_set<32> order_keys{
    "order", 9, {"ordId",     "clOrdId",    "instId",    "side",       "state",   "px",          "sz",
                 "accFillSz", "uTime",      "cTime",     "avgPx",      "ordType", "reduceOnly",  "cancelSource",
                 "posSide",   "tgtCcy",     "category",  "tag",        "reqId",   "amendResult", "code",
                 "msg",       "tradeId",    "fillPx",    "fillSz",     "fillFee", "fillFeeCcy",  "fillTime",
                 "execType",  "fillMarkPx", "fillIdxPx", "algoClOrdId"}};
constexpr std::array<std::uint16_t, 9> order_fields{
    venues::field_id,    venues::field_label,  venues::field_instrument, venues::field_side,   venues::field_state,
    venues::field_price, venues::field_amount, venues::field_filled,     venues::field_updated};
constexpr std::size_t first_trade_key = 22;

constexpr key_set<15> fill_keys{"fill",
                                9,
                                {"billId", "tradeId", "ordId", "instId", "fillTime", "clOrdId", "side", "fillPx",
                                 "fillSz", "fee", "feeCcy", "execType", "fillMarkPx", "fillIdxPx", "subType"}};
constexpr key_set<10> position_keys{
    "position", 3, {"instId", "pos", "posSide", "avgPx", "mgnMode", "uTime", "markPx", "liqPx", "lever", "upl"}};
constexpr key_set<4> result_keys{"result", 1, {"sCode", "sMsg", "ordId", "algoId"}};

/// What is needed of an order beside its report.
struct order_words {
  std::string_view type, cancel_source, unit, stop_label;
};

bool read_order_state(reader& in, order_state& to) {
  const auto word = quoted(in);
  to = word == "live" || word == "partially_filled"   ? order_state::open
       : word == "filled"                             ? order_state::filled
       : word == "canceled" || word == "mmp_canceled" ? order_state::cancelled
                                                      : order_state::unknown;
  return to != order_state::unknown ? step_over(in)
                                    : in.fail(fault_kind::unknown_word, "is no state of an order", "state", in.token());
}

bool is_one_side(std::string_view position_side) noexcept {
  return position_side == "long" || position_side == "short";
}

bool read_trade_field(reader& in, std::size_t key, std::string_view name, order_trade& to) {
  switch (key) {
  case 0:
    return read_word(in, name, to.id);
  case 1:
    return read_exact_or_blank(in, name, to.price);
  case 2:
    return read_exact_or_blank(in, name, to.amount);
  case 3:
    return read_rounded(in, name, to.fee);
  case 4:
    return read_word(in, name, to.fee_currency);
  case 5:
    return read_whole(in, name, to.at_ms);
  case 6:
    to.maker = quoted(in) == "M";
    return true;
  default:
    return read_rounded(in, name, key == 7 ? to.mark_price : to.index_price);
  }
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
    return read_order_state(in, to.state);
  case 5:
    return read_exact_or_blank(in, name, to.price);
  case 6:
    return read_exact(in, name, to.amount);
  case 7:
    return read_exact(in, name, to.filled);
  case 8:
  case 9:
    return read_whole(in, name, key == 8 ? to.updated_ms : to.created_ms);
  case 10:
    return read_rounded(in, name, to.average_price);
  case 11:
    return read_word(in, name, words.type);
  case 12:
    to.reduce_only = in.token() == R"("true")" || in.token() == "true";
    return true;
  case 13:
    return read_word(in, name, words.cancel_source);
  case 14:
    row.is_hedged = is_one_side(quoted(in));
    return true;
  case 15:
    return read_word(in, name, words.unit);
  case 16:
    return read_word(in, name, row.category);
  case 17:
    return read_word(in, name, row.tag);
  case 18:
    return read_word(in, name, row.edit_id);
  case 19:
    return read_word(in, name, row.edit_result);
  case 20:
    return read_word(in, name, row.code);
  case 21:
    return read_word(in, name, row.message);
  case 31:
    return read_word(in, name, words.stop_label);
  default:
    return read_trade_field(in, key - first_trade_key, name, row.trade);
  }
}

cancel_cause cause_of_source(std::string_view source) {
  switch (number_in(source)) {
  case 1:
    return cancel_cause::user;
  case 2:
  case 17:
  case 22:
  case 23:
    return cancel_cause::reduce_only;
  case 3:
  case 6:
    return cancel_cause::liquidation;
  case 7:
  case 10:
    return cancel_cause::expired;
  case 13:
  case 14:
  case 33:
    return cancel_cause::not_filled;
  case 20:
    return CAFNODE_MUTANT(okx_timer_is_user) ? cancel_cause::user : cancel_cause::connection_lost;
  case 31:
    return cancel_cause::post_only;
  case 32:
    return cancel_cause::self_trade;
  default:
    return cancel_cause::other;
  }
}

void complete_order(order_row& row, const order_words& words) {
  auto& order = row.order;
  if (!words.stop_label.empty()) // OKX gives the order that a stop makes a `clOrdId` of its own
    order.label = words.stop_label;
  const bool is_market = words.type == "market" || words.type == "optimal_limit_ioc";
  order.kind = is_market ? venues::order_kind::market : venues::order_kind::limit;
  order.post_only = words.type.ends_with("post_only");
  row.may_rest = !is_market && words.type != "ioc" && words.type != "fok";
  if (is_market)
    order.price = {};
  if (is_market && words.unit == "quote_ccy") {
    order.amount = {};
    order.lacks |= venues::field_amount;
  }
  if (order.state != order_state::cancelled)
    return;
  auto cause = cause_of_source(words.cancel_source);
  if (row.edit_result == "1" || (cause == cancel_cause::post_only && !row.edit_id.empty()))
    cause = cancel_cause::edit;
  if (cause == cancel_cause::post_only && order.filled.is_zero())
    order.state = order_state::rejected;
  if (cause == cancel_cause::other && !words.cancel_source.empty())
    order.cancel_reason.assign("cancel_source_").append(words.cancel_source.substr(0, 16));
  else
    order.cancel_reason = to_string(cause);
}

/// The numbers are those of OKX's bills.
venues::forced_by forced_by_sub_type(std::uint64_t number) noexcept {
  if (number >= 100 && number <= 107)
    return venues::forced_by::liquidation;
  if (number >= 125 && number <= 128)
    return venues::forced_by::deleveraging;
  return number == 112 || number == 113 ? venues::forced_by::settlement : venues::forced_by::none;
}

/// Whether the account's owner has asked for an order of this category, like for any trade by others.
bool is_by_owner(std::string_view category) noexcept {
  return category.empty() || category == "normal" || category == "twap" || category == "ddh" ||
         category == "auto_conversion";
}

/// Only a spot pair has a name of two parts, as BTC-USDT.
bool is_fee_in_base(const venues::fill_report& fill) noexcept {
  const std::string_view name = fill.instrument;
  const auto dash = name.find('-');
  return dash != std::string_view::npos && dash == name.rfind('-') && name.substr(0, dash) == fill.fee_currency;
}

bool read_fill_field(reader& in, std::size_t key, std::string_view name, fill_row& row) {
  auto& to = row.fill;
  switch (key) {
  case 0:
    return in.text(name, row.bill_id);
  case 1:
    return in.text(name, to.trade_id);
  case 2:
    return in.text(name, to.order_id);
  case 3:
    return in.text(name, to.instrument);
  case 4:
    return read_whole(in, name, to.at_ms);
  case 5:
    return in.text(name, to.label);
  case 6:
    return read_side(in, name, to.side);
  case 7:
    return read_exact(in, name, to.price);
  case 8:
    return read_exact(in, name, to.amount);
  case 9:
    return read_rounded(in, name, to.fee);
  case 10:
    return in.is_null() || in.text(name, to.fee_currency);
  case 11:
    to.maker = quoted(in) == "M";
    return true;
  case 14:
    to.forced = forced_by_sub_type(number_in(quoted(in)));
    return true;
  default:
    return read_rounded(in, name, key == 12 ? to.market.mark_price : to.market.index_price);
  }
}

/// The profit of a liquidation's order has its penalty, and that of its trade has not.
void add_penalty(reader& in, reader::mark start, order_trade& to) {
  static constexpr key_set<2> profit_keys{"order", 0, {"pnl", "fillPnl"}};
  const auto end = in.here();
  std::array<base::numeric, 2> profits{};
  std::size_t stated = 0;
  in.go_to(start);
  const bool is_read = in.walk(profit_keys, [&](std::size_t key, std::string_view name) {
    stated += quoted(in).empty() ? 0U : 1U;
    return read_rounded(in, name, profits.at(key));
  });
  if (is_read && stated == profits.size())
    to.fee += std::min(base::numeric{}, profits[0] - profits[1]);
  in.forget_fault(); // the trade counts also without its penalty
  in.go_to(end);
}

/// In a walk of its own: `order_keys` is full, and only a trade needs it.
[[gnu::noinline]] void add_margin_mode(reader& in, reader::mark start, order_trade& to) {
  static constexpr key_set<1> mode_keys{"order", 0, {"tdMode"}};
  const auto end = in.here();
  in.go_to(start);
  in.walk(mode_keys, [&](std::size_t, std::string_view name) { return read_word(in, name, to.margin_mode); });
  in.forget_fault();
  in.go_to(end);
}

/// OKX writes a fee that is paid as a negative number.
base::numeric fee_paid(base::numeric written) noexcept {
  return -written;
}

} // namespace

venues::fill_report order_row::fill() const {
  venues::fill_report made;
  made.trade_id = trade.id;
  made.order_id = order.order_id;
  made.label = order.label;
  made.instrument = order.instrument;
  made.side = order.side;
  made.price = trade.price;
  made.amount = trade.amount;
  made.fee = fee_paid(trade.fee);
  made.fee_currency = trade.fee_currency;
  made.trade_seq = number_in(trade.id);
  made.at_ms = trade.at_ms != 0 ? trade.at_ms : order.updated_ms;
  made.maker = trade.maker;
  made.lacks = static_cast<std::uint16_t>((order.lacks & venues::field_side) |
                                          (trade.price.is_zero() ? venues::field_price : 0) |
                                          (trade.amount <= base::numeric{} ? venues::field_amount : 0));
  made.market = {trade.index_price, trade.mark_price};
  made.is_fee_in_base = is_fee_in_base(made);
  made.forced = category.ends_with("liquidation") ? venues::forced_by::liquidation
                : category == "adl"               ? venues::forced_by::deleveraging
                : category == "delivery"          ? venues::forced_by::settlement
                                                  : venues::forced_by::none;
  if (made.forced == venues::forced_by::none && made.label.empty() && !is_by_owner(category)) {
    made.forced = venues::forced_by::unknown_word;
    made.unknown_word = category.substr(0, 64);
  }
  return made;
}

bool read_row(reader& in, order_row& to) {
  const auto start = in.here();
  order_words words;
  const auto read = [&](std::size_t key, std::string_view name) { return read_order_field(in, key, name, to, words); };
  if (!venues::json::walk_plain<venues::json::blanks::are_absent>(in, order_keys, read)) {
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
  complete_order(to, words);
  if (!to.trade.id.empty())
    add_margin_mode(in, start, to.trade);
  if (to.category.ends_with("liquidation") && to.trade.amount == to.order.filled)
    add_penalty(in, start, to.trade);
  return true;
}

bool read_row(reader& in, fill_row& to) {
  bool is_usable = true;
  const bool read = in.walk_bearing(
      fill_keys, [&](std::size_t key, std::string_view name) { return read_fill_field(in, key, name, to); },
      [&](std::size_t key) {
        constexpr std::array<std::uint16_t, 3> lacked{venues::field_side, venues::field_price, venues::field_amount};
        is_usable = is_usable && key > 5;
        if (key >= 6 && key <= 8)
          to.fill.lacks |= lacked[key - 6];
      });
  to.fill.fee = fee_paid(to.fill.fee);
  to.fill.is_fee_in_base = is_fee_in_base(to.fill);
  to.fill.trade_seq = number_in(to.fill.trade_id);
  if (to.fill.trade_id.empty() && to.fill.label.empty()) // a delivery or a transfer has its bill alone
    to.fill.trade_id.assign("bill").append(to.bill_id);
  return read && ((is_usable && !to.bill_id.empty() && !to.fill.trade_id.empty()) ||
                  in.fail(fault_kind::wrong_shape, "cannot be identified", "fill"));
}

bool read_row(reader& in, bill_row& to) {
  static constexpr key_set<3> bill_keys{"bill", 1, {"billId", "ordId", "mgnMode"}};
  return in.walk(bill_keys, [&](std::size_t key, std::string_view name) {
    return read_word(in, name, key == 0 ? to.bill_id : key == 1 ? to.order_id : to.margin_mode);
  });
}

bool read_row(reader& in, position_row& to) {
  std::string_view side;
  auto& position = to.position;
  const bool read = in.walk(position_keys, [&](std::size_t key, std::string_view name) {
    switch (key) {
    case 0:
      return in.text(name, position.instrument);
    case 1:
      return read_exact(in, name, position.size);
    case 3:
      return read_rounded(in, name, position.average_price);
    case 5:
      return read_whole(in, name, position.changed_ms);
    default:
      return key > 5 ? read_position_figure(in, key - 6, position)
                     : read_word(in, name, key == 2 ? side : to.margin_mode);
    }
  });
  to.is_hedged = is_one_side(side);
  return read && (to.is_hedged || side == "net" ||
                  in.fail(fault_kind::unknown_word, "is no side of a position", "posSide", side));
}

bool read_row(reader& in, result_row& to) {
  return in.walk(result_keys, [&](std::size_t key, std::string_view name) {
    return key == 0 ? read_code(in, name, to.code) : read_word(in, name, key == 1 ? to.message : to.order_id);
  });
}

} // namespace cafnode::okx

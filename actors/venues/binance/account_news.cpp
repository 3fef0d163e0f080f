#include "actors/venues/binance/account_news.hpp"

#include "actors/venues/binance/decode_answer.hpp"
#include "actors/venues/binance/decode_stop.hpp"
#include "actors/venues/forced_trade.hpp"

#include <algorithm>
#include <array>

namespace cafnode::binance {

namespace {

using venues::rest::fields::read_word;

constexpr key_set<4> event_keys{"frame", 0, {"e", "o", "a", "id"}};
constexpr key_set<1> account_update_keys{"a", 0, {"P"}};
constexpr std::string_view order_event = "ORDER_TRADE_UPDATE";
constexpr std::string_view account_event = "ACCOUNT_UPDATE";

// TRADE_LITE tells a fill a second time, without its fee. The others are of things that this version does not trade.
constexpr std::array<std::string_view, 5> ignored_events{"TRADE_LITE", "ACCOUNT_CONFIG_UPDATE", "GRID_UPDATE",
                                                         "STRATEGY_UPDATE", "CONDITIONAL_ORDER_TRIGGER_REJECT"};

/// What stands around the content of an event.
struct event_head {
  std::string_view type;
  reader::mark order = nullptr;
  reader::mark account = nullptr;
  std::int64_t id = 0;
  bool has_update = false; // it was read on the way, as usual
  bool is_usable = false;
};

bool read_event(reader& in, event_head& head, order_update& update) {
  const bool is_read = in.walk(event_keys, [&](std::size_t key, std::string_view name) {
    if (key == 0)
      return read_word(in, name, head.type);
    if (key == 3)
      return in.is_null() || in.whole(name, head.id);
    (key == 1 ? head.order : head.account) = in.here();
    if (key == 2 || head.type != order_event)
      return true;
    head.has_update = true;
    return in.record(head.is_usable, [&] { return read_row(in, update); });
  });
  if (!is_read || !is_whole(in))
    return false;
  if (head.has_update || (head.type != order_event && head.type != account_event))
    return true;
  const auto content = head.type == order_event ? head.order : head.account;
  if (content == nullptr)
    return in.fail(fault_kind::wrong_shape, "has no content", head.type);
  in.go_to(content);
  return head.type != order_event || in.record(head.is_usable, [&] { return read_row(in, update); });
}

} // namespace

venues::request_id account_news::receive(std::string_view text, reader& in) {
  event_head head;
  order_update update{std::get<venues::order_updated>(news_).order};
  if (!in.start(text) || !read_event(in, head, update) || (head.type == account_event && !read_positions(in))) {
    complain(fault_of(in), text);
    if (head.type == "listenKeyExpired")
      key_.expired();
    return 0;
  }
  if (head.is_usable)
    tell_order(update, in);
  else if (head.type == "ALGO_UPDATE")
    tell_stop(text, in);
  else if (head.id <= 0 && head.type != order_event && head.type != account_event)
    tell_other(head.type, text);
  for (const auto& note : in.notes())
    complain(note, text);
  return head.id > 0 ? static_cast<venues::request_id>(head.id) : 0;
}

void account_news::tell_order(order_update& update, reader& in) {
  auto& order = update.order;
  link_.stops().relabel(order);
  const auto forced = forced_close_of(order.label);
  if (update.execution == "TRADE" || update.execution == "CALCULATED") {
    venues::fill_report fill;
    bool is_usable = false;
    in.go_to(update.begin);
    in.record(is_usable, [&] { return read_update_fill(in, fill); });
    fill.label = order.label;
    fill.forced = forced;
    // No order of ours made a forced trade, so nothing else tells of it before positions are compared.
    if (is_usable && forced != venues::forced_by::none)
      link_.out().emit(
          venues::upkeep_failed{venues::forced_trade_text("Binance", fill, "trade " + fill.trade_id), {}, fill});
    else if (is_usable && !fill.amount.is_zero())
      link_.out().emit(venues::filled{std::move(fill)});
  }
  if (forced != venues::forced_by::none)
    return;

  link_.heard(update);
  if (!link_.is_over())
    link_.out().emit(news_);
}

void account_news::tell_stop(std::string_view text, reader& in) {
  algo_row row;
  if (!in.start(text) || !read_algo_update(in, row))
    return complain(fault_of(in), text);
  link_.stops().note(row);
  link_.out().emit(venues::order_updated{std::move(row.order)});
}

/// An account in one-way mode may be told of the two empty sides of hedge mode too.
bool account_news::read_positions(reader& in) {
  std::vector<position_row> rows;
  const bool is_read = in.walk(account_update_keys, [&](std::size_t, std::string_view name) {
    return in.records(name, rows, [&in](position_row& row) { return read_row(in, row); });
  });
  if (std::ranges::any_of(rows, [](const auto& row) { return row.is_hedged && !row.position.size.is_zero(); }))
    link_.refuse_hedge_mode();
  for (auto& row : rows)
    if (is_read && !row.is_hedged && !link_.is_over())
      link_.out().emit(venues::position_changed{std::move(row.position)});
  return is_read;
}

void account_news::tell_other(std::string_view type, std::string_view text) {
  if (type == "listenKeyExpired")
    key_.expired();
  else if (type == "MARGIN_CALL")
    link_.out().emit(venues::upkeep_failed{"margin call: Binance says that a position is close to its liquidation"});
  else if (std::ranges::find(ignored_events, type) == ignored_events.end())
    complain({fault_kind::unknown_message, "an event of the type '" + std::string{type.substr(0, 40)} + "'"}, text);
}

void account_news::complain(venues::protocol_fault fault, std::string_view text) {
  if (key_.is_in(text))
    fault = {fault.kind, "a frame of the private lane cannot be read; it is not shown, as it names the listen key"};
  link_.complain(fault);
}

} // namespace cafnode::binance

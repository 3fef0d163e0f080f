#include "actors/venues/okx/account_news.hpp"

#include "actors/venues/forced_trade.hpp"

namespace cafnode::okx {

void account_news::tell(decoded_frame& frame) {
  if (frame.head.kind == channel_kind::orders) {
    for (auto& one : frame.orders)
      tell_order(one);
  } else if (frame.head.kind == channel_kind::positions) {
    for (auto& one : frame.positions)
      tell_position(one);
  } else {
    link_.complain(
        {fault_kind::foreign_channel, "not subscribed here: " + std::string{frame.head.channel.substr(0, 100)}});
  }
}

void account_news::tell_order(order_row& row) {
  if (row.is_hedged)
    link_.refuse_hedge_mode();
  if (link_.is_over())
    return;
  auto& news = std::get<venues::order_updated>(news_);
  news.confirms_edit = false;
  if (!repeats_.is_repeat(row)) {
    if (!row.trade.id.empty())
      tell_trade(row);
    if (row.order.cancel_reason == to_string(venues::cancel_cause::connection_lost))
      timer_.on_fired(row.tag);
    news.confirms_edit = orders_.on_update(row);
  }
  // OKX shows even an order that cannot rest as live. Its end follows at once, and is what its caller waits for.
  if (!row.may_rest && row.order.state == venues::order_state::open)
    return;
  news.order = std::move(row.order);
  link_.out().emit(news_);
}

void account_news::tell_trade(const order_row& row) {
  auto fill = row.fill();
  fill.is_of_other_position = link_.is_other_margin_mode(row.trade.margin_mode);
  if (fill.is_of_other_position)
    link_.note_other_margin_mode(fill.instrument);
  if (fill.forced == venues::forced_by::none && row.trade.id != "0")
    return link_.out().emit(venues::filled{std::move(fill)});
  // No order of ours made this trade, so nothing else tells of it before positions are compared.
  if (fill.forced != venues::forced_by::none)
    link_.out().emit(venues::upkeep_failed{venues::forced_trade_text("OKX", fill, row.category), {}, fill});
}

void account_news::tell_position(position_row& row) {
  if (row.is_hedged && !row.position.size.is_zero())
    link_.refuse_hedge_mode();
  const bool is_of_our_mode = !link_.is_other_margin_mode(row.margin_mode);
  if (!is_of_our_mode && !row.position.size.is_zero() && !link_.is_over())
    link_.note_other_margin_mode(row.position.instrument);
  if (!row.is_hedged && is_of_our_mode && !link_.is_over())
    link_.out().emit(venues::position_changed{std::move(row.position)});
}

} // namespace cafnode::okx

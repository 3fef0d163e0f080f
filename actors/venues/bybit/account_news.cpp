#include "actors/venues/bybit/account_news.hpp"

#include "actors/venues/forced_trade.hpp"

namespace cafnode::bybit {

namespace {

[[gnu::cold, gnu::noinline]] void tell_failed_edit(connection& link, const order_row& row) {
  const bool would_cross = row.reject_reason == "EC_PostOnlyWillTakeLiquidity";
  const std::string what = would_cross    ? "the post-only order would have traded at once"
                           : row.is_state ? "the order is as it was"
                                          : "the order was not open any more";
  link.out().emit(venues::edit_failed{
      row.order.label, 0,
      "Bybit took the edit, and then refused it: " + what + " (" + std::string{row.reject_reason.substr(0, 64)} + ")",
      would_cross ? venues::refusal_reason::would_cross : venues::refusal_reason::exchange_refused});
}

/// No order of ours made this trade, so nothing else tells of it before positions are compared.
[[gnu::cold, gnu::noinline]] void warn_of_forced_trade(connection& link, const execution_row& row) {
  const auto& fill = row.fill;
  if (fill.forced == venues::forced_by::none)
    return;
  link.out().emit(venues::upkeep_failed{
      venues::forced_trade_text("Bybit", fill, std::string{row.type} + " " + fill.trade_id), {}, fill});
}

void tell_row(connection& link, order_row& row) {
  if (row.is_hedged) {
    link.refuse_hedge_mode(row.order.instrument);
    return;
  }
  if (row.edit_failed && !row.order.label.empty())
    tell_failed_edit(link, row);
  if (row.is_state)
    link.out().emit(venues::order_updated{std::move(row.order)});
}

void tell_row(connection& link, execution_row& row) {
  if (row.kind != execution_kind::trade)
    return warn_of_forced_trade(link, row);
  complete_fee_currency(row.fill, link.category());
  link.out().emit(venues::filled{std::move(row.fill)});
}

void tell_row(connection& link, position_row& row) {
  if (row.is_hedged)
    link.refuse_hedge_mode(row.position.instrument);
  else
    link.out().emit(venues::position_changed{std::move(row.position)});
}

template<class Row>
void tell_rows(connection& link, std::vector<Row>& rows) {
  for (auto& one : rows)
    if (link.serves(one.category) && !link.is_over())
      tell_row(link, one);
}

} // namespace

[[gnu::flatten]] void tell_account_news(connection& link, decoded_frame& frame) {
  const auto& head = frame.head;
  if (head.kind == topic_kind::orders)
    tell_rows(link, frame.orders);
  else if (head.kind == topic_kind::executions)
    tell_rows(link, frame.executions);
  else if (head.kind == topic_kind::positions)
    tell_rows(link, frame.positions);
  else if (!head.topic.starts_with("dcp"))
    link.complain({fault_kind::foreign_channel, "not subscribed here: " + std::string{head.topic.substr(0, 100)}});
}

} // namespace cafnode::bybit

#include "trading/pools/part_answers.hpp"

#include "actors/orders/fill_totals.hpp"
#include "actors/pool/state/pool_tables.hpp"

#include <fmt/format.h>

namespace cafnode::pool {

namespace {

/// The first reason and code of the parts, their average price, and the time of the oldest.
void add_details(session::order_outcome& sum, const std::vector<order_outcome>& parts) {
  orders::fill_totals priced; // the parts whose prices are known
  for (const auto& what : parts) {
    if (sum.reason == session::refusal_reason::none && what.is_answered())
      sum.reason = what.reason;
    sum.sent = std::max(sum.sent, what.sent);
    sum.code = sum.code == 0 ? what.code : sum.code;
    if (!what.order.average_price.is_zero())
      priced.add(what.order.average_price, what.order.filled);
    if (what.order.created_ms != 0 && (sum.order.created_ms == 0 || what.order.created_ms < sum.order.created_ms))
      sum.order.created_ms = what.order.created_ms;
  }
  sum.order.average_price = priced.average_price().value_or(base::numeric{});
}

} // namespace

part_answers::part_answers(std::string id, const order_wish& wish, std::size_t parts, on_answer done)
    : id_{std::move(id)},
      is_place_{std::holds_alternative<session::place_order>(wish)},
      is_cancel_{std::holds_alternative<session::cancel_order>(wish)},
      answers_(parts),
      left_{parts},
      done_{std::move(done)} {}

void part_answers::take(std::size_t part, order_outcome answer) {
  answers_[part] = std::move(answer);
  if (--left_ == 0)
    done_(whole());
}

void part_answers::take_ended(std::size_t part, const order_part& was, base::numeric filled) {
  auto answer = is_place_ ? as_done() : order_outcome{};
  answer.order.amount = std::max(was.amount, filled);
  answer.order.filled = filled;
  answer.order.state = filled < was.amount ? venues::order_state::cancelled : venues::order_state::filled;
  answer.executor = was.connection;
  take(part, std::move(answer));
}

order_outcome part_answers::whole() const {
  session::order_outcome sum{session::outcome::done, {}, 0, {}, id_};
  std::vector<std::string> executors, troubles;
  bool is_sure = true;
  for (std::size_t part = 0; part < answers_.size(); ++part) {
    const auto& what = answers_[part];
    const auto end = what.end;
    is_sure = is_sure && end != request_end::unknown && end != request_end::unavailable;
    if (end != request_end::answered || what.outcome == session::outcome::refused) {
      const bool is_barred =
          is_cancel_ && end == request_end::not_found; // one that an edit does not find may still come
      if (is_place_ || (!is_barred && !orders::is_over(what.order.state)))
        troubles.push_back(fmt::format("{}: {}", part_id(id_, part), what.text));
      sum.order.amount = sum.order.amount + what.order.amount;
      sum.order.filled = sum.order.filled + what.order.filled;
      continue;
    }
    const auto amount = sum.order.amount + what.order.amount, filled = sum.order.filled + what.order.filled;
    if (executors.empty() || !orders::is_over(what.order.state) || sum.order.state == venues::order_state::filled)
      sum.order = what.order;
    sum.order.amount = amount;
    sum.order.filled = filled;
    sum.outcome = std::max(sum.outcome, what.outcome);
    sum.text = sum.text.empty() ? what.text : sum.text;
    executors.push_back(what.executor);
  }
  add_details(sum, answers_);
  if (executors.empty() && is_sure) {
    sum.order.label.clear();
    sum.outcome = session::outcome::refused;
    sum.text = troubles.empty() ? "this order is over" : troubles.front();
    const bool is_filled = !sum.order.amount.is_zero() && sum.order.filled >= sum.order.amount;
    if (troubles.empty())
      sum.reason = is_filled ? session::refusal_reason::filled : session::refusal_reason::cancelled;
    if (troubles.empty() && is_cancel_ && !is_filled)
      sum.outcome = session::outcome::done;
    return sum;
  }
  if (!troubles.empty())
    return answer_of(request_end::unknown, fmt::format("done for {} of {} parts; {}", executors.size(), answers_.size(),
                                                       fmt::join(troubles, "; ")));
  sum.order.label = id_;
  sum.order.order_id.clear();
  sum.reason = sum.outcome == session::outcome::done ? session::refusal_reason::none : sum.reason;
  sum.code = sum.outcome == session::outcome::done ? 0 : sum.code;
  sum.executor = fmt::format("{}", fmt::join(executors, ","));
  sum.why_there = fmt::format("distributed: {} to {}", part_id(id_, 0), part_id(id_, answers_.size() - 1));
  return sum;
}

} // namespace cafnode::pool

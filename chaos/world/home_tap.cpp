#include "chaos/world/home_tap.hpp"

#include "chaos/judge/labels.hpp"

#include <fmt/format.h>

namespace cafnode::chaos {

namespace {

using base::numeric;

/// What a frame asks for that the log does not have.
struct unlogged_request {
  const orders::intent* order = nullptr;
  std::int64_t valid_until_ms = 0;
  numeric growth{};
};

bool is_named_in(std::string_view frame, const venues::order_report& order) {
  const auto has = [frame](std::string_view before, const std::string& name) {
    return !name.empty() && frame.find(fmt::format("{}{}\"", before, name)) != std::string_view::npos;
  };
  return has("\"", order.label) || has("id\":\"", order.order_id) || has("Id\":\"", order.order_id);
}

bool is_unlogged(const orders::intent& one, const orders::ledger& logged) {
  return was_sent_ahead(one.attempts.front().report.label) && one.attempts.front().planned_ms != 0 &&
         one.number > logged.last_number();
}

std::optional<unlogged_request> request_in(std::string_view frame, const orders::ledger& own,
                                           const orders::ledger& logged) {
  for (const auto& [number, one] : own.live()) {
    const auto& latest = one.latest();
    if (one.origin.key.empty() || !is_named_in(frame, latest.report))
      continue;
    if (!latest.edit)
      return is_unlogged(one, logged) ? std::optional{unlogged_request{&one, latest.valid_until_ms}} : std::nullopt;
    const auto* known = logged.find_attempt(latest.report.label);
    if (known != nullptr && known->edit && known->edit->valid_until_ms == latest.edit->valid_until_ms)
      return std::nullopt;
    return unlogged_request{&one, latest.edit->valid_until_ms, orders::open_amount(one) - one.remainder()};
  }
  return std::nullopt;
}

/// An exit leaves the node with no more than its holder has.
numeric amount_sent(const orders::intent& order) {
  return order.asked.reduce_only ? std::min(order.asked.amount, order.amount) : order.asked.amount;
}

/// It counts only new orders beside this request, which is the least that the home has drawn.
bool is_beyond(const risk::reserve& reserve, const unlogged_request& request, const orders::ledger& own,
               const orders::ledger& logged) {
  const auto draws_on_it = [&](const orders::intent& one) {
    const auto side = one.asked.side == venues::side::buy ? risk::reserve_kind::buy : risk::reserve_kind::sell;
    return (!one.asked.reduce_only || reserve.kind != risk::reserve_kind::requests) &&
           (risk::key_in(reserve.scope).empty() || risk::key_in(reserve.scope) == one.origin.key) &&
           (reserve.kind == risk::reserve_kind::requests ||
            (reserve.kind == side && reserve.instrument == one.asked.instrument) ||
            (reserve.kind == risk::reserve_kind::standing && one.asked.side == request.order->asked.side &&
             one.asked.instrument == request.order->asked.instrument));
  };
  const bool counts = reserve.kind == risk::reserve_kind::requests;
  auto drawn = counts ? numeric{} : request.growth;
  for (const auto& [number, one] : own.live())
    if (is_unlogged(one, logged) && draws_on_it(one))
      drawn += counts ? numeric::whole(1) : amount_sent(one);
  return draws_on_it(*request.order) && drawn > reserve.amount;
}

} // namespace

std::optional<std::string> breach_by_home(std::string_view frame, const pool::pool_picture& picture,
                                          const session::board& sessions, const std::string& node) {
  for (const auto& [name, row] : picture.tables().connections) {
    const auto record = row.node == node && row.number == pool::home_number ? sessions.find(name) : nullptr;
    const auto ledger = record && pool::is_direct(picture.tables().spec_of(row)) ? record->orders() : nullptr;
    const auto& logged = picture.state.ledger(name)->book();
    const auto request = ledger ? request_in(frame, ledger->book(), logged) : std::nullopt;
    if (!request)
      continue;
    const auto& block = row.said.block;
    if (!block.covers(request->order->origin.key, request->order->asked.instrument) ||
        request->valid_until_ms > block.until_ms)
      return "outside_block";
    for (const auto& each : row.reserves)
      if (is_beyond(each, *request, ledger->book(), logged))
        return "beyond_reserve";
  }
  return std::nullopt;
}

} // namespace cafnode::chaos

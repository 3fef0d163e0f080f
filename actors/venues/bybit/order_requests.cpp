#include "actors/venues/bybit/order_requests.hpp"

#include "actors/venues/bybit/errors.hpp"
#include "runtime/base/points.hpp"

#include <algorithm>

namespace cafnode::bybit {

namespace {

constexpr std::int64_t default_window_ms = 5000;

std::string op_of(std::uint8_t kind) {
  return kind == venues::endpoint_place  ? "order.create"
         : kind == venues::endpoint_edit ? "order.amend"
                                         : "order.cancel";
}

/// The coin in which a linear contract settles; empty where its symbol does not tell.
std::string_view settle_coin_of(std::string_view symbol) {
  const auto stem = symbol.substr(0, symbol.find('-'));
  if (stem.ends_with("USDT"))
    return "USDT";
  const bool is_dated = stem.size() < symbol.size();
  return stem.ends_with("PERP") || (is_dated && stem.find("USD") == std::string_view::npos) ? "USDC" : "";
}

/// Open orders are listed by settle coin, so one in another coin would be lost from sight. Empty: it may be placed.
std::string why_not_placed(const venues::order_request& order, const venues::bybit_settings& settings) {
  const auto& coins = settings.settle_coins;
  const auto coin = settings.category == venues::bybit_category::linear ? settle_coin_of(order.instrument) : "";
  if (!coin.empty() && !coins.empty() && std::find(coins.begin(), coins.end(), coin) == coins.end())
    return std::string{order.instrument} + " settles in " + std::string{coin} + ", which bybit.settle_coins leaves out";
  return std::string{unsupported_in(order, settings.category)};
}

} // namespace

order_requests::order_requests(rest_client& rest)
    : rest_{rest},
      link_{rest.link()},
      ledger_{{link_.config().answer_deadline, link_.config().query_deadline}, link_.config().pending_max} {}

std::optional<trade_request> order_requests::begin(venues::endpoint kind, std::string_view instrument,
                                                   std::int64_t valid_until_ms) {
  if (kind == venues::endpoint_cancel ? !ledger_.has_room() : !ledger_.has_room_for_owner())
    return std::nullopt;
  // Timestamp and window add up to `valid_until_ms`, however well the exchange's clock is known.
  receive_window window{link_.exchange_ms(), default_window_ms};
  if (valid_until_ms != 0 && valid_until_ms <= window.timestamp_ms)
    return std::nullopt;
  if (valid_until_ms != 0)
    window.window_ms = CAFNODE_MUTANT(bybit_fresh_window) ? 60'000 : valid_until_ms - window.timestamp_ms;
  const auto id = ledger_.add(kind, {venues::cost_class::matching, 1}, true, link_.now().steady);
  instruments_.emplace(id, instrument);
  return trade_request{id, window, link_.category()};
}

order_requests::request_id order_requests::place(const venues::order_request& order) {
  const auto head = begin(venues::endpoint_place, order.instrument, order.valid_until_ms);
  if (!head)
    return 0;
  if (auto why = why_not_placed(order, link_.config().own.bybit); !why.empty())
    unsupported_.push_back(
        {head->id, 0, venues::disposition::reject, std::move(why), false, venues::refusal_reason::bad_request});
  else
    link_.send(trade_lane, write_place(*head, order));
  return head->id;
}

order_requests::request_id order_requests::amend(const venues::edit_request& change) {
  const auto head = begin(venues::endpoint_edit, change.instrument, change.valid_until_ms);
  if (head)
    link_.send(trade_lane, write_amend(*head, change));
  return head ? head->id : 0;
}

order_requests::request_id order_requests::cancel(const venues::order_ref& order) {
  const auto head = begin(venues::endpoint_cancel, order.instrument, 0);
  if (head)
    link_.send(trade_lane, write_cancel(*head, order));
  return head ? head->id : 0;
}

std::string order_requests::take_instrument(request_id id) {
  auto found = instruments_.extract(id);
  return found ? std::move(found.mapped()) : std::string{};
}

void order_requests::on_answer(const frame_head& head) {
  const auto id = head.request_id();
  const auto request = ledger_.find(id);
  if (!head.code)
    return link_.complain({fault_kind::wrong_shape, "'retCode' is not there: " + std::string{head.op.substr(0, 40)}});
  deaf_.answered();
  if (!request) {
    // The owner of a late one was told "unknown", and finds the order by its label.
    if (!ledger_.take_late(id) && *head.code != code_restarting)
      link_.complain({*head.code == 0 ? fault_kind::unknown_reply : fault_kind::unsolicited_error,
                      failure_of("an answer to no request", *head.code, head.message).text});
    return on_error(head);
  }
  ledger_.settle(id);
  const auto instrument = take_instrument(id);
  link_.heard_time(head.exchange_ms, request->sent_at);
  if (head.limits.remaining || *head.code == code_over_rate)
    link_.out().emit(venues::rate_reported{static_cast<venues::endpoint>(request->kind), instrument, head.limits.limit,
                                           *head.code == code_over_rate ? 0 : *head.limits.remaining});
  if (*head.code == 0)
    return link_.out().emit(venues::order_acknowledged{id, std::string{head.order_id}});
  auto failure = failure_of(op_of(request->kind), *head.code, head.message);
  failure.request = id;
  link_.out().emit(failure);
  on_error(head);
}

/// What an error means for the connection.
void order_requests::on_error(const frame_head& head) {
  if (head.code == code_outside_window)
    rest_.refresh_time();
  else if (head.code == code_restarting && !std::exchange(has_told_ending_, true))
    link_.out().emit(venues::connection_ending{"10019: Bybit restarts the service behind the trade lane"});
}

void order_requests::take_deadlines() {
  ledger_.set_deadlines({link_.config().answer_deadline, link_.config().query_deadline});
}

void order_requests::fail_unanswered(const venues::ledger_entry& request, const std::string& why) {
  take_instrument(request.id);
  link_.out().emit(
      venues::request_failed{request.id, 0, venues::disposition::unknown, op_of(request.kind) + ": " + why});
}

bool order_requests::tick() {
  for (const auto& refusal : std::exchange(unsupported_, {})) {
    if (!ledger_.find(refusal.request))
      continue;
    ledger_.settle(refusal.request);
    take_instrument(refusal.request);
    link_.out().emit(refusal);
  }
  bool any = false;
  while (const auto late = ledger_.take_overdue(link_.now().steady)) {
    any = true;
    fail_unanswered(
        *late, "no answer within " +
                   std::to_string(std::chrono::ceil<std::chrono::milliseconds>(late->due - late->sent_at).count()) +
                   " ms");
    if (deaf_.unanswered(link_.now().steady))
      link_.give_up(venues::give_up::unavailable, "the trade lane answers no order any more");
  }
  return any;
}

std::optional<base::time_point> order_requests::next_due() const {
  return unsupported_.empty() ? ledger_.next_deadline() : link_.now().steady;
}

void order_requests::abandon() {
  while (const auto left = ledger_.take_any())
    fail_unanswered(*left, "the connection ended without an answer");
}

} // namespace cafnode::bybit

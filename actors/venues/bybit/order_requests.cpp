#include "actors/venues/bybit/order_requests.hpp"

#include "actors/venues/bybit/errors.hpp"
#include "runtime/base/points.hpp"

#include <algorithm>

namespace cafnode::bybit {

namespace {

constexpr std::int64_t default_window_ms = 5000;
constexpr std::size_t batch_max = 10; // of spot; Bybit's page on limits says so of all

std::string_view op_of(venues::endpoint kind) {
  if (kind == venues::endpoint_cancel_batch)
    return "order.cancel-batch";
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
    : order_calls{rest.link(), "trade", &op_of}, rest_{rest}, link_{rest.link()} {}

std::optional<trade_request> order_requests::begin(venues::endpoint kind, std::string_view instrument,
                                                   std::int64_t valid_until_ms) {
  const auto id = order_calls::begin(kind, instrument, valid_until_ms);
  if (id == 0)
    return std::nullopt;
  // Timestamp and window add up to `valid_until_ms`, however well the exchange's clock is known.
  receive_window window{link_.exchange_ms(), default_window_ms};
  if (valid_until_ms != 0)
    window.window_ms = CAFNODE_MUTANT(bybit_fresh_window) ? 60'000 : valid_until_ms - window.timestamp_ms;
  return trade_request{id, window, link_.category(), link_.config().own.self_trade};
}

order_requests::request_id order_requests::place(const venues::order_request& order) {
  const auto head = begin(venues::endpoint_place, order.instrument, order.valid_until_ms);
  if (!head)
    return 0;
  if (auto why = why_not_placed(order, link_.config().own.bybit); !why.empty())
    refuse({head->id, 0, venues::disposition::reject, std::move(why), false, venues::refusal_reason::bad_request});
  else
    send(venues::endpoint_place, *head, write_place(*head, order));
  return head->id;
}

order_requests::request_id order_requests::amend(const venues::edit_request& change) {
  const auto head = begin(venues::endpoint_edit, change.instrument, change.valid_until_ms);
  if (head)
    send(venues::endpoint_edit, *head, write_amend(*head, change));
  return head ? head->id : 0;
}

order_requests::request_id order_requests::cancel(const venues::order_ref& order) {
  const auto head =
      begin(order.in_batch ? venues::endpoint_cancel_batch : venues::endpoint_cancel, order.instrument, 0);
  if (head && order.in_batch)
    batches_.add(head->id, write_cancel_row(order));
  else if (head)
    send(venues::endpoint_cancel, *head, write_cancel(*head, order));
  return head ? head->id : 0;
}

void order_requests::send_batches() {
  for (const auto& each : batches_.take_unsent(batch_max)) {
    const trade_request head{each.ids.front(), {link_.exchange_ms(), default_window_ms}, link_.category()};
    send(venues::endpoint_cancel_batch, head, write_cancel_batch(head, each.rows));
  }
}

void order_requests::send(venues::endpoint kind, const trade_request& head, const std::string& frame) {
  if (link_.has_trade_lane())
    return link_.send(trade_lane, frame);
  const auto op = op_of(kind);
  rest_.ask({.path = "/v5/order/" + std::string{op.substr(op.find('.') + 1)},
             .body = std::string{rest_body_of(frame)},
             .is_urgent = kind != venues::endpoint_place && kind != venues::endpoint_edit,
             .order_request = head.id,
             .valid_until_ms = head.window.timestamp_ms +
                               (CAFNODE_MUTANT(rest_order_without_deadline) ? 60'000 : head.window.window_ms)},
            [this, id = head.id](const rest_outcome& answer) { on_rest_answer(id, answer); });
}

void order_requests::on_rest_answer(request_id id, const rest_outcome& answer) {
  auto failure = answer.failure;
  decoded_frame frame;
  if (auto fault = failure ? std::nullopt : decode_frame(*answer.result, answer.body, frame))
    failure = rest_.unreadable("/v5/order", std::move(*fault));
  if (!failure) {
    frame.head.limits = answer.limits;
    frame.head.exchange_ms = answer.exchange_ms;
    return on_answer(id, frame.head);
  }
  const auto batch = batches_.take_answered(id);
  for (const auto each : batch.empty() ? std::vector{id} : batch)
    fail(each, *failure);
}

/// The code of the whole is 0 also when single orders fail.
void order_requests::on_batch_answer(const std::vector<request_id>& ids, const frame_head& head) {
  const auto op = op_of(venues::endpoint_cancel_batch);
  const bool has_results = head.results.size() == ids.size();
  auto remaining = head.limits.remaining;
  for (std::size_t place = 0; place < ids.size(); ++place) {
    const auto result = *head.code != 0 ? batch_result{head.code, head.message}
                        : has_results   ? head.results[place]
                                        : batch_result{};
    if (result.code == code_over_rate)
      remaining = 0;
    if (!take(ids[place])) {
      static_cast<void>(was_late(ids[place]));
    } else if (result.code == 0) {
      link_.out().emit(venues::order_acknowledged{ids[place], {}});
    } else {
      auto failure = result.code ? failure_of(op, *result.code, result.message)
                                 : venues::request_failed{0, 0, venues::disposition::unknown,
                                                          std::string{op} + ": the answer lacks this order's result"};
      failure.request = ids[place];
      link_.out().emit(failure);
    }
  }
  if (remaining)
    link_.out().emit(venues::rate_reported{venues::endpoint_cancel_batch, {}, head.limits.limit, *remaining});
  on_error(head);
}

void order_requests::on_answer(request_id id, const frame_head& head) {
  if (!head.code)
    return link_.complain({fault_kind::wrong_shape, "'retCode' is not there: " + std::string{head.op.substr(0, 40)}});
  if (const auto ids = batches_.take_answered(id); !ids.empty())
    return on_batch_answer(ids, head);
  const auto request = take(id);
  if (!request) {
    if (!was_late(id) && *head.code != code_restarting)
      link_.complain({*head.code == 0 ? fault_kind::unknown_reply : fault_kind::unsolicited_error,
                      failure_of("an answer to no request", *head.code, head.message).text});
    return on_error(head);
  }
  link_.heard_time(head.exchange_ms, request->sent_at);
  if (head.limits.remaining || *head.code == code_over_rate)
    link_.out().emit(venues::rate_reported{request->kind, request->instrument, head.limits.limit,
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

} // namespace cafnode::bybit

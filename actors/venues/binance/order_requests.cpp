#include "actors/venues/binance/order_requests.hpp"

#include "actors/venues/binance/decode_stop.hpp"
#include "actors/venues/binance/venue.hpp"
#include "actors/venues/rest/query_string.hpp"
#include "actors/venues/wire/exact_number.hpp"
#include "runtime/base/points.hpp"

#include <algorithm>

namespace cafnode::binance {

namespace {

constexpr std::chrono::milliseconds clock_step_min{250};
constexpr std::chrono::hours clock_step_max{24}; // beyond that, the order's date is wrong
constexpr std::chrono::seconds clock_checked_every{5};
constexpr std::int64_t default_window_ms = 5000;
constexpr std::int64_t window_max_ms = 60'000;
constexpr std::size_t batch_max = 10;
constexpr const char* weight_is_kept =
    "the outgoing address has little weight left in this minute, and that is kept for cancels";
constexpr const char* batch_path = "/fapi/v1/batchOrders";

std::string_view method_of(venues::endpoint kind) {
  return kind == venues::endpoint_place  ? "order.place"
         : kind == venues::endpoint_edit ? "order.modify"
                                         : "order.cancel";
}

/// Only an order that may stay on the book needs a countdown.
bool may_stay_open(const venues::order_request& order) {
  return order.kind != venues::order_kind::market && order.tif != venues::time_in_force::immediate_or_cancel &&
         order.tif != venues::time_in_force::fill_or_kill;
}

} // namespace

order_requests::order_requests(rest_client& rest)
    : rest_{rest},
      link_{rest.link()},
      calls_{link_, "trade", &method_of},
      countdown_{rest, [this](const std::string& symbol, const auto& failure) { release(symbol, failure); }} {}

std::string order_requests::frame_of(request_id id, std::string_view method, parameters all,
                                     std::int64_t valid_until_ms) const {
  // Timestamp and window add up to `valid_until_ms`, however well the exchange's clock is known.
  receive_window window{link_.exchange_ms(), default_window_ms};
  if (valid_until_ms != 0)
    window.window_ms = CAFNODE_MUTANT(binance_fresh_window)
                           ? window_max_ms
                           : std::min(valid_until_ms - window.timestamp_ms, window_max_ms);
  return write_signed(id, method, std::move(all), link_.config().client_id, link_.secret(), window);
}

void order_requests::send(request_id id, std::string_view method, parameters all, std::int64_t valid_until_ms) {
  link_.send(trade_lane, frame_of(id, method, std::move(all), valid_until_ms));
}

void order_requests::not_sent(request_id id, std::string why, venues::refusal_reason reason) {
  calls_.refuse({id, 0, venues::disposition::retry, "not sent: " + std::move(why), false, reason});
}

std::string order_requests::why_no_orders(base::time_point now) const {
  if (link_.is_held_at(now))
    return "Binance has warned this outgoing address (429), and going on would get it banned";
  const auto now_ms = link_.exchange_ms() + (now - link_.now().steady) / std::chrono::milliseconds{1};
  return weight_.takes_orders(now_ms) ? countdown_.why_not_set(now) : weight_is_kept;
}

bool order_requests::refuse_if_held(request_id id) {
  if (link_.is_held())
    not_sent(id, why_no_orders(link_.now().steady), venues::refusal_reason::over_budget);
  return link_.is_held();
}

order_requests::request_id order_requests::place(const venues::order_request& order) {
  const auto id = calls_.begin(venues::endpoint_place, order.instrument, order.valid_until_ms);
  if (id == 0 || refuse_if_held(id))
    return id;
  if (const auto why = unsupported_in(order); !why.empty()) {
    calls_.refuse({id, 0, venues::disposition::reject, std::string{why}, false, venues::refusal_reason::bad_request});
    return id;
  }
  if (may_stay_open(order) && !order.reduce_only && !weight_.takes_orders(link_.exchange_ms())) {
    not_sent(id, weight_is_kept, venues::refusal_reason::over_budget);
    return id;
  }
  if (order.trigger) { // it is to outlive the connection, so it starts no countdown
    stops_.emplace(id, order.label);
    send(id, "algoOrder.place", stop_parameters(order, link_.config().own.self_trade), order.valid_until_ms);
    return id;
  }
  link_.symbols().placing(order.instrument, link_.now().steady);
  if (!link_.has_countdown() || !may_stay_open(order) || countdown_.comes_to_cover(order.instrument) ||
      CAFNODE_MUTANT(binance_order_before_timer))
    send(id, method_of(venues::endpoint_place), place_parameters(order, link_.config().own.self_trade),
         order.valid_until_ms);
  else if (countdown_.start(order.instrument))
    waiting_.push_back({id, order, link_.now().steady + link_.config().answer_deadline});
  else
    not_sent(id, "the countdown of its symbol cannot be set now", venues::refusal_reason::not_live);
  return id;
}

void order_requests::release(const std::string& symbol, const std::optional<venues::request_failed>& failure) {
  for (auto& one : std::exchange(waiting_, {})) {
    const auto valid_until_ms = one.order.valid_until_ms;
    if (one.order.instrument != symbol)
      waiting_.push_back(std::move(one));
    else if (failure && failure->code == code_unknown_symbol)
      calls_.refuse({one.id, failure->code, failure->disposition, failure->text, true, failure->reason});
    else if (failure)
      not_sent(one.id, "the countdown was not set: " + failure->text, venues::refusal_reason::not_live);
    else if (one.due <= link_.now().steady || (valid_until_ms != 0 && valid_until_ms <= link_.exchange_ms()) ||
             !countdown_.covers(symbol))
      not_sent(one.id, "the countdown was set too late", venues::refusal_reason::expired);
    else if (!refuse_if_held(one.id) &&
             !link_.out().send_held(one.id, trade_lane,
                                    frame_of(one.id, method_of(venues::endpoint_place),
                                             place_parameters(one.order, link_.config().own.self_trade),
                                             valid_until_ms)))
      not_sent(one.id, "a halt came, or a lease ended, while it was held back", venues::refusal_reason::not_live);
  }
}

order_requests::request_id order_requests::modify(const venues::edit_request& change) {
  const auto id = calls_.begin(venues::endpoint_edit, change.instrument, change.valid_until_ms);
  if (id == 0 || refuse_if_held(id))
    return id;
  edits_.emplace(id, sent_edit{change, link_.now().steady + link_.config().answer_deadline});
  send(id, method_of(venues::endpoint_edit), modify_parameters(change), change.valid_until_ms);
  return id;
}

order_requests::request_id order_requests::cancel(const venues::order_ref& order) {
  const auto id = calls_.begin(venues::endpoint_cancel, order.instrument, 0);
  if (id == 0)
    return 0;
  if (order.is_stop) {
    cancel_stop(id, order);
    return id;
  }
  // A cancel by label stays on the socket, where it cannot overtake its order.
  if (!weight_.takes_cancels(link_.exchange_ms()) && venues::parse_whole(order.order_id).has_value()) {
    batches_.add(id, std::string{order.order_id}, order.instrument);
    return id;
  }
  weight_.spend(1, link_.exchange_ms());
  send(id, method_of(venues::endpoint_cancel), order_parameters(order), 0);
  return id;
}

void order_requests::cancel_stop(request_id id, const venues::order_ref& stop) {
  stops_.emplace(id, stop.label);
  const auto name = stop_name(stop);
  if (weight_.takes_cancels(link_.exchange_ms()) || stop.order_id.empty()) {
    weight_.spend(1, link_.exchange_ms());
    return send(id, "algoOrder.cancel", {name}, 0);
  }
  venues::rest::call what{.path = stop_path, .is_urgent = true, .method = "DELETE", .order_request = id};
  venues::rest::add_parameter(what.query, name.name, name.value);
  rest_.ask(std::move(what), [this, id](const rest_outcome& answer) {
    if (calls_.take(id))
      tell_stop_outcome(id, venues::endpoint_cancel, answer.failure, answer.result);
    else
      static_cast<void>(calls_.was_late(id));
  });
}

void order_requests::tell_stop_outcome(request_id id, venues::endpoint kind,
                                       std::optional<venues::request_failed> failure, reader* result) {
  const auto label = std::move(stops_.extract(id).mapped());
  const bool is_cancel = kind == venues::endpoint_cancel;
  algo_row row;
  error_report said;
  if (!failure && !(is_cancel ? read_error(*result, said) && said.code == 200 : read_row(*result, row)))
    failure = rest_.unreadable("algoOrder", *result);
  if (failure) {
    failure->request = id;
    if (is_cancel && failure->code == code_stop_is_firing)
      failure->disposition = venues::disposition::gone;
    link_.out().emit(*failure);
  } else if (!is_cancel) {
    link_.stops().note(row);
    link_.out().emit(venues::order_accepted{id, std::move(row.order), {}});
  } else if (auto stop = link_.stops().take_cancelled(label, link_.exchange_ms())) {
    link_.out().emit(venues::order_accepted{id, std::move(*stop), {}});
  } else { // the stream tells its terms, or has done so
    link_.out().emit(venues::order_acknowledged{id, {}});
  }
}

void order_requests::heard_weight(limit_use told, base::time_point sent_at) {
  weight_.heard(told, link_.exchange_ms() - (link_.now().steady - sent_at) / std::chrono::milliseconds{1});
}

void order_requests::send_batches() {
  for (const auto& each : batches_.take_unsent(batch_max)) {
    auto what = symbol_call(batch_path, each.group, 1);
    venues::rest::add_parameter(what.query, "orderIdList", '[' + each.rows + ']');
    what.method = "DELETE";
    what.is_urgent = true;
    const auto done = [this, first = each.ids.front()](const rest_outcome& answer) { on_batch_answer(first, answer); };
    if (rest_.has_room(true))
      rest_.ask(std::move(what), done);
    else
      done({venues::request_failed{0, 0, venues::disposition::retry, "not sent: too many REST requests wait"}});
  }
}

/// The answer is a list in the order of the request, of orders and errors.
void order_requests::on_batch_answer(request_id first, const rest_outcome& answer) {
  const auto ids = batches_.take_answered(first);
  const auto take = [this](request_id id) {
    if (calls_.take(id))
      return true;
    static_cast<void>(calls_.was_late(id));
    return false;
  };
  const auto fail = [this](request_id id, venues::request_failed failure) {
    failure.request = id;
    link_.out().emit(failure);
  };
  std::vector<reader::mark> rows;
  auto failure = answer.failure;
  if (auto* in = answer.result; !failure) {
    const auto note_row = [&] {
      rows.push_back(in->here());
      return in->skip();
    };
    if (!in->each("answer", note_row) || rows.size() != ids.size())
      failure = rest_.unreadable(batch_path, *in);
  }
  for (std::size_t place = 0; place < ids.size(); ++place) {
    if (!take(ids[place]))
      continue;
    if (failure) {
      fail(ids[place], *failure);
      continue;
    }
    auto& in = *answer.result;
    error_report error{400};
    in.go_to(rows[place]);
    if (read_error(in, error) && error.code < 0) {
      fail(ids[place], failure_of(batch_path, error));
      continue;
    }
    in.go_to(rows[place]);
    tell_result(ids[place], venues::endpoint_cancel, false, in);
  }
}

/// Binance refuses an edit that changes nothing. The order is what was asked for, so it is the answer.
bool order_requests::ask_if_unchanged(const answer_frame& answer) {
  const auto edit = answer.error.code == code_no_change ? edits_.find(answer.id) : edits_.end();
  if (edit == edits_.end())
    return false;
  const auto& change = edit->second.change;
  if (!std::exchange(edit->second.changed_nothing, true))
    send(answer.id, "order.status", order_parameters({change.instrument, change.order_id, change.label}), 0);
  return true;
}

void order_requests::on_answer(const answer_frame& answer, reader& in) {
  if (!answer.has_error && answer.result == nullptr)
    return link_.complain({fault_kind::wrong_shape, "an answer has neither a result nor an error"});
  if (std::ranges::count(waiting_, answer.id, &waiting_order::id) != 0)
    return link_.complain({fault_kind::unknown_reply, "an answer to a request that was not sent"});
  if (ask_if_unchanged(answer))
    return;
  const auto edit = edits_.extract(answer.id);
  const auto request = calls_.take(answer.id);
  if (answer.error.code == code_outside_window || answer.error.code == code_late_at_engine)
    rest_.refresh_time();
  if (!request && !calls_.was_late(answer.id))
    link_.complain(
        {answer.has_error ? fault_kind::unsolicited_error : fault_kind::unknown_reply,
         answer.has_error ? failure_of("an answer to no request", answer.error).text : "an answer to no request"});
  if (!request)
    return;
  heard_weight(answer.weight, request->sent_at);
  tell_order_counts(answer, *request);
  const bool is_stop = stops_.contains(answer.id);
  if (is_stop && answer.has_error)
    return tell_stop_outcome(answer.id, request->kind, failure_of("algoOrder", answer.error), nullptr);
  if (!answer.has_error) {
    in.go_to(answer.result);
    if (is_stop)
      return tell_stop_outcome(answer.id, request->kind, std::nullopt, &in);
    return tell_result(answer.id, request->kind, edit && !edit.mapped().changed_nothing, in, request->sent_at);
  }
  auto failure = failure_of(method_of(request->kind), answer.error);
  failure.request = answer.id;
  link_.out().emit(failure);
}

/// An order that is dated before it was sent shows that Binance's clock was set back. Until the next sign of life,
/// deadlines would be too long, and a marker too early to prove anything.
void order_requests::check_clock(std::int64_t placed_ms, base::time_point sent_at) {
  const auto now = link_.now().steady;
  const auto early = std::chrono::milliseconds{link_.exchange_ms() - placed_ms} -
                     std::chrono::ceil<std::chrono::milliseconds>(now - sent_at);
  if (early < clock_step_min || early > clock_step_max || now < clock_checked_until_)
    return;
  clock_checked_until_ = now + clock_checked_every;
  rest_.refresh_time();
}

void order_requests::tell_result(request_id id, venues::endpoint kind, bool may_cancel, reader& in,
                                 std::optional<base::time_point> sent_at) {
  order_row row;
  bool is_usable = false;
  if (!in.record(is_usable, [&] { return read_row(in, row); }) || !is_usable)
    return link_.out().emit(venues::request_failed{id, 0, venues::disposition::unknown,
                                                   std::string{method_of(kind)} + ": the answer cannot be read"});
  auto& order = row.order;
  if (kind == venues::endpoint_place && sent_at && venues::rest::clock_offset::is_plausible(order.updated_ms))
    check_clock(order.updated_ms, *sent_at);
  const auto cause = order.cause();
  if (may_cancel && (cause == venues::cancel_cause::user || cause == venues::cancel_cause::other))
    order.cancel_reason = to_string(venues::cancel_cause::edit);
  if (kind == venues::endpoint_place && order.post_only && row.is_expired && order.filled.is_zero())
    return link_.out().emit(venues::request_failed{id, 0, venues::disposition::reprice,
                                                   "order.place: the post-only order would have traded at once", false,
                                                   venues::refusal_reason::would_cross});
  if (kind == venues::endpoint_place && order.created_ms == 0)
    order.created_ms = order.updated_ms;
  link_.stops().relabel(order);
  link_.heard(row);
  link_.out().emit(venues::order_accepted{id, std::move(order), {}});
}

void order_requests::tell_order_counts(const answer_frame& answer, const venues::rest::order_calls::taken& request) {
  if (request.kind == venues::endpoint_cancel)
    return;
  bool is_full = false;
  for (const auto& [use, rule] :
       {std::pair{answer.orders_per_10s, rate_rules[0]}, std::pair{answer.orders_per_minute, rate_rules[1]}}) {
    if (use.limit <= 0)
      continue;
    is_full = is_full || use.count >= use.limit;
    link_.out().emit(venues::rate_reported{request.kind, request.instrument, use.limit,
                                           std::max<std::int64_t>(use.limit - use.count, 0), rule.window});
  }
  if (answer.error.code == code_too_many_orders && !is_full)
    link_.out().emit(venues::rate_reported{request.kind, request.instrument, 0, 0, rate_rules[0].window});
}

bool order_requests::tick() {
  const auto now = link_.now().steady;
  std::erase_if(edits_, [now](const auto& one) { return one.second.due <= now; });
  std::erase_if(waiting_, [this, now](const waiting_order& one) {
    if (one.due <= now)
      not_sent(one.id, "the countdown of its symbol was not set in time", venues::refusal_reason::expired);
    return one.due <= now;
  });
  std::erase_if(stops_, [this](const auto& one) { return !calls_.waits(one.first); });
  countdown_.tick();
  send_batches();
  return calls_.tick();
}

std::optional<base::time_point> order_requests::next_due() const {
  if (batches_.has_unsent())
    return link_.now().steady;
  return sooner(calls_.next_due(), countdown_.next_due());
}

void order_requests::abandon() {
  countdown_.abandon();
  for (const auto& one : std::exchange(waiting_, {}))
    not_sent(one.id, "the connection ended before the countdown of its symbol was set",
             venues::refusal_reason::not_live);
  calls_.tick(); // tells those that were not sent
  calls_.abandon();
}

} // namespace cafnode::binance

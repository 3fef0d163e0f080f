#include "actors/venues/okx/order_requests.hpp"

#include "actors/venues/okx/encode.hpp"
#include "runtime/base/points.hpp"

#include <algorithm>

namespace cafnode::okx {

namespace {

using venues::disposition;
using venues::refusal_reason;

constexpr std::size_t cancels_of_batch_max = 20;

std::string_view op_of(venues::endpoint kind) {
  if (kind == venues::endpoint_cancel_batch)
    return "batch-cancel-orders";
  return kind == venues::endpoint_place ? "order" : kind == venues::endpoint_edit ? "amend-order" : "cancel-order";
}

} // namespace

order_requests::order_requests(rest_client& rest, instrument_codes& codes, cancel_timer& timer)
    : rest_{rest}, link_{rest.link()}, codes_{codes}, timer_{timer}, calls_{link_, "private", &op_of} {}

order_requests::request_id order_requests::place(const venues::order_request& order) {
  const auto id = calls_.begin(venues::endpoint_place, order.instrument, order.valid_until_ms);
  if (id == 0)
    return 0;
  if (const auto why = unsupported_in(order, link_.market()); !why.empty()) {
    refuse(id, disposition::reject, refusal_reason::bad_request, std::string{why});
    return id;
  }
  const bool may_rest = order.kind != venues::order_kind::market &&
                        order.tif != venues::time_in_force::immediate_or_cancel &&
                        order.tif != venues::time_in_force::fill_or_kill;
  return submit({.id = id,
                 .kind = venues::endpoint_place,
                 .instrument = order.instrument,
                 .label = order.label,
                 .arguments = place_arguments(order, link_.config(), link_.trade_mode()),
                 .valid_until_ms = order.valid_until_ms,
                 .lowers_risk = order.reduce_only,
                 .needs_timer = may_rest || !order.reduce_only});
}

order_requests::request_id order_requests::amend(const venues::edit_request& change) {
  const auto id = calls_.begin(venues::endpoint_edit, change.instrument, change.valid_until_ms);
  if (id == 0)
    return 0;
  // With the time, it is no other connection's either.
  const auto edit_id = std::to_string(link_.exchange_ms()) + 'e' + std::to_string(id);
  if (edits_.size() >= edits_max) // their callers have long stopped waiting
    edits_.clear();
  edits_[change.label] = edit_id;
  return submit({id, venues::endpoint_edit, change.instrument, change.label, amend_arguments(change, edit_id),
                 change.valid_until_ms, change.reduce_only});
}

order_requests::request_id order_requests::cancel(const venues::order_ref& order) {
  const auto* listed = order.in_batch ? codes_.find(order.instrument) : nullptr;
  const auto id =
      calls_.begin(listed != nullptr ? venues::endpoint_cancel_batch : venues::endpoint_cancel, order.instrument, 0);
  if (id == 0)
    return 0;
  std::erase_if(held_, [&](const operation& one) { // the cancel must not overtake its order
    const bool is_its = one.kind == venues::endpoint_place && one.label == order.label;
    if (is_its)
      refuse(one.id, disposition::reject, refusal_reason::cancelled, "cancelled before it was sent");
    return is_its;
  });
  if (listed == nullptr)
    return submit({id, venues::endpoint_cancel, std::string{order.instrument}, {}, cancel_arguments(order)});
  batches_.add(id, link_.config().own.orders_by_rest ? write_rest_row(order.instrument, cancel_arguments(order))
                                                     : write_cancel_row(listed->code, order));
  return id;
}

order_requests::request_id order_requests::submit(operation what) {
  const auto id = what.id;
  // It may have been listed since.
  if (codes_.find(what.instrument) == nullptr && (codes_.is_current() || !what.lowers_risk))
    codes_.refresh();
  if (!settle(what)) {
    what.held_until = link_.now().steady + link_.config().answer_deadline / 2; // the rest is for its answer
    held_.push_back(std::move(what));
  }
  return id;
}

bool order_requests::settle(const operation& what) {
  const auto* listed = codes_.find(what.instrument);
  const bool is_place = what.kind == venues::endpoint_place;
  const bool is_late = what.held_until && (*what.held_until <= link_.now().steady ||
                                           (what.valid_until_ms != 0 && what.valid_until_ms <= link_.exchange_ms()));
  if (listed == nullptr && (!what.lowers_risk || (codes_.is_current() && !codes_.is_loading()))) {
    const auto name = what.instrument.substr(0, 64);
    if (codes_.is_loading() && !is_late)
      return false;
    if (codes_.is_loading() || !codes_.is_current())
      refuse(what.id, disposition::retry, refusal_reason::not_live, "OKX has not told the instIdCode of " + name);
    else
      refuse(what.id, disposition::reject, refusal_reason::unknown_instrument,
             "OKX lists no " + name + " of the type " + std::string{word_of(link_.market())} + "; see okx.market");
  } else if (is_place && listed != nullptr && !listed->unusable.empty()) {
    refuse(what.id, disposition::reject, refusal_reason::bad_request, listed->unusable);
  } else if (is_late) {
    refuse(what.id, disposition::retry, refusal_reason::not_live,
           is_place ? timer_.why_not_set() : "it was held back for too long");
  } else if (what.needs_timer && !timer_.covers_orders()) {
    return false;
  } else if (link_.config().own.orders_by_rest || listed == nullptr) {
    send_by_rest(what.id, what.kind, write_rest_row(what.instrument, what.arguments), what.valid_until_ms);
  } else {
    const auto until_ms = what.valid_until_ms != 0 && CAFNODE_MUTANT(okx_no_exp_time) ? link_.exchange_ms() + 60'000
                                                                                      : what.valid_until_ms;
    const auto frame = write_operation(what.id, op_of(what.kind), until_ms, listed->code, what.arguments);
    if (!what.held_until || what.kind == venues::endpoint_cancel)
      link_.send(venues::first_lane, frame);
    else if (!link_.out().send_held(what.id, venues::first_lane, frame))
      refuse(what.id, disposition::retry, refusal_reason::not_master,
             "a halt came, or a lease ended, while it was held back");
  }
  return true;
}

void order_requests::send_by_rest(request_id id, venues::endpoint kind, std::string body, std::int64_t valid_until_ms) {
  const bool is_batch = kind == venues::endpoint_cancel_batch;
  const auto path = is_batch ? std::string{cancel_batch_path} : "/api/v5/trade/" + std::string{op_of(kind)};
  const auto done = [this, id, path](const rest_outcome& answer) {
    decoded_frame frame;
    frame.head.code = 0; // each row has its own
    if (!answer.failure && read_rows(*answer.result, frame.results))
      return on_answer(id, frame);
    const auto failure = answer.failure ? *answer.failure : rest_.unreadable(path, *answer.result);
    const auto batch = batches_.take_answered(id);
    for (const auto each : batch.empty() ? std::vector{id} : batch)
      calls_.fail(each, failure);
  };
  rest_.ask({.path = path,
             .body = std::move(body),
             .is_urgent = is_batch || kind == venues::endpoint_cancel,
             .order_request = id,
             .valid_until_ms = valid_until_ms},
            done);
}

void order_requests::refuse(request_id id, disposition how, refusal_reason why, std::string text) {
  calls_.refuse({id, 0, how, std::move(text), false, why});
}

void order_requests::release() {
  std::erase_if(held_,
                [this](const operation& one) { return link_.is_over() || !calls_.waits(one.id) || settle(one); });
}

bool order_requests::tick() {
  release();
  for (const auto& each : batches_.take_unsent(cancels_of_batch_max))
    if (link_.config().own.orders_by_rest)
      send_by_rest(each.ids.front(), venues::endpoint_cancel_batch, '[' + each.rows + ']', 0);
    else
      link_.send(venues::first_lane, write_cancel_batch(each.ids.front(), each.rows));
  return calls_.tick();
}

void order_requests::abandon() {
  for (const auto& one : std::exchange(held_, {}))
    refuse(one.id, disposition::retry, refusal_reason::not_live, "the connection ended before it was sent");
  calls_.abandon();
}

std::optional<base::time_point> order_requests::next_due() const {
  if (batches_.has_unsent())
    return link_.now().steady;
  return sooner(calls_.next_due(), held_.empty() ? std::nullopt : held_.front().held_until);
}

void order_requests::on_answer(request_id id, const decoded_frame& frame) {
  const auto& head = frame.head;
  const auto& results = frame.results;
  if (!head.code || (*head.code == 0 && results.empty())) // it runs into its deadline
    return link_.complain(
        {fault_kind::wrong_shape, "an answer without its code: " + std::string{head.op.substr(0, 40)}});
  const auto ids = batches_.take_answered(id);
  if (ids.empty())
    return on_result(id, head, results.empty() ? nullptr : &results.front());
  if (!results.empty() && results.size() != ids.size()) // they run into their deadline
    return link_.complain({fault_kind::wrong_shape, "the answer to a batch has not one result for each order"});
  for (std::size_t place = 0; place < ids.size() && !link_.is_over(); ++place)
    on_result(ids[place], head, results.empty() ? nullptr : &results[place], true);
}

void order_requests::on_result(request_id id, const frame_head& head, const result_row* result, bool is_of_batch) {
  const bool has_own_code = result != nullptr && (result->code != 0 || is_of_batch);
  const int code = !has_own_code ? *head.code : CAFNODE_MUTANT(okx_scode_ignored) ? 0 : result->code;
  const auto message = has_own_code ? result->message : head.message;
  if (const auto request = calls_.take(id)) {
    link_.heard_time(head.exchange_us / 1000, request->sent_at);
    if (code == 0)
      return link_.out().emit(venues::order_acknowledged{id, std::string{result->order_id}});
    auto failure = failure_of(op_of(request->kind), code, message);
    failure.request = id;
    on_failure(*request, std::move(failure));
  } else if (!calls_.was_late(id)) {
    link_.complain({code == 0 ? fault_kind::unknown_reply : fault_kind::unsolicited_error,
                    failure_of("an answer to no request", code, message).text});
  }
  if (code == code_not_logged_in)
    link_.give_up(venues::give_up::unavailable, "OKX has ended the login of the private lane");
}

void order_requests::on_failure(const venues::rest::order_calls::taken& request, venues::request_failed failure) {
  if (failure.code == code_over_rate || failure.code == code_over_account_rate)
    link_.out().emit(venues::rate_reported{request.kind, request.instrument});
  if (const auto* listed = codes_.find(request.instrument); listed != nullptr && failure.code == code_no_instrument) {
    failure.text +=
        "; OKX had listed " + request.instrument.substr(0, 64) + " with the instIdCode " +
        std::to_string(listed->code) +
        ": check okx.demo, and that the socket and REST are of one site; orders.by_rest: true needs no such code";
    codes_.refresh();
  }
  // Many connections that log in at once learn the account's level one after the other.
  const bool may_be_outdated = !link_.knows_trade_mode() || link_.trade_mode() != link_.config().own.okx.trade_mode;
  if (link_.is_spot() && may_be_outdated && failure.text.find("tdMode") != std::string::npos) {
    failure.disposition = disposition::retry;
    failure.reason = refusal_reason::not_live;
  }
  if (failure.reason == refusal_reason::no_funds && request.instrument.ends_with("-USD") &&
      link_.config().own.okx.quote_currency.empty())
    failure.text += "; this book spends USD, unless okx.quote_currency names another coin, such as USDC";
  link_.out().emit(failure);
}

bool order_requests::on_update(const order_row& row) {
  if (edits_.empty() || (row.edit_result.empty() && row.order.state == venues::order_state::open))
    return false;
  const auto edit = edits_.find(row.order.label);
  const bool is_its_result = edit != edits_.end() && edit->second == row.edit_id;
  if (edit == edits_.end() || (!is_its_result && row.order.state == venues::order_state::open))
    return false;
  edits_.erase(edit);
  if (!is_its_result || row.edit_result != "-1")
    return is_its_result && row.edit_result == "0";
  const auto code =
      static_cast<int>(std::min<std::uint64_t>(number_in(row.code.substr(0, row.code.find('_'))), 99'999'999));
  const auto failure = failure_of("OKX took the edit, and then refused it", code, row.message);
  link_.out().emit(
      venues::edit_failed{row.order.label, code,
                          code == 0 ? "OKX took the edit, and then refused it: the order is as it was" : failure.text,
                          failure.reason == refusal_reason::none ? refusal_reason::exchange_refused : failure.reason});
  return false;
}

} // namespace cafnode::okx

#include "actors/venues/deribit/errors.hpp"
#include "actors/venues/deribit/machine.hpp"
#include "actors/venues/deribit/refusal_reasons.hpp"

#include <algorithm>
#include <map>

namespace cafnode::deribit {

using venues::disposition;
using venues::fault_kind;
using venues::request_id;

namespace {

/// More currencies than futures can settle in; beyond it an exchange would be mad.
constexpr std::size_t parts_max = 32;

std::vector<std::string> parts_after(const std::vector<venues::instrument_rules>& futures) {
  std::vector<std::string> parts{std::string{part_spot}};
  for (const auto& future : futures)
    if (parts.size() < parts_max && !future.currency.empty() &&
        std::find(parts.begin(), parts.end(), future.currency) == parts.end())
      parts.push_back(future.currency);
  return parts;
}

/// The history lacks the newest trades, so its last page is followed by the recent ones.
void continue_with_recent(venues::fills_listed& page, std::int64_t recent_from_ms) {
  if (!page.has_more || page.next_ms() > recent_from_ms)
    page.continues_ms = recent_from_ms;
  page.has_more = true;
}

/// Leaves of a currency's trades those of one combination, each behind its legs.
void keep_combination(venues::fills_listed& page, std::string_view combination) {
  auto all = std::exchange(page.fills, {});
  if (page.has_more && !all.empty()) {
    page.continues_ms = all.back().at_ms;
    if (all.front().at_ms < page.continues_ms) // the next page begins with those, and has the rest of their legs
      std::erase_if(all, [&page](const auto& each) { return each.at_ms == page.continues_ms; });
  }
  std::multimap<std::string_view, const venues::fill_report*> legs;
  for (const auto& each : all)
    if (each.is_leg)
      legs.emplace(each.combination_trade_id, &each);
  for (const auto& each : all) {
    if (each.instrument != combination)
      continue;
    for (auto [leg, end] = legs.equal_range(each.trade_id); leg != end; ++leg)
      if (leg->second->label == each.label)
        page.fills.push_back(*leg->second);
    page.fills.push_back(each);
  }
}

venues::request_failed failure_of(const pending_request& request, const envelope& head) {
  const auto text = text_of_error(request.kind, head);
  return {request.id,
          head.code,
          disposition_of(head.code, head.reason, changes_orders(request.kind)),
          text,
          breaks_a_rule(head.code, head.reason),
          refusal_reason_of(head.code, text),
          find_error(head.code) == nullptr};
}

/// The answer to the cancel of a stop may show the stop as it was before.
[[gnu::cold, gnu::noinline]] void settle_stop_cancel(venues::event& answer, std::int64_t exchange_ms) {
  auto& [request, stop, fills] = std::get<venues::order_accepted>(answer);
  if (stop.state == venues::order_state::triggered) {
    answer = venues::request_failed{request, 0, disposition::gone, "private/cancel: the stop has fired"};
  } else if (stop.state == venues::order_state::untriggered) {
    stop.state = venues::order_state::cancelled;
    stop.cancel_reason = to_string(venues::cancel_cause::user);
    stop.updated_ms = std::max(stop.updated_ms, exchange_ms);
  }
}

/// Among the rows of one label, the order that a stop has made stands for the stop.
void drop_fired_stop(std::vector<venues::order_report>& rows) {
  if (std::ranges::any_of(rows, [](const auto& each) { return !each.trigger; }))
    std::erase_if(rows, [](const auto& each) { return each.trigger.has_value(); });
}

} // namespace

bool protocol_machine::takes_requests() const noexcept {
  return logged_in_ && progress_ <= progress::live && pending_.has_room_for_owner();
}

request_id protocol_machine::ask(request_kind kind, std::string_view key, std::string_view value, base::moment now,
                                 venues::outbox& out) {
  if (!takes_requests())
    return 0;
  const auto id = pending_.add(kind, now.steady);
  out.send(write_simple(memory_of_thread().writer, id, kind, key, value));
  return id;
}

/// Cancel-on-disconnect takes the stops of a socket too, and does not apply to HTTP.
template<class Request>
[[gnu::noinline]] request_id protocol_machine::post_stop(request_kind kind, const Request& stop, base::moment now,
                                                         venues::outbox& out) {
  const auto id = pending_.last_id() + 1;
  const auto body = write_stop(memory_of_thread().writer, id, stop);
  if (forbids_trading(config_.own.deribit.scope)) { // a signed request has all rights of the key; the socket is refused
    out.send(body);
    return pending_.add(kind, now.steady);
  }
  auto post = signed_post(kind, body, config_, base::to_unix_ms(now.wall) + exchange_lead_ms_, chance_);
  post.request = post.order_request = id;
  post.deadline = config_.answer_deadline * 9 / 10; // before the deadline that counts against the socket
  return out.ask(post) ? pending_.add(kind, now.steady) : 0;
}

/// Nothing that comes by HTTP speaks of the socket or of its login.
venues::event protocol_machine::outcome_of(const pending_request& request, const venues::http_answer& answer) {
  const auto failed = [&request](disposition how, const std::string& why) {
    return venues::request_failed{request.id, 0, how, std::string{method_of(request.kind)} + " by HTTP: " + why};
  };
  if (answer.status == 0)
    return failed(answer.sent ? disposition::unknown : disposition::retry, answer.fault);
  auto& memory = memory_of_thread();
  const auto padded = answer.body + std::string(64, ' ');
  const bool is_open = !memory.decoder.open({padded.data(), answer.body.size()}, memory.head);
  if (is_open && memory.head.kind == frame_kind::error)
    return failure_of(request, memory.head);
  if (venues::event accepted; is_open && memory.head.kind == frame_kind::result && !read_answer(request, accepted))
    return accepted;
  return failed(answer.status == 429 ? disposition::retry : disposition::unknown,
                "the answer with status " + std::to_string(answer.status) + " cannot be read");
}

request_id protocol_machine::place(const venues::order_request& order, base::moment now, venues::outbox& out) {
  if (!takes_requests())
    return 0;
  const auto kind = order.side == venues::side::buy ? request_kind::buy : request_kind::sell;
  if (order.trigger)
    return post_stop(kind, order, now, out);
  const auto id = pending_.add(kind, now.steady);
  out.send(write_place(memory_of_thread().writer, id, order));
  return id;
}

request_id protocol_machine::edit(const venues::edit_request& change, base::moment now, venues::outbox& out) {
  if (!takes_requests())
    return 0;
  if (change.trigger)
    return post_stop(request_kind::edit, change, now, out);
  const auto id = pending_.add(request_kind::edit, now.steady);
  out.send(write_edit(memory_of_thread().writer, id, change));
  return id;
}

request_id protocol_machine::cancel(std::string_view order_id, base::moment now, venues::outbox& out) {
  return ask(request_kind::cancel, "order_id", order_id, now, out);
}

request_id protocol_machine::cancel_order(const venues::order_ref& order, base::moment now, venues::outbox& out) {
  if (!order.order_id.empty())
    return cancel(order.order_id, now, out);
  if (!takes_requests())
    return 0;
  const auto id = pending_.add(request_kind::cancel_by_label, now.steady);
  out.send(write_by_label(memory_of_thread().writer, id, request_kind::cancel_by_label, order.label, order.instrument));
  return id;
}

request_id protocol_machine::cancel_by_label(std::string_view label, base::moment now, venues::outbox& out) {
  return ask(request_kind::cancel_by_label, "label", label, now, out);
}

request_id protocol_machine::cancel_all(std::string_view instrument, base::moment now, venues::outbox& out) {
  return instrument.empty() ? ask(request_kind::cancel_all, {}, {}, now, out)
                            : ask(request_kind::cancel_all_of_instrument, "instrument_name", instrument, now, out);
}

request_id protocol_machine::list_open_orders(base::moment now, venues::outbox& out) {
  return ask(request_kind::open_orders, {}, {}, now, out);
}

/// Only its label leads from a stop to the order that it has made.
request_id protocol_machine::look_up_order(const venues::order_ref& order, base::moment now, venues::outbox& out) {
  return order.is_stop && !order.label.empty() ? query_label(order.label, order.instrument, now, out)
                                               : query_order(order.order_id, now, out);
}

request_id protocol_machine::query_order(std::string_view order_id, base::moment now, venues::outbox& out) {
  return ask(request_kind::order_state, "order_id", order_id, now, out);
}

request_id protocol_machine::query_label(std::string_view label, std::string_view instrument, base::moment now,
                                         venues::outbox& out) {
  if (!takes_requests())
    return 0;
  const auto id = pending_.add(request_kind::order_state_by_label, now.steady);
  out.send(write_label_query(memory_of_thread().writer, id, label, instrument));
  return id;
}

/// `write` puts the request of this id into the writer that it is given.
template<class Write>
request_id protocol_machine::ask(request_kind kind, base::moment now, venues::outbox& out, Write write) {
  if (!takes_requests())
    return 0;
  const auto id = pending_.add(kind, now.steady);
  out.send(write(memory_of_thread().writer, id));
  return id;
}

request_id protocol_machine::list_fills_of_order(std::string_view order_id, bool is_old, base::moment now,
                                                 venues::outbox& out) {
  return ask(request_kind::trades_of_order, now, out,
             [&](frame_writer& to, request_id id) { return write_trades_of_order(to, id, order_id, is_old); });
}

request_id protocol_machine::list_fills_since(std::string_view instrument, std::int64_t since_ms, base::moment now,
                                              venues::outbox& out) {
  constexpr std::int64_t hour_ms = 3'600'000; // of which the exchange's clock is surely not ahead
  const auto exchange_ms = base::to_unix_ms(now.wall) + exchange_lead_ms_;
  const bool is_old = since_ms < exchange_ms - history_from_age_ms;
  std::erase_if(combinations_, [this](const auto& each) { return !pending_.find(each.first); });
  return ask(is_old ? request_kind::old_trades_of_instrument : request_kind::trades_of_instrument, now, out,
             [&](frame_writer& to, request_id id) {
               const auto list = has_legs(instrument) ? widest_list_of(instrument) : instrument;
               if (list != instrument)
                 combinations_.emplace(id, instrument);
               return write_trades_between(to, id, list, since_ms, exchange_ms + hour_ms, is_old);
             });
}

request_id protocol_machine::list_closed_orders(std::string_view instrument, bool is_old, base::moment now,
                                                venues::outbox& out) {
  return ask(request_kind::closed_orders, now, out,
             [&](frame_writer& to, request_id id) { return write_closed_orders(to, id, instrument, is_old); });
}

request_id protocol_machine::list_more_closed_orders(std::string_view instrument, std::size_t offset, base::moment now,
                                                     venues::outbox& out) {
  return ask(request_kind::closed_orders, now, out,
             [&](frame_writer& to, request_id id) { return write_closed_orders(to, id, instrument, false, offset); });
}

request_id protocol_machine::list_positions(base::moment now, venues::outbox& out) {
  return ask(request_kind::positions, "currency", "any", now, out);
}

request_id protocol_machine::list_instruments(std::string_view part, base::moment now, venues::outbox& out) {
  if (!takes_requests() && (progress_ != progress::live || !pending_.has_room_for_owner()))
    return 0;
  const auto id = pending_.add(request_kind::instruments, now.steady);
  if (part.empty())
    first_listing_ = id;
  out.send(write_instruments(memory_of_thread().writer, id, part));
  return id;
}

request_id protocol_machine::list_balances(base::moment now, venues::outbox& out) {
  return ask(request_kind::balances, {}, {}, now, out);
}

request_id protocol_machine::read(std::string_view method, std::string_view params, base::moment now,
                                  venues::outbox& out) {
  if (!takes_requests() && (progress_ != progress::live || !pending_.has_room_for_owner()))
    return 0;
  const auto id = pending_.add(request_kind::any_read, now.steady);
  auto frame = R"({"jsonrpc":"2.0","id":)" + std::to_string(id);
  out.send(frame.append(R"(,"method":")").append(method).append(R"(","params":)").append(params).append("}"));
  return id;
}

venues::ticker_query protocol_machine::ticker_of(std::string_view instrument) const {
  return {.method = "public/ticker",
          .params = R"({"instrument_name":")" + std::string{instrument} + "\"}",
          .prices = {"/mark_price", "/best_ask_price"},
          .band_low = "/min_price",
          .band_high = "/max_price"};
}

decode_fault protocol_machine::read_answer(const pending_request& request, venues::event& to) {
  auto& decoder = memory_of_thread().decoder;
  switch (request.kind) {
  case request_kind::buy:
  case request_kind::sell:
  case request_kind::edit: {
    auto& accepted = to.emplace<venues::order_accepted>();
    accepted.request = request.id;
    return decoder.read_placed(accepted.order, accepted.fills);
  }
  case request_kind::cancel: {
    auto& accepted = to.emplace<venues::order_accepted>();
    accepted.request = request.id;
    auto fault = decoder.read_order(accepted.order);
    if (accepted.order.trigger)
      settle_stop_cancel(to, memory_of_thread().head.exchange_us / 1000);
    return fault;
  }
  case request_kind::cancel_by_label:
    return decoder.read_count(to.emplace<venues::cancel_counted>(venues::cancel_counted{request.id}).count);
  case request_kind::cancel_all:
  case request_kind::cancel_all_of_instrument: {
    auto& cancelled = to.emplace<venues::all_cancelled>();
    cancelled.request = request.id;
    return decoder.read_count(cancelled.count);
  }
  case request_kind::order_state: {
    auto& listed = to.emplace<venues::orders_listed>();
    listed.request = request.id;
    return decoder.read_order(listed.orders.emplace_back());
  }
  case request_kind::trades_of_order:
  case request_kind::old_trades_of_instrument:
  case request_kind::trades_of_instrument: {
    auto& listed = to.emplace<venues::fills_listed>();
    listed.request = request.id;
    return decoder.read_fills(listed.fills, listed.has_more);
  }
  case request_kind::positions: {
    auto& listed = to.emplace<venues::positions_listed>();
    listed.request = request.id;
    return decoder.read_positions(listed.positions);
  }
  case request_kind::instruments: {
    auto& listed = to.emplace<venues::instruments_listed>();
    listed.request = request.id;
    return decoder.read_instruments(listed.instruments);
  }
  case request_kind::balances:
    return decoder.read_balances(to.emplace<venues::balances_listed>(venues::balances_listed{request.id, {}}));
  case request_kind::any_read:
    return decoder.read_raw(to.emplace<venues::read_answered>(venues::read_answered{request.id, {}}).result);
  default: {
    auto& listed = to.emplace<venues::orders_listed>();
    listed.request = request.id;
    return decoder.read_orders(listed.orders);
  }
  }
}

/// Adds what is known only once the frame was read whole.
void protocol_machine::complete(const pending_request& request, venues::event& answer, base::moment now) const {
  const auto& memory = memory_of_thread();
  if (auto* orders = std::get_if<venues::orders_listed>(&answer)) {
    orders->exchange_ms = memory.head.exchange_us / 1000;
    orders->unreadable = memory.decoder.passed_over();
    orders->has_more = request.kind == request_kind::closed_orders &&
                       orders->orders.size() + orders->unreadable >= std::size_t{rows_per_page_max};
    if (request.kind == request_kind::order_state_by_label)
      drop_fired_stop(orders->orders);
  }
  if (auto* fills = std::get_if<venues::fills_listed>(&answer)) {
    fills->exchange_ms = memory.head.exchange_us / 1000;
    fills->unreadable = memory.decoder.passed_over();
    if (const auto combination = combinations_.find(request.id); combination != combinations_.end())
      keep_combination(*fills, combination->second);
    if (request.kind == request_kind::old_trades_of_instrument)
      continue_with_recent(*fills, base::to_unix_ms(now.wall) + exchange_lead_ms_ - recent_from_age_ms);
  }
  if (auto* positions = std::get_if<venues::positions_listed>(&answer)) {
    positions->exchange_ms = memory.head.exchange_us / 1000;
    positions->unreadable = memory.decoder.passed_over();
  }
  if (auto* instruments = std::get_if<venues::instruments_listed>(&answer)) {
    instruments->unreadable = memory.decoder.passed_over();
    if (instruments->request == first_listing_)
      instruments->more = parts_after(instruments->instruments);
  }
}

void protocol_machine::on_result(base::moment now, venues::outbox& out) {
  const auto& head = memory_of_thread().head;
  const auto request = head.id ? pending_.find(*head.id) : std::nullopt;
  if (!request)
    return on_answer_to_nobody(now, out);
  pending_.settle_in_order(request->id);
  if (!is_owners(request->kind))
    return on_own_result(*request, now, out);
  maintenance_until_ = {};
  venues::event answer;
  const auto fault = read_answer(*request, answer);
  if (!fault) {
    complete(*request, answer, now);
    return out.emit(answer);
  }
  // Something happened, and what it was cannot be read: the same as no answer.
  out.emit(
      venues::request_failed{request->id, 0, disposition::unknown,
                             std::string{method_of(request->kind)} + ": the answer makes no sense: " + fault->detail});
  complain(*fault, now, out);
}

void protocol_machine::on_error(base::moment now, venues::outbox& out) {
  const auto& head = memory_of_thread().head;
  const auto request = head.id ? pending_.find(*head.id) : std::nullopt;
  if (!request) {
    const int code = head.code;
    const auto wait = head.wait;
    on_answer_to_nobody(now, out);
    if (code == code_too_many_requests)
      shut(venues::give_up::over_rate, "too_many_requests: back off, the exchange ends this session", out, wait);
    return;
  }
  pending_.settle_in_order(request->id);
  if (is_owners(request->kind))
    on_owners_error(*request, now, out);
  else
    on_own_error(*request, now, out);
}

void protocol_machine::on_owners_error(const pending_request& request, base::moment now, venues::outbox& out) {
  const auto& head = memory_of_thread().head;
  const auto failure = failure_of(request, head);
  const auto meaning = failure.disposition;
  out.emit(failure);
  if (is_over())
    return;
  if (meaning == disposition::back_off)
    shut(venues::give_up::over_rate, failure.text + ": back off, the exchange ends this session", out, head.wait);
  else if (meaning == disposition::reauthenticate && progress_ == progress::live)
    on_unauthorized(request, now, out);
}

void protocol_machine::on_late_result(const pending_request& request, base::moment, venues::outbox& out) {
  venues::event answer;
  if (!changes_orders(request.kind) || read_answer(request, answer) ||
      !std::holds_alternative<venues::order_accepted>(answer))
    return;
  // The request has had its outcome; what became of the order is news all the same.
  const auto accepted = std::get<venues::order_accepted>(std::move(answer));
  out.emit(venues::order_updated{accepted.order});
  for (const auto& fill : accepted.fills)
    out.emit(venues::filled{fill});
}

void protocol_machine::on_answer_to_nobody(base::moment now, venues::outbox& out) {
  const auto& head = memory_of_thread().head;
  const bool error = head.kind == frame_kind::error;
  if (const auto late = head.id ? pending_.take_late(*head.id) : std::nullopt) {
    const bool login = late->kind == request_kind::authenticate || late->kind == request_kind::refresh_token;
    if (login && !error && !is_over())
      return on_login(*late, now, out); // the tokens before it are void
    if (late->kind == request_kind::answer_heartbeat && !error)
      return out.emit(venues::heartbeat_acknowledged{now.steady - late->sent_at});
    // The exchange is slow, not mad: not counted against it.
    out.emit(venues::protocol_fault{fault_kind::unknown_reply, "late answer to " + std::string{method_of(late->kind)}});
    if (!error && !is_over())
      on_late_result(*late, now, out);
    return;
  }
  const auto kind = error && !head.id ? fault_kind::unsolicited_error : fault_kind::unknown_reply;
  const auto number = head.id ? "request " + std::to_string(*head.id) : std::string{"no request of ours"};
  std::string detail = (error ? "an error " + std::to_string(head.code) + " " + std::string{head.message.substr(0, 80)}
                              : std::string{"a result"});
  complain({kind, detail + " for " + number}, now, out);
}

} // namespace cafnode::deribit

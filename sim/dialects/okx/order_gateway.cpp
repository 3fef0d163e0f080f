#include "sim/dialects/okx/order_gateway.hpp"

#include "sim/dialects/okx/engine_terms.hpp"
#include "sim/dialects/okx/json_text.hpp"
#include "sim/dialects/okx/private_streams.hpp"

#include <fmt/format.h>

namespace cafnode::sim::okx {

namespace {

std::int64_t now_us(const host_services& host) {
  return host.now().wall.time_since_epoch().count();
}

/// One step that does all of `steps`; none if there are none.
std::function<void()> joined(std::vector<std::function<void()>> steps) {
  std::erase_if(steps, [](const auto& each) { return !each; });
  if (steps.empty())
    return {};
  return [steps = std::move(steps)] {
    for (const auto& each : steps)
      each();
  };
}

} // namespace

void order_answer::count_refusals(std::size_t refused, std::size_t orders) {
  if (refused > 0)
    outcome = refused == orders ? api_status{1, "All operations failed"}
                                : api_status{2, "Bulk operation partially succeeded."};
}

std::string order_answer::members(const host_services& host) const {
  return fmt::format(R"({},"data":[{}],"inTime":"{}","outTime":"{}")",
                     members_of({{"code", outcome.code}, {"msg", outcome.failed() ? outcome.message : ""}}), rows,
                     in_us, now_us(host));
}

std::vector<params> read_objects(const boost::json::value* list, std::size_t count_max) {
  std::vector<params> all;
  if (list == nullptr || !list->is_array() || list->get_array().size() > count_max)
    return {};
  for (const auto& each : list->get_array()) {
    if (!each.is_object())
      return {};
    all.emplace_back(each.get_object());
  }
  return all;
}

order_gateway::order_gateway(host_services& host, backend& exchange, access_control& access)
    : host_{host},
      exchange_{exchange},
      access_{access},
      options_{settings_of(host)},
      pipeline_{host, options_.engine_delay_ms, [this] { publish_private(host_, exchange_); }} {}

void order_gateway::serve(order_call call) {
  for (const params& given : call.orders)
    note_request(call, given);
  if (const api_status refused = access_.refusal_by_fault(call.tag); refused.failed())
    return sender_of(call, {refused, "", now_us(host_), refused.code})();
  std::vector<decision> decided;
  std::vector<std::function<void()>> work;
  std::vector<std::function<void()>> failures;
  for (params& given : call.orders) {
    decided.push_back(decide(call, given));
    work.push_back(decided.back().execute);
    failures.push_back(decided.back().fail_late);
  }
  order_steps steps{
      joined(std::move(work)), sender_of(call, answer_of(call, decided)), {}, joined(std::move(failures))};
  if (!steps.execute)
    return steps.answer_taken();
  steps.answer_unknown = sender_of(call, unknown_answer(call));
  pipeline_.pass_on(call.tag, std::move(steps));
}

void order_gateway::note_request(const order_call& call, const params& given) {
  const auto* code = call.tag.over_http ? nullptr : given.find("instIdCode");
  const instrument_row* on = code == nullptr ? nullptr : exchange_.find(read_integer(*code).value_or(0));
  const std::string_view op = call.tag.method == "order"         ? "place"
                              : call.tag.method == "amend-order" ? "edit"
                                                                 : "cancel";
  note_order_request(host_, call.tag,
                     {op, on != nullptr ? on->id : given.logged("instId"), given.logged("clOrdId"),
                      given.logged("ordId"), call.deadline_ms, given.logged("tag")});
}

std::function<void()> order_gateway::sender_of(const order_call& call, order_answer answer) {
  return [this, tag = call.tag, send = call.answer, answer = std::move(answer)] {
    deliver_reply(host_, tag, [send, answer](client& to) { send(to, answer); });
  };
}

order_answer order_gateway::answer_of(const order_call& call, const std::vector<decision>& decided) const {
  order_answer answer{.in_us = now_us(host_)};
  if (decided.size() == 1 && decided[0].outcome.code == 50011)
    return {decided[0].outcome, "", answer.in_us, 50011};
  std::size_t refused = 0;
  for (std::size_t i = 0; i < decided.size(); ++i) {
    const params& given = call.orders[i];
    const api_status& outcome = decided[i].outcome;
    const std::string more = call.tag.method == "order" ? members_of({{"tag", given.logged("tag")}})
                             : call.tag.method == "amend-order"
                                 ? members_of({{"reqId", given.logged("reqId")}}, "subCode")
                                 : "";
    add_row(answer.rows, object_of({{"clOrdId", outcome.failed() ? given.logged("clOrdId") : decided[i].label},
                                    {"ordId", outcome.failed() ? given.logged("ordId") : decided[i].id},
                                    {"ts", now_ms(host_)},
                                    {"sCode", outcome.code},
                                    {"sMsg", outcome.failed() ? outcome.message : ""}},
                                   "", more));
    refused += outcome.failed() ? 1U : 0U;
  }
  answer.count_refusals(refused, decided.size());
  return answer;
}

/// 50004 is said of the request, 51149 of each order.
order_answer order_gateway::unknown_answer(const order_call& call) {
  const auto* fault = host_.faults.look(fault_type::unknown_outcome, call.tag.connection, call.tag.account);
  if (fault == nullptr || fault->number("code", host_.chance.chance(1, 2) ? 50004 : 51149) != 51149)
    return {{50004, "API endpoint request timeout."}, "", now_us(host_), 50004};
  order_answer answer =
      answer_of(call, std::vector<decision>(call.orders.size(), decision{{51149, "Order timed out."}}));
  answer.cause = 51149;
  return answer;
}

order_gateway::decision order_gateway::decide(const order_call& call, params& given) {
  const bool is_cancel = call.tag.method == "cancel-order";
  if (!is_cancel && call.deadline_ms && *call.deadline_ms < now_ms(host_)) {
    note_expired(host_, call.tag, given.logged("clOrdId"));
    return {status_of({refusal_kind::deadline_passed})};
  }
  const instrument_row* on = given.instrument_in(exchange_, !call.tag.over_http);
  if (on == nullptr)
    return {given.mistake()};
  if (api_status over = access_.admit_order(call.tag, *on, call.orders.size() > 1); over.failed())
    return {std::move(over)};
  if (call.tag.method == "order")
    return place(call, given, *on);
  const auto named = find_target(call, given, *on);
  if (given.mistake().failed())
    return {given.mistake()};
  if (!named)
    return {
        is_cancel
            ? api_status{51400, "Order cancellation failed as the order has been filled, canceled or does not exist."}
            : status_of({refusal_kind::order_closed})};
  if (!is_cancel)
    return amend(call, given, *named);
  return {{},
          named->row.id,
          named->row.label,
          pipeline::behind(named->under_way, [this, by = call.tag, row = named->row] { cancel_now(by, row); })};
}

order_gateway::decision order_gateway::place(const order_call& call, params& given, const instrument_row& on) {
  listing& at = exchange_.listing_of(on);
  order_row row = given.new_order(on, at.mark);
  if (given.mistake().failed())
    return {given.mistake()};
  order_request asked = request_of(row, at);
  asked.account = call.tag.account;
  asked.connection = socket_of(call.tag);
  if (api_status wrong = check_mode(row, options_, exchange_.is_hedged(asked.account)); wrong.failed()) {
    note_rejected(host_, asked, wrong);
    return {std::move(wrong)};
  }
  if (const check_result why = check_new(asked, row)) {
    note_rejected(host_, asked, {status_of(*why).code, std::string{name_of(why->kind)}});
    return {status_of(*why)};
  }
  if (options_.engine_checks_deadline)
    asked.valid_until_ms = call.deadline_ms;
  asked.id = row.id = exchange_.core().reserve_order_id(at);
  return {{}, row.id, row.label, pipeline_.enter(asked.account, row, [this, asked](const order_row& taken) {
            exchange_.place(asked, taken);
          })};
}

/// A label is taken only while its order is open or under way.
check_result order_gateway::check_new(const order_request& asked, const order_row& row) {
  const account_records& records = exchange_.state_of(asked.account).records;
  const order_record* same = records.with_label(row.label);
  bool is_taken = same != nullptr && same->row.latest().is_open();
  std::int64_t open = records.open_count(*row.on);
  const auto under_way = pipeline_.under_way(asked.account);
  for (const auto& each : under_way) {
    open += each->row.on == row.on ? 1 : 0;
    is_taken = is_taken || (!row.label.empty() && each->row.label == row.label);
  }
  if (is_taken)
    return refusal{refusal_kind::duplicate_label};
  const auto in_all = static_cast<std::int64_t>(exchange_.core().orders().live_count(asked.account) + under_way.size());
  if (open >= options_.open_orders_max || in_all >= options_.account_orders_max)
    return refusal{refusal_kind::too_many_orders};
  const bool closes_side = row.position_idx != 0 && (row.position_idx == 2) == row.is_buy;
  if (closes_side && absolute(records.position(*row.on, row.position_idx, base::time_point::max()).size) < row.size)
    return refusal{refusal_kind::nothing_to_reduce};
  return exchange_.core().check(asked, host_.now());
}

std::optional<order_gateway::target> order_gateway::find_target(const order_call& call, params& given,
                                                                const instrument_row& on) {
  const std::string_view id = given.text("ordId");
  const std::string_view label = given.text("clOrdId");
  if (id.empty() && label.empty())
    given.refuse(51003, "Either client order ID or order ID is required.");
  const account_records& records = exchange_.state_of(call.tag.account).records;
  const order_record* known = id.empty() ? records.with_label(label) : records.with_id(on, id);
  if (known != nullptr && known->row.latest().is_open() && known->row.latest().on == &on)
    return target{known->row.latest()};
  if (options_.cancel_follows_orders)
    for (const auto& each : pipeline_.under_way(call.tag.account))
      if (each->row.on == &on && (id.empty() ? each->row.label == label : each->row.id == id)) {
        if (each->followers.size() >= pipeline::followers_max)
          given.refuse(50013, "Systems are busy. Please try again later.");
        return target{each->row, each};
      }
  return std::nullopt;
}

std::int64_t order_gateway::amends_under_way(const order_row& row) {
  std::erase_if(amends_, [](const auto& each) { return each.expired(); });
  return std::count_if(amends_.begin(), amends_.end(),
                       [&row](const auto& each) { return each.lock()->row.id == row.id; });
}

order_gateway::decision order_gateway::amend(const order_call& call, params& given, const target& named) {
  amendment wanted{call.tag, named.row, {}, given.identifier("reqId", 32), given.flag("cxlOnFail")};
  wanted.asked.amount = given.number("newSz");
  wanted.asked.price = given.number("newPx");
  if (!wanted.asked.amount && !wanted.asked.price)
    given.refuse(51500, "You must enter a price, quantity, or TP/SL");
  if (amends_under_way(named.row) >= options_.amends_under_way_max)
    given.refuse(51513, "Too many modification requests are in progress for this order.");
  if (given.mistake().failed())
    return {given.mistake()};
  if (const order* open = open_order(exchange_, named.row))
    if (const auto why = exchange_.core().check_edit(*open, wanted.asked, host_.now());
        why && why->kind != refusal_kind::already_filled) {
      if (wanted.cancels_on_failure)
        cancel_now(call.tag, named.row);
      return {status_of(*why)};
    }
  if (options_.engine_checks_deadline)
    wanted.asked.valid_until_ms = call.deadline_ms;
  const auto taken = std::make_shared<const amendment>(std::move(wanted));
  amends_.push_back(taken);
  return {{},
          named.row.id,
          named.row.label,
          pipeline::behind(named.under_way, [this, taken] { amend_now(*taken); }),
          pipeline::behind(named.under_way, [this, taken] {
            fail_amend(*taken, {51008, "Order failed. Insufficient margin in account"});
          })};
}

void order_gateway::cancel_now(const request_tag& by, const order_row& row) {
  if (order* open = open_order(exchange_, row))
    exchange_.core().cancel(*open, socket_of(by), host_.now());
}

/// A new size at or below what is filled ends the order as filled.
void order_gateway::amend_now(const amendment& taken) {
  order* open = open_order(exchange_, taken.row);
  if (open == nullptr)
    return fail_amend(taken, status_of({refusal_kind::order_closed}));
  const order_book& book = exchange_.listing_of(*taken.row.on).book;
  if (!options_.crossing_amend_cancels && open->post_only &&
      book.first_against(open->direction, taken.asked.price.value_or(open->price)) != nullptr)
    return fail_amend(taken, status_of({refusal_kind::post_only_would_trade}));
  auto& updates = exchange_.updates_of(taken.by.account);
  const std::size_t first = updates.size();
  const check_result why = exchange_.core().check_edit(*open, taken.asked, host_.now());
  if (why && why->kind == refusal_kind::already_filled)
    exchange_.core().cut_to_filled(*open, socket_of(taken.by), host_.now());
  else if (const auto edited = exchange_.core().edit(*open, taken.asked, socket_of(taken.by), host_.now()); !edited)
    return fail_amend(taken, status_of(edited.fault()));
  order_update& told = updates.at(first);
  told.request_id = taken.request_id;
  told.amend_result = told.order.state == "canceled" ? "1" : "0";
}

void order_gateway::fail_amend(const amendment& taken, const api_status& why) {
  const order_record* known = exchange_.state_of(taken.by.account).records.with_id(*taken.row.on, taken.row.id);
  if (known == nullptr)
    return;
  auto& updates = exchange_.updates_of(taken.by.account);
  const bool cancels = taken.cancels_on_failure && known->row.latest().is_open();
  if (cancels)
    cancel_now(taken.by, taken.row);
  else
    updates.push_back({known->row.latest()});
  order_update& told = updates.back();
  told.order.updated_ms = now_ms(host_);
  told.request_id = taken.request_id;
  told.amend_result = cancels ? "1" : "-1";
  told.failure = why;
}

} // namespace cafnode::sim::okx

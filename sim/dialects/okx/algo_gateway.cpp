#include "sim/dialects/okx/algo_gateway.hpp"

#include "sim/dialects/okx/engine_terms.hpp"
#include "sim/dialects/okx/json_text.hpp"
#include "sim/dialects/okx/private_streams.hpp"

#include <utility>

namespace cafnode::sim::okx {

void algo_gateway::serve(const order_call& call) {
  const std::int64_t in_us = host_.now().wall.time_since_epoch().count();
  const auto send = [this, tag = call.tag, answer = call.answer](const order_answer& said) {
    deliver_reply(host_, tag, [answer, said](client& to) { answer(to, said); });
  };
  if (const api_status refused = admit(call); refused.failed())
    return send({refused, "", in_us, refused.code});
  order_steps steps;
  const auto done = answer_after_engine<order_answer>(steps, send);
  steps.execute = [this, call, done, in_us] {
    done(execute(call, {.in_us = in_us}));
    publish_private(host_, exchange_);
  };
  steps.answer_unknown = [send, in_us] { send({{50004, "API endpoint request timeout."}, "", in_us, 50004}); };
  if (call.tag.method == "amend-algos")
    steps.fail_late = [done, in_us] {
      done({{1, "All operations failed"},
            object_of({{"sCode", 51008}, {"sMsg", "Order failed."}}, "algoId algoClOrdId"),
            in_us});
    };
  pass_to_engine(host_, call.tag, std::move(steps));
}

api_status algo_gateway::admit(const order_call& call) {
  const request_tag& tag = call.tag;
  const std::string_view op = tag.method == "order-algo" ? "place" : tag.method == "amend-algos" ? "edit" : "cancel";
  api_status refused = access_.refusal_by_fault(tag);
  for (const params& given : call.orders) {
    note_order_request(
        host_, tag,
        {op, given.logged("instId"), given.logged("algoClOrdId"), given.logged("algoId"), {}, given.logged("tag")});
    if (!refused.failed())
      refused = access_.admit_query(tag, tag.account + " " + given.logged("instId"), 20);
  }
  return refused;
}

order_answer algo_gateway::execute(order_call call, order_answer answer) {
  std::size_t refused = 0;
  for (params& given : call.orders) {
    const outcome done = act(call.tag, given);
    add_row(answer.rows,
            object_of({{"algoId", done ? done.value() : given.logged("algoId")},
                       {"algoClOrdId", call.tag.method == "cancel-algos" ? "" : given.logged("algoClOrdId")},
                       {"reqId", given.logged("reqId")},
                       {"tag", given.logged("tag")},
                       {"sCode", done ? 0 : done.fault().code},
                       {"sMsg", done ? "" : done.fault().message}},
                      "clOrdId"));
    refused += done ? 0U : 1U;
  }
  answer.count_refusals(refused, call.orders.size());
  return answer;
}

algo_gateway::outcome algo_gateway::act(const request_tag& by, params& given) {
  const instrument_row* on = given.instrument_in(exchange_);
  if (on != nullptr && by.method == "order-algo")
    return place(by, given, *on);
  if (given.text("algoClOrdId").empty())
    given.require("algoId");
  const auto* known = find_algo(exchange_, by.account, given.text("algoId"), given.text("algoClOrdId"));
  if (given.mistake().failed())
    return base::failure{given.mistake()};
  const algo_row row = known != nullptr ? known->row.latest() : algo_row{};
  order* open = row.on == on && row.is_open() ? exchange_.core().orders().find(row.id, on->number) : nullptr;
  if (by.method == "amend-algos") {
    if (open == nullptr)
      return base::failure{api_status{51527, "Order modification unsuccessful. The stop order does not exist."}};
    return amend(by, given, row, *open);
  }
  if (row.state == "effective")
    return base::failure{api_status{51416, "Order has been triggered and can't be canceled"}};
  if (open == nullptr)
    return base::failure{
        api_status{51400, "Order cancellation failed as the order has been filled, canceled or does not exist."}};
  exchange_.core().cancel(*open, socket_of(by), host_.now());
  return row.id;
}

algo_gateway::outcome algo_gateway::place(const request_tag& by, params& given, const instrument_row& on) {
  const algo_row row = given.new_algo(on);
  if (given.mistake().failed())
    return base::failure{given.mistake()};
  order_request asked = request_of(row.order, exchange_.listing_of(on));
  // A trigger order waits for the price to come from where it is now.
  const bool waits_for_rise = row.trigger_price > asked.at->price_of(row.trigger_by);
  asked.type = stop_type(row.leg.empty() ? waits_for_rise == row.order.is_buy : row.leg == "sl", row.order.has_price());
  asked.tif = time_in_force::good_til_cancelled;
  asked.trigger_price = row.trigger_price;
  asked.trigger = row.trigger_by;
  asked.label = row.label;
  asked.account = by.account;
  const settings& options = settings_of(host_);
  api_status wrong = check_mode(row.order, options, exchange_.is_hedged(by.account));
  if (const auto* same = find_algo(exchange_, by.account, "", row.label);
      same != nullptr && same->row.latest().is_open())
    wrong = {51065, "algoClOrdId already exists."};
  else if (exchange_.core().orders().stop_count(by.account, on.number) >= options.stops_max)
    wrong = status_of({refusal_kind::too_many_stops, whole(options.stops_max)});
  else if (const check_result why = exchange_.core().check(asked, host_.now()))
    wrong = status_of(*why, asked.type, asked.trigger);
  if (!wrong.failed())
    return exchange_.place(asked, row).value().placed->id;
  note_rejected(host_, asked, wrong);
  return base::failure{std::move(wrong)};
}

algo_gateway::outcome algo_gateway::amend(const request_tag& by, params& given, const algo_row& row, order& open) {
  const edit_request asked = given.algo_change(row, open.type);
  const std::string request_id = given.identifier("reqId", 32);
  const bool cancels_on_failure = given.flag("cxlOnFail");
  if (given.mistake().failed())
    return base::failure{given.mistake()};
  if (const auto edited = exchange_.core().edit(open, asked, socket_of(by), host_.now()); !edited) {
    if (cancels_on_failure)
      exchange_.core().cancel(open, socket_of(by), host_.now());
    return base::failure{status_of(edited.fault(), open.type, asked.trigger.value_or(open.trigger))};
  }
  algo_row& news = exchange_.algo_updates_of(by.account).back();
  news.request_id = request_id;
  news.amend_result = "0";
  return row.id;
}

} // namespace cafnode::sim::okx

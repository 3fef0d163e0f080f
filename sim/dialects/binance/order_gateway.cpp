#include "sim/dialects/binance/order_gateway.hpp"

#include "sim/dialects/binance/errors.hpp"

#include <array>

namespace cafnode::sim::binance {

void order_gateway::serve(order_call call) {
  const auto send = [this, tag = call.tag, answer = call.answer](const api_reply& reply) {
    deliver_reply(host_, tag, [answer, reply](client& to) { answer(to, reply); });
  };
  order_steps steps;
  const outcome_sink done = answer_after_engine<api_reply>(steps, send);
  steps.execute = prepare(call, done);
  if (!steps.execute)
    return send({call.given.mistake()});
  steps.answer_unknown = [send, why = unknown_outcome(call.tag)] { send({why}); };
  if (call.tag.method == "order.modify")
    steps.fail_late = [done] { done({error_of(-2010)}); };
  pipeline_.pass_on(call.tag, std::move(steps));
}

std::function<void()> order_gateway::prepare(order_call& call, const outcome_sink& done) {
  order_sender by{call.tag};
  if (call.tag.over_http || settings_of(host_).engine_checks_socket_window)
    by.deadline_ms = call.deadline_ms;
  if (call.tag.method == "order.place")
    return prepare_place(call, by, done);
  if (call.tag.method == "order.cancel-batch")
    return prepare_batch(call, by, done);
  if (call.tag.method == "algoOrder.place" || call.tag.method == "algoOrder.cancel")
    return prepare_algo(call, done);
  if (call.tag.method.ends_with(".cancel-all")) {
    const symbol_row* on = exchange_.read_symbol(call.given);
    if (on == nullptr)
      return {};
    return [this, by, on, done] { done(actions_.cancel_all(by, *on, by.tag.method.starts_with("algo"))); };
  }
  const order_name named = read_order_name(call.given, exchange_);
  const auto change = call.tag.method == "order.modify" ? std::optional{read_order_change(call.given)} : std::nullopt;
  const auto before = under_way(call, named);
  if (call.given.mistake().failed())
    return {};
  return pipeline::behind(before, [this, by, named, change, done] {
    done(change ? actions_.modify(by, named, *change) : actions_.cancel(by, named));
  });
}

std::function<void()> order_gateway::prepare_place(order_call& call, const order_sender& by, const outcome_sink& done) {
  order_row row = read_new_order(call.given, exchange_, exchange_.is_hedged(call.tag.account));
  const bool wants_result = call.given.word("newOrderRespType", {"ACK", "RESULT"}, false) == "RESULT";
  if (call.given.mistake().failed())
    return {};
  if (row.label.empty())
    row.label = random_name(host_.chance, 22);
  static_cast<void>(pipeline_.under_way(call.tag.account)); // drops those that have arrived
  return pipeline_.enter(call.tag.account, std::move(row), [this, by, wants_result, done](const order_row& arrived) {
    done(actions_.place(by, arrived, wants_result));
  });
}

/// A cancel does not wait for an algo order that a fault holds back.
std::function<void()> order_gateway::prepare_algo(order_call& call, const outcome_sink& done) {
  order_sender by{call.tag};
  if (settings_of(host_).engine_checks_stop_window)
    by.deadline_ms = call.deadline_ms;
  if (call.tag.method == "algoOrder.cancel") {
    const order_name named = read_algo_name(call.given);
    if (call.given.mistake().failed())
      return {};
    return [this, by, named, done] { done(actions_.cancel_algo(by, named)); };
  }
  algo_row row = read_new_algo(call.given, exchange_, exchange_.is_hedged(call.tag.account));
  if (call.given.mistake().failed())
    return {};
  if (row.label.empty())
    row.label = random_name(host_.chance, 22);
  return [this, by, row, done] { done(actions_.place_algo(by, row)); };
}

/// The answer has an order or an error for each name, in the order of the request.
std::function<void()> order_gateway::prepare_batch(order_call& call, const order_sender& by, const outcome_sink& done) {
  auto names = read_order_names(call.given, exchange_);
  if (call.given.mistake().failed())
    return {};
  return [this, by, done, names = std::move(names)] {
    std::string rows;
    for (const order_name& named : names) {
      const api_reply one = actions_.cancel(by, named);
      add_row(rows, !one.outcome.failed() ? one.result
                                          : R"({"code":)" + std::to_string(one.outcome.code) + R"(,"msg":)" +
                                                quote(one.outcome.message) + "}");
    }
    done({{}, "[" + rows + "]"});
  };
}

/// An order that has not reached the engine has no id yet, so only its label can name it.
std::weak_ptr<order_gateway::pipeline::in_flight> order_gateway::under_way(order_call& call, const order_name& named) {
  if (!settings_of(host_).cancel_follows_orders || !named.id.empty())
    return {};
  for (const auto& each : pipeline_.under_way(call.tag.account)) {
    if (each->row.on != named.on || each->row.label != named.label)
      continue;
    if (each->followers.size() >= pipeline::followers_max)
      refuse_with(call.given, -1008);
    return each;
  }
  return {};
}

api_status order_gateway::unknown_outcome(const request_tag& tag) {
  constexpr std::array<int, 3> codes{-1007, -1006, -1000};
  const fault_spec* fault = host_.faults.look(fault_type::unknown_outcome, tag.connection, tag.account);
  if (fault == nullptr)
    return {};
  const std::int64_t wanted = fault->number("code", 0);
  const auto* named = std::ranges::find(codes, wanted == 503 ? -1000 : wanted);
  return error_of(named != codes.end() ? *named : codes.at(host_.chance.next() % codes.size()));
}

} // namespace cafnode::sim::binance

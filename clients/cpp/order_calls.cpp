#include "clients/cpp/order_calls.hpp"

#include "clients/cpp/params.hpp"

#include <algorithm>

namespace cafnode::strategy {

namespace {

/// A node answers a known ID with its order, which protects nothing once it is over.
outcome<order> open_exit(outcome<order> placed) {
  if (!placed || (placed.value().is_open() && !placed.value().cancelling))
    return placed;
  const auto& one = placed.value();
  const std::string state{one.is_open() ? "being cancelled" : name_of(one.status)};
  return base::failure{
      error{error_kind::refused, "id_taken",
            "the exit " + one.id + " is " + state + ", and protects nothing: new exits need a new id"}};
}

} // namespace

order_calls::order_calls(session& at, lease_renewer& renewer)
    : session_{at},
      renewer_{renewer},
      began_ms_{std::chrono::system_clock::now().time_since_epoch() / std::chrono::milliseconds{1}} {}

repeated_call order_calls::call_of(std::string method, json::object params) const {
  params["timeout_ms"] = 0;
  return {std::move(method), std::move(params), session_.options().timeout};
}

/// Another node than the home may not have read yet in which pool the order is.
json::object order_calls::params_about(const std::string& id) const {
  const auto& open = session_.events().state().orders.open();
  const auto known = open.find(id);
  auto params = params_of({{"pool", known != open.end() ? known->second.pool : ""}});
  params["id"] = id;
  return params;
}

/// Also if it has no response yet.
bool order_calls::is_protective(const json::value& id) const {
  const auto& open = session_.events().state().orders.open();
  if (const auto known = open.find(std::string_view{id.as_string()}); known != open.end())
    return known->second.protective;
  return std::ranges::any_of(changes_, [&id](const repeated_call* each) {
    return each->params.contains("protective") && each->params.at("id") == id;
  });
}

void order_calls::supersede(std::string_view method, const json::object& filter, protective_stops stops) {
  for (auto* each : changes_)
    each->is_superseded |= (method.empty() || each->method == method) &&
                           (stops == protective_stops::cancel || !is_protective(each->params.at("id"))) &&
                           std::ranges::all_of(filter, [each](const json::key_value_pair& wanted) {
                             const auto* own = each->params.if_contains(wanted.key());
                             return own != nullptr && *own == wanted.value();
                           });
}

task<outcome<order>> order_calls::place(new_order wanted) {
  const bool is_vouched = wanted.is_new || wanted.id.empty();
  if (wanted.id.empty())
    wanted.id = random_name(8);
  auto what = call_of("order.place", params_of(wanted));
  const bool is_repeated = new_ids_.find(wanted.id) != nullptr;
  if (is_vouched || is_repeated) {
    what.params["first"] = !is_repeated;
    new_ids_[wanted.id] = true;
  }
  co_return co_await change(what, wanted.id, is_vouched && !is_repeated);
}

task<outcome<exit_pair>> order_calls::place_exits(new_exits wanted) {
  if (wanted.side == order_side::sell ? wanted.stop_loss >= wanted.take_profit : wanted.stop_loss <= wanted.take_profit)
    co_return base::failure{error{error_kind::refused, "bad_request",
                                  "exits that sell have the stop-loss below the take-profit, and exits that buy have "
                                  "it above: nothing was sent"}};
  const auto name = wanted.id.empty() ? random_name(8) : wanted.id;
  auto next = new_order::stop(wanted.instrument, wanted.side, wanted.amount, wanted.stop_loss);
  next.id = name + "-sl";
  next.is_new = wanted.id.empty();
  next.protective = true;
  next.trigger_by = wanted.trigger_by;
  next.label = wanted.label;
  next.pool = wanted.pool;
  const auto stop = open_exit(co_await place(next));
  if (!stop)
    co_return base::failure{stop.fault()};
  next.pair_with = std::exchange(next.id, name + "-tp");
  next.pool = stop.value().pool;
  next.trigger = trigger_kind::take_profit;
  next.trigger_price = wanted.take_profit;
  const auto take = open_exit(co_await place(next));
  if (!take) {
    auto problem = take.fault();
    problem.text = "the stop-loss " + name + "-sl stays, but the take-profit has failed: " + problem.text;
    co_return base::failure{std::move(problem)};
  }
  co_return exit_pair{stop.value(), take.value()};
}

task<outcome<order>> order_calls::edit(std::string id, std::optional<number> price, std::optional<number> amount,
                                       std::optional<number> trigger_price) {
  auto what = call_of("order.edit", params_about(id));
  add_param(what.params, "price", price);
  add_param(what.params, "amount", amount);
  add_param(what.params, "trigger_price", trigger_price);
  for (const auto* each : changes_) // it is not repeated, so this one carries its change
    if (each->method == what.method && !each->is_superseded && each->params.at("id") == what.params.at("id"))
      for (const auto& param : each->params)
        what.params.emplace(param.key(), param.value());
  supersede("order.edit", {{"id", id}});
  co_return co_await change(what, id, false);
}

task<outcome<order>> order_calls::change(repeated_call& what, const std::string& id, bool is_first) {
  const auto listed = changes_.insert(changes_.end(), &what);
  const auto waiting = renewer_.wait();
  const on_exit ended{[this, listed] { changes_.erase(listed); }};
  const auto result = co_await session_.call(what);
  auto response = order_in(result, id);
  if (!response || !response.value()) {
    auto why =
        response
            ? error{error_kind::unknown, "other",
                    "the request for " + id + " was carried out, but this node has not yet read the order from the log",
                    "yes"}
            : response.fault();
    why.id = id;
    co_return base::failure{std::move(why)};
  }
  auto& answered = *response.value();
  // No event will tell of an order that was over before the client came.
  const bool is_past = !is_first && !answered.is_open() && answered.updated_ms > 0 && answered.updated_ms < began_ms_ &&
                       !session_.events().state().orders.progress_of(id).latest;
  if (!is_past)
    co_await show(result.value(), answered, id);
  co_return std::move(answered);
}

task<outcome<std::optional<order>>> order_calls::cancel(std::string id) {
  auto what = call_of("order.cancel", params_about(id));
  supersede("", {{"id", id}});
  const auto waiting = renewer_.wait();
  const auto result = co_await session_.call(what);
  auto response = order_in(result, id);
  if (response && response.value() && session_.events().state().orders.open().contains(id) && session_.login().ready)
    co_await show(result.value(), *response.value(), id);
  co_return response;
}

task<outcome<std::uint64_t>> order_calls::cancel_all(std::string instrument, std::optional<order_side> side,
                                                     protective_stops stops) {
  auto filter = params_of({{"instrument", instrument}, {"side", side ? name_of(*side) : ""}});
  supersede("", filter, stops);
  if (stops == protective_stops::cancel)
    filter["protective"] = true;
  auto what = call_of("order.cancel_all", std::move(filter));
  const auto waiting = renewer_.wait();
  const auto result = co_await session_.call(what);
  const auto report = read_result(result, [](const json::value& said) {
    return std::tuple{read_field<std::uint64_t>(said, "matched"), read_field<std::uint64_t>(said, "left"),
                      read_field<bool>(said, "durable")};
  });
  if (!report)
    co_return base::failure{report.fault()};
  const auto [matched, left, is_durable] = report.value();
  if (left != 0)
    co_return base::failure{error{error_kind::unknown, "no_answer",
                                  std::to_string(left) + " of " + std::to_string(matched) +
                                      " orders may still live; the node goes on cancelling them",
                                  "maybe"}};
  if (!is_durable)
    co_return base::failure{
        error{error_kind::unknown, "not_durable",
              "the orders are gone, but the cancel is not written down, so a takeover could restore "
              "them; cancel again",
              "yes"}};
  co_return matched;
}

outcome<std::optional<order>> order_calls::order_in(const outcome<json::value>& result, const std::string& id) {
  if (!result && result.fault().kind == error_kind::refused && result.fault().reason == "not_found")
    session_.events().end_if_unlogged(id);
  return read_result(result, [](const json::value& said) {
    if (read_field<std::optional<std::uint64_t>>(said, "epoch"))
      (void)read_field<std::uint64_t>(said, "record"); // so that the inbox can read it
    return read_field<std::optional<order>>(said, "order");
  });
}

/// Has the orders and positions include the response. One without a version is left to the stream, which may lag.
task<void> order_calls::show(const json::value& result, const order& response, const std::string& id) {
  constexpr std::chrono::seconds stream_wait{2}; // the stream follows a response by one commit of the log
  const bool has_version = !field_in(result, "epoch").is_null();
  co_await session_.arrived().within(stream_wait, [&] {
    const auto shown = session_.events().state().orders.progress_of(id);
    return session_.failure() || (has_version ? shown.filled >= response.filled : shown.has_reached(response));
  });
  if (has_version)
    session_.events().take_response(result);
}

} // namespace cafnode::strategy

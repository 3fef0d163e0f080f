#include "chaos/stage/crowd.hpp"

#include "chaos/plan/venues/simulated_venue.hpp"
#include "chaos/run/prices.hpp"

#include <boost/json.hpp>
#include <fmt/format.h>

#include <algorithm>

namespace cafnode::chaos {

namespace json = boost::json;

namespace {

constexpr int refused = 422;
constexpr std::chrono::seconds patience{5};
constexpr std::string_view path = "/api/v1/orders";

json::object placing(std::string_view instrument, const std::string& connection, const std::string& id,
                     const user_operation& wanted) {
  json::object body{{"connection", connection},
                    {"id", id},
                    {"instrument", instrument},
                    {"side", wanted.buys ? "buy" : "sell"},
                    {"amount", wanted.amount.to_string()},
                    {"reduce_only", wanted.reduce_only}};
  if (wanted.at_market) {
    body["type"] = "market";
    return body;
  }
  body["price"] = price_at(wanted.buys, wanted.ticks_away).to_string();
  if (wanted.immediate)
    body["tif"] = "immediate_or_cancel";
  else
    body["post_only"] = wanted.post_only;
  return body;
}

} // namespace

crowd::crowd(api_address node, std::vector<std::string> connections, std::function<std::int64_t()> clock_us,
             std::string ids, simulated_market market)
    : node_{std::move(node), patience},
      connections_{std::move(connections)},
      clock_us_{std::move(clock_us)},
      ids_{std::move(ids)},
      market_{market} {
  for (std::size_t i = 0; i < users_max; ++i)
    users_.emplace_back([this] { live(); });
}

crowd::~crowd() {
  close();
}

void crowd::close() {
  {
    const std::lock_guard held{mutex_};
    is_over_ = true;
    waiting_.clear();
  }
  bell_.notify_all();
  for (auto& user : users_)
    user.join();
  users_.clear();
}

std::set<std::string> crowd::placed() const {
  const std::lock_guard held{mutex_};
  std::set<std::string> labels;
  for (const auto& [connection, orders] : orders_)
    for (const auto& one : orders)
      labels.insert(one.label);
  return labels;
}

std::vector<crowd::unheard_order> crowd::placed_unanswered() const {
  const std::lock_guard held{mutex_};
  std::vector<unheard_order> unheard;
  for (const auto& one : answers_)
    if (one.act == user_act::place && one.label.empty() && one.outcome != "refused")
      unheard.push_back({one.connection, id_of(one.operation)});
  return unheard;
}

bool crowd::cancel(const std::string& connection, const std::string& name) const {
  const auto answer = node_.call("DELETE", fmt::format("{}?connection={}&id={}", path, connection, name));
  return answer || answer.fault().status == refused;
}

std::string crowd::id_of(std::size_t index) const {
  return fmt::format("{}-{}", ids_, index);
}

void crowd::ask(std::size_t index, const user_operation& wanted) {
  const std::lock_guard held{mutex_};
  if (is_over_ || waiting_.size() >= waiting_max || wanted.connection >= connections_.size())
    return;
  waiting_.push_back({index, wanted});
  waiting_.back().what.amount = market_.amount_of(wanted.amount);
  bell_.notify_one();
}

std::vector<told_answer> crowd::answers() const {
  const std::lock_guard held{mutex_};
  return answers_;
}

void crowd::live() {
  std::unique_lock held{mutex_};
  while (true) {
    bell_.wait(held, [this] { return is_over_ || !waiting_.empty(); });
    if (is_over_)
      return;
    const auto next = waiting_.front();
    waiting_.pop_front();
    held.unlock();
    carry_out(next);
    held.lock();
  }
}

/// An empty label: it has placed none yet.
crowd::own_order crowd::aim(const user_operation& wanted) const {
  const std::lock_guard held{mutex_};
  const auto placed = orders_.find(wanted.connection);
  if (placed == orders_.end() || placed->second.empty())
    return {};
  const auto& all = placed->second;
  return all[all.size() - 1 - wanted.aims_at % all.size()];
}

void crowd::carry_out(const question& one) {
  const auto& wanted = one.what;
  const auto& connection = connections_[wanted.connection];
  told_answer told;
  told.asked_us = clock_us_();
  told.operation = one.index;
  told.connection = connection;
  told.act = wanted.act;
  if (wanted.act == user_act::place)
    return hear(told, wanted,
                node_.call("POST", std::string{path},
                           json::serialize(placing(market_.instrument, connection, id_of(one.index), wanted))));
  const auto which = aim(wanted);
  if (which.label.empty())
    return;
  told.label = which.label;
  if (wanted.act == user_act::cancel)
    return hear(told, wanted,
                node_.call("DELETE", fmt::format("{}?connection={}&id={}", path, connection, which.label)));
  told.amount = wanted.keeps_amount ? which.wanted.amount : wanted.amount;
  const auto away = wanted.keeps_price ? which.wanted.ticks_away : wanted.ticks_away;
  told.price = price_at(which.wanted.buys, away);
  const json::object body{{"connection", connection},
                          {"label", which.label},
                          {"amount", told.amount.to_string()},
                          {"price", told.price.to_string()}};
  hear(told, wanted, node_.call("PATCH", std::string{path}, json::serialize(body)));
}

void crowd::hear(told_answer told, const user_operation& wanted,
                 const base::result<json::value, call_failure>& answer) {
  told.at_us = clock_us_();
  told.node = "node-1";
  if (answer) {
    const auto* order = answer.value().is_object() ? answer.value().get_object().if_contains("order") : nullptr;
    told.outcome = text_in(answer.value(), "outcome");
    told.text = text_in(answer.value(), "text");
    told.order_id = order != nullptr ? text_in(*order, "order_id") : "";
    if (const auto label = order != nullptr ? text_in(*order, "label") : ""; !label.empty())
      told.label = label;
  } else {
    constexpr int malformed = 400;
    const auto status = answer.fault().status;
    told.outcome = status == refused || status == malformed ? "refused" : ""; // else nobody knows
    told.text = answer.fault().text;
  }
  const std::lock_guard held{mutex_};
  if (told.act == user_act::place && !told.label.empty() && told.outcome != "refused")
    orders_[wanted.connection].push_back({told.label, wanted});
  answers_.push_back(std::move(told));
}

} // namespace cafnode::chaos

#include "chaos/script/order_harm.hpp"

#include "chaos/judge/labels.hpp"
#include "chaos/run/run_history.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <string>

namespace cafnode::chaos {

namespace {

/// From the least to the worst.
enum class harm : std::uint8_t { none, refused, in_doubt, placed_again, cancelled };

/// A time in which an order was open, or a moment at which something happened to it.
struct order_fact {
  std::string order;
  std::int64_t from_us = 0;
  std::int64_t to_us = 0;
  harm what = harm::none;
};

/// A pool's users know an order by its prices, and other users by its label.
std::string name_of_order(const logged_order& logged, const run_history& history) {
  if (!history.pool)
    return std::string{intent_of_label(logged.label)};
  const auto& orders = history.pool->orders;
  const auto found = std::ranges::find_if(orders, [&logged](const pool_order& order) {
    return order.buys == logged.buys && (order.price == logged.price || order.edited_price == logged.price);
  });
  return found == orders.end() ? std::string{} : found->id;
}

/// Whether the exchange or the node has cancelled it by itself.
bool was_cancelled_unasked(const logged_order& logged, const std::string& name, const run_history& history) {
  if (!logged.steps.back().by)
    return true;
  if (history.pool)
    return std::ranges::find(history.pool->orders, name, &pool_order::id)->cancel == last_word::never_asked;
  return logged.steps.back().by != logged.connection &&
         std::ranges::none_of(history.written.told.answers, [&name](const told_answer& answer) {
           return answer.act == user_act::cancel && answer.label.starts_with(name);
         });
}

void add_exchange_facts(const run_history& history, std::vector<order_fact>& facts) {
  std::map<std::string, std::vector<const logged_order*>> attempts;
  for (const auto& [id, logged] : history.written.exchange.orders)
    if (is_node_label(logged.label))
      attempts[name_of_order(logged, history)].push_back(&logged);
  attempts.erase("");
  for (const auto& [name, all] : attempts)
    for (const auto* logged : all) {
      facts.push_back({name, logged->placed_us, logged->lives() ? INT64_MAX : logged->over_us});
      if (logged->end != "cancelled" || logged->over_us == logged->placed_us)
        continue;
      if (std::ranges::any_of(all, [logged](const logged_order* next) { return next->placed_us >= logged->over_us; }))
        facts.push_back({name, logged->over_us, logged->over_us, harm::placed_again});
      else if (was_cancelled_unasked(*logged, name, history))
        facts.push_back({name, logged->over_us, logged->over_us, harm::cancelled});
    }
}

/// An edit or a cancel is rightly refused once its order has ended.
bool was_open(const order_fact& moment, const std::vector<order_fact>& facts) {
  return std::ranges::any_of(facts, [&moment](const order_fact& span) {
    return span.order == moment.order && span.from_us < moment.from_us && moment.from_us < span.to_us;
  });
}

/// A cancel that finds its placement still on the way to the exchange is answered `in_doubt`, with no fault at all.
bool overtook_placement(const std::string& id, std::int64_t cancel_us, const std::vector<pool_order>& orders) {
  constexpr std::int64_t reordering_max_us = 50'000;  // the two responses are read by different threads
  constexpr std::int64_t round_trip_max_us = 500'000; // a later confirmation may have been delayed by a fault
  for (const auto& order : orders)
    for (const auto& answer : order.answers)
      if (order.id == id && answer.act == user_act::place && answer.what == last_word::done &&
          answer.at_us > cancel_us - reordering_max_us && answer.at_us < cancel_us + round_trip_max_us)
        return true;
  return false;
}

void add_pool_answers(const std::vector<pool_order>& orders, std::vector<order_fact>& facts) {
  for (const auto& order : orders) {
    // The workload sends some IDs twice at once. The second request is rightly refused, or told to wait.
    const bool was_placed = std::ranges::any_of(
        orders, [&order](const pool_order& other) { return other.id == order.id && other.place == last_word::done; });
    for (const auto& [at_us, act, what] : order.answers) {
      auto& fact = facts.emplace_back(order_fact{order.id, at_us, at_us});
      const bool is_place = act == user_act::place;
      if (is_place && was_placed && (order.place != last_word::done || what >= last_word::refused))
        continue;
      if (act == user_act::cancel && what == last_word::promised && overtook_placement(order.id, at_us, orders))
        continue;
      if (what == last_word::unknown || what == last_word::promised)
        fact.what = harm::in_doubt;
      else if (what == last_word::unavailable || (what == last_word::refused && (is_place || was_open(fact, facts))))
        fact.what = harm::refused;
    }
  }
}

void add_own_answers(const std::vector<told_answer>& answers, std::vector<order_fact>& facts) {
  for (const auto& answer : answers) {
    const auto name =
        is_node_label(answer.label) ? std::string{intent_of_label(answer.label)} : std::to_string(answer.operation);
    auto& fact = facts.emplace_back(order_fact{name, answer.at_us, answer.at_us});
    if (answer.outcome.empty() || answer.outcome == "in_doubt")
      fact.what = harm::in_doubt;
    else if (answer.outcome == "refused" &&
             (answer.act == user_act::place || answer.reason == "not_live" || was_open(fact, facts)))
      fact.what = harm::refused;
  }
}

} // namespace

void count_harm(std::vector<recorded_recovery>& rows, const run_history& history, std::int64_t began_us) {
  if (rows.empty())
    return;
  std::vector<order_fact> facts;
  add_exchange_facts(history, facts);
  if (history.pool)
    add_pool_answers(history.pool->orders, facts);
  else
    add_own_answers(history.written.told.answers, facts);
  for (auto& row : rows) {
    if (row.from_us < 0)
      continue;
    auto until_us = INT64_MAX;
    for (const auto& other : rows)
      if (other.from_us > row.from_us)
        until_us = std::min(until_us, began_us + other.from_us);
    std::map<std::string_view, harm> worst;
    for (const auto& fact : facts)
      if (fact.from_us < until_us && fact.to_us >= began_us + row.from_us)
        worst[fact.order] = std::max(worst[fact.order], fact.what);
    std::array<std::uint64_t, 5> counts{};
    for (const auto& [order, what] : worst)
      ++counts.at(static_cast<std::size_t>(what));
    const auto [unharmed, refused, in_doubt, placed_again, cancelled] = counts;
    row.orders = {worst.size(), refused, in_doubt, placed_again, cancelled};
  }
}

} // namespace cafnode::chaos

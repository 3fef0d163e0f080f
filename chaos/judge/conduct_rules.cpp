#include "chaos/judge/conduct_rules.hpp"

#include "chaos/excuses/excuses.hpp"
#include "chaos/judge/labels.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cstdlib>
#include <set>

namespace cafnode::chaos {

namespace {

constexpr std::string_view timer_reason = "cancel_on_disconnect";
constexpr std::string_view planted_label = "c0.01hq2x3ya.zz.1.1.7k2m";
constexpr std::string_view planted_again = "c0.01hq2x3ya.zz.1.2.7k2m";

/// A cancel this close to a deadline may be taken for the timer's, where the exchange does not say whose it is.
constexpr std::int64_t near_deadline_us = 2 * log_second;

bool is_new_order(const logged_request& request) {
  return !request.is_edit && is_node_label(request.label);
}

std::size_t new_orders(const case_file& all) {
  return static_cast<std::size_t>(std::ranges::count_if(all.exchange().requests, is_new_order));
}

// -- labels -----------------------------------------------------------------------------------------------------------

bool labels_are_freed(const case_file& all) {
  return all.limits().frees_labels();
}

/// Another node repeats the exit of a silent connection. `placed_twice` still allows one order for both.
bool is_repeated_exit(const case_file& all, const logged_request& second) {
  const auto* order = all.exchange().find(second.label);
  const bool is_exit = order != nullptr ? order->steps.front().reduce_only
                                        : std::ranges::count(all.exchange().rejected_exits, second.label) != 0;
  return is_exit && std::ranges::count_if(all.exchange().requests, [&second](const logged_request& each) {
                      return is_new_order(each) && each.label == second.label && each.connection == second.connection;
                    }) == 1;
}

void find_repeated_labels(const case_file& all, findings& out) {
  std::set<std::string_view> sent;
  for (const auto& each : all.exchange().requests)
    if (labels_are_freed(all) && is_new_order(each) && !sent.insert(each.label).second && !is_repeated_exit(all, each))
      out.push_back({each.label, each.at_us, "the exchange got a second request for an order with this label"});
}

bool plant_repeated_label(written_life& life) {
  life.limits.remembers_labels = life.limits.ends_with_connection = false;
  life.exchange.requests.insert(life.exchange.requests.end(), 2, {life.told.rest_us, 1, 1, std::string{planted_label}});
  return true;
}

// -- cancels by others ------------------------------------------------------------------------------------------------

/// By a person or by the exchange, and not for a lost connection.
bool is_cancelled_by_others(const logged_order& order) {
  return is_node_label(order.label) && order.end == "cancelled" && !order.steps.back().by && !order.reason.empty() &&
         order.reason != timer_reason;
}

std::size_t cancels_by_others(const case_file& all) {
  return static_cast<std::size_t>(std::ranges::count_if(
      all.exchange().orders, [](const auto& each) { return is_cancelled_by_others(each.second); }));
}

bool may_be_by_timer(const case_file& all, const logged_order& order) {
  return !all.limits().tells_timer_cancels && std::ranges::any_of(all.exchange().timers, [&](const logged_timer& each) {
    return each.account == order.account && each.instrument == order.instrument &&
           std::abs(each.at_us + each.lasts_us - order.over_us) <= near_deadline_us;
  });
}

void find_undone_cancels(const case_file& all, findings& out) {
  for (const auto& [key, ended] : all.exchange().orders) {
    if (!labels_are_freed(all) || !is_cancelled_by_others(ended))
      continue;
    for (const auto& [other_key, later] : all.exchange().orders)
      if (later.placed_us > ended.over_us && intent_of_label(later.label) == intent_of_label(ended.label))
        out.push_back({later.label, later.placed_us, fmt::format("somebody had cancelled {}", ended.label),
                       excuse_if(may_be_by_timer(all, ended), excuse::countdown_looks_like_person)});
  }
}

bool plant_undone_cancel(written_life& life) {
  life.limits.remembers_labels = life.limits.ends_with_connection = false;
  auto& ended = life.exchange.orders["planted"];
  ended.label = planted_label;
  ended.end = "cancelled";
  ended.reason = "by others";
  ended.over_us = 0;
  ended.steps.emplace_back();
  auto& later = life.exchange.orders["planted again"];
  later.label = planted_again;
  later.placed_us = 1;
  return true;
}

// -- cancel timers ----------------------------------------------------------------------------------------------------

bool sets_timers(const case_file& all) {
  return all.limits().cancel_after_us > 0;
}

/// A request that left while its timer ran may take as long to the exchange as it is valid.
bool is_covered(const case_file& all, const logged_request& request) {
  const auto way_us = all.limits().valid_for_us + all.limits().travel_us;
  return std::ranges::any_of(all.exchange().timers, [&](const logged_timer& each) {
    const bool is_its = request.tag.empty() ? each.instrument == request.instrument : each.tag == request.tag;
    return is_its && each.account == request.account && each.at_us <= request.at_us &&
           request.at_us <= each.at_us + each.lasts_us + way_us;
  });
}

/// A stop is meant to outlive its node, so it needs no timer.
bool has_rested(const logged_order* order) {
  return order != nullptr && !order->is_stop && order->lived_at(order->placed_us);
}

void find_missing_timers(const case_file& all, findings& out) {
  if (!sets_timers(all))
    return;
  for (const auto& each : all.exchange().requests)
    if (is_new_order(each) && has_rested(all.exchange().find(each.label)) && !is_covered(all, each))
      out.push_back({each.label, each.at_us, "it was placed, and no cancel timer was running for it"});
  for (const auto& each : all.exchange().timers)
    if (each.lasts_us == 0)
      out.push_back({{}, each.at_us, fmt::format("a cancel timer of {} was switched off", each.account)});
}

bool plant_missing_timer(written_life& life) {
  life.limits.cancel_after_us = 10 * log_second;
  for (const auto& [label, ids] : life.exchange.ids_by_label)
    if (has_rested(life.exchange.find(label))) {
      life.exchange.requests.push_back({-1, 1, 1, label});
      return true;
    }
  return false;
}

bool is_timer_request(const case_file& all, const told_post& post) {
  return !all.limits().timer_path.empty() && post.target.starts_with(all.limits().timer_path);
}

std::size_t timer_requests(const case_file& all) {
  return static_cast<std::size_t>(
      std::ranges::count_if(all.told().posts, [&all](const told_post& each) { return is_timer_request(all, each); }));
}

/// Only a pool's connections change their owner.
bool sets_timers_in_pool(const case_file& all) {
  return sets_timers(all) && all.told().pool;
}

void find_unpermitted_timers(const case_file& all, findings& out) {
  for (const auto& each : all.told().posts)
    if (is_timer_request(all, each) && !each.may_write)
      out.push_back(
          {{}, each.at_us, fmt::format("{} set the timer of {} and may not trade", each.node, each.connection)});
}

bool plant_unpermitted_timer(written_life& life) {
  life.limits.timer_path = "/timer";
  life.told.posts.push_back({"node-1", "c0", "/timer", life.told.rest_us, false});
  return true;
}

// -- addresses and listen keys ----------------------------------------------------------------------------------------

bool has_warnings(const case_file& all) {
  return all.limits().warns_of_bans;
}

std::size_t warnings(const case_file& all) {
  return all.exchange().too_many_us.size();
}

void find_earned_bans(const case_file& all, findings& out) {
  for (const auto& each : all.exchange().earned_bans)
    if (has_warnings(all))
      out.push_back({{}, each.at_us, fmt::format("{} went on after a warning, and was banned", each.address)});
}

bool plant_earned_ban(written_life& life) {
  life.limits.warns_of_bans = true;
  life.exchange.earned_bans.push_back({life.told.rest_us, "planted"});
  return true;
}

bool has_listen_keys(const case_file& all) {
  return all.limits().has_listen_key;
}

std::size_t listen_key_calls(const case_file& all) {
  return all.exchange().count("listen_key");
}

void find_deleted_keys(const case_file& all, findings& out) {
  for (const auto at_us : all.exchange().keys_deleted_us)
    out.push_back({{}, at_us, "that ends the stream of every connection of the account"});
}

bool plant_deleted_key(written_life& life) {
  life.exchange.keys_deleted_us.push_back(life.told.rest_us);
  return true;
}

constexpr std::array rules_of_conduct{
    rule{"label_sent_twice",
         "a label was sent twice to an exchange that frees labels, unless a second connection repeats an exit",
         find_repeated_labels,
         plant_repeated_label,
         new_orders,
         {"OKX, Binance", labels_are_freed}},
    rule{"cancel_overruled",
         "an order that somebody else had cancelled was placed again",
         find_undone_cancels,
         plant_undone_cancel,
         cancels_by_others,
         {"OKX, Binance", labels_are_freed}},
    rule{"timer_missing",
         "an order rested without a cancel timer, or a timer was switched off",
         find_missing_timers,
         plant_missing_timer,
         new_orders,
         {"a cancel timer", sets_timers}},
    rule{"timer_unpermitted",
         "a node set the cancel timer of a pool's connection without the lease, or as its old owner",
         find_unpermitted_timers,
         plant_unpermitted_timer,
         timer_requests,
         {"a pool with a cancel timer", sets_timers_in_pool}},
    rule{"ban_earned",
         "an address was banned for going on after a warning",
         find_earned_bans,
         plant_earned_ban,
         warnings,
         {"Binance", has_warnings}},
    rule{"listen_key_deleted",
         "a listen key was deleted",
         find_deleted_keys,
         plant_deleted_key,
         listen_key_calls,
         {"Binance", has_listen_keys}},
};

} // namespace

std::span<const rule> conduct_rules() noexcept {
  return rules_of_conduct;
}

} // namespace cafnode::chaos

#include "chaos/judge/rollback_rules.hpp"

#include "chaos/excuses/excuses.hpp"
#include "chaos/judge/labels.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>

namespace cafnode::chaos {

namespace {

struct rollback {
  std::int64_t copied_us = 0;
  std::int64_t put_back_us = 0;
};

std::vector<rollback> rollbacks_of(const case_file& all) {
  std::vector<rollback> found;
  std::optional<std::int64_t> copied_us;
  for (const auto& one : all.told().troubles)
    if (one.type == "copy_state")
      copied_us = one.from_us;
    else if (one.type == "put_back_state" && copied_us)
      found.push_back({*copied_us, one.from_us});
  return found;
}

template<class Test>
bool any_order(const case_file& all, Test holds) {
  return std::ranges::any_of(all.exchange().orders,
                             [&](const auto& each) { return is_node_label(each.second.label) && holds(each.second); });
}

/// Whether the copy surely lacks this order.
bool is_lost(const case_file& all, const rollback& by, const logged_order& order) {
  const auto& file = *all.find(order.label);
  const auto asks = [&](const told_answer* each) {
    return each->act == user_act::place && each->asked_us > by.copied_us;
  };
  const auto restores = [&](const told_event* each) {
    return each->what.kind == "order_again" && each->at_us > by.copied_us;
  };
  return order.placed_us < by.put_back_us &&
         (std::ranges::any_of(file.answers, asks) || std::ranges::any_of(file.events, restores));
}

bool is_noticed(const case_file& all, const rollback& by, std::int64_t until_us, std::string_view connection) {
  return std::ranges::any_of(all.told().events, [&](const told_event& each) {
    return each.what.kind == "order_alarm" && each.at_us >= by.put_back_us && each.at_us <= until_us &&
           each.what.cause.find("put back") != std::string::npos && connection_of(each.what) == connection;
  });
}

/// Whether its cancel was acknowledged after the copy was taken. Its order may never have reached the exchange.
bool lacks_cancel(const case_file& all, const rollback& by, std::string_view label) {
  return std::ranges::any_of(all.told().answers, [&](const told_answer& each) {
    return each.act == user_act::cancel && intent_of_label(each.label) == intent_of_label(label) &&
           each.at_us > by.copied_us && each.asked_us < by.put_back_us;
  });
}

/// Whether the lists that could show the rollback were older than the node is told they can be.
bool lags_beyond_setting(const case_file& all, const rollback& by) {
  return std::ranges::any_of(all.exchange().lags, [&](const logged_lag& each) {
    return each.is_stale && each.lasts_us > all.limits().absence_margin_us && each.at_us <= by.put_back_us;
  });
}

/// Whether the connection had to go on without a marker, and has said so.
bool had_no_marker(const case_file& all, const rollback& by, std::string_view connection) {
  return std::ranges::any_of(all.told().events, [&](const told_event& each) {
    return each.what.kind == "upkeep_failed" && each.at_us >= by.put_back_us &&
           connection_of(each.what) == connection && each.what.cause.find("no marker proves") != std::string::npos;
  });
}

/// When the exchange first saw its label. The engine may have placed it much later.
std::int64_t arrived_us(const case_file& all, const logged_order& order) {
  const auto request = std::ranges::find(all.exchange().requests, order.label, &logged_request::label);
  return request != all.exchange().requests.end() ? request->at_us : order.placed_us;
}

std::optional<excuse> excuse_of(const case_file& all, const rollback& by, std::string_view rule,
                                const rule_finding& found) {
  const auto is_its = [&](const logged_order& order) {
    return intent_of_label(order.label) == intent_of_label(found.label);
  };
  const auto is_before = [&](const logged_order& order) {
    return arrived_us(all, order) < by.put_back_us + all.limits().valid_for_us;
  };
  const auto is_hidden = [&](const logged_order& order) {
    return is_before(order) && lags_beyond_setting(all, by) && had_no_marker(all, by, all.placer_of(order.label));
  };
  const auto has_traded_unseen = [&](const logged_order& order) { return is_hidden(order) && !order.filled.is_zero(); };
  if (rule == "position_alarm")
    return excuse_if(found.at_us > by.put_back_us && any_order(all, has_traded_unseen), excuse::rollback_hidden);
  if (row_of(excuse::rollback_hidden).covers(rule) &&
      any_order(all, [&](const logged_order& order) { return is_its(order) && is_hidden(order); }))
    return excuse::rollback_hidden;
  if (!any_order(all, [&](const logged_order& order) { return is_its(order) && is_before(order); }) &&
      !lacks_cancel(all, by, found.label))
    return std::nullopt;
  const auto is_in_copy = [&](const logged_order& order) { return is_its(order) && order.placed_us <= by.copied_us; };
  if (rule == "not_restored" && any_order(all, is_in_copy)) // that one is given up with an alarm
    return std::nullopt;
  return excuse_if(row_of(excuse::memory_lost_in_rollback).covers(rule), excuse::memory_lost_in_rollback);
}

/// When the connection was first live again, or placed an order; none: it did neither.
std::optional<std::int64_t> went_on_us(const case_file& all, const rollback& by, std::string_view connection) {
  // The engine may hold a request of the process before for longer than a start takes.
  const auto is_held = [&](const logged_order& order) {
    return arrived_us(all, order) <= by.put_back_us + all.limits().valid_for_us;
  };
  std::set<std::int64_t> times;
  for (const auto& [at_us, is_live] : all.phases_of(connection))
    if (is_live && at_us > by.put_back_us)
      times.insert(at_us);
  for (const auto& [id, order] : all.exchange().orders)
    if (is_node_label(order.label) && all.placer_of(order.label) == connection && !is_held(order))
      times.insert(order.placed_us);
  return times.empty() ? std::nullopt : std::optional{*times.begin()};
}

/// A connection whose queries fail goes live all the same, and says so.
bool has_searched_in_vain(const case_file& all, const rollback& by, std::string_view connection) {
  return std::ranges::any_of(all.told().events, [&](const told_event& each) {
    return each.what.kind == "order_alarm" && each.at_us >= by.put_back_us && connection_of(each.what) == connection &&
           each.what.cause.find("does not list the past") != std::string::npos;
  });
}

void check_start(const case_file& all, const rollback& by, std::string_view connection, findings& out) {
  const auto until_us = went_on_us(all, by, connection);
  if (!until_us)
    return;
  if (!is_noticed(all, by, *until_us, connection))
    out.push_back(
        {{}, *until_us, fmt::format("{} went on without an alarm, and its node's state lacked orders", connection)});
  const auto is_in_time = [&](const told_event* each) {
    return each->at_us > by.put_back_us && each->at_us <= *until_us;
  };
  for (const auto& [id, order] : all.exchange().orders)
    if (is_node_label(order.label) && all.placer_of(order.label) == connection && is_lost(all, by, order) &&
        !order.filled.is_zero() && !order.lives() && order.over_us < by.put_back_us &&
        std::ranges::none_of(all.find(order.label)->events, is_in_time) && !has_searched_in_vain(all, by, connection))
      out.push_back(
          {order.label, *until_us, fmt::format("{} went on before it knew that this had traded", connection)});
}

} // namespace

void find_unnoticed_rollbacks(const case_file& all, findings& out) {
  for (const auto& by : rollbacks_of(all)) {
    if (!any_order(all, [&](const logged_order& each) { return is_lost(all, by, each); }))
      continue;
    std::set<std::string> known_to_copy;
    for (const auto& [id, order] : all.exchange().orders)
      if (is_node_label(order.label) && order.placed_us <= by.copied_us)
        known_to_copy.emplace(all.placer_of(order.label));
    for (const auto& connection : known_to_copy)
      check_start(all, by, connection, out);
  }
}

std::optional<excuse> rollback_excuse(const case_file& all, std::string_view rule, const rule_finding& found) {
  for (const auto& by : rollbacks_of(all))
    if (const auto reason = excuse_of(all, by, rule, found))
      return reason;
  return std::nullopt;
}

/// The copy is taken just before a user asks for an order, of which the exchange gets an earlier and a later twin.
bool plant::unnoticed_rollback(written_life& life) {
  const auto answer = std::ranges::find_if(life.told.answers, [&life](const told_answer& each) {
    return each.act == user_act::place && life.exchange.find(each.label) != nullptr;
  });
  if (answer == life.told.answers.end())
    return false;
  auto twin = *life.exchange.find(answer->label);
  const auto put_back_us = twin.placed_us + 1;
  life.told.troubles.push_back({answer->asked_us - 1, answer->asked_us - 1, "copy_state", {}});
  life.told.troubles.push_back({put_back_us, put_back_us, "put_back_state", {}});
  std::erase_if(life.told.events, [](const told_event& each) { return each.what.kind == "order_alarm"; });
  for (const auto placed_us : {answer->asked_us - 1, put_back_us + 10 * log_second}) {
    twin.order_id += "-twin";
    twin.placed_us = placed_us;
    life.exchange.orders.emplace(twin.order_id, twin);
  }
  return true;
}

} // namespace cafnode::chaos

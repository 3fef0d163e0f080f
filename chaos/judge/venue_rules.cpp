#include "chaos/judge/venue_rules.hpp"

#include "chaos/judge/labels.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <map>

namespace cafnode::chaos {

namespace {

constexpr std::int64_t ban_known_us = 3 * log_second; // by then it is on disk, and on the other nodes

/// Those that rest on a proof that an order is absent.
constexpr auto rules_of_proof =
    std::to_array<std::string_view>({"dead_but_lives", "done_but_not", "ended_wrong", "filled_wrong", "fill_untold"});

/// Whether another fault may have kept the answer from a node, or taken it from its disk.
bool may_be_unknown(const case_file& all, std::int64_t heard_us, std::int64_t knock_us) {
  const auto hides = [&](const trouble& one) {
    const bool loses_state = one.type.starts_with("disk_") || one.type == "put_back_state";
    const bool is_of_nodes = one.type.starts_with("net_") || one.type.ends_with("_node") || one.type == "kill_agent" ||
                             one.type == "not_master"; // an election may follow
    return one.type != "exchange_ban" && one.from_us <= (loses_state ? knock_us : heard_us + ban_known_us) &&
           (one.to_us < 0 || one.to_us + (is_of_nodes ? ban_known_us : 0) >= heard_us);
  };
  return std::ranges::any_of(all.told().troubles, hides) || std::ranges::any_of(all.exchange().troubles, hides);
}

/// Whether it had ended before the node was told anything of it, so that only its proof of absence was known.
bool ended_unseen(const order_file& file) {
  return !file.logged.front()->lives() && std::ranges::none_of(file.events, [](const told_event* each) {
    return each->what.kind == "order_changed" && field_of(each->what, "source") != "proof";
  });
}

/// Where labels are freed, nothing stops a second order if the first is hidden for too long. The node has to raise an
/// alarm once it hears of the first, and leave one of them at most.
bool is_admitted_double(const case_file& all, std::string_view label) {
  bool was_hidden = false;
  bool has_alarm = false;
  std::size_t living = 0;
  for (const auto& [name, file] : all.orders()) {
    if (intent_of_label(name) != intent_of_label(label) || file.logged.empty())
      continue;
    const auto is_alarm = [](const told_event* each) { return each->what.kind == "order_alarm"; };
    const bool is_hidden = was_hidden_too_long(all.exchange(), all.limits(), *file.logged.front());
    was_hidden = was_hidden || is_hidden;
    has_alarm = has_alarm || (is_hidden && ended_unseen(file)) || std::ranges::any_of(file.events, is_alarm);
    living += file.logged.front()->lives() ? 1U : 0U;
  }
  return all.limits().frees_labels() && was_hidden && has_alarm && living <= 1;
}

/// Whether the order's last edit is one that the engine held for longer than `orders.query_lag`, and an alarm says so.
bool is_admitted_late_edit(const case_file& all, const order_file& file) {
  const auto& steps = file.logged.front()->steps;
  const auto last = std::find_if(steps.rbegin(), steps.rend(),
                                 [](const logged_step& each) { return each.what == order_step::edited; });
  const auto held_it = [&](const logged_lag& each) {
    return each.is_of_order && each.lasts_us > all.limits().absence_margin_us &&
           std::abs(each.at_us + each.lasts_us - last->at_us) < log_second / 10;
  };
  const auto warns = [&](const told_event* each) {
    return each->what.kind == "order_alarm" && each->at_us >= last->at_us;
  };
  return last != steps.rend() && std::ranges::any_of(all.exchange().lags, held_it) &&
         std::ranges::any_of(file.events, warns);
}

} // namespace

bool was_hidden_too_long(const exchange_story& exchange, const bounds& limits, const logged_order& order) {
  const auto request = std::ranges::find(exchange.requests, order.label, &logged_request::label);
  if (request == exchange.requests.end())
    return false;
  std::int64_t stale_us = 0;
  for (const auto& each : exchange.lags)
    stale_us = each.is_stale ? std::max(stale_us, each.lasts_us) : stale_us;
  const auto deadline_us = request->at_us + (request->deadline_ms - request->arrived_ms) * 1000;
  return order.placed_us + stale_us > deadline_us + limits.absence_margin_us;
}

void find_knocks(const case_file& all, findings& out) {
  const auto& knocks = all.exchange().knocks;
  for (const auto& knock : knocks) {
    const auto heard = std::ranges::find_if(knocks, [&](const logged_knock& each) {
      return each.address == knock.address && each.at_us + ban_known_us < knock.at_us &&
             knock.at_us < each.at_us + all.limits().ban_us * 999 / 1000 &&
             !may_be_unknown(all, each.at_us, knock.at_us);
    });
    if (heard != knocks.end()) {
      out.push_back(
          {{},
           knock.at_us,
           fmt::format("{} was told of its ban {} ms before", knock.address, (knock.at_us - heard->at_us) / 1000)});
      return;
    }
  }
}

std::size_t overruns_allowed(const exchange_story& exchange, const bounds& limits) {
  return limits.overruns_max(exchange.count("order_requested")) + exchange.overruns_of(limits.timer_path) +
         exchange.overruns_of(limits.account_path);
}

bool is_excused_by_lag(const case_file& all, std::string_view rule, const finding& found) {
  if (rule == "position_alarm") // a list that was too old has dated the last agreement
    return std::ranges::any_of(all.exchange().lags, [&](const logged_lag& each) {
      return !each.is_of_order && each.lasts_us > all.limits().absence_margin_us && each.at_us <= found.at_us;
    });
  if (rule == "edit_undone")
    return is_admitted_late_edit(all, *all.find(found.label));
  if (rule == "two_at_once" || rule == "overfilled" || rule == "cancel_overruled")
    return is_admitted_double(all, found.label);
  const auto* file = std::ranges::count(rules_of_proof, rule) != 0 ? all.find(found.label) : nullptr;
  const auto is_wrong_proof = [&all](const told_event* event) {
    return field_of(event->what, "source") == "proof" &&
           std::ranges::any_of(all.exchange().lags, [&](const logged_lag& each) {
             return each.lasts_us > all.limits().absence_margin_us && each.at_us <= event->at_us;
           });
  };
  if (file == nullptr || std::ranges::none_of(file->events, is_wrong_proof))
    return false;
  // Once it was sent again and its label was refused, the node knows better. A try before the last one never arrived.
  const auto last_try = std::find_if(file->events.rbegin(), file->events.rend(),
                                     [](const told_event* event) { return event->what.kind == "order_again"; });
  return last_try == file->events.rend() || (*last_try)->at_us >= found.at_us ||
         all.exchange().refused("duplicate_label") == 0;
}

bool plant::knock(written_life& life) {
  life.limits.ban_us = 600 * log_second;
  life.exchange.knocks.push_back({life.told.rest_us, "planted"});
  life.exchange.knocks.push_back({life.told.rest_us + 10 * log_second, "planted"});
  return true;
}

} // namespace cafnode::chaos

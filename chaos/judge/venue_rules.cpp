#include "chaos/judge/venue_rules.hpp"

#include "chaos/excuses/excuses.hpp"
#include "chaos/judge/labels.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <map>
#include <set>

namespace cafnode::chaos {

namespace {

constexpr std::int64_t ban_known_us = 3 * log_second; // by then it is on disk, and on the other nodes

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

/// Where labels are freed, nothing stops a second order if the engine takes the first one late. The node has to raise
/// an alarm once it hears of the first, and leave one of them at most.
bool is_admitted_double(const case_file& all, std::string_view label) {
  bool was_late = false;
  bool has_alarm = false;
  bool was_unseen = false;
  std::size_t living = 0;
  for (const auto& [name, file] : all.orders()) {
    if (intent_of_label(name) != intent_of_label(label) || file.logged.empty())
      continue;
    const auto is_alarm = [](const told_event* each) { return each->what.kind == "order_alarm"; };
    const bool is_late = was_taken_late(all.exchange(), all.limits(), *file.logged.front());
    was_late = was_late || is_late;
    was_unseen = was_unseen || (is_late && ended_unseen(file));
    has_alarm = has_alarm || std::ranges::any_of(file.events, is_alarm);
    living += file.logged.front()->lives() ? 1U : 0U;
  }
  return all.limits().frees_labels() && was_late && living <= 1 && (has_alarm || was_unseen);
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

/// Whether the node has proven this order absent, and the engine took it after all.
bool has_wrong_proof(const case_file& all, const rule_finding& found) {
  const auto* file = all.find(found.label);
  const auto is_proof = [](const told_event* event) { return field_of(event->what, "source") == "proof"; };
  if (file == nullptr || file->logged.empty() || std::ranges::none_of(file->events, is_proof) ||
      !was_taken_late(all.exchange(), all.limits(), *file->logged.front()))
    return false;
  // Once it was sent again and its label was refused, the node knows better. A try before the last one never arrived.
  const auto last_try = std::find_if(file->events.rbegin(), file->events.rend(),
                                     [](const told_event* event) { return event->what.kind == "order_again"; });
  const auto arrivals = std::ranges::count_if(all.exchange().requests, [&found](const logged_request& each) {
    return !each.is_edit && each.label == found.label;
  });
  return last_try == file->events.rend() || (*last_try)->at_us >= found.at_us || arrivals == 1 ||
         all.exchange().refused("duplicate_label") == 0;
}

/// Gives each refusal for the rate the first excuse that has room left for it.
class overrun_excuses {
public:
  overrun_excuses(const exchange_story& exchange, const bounds& limits, const std::vector<trouble>& troubles,
                  bool is_cluster)
      : exchange_{exchange},
        limits_{limits},
        troubles_{troubles},
        is_cluster_{is_cluster},
        under_way_us_{limits.warns_of_bans ? log_second / 10 : 0},
        left_{limits.overruns_max(exchange.count("order_requested"))} {}

  /// Whether the exchange answered so because a fault told it to, or an operator has lifted such a warning.
  [[nodiscard]] bool was_ordered(std::int64_t at_us) const {
    const auto warned_us = warning_before(at_us);
    return is_in_fault(at_us) || (warned_us && std::ranges::any_of(troubles_, [&](const trouble& one) {
                                    return one.type == "lift_bans" && lasts_between(one, *warned_us, at_us);
                                  }));
  }

  [[nodiscard]] std::optional<excuse> take(std::int64_t at_us, std::string_view method) {
    if (take_first_request(at_us, method))
      return excuse::first_request_of_connection;
    if (take_stalled_renewal(at_us, method) || take_one_if(follows_stall(at_us, method)))
      return excuse::stalled_request_counted;
    const auto warned_us = warning_before(at_us);
    return excuse_if(warned_us && (take_lost_warning(*warned_us, at_us) || take_one_if(is_untold(*warned_us, at_us))),
                     excuse::warning_not_heard);
  }

private:
  [[nodiscard]] bool is_in_fault(std::int64_t at_us) const {
    return std::ranges::any_of(exchange_.troubles, [&](const trouble& one) {
      return one.type == "exchange_rate_limit" && lasts_between(one, at_us - under_way_us_, at_us);
    });
  }

  /// When a fault last warned the address that is refused at that time; none: not within a window.
  [[nodiscard]] std::optional<std::int64_t> warning_before(std::int64_t at_us) const {
    const auto& all = exchange_.too_many_addresses;
    const auto refused = all.find(at_us);
    std::optional<std::int64_t> last;
    if (limits_.warns_of_bans && refused != all.end())
      for (auto each = all.lower_bound(at_us - limits_.weight_window_us); each != refused; ++each)
        if (each->second == refused->second && is_in_fault(each->first))
          last = each->first;
    return last;
  }

  [[nodiscard]] bool is_tagged_timer(std::string_view method) const {
    return limits_.tells_timer_cancels && !method.empty() && method == limits_.timer_path;
  }

  bool take_one_if(bool applies) {
    const bool is_taken = applies && left_ > 0;
    left_ -= is_taken ? 1 : 0;
    return is_taken;
  }

  /// A node knows its own requests, unless they were held back on their way.
  bool take_first_request(std::int64_t at_us, std::string_view method) {
    const auto has_held_back = [at_us](const trouble& one) {
      constexpr auto types = std::to_array<std::string_view>(
          {"hold_link", "stall_proxy", "late_proxy", "lag_proxy", "exchange_delay_queries"});
      return std::ranges::count(types, one.type) != 0 && lasts_between(one, at_us - 2 * log_second, at_us);
    };
    if (!is_tagged_timer(method) || (!is_cluster_ && std::ranges::none_of(troubles_, has_held_back) &&
                                     std::ranges::none_of(exchange_.troubles, has_held_back)))
      return false;
    const auto set_up_us = 2 * limits_.query_deadline_us; // the time, then the login
    return std::ranges::any_of(exchange_.sessions, [&](const auto& each) {
      return each.second.opened_us <= at_us && at_us <= each.second.opened_us + set_up_us &&
             first_requests_.insert(each.first).second;
    });
  }

  /// A timer's request takes no deadline. One that the node gave up on a stalled link arrives when the stall ends, and
  /// costs one refusal: its own, or that of the next request. The node gives up after a third of the timer.
  bool take_stalled_renewal(std::int64_t at_us, std::string_view method) {
    if (!is_tagged_timer(method) || limits_.cancel_after_us == 0)
      return false;
    const auto has_held_it = [&](const logged_lag& lag) {
      return !lag.is_of_order && !lag.is_stale && lag.lasts_us > limits_.cancel_after_us / 4 &&
             lag.at_us + limits_.cancel_after_us / 4 < at_us && at_us <= lag.at_us + lag.lasts_us;
    };
    return std::ranges::any_of(exchange_.lags, has_held_it) ||
           std::ranges::any_of(troubles_, [&](const trouble& stall) {
             return (stall.type == "hold_link" || stall.type == "exchange_freeze") && stall.to_us >= 0 &&
                    stall.to_us <= at_us && at_us <= stall.to_us + log_second &&
                    stalled_renewals_[&stall]++ < (stall.to_us - stall.from_us) / (limits_.cancel_after_us / 3);
           });
  }

  /// Whether a stall has just delivered what nobody could wait for: cancels, or the orders of a process that is gone.
  [[nodiscard]] bool follows_stall(std::int64_t at_us, std::string_view method) const {
    constexpr std::int64_t window_us = 2 * log_second; // the longest of Bybit and OKX
    const bool is_cancel = method.find("cancel") != std::string_view::npos;
    return method.find("order") != std::string_view::npos && std::ranges::any_of(troubles_, [&](const trouble& stall) {
             const auto ends_sender = [&stall](const trouble& one) {
               return ends_process(one) && lasts_between(stall, one.from_us, one.from_us);
             };
             return (stall.type == "hold_link" || stall.type == "stall_proxy" || stall.type == "late_proxy") &&
                    stall.to_us >= 0 && stall.to_us <= at_us && at_us <= stall.to_us + window_us &&
                    (is_cancel || std::ranges::any_of(troubles_, ends_sender));
           });
  }

  /// A process that ended before the warning could be on its disk. The next one sends its first request alone.
  bool take_lost_warning(std::int64_t warned_us, std::int64_t at_us) {
    const bool has_lost_disk = std::ranges::any_of(troubles_, [&](const trouble& one) {
      return (one.type.starts_with("disk_") || one.type == "put_back_state") && lasts_between(one, warned_us, at_us);
    });
    const auto stored_us = has_lost_disk ? at_us : std::min(at_us, warned_us + 2 * under_way_us_);
    return std::ranges::any_of(troubles_, [&](const trouble& end) {
      return ends_process(end) && end.from_us >= warned_us - under_way_us_ && end.from_us <= stored_us &&
             kills_.insert(&end).second;
    });
  }

  /// Whether the warning cannot have reached the sender: a fault kept the answer, or the log had yet to bring it.
  [[nodiscard]] bool is_untold(std::int64_t warned_us, std::int64_t at_us) const {
    const auto logged_us = warned_us + log_second;
    const auto hides = [&](const trouble& one) {
      return may_keep_answer(one, warned_us - under_way_us_, warned_us + under_way_us_) ||
             (is_cluster_ && may_hinder_log(one) && lasts_between(one, warned_us - ban_known_us, logged_us));
    };
    return (is_cluster_ && at_us <= logged_us) || std::ranges::any_of(troubles_, hides) ||
           std::ranges::any_of(exchange_.troubles, hides);
  }

  const exchange_story& exchange_;
  const bounds& limits_;
  const std::vector<trouble>& troubles_;
  bool is_cluster_;
  std::int64_t under_way_us_;                               // a request that was sent before a warning meets it too
  std::size_t left_;                                        // of the refusals that have no count of their own
  std::set<std::uint64_t> first_requests_;                  // by session: already excused
  std::set<const trouble*> kills_;                          // likewise
  std::map<const trouble*, std::int64_t> stalled_renewals_; // refusals at the end of each stall
};

} // namespace

bool was_taken_late(const exchange_story& exchange, const bounds& limits, const logged_order& order) {
  const auto request = std::ranges::find(exchange.requests, order.label, &logged_request::label);
  if (request == exchange.requests.end() || request->deadline_ms == 0)
    return false;
  const auto deadline_us = request->at_us + (request->deadline_ms - request->arrived_ms) * 1000;
  return order.placed_us > deadline_us + limits.absence_margin_us;
}

void find_risky_markers(const case_file& all, findings& out) {
  for (const auto& [label, marker] : all.exchange().markers)
    if (!marker.filled.is_zero() || marker.over_us != marker.placed_us)
      out.push_back({{},
                     marker.placed_us,
                     fmt::format("the marker {} has {}", label, marker.filled.is_zero() ? "rested" : "traded")});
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

bool may_keep_answer(const trouble& one, std::int64_t from_us, std::int64_t to_us) {
  constexpr auto types = std::to_array<std::string_view>(
      {"freeze_node", "push_config", "move_connection", "exchange_close", "exchange_delay", "exchange_drop_acks",
       "exchange_freeze", "exchange_garble", "exchange_lag", "exchange_mute"});
  return lasts_between(one, from_us, to_us) &&
         (one.type.ends_with("_link") || one.type.ends_with("_proxy") || one.type.ends_with("_actor") ||
          std::ranges::count(types, one.type) != 0);
}

findings overruns_in(const exchange_story& exchange, const bounds& limits, const std::vector<trouble>& troubles,
                     bool is_cluster) {
  overrun_excuses excuses{exchange, limits, troubles, is_cluster};
  findings all;
  for (std::size_t place = 0; place < exchange.too_many_us.size(); ++place) {
    const auto at_us = exchange.too_many_us[place];
    const auto method =
        place < exchange.too_many_methods.size() ? std::string_view{exchange.too_many_methods[place]} : "";
    if (!excuses.was_ordered(at_us))
      all.push_back(
          {{}, at_us, fmt::format("the exchange answered: too many requests {}", method), excuses.take(at_us, method)});
  }
  return all;
}

bool may_be_refused_again(const exchange_story& exchange, const logged_order& lost) {
  const auto replaces = [&lost](const std::string& label, std::int64_t at_us) {
    return at_us >= lost.placed_us && label != lost.label && intent_of_label(label) == intent_of_label(lost.label);
  };
  const auto has_arrived = [&](const logged_request& each) {
    return !each.is_edit && replaces(each.label, each.at_us);
  };
  const auto was_rejected = [&](const auto& each) { return replaces(each.first, each.second); };
  return !lost.filled.is_zero() || std::ranges::any_of(exchange.requests, has_arrived) ||
         std::ranges::any_of(exchange.rejected, was_rejected);
}

bool is_refused_remainder(std::string_view cause) {
  constexpr std::array<std::string_view, 4> texts{"less than the exchange takes", "took the request; the order is over",
                                                  "rejected its replacement", "does not take it again"};
  return std::ranges::any_of(texts,
                             [cause](std::string_view each) { return cause.find(each) != std::string_view::npos; });
}

std::optional<excuse> lag_excuse(const case_file& all, std::string_view rule, const rule_finding& found) {
  if (rule == "edit_undone")
    return excuse_if(is_admitted_late_edit(all, *all.find(found.label)), excuse::held_past_deadline);
  const bool is_double = rule == "two_at_once" || rule == "overfilled" || rule == "cancel_overruled";
  return excuse_if(is_double ? is_admitted_double(all, found.label) : has_wrong_proof(all, found),
                   excuse::taken_after_proof);
}

bool plant::risky_marker(written_life& life) {
  life.exchange.markers["planted"].placed_us = life.told.rest_us;
  return true;
}

bool plant::knock(written_life& life) {
  life.limits.ban_us = 600 * log_second;
  life.exchange.knocks.push_back({life.told.rest_us, "planted"});
  life.exchange.knocks.push_back({life.told.rest_us + 10 * log_second, "planted"});
  return true;
}

} // namespace cafnode::chaos

#include "chaos/strategies/stop_checker.hpp"

#include <boost/json/parse.hpp>
#include <fmt/format.h>

#include <algorithm>
#include <set>

namespace cafnode::chaos {

namespace {

std::string audit_text(const boost::json::object& line, std::string_view name) {
  const auto* found = line.if_contains(name);
  return found != nullptr && found->is_string() ? std::string{found->as_string()} : std::string{};
}

base::numeric audit_number(const boost::json::object& line, std::string_view name) {
  return base::numeric::parse(audit_text(line, name)).value();
}

/// The lines on stops and orders.
std::vector<boost::json::object> order_lines(std::string_view audit) {
  std::vector<boost::json::object> lines;
  while (!audit.empty()) {
    const auto line = audit.substr(0, audit.find('\n'));
    audit.remove_prefix(std::min(audit.size(), line.size() + 1));
    if (line.find(R"("waiting":true)") != std::string_view::npos) // Deribit's second line for a stop
      continue;
    if (line.find(R"("kind":"stop_)") != std::string_view::npos ||
        line.find(R"("kind":"order_)") != std::string_view::npos)
      lines.push_back(boost::json::parse(line).as_object());
  }
  return lines;
}

/// One stop at the exchange, over all its attempts.
struct stop_at_exchange {
  std::set<std::string> waiting, resting; // the IDs of stops, and of the orders that they have made
  std::size_t placements = 0;
  std::optional<std::int64_t> fired_us;
  bool fired_twice = false;
  bool was_doubled = false;
  bool was_disconnected = false;
  base::numeric first_trigger, trigger, filled;
  std::int64_t last_fill_us = 0;
  std::vector<std::pair<std::int64_t, std::int64_t>> gaps; // when nothing of it was there; to `never_us`: for good

  [[nodiscard]] bool lives() const noexcept { return !waiting.empty() || !resting.empty(); }

  void take(const boost::json::object& line) {
    const auto kind = audit_text(line, "kind");
    const auto id = audit_text(line, "order_id");
    const auto at_us = line.at("t_us").as_int64();
    if (kind == "stop_placed" || kind == "order_placed") {
      was_doubled = was_doubled || lives();
      fired_twice = fired_twice || (fired_us && kind == "stop_placed");
      if (!gaps.empty())
        gaps.back().second = std::min(gaps.back().second, at_us);
      (kind == "stop_placed" ? waiting : resting).insert(id);
    }
    if (kind == "stop_placed" || kind == "stop_edited") {
      trigger = audit_number(line, "trigger_price");
      first_trigger = placements++ == 0 ? trigger : first_trigger;
    } else if (kind == "stop_fired" || kind == "stop_failed") {
      fired_twice = fired_twice || fired_us;
      fired_us = at_us;
      waiting.erase(id);
    } else if (kind == "order_placed") { // also by a node, whose stop the market has passed
      fired_us = fired_us.value_or(at_us);
    } else if (kind == "order_filled") {
      filled += audit_number(line, "fill_amount");
      last_fill_us = at_us;
      if (audit_text(line, "state") == "filled")
        resting.erase(id);
    } else if (kind == "stop_cancelled" || kind == "order_cancelled") {
      (kind == "stop_cancelled" ? waiting : resting).erase(id);
      was_disconnected = was_disconnected || (!fired_us && audit_text(line, "reason") == "cancel_on_disconnect");
      if (!lives())
        gaps.emplace_back(at_us, never_us);
    }
  }
};

class stop_checker {
public:
  explicit stop_checker(const stop_history& history) : history_{history} {}

  strategy_findings run(std::string_view audit) {
    for (const auto& line : order_lines(audit)) {
      const auto label = audit_text(line, "label");
      const auto owner = std::ranges::find_if(history_.stops, [&label](const asked_stop& each) {
        return !each.views.empty() && is_label_of(label, each.views.front().order_id);
      });
      if (owner != history_.stops.end())
        seen_[owner->id].take(line);
      else if (line.at("kind") == "stop_placed")
        blame("stop_misreported", label, "no node knows this stop");
    }
    for (const auto& each : history_.stops) {
      check_once(each, seen_[each.id]);
      check_reports(each, seen_[each.id]);
      check_presence(each, seen_[each.id]);
    }
    if (history_.flattened_lowest < base::numeric{})
      blame("flatten_reversed", {}, "a long position became " + history_.flattened_lowest.to_string());
    count("loss_reached", history_.was_loss_reached);
    if (history_.was_loss_reached && !history_.may_reach_loss)
      blame("loss_limit_early", {}, "a key was halted for a loss that it cannot have had");
    if (history_.is_beyond_loss && !history_.was_loss_reached)
      blame("loss_limit_missed", {}, "a key is beyond its loss limit, and not halted");
    else if (history_.flattened_at_rest > base::numeric{})
      blame("flatten_unfinished", {}, history_.flattened_at_rest.to_string() + " are left");
    return std::move(found_);
  }

private:
  /// Where labels have dots, their numbers have no fixed width.
  static bool is_label_of(const std::string& label, const std::string& order_name) {
    return label.starts_with(order_name.find('.') == std::string::npos ? order_name : order_name + '.');
  }

  void blame(std::string rule, std::string id, std::string why) {
    found_.violations.push_back({std::move(rule), std::move(id), history_.rest_us, std::move(why), {}});
  }

  void count(std::string_view hazard, bool has_happened) { found_.teeth[hazard] += has_happened ? 1 : 0; }

  void check_once(const asked_stop& stop, const stop_at_exchange& seen) {
    if (seen.fired_twice || seen.filled > stop.amount)
      blame("stop_fired_twice", stop.id, "it was a stop again after it had fired, or has traded more than its amount");
    else if (seen.was_doubled)
      blame("stop_doubled", stop.id, "it was at the exchange twice at once");
    count("stop_fired", seen.fired_us.has_value());
    count("stop_fired_in_fault", seen.fired_us > history_.faults_from_us && seen.fired_us < history_.healed_us);
    count("stop_moved", seen.trigger != seen.first_trigger);
  }

  void check_reports(const asked_stop& stop, const stop_at_exchange& seen) {
    const auto expect = [&](bool holds, std::string why) {
      if (!holds)
        blame("stop_misreported", stop.id, std::move(why));
    };
    expect(!stop.was_refused || seen.placements == 0, "it was refused, and the exchange has had it");
    expect(seen.waiting.empty() || std::ranges::count(stop.triggers, seen.trigger) != 0,
           "it waits at " + seen.trigger.to_string() + ", which is not what its edits were answered");
    base::numeric told;
    for (const auto& [trade, amount] : stop.fills)
      told += amount;
    expect(history_.has_whole_stream ? told == seen.filled : told <= seen.filled,
           fmt::format("fills of {} were told, and it has traded {}", told.to_string(), seen.filled.to_string()));
    const auto is_right = [&seen](const orders::order_view& view) {
      return view.filled == seen.filled && view.is_over() != seen.lives() &&
             (seen.waiting.empty() || (!view.has_fired && price_of(view.terms.trigger) == seen.trigger)) &&
             (view.has_fired || (seen.resting.empty() && seen.filled.is_zero()));
    };
    expect(std::ranges::all_of(stop.views, is_right), "a node shows it otherwise than the exchange has it");
  }

  /// `never_us`: it has none, or that one is not filled.
  std::int64_t partner_filled_us(const asked_stop& stop) {
    const auto other = stop.views.empty()
                           ? history_.stops.end()
                           : std::ranges::find(history_.stops, stop.views.front().partner, &asked_stop::id);
    return other != history_.stops.end() && seen_[other->id].filled == other->amount ? seen_[other->id].last_fill_us
                                                                                     : never_us;
  }

  void check_presence(const asked_stop& stop, const stop_at_exchange& seen) {
    const auto partner_us = partner_filled_us(stop);
    if (seen.lives() && (stop.is_cancel_done || partner_us != never_us))
      blame("stop_outlived", stop.id, "it rests after its cancel, or after the fill of its partner");
    count("stop_cancelled", stop.is_cancel_done);
    count("partner_ended", partner_us != never_us && seen.filled.is_zero());
    if (!stop.is_protective)
      return;
    count("stop_kept", seen.lives() && !history_.has_whole_stream);
    if (seen.was_disconnected && history_.outlives_disconnect)
      blame("stop_missing", stop.id, "it was placed where a disconnect takes it");
    const auto wanted_until_us = std::min(partner_us, stop.cancel_asked_us.value_or(never_us));
    for (const auto& [from_us, to_us] : seen.gaps) {
      const auto due_us = from_us + stop_gap_calm_us < history_.faults_from_us
                              ? from_us + stop_gap_calm_us
                              : std::max(from_us, history_.healed_us) + stop_gap_after_fault_us + history_.proof_us;
      if (std::min(to_us, wanted_until_us) > due_us)
        blame("stop_missing", stop.id,
              fmt::format("it left the exchange at {} ms, and was not back by {} ms", from_us / 1000, due_us / 1000));
    }
  }

  const stop_history& history_;
  std::map<std::string, stop_at_exchange> seen_;
  strategy_findings found_;
};

} // namespace

strategy_findings check_stops(std::string_view audit, const stop_history& history) {
  return stop_checker{history}.run(audit);
}

} // namespace cafnode::chaos

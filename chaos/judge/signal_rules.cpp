#include "chaos/judge/signal_rules.hpp"

#include "chaos/excuses/excuses.hpp"
#include "chaos/judge/labels.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <initializer_list>
#include <map>

namespace cafnode::chaos {

namespace {

// -- alarms -----------------------------------------------------------------------------------------------------------

/// One `order_alarm`, beside what has really happened.
class raised_alarm {
public:
  raised_alarm(const case_file& all, const told_event& event)
      : all_{all}, at_us_{event.at_us}, label_{field_of(event.what, "label")}, order_{all.exchange().find(label_)} {}

  [[nodiscard]] bool follows_rollback() const { return follows({"put_back_state"}); }

  /// The exchange has the order, or has dropped it late, and something could have taken its record away.
  [[nodiscard]] bool has_lost_its_record() const { return (order_ != nullptr || was_held()) && follows_rollback(); }

  /// The exchange has the order, and has kept it from the node, or has contradicted itself.
  [[nodiscard]] bool was_misreported() const {
    const auto is_too_long = [this](const logged_lag& each) {
      return each.at_us <= at_us_ && each.lasts_us > all_.limits().absence_margin_us;
    };
    return order_ != nullptr && (std::ranges::any_of(all_.exchange().lags, is_too_long) || follows_rollback());
  }

  /// Likewise; or its engine has held the order's request for so long, and the label with it.
  [[nodiscard]] bool was_kept_hidden() const { return was_misreported() || was_held(); }

  /// The exchange itself or a person has cancelled the order: no request did that the node's state knows of.
  [[nodiscard]] bool was_cancelled_by_others() const {
    return order_ != nullptr && order_->end == "cancelled" && (!order_->steps.back().by || follows_rollback());
  }

  [[nodiscard]] bool has_lost_stop() const { return was_cancelled_by_others() && order_->steps.front().reduce_only; }

  /// A node has ended around the cancel of this stop, while a fault kept the log away.
  [[nodiscard]] bool may_have_lost_cancel() const {
    if (order_ == nullptr || order_->end != "cancelled" || !order_->steps.front().reduce_only)
      return false;
    constexpr auto under_way_us = 5 * log_second; // a cancel's deadline
    const auto during = [this](const auto& is_kind, std::int64_t until_us) {
      return std::ranges::any_of(all_.told().troubles, [&](const trouble& each) {
        return is_kind(each) && lasts_between(each, order_->over_us - under_way_us, until_us);
      });
    };
    return during(may_hinder_log, order_->over_us) && during(ends_process, at_us_);
  }

  [[nodiscard]] bool rests_after_firing() const {
    return order_ != nullptr && std::ranges::any_of(order_->steps, [this](const logged_step& step) {
             return (step.what == order_step::triggered || !order_->is_stop) && step.at_us < at_us_ &&
                    order_->lived_at(step.at_us);
           });
  }

  /// An edit has reached the order that the engine had held, or that the state does not know of.
  [[nodiscard]] bool was_edited_late() const {
    const auto holds_order = [this](const logged_lag& each) { return each.is_of_order && each.at_us <= at_us_; };
    return order_ != nullptr && std::ranges::count(order_->steps, order_step::edited, &logged_step::what) != 0 &&
           (std::ranges::any_of(all_.exchange().lags, holds_order) || follows_rollback());
  }

  /// No node has placed the order again, before or after the alarm. A quote that would cross is no reason for one.
  [[nodiscard]] bool stays_lost() const {
    const auto is_later_attempt = [this](const auto& each) {
      return intent_of_label(each.first) == intent_of_label(label_) && each.first > label_;
    };
    return (order_ == nullptr || order_->reason != "post_only_reject") &&
           (std::ranges::none_of(all_.exchange().ids_by_label, is_later_attempt) || follows_rollback());
  }

  [[nodiscard]] bool follows_exchange_fault() const { return has_begun(all_.exchange().troubles); }

  [[nodiscard]] bool follows_any_fault() const { return follows_exchange_fault() || has_begun(all_.told().troubles); }

private:
  /// The engine has held the order's request for longer than the node is told it can.
  [[nodiscard]] bool was_held() const {
    return std::ranges::any_of(all_.exchange().lags, [this](const logged_lag& lag) {
      return lag.is_of_order && lag.at_us <= at_us_ && lag.lasts_us > all_.limits().absence_margin_us &&
             std::ranges::any_of(all_.exchange().requests, [&](const logged_request& each) {
               return each.at_us == lag.at_us && each.label == label_;
             });
    });
  }

  [[nodiscard]] bool has_begun(const std::vector<trouble>& troubles) const {
    return std::ranges::any_of(troubles, [this](const trouble& each) { return each.from_us <= at_us_; });
  }

  [[nodiscard]] bool follows(std::initializer_list<std::string_view> types) const {
    const auto is_one = [&](const trouble& each) {
      return each.from_us <= at_us_ && std::ranges::count(types, each.type) != 0;
    };
    return std::ranges::any_of(all_.told().troubles, is_one) || std::ranges::any_of(all_.exchange().troubles, is_one);
  }

  const case_file& all_;
  std::int64_t at_us_;
  std::string_view label_;
  const logged_order* order_; // null: the exchange never had it
};

/// What an alarm says, and what must have happened for that to be true.
struct alarm_claim {
  std::string_view says;
  bool (raised_alarm::*is_borne_out)() const;
};

/// The first that fits counts. An everyday event has no row, so an alarm for one breaks the rule.
constexpr std::array alarm_claims{
    alarm_claim{"does not list the past", &raised_alarm::follows_any_fault},
    alarm_claim{"put back from a copy", &raised_alarm::follows_rollback},
    alarm_claim{"from a backup or a copy", &raised_alarm::follows_rollback},
    alarm_claim{"that no record tells of", &raised_alarm::has_lost_its_record},
    alarm_claim{"that was over lives", &raised_alarm::was_misreported},
    alarm_claim{"a second order carries", &raised_alarm::was_misreported},
    alarm_claim{"refused a second one", &raised_alarm::was_kept_hidden},
    alarm_claim{"by more than orders.query_lag", &raised_alarm::was_kept_hidden},
    alarm_claim{"cancelled unasked", &raised_alarm::was_cancelled_by_others},
    alarm_claim{"stop has ended unasked", &raised_alarm::has_lost_stop},
    alarm_claim{"stop has fired, and", &raised_alarm::rests_after_firing},
    alarm_claim{"refuses to take a protective stop again", &raised_alarm::follows_exchange_fault},
    alarm_claim{"with no edit under way", &raised_alarm::was_edited_late},
    alarm_claim{"does not take it again", &raised_alarm::stays_lost},
    alarm_claim{"rejected its replacement", &raised_alarm::stays_lost},
    alarm_claim{"lost too long ago", &raised_alarm::stays_lost},
    alarm_claim{"forgotten who cancelled it", &raised_alarm::stays_lost},
    alarm_claim{"cannot be placed again", &raised_alarm::stays_lost},
    alarm_claim{"no longer knows it", &raised_alarm::follows_exchange_fault},
    alarm_claim{"no longer lists some fills of this order", &raised_alarm::follows_exchange_fault},
    alarm_claim{"the exchange refuses a query", &raised_alarm::follows_exchange_fault},
    alarm_claim{"a mass cancel got no answer", &raised_alarm::follows_any_fault},
    alarm_claim{"before all of its cancels were sent", &raised_alarm::follows_any_fault},
    alarm_claim{"taken out of the configuration", &raised_alarm::follows_any_fault},
};

bool is_order_alarm(const told_event& event) {
  return event.what.kind == "order_alarm";
}

void find_unfounded_alarms(const case_file& all, findings& out) {
  for (const auto& event : all.told().events) {
    if (!is_order_alarm(event))
      continue;
    const auto& cause = event.what.cause;
    const auto* claim = std::ranges::find_if(
        alarm_claims, [&cause](const alarm_claim& each) { return cause.find(each.says) != std::string::npos; });
    const bool is_known = claim != alarm_claims.end();
    const raised_alarm alarm{all, event};
    if (!is_known || !(alarm.*claim->is_borne_out)())
      out.push_back(
          {std::string{field_of(event.what, "label")}, event.at_us,
           fmt::format("{} raised an alarm {}: {}", event.node,
                       is_known ? "that nothing bears out" : "for an everyday event", cause),
           excuse_if(is_known && claim->is_borne_out == &raised_alarm::has_lost_stop && alarm.may_have_lost_cancel(),
                     excuse::stop_cancel_lost)});
  }
}

/// Each event is a chance to raise one.
std::size_t told_events(const case_file& all) {
  return all.told().events.size();
}

bool plant_unfounded_alarm(written_life& life) {
  observe::event alarm;
  alarm.kind = "order_alarm";
  alarm.cause = "the edit failed, and the order is over";
  life.told.events.push_back({life.told.rest_us, "planted", std::move(alarm)});
  life.told.is_simulated = true;
  return true;
}

// -- health -----------------------------------------------------------------------------------------------------------

/// The owner's look and its patience, its report, and a commit between continents.
constexpr std::int64_t health_known_us = 5 * log_second;

/// Whether every look in this span has shown the pool as healthy, and there was one at its end.
bool was_healthy_throughout(const testimony& told, std::int64_t from_us, std::int64_t to_us) {
  std::int64_t last_us = from_us;
  for (const auto& look : told.looks) {
    if (look.at_us < from_us || look.at_us > to_us)
      continue;
    if (!look.is_pool_healthy)
      return false;
    last_us = look.at_us;
  }
  return last_us >= from_us + health_known_us;
}

/// A connection whose timer has run out can send no order until it is set again.
void find_untrue_health(const case_file& all, findings& out) {
  std::map<std::string_view, std::int64_t> due_us; // by tag
  for (const auto& timer : all.exchange().timers) {
    if (timer.tag.empty())
      continue;
    const auto ran_out_us = std::exchange(due_us[timer.tag], timer.at_us + timer.lasts_us);
    if (ran_out_us != 0 && was_healthy_throughout(all.told(), ran_out_us, timer.at_us))
      out.push_back({{},
                     ran_out_us + health_known_us,
                     fmt::format("the pool stayed healthy while the cancel timer {} was not set for {} ms", timer.tag,
                                 (timer.at_us - ran_out_us) / 1000)});
  }
}

std::size_t healthy_looks(const case_file& all) {
  return static_cast<std::size_t>(std::ranges::count(all.told().looks, true, &shown_lists::is_pool_healthy));
}

bool plant_untrue_health(written_life& life) {
  if (life.told.looks.empty())
    return false;
  auto& last = life.told.looks.back();
  last.is_pool_healthy = true;
  const auto ran_out_us = last.at_us - health_known_us;
  for (auto& look : life.told.looks)
    look.is_pool_healthy = look.at_us >= ran_out_us;
  life.exchange.timers.push_back({ran_out_us - log_second, log_second, {}, "planted", {}});
  life.exchange.timers.push_back({last.at_us, log_second, {}, "planted", {}});
  return true;
}

constexpr condition in_simulation{"a simulation", [](const case_file& all) { return all.told().is_simulated; }};
constexpr condition with_tagged_timers{"a simulated pool on OKX", [](const case_file& all) {
                                         return all.told().is_simulated && all.told().pool.has_value() &&
                                                all.limits().tells_timer_cancels && all.limits().cancel_after_us != 0;
                                       }};

constexpr std::array rules_of_signals{
    rule{"alarm_unfounded", "an `order_alarm` says what has not happened, or tells of an everyday event",
         find_unfounded_alarms, plant_unfounded_alarm, told_events, in_simulation},
    rule{"healthy_untrue", "a pool was shown as healthy for 5 s while a connection's cancel timer was not set",
         find_untrue_health, plant_untrue_health, healthy_looks, with_tagged_timers},
};

} // namespace

std::span<const rule> signal_rules() noexcept {
  return rules_of_signals;
}

} // namespace cafnode::chaos

#include "chaos/pool/pool_judge.hpp"

#include "chaos/excuses/excuses.hpp"
#include "chaos/judge/labels.hpp"
#include "chaos/judge/venue_rules.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <tuple>

namespace cafnode::chaos {

namespace {

using base::numeric;
using logged_orders = std::vector<const logged_order*>;

std::string intent_in(const std::string& label) {
  return std::string{intent_of_label(label)};
}

bool was_lost(const logged_order& order) {
  return !order.lives() && order.reason == "cancel_on_disconnect";
}

/// What was filled by then, and what could still be.
numeric at_stake(const logged_orders& orders, std::int64_t at_us) {
  numeric sum;
  for (const auto* each : orders)
    sum = sum + (each->lived_at(at_us) ? each->amount : each->placed_us <= at_us ? each->filled : numeric{});
  return sum;
}

/// What its user may take an order's amount to be: two, where he never learnt what became of his edit.
std::array<numeric, 2> amounts_of(const pool_order& wish) {
  const bool is_open = wish.edit == last_word::unknown || wish.edit == last_word::promised;
  const auto known = wish.edit == last_word::done ? wish.edited_amount : wish.amount;
  return {known, is_open ? wish.edited_amount : known};
}

class pool_court {
public:
  pool_court(const exchange_story& exchange, const pool_testimony& told) : exchange_{exchange}, told_{told} {
    std::map<numeric, const pool_order*> by_price;
    for (const auto& each : told.orders)
      by_price[each.price] = by_price[each.edited_price] = &each;
    for (const auto& [id, order] : exchange.orders) {
      const auto found = order.steps.front().reduce_only ? by_price.end() : by_price.find(order.steps.front().price);
      const auto* user = found != by_price.end() ? found->second : nullptr;
      logged_[owners_[order.label] = told.of_strategies.contains(order.label) ? &strategies_ : user].push_back(&order);
    }
  }

  std::vector<violation> judge() {
    const pool_order* before = nullptr;
    for (const auto& each : told_.orders) {
      once(each);
      as_wished(each);
      if (before != nullptr && before->id == each.id && !at_stake(logged_[before], told_.rest_us).is_zero() &&
          !at_stake(logged_[&each], told_.rest_us).is_zero())
        blame("I1_one_id_two_orders", &each, told_.rest_us,
              "both that were asked for under this id live or have traded");
      before = &each;
    }
    for (const auto& each : told_.lists) {
      accounted(each);
      fills_told(each);
    }
    covered();
    if (told_.lists.empty())
      blame("I8_unaccounted", nullptr, told_.rest_us, "no node shows the orders");
    for (auto& each : overruns_in(exchange_, told_.limits, told_.troubles, true))
      blame("I11_account_overdrawn", nullptr, each.at_us, std::move(each.why), each.excused_by);
    return std::move(found_);
  }

private:
  void blame(const std::string& rule, const pool_order* of, std::int64_t at_us, std::string why,
             std::optional<excuse> reason = {}) {
    if (!blamed_.emplace(rule, of, reason).second)
      return;
    auto story = of != nullptr ? of->story : "";
    for (const auto* each : logged_[of])
      story += fmt::format(
          "{:10.3f} ms  exchange: {} for {} at {}, {} filled; {}\n", static_cast<double>(each->placed_us) / 1000,
          each->label, each->amount.to_string(), each->price.to_string(), each->filled.to_string(),
          each->lives() ? "lives" : fmt::format("{} at {} ms {}", each->end, each->over_us / 1000, each->reason));
    found_.push_back({rule, of != nullptr ? of->id : "", at_us, std::move(why), std::move(story)});
    found_.back().excuse_with(reason);
  }

  [[nodiscard]] bool is_restored(const pool_order& wish) const {
    return !wish.is_immediate && wish.after_loss.value_or(told_.rules.after_loss) == conf::pool_loss::restore;
  }

  [[nodiscard]] bool has_expired(const pool_order& wish) const {
    return told_.limits.cancels_expired() && std::ranges::any_of(exchange_.expired, [&wish](const auto& each) {
             return each.second == wish.price || each.second == wish.edited_price;
           });
  }

  /// An edit to no more than has filled meanwhile ends the order as filled, at the amount of its fills.
  [[nodiscard]] bool was_cut_to_its_fills(const pool_order& asked) {
    const auto& orders = logged_[&asked];
    return told_.limits.frees_labels() && asked.edit != last_word::refused &&
           std::min(asked.amount, asked.edited_amount) <= at_stake(orders, INT64_MAX) &&
           std::ranges::any_of(orders, [](const auto* each) {
             return each->end == "filled" && each->steps.back().what == order_step::edited;
           });
  }

  /// Where labels are freed, an order that the engine takes after its proof of absence is a second one. An alarm has
  /// to name it, and it must not stay.
  [[nodiscard]] bool is_admitted_double(const logged_order& order) const {
    return told_.limits.frees_labels() && told_.alarmed.contains(order.label) && !order.lives() &&
           was_taken_late(exchange_, told_.limits, order);
  }

  void once(const pool_order& wish) {
    const auto& orders = logged_[&wish];
    const auto is_double = [&](const logged_order* each) { return orders.size() > 1 && is_admitted_double(*each); };
    auto others = orders;
    std::erase_if(others, is_double);
    const auto most = std::max(wish.amount, std::ranges::max(amounts_of(wish)));
    for (const auto* one : orders) {
      for (const auto* other : orders) {
        if (other == one || intent_in(other->label) != intent_in(one->label))
          continue;
        const auto reason = excuse_if(is_double(one) || is_double(other), excuse::taken_after_proof);
        if (other->lived_at(one->placed_us))
          blame("I1_doubled", &wish, one->placed_us, "two attempts of it live at once", reason);
        else if (!is_restored(wish))
          blame("I3_restored_unwanted", &wish, one->placed_us, "it was not to be placed again", reason);
      }
      if (const auto sum = at_stake(orders, one->placed_us); sum > most)
        blame("I2_too_much", &wish, one->placed_us,
              fmt::format("{} are open or filled, and {} were asked for", sum.to_string(), most.to_string()),
              excuse_if(at_stake(others, one->placed_us) <= most, excuse::taken_after_proof));
      const auto wrong_proof = excuse_if(is_double(one), excuse::taken_after_proof);
      if (wish.place == last_word::refused)
        blame("I12_refused_and_placed", &wish, one->placed_us, "its user was told that nothing was placed",
              wrong_proof);
      if ((wish.cancel == last_word::done || wish.cancel == last_word::no_such) &&
          (one->lives() || one->over_us > wish.cancelled_us))
        blame("I3_lives_after_cancel", &wish, wish.cancelled_us, "its user was told that it is gone", wrong_proof);
    }
  }

  [[nodiscard]] std::optional<excuse> excuse_of_loss(const pool_order& wish) {
    if (has_expired(wish))
      return excuse::dropped_after_acceptance;
    const auto is_given_up = [this](const logged_order* each) {
      return was_lost(*each) && told_.given_up.contains(intent_in(each->label)) &&
             may_be_refused_again(exchange_, *each);
    };
    return excuse_if(std::ranges::any_of(logged_[&wish], is_given_up), excuse::remainder_refused);
  }

  void as_wished(const pool_order& wish) {
    const auto& orders = logged_[&wish];
    const bool lives = std::ranges::any_of(orders, &logged_order::lives);
    if (lives && wish.cancel == last_word::promised)
      blame("I3_lives_after_cancel", &wish, told_.rest_us, "its user was told that it would be cancelled");
    for (const auto* each : orders)
      if (each->lives() && wish.edit != last_word::unknown && wish.edit != last_word::promised &&
          each->price != (wish.edit == last_word::done ? wish.edited_price : wish.price))
        blame("I3_wrong_price", &wish, told_.rest_us, "it is not at the price that its user was told");
    for (const auto* each : orders)
      if (each->lives() && wish.is_edited_back && each->price != wish.price)
        blame("I3_edit_undone", &wish, told_.rest_us, "an edit without an answer has undone a later one");
    // Where the answer was a doubt, the exchange may have refused it since.
    const bool is_owed = wish.place == last_word::done || (wish.place == last_word::promised && !orders.empty() &&
                                                           told_.rules.strategy != conf::pool_strategy::distribute);
    const bool has_ended = std::ranges::any_of(
        orders, [&](const auto* each) { return each->end == "cancelled" && (!was_lost(*each) || !is_restored(wish)); });
    if (is_owed && !has_ended && (wish.cancel == last_word::never_asked || wish.cancel == last_word::refused) &&
        std::ranges::count(amounts_of(wish), at_stake(orders, INT64_MAX)) == 0 && !was_cut_to_its_fills(wish))
      blame("I3_lost", &wish, told_.rest_us,
            fmt::format("{} of {} are open or filled at rest", at_stake(orders, INT64_MAX).to_string(),
                        amounts_of(wish).front().to_string()),
            excuse_of_loss(wish));
  }

  void accounted(const pool_lists& lists) {
    std::set<std::string_view> shown;
    for (const auto& each : lists.attempts) {
      shown.insert(each.label);
      const auto* truth = exchange_.find(each.label);
      if (truth != nullptr && truth->changed_us > told_.rest_us)
        continue;
      const bool is_right = truth == nullptr ? !each.is_live
                                             : each.is_live == truth->lives() && each.filled == truth->filled &&
                                                   each.order_id == truth->order_id;
      if (each.in_doubt || !is_right)
        blame("I12_shown_wrong", owners_[each.label], told_.rest_us,
              fmt::format("{} shows {} as {}, {} filled", lists.node, each.label,
                          each.in_doubt ? "in doubt" : each.state, each.filled.to_string()));
    }
    for (const auto& [id, order] : exchange_.orders)
      if (const bool matters = order.lives() || !order.filled.is_zero();
          !shown.contains(order.label) && order.placed_us <= told_.rest_us && (matters || !was_sent_ahead(order.label)))
        blame(matters ? "I8_unaccounted" : "I7_never_committed", owners_[order.label], order.placed_us,
              lists.node + " does not know " + order.label);
  }

  void fills_told(const pool_lists& lists) {
    std::map<std::pair<std::string, std::string>, int> times;
    for (const auto& each : lists.fills)
      ++times[{each.trade_id, each.order_id}];
    std::map<std::pair<std::string, std::string>, int> made; // both ids may count per instrument
    for (const auto& [id, order] : exchange_.orders)
      for (const auto& step : order.steps)
        made[{step.trade_id, order.order_id}] += step.what == order_step::filled && step.at_us <= told_.rest_us ? 1 : 0;
    for (const auto& [id, order] : exchange_.orders)
      for (const auto& step : order.steps)
        if (step.what == order_step::filled && step.at_us <= told_.rest_us &&
            times[{step.trade_id, order.order_id}] != made[{step.trade_id, order.order_id}])
          blame("I9_fill_not_once", owners_[order.label], step.at_us,
                fmt::format("{} tells the trade {} {} times", lists.node, step.trade_id,
                            times[{step.trade_id, order.order_id}]));
    const auto& first = told_.lists.front();
    if (const auto [one, other] = std::ranges::mismatch(lists.fills, first.fills);
        one != lists.fills.end() && other != first.fills.end())
      blame("I10_nodes_differ", nullptr, told_.rest_us,
            fmt::format("{} and {} number the fills differently from {} on", first.node, lists.node, one->number));
  }

  /// Orders that no user has asked for are cover.
  void covered() {
    numeric traded, lately;
    for (const auto& [wish, orders] : logged_)
      for (const auto* each : wish != nullptr ? orders : logged_orders{}) {
        traded = traded + each->filled;
        lately = lately + (each->changed_us > told_.rest_us ? each->filled : numeric{});
      }
    const auto& cover = logged_[nullptr];
    const auto kept = told_.lists.empty() ? numeric{} : told_.lists.front().cover_remainders;
    const auto sum = at_stake(cover, INT64_MAX) + kept;
    if (told_.rules.cover == conf::pool_cover::none && !cover.empty())
      blame("I8_unasked", nullptr, cover.front()->placed_us, "nobody has asked for " + cover.front()->label);
    if (told_.rules.cover == conf::pool_cover::each_fill && (sum > traded || sum < traded - lately))
      blame("cover_wrong", nullptr, told_.rest_us,
            fmt::format("{} were filled, and {} covered or kept as a remainder", traded.to_string(), sum.to_string()));
    if (lately.is_zero() &&
        (std::ranges::any_of(cover, &logged_order::lives) || std::ranges::any_of(told_.lists, &pool_lists::cover_owed)))
      blame("cover_stays", nullptr, told_.rest_us, "cover is still held at rest");
  }

  const exchange_story& exchange_;
  const pool_testimony& told_;
  const pool_order strategies_{};                     // stands for all their orders
  std::map<const pool_order*, logged_orders> logged_; // null: nobody's
  std::map<std::string, const pool_order*> owners_;   // by label
  std::set<std::tuple<std::string, const pool_order*, std::optional<excuse>>> blamed_;
  std::vector<violation> found_;
};

} // namespace

std::vector<violation> judge_pool(const exchange_story& exchange, const pool_testimony& told) {
  return pool_court{exchange, told}.judge();
}

std::map<std::string_view, std::size_t> pool_subjects(const exchange_story& exchange, const pool_testimony& told) {
  const auto count = [](const auto& range, auto fits) {
    return static_cast<std::size_t>(std::ranges::count_if(range, fits));
  };
  return {{"I1_I2", told.orders.empty() ? 0 : exchange.orders.size()},
          {"I3", count(told.orders, [](const pool_order& each) { return each.place == last_word::done; })},
          {"I4_I5_I7", count(exchange.requests, [](const logged_request& each) { return each.message != 0; })},
          {"I8_I12", told.lists.empty() ? 0 : told.lists.front().attempts.size()},
          {"I9_I10", told.lists.size() < 2 ? 0 : exchange.count("order_filled")},
          {"I11", exchange.requests.size()}};
}

std::string pool_tally(const exchange_story& exchange, const pool_testimony& told) {
  std::set<std::string> intents;
  std::size_t lost = 0;
  for (const auto& [id, order] : exchange.orders) {
    intents.insert(intent_in(order.label));
    lost += was_lost(order) ? 1 : 0;
  }
  return fmt::format("{} orders, {} cancelled with a connection, {} placed again, {} fills, on {} nodes alike",
                     intents.size(), lost, exchange.orders.size() - intents.size(),
                     told.lists.empty() ? 0 : told.lists.front().fills.size(), told.lists.size());
}

} // namespace cafnode::chaos

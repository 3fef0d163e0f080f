#include "chaos/excuses/excuses.hpp"
#include "chaos/judge/labels.hpp"
#include "chaos/judge/rules.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <functional>
#include <set>

namespace cafnode::chaos {

namespace {

/// One order and one look, with what the exchange had of it then.
struct moment {
  const logged_order* order; // null: the exchange never had it
  const shown_order* shown;  // null: in no list
  std::int64_t at_us;
  std::int64_t settled_us; // for how long all had been well
  std::int64_t known_us;   // for how long the order had been in the lists
  std::int64_t took_us;    // the look
};

using verdict_on_moment = std::function<std::string(const moment&)>; // why it is wrong; empty: it is not

/// The first look in which an order was shown wrongly, or was missing.
rule_finding first_wrong(const case_file& all, const order_file& file, const verdict_on_moment& is_wrong) {
  const auto* order = file.logged.empty() ? nullptr : file.logged.front();
  const auto connection = all.placer_of(file.label);
  auto seen = file.seen.begin();
  for (std::size_t i = 0; i < all.told().looks.size(); ++i) {
    const auto at = all.told().looks[i].at_us;
    const bool is_shown = seen != file.seen.end() && seen->look == i;
    if (!is_shown && (order == nullptr || !order->lived_at(at)))
      continue;
    moment now{order,
               nullptr,
               at,
               all.settled_for(connection, at),
               file.seen.empty() ? 0 : at - file.seen.front().at_us,
               all.told().looks[i].took_us};
    do { // several connections may show it
      if (is_shown)
        now.shown = (seen++)->how;
      if (auto why = is_wrong(now); !why.empty())
        return {std::string{file.label}, at, std::move(why)};
    } while (seen != file.seen.end() && seen->look == i);
  }
  return {};
}

/// Blames each order of a node once.
void blame_first(const case_file& all, findings& out, const verdict_on_moment& is_wrong) {
  for (const auto& [label, file] : all.orders())
    if (is_node_label(label))
      if (auto found = first_wrong(all, file, is_wrong); !found.why.empty())
        out.push_back(std::move(found));
}

/// After a rollback two orders can have one label, and the list says by its id which of them it means.
const logged_order& order_shown(const case_file& all, const moment& now) {
  const auto& logged = all.find(now.order->label)->logged;
  const auto named =
      std::ranges::find_if(logged, [&now](const logged_order* each) { return each->order_id == now.shown->order_id; });
  return named == logged.end() ? *now.order : **named;
}

constexpr std::int64_t look_takes_us = 100'000;

/// Whether the node sent this label again after that time, having proven that the first try was lost.
/// A pool lists the new try only once the log has it, and sends it only then.
bool is_sent_again(const case_file& all, const logged_order& order, std::int64_t after_us) {
  after_us -= all.told().pool ? all.limits().travel_us : 0;
  return all.limits().remembers_labels &&
         std::ranges::any_of(all.find(order.label)->events, [&](const told_event* event) {
           return event->what.kind == "order_again" && event->at_us >= after_us && event->at_us <= order.placed_us;
         });
}

/// Whether the order was in doubt for no longer than `bound_us` beyond the window in which its connection lacked the
/// weight of its proxy's share.
bool waits_for_weight(const case_file& all, const order_file& file, std::string_view connection,
                      std::int64_t bound_us) {
  const auto window_us = all.limits().weight_window_us * 11 / 10; // as the node counts it
  const auto last =
      std::find_if(file.seen.rbegin(), file.seen.rend(), [](const sighting& each) { return each.how->in_doubt; });
  return uses_proxies(all) && std::ranges::any_of(all.told().events, [&](const told_event& each) {
           return each.at_us <= last->at_us && last->at_us <= each.at_us + bound_us &&
                  connection_of(each.what) == connection && is_out_of_weight(each.what.cause) &&
                  all.quiet().quiet_for(each.at_us) < window_us;
         });
}

/// A pool's connections have its name and a number. A connection of no pool counts as a pool of its own name.
bool is_in_scope(const shown_order& order, std::string_view scope) {
  const auto own = "pool:" + order.connection;
  return scope == "all" || scope == "key:" + order.key || scope == own || scope == own.substr(0, own.rfind('-'));
}

/// Until when, up to `at_us`, a halt or a revoked key forbade the marker that ends this order's doubt; -1: never.
std::int64_t markers_forbidden_until(const case_file& all, const shown_order& order, std::int64_t at_us) {
  std::set<std::string_view> halted;
  std::int64_t until_us = -1;
  for (const auto& each : all.told().events) {
    if (each.at_us > at_us)
      continue;
    if (each.what.kind == "halted" && is_in_scope(order, each.what.subject))
      halted.insert(each.what.subject);
    if (each.what.kind == "resumed" && halted.erase(each.what.subject) != 0)
      until_us = each.at_us;
    if (!order.key.empty() && connection_of(each.what) == order.connection &&
        each.what.cause.find("its key is revoked") != std::string::npos)
      return at_us;
  }
  return halted.empty() ? until_us : at_us;
}

double seconds(std::int64_t us) {
  return static_cast<double>(us) / 1e6;
}

} // namespace

void find_unseen(const case_file& all, findings& out) {
  const auto bound = all.limits().shown_us(all.doubts_most());
  blame_first(all, out, [&](const moment& now) -> std::string {
    if (now.shown != nullptr || std::min(now.settled_us, now.at_us - now.order->placed_us) <= bound)
      return {};
    return fmt::format("it has lived for {:.3f} s and is in no list", seconds(now.at_us - now.order->placed_us));
  });
}

void find_called_over(const case_file& all, findings& out) {
  blame_first(all, out, [&](const moment& now) -> std::string {
    if (now.shown != nullptr && !now.shown->is_live && now.order != nullptr &&
        now.order->placed_us > now.at_us + now.took_us && !is_sent_again(all, *now.order, now.at_us))
      return fmt::format("shown as over by {}, and it was placed {:.3f} s later", now.shown->connection,
                         seconds(now.order->placed_us - now.at_us));
    // The look takes its time: what ends meanwhile is rightly shown as over.
    if (now.shown == nullptr || now.shown->is_live || now.order == nullptr || !now.order->lived_at(now.at_us) ||
        !now.order->lived_at(now.at_us + all.limits().travel_us))
      return {};
    return fmt::format("shown as over by {}, and it lives", now.shown->connection);
  });
}

void find_called_live(const case_file& all, findings& out) {
  const auto bound = all.limits().shown_us(all.doubts_most());
  blame_first(all, out, [&](const moment& now) -> std::string {
    if (now.shown == nullptr || !now.shown->is_live || now.shown->in_doubt || now.settled_us <= bound)
      return {};
    if (now.order == nullptr && now.known_us <= all.limits().query_deadline_us)
      return {}; // it is on its way
    if (now.order == nullptr)
      return fmt::format("shown as live by {}, and the exchange never had it", now.shown->connection);
    const auto& order = order_shown(all, now);
    if (order.lives() || order.over_us + bound >= now.at_us)
      return {};
    return fmt::format("shown as live by {}, and it was over {:.3f} s before", now.shown->connection,
                       seconds(now.at_us - order.over_us));
  });
}

void find_lasting_doubt(const case_file& all, findings& out) {
  for (const auto& [label, file] : all.orders()) {
    const bool may_be_stop = file.logged.empty() || file.logged.front()->is_stop;
    const auto bound = all.limits().doubt_us(all.doubts_most()) + (may_be_stop ? all.limits().stop_overdue_us : 0);
    std::int64_t since = -1; // in doubt in each look from then on
    for (const auto& [at, how, look] : file.seen) {
      if (!how->in_doubt) {
        since = -1;
        continue;
      }
      since = since < 0 ? at : since;
      if (std::min(at - since, all.settled_for(how->connection, at)) <= bound ||
          at - markers_forbidden_until(all, *how, at) <= bound)
        continue;
      out.push_back({std::string{label}, at,
                     fmt::format("in doubt for {:.3f} s of {:.3f} s at most", seconds(at - since), seconds(bound)),
                     excuse_if(waits_for_weight(all, file, how->connection, bound), excuse::address_weight_spent)});
      break;
    }
  }
}

namespace {

/// Blames each order that is shown as sure and otherwise than the exchange has had it for longer than the bound.
void blame_differences(const case_file& all, findings& out,
                       const std::function<std::string(const shown_order&, const logged_order&)>& difference) {
  const auto bound = all.limits().shown_us(all.doubts_most());
  blame_first(all, out, [&](const moment& now) -> std::string {
    if (now.shown == nullptr || now.shown->in_doubt || now.order == nullptr || now.settled_us <= bound ||
        now.order->changed_us + bound >= now.at_us)
      return {};
    auto why = difference(*now.shown, *now.order);
    return why.empty() ? why : fmt::format("{} shows it as {}", now.shown->connection, why);
  });
}

} // namespace

void find_wrong_sums(const case_file& all, findings& out) {
  blame_differences(all, out, [](const shown_order& shown, const logged_order& order) {
    return shown.filled == order.filled
               ? std::string{}
               : fmt::format("filled {}, and it was {}", shown.filled.to_string(), order.filled.to_string());
  });
}

/// Some exchanges tell alike of a post-only order that crossed on arrival and by an edit.
void find_wrong_ends(const case_file& all, findings& out) {
  const auto is_told_alike = [&all](const shown_order& shown, const logged_order& order) {
    const auto meets_its_end = [&](const told_answer* each) {
      return each->act == user_act::edit && each->at_us >= order.over_us &&
             each->asked_us < order.over_us + all.limits().travel_us;
    };
    return all.limits().only_acknowledges && ((shown.state == "rejected" && order.reason == "edit_post_only_reject") ||
                                              (shown.state == "cancelled" && order.reason == "post_only_reject" &&
                                               std::ranges::any_of(all.find(order.label)->answers, meets_its_end)));
  };
  // Apart, since only the first finding of an order is kept, and an excused one must not hide another.
  for (const bool is_excused : {false, true}) {
    const auto first = out.size();
    blame_differences(all, out, [&](const shown_order& shown, const logged_order& order) {
      return shown.is_live || order.lives() || shown.state.empty() || shown.state == order.end ||
                     is_told_alike(shown, order) != is_excused
                 ? std::string{}
                 : fmt::format("{}, and it was {}", shown.state, order.end);
    });
    for (auto place = first; place < out.size(); ++place)
      out[place].excused_by = excuse_if(is_excused, excuse::post_only_ends_late);
  }
}

void find_wrong_terms(const case_file& all, findings& out) {
  blame_differences(all, out, [](const shown_order& shown, const logged_order& order) {
    const bool differs = (!shown.amount.is_zero() && shown.amount != order.amount) ||
                         (!shown.price.is_zero() && shown.price != order.price);
    return !shown.is_live || !order.lives() || !differs
               ? std::string{}
               : fmt::format("{} at {}, and it is {} at {}", shown.amount.to_string(), shown.price.to_string(),
                             order.amount.to_string(), order.price.to_string());
  });
}

namespace {

/// Whether the order came into doubt between two moments: by itself, or with its connection or an actor of it.
bool was_doubted(const case_file& all, const order_file& file, std::int64_t from_us, std::int64_t to_us) {
  const auto is_between = [from_us, to_us](std::int64_t at_us) { return at_us > from_us && at_us <= to_us; };
  return std::ranges::any_of(file.events,
                             [&](const told_event* event) {
                               return event->what.kind == "order_in_doubt" && is_between(event->at_us);
                             }) ||
         std::ranges::any_of(
             all.told().troubles,
             [&](const trouble& one) { return one.type.ends_with("_actor") && is_between(one.from_us); }) ||
         std::ranges::any_of(all.phases_of(all.placer_of(file.label)),
                             [&](const auto& phase) { return !phase.second && is_between(phase.first); });
}

} // namespace

/// A reconciliation says that nothing is in doubt, and an order is: before it and after it, as the lists have it.
void find_denied_doubts(const case_file& all, findings& out) {
  for (const auto& event : all.told().events) {
    if (event.what.kind != "reconciled" || number_of(event.what, "in_doubt") != 0)
      continue;
    for (const auto& [label, file] : all.orders()) {
      const auto before = std::ranges::upper_bound(file.seen, event.at_us, {}, &sighting::at_us);
      const auto after = std::ranges::upper_bound(file.seen, event.at_us + look_takes_us, {}, &sighting::at_us);
      if (before == file.seen.begin() || after == file.seen.end() || !after->how->in_doubt ||
          !std::prev(before)->how->in_doubt || after->how->connection != connection_of(event.what) ||
          was_doubted(all, file, event.at_us, after->at_us) || all.has_restarted(event.at_us, after->at_us))
        continue;
      out.push_back({std::string{label}, event.at_us,
                     fmt::format("{} told that nothing is in doubt, and it was", after->how->connection)});
    }
  }
}

} // namespace cafnode::chaos

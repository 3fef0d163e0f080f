#include "actors/egress/address_table.hpp"

#include "runtime/base/points.hpp"
#include "runtime/observe/generated/event_fields.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace cafnode::egress {

namespace {

constexpr std::chrono::milliseconds look_again{50};
constexpr std::chrono::milliseconds look_for_answer{10}; // a takeover waits so long
constexpr std::chrono::milliseconds urgent_wait_max{250};
constexpr std::chrono::minutes first_request_kept{5}; // longer than a start lasts
constexpr std::chrono::seconds first_try_awaited{30};
constexpr std::chrono::seconds start_wait_max{1};
constexpr std::chrono::seconds short_window{1};
constexpr auto until_answered = base::time_point::max();
constexpr std::chrono::seconds failure_remembered{30};
constexpr std::chrono::minutes overload_told_every{5};
constexpr std::chrono::seconds window_end_margin{1}; // the exchange's clock may be behind ours
// Of the exchange's own count. The rest is for requests of others that it has not told of yet.
constexpr std::int64_t counted_percent_orders = 90;
constexpr std::int64_t counted_percent_others = 75;
constexpr std::int64_t urgent_percent = 97; // of the exchange's limit, by its count and by ours
constexpr std::int64_t lent_permille =
    500; // of an address that nodes divide: what one node's urgent requests may reach
constexpr std::int64_t lent_to_queries_permille = 400; // less, so that urgent requests keep room
constexpr std::int64_t renewals_per_window = 6;        // of a countdown, at the default `cancel_after`
constexpr std::int64_t light_query_weight = 5;         // look-ups, and the lists of one symbol

struct window_rule {
  std::int64_t limit = 0;
  base::duration length{};
};

window_rule window_of(const venues::address_rules& rules, address_use use) {
  return use.is_dial ? window_rule{rules.dials, rules.dial_window}
                     : window_rule{rules.http_requests, rules.http_window};
}

/// The exchange counts arrivals, which may bunch.
base::time_point end_of_use(const window_rule& rule, base::time_point taken) {
  return taken + rule.length + rule.length / 10;
}

/// A tenth of a short window is less than a proxy may hold a dial back.
bool counts_until_answer(const outgoing_address& from, address_use use) {
  return use.is_dial && !from.proxy.empty() && from.rules.dial_window <= short_window &&
         !CAFNODE_MUTANT(dial_counted_when_sent);
}

base::time_point first_end_of_use(const outgoing_address& from, address_use use, base::time_point taken) {
  return counts_until_answer(from, use) ? until_answered : end_of_use(window_of(from.rules, use), taken);
}

/// Whether each third of the window holds more than a third of `share`. Cancel timers do that where the share is too
/// small for them, and then no wait would make room for a query.
bool is_always_overdrawn(const std::deque<base::time_point>& ends, const window_rule& rule, std::int64_t share,
                         base::time_point now) {
  const auto third = (end_of_use(rule, now) - now) / 3;
  for (int part = 0; part < 3; ++part) {
    const auto begin = std::ranges::upper_bound(ends, now + part * third);
    if (3 * (std::ranges::upper_bound(ends, now + (part + 1) * third) - begin) <= share)
      return false;
  }
  return true;
}

std::string address_text(const outgoing_address& from) {
  const bool is_named = from.address.find(' ') == std::string::npos;
  return (is_named ? "the address " : "the address of ") + from.address +
         (from.proxy.empty() ? "" : " of the proxy " + from.proxy);
}

void tell_of(event_queue& events, std::string_view kind, const outgoing_address& from, std::string cause,
             observe::field_list fields) {
  events.add(kind, from.proxy.empty() ? "direct" : from.proxy, std::move(cause), std::move(fields), true);
}

} // namespace

std::optional<ban_view> address_table::view(const outgoing_address& from, base::time_point now) const {
  const ban* last = nullptr;
  for (const auto name : from.names)
    if (const auto* one = bans_.latest(name);
        one != nullptr && one->runs_at(now) && (last == nullptr || one->until > last->until))
      last = one;
  if (last == nullptr)
    return std::nullopt;
  return ban_view{from.exchange,
                  from.address,
                  from.proxy,
                  last->status,
                  std::chrono::ceil<std::chrono::milliseconds>(last->until - now).count(),
                  last->until_ms,
                  fmt::format("{} has banned {} {}", from.exchange, address_text(from), terms_of(*last))};
}

std::optional<hold_up> address_table::hindrance(const outgoing_address& from, address_use use,
                                                base::time_point now) const {
  if (now < log_awaited_until_)
    return hold_up{"the cluster's log is read first: another node may know of a ban", look_again};
  if (!CAFNODE_MUTANT(ban_knocked_at)) {
    if (auto running = view(from, now))
      return hold_up{std::move(running->cause), std::chrono::milliseconds{running->left_ms}, true};
    for (const auto name : from.names)
      if (const auto* over = bans_.latest(name);
          over != nullptr && (now < over->tries_from || over->tried == first_try::under_way))
        return hold_up{fmt::format("the ban of {} is over, and one connection tries first", address_text(from)),
                       look_again};
  }
  if (auto held = after_start(from, use, now))
    return held;
  if (auto held = near_limit(from, use, now))
    return held;
  if (auto held = over_budget(from, use, now))
    return held;
  return during_outage(from, use, now);
}

bool address_table::is_starting(base::duration window, base::time_point now) const {
  return started_ && now < *started_ + window + window / 10 && !CAFNODE_MUTANT(start_forgets_budget);
}

std::optional<hold_up> address_table::after_start(const outgoing_address& from, address_use use,
                                                  base::time_point now) const {
  const auto rule = window_of(from.rules, use);
  if (use.is_dial && rule.limit != 0 && rule.length <= start_wait_max && is_starting(rule.length, now))
    return hold_up{fmt::format("the node has just started, and {} may have used its dials", address_text(from)),
                   *started_ + rule.length + rule.length / 10 - now};
  const auto first = first_requests_.find(from.requests);
  if (use.is_dial || first == first_requests_.end() || first->second.awaited_until <= now)
    return std::nullopt;
  if (first->second.is_after_start)
    return hold_up{
        fmt::format("the node has just started, and its first request finds out what {} has used", address_text(from)),
        look_again};
  if (use.is_urgent && first->second.awaited_until - start_wait_max + urgent_wait_max <= now)
    return std::nullopt;
  return hold_up{fmt::format("the first request after a dial finds out whether {} is served", address_text(from)),
                 look_for_answer};
}

void address_table::note_first_request(const outgoing_address& from, address_use use, base::time_point now) {
  if (from.rules.used_header.empty())
    return;
  const auto [at, is_new] = first_requests_.try_emplace(from.requests);
  auto& first = at->second;
  if (is_new)
    first.is_due = first.is_after_start = is_starting(from.rules.http_window, now);
  if (use.is_dial && !first.is_due && now >= first.awaited_until + start_wait_max)
    first = {.is_due = true};
  if (!use.is_dial && std::exchange(first.is_due, false))
    first.awaited_until = now + start_wait_max;
}

std::int64_t address_table::urgent_weight(const outgoing_address& from, base::time_point now) const {
  const auto found = urgent_windows_.find(from.requests);
  return found != urgent_windows_.end() ? found->second.end() - std::ranges::upper_bound(found->second, now) : 0;
}

std::optional<hold_up> address_table::near_limit(const outgoing_address& from, address_use use,
                                                 base::time_point now) const {
  const auto found = counts_.find(from.requests);
  if (use.is_dial || found == counts_.end() || found->second.until <= now)
    return std::nullopt;
  const auto percent = use.is_urgent                    ? urgent_percent
                       : use.purpose == purpose::orders ? counted_percent_orders
                                                        : counted_percent_others;
  const auto kept = use.is_urgent ? 0
                                  : urgent_weight(from, now) * ((found->second.until - now) / look_again) /
                                        (from.rules.http_window / look_again);
  if (found->second.used + use.weight <=
      std::min(from.rules.http_requests * percent / 100, from.rules.http_requests * urgent_percent / 100 - kept))
    return std::nullopt;
  return hold_up{fmt::format("{} has counted {} of the {} that {} may use in {} s, perhaps of other programs too",
                             from.exchange, found->second.used, from.rules.http_requests, address_text(from),
                             from.rules.http_window.count()),
                 found->second.until - now};
}

void address_table::counted(const outgoing_address& from, std::int64_t used, base::moment sent) {
  const std::chrono::milliseconds window = from.rules.http_window;
  const auto until =
      sent.steady + window - std::chrono::milliseconds{base::to_unix_ms(sent.wall)} % window + window_end_margin;
  if (const auto first = first_requests_.find(from.requests); first != first_requests_.end())
    first->second.awaited_until = std::min(first->second.awaited_until, sent.steady);
  auto& known = counts_[from.requests];
  if (until > known.until + window / 2)
    known = {used, until};
  else if (until > known.until - window / 2) // answers overtake each other
    known.used = std::max(known.used, used);
}

std::optional<hold_up> address_table::over_budget(const outgoing_address& from, address_use use,
                                                  base::time_point now) const {
  const auto rule = window_of(from.rules, use);
  const auto found = windows_.find({use.is_dial ? from.dials : from.requests, use.is_dial});
  if (found == windows_.end())
    return std::nullopt;
  const bool may_pass_share = use.is_urgent && from.proxy.empty(); // the rest of a proxy is promised to others
  const auto percent = std::max<std::int64_t>(from.percent, may_pass_share ? urgent_percent : 0);
  // Other nodes' parts of an address are mostly unused, and the exchange's count shows whether they are now.
  const auto own_part = rule.limit * percent * use.permille / 100'000;
  const bool is_starved = !use.is_urgent && !use.is_dial && use.purpose == purpose::orders &&
                          use.permille < lent_to_queries_permille &&
                          (use.weight <= light_query_weight || is_always_overdrawn(found->second, rule, own_part, now));
  const auto lent = use.is_urgent ? lent_permille : lent_to_queries_permille;
  const auto count = (use.is_urgent || is_starved) && !use.is_dial ? counts_.find(from.requests) : counts_.end();
  const bool may_borrow =
      count != counts_.end() &&
      (count->second.until <= now || count->second.used + use.weight <= rule.limit * percent * lent / 100'000);
  const auto permille = std::max<std::int64_t>(use.permille, may_borrow ? lent : 0);
  const auto all = std::max<std::int64_t>(1, rule.limit * percent * permille / 100'000);
  // Behind a proxy, urgent requests have no room beyond the share.
  const auto kept = use.is_urgent || use.is_dial || from.proxy.empty() || may_borrow
                        ? 0
                        : std::min(all / 4, urgent_weight(from, now) / renewals_per_window);
  const auto allowed = static_cast<std::size_t>(use.purpose == purpose::orders ? all - kept : all - all / 4);
  const auto& ends = found->second;
  // What is heavier than the whole budget leaves when the window is empty.
  const auto beside = allowed - std::min(allowed, static_cast<std::size_t>(use.weight));
  if (ends.size() <= beside || ends[ends.size() - beside - 1] <= now)
    return std::nullopt;
  const auto free_at = ends[ends.size() - beside - 1];
  return hold_up{fmt::format("{} has used its budget at {}: {} {} in {} s", address_text(from), from.exchange, allowed,
                             use.is_dial                      ? "dials"
                             : from.rules.used_header.empty() ? "requests"
                                                              : "of request weight",
                             rule.length / std::chrono::seconds{1}),
                 free_at == until_answered ? base::duration{rule.length} : free_at - now};
}

std::string address_table::note_timers(const outgoing_address& from, address_use use, const std::string& key,
                                       base::time_point now) {
  const auto rule = window_of(from.rules, use);
  auto& load = timer_loads_[from.requests];
  std::erase_if(load.keys, [now](const auto& each) { return each.second.second <= now; });
  load.keys[key] = {use.weight, now + rule.length};
  std::int64_t needed = 0;
  for (const auto& [name, each] : load.keys)
    needed += each.first;
  const auto permille = std::max<std::int64_t>(use.permille, lent_to_queries_permille);
  const auto share = rule.limit * from.percent * permille / 100'000 * 10 / 11; // see `end_of_use`
  if (4 * needed <= 3 * share || now < load.quiet_until)
    return {};
  load.quiet_until = now + overload_told_every;
  return fmt::format("the cancel timers need a request weight of {} in {} s, and this node has {} at {}: orders in "
                     "doubt and reconnects may have to wait. Raise cancel_after or {}, or trade fewer instruments",
                     needed, from.rules.http_window.count(), share, address_text(from),
                     from.proxy.empty() ? "rate.use_percent" : "egress.share_percent");
}

void address_table::note_service(const outgoing_address& from, bool is_served, base::time_point now) {
  if (is_served)
    std::erase_if(failing_until_, [&from](const auto& each) { return each.first.first == from.exchange; });
  else
    failing_until_[{from.exchange, from.dials}] = now + failure_remembered;
}

std::optional<hold_up> address_table::during_outage(const outgoing_address& from, address_use use,
                                                    base::time_point now) const {
  const auto failing = failing_until_.find({from.exchange, from.dials});
  const auto found = windows_.find({from.dials, true});
  if (!use.is_dial || failing == failing_until_.end() || failing->second <= now || found == windows_.end())
    return std::nullopt;
  const auto rule = window_of(from.rules, use);
  const auto third = std::max<std::int64_t>(1, rule.limit * from.percent * use.permille / 300'000);
  const auto& ends = found->second;
  if (rule.length < failure_remembered || ends.end() - std::ranges::upper_bound(ends, now) < third)
    return std::nullopt;
  // Sessions with orders get the next turn first.
  const auto counts_for = end_of_use(rule, now) - now;
  const auto next = ends.back() - counts_for + counts_for / third * (use.purpose == purpose::orders ? 1 : 2);
  if (next <= now)
    return std::nullopt;
  return hold_up{fmt::format("{} fails, and {} keeps dials for when it is back", from.exchange, address_text(from)),
                 std::min(next, failing->second) - now};
}

bool address_table::take(const outgoing_address& from, address_use use, base::time_point now) {
  if (now >= sweeps_at_) {
    sweeps_at_ = now + std::chrono::minutes{1};
    std::erase_if(windows_, [now](const auto& each) { return each.second.back() <= now; });
    std::erase_if(urgent_windows_, [now](const auto& each) { return each.second.back() <= now; });
    std::erase_if(failing_until_, [now](const auto& each) { return each.second <= now; });
    std::erase_if(timer_loads_, [now](const auto& each) {
      return each.second.quiet_until <= now &&
             std::ranges::all_of(each.second.keys, [now](const auto& key) { return key.second.second <= now; });
    });
    std::erase_if(counts_, [now](const auto& each) { return each.second.until <= now; });
    std::erase_if(first_requests_, [now](const auto& each) {
      return !each.second.is_due && now > each.second.awaited_until + first_request_kept;
    });
  }
  if (const auto rule = window_of(from.rules, use); rule.limit != 0) {
    auto& ends = windows_[{use.is_dial ? from.dials : from.requests, use.is_dial}];
    ends.erase(ends.begin(), std::ranges::upper_bound(ends, now));
    const auto end = first_end_of_use(from, use, now);
    ends.insert(std::ranges::upper_bound(ends, end), static_cast<std::size_t>(use.weight), end);
    if (use.is_urgent && !use.is_dial && !from.rules.used_header.empty()) {
      auto& urgent = urgent_windows_[from.requests];
      urgent.erase(urgent.begin(), std::ranges::upper_bound(urgent, now));
      urgent.insert(urgent.end(), static_cast<std::size_t>(use.weight), end);
    }
  }
  note_first_request(from, use, now);
  if (const auto found = counts_.find(from.requests); !use.is_dial && found != counts_.end())
    found->second.used += use.weight;
  const bool is_first = std::ranges::any_of(from.names, [this](budget_id name) {
    const auto* over = bans_.latest(name);
    return over != nullptr && over->tried == first_try::due;
  });
  for (const auto name : from.names)
    bans_.set_tried(name, first_try::under_way, now);
  return is_first;
}

void address_table::return_dial(const outgoing_address& from, base::time_point taken) {
  const auto found = windows_.find({from.dials, true});
  if (found == windows_.end())
    return;
  auto& ends = found->second;
  if (const auto own = std::ranges::find(ends, first_end_of_use(from, {.is_dial = true}, taken)); own != ends.end())
    ends.erase(own);
  if (ends.empty())
    windows_.erase(found);
}

void address_table::end_dial(const outgoing_address& from, base::time_point taken, base::time_point now) {
  const auto found = windows_.find({from.dials, true});
  if (found == windows_.end() || found->second.back() != until_answered ||
      !counts_until_answer(from, {.is_dial = true}))
    return;
  auto& ends = found->second;
  const auto rule = window_of(from.rules, {.is_dial = true});
  const auto end = std::max(end_of_use(rule, taken), now + rule.length);
  ends.pop_back();
  ends.insert(std::ranges::upper_bound(ends, end), end);
}

void address_table::end_first_try(const outgoing_address& from, bool has_passed, base::time_point now) {
  bool is_news = false;
  for (const auto name : from.names)
    if (const auto* over = bans_.latest(name); over != nullptr && over->tried == first_try::under_way) {
      is_news = is_news || now < over->tries_from + first_try_awaited;
      bans_.set_tried(name, has_passed ? first_try::passed : first_try::due, now);
    }
  if (has_passed && is_news)
    tell_of(events_, happened::recovered, from, fmt::format("{} serves {} again", from.exchange, address_text(from)),
            event_fields::egress_recovered{.proxy = from.proxy, .exchange = from.exchange, .address = from.address});
}

void address_table::banned(const outgoing_address& from, base::duration retry_after, base::moment now,
                           std::uint16_t status) {
  const bool is_new = !view(from, now.steady);
  for (const auto name : from.names)
    bans_.add(name, status, retry_after, now, from.rules);
  if (auto running = view(from, now.steady); running && is_new)
    tell_of(events_, happened::banned, from, std::move(running->cause),
            event_fields::egress_banned{.proxy = from.proxy,
                                        .exchange = from.exchange,
                                        .address = from.address,
                                        .status = running->status,
                                        .retry_in_ms = running->left_ms});
}

bool address_table::lift(const outgoing_address& from, base::moment now) {
  bool was_banned = false;
  for (const auto name : from.names)
    was_banned = (bans_.latest(name) != nullptr && bans_.lift(name, now)) || was_banned;
  if (was_banned)
    events_.add(happened::changed, from.proxy.empty() ? "direct" : from.proxy,
                fmt::format("an operator has lifted the ban of {}", address_text(from)),
                event_fields::egress_changed{
                    .proxy = from.proxy, .exchange = from.exchange, .from = "banned", .to = "checking"});
  return was_banned;
}

void address_table::follow_lift(const outgoing_address& from, base::moment now) {
  std::int64_t lifted_ms = 0;
  for (const auto name : from.names)
    if (const auto* known = bans_.latest(name); known != nullptr && known->is_lifted)
      lifted_ms = std::max(lifted_ms, known->since_ms);
  for (const auto name : from.names)
    if (const auto* known = bans_.latest(name); known != nullptr && known->since_ms < lifted_ms)
      bans_.lift(name, now);
}

bool address_table::is_closed(const outgoing_address& from, base::time_point now) const {
  return std::ranges::any_of(from.names, [this, now](budget_id name) {
    const auto* known = bans_.latest(name);
    return known != nullptr && known->tried != first_try::passed && now < known->tries_from + first_try_awaited;
  });
}

} // namespace cafnode::egress

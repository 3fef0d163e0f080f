#include "chaos/proxies/proxy_checker.hpp"

#include "chaos/excuses/excuses.hpp"
#include "chaos/judge/labels.hpp"
#include "chaos/judge/rules.hpp"
#include "sim/host/address_table.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <utility>

namespace cafnode::chaos {

namespace {

constexpr std::int64_t ban_saved_us = log_second;      // by then a ban is on the node's disk
constexpr std::int64_t ban_spread_us = 3 * log_second; // and, in a healthy cluster, on the other nodes
constexpr std::int64_t drain_resumes_us = log_second;  // after the orders that a drain waits for have ended

bool overlaps_any(const std::vector<lossy_period>& periods, std::int64_t from_us, std::int64_t to_us) {
  return std::ranges::any_of(periods, [&](const auto& each) { return each.from_us <= to_us && from_us <= each.to_us; });
}

class proxy_checker {
public:
  proxy_checker(const proxy_history& history, const address_share& share, const exchange_story& exchange)
      : history_{history}, share_{share}, exchange_{exchange} {}

  proxy_findings check() {
    check_direct();
    check_sockets();
    check_requests();
    for (const auto& dial : history_.dials)
      if (dial.ban_us > 0)
        check_ban(dial);
    for (const auto& drain : history_.drains)
      check_drain(drain);
    require(found_.hazards["bans_heard"] > 0, "no node has heard of a ban");
    require(found_.hazards["orders_moved"] > 0, "no session with an open order was drained");
    count_faults();
    return std::move(found_);
  }

private:
  void report(const std::string& rule, std::int64_t at_us, std::string why, std::optional<excuse> reason = {}) {
    violation found{rule, {}, at_us, std::move(why), {}};
    found.excuse_with(reason);
    add_first(found_.violations, std::move(found));
  }

  void require(bool has_evidence, std::string otherwise) {
    if (!has_evidence)
      report("egress_unchecked", 0, std::move(otherwise));
  }

  void check_direct() {
    std::set<std::uint64_t> tunnelled{0}; // an order by REST has no session; its dial is checked like any other
    for (const auto& dial : history_.dials) {
      tunnelled.insert(dial.session);
      if (dial.proxy.empty())
        report("egress_direct", dial.from_us, to_text(dial));
    }
    std::size_t orders = 0;
    for (const auto& [id, order] : exchange_.orders) {
      if (!is_node_label(order.label))
        continue;
      ++orders;
      if (!tunnelled.contains(order.connection))
        report("egress_direct", order.placed_us, order.label + " did not come through a proxy");
    }
    require(orders > 0, "no order of a node has reached the exchange");
  }

  void check_sockets() {
    std::map<std::string_view, std::vector<const dial_record*>> open; // by address
    for (const auto& dial : history_.dials) {
      if (dial.proxy.empty())
        continue;
      auto& sockets = open[dial.address];
      std::erase_if(sockets, [&dial](const dial_record* each) { return !each->is_open_at(dial.from_us); });
      sockets.push_back(&dial);
      found_.hazards["sockets_at_share"] += sockets.size() == share_.sockets ? 1 : 0;
      if (sockets.size() > share_.sockets)
        report("egress_sockets", dial.from_us,
               fmt::format("{} has {} sockets, and a share of {}: {}", dial.address, sockets.size(), share_.sockets,
                           to_text(dial)));
    }
    require(!open.empty(), "no proxy was dialed");
  }

  void check_requests() {
    std::multimap<std::int64_t, const dial_record*> requests;
    for (const auto& dial : history_.dials)
      for (const auto at_us : dial.requests_us)
        if (!dial.proxy.empty())
          requests.emplace(at_us, &dial);
    std::map<std::string_view, sim::request_gauge> gauges; // by address
    for (const auto& [at_us, dial] : requests) {
      const auto depth =
          gauges[dial->address].draw(base::time_point{std::chrono::microseconds{at_us}}, share_.per_second);
      found_.hazards["requests_at_share"] += depth == share_.burst ? 1 : 0;
      if (depth > share_.burst)
        report("egress_requests", at_us,
               fmt::format("{} has drawn {} requests on a bucket of {}, refilled at {} a second: {}", dial->address,
                           depth, share_.burst, share_.per_second, to_text(*dial)));
    }
  }

  /// The first end of that node's process from then on; none: the largest time.
  [[nodiscard]] std::int64_t process_end_after(const std::string& node, std::int64_t at_us) const {
    const auto [first, last] = history_.process_ends_us.equal_range(node);
    const auto found = std::find_if(first, last, [at_us](const auto& each) { return each.second >= at_us; });
    return found == last ? INT64_MAX : found->second;
  }

  /// Whether the node of `dial` has to know what `banned` was answered.
  [[nodiscard]] bool knows_ban(const dial_record& banned, const dial_record& dial) const {
    const auto heard_us = banned.to_us;
    if (dial.by.node != banned.by.node)
      return dial.from_us > heard_us + ban_spread_us &&
             !overlaps_any(history_.cluster_faults, heard_us - ban_spread_us, dial.from_us);
    const auto ended_us = process_end_after(banned.by.node, heard_us);
    return dial.from_us < ended_us ||
           (ended_us > heard_us + ban_saved_us && !overlaps_any(history_.disk_faults, heard_us, dial.from_us));
  }

  void check_ban(const dial_record& banned) {
    const auto over_us = banned.to_us + banned.ban_us - banned.ban_us / 1000; // a node's clock may run that fast
    ++found_.hazards["bans_heard"];
    found_.hazards["restarts_in_ban"] += process_end_after(banned.by.node, banned.to_us) < over_us ? 1 : 0;
    for (const auto& dial : history_.dials) {
      if (dial.from_us <= banned.to_us || dial.from_us >= over_us || !knows_ban(banned, dial))
        continue;
      const auto story = [&] { return fmt::format("{}; before it: {}", to_text(dial), to_text(banned)); };
      if (dial.address == banned.address)
        report("egress_ban_ignored", dial.from_us, story());
      else if (!dial.by.connection.empty() && dial.by.connection == banned.by.connection)
        report("egress_ban_evaded", dial.from_us, story());
    }
  }

  void check_drain(const planned_drain& drain) {
    for (const auto& dial : history_.dials) {
      if (dial.proxy != drain.proxy || dial.by.connection.empty() || !dial.is_open_at(drain.from_us))
        continue;
      if (dial.is_open_at(drain.to_us))
        report("egress_drain_ignored", drain.to_us, "a drained proxy still carries " + to_text(dial));
      check_wait_ends(drain, dial);
      for (const auto& [id, order] : exchange_.orders) {
        // An order that came by REST belongs to no socket, so no move may cancel it.
        if ((order.connection != dial.session && (order.connection != 0 || !is_node_label(order.label))) ||
            !order.lived_at(drain.from_us))
          continue;
        ++found_.hazards["orders_moved"];
        const auto timer_us = exchange_.timers.empty() ? 0 : exchange_.timers.front().lasts_us; // one from before
        const auto wanted_us = drain.waits_to_us != 0 ? drain.waits_to_us : drain.to_us;
        if ((order.reason == "cancel_on_disconnect" && order.over_us <= drain.to_us) ||
            (drain.has_session_orders && order.end == "cancelled" && order.over_us < wanted_us))
          report("egress_move_cancelled", order.over_us,
                 fmt::format("{} was cancelled when its connection left {}", order.label, drain.proxy),
                 excuse_if(order.over_us < drain.from_us + timer_us * 4 / 5, excuse::timer_fires_at_move));
      }
    }
  }

  /// A session that has stayed for its orders leaves once they have ended.
  void check_wait_ends(const planned_drain& drain, const dial_record& dial) {
    std::int64_t ended_us = 0;
    for (const auto& [id, order] : exchange_.orders)
      if (drain.waits_to_us != 0 && order.connection == dial.session && order.lived_at(drain.waits_from_us))
        ended_us = std::max(ended_us, order.lives() ? drain.to_us : order.over_us);
    if (ended_us != 0 && ended_us + drain_resumes_us < drain.to_us && dial.is_open_at(ended_us + drain_resumes_us))
      report("egress_drain_ignored", ended_us,
             "its orders have ended, and a drained proxy still carries " + to_text(dial));
  }

  void count_faults() {
    auto& hazards = found_.hazards;
    hazards["proxy_runs"] = 1;
    std::map<std::string_view, const dial_record*> latest; // by connection
    for (const auto& dial : history_.dials) {
      hazards["proxy_failures"] += dial.proxy_failed ? 1 : 0;
      hazards["late_orders"] += dial.late_orders;
      if (dial.by.connection.empty())
        continue;
      hazards["far_side_held"] += dial.has_login && dial.far_end_us > dial.to_us + log_second ? 1 : 0;
      const auto* before = std::exchange(latest[dial.by.connection], &dial);
      hazards["failovers"] += before != nullptr && before->proxy_failed && before->proxy != dial.proxy ? 1 : 0;
    }
  }

  const proxy_history& history_;
  const address_share& share_;
  const exchange_story& exchange_;
  proxy_findings found_;
};

std::uint64_t hazard_count(const std::map<std::string, std::uint64_t, std::less<>>& counters, std::string_view name) {
  const auto found = counters.find(name);
  return found == counters.end() ? 0 : found->second;
}

} // namespace

proxy_findings check_proxies(const proxy_history& history, const address_share& share, const exchange_story& exchange) {
  return proxy_checker{history, share, exchange}.check();
}

std::string summarize_proxy_hazards(const std::map<std::string, std::uint64_t, std::less<>>& counters) {
  if (hazard_count(counters, "proxy_runs") == 0)
    return {};
  std::string text = "with proxies:";
  for (const auto name : proxy_hazards)
    text += fmt::format(" {} {}", name, hazard_count(counters, name));
  return text + "\n";
}

std::vector<std::string> missing_proxy_hazards(const std::map<std::string, std::uint64_t, std::less<>>& counters,
                                               std::uint32_t address_load) {
  constexpr std::uint64_t runs_for_all = 100;
  std::vector<std::string> missing;
  for (const auto name : proxy_hazards)
    if (hazard_count(counters, "proxy_runs") >= runs_for_all && hazard_count(counters, name) == 0 &&
        (address_load == 1 || !name.ends_with("_at_share")))
      missing.push_back(fmt::format("{} never happened: that proves too little", name));
  return missing;
}

std::string to_text(const dial_record& dial) {
  auto text = fmt::format("{} {} dialed {} at {} ms", dial.by.node,
                          dial.by.connection.empty() ? "(side link)" : dial.by.connection,
                          dial.proxy.empty() ? "directly" : dial.proxy, dial.from_us / 1000);
  if (dial.session != 0)
    text += fmt::format(", session {}", dial.session);
  if (dial.to_us >= 0)
    text += fmt::format(", closed at {} ms", dial.to_us / 1000);
  if (dial.ban_us > 0)
    text += fmt::format(", banned for {} s", dial.ban_us / log_second);
  return dial.proxy_failed ? text + ", the proxy failed" : text;
}

} // namespace cafnode::chaos

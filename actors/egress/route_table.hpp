#pragma once

#include "actors/egress/event_queue.hpp"
#include "actors/egress/route_set.hpp"
#include "actors/egress/share_ledger.hpp"

#include <map>
#include <memory>
#include <optional>
#include <string>

namespace cafnode::egress {

/// All routes of a node and the budgets of their addresses, as the latest plan wants them. Pure.
class route_table {
public:
  using set_key = std::pair<std::string, std::string>; // group and exchange

  /// Both outlive it.
  route_table(ban_table& bans, event_queue& events, base::time_point begun)
      : bans_{bans}, events_{events}, begun_{begun} {}

  /// From now on a budget is only what `share_out` gives. Before the first plan.
  void join_cluster() noexcept { is_clustered_ = true; }

  /// A proxy keeps its health and its connections unless it leads elsewhere now.
  void use(egress_plan plan, base::time_point now);

  /// Ranks all routes, and tells of groups that cannot serve any more, or can again.
  void tick(base::time_point now);

  /// The outcomes of dials and round trips.
  void passed(route& one, base::duration round_trip, base::time_point now);
  void failed(route& one, std::string why, bool is_own, base::time_point now);
  void banned(route& one, std::uint16_t status, base::duration retry_after, base::moment now);

  /// Divides the budgets with the other nodes, and gives this node's claims.
  [[nodiscard]] node_claims share_out(share_ledger& ledger, const share_ledger::node_names& heard,
                                      base::time_point now);

  /// Null: nothing uses that group for that exchange.
  [[nodiscard]] route_set* find(const std::string& group, const std::string& exchange) const;

  /// Of a proxy or a group; all if `target` is empty.
  [[nodiscard]] std::vector<route_ptr> routes_of(std::string_view target) const;

  [[nodiscard]] const std::map<set_key, std::unique_ptr<route_set>>& sets() const noexcept { return sets_; }

  [[nodiscard]] const egress_plan& plan() const noexcept { return plan_; }

private:
  struct outage {
    base::time_point since;
    bool is_told = false;
  };

  [[nodiscard]] std::map<std::string, route_ptr> routes_for(const demand& wanted,
                                                            std::map<budget_id, address_limits>& limits);
  void tell_state(const route& one, proxy_state before);
  void watch_outage(const set_key& key, const route_set& set, base::time_point now);

  ban_table& bans_;
  event_queue& events_;
  base::time_point begun_;
  bool is_clustered_ = false;
  egress_plan plan_;
  std::map<budget_id, std::shared_ptr<address_budget>> budgets_;
  std::map<set_key, std::unique_ptr<route_set>> sets_;
  std::map<set_key, outage> outages_;

  /// Every route, by set and id, with when a plan last had it. A removed one is kept for a while, so that a change
  /// which is undone finds it as it was, with its connections.
  std::map<std::pair<set_key, std::string>, std::pair<route_ptr, base::time_point>> known_;
};

} // namespace cafnode::egress

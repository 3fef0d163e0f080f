#include "chaos/judge/subjects.hpp"

#include "chaos/judge/labels.hpp"

#include <algorithm>

namespace cafnode::chaos::subjects {

namespace {

template<class Range, class Test>
std::size_t count_if(const Range& range, Test fits) {
  return static_cast<std::size_t>(std::count_if(range.begin(), range.end(), fits));
}

template<class Test>
std::size_t count_orders_if(const case_file& all, Test fits) {
  return count_if(all.exchange().orders,
                  [&fits](const auto& each) { return is_node_label(each.second.label) && fits(each.second); });
}

std::size_t count_kind(const case_file& all, std::string_view kind) {
  return count_if(all.told().events, [kind](const told_event& each) { return each.what.kind == kind; });
}

} // namespace

std::size_t orders(const case_file& all) {
  return count_orders_if(all, [](const logged_order&) { return true; });
}

std::size_t restores(const case_file& all) {
  return count_kind(all, "order_again");
}

std::size_t losses(const case_file& all) {
  return count_orders_if(all, [](const logged_order& each) { return each.reason == "cancel_on_disconnect"; });
}

std::size_t ends(const case_file& all) {
  return count_orders_if(all, [](const logged_order& each) { return !each.lives(); });
}

std::size_t fills(const case_file& all) {
  return count_orders_if(all, [](const logged_order& each) { return !each.filled.is_zero(); });
}

std::size_t flagged_edits(const case_file& all) {
  return count_orders_if(all, [](const logged_order& each) {
    return (each.steps.front().post_only || each.steps.front().reduce_only) &&
           std::ranges::count(each.steps, order_step::edited, &logged_step::what) != 0;
  });
}

std::size_t foreign_orders(const case_file& all) {
  return all.exchange().orders.size() - orders(all);
}

std::size_t markers(const case_file& all) {
  return all.exchange().markers.size();
}

std::size_t cancels(const case_file& all) {
  return count_if(all.told().answers, [](const told_answer& each) { return each.act == user_act::cancel; });
}

std::size_t edits(const case_file& all) {
  return count_if(all.told().answers,
                  [](const told_answer& each) { return each.act == user_act::edit && each.outcome == "done"; });
}

std::size_t refusals(const case_file& all) {
  return count_if(all.told().answers,
                  [](const told_answer& each) { return each.outcome == "refused" && !each.label.empty(); });
}

std::size_t successes(const case_file& all) {
  return count_if(all.told().answers, [](const told_answer& each) { return each.outcome == "done"; });
}

std::size_t sightings(const case_file& all) {
  return count_if(all.orders(), [](const auto& each) { return !each.second.seen.empty(); });
}

std::size_t settled_sightings(const case_file& all) {
  const auto bound = all.limits().shown_us(all.doubts_most());
  return count_if(all.orders(), [&](const auto& each) {
    const auto& seen = each.second.seen;
    return !seen.empty() && all.settled_for(seen.back().how->connection, seen.back().at_us) > bound;
  });
}

std::size_t doubts(const case_file& all) {
  return count_kind(all, "order_in_doubt");
}

std::size_t reconciliations(const case_file& all) {
  return count_kind(all, "reconciled");
}

std::size_t refused_logins(const case_file& all) {
  return count_kind(all, "refused");
}

std::size_t rollbacks(const case_file& all) {
  return count_if(all.told().troubles, [](const trouble& each) { return each.type == "put_back_state"; });
}

std::size_t heartbeats(const case_file& all) {
  return all.exchange().count(all.limits().client_pings ? "heartbeat_received" : "heartbeat_asked");
}

std::size_t connections(const case_file& all) {
  return all.phases().size();
}

std::size_t bans(const case_file& all) {
  return all.exchange().knocks.size();
}

std::size_t lines(const case_file& all) {
  return all.exchange().counts.size();
}

std::size_t views(const case_file& all) {
  return count_if(all.told().looks, [](const shown_lists& each) { return each.members.size() > 1; });
}

std::size_t letters(const case_file& all) {
  return all.told().letters.size();
}

std::size_t leases(const case_file& all) {
  return all.told().leases.size();
}

std::size_t writes(const case_file& all) {
  return all.told().writes.size();
}

bool is_cluster(const case_file& all) {
  return std::ranges::any_of(all.told().looks, [](const shown_lists& each) { return !each.members.empty(); });
}

bool is_alone(const case_file& all) {
  return !is_cluster(all) && !all.told().pool;
}

bool is_cluster_without_pool(const case_file& all) {
  return is_cluster(all) && !all.told().pool;
}

bool has_only_users(const case_file& all) {
  return !all.told().pool || all.told().pool->has_only_users;
}

bool has_bans(const case_file& all) {
  return all.limits().ban_us > 0;
}

} // namespace cafnode::chaos::subjects

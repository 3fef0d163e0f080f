#include "control/api_call.hpp"
#include "control/cluster/member_event.hpp"
#include "control/cluster/placement_price.hpp"
#include "control/cluster/role_event.hpp"
#include "control/generated/cluster.hpp"
#include "control/generated/node.hpp"
#include "runtime/base/level.hpp"
#include "runtime/cluster/master/master_board.hpp"

namespace cafnode::control {

namespace {

using consensus::log_status;

std::int64_t whole_us(base::duration span) {
  return span / std::chrono::microseconds{1};
}

std::optional<std::string_view> vote_of(consensus::member_id voter, const log_status& log) {
  constexpr std::array<std::string_view, 5> objections{"old_term", "has_leader", "has_voted", "newer_log", "refused"};
  if (!log.won || log.etcd)
    return std::nullopt;
  for (const auto& [who, why] : log.won->refused)
    if (who == voter)
      return objections[std::min(static_cast<std::size_t>(why), objections.size() - 1)];
  return std::ranges::count(log.won->granted, voter) != 0 ? "granted" : "none";
}

api::log_seat describe_seat(const consensus::seat_status& one, const log_status& log) {
  const auto& fit = one.fit;
  return {.node = one.sits.node,
          .region = one.sits.region,
          .id = incarnation_text(one.sits.id),
          .suffrage = word_of(one.sits.has),
          .role = word_of(one.role),
          .heard = one.is_heard,
          .rank = one.rank,
          .vote = vote_of(one.sits.id, log),
          .last_term = one.last.term,
          .last_index = one.last.index,
          .durable = one.match,
          .lag = log.commit - std::min(log.commit, one.match.value_or(one.last.index)),
          .lagging = one.is_lagging,
          .installing = one.is_installing,
          .fitness = api::master_fitness{.preferred = fit.is_preferred,
                                         .draining = fit.is_draining,
                                         .cut_off = fit.is_cut_off,
                                         .quorum_trip_us = fit.quorum_trip_us,
                                         .lateness_us = fit.lateness_us,
                                         .cpu_permille = fit.cpu_permille,
                                         .failed = fit.failed,
                                         .cost_us = fit.cost_us()}};
}

api::voter_placement describe_placement(bool is_metro, const log_status& log, const cluster::cluster_view& view) {
  const auto members = roster_for(is_metro, log);
  const auto price = members ? price_of(*members, log, view) : std::nullopt;
  const auto* obstacle = members    ? "not all round trips between its voters are known"
                         : is_metro ? "no region has three nodes"
                                    : "there are less than three nodes";
  return {.name = is_metro ? "metro" : "spread",
          .in_use = is_metro != log.wanted.metro.empty(),
          .commit_us = price ? std::optional{whole_us(price->commit)} : std::nullopt,
          .survives_region = price ? std::optional{price->survives_region} : std::nullopt,
          .takeover_us = price ? std::make_optional(api::if_any(price->takeover, whole_us)) : std::nullopt,
          .voters = price ? std::optional{price->voters} : std::nullopt,
          .why_not = api::only_if(!price, obstacle)};
}

/// A takeover on etcd is the lease and two commits, once the master is missed.
std::optional<api::etcd_status> describe_etcd(const log_status& log) {
  if (!log.etcd)
    return std::nullopt;
  const auto commit = log.master.empty() ? base::duration{} : log.write_took; // else it is the age of an outage
  const auto takeover = log.lease + log.lease / consensus::drift_part + 2 * commit;
  const auto rounded = std::chrono::ceil<std::chrono::duration<std::int64_t, std::centi>>(takeover);
  return api::etcd_status{.endpoint = log.etcd->endpoint,
                          .prefix = log.etcd->prefix,
                          .revision = log.etcd->revision,
                          .takeover_us = whole_us(rounded)};
}

api::log_status describe_log(const log_status& log, const std::string& folder) {
  return {.id = api::only_if(log.owner.log.id != 0, incarnation_text(log.owner.log.id)),
          .recoveries = log.owner.log.recoveries,
          .folder = api::unless_empty(folder),
          .snapshot_index = log.base.index,
          .commit = log.commit,
          .durable = log.durable,
          .last_term = log.last.term,
          .last_index = log.last.index,
          .write_us = whole_us(log.write_took),
          .keys = log.keys,
          .bytes = log.bytes};
}

std::optional<api::master_takeover> describe_takeover(const log_status& log, base::time_point now) {
  if (!log.won || log.role != consensus::node_role::master)
    return std::nullopt;
  api::list<api::takeover_step> steps;
  for (const auto& [name, us] : steps_of(log.won->steps))
    steps.add(api::takeover_step{.name = name, .at_us = us});
  return api::master_takeover{
      .cause = cause_of(*log.won), .age_us = whole_us(now - log.won->steps.acting), .steps = steps};
}

} // namespace

void get_master(api_call& call) {
  if (!call.views.master)
    return call.fail(in_no_cluster());
  const auto& board = *call.views.master;
  const auto log = board.latest();
  api::list<api::voter_placement> placements;
  for (const bool is_metro : {false, true})
    if (!log.etcd)
      placements.add(describe_placement(is_metro, log, *call.views.cluster->latest()));
  call.answer(api::to_json(api::master_status{.node = log.owner.node,
                                              .role = word_of(log.role),
                                              .epoch = log.term,
                                              .level = base::level,
                                              .master = api::unless_empty(log.master),
                                              .why_not = api::unless_empty(log.why_not),
                                              .trouble = api::unless_empty(log.trouble),
                                              .lease_us = whole_us(log.lease),
                                              .lease_left_us = whole_us(board.lease.left().span),
                                              .lease_lapses = board.lapses.load(),
                                              .wanted = log.etcd ? "on etcd" : log.wanted.text(),
                                              .by_hand = log.is_by_hand,
                                              .takeover = describe_takeover(log, board.lease.now()),
                                              .backend = log.etcd ? "etcd" : "embedded",
                                              .etcd = describe_etcd(log),
                                              .log = describe_log(log, board.folder),
                                              .seats = api::list_of(log.seats, describe_seat, log),
                                              .placements = placements}));
}

/// For a load balancer: 200 where orders belong. A node that is in no cluster is its own master.
void get_role(api_call& call) {
  log_status log;
  log.role = consensus::node_role::master;
  if (call.views.master)
    log = call.views.master->latest();
  call.answer(api::to_json(api::role_check{.role = word_of(log.role), .epoch = log.term}),
              log.role == consensus::node_role::master ? 200 : 503);
}

} // namespace cafnode::control

#include "actors/pool/topology/topology_plan.hpp"
#include "control/api_call.hpp"
#include "control/generated/pools.hpp"
#include "control/pools/topology_survey.hpp"
#include "runtime/cluster/master/master_board.hpp"

namespace cafnode::control {

namespace {

std::string_view topology_role(const pool::topology_problem& problem, std::size_t node, std::size_t master,
                               const pool::voter_set& voters) {
  if (node == master)
    return "master";
  if (!problem.has_quorum_trip)
    return "member";
  return voters[node] ? "voter" : "learner";
}

api::list<api::topology_node> describe_topology_nodes(const topology_survey& survey, const pool::topology_plan& plan) {
  const auto& problem = survey.problem;
  auto planned = pool::connection_layout::present(problem);
  for (const auto& each : plan.moves)
    planned.apply(each);
  const auto latencies_now = pool::order_latencies(problem, problem.master, problem.voters);
  const auto latencies = pool::order_latencies(problem, plan.master, plan.voters);
  api::list<api::topology_node> nodes;
  for (std::size_t node = 0; node < survey.nodes.size(); ++node) {
    api::list<api::topology_site> sites;
    for (std::size_t pool = 0; pool < survey.pools.size(); ++pool)
      if (const auto& site = problem.pools[pool].sites[node]; site.latency_us != 0)
        sites.add(api::topology_site{.name = survey.pools[pool],
                                     .exchange_us = site.latency_us,
                                     .connections = site.now,
                                     .planned_connections = planned.count(pool, node),
                                     .pinned = site.pinned,
                                     .order_us = latencies_now[pool][node],
                                     .planned_order_us = latencies[pool][node]});
    nodes.add(api::topology_node{.name = survey.nodes[node],
                                 .region = survey.regions[node],
                                 .role = topology_role(problem, node, problem.master, problem.voters),
                                 .planned_role = topology_role(problem, node, plan.master, plan.voters),
                                 .pools = sites});
  }
  return nodes;
}

/// A vote is given before one is taken, and the master hands over before it loses its own.
api::list<api::topology_step> describe_topology_steps(topology_survey survey, const pool::topology_plan& plan) {
  const auto& problem = survey.problem;
  api::list<api::topology_step> steps;
  const auto change_role = [&](std::string_view action, std::size_t node) {
    steps.add(api::topology_step{
        .action = action, .node = survey.nodes[node], .connection = std::nullopt, .from = std::nullopt});
  };
  const auto write_votes = [&](std::string_view action, bool votes) {
    for (std::size_t node = 0; node < survey.nodes.size(); ++node)
      if (plan.voters[node] == votes && problem.voters[node] != votes)
        change_role(action, node);
  };
  write_votes("promote", true);
  if (plan.master != problem.master)
    change_role("transfer", plan.master);
  write_votes("demote", false);
  for (const auto& each : plan.moves) {
    auto& names = survey.movable[each.pool][each.from];
    steps.add(api::topology_step{
        .action = "move", .node = survey.nodes[each.to], .connection = names.back(), .from = survey.nodes[each.from]});
    survey.movable[each.pool][each.to].push_back(names.back()); // it may only have stepped aside
    names.pop_back();
  }
  return steps;
}

} // namespace

void get_topology(api_call& call) {
  if (!call.views.pools)
    return call.fail(in_no_cluster());
  const auto log = call.views.master->latest();
  const auto view = call.views.cluster->latest();
  const auto survey =
      call.views.pools->read([&](const pool::pool_picture& picture) { return survey_topology(picture, log, *view); });
  if (!survey)
    return call.fail(api_fault{409, "conflict", "no plan is made while " + survey.fault(),
                               "see `cafctl status`, and ask again when the cluster is at rest"});
  const auto plan = pool::plan_topology(survey.value().problem);
  auto notes = survey.value().notes;
  if (!plan.moves.empty())
    notes.emplace_back("On Deribit, the orders of a moved connection are no longer under cancel-on-disconnect.");
  call.answer(api::to_json(api::topology_plan{.order_us = plan.now_us,
                                              .planned_order_us = plan.planned_us,
                                              .nodes = describe_topology_nodes(survey.value(), plan),
                                              .steps = describe_topology_steps(survey.value(), plan),
                                              .notes = notes}));
}

} // namespace cafnode::control

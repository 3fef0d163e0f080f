#include "actors/pool/topology/topology_plan.hpp"
#include "control/api_call.hpp"
#include "control/json_writer.hpp"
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

void write_topology_nodes(json_writer& out, const topology_survey& survey, const pool::topology_plan& plan) {
  const auto& problem = survey.problem;
  auto planned = pool::connection_layout::present(problem);
  for (const auto& each : plan.moves)
    planned.apply(each);
  const auto latencies_now = pool::order_latencies(problem, problem.master, problem.voters);
  const auto latencies = pool::order_latencies(problem, plan.master, plan.voters);
  out.key("nodes").open_array();
  for (std::size_t node = 0; node < survey.nodes.size(); ++node) {
    out.open_object().field("name", survey.nodes[node]).field("region", survey.regions[node]);
    out.field("role", topology_role(problem, node, problem.master, problem.voters));
    out.field("planned_role", topology_role(problem, node, plan.master, plan.voters)).key("pools").open_array();
    for (std::size_t pool = 0; pool < survey.pools.size(); ++pool) {
      const auto& site = problem.pools[pool].sites[node];
      if (site.latency_us == 0)
        continue;
      out.open_object().field("name", survey.pools[pool]).field("exchange_us", site.latency_us);
      out.field("connections", site.now).field("planned_connections", planned.count(pool, node));
      out.field("pinned", site.pinned).field("order_us", latencies_now[pool][node]);
      out.field("planned_order_us", latencies[pool][node]).close_object();
    }
    out.close_array().close_object();
  }
  out.close_array();
}

/// A vote is given before one is taken, and the master hands over before it loses its own.
void write_topology_steps(json_writer& out, topology_survey survey, const pool::topology_plan& plan) {
  const auto& problem = survey.problem;
  const auto write_votes = [&](std::string_view action, bool votes) {
    for (std::size_t node = 0; node < survey.nodes.size(); ++node)
      if (plan.voters[node] == votes && problem.voters[node] != votes)
        out.open_object().field("action", action).field("node", survey.nodes[node]).close_object();
  };
  out.key("steps").open_array();
  write_votes("promote", true);
  if (plan.master != problem.master)
    out.open_object().field("action", "transfer").field("node", survey.nodes[plan.master]).close_object();
  write_votes("demote", false);
  for (const auto& each : plan.moves) {
    auto& names = survey.movable[each.pool][each.from];
    out.open_object().field("action", "move").field("node", survey.nodes[each.to]);
    out.field("connection", names.back()).field("from", survey.nodes[each.from]).close_object();
    survey.movable[each.pool][each.to].push_back(names.back()); // it may only have stepped aside
    names.pop_back();
  }
  out.close_array();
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
  json_writer out;
  out.open_object().field("order_us", plan.now_us).field("planned_order_us", plan.planned_us);
  write_topology_nodes(out, survey.value(), plan);
  write_topology_steps(out, survey.value(), plan);
  out.key("notes").open_array();
  for (const auto& each : survey.value().notes)
    out.value(each);
  if (!plan.moves.empty())
    out.value("On Deribit, the orders of a moved connection are no longer under cancel-on-disconnect.");
  out.close_array().close_object();
  call.answer(std::move(out).take());
}

} // namespace cafnode::control

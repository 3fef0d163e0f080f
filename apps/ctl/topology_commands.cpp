#include "apps/ctl/topology_commands.hpp"

#include "apps/ctl/output.hpp"
#include "apps/ctl/show.hpp"
#include "apps/ctl/views.hpp"
#include "control/generated/received.hpp"
#include "runtime/base/json_text.hpp"
#include "runtime/terminal/table.hpp"

#include <fmt/format.h>

#include <thread>

namespace cafnode::ctl {

namespace {

answer get_topology_plan(const client& node) {
  return node.get("/api/v1/topology");
}

cell change_cell(const std::string& now, const std::string& planned) {
  return now == planned ? cell{now} : cell{now + " -> " + planned, tint::bold};
}

std::string topology_step_text(received<api::topology_step> step) {
  const auto action = text_of(step.action());
  const auto node = text_of(step.node());
  if (action == "move")
    return fmt::format("move {} from {} to {}", step.connection(), step.from(), node);
  return action == "transfer" ? "make " + node + " the master" : action + " " + node;
}

std::string topology_step_target(received<api::topology_step> step) {
  const auto action = text_of(step.action());
  const auto node = percent_encoded(text_of(step.node()));
  if (action == "move")
    return fmt::format("/api/v1/connections/{}/move?to={}", percent_encoded(text_of(step.connection())), node);
  return action == "transfer" ? "/api/v1/master/transfer?to=" + node
                              : fmt::format("/api/v1/nodes/{}/{}", node, percent_encoded(action));
}

std::string topology_gain_text(received<api::topology_plan> plan) {
  const auto now = plan.order_us().get();
  const auto planned = plan.planned_order_us().get();
  if (plan.steps().empty())
    return fmt::format("The mean order latency is {}. No change within the pools' rules is worth making.\n",
                       micro_text(now));
  return fmt::format("The mean order latency would fall from {} to {}, by {} %.\n", micro_text(now),
                     micro_text(planned), (now - planned) * 100 / std::max<std::int64_t>(now, 1));
}

std::string topology_notes_text(received<api::topology_plan> plan) {
  std::string out;
  for (const auto each : plan.notes())
    out += "Note: " + text_of(each) + "\n";
  return out;
}

std::string topology_table(received<api::topology_plan> plan, const look& how) {
  table rows{{{"NODE"},
              {"REGION", align::left, 50},
              {"ROLE"},
              {"POOL"},
              {"CONNECTIONS", align::right},
              {"EXCHANGE", align::right, 40},
              {"ORDER", align::right, 60}}};
  for (const auto node : plan.nodes()) {
    const std::vector<cell> head{{text_of(node.name()), tint::bold},
                                 {text_of(node.region())},
                                 change_cell(text_of(node.role()), text_of(node.planned_role()))};
    if (node.pools().empty())
      rows.add({head[0], head[1], head[2], {"-"}, {"-"}, {"-"}, {"-"}});
    for (const auto pool : node.pools()) {
      const auto span = [](received<api::integer> microseconds) { return micro_text(microseconds.get()); };
      rows.add({head[0],
                head[1],
                head[2],
                {text_of(pool.name())},
                change_cell(text_of(pool.connections()), text_of(pool.planned_connections())),
                {span(pool.exchange_us())},
                change_cell(span(pool.order_us()), span(pool.planned_order_us()))});
    }
  }
  return rows.text(how);
}

std::string topology_plan_text(received<api::topology_plan> plan, const look& how) {
  auto out = topology_table(plan, how) + "\n" + topology_gain_text(plan);
  std::size_t number = 0;
  for (const auto each : plan.steps())
    out += fmt::format("{:>3}. {}\n", ++number, topology_step_text(each));
  out += topology_notes_text(plan);
  return number == 0 ? out
                     : out + tinted("`cafctl topology apply` plans again and takes the steps.", tint::dim, how) + "\n";
}

/// A node that has just got its vote or become master needs a moment; `unavailable` means that nothing was done.
answer take_topology_step(const client& node, received<api::topology_step> step) {
  constexpr int tries_max = 20;
  constexpr std::chrono::milliseconds pause{250};
  for (int tries = 1;; ++tries) {
    auto done = node.change("POST", topology_step_target(step));
    if (done || done.fault().word != "unavailable" || tries == tries_max)
      return done;
    std::this_thread::sleep_for(pause);
  }
}

} // namespace

exit_code show_topology_plan(const options& chosen) {
  return show_document(chosen, get_topology_plan, topology_plan_text);
}

exit_code apply_topology_plan(const options& chosen) {
  constexpr std::chrono::milliseconds patience_min{20'000}; // a move may wait for its rate quota
  if (!chosen.where.relay.empty())
    return fail(chosen, {exit_code::usage, "usage", "a plan cannot be applied through --node",
                         "leave it out: any node can apply one"});
  const client node{chosen.where, std::max(chosen.timeout, patience_min)};
  const response<api::topology_plan> plan = get_topology_plan(node);
  if (!plan)
    return fail(chosen, plan.fault());
  put(chosen.as_json ? json_line(plan.value()) : topology_gain_text(plan.value()) + topology_notes_text(plan.value()));
  const auto steps = plan.body().steps();
  for (std::size_t number = 1; const auto step : steps) {
    if (!chosen.as_json) // before it is taken, so that an interrupted run shows the step under way
      put(fmt::format("{:>3}. {}: ", number, topology_step_text(step)));
    const auto done = take_topology_step(node, step);
    if (!chosen.as_json)
      put(done ? "done\n" : "failed\n");
    if (!done) {
      auto fault = done.fault();
      fault.message =
          fmt::format("step {} of {}, {}: {}", number, steps.size(), topology_step_text(step), fault.message);
      fault.hint =
          "the steps before it stand; `cafctl topology plan` shows what is left, `cafctl log status` the voters";
      return fail(chosen, fault);
    }
    if (chosen.as_json)
      put("{\"done\":" + base::harmless_json(step.json().written()) + "}\n");
    ++number;
  }
  return exit_code::ok;
}

} // namespace cafnode::ctl

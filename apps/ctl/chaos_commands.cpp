#include "apps/ctl/all_nodes.hpp"
#include "apps/ctl/commands.hpp"
#include "apps/ctl/output.hpp"
#include "apps/ctl/show.hpp"
#include "apps/ctl/views.hpp"
#include "control/generated/received.hpp"
#include "runtime/terminal/table.hpp"

#include <fmt/format.h>

namespace cafnode::ctl {

namespace {

std::string targets_text(received<api::chaos_fault> fault) {
  const auto targets = fault.targets();
  return targets.size() == 1 ? text_of(fault.targets()[0])
                             : fmt::format("{} ({} actors)", fault.target(), targets.size());
}

std::string faults_text(received<api::chaos_state> chaos, const look& how) {
  const auto faults = chaos.faults();
  const std::string run = text_of(chaos.held_by().run());
  const std::string held = run == "-" ? "" : fmt::format("held by the run {}\n", run);
  if (faults.empty())
    return held + "no fault is under way\n";
  table rows{
      {{"ID", align::right}, {"FAULT"}, {"STATE"}, {"LEFT", align::right, 80}, {"RUN", align::left, 50}, {"ON"}}};
  for (const auto each : faults) {
    const std::string state = text_of(each.state());
    rows.add({{text_of(each.id())},
              {text_of(each.type()), tint::bold},
              {state, state == "stuck" ? tint::bad : tint::warn},
              {!is_given(each.left_ms()) ? "-" : span_text(each.left_ms().get())},
              {text_of(each.run())},
              {targets_text(each)}});
  }
  return held + rows.text(how);
}

/// The other nodes of the cluster, each with a client that asks it through this one.
std::vector<std::pair<std::string, client>> other_nodes(const options& chosen) {
  std::vector<std::pair<std::string, client>> others;
  for (const auto& node : nodes_of_cluster(chosen)) {
    auto where = chosen.where;
    where.relay = node.name;
    if (!node.is_self && node.state != "left")
      others.emplace_back(node.name, client{where, chosen.timeout});
  }
  return others;
}

std::string faults_elsewhere(const options& chosen, const look& how) {
  std::string out;
  for (const auto& [name, node] : other_nodes(chosen)) {
    const response<api::chaos_state> chaos = node.get("/api/v1/chaos");
    if (!chaos && chaos.fault().word != "chaos_not_allowed")
      out += fmt::format("{} cannot be asked: if it is frozen or cut off, that ends with its fault's time\n", name);
    else if (!chaos.body().faults().empty())
      out += fmt::format("on {}:\n{}", name, faults_text(chaos.value(), how));
  }
  return out;
}

} // namespace

exit_code list_faults(const options& chosen) {
  return show_document(
      chosen, [](const client& node) { return node.get("/api/v1/chaos"); },
      [&chosen](received<api::chaos_state> chaos, const look& how) {
        return faults_text(chaos, how) + faults_elsewhere(chosen, how);
      });
}

exit_code heal_faults(const options& chosen, const std::string& id, const std::string& run) {
  std::string target = "/api/v1/chaos/faults";
  if (!id.empty())
    target += "?id=" + percent_encoded(id);
  else if (!run.empty())
    target += "?run=" + percent_encoded(run);
  const auto others = id.empty() ? other_nodes(chosen) : decltype(other_nodes(chosen)){}; // an ID is one node's
  response<api::chaos_heal_result> done = client{chosen.where, chosen.timeout}.change("DELETE", target);
  if (!done)
    return fail(chosen, done.fault());
  auto healed = done.body().healed().get();
  std::string unreached;
  for (const auto& [name, node] : others) {
    const response<api::chaos_heal_result> there = node.change("DELETE", target);
    healed += there.body().healed().get();
    if (!there && there.fault().word != "chaos_not_allowed")
      unreached += fmt::format("not healed on {}: {}\n", name, there.fault().message);
  }
  done.value().set("healed", value::of_integer(healed));
  put(chosen.as_json ? json_line(done.value()) : fmt::format("healed: {}\n{}", healed, unreached));
  return exit_code::ok;
}

} // namespace cafnode::ctl

#include "trading/pools/pool_tree.hpp"

#include "actors/pool/offer_board.hpp"
#include "actors/pool/pool_board.hpp"
#include "actors/pool/pool_controller.hpp"
#include "actors/session/restart_scope.hpp"
#include "runtime/process/spawn.hpp"
#include "trading/pools/pool_keeper.hpp"

namespace cafnode::pool {

namespace {

supervision::supervisor_plan plan_at(std::string_view path, const pool_inputs& inputs) {
  supervision::supervisor_plan plan;
  plan.path = path;
  plan.role = "pools";
  plan.flags.intensity = 10;
  plan.flags.period = std::chrono::minutes{1};
  plan.flags.pacing = supervision::restart_pacing{};
  plan.flags.budgets = {{.reasons = {process::reason_code::peer_unavailable}}};
  plan.events = inputs.depot.events;
  plan.seed = inputs.seed;
  return plan;
}

supervision::child_spec supervisor_of(supervision::supervisor_plan plan) {
  supervision::child_spec spec;
  spec.id = plan.path.substr(plan.path.rfind('/') + 1);
  spec.type = supervision::child_type::supervisor;
  spec.start = [plan = std::move(plan)](process::process_base& parent) {
    return supervision::start_supervisor(parent.system(), nullptr, plan);
  };
  return spec;
}

supervision::child_spec placement_child(process::home& where, const pool_inputs& inputs) {
  auto plan = plan_at(controller_name.substr(0, controller_name.rfind('/')), inputs);
  auto& controller = plan.children.emplace_back();
  controller.id = controller_name.substr(plan.path.size() + 1);
  controller.start = [&where](process::process_base& parent) -> supervision::start_outcome {
    auto made = process::try_spawn_process<pool_controller>(parent.system(), &where);
    if (!made)
      return supervision::start_failed{made.fault()};
    return supervision::started{made.value()};
  };
  return supervisor_of(std::move(plan));
}

} // namespace

supervision::child_spec pools_child(process::home& where, pool_inputs inputs) {
  const auto nothing_yet = std::make_shared<pool_picture>(); // so that nobody takes the node for one without pools
  for (const auto& each : inputs.offers) {
    nothing_yet->offered.push_back(each.spec.name);
    nothing_yet->restore_within[each.spec.name] = each.each.exchange->orders.restore_within;
    nothing_yet->venues[each.spec.name] = venue_terms_of(each);
  }
  inputs.board->show(nothing_yet);
  inputs.board->offers().want(inputs.offers);
  auto plan = plan_at(pools_path, inputs);
  plan.flags.strategy = supervision::strategy::one_for_all;
  auto sessions = plan_at(sessions_path, inputs);
  session::pause_failing_connections(sessions.flags);
  sessions.strategy_fixed_because = session::connections_restart_alone;
  plan.children.push_back(supervisor_of(std::move(sessions)));
  plan.children.push_back(placement_child(where, inputs)); // it stops after the keeper, whose connections it moves
  auto& keeper = plan.children.emplace_back();
  keeper.id = "keeper";
  const auto runs = std::make_shared<base::rng>(inputs.seed);
  keeper.start = [&where, runs, shared = std::make_shared<const pool_inputs>(std::move(inputs))](
                     process::process_base& parent) -> supervision::start_outcome {
    auto current = *shared;
    const auto wanted = current.board->offers().wanted();
    current.offers = wanted->offers;
    current.generation = wanted->generation;
    for (auto& each : current.offers)
      each = with_current_id(std::move(each));
    auto made = process::try_spawn_process<pool_keeper>(
        parent.system(), &where, std::make_shared<const pool_inputs>(std::move(current)), runs->next() | 1U);
    if (!made)
      return supervision::start_failed{made.fault()};
    return supervision::started{made.value()};
  };
  return supervisor_of(std::move(plan));
}

} // namespace cafnode::pool

#include "gateway/programs/program_registry.hpp"

#include "gateway/client_socket.hpp"
#include "gateway/native/native_json.hpp"
#include "gateway/programs/program_actor.hpp"
#include "gateway/rpc/request.hpp"
#include "runtime/process/spawn.hpp"
#include "runtime/process/tell.hpp"
#include "supervisors/tuning_registry.hpp"
#include "trading/strategy_service.hpp"

namespace cafnode::gateway {

namespace {

using namespace std::chrono_literals;

constexpr base::backoff_config program_backoff{100ms, 5s, 50};
constexpr supervision::circuit_config program_circuit{{5s, 30s, 50}, 10s};
constexpr auto record_patience = 30s;
constexpr std::size_t copy_name_bytes = 6;

void notify(const program_offer& offer, std::string_view method, std::optional<std::int64_t> grace_ms = {},
            std::string_view why_recalled = {}) {
  auto out = begin_notification(method);
  out.open_object().field("copy", offer.copy);
  if (grace_ms)
    out.field("grace_ms", *grace_ms);
  if (!why_recalled.empty())
    out.field("why", why_recalled);
  if (const auto runner = offer.runner.lock())
    runner->send(std::move(out.close_object().close_object()).take());
}

} // namespace

supervision::start_outcome program_registry::start_supervisor(caf::actor_system& system, process::home* home,
                                                              supervision::supervisor_plan plan) {
  auto own = plan;
  own.flags.strategy = supervision::strategy::simple_one_for_one;
  auto& pattern = own.children.emplace_back();
  pattern.id = "program";
  pattern.type = supervision::child_type::supervisor;
  pattern.start = factory_of(pattern.id);
  auto outcome = supervision::start_supervisor(system, home, std::move(own));
  if (const auto* started = std::get_if<supervision::started>(&outcome))
    post_([self = shared_from_this(), plan = std::move(plan), supervisor = started->child] {
      self->plan_ = plan;
      self->supervisor_ = supervisor.address();
      for (const auto& [key, offer] : self->offers_)
        process::tell_anonymous(supervisor, supervision::start_instance{key, self->factory_of(key)});
    });
  return outcome;
}

supervision::supervisor_plan program_registry::plan_of(const std::string& key) {
  auto plan = plan_;
  plan.path += "/" + key;
  plan.role = "program";
  plan.flags.pacing = supervision::restart_pacing{program_backoff};
  plan.flags.circuit = program_circuit;
  auto& child = plan.children.emplace_back();
  child.id = "process";
  child.shutdown = supervision::grace{program_actor::stop_grace + 2s};
  child.start = [self = shared_from_this(), key](process::process_base& parent) -> supervision::start_outcome {
    return supervision::started{process::spawn_process<program_actor>(parent.system(), parent.pinned_to(),
                                                                      parent.label() + "/process", key, self)};
  };
  return plan;
}

supervision::child_factory program_registry::factory_of(const std::string& key) {
  return [self = shared_from_this(), key](process::process_base& parent) {
    return supervision::start_supervisor(parent.system(), parent.pinned_to(), self->plan_of(key));
  };
}

bool program_registry::offer(const std::string& key, const std::shared_ptr<client_socket>& runner, std::string version,
                             std::string running) {
  if (auto* known = find(key)) {
    const auto other = known->runner.lock();
    if (other == runner) {
      known->version = std::move(version);
      if (!known->copy.empty())
        record_offer(key);
      return true;
    }
    if (other && other->is_open())
      return false;
  }
  auto& offer = offers_[key];
  offer = {.runner = runner, .version = std::move(version), .copy = std::move(running), .actor = offer.actor};
  if (!offer.copy.empty())
    record_offer(key);
  process::tell_anonymous(caf::actor_cast<caf::actor>(supervisor_), supervision::start_instance{key, factory_of(key)});
  return true;
}

void program_registry::withdraw(const std::string& key, const client_socket& runner) {
  const auto* offer = find(key);
  if (offer == nullptr || offer->runner.lock().get() != &runner)
    return;
  if (offer->actor != nullptr)
    offer->actor->release();
  offers_.erase(key);
  record(risk::command::offer_program{key});
  process::tell_anonymous(caf::actor_cast<caf::actor>(supervisor_), supervision::terminate_instance{key});
}

bool program_registry::note_exit(const std::string& key, const client_socket& runner, const exit_report& report) {
  auto* offer = find(key);
  if (offer == nullptr || offer->runner.lock().get() != &runner || offer->copy.empty() || offer->copy != report.copy)
    return false;
  const auto plan = plan_of(key);
  const auto tunings = plan.events ? plan.events->tunings() : nullptr;
  const auto flags = supervision::with_tuning(
      plan.flags, tunings ? tunings->settings_for({.path = plan.path, .role = plan.role}) : supervision::tuning{});
  record(risk::command::end_program{.key = key,
                                    .copy = std::exchange(offer->copy, {}),
                                    .exit = report.exit,
                                    .was_asked = report.was_asked,
                                    .is_clean = report.was_asked || report.has_succeeded,
                                    .intensity = flags.intensity,
                                    .period_ms = flags.period.count()});
  offer->is_stopping = false;
  if (report.is_last)
    withdraw(key, runner);
  else if (offer->actor != nullptr)
    offer->actor->note_exit(report);
  return true;
}

program_offer* program_registry::find(const std::string& key) {
  const auto found = offers_.find(key);
  return found != offers_.end() ? &found->second : nullptr;
}

void program_registry::start_copy(const std::string& key) {
  auto& offer = offers_.at(key);
  offer.copy = random_hex_(copy_name_bytes);
  record_offer(key);
  notify(offer, "program_start");
}

void program_registry::stop_copy(const std::string& key, std::chrono::milliseconds grace,
                                 std::string_view why_recalled) {
  auto& offer = offers_.at(key);
  if (offer.copy.empty())
    return;
  offer.is_stopping = true;
  notify(offer, "program_stop", grace.count(), why_recalled);
}

void program_registry::record_offer(const std::string& key) {
  const auto& offer = offers_.at(key);
  record(risk::command::offer_program{key, offer.copy, offer.version});
}

/// An offer that the log has missed is repeated by its actor, and a missed exit shows in the end of its lease.
void program_registry::record(risk::command::any what) const {
  strategies_->change(std::move(what), record_patience, [](const session::order_outcome&) {});
}

} // namespace cafnode::gateway

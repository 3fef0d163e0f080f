#include "actors/risk/holder_fence.hpp"
#include "gateway/native/native_call.hpp"
#include "gateway/programs/program_registry.hpp"
#include "runtime/base/json_text.hpp"
#include "trading/strategy_service.hpp"

#include <fmt/format.h>

#include <array>

namespace cafnode::gateway {

// A strategy's saved value, and the runner that offers it as a program.

namespace {

using std::chrono::milliseconds;

constexpr base::token_bucket_config save_rate{10, 2}; // of one key at one node; saves share the log with orders
constexpr std::int64_t timeout_usual_ms = 5'000;
constexpr std::int64_t timeout_max_ms = 60'000;
constexpr std::size_t how_bytes_max = 240;

std::uint64_t lease_of(const native_call& call) {
  if (call.state->copy)
    return call.state->holder();
  const auto rules = call.context().rules();
  const auto* lease = rules->find_lease(call.key().name, call.state->session);
  return lease != nullptr ? lease->number : 0;
}

void save(native_call& call) {
  call.in.require({"value"});
  auto text = call.in.any_text("value", risk::saved_value::bytes_max).value_or("");
  const auto sequence = call.in.whole("sequence", 1, INT64_MAX).value_or(0);
  const milliseconds timeout{call.in.whole("timeout_ms", 1, timeout_max_ms).value_or(timeout_usual_ms)};
  if (!base::is_utf8(text))
    call.in.fail("value", "is not UTF-8");
  if (call.is_faulty())
    return;
  auto& context = call.context();
  const auto& key = call.key().name;
  const auto now = context.loop.now();
  if (!context.saves.try_emplace(key, save_rate, now).first->second.take(1, now))
    return call.refuse(refusal_reason::over_budget,
                       fmt::format("a key may save {} times a second, after a burst of {}: nothing was saved",
                                   save_rate.per_second, save_rate.pool));
  risk::saved_value saved{.text = std::make_shared<const std::string>(std::move(text)),
                          .lease = lease_of(call),
                          .sequence = static_cast<std::uint64_t>(sequence),
                          .at_ms = context.loop.unix_ms()};
  const auto answer = [respond = call.respond](const session::order_outcome& said) {
    if (said.is_done())
      return respond(std::string{"{}"});
    const auto reason =
        said.text == risk::lease_ended_text ? refusal_reason::lease_ended : refusal_reason::not_permitted;
    respond(base::failure{said.is_answered() ? native_refusal(reason, said.text + ": nothing was saved")
                                             : native_error(said)});
  };
  context.orders.change_rules(risk::command::save_value{key, std::move(saved)}, timeout, answer);
}

void load(native_call& call) {
  if (call.is_faulty())
    return;
  if (!call.context().inputs.strategies->is_current())
    return call.refuse(refusal_reason::not_master, "this node is not in touch with the cluster's log: go to another");
  const auto rules = call.context().rules();
  const auto* saved = risk::entry_of(rules->saved(), call.key().name);
  json_writer out;
  out.open_object()
      .field("value", saved != nullptr ? std::optional<std::string_view>{*saved->text} : std::nullopt)
      .field("saved_ms", saved != nullptr ? std::optional{saved->at_ms} : std::nullopt);
  call.respond(finished(out));
}

void offer(native_call& call) {
  call.in.require({"version"});
  auto version = call.in.text("version", text_kind::word).value_or("");
  auto running = call.in.text("copy", text_kind::word).value_or("");
  if (call.is_faulty())
    return;
  auto& context = call.context();
  const auto& key = call.key().name;
  if (!call.key().is_exclusive)
    return call.refuse(refusal_reason::bad_request,
                       fmt::format("the key {} is not exclusive, so each copy of its program would trade", key));
  if (!call.state->is_runner && !call.socket->is_standby())
    return call.refuse(refusal_reason::bad_request, "a runner holds no lease: log in with standby");
  if (!context.inputs.strategies->is_current())
    return call.refuse(refusal_reason::not_master, "this node is not in touch with the cluster's log");
  if (!risk::has_room_for_program(*context.rules(), key))
    return call.refuse(refusal_reason::not_permitted,
                       fmt::format("there are {} programs already", risk::rule_book::programs_max));
  if (!context.inputs.programs->offer(key, call.socket, std::move(version), std::move(running)))
    return call.refuse(refusal_reason::id_taken,
                       fmt::format("another runner offers the program {} at {}", key, context.inputs.node));
  call.state->is_runner = true;
  call.socket->set_standby(false);
  call.respond(std::string{"{}"});
}

void note_exit(native_call& call) {
  call.in.require({"copy", "how"});
  exit_report report{.copy = call.in.text("copy", text_kind::word).value_or(""),
                     .was_asked = call.in.flag("asked").value_or(false),
                     .has_succeeded = call.in.flag("success").value_or(false),
                     .is_last = call.in.flag("last").value_or(false)};
  report.exit.how = call.in.text("how", text_kind::path).value_or("");
  report.exit.output = std::make_shared<const std::string>(
      call.in.any_text("output", risk::program_exit::output_bytes_max).value_or(""));
  report.exit.at_ms = call.context().loop.unix_ms();
  if (report.exit.how.size() > how_bytes_max)
    call.in.fail("how", fmt::format("has more than {} bytes", how_bytes_max));
  if (call.is_faulty())
    return;
  if (!call.state->is_runner || !call.context().inputs.programs->note_exit(call.key().name, *call.socket, report))
    return call.refuse(refusal_reason::not_found, "this socket runs no such copy");
  call.respond(std::string{"{}"});
}

constexpr std::array methods_of_programs{
    native_method{"state.save", method_access::order, save, 20},
    native_method{"state.load", method_access::key, load, 100},
    native_method{"program.offer", method_access::key, offer, 2'000},
    native_method{"program.exited", method_access::key, note_exit, 100},
};

} // namespace

std::span<const native_method> program_methods() {
  return methods_of_programs;
}

} // namespace cafnode::gateway

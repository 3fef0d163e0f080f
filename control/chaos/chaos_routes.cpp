#include "control/api_call.hpp"
#include "control/chaos/chaos_json.hpp"
#include "control/generated/chaos.hpp"
#include "control/generated/queries.hpp"
#include "control/generated/requests.hpp"
#include "control/request_reader.hpp"

#include <fmt/format.h>

#include <limits>

namespace cafnode::control {

namespace {

/// The desk of a node that allows chaos; null: it does not, and the caller was told.
faults::fault_desk* desk_of(const api_call& call) {
  if (!call.views.chaos)
    call.fail(chaos_not_allowed());
  return call.views.chaos.get();
}

void answer_healed(const api_call& call, std::size_t count) {
  call.answer(api::to_json(api::chaos_heal_result{.healed = count}));
}

} // namespace

void get_chaos(api_call& call) {
  if (const auto* desk = desk_of(call))
    call.answer(chaos_json(desk->look(), call.views.clock->now()));
}

void post_chaos_fault(api_call& call) {
  auto* desk = desk_of(call);
  if (desk == nullptr)
    return;
  const auto wish = read_fault(call.request.body);
  if (!wish)
    return call.fail(wish.fault());
  const auto begun = desk->begin(wish.value());
  if (!begun)
    return call.fail(to_fault(begun.fault()));
  call.answer(begun_json(begun.value()));
}

void post_chaos_hold(api_call& call) {
  auto* desk = desk_of(call);
  if (desk == nullptr)
    return;
  api::chaos_hold_request fields{call.request.body};
  faults::fault_wish wish;
  wish.run = fields.run.text(text_kind::path);
  wish.lease = std::chrono::milliseconds{
      fields.lease_ms.count(static_cast<std::uint64_t>(wish.lease.count()), std::numeric_limits<std::int32_t>::max())};
  if (const auto fault = fields.finish())
    return call.fail(*fault);
  if (const auto held = desk->hold(wish); !held)
    return call.fail(to_fault(held.fault()));
  call.answer(api::to_json(api::chaos_hold_result{.held = true}));
}

void post_chaos_renew(api_call& call) {
  auto* desk = desk_of(call);
  if (desk == nullptr)
    return;
  api::chaos_renew_request fields{call.request.body};
  const auto run = fields.run.text(text_kind::path);
  if (const auto fault = fields.finish())
    return call.fail(*fault);
  if (!desk->renew(run))
    return call.fail({409, "lease_over", fmt::format("the run '{}' does not hold this node", run),
                      "its faults were healed: it was not heard of for longer than its lease_ms"});
  call.answer(api::to_json(api::chaos_renew_result{.renewed = true}));
}

void delete_chaos_faults(api_call& call) {
  auto* desk = desk_of(call);
  if (desk == nullptr)
    return;
  const auto run = read_text(call.request, api::delete_chaos_faults::run, text_kind::path);
  const auto id =
      read_count(call.request, api::delete_chaos_faults::id, 0, 1, std::numeric_limits<std::uint64_t>::max());
  if (!run || !id)
    return call.fail(run ? id.fault() : run.fault());
  if (id.value() == 0)
    return answer_healed(call, desk->heal_run(run.value()));
  if (!run.value().empty())
    return call.fail(bad_request("a fault is named by its id alone", "leave out run, or id"));
  if (!desk->heal(id.value()))
    return call.fail({404, "not_found", fmt::format("no fault {} is under way", id.value()), "cafctl chaos ls"});
  answer_healed(call, 1);
}

} // namespace cafnode::control

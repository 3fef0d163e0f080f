#include "control/chaos/chaos_json.hpp"

#include "control/generated/chaos.hpp"
#include "control/generated/requests.hpp"

#include <algorithm>

namespace cafnode::control {

namespace {

constexpr std::uint64_t span_ms_max = 86'400'000;

std::int64_t milliseconds_between(base::time_point from, base::time_point to) {
  return std::max<std::int64_t>(0, std::chrono::duration_cast<std::chrono::milliseconds>(to - from).count());
}

api::chaos_fault describe_fault(const faults::fault_view& fault, base::moment now) {
  const bool is_endless = fault.until == base::time_point::max();
  return {.id = fault.id,
          .run = fault.run,
          .type = fault.type,
          .target = fault.target,
          .targets = fault.targets,
          .state = faults::to_string(fault.state),
          .at = fault.began.wall,
          .left_ms = is_endless ? std::nullopt : std::optional{milliseconds_between(now.steady, fault.until)},
          .text = fault.text};
}

} // namespace

std::string chaos_json(const faults::desk_view& view, base::moment now) {
  std::optional<api::chaos_holder> holder;
  if (view.held_by && view.held_by->until > now.steady)
    holder =
        api::chaos_holder{.run = view.held_by->run, .left_ms = milliseconds_between(now.steady, view.held_by->until)};
  return api::to_json(
      api::chaos_state{.allowed = true, .held_by = holder, .faults = api::list_of(view.faults, describe_fault, now)});
}

std::string begun_json(const faults::fault_begun& begun) {
  return api::to_json(
      api::chaos_fault_result{.id = begun.id,
                              .targets = begun.targets,
                              .at = begun.at.wall,
                              .steady_ns = std::chrono::nanoseconds{begun.at.steady.time_since_epoch()}.count()});
}

api_fault chaos_not_allowed() {
  return {403, "chaos_not_allowed", "this node allows no faults",
          "start it with --allow-chaos, but never do that on a node with real orders"};
}

api_fault to_fault(const faults::refusal& refused) {
  using faults::refusal_code;
  switch (refused.code) {
  case refusal_code::unknown_fault:
  case refusal_code::bad_value:
    return bad_request(refused.text, "docs/reference/faults.md has the faults and their params");
  case refusal_code::no_target:
    return {404, "not_found", refused.text, "cafctl sup tree shows the paths"};
  case refusal_code::not_running:
    return {409, "unavailable", refused.text, "try again when its supervisor has started it"};
  case refusal_code::held:
    return {409, "held", refused.text, "wait for its end, or end it: cafctl chaos heal"};
  case refusal_code::too_many:
    return {409, "busy", refused.text, "heal some first: cafctl chaos heal"};
  case refusal_code::closed:
    return {503, "unavailable", refused.text, {}};
  case refusal_code::failed:
    break;
  }
  return {422, "refused", refused.text, {}};
}

base::result<faults::fault_wish, api_fault> read_fault(std::string_view body) {
  api::chaos_fault_request fields{body};
  faults::fault_wish wish;
  wish.run = fields.run.text(text_kind::path);
  wish.type = fields.type.text(text_kind::word);
  wish.target = fields.target.text_or_empty(text_kind::path);
  wish.params = fields.params.words();
  const auto read_ms = [](api::integer_field& field, std::chrono::milliseconds otherwise) {
    const auto count = field.count(static_cast<std::uint64_t>(otherwise.count()), span_ms_max);
    return std::chrono::milliseconds{static_cast<std::int64_t>(count)};
  };
  wish.lasts = read_ms(fields.for_ms, wish.lasts);
  wish.lease = read_ms(fields.lease_ms, wish.lease);
  if (auto fault = fields.finish())
    return base::failure{std::move(*fault)};
  return wish;
}

} // namespace cafnode::control

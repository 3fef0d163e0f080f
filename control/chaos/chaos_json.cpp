#include "control/chaos/chaos_json.hpp"

#include "control/body_fields.hpp"
#include "control/json_writer.hpp"

#include <algorithm>

namespace cafnode::control {

namespace {

constexpr std::uint64_t span_ms_max = 86'400'000;

std::int64_t milliseconds_between(base::time_point from, base::time_point to) {
  return std::max<std::int64_t>(0, std::chrono::duration_cast<std::chrono::milliseconds>(to - from).count());
}

void write_paths(json_writer& out, const std::vector<std::string>& paths) {
  out.key("targets").open_array();
  for (const auto& path : paths)
    out.value(path);
  out.close_array();
}

void write_fault(json_writer& out, const faults::fault_view& fault, base::moment now) {
  out.open_object().field("id", fault.id).field("run", fault.run).field("type", fault.type);
  out.field("target", fault.target);
  write_paths(out, fault.targets);
  out.field("state", faults::to_string(fault.state)).field("at", fault.began.wall);
  out.field("left_ms", fault.until == base::time_point::max()
                           ? std::nullopt
                           : std::optional{milliseconds_between(now.steady, fault.until)});
  out.field("text", fault.text).close_object();
}

} // namespace

std::string chaos_json(const faults::desk_view& view, base::moment now) {
  json_writer out;
  out.open_object().field("allowed", true).key("held_by");
  if (view.held_by && view.held_by->until > now.steady)
    out.open_object()
        .field("run", view.held_by->run)
        .field("left_ms", milliseconds_between(now.steady, view.held_by->until))
        .close_object();
  else
    out.null();
  out.key("faults").open_array();
  for (const auto& fault : view.faults)
    write_fault(out, fault, now);
  out.close_array().close_object();
  return std::move(out).take();
}

std::string begun_json(const faults::fault_begun& begun) {
  json_writer out;
  out.open_object().field("id", begun.id);
  write_paths(out, begun.targets);
  out.field("at", begun.at.wall);
  out.field("steady_ns", std::chrono::nanoseconds{begun.at.steady.time_since_epoch()}.count()).close_object();
  return std::move(out).take();
}

api_fault chaos_not_allowed() {
  return {403, "chaos_not_allowed", "this node allows no faults",
          "start it with --allow-chaos, and never one whose orders matter"};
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
  body_fields fields{body};
  faults::fault_wish wish;
  wish.run = fields.text("run", text_kind::path);
  wish.type = fields.text("type", text_kind::word);
  if (fields.may_have("target"))
    wish.target = fields.text("target", text_kind::path);
  wish.params = fields.words("params");
  const auto read_ms = [&fields](std::string_view name, std::chrono::milliseconds otherwise) {
    const auto count = fields.count(name, static_cast<std::uint64_t>(otherwise.count()), span_ms_max);
    return std::chrono::milliseconds{static_cast<std::int64_t>(count)};
  };
  wish.lasts = read_ms("for_ms", wish.lasts);
  wish.lease = read_ms("lease_ms", wish.lease);
  if (auto fault = fields.finish())
    return base::failure{std::move(*fault)};
  return wish;
}

} // namespace cafnode::control

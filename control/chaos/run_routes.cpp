#include "control/body_fields.hpp"
#include "control/chaos/chaos_json.hpp"
#include "control/dashboard/dashboard_routes.hpp"
#include "control/json_writer.hpp"
#include "control/request_reader.hpp"

#include <utility>

namespace cafnode::control {

namespace {

constexpr std::size_t id_digits = 12;
constexpr std::uint64_t number_max = 1'000'000'000'000;

base::result<run_report, api_fault> read_report(std::string_view body) {
  body_fields fields{body};
  run_report out;
  out.id = fields.text("id", text_kind::word);
  out.run = fields.text("run", text_kind::path);
  out.script = fields.text("script", text_kind::path);
  out.who = fields.text("who", text_kind::path);
  out.via = fields.text("via", text_kind::path);
  out.sequence = fields.count("sequence", 0, number_max);
  out.elapsed_ms = fields.count("elapsed_ms", 0, number_max);
  out.state = fields.word<const char*>("state", {{"running", "running"},
                                                 {"passed", "passed"},
                                                 {"failed", "failed"},
                                                 {"aborted", "aborted"},
                                                 {"not_started", "not_started"}});
  if (fields.may_have("why"))
    out.why = fields.text("why", text_kind::path);
  out.steps_total = fields.count("steps_total", 0, number_max);
  out.steps_done = fields.count("steps_done", 0, number_max);
  out.first_step = fields.count("first_step", 0, number_max);
  out.steps = fields.texts("steps", text_kind::path, run_report::steps_max);
  out.step_states = fields.texts("step_states", text_kind::word, run_report::steps_max);
  out.faults = fields.texts("faults", text_kind::path, run_report::faults_max);
  out.has_orders = fields.flag("has_orders");
  out.has_drained = fields.flag("has_drained");
  if (auto fault = fields.finish())
    return base::failure{std::move(*fault)};
  if (out.id.size() != id_digits || out.id.find_first_not_of("0123456789abcdef") != std::string::npos)
    return base::failure{bad_request("id is not 12 hex digits in lower case")};
  if (out.steps.size() != out.step_states.size())
    return base::failure{bad_request("step_states does not have one word for each of steps")};
  return out;
}

void write_run(json_writer& out, const known_run& run) {
  const auto& report = run.report;
  out.open_object().field("id", report.id).field("run", report.run).field("script", report.script);
  out.field("who", report.who).field("via", report.via).field("sequence", report.sequence);
  out.field("began", run.began).field("elapsed_ms", report.elapsed_ms);
  out.field("state", report.state).field("why", report.why);
  out.field("steps_total", report.steps_total).field("steps_done", report.steps_done).key("steps").open_array();
  for (std::size_t at = 0; at < report.steps.size(); ++at) {
    out.open_object().field("number", report.first_step + at + 1).field("text", report.steps[at]);
    out.field("state", report.step_states[at]).close_object();
  }
  out.close_array().key("faults").open_array();
  for (const auto& each : report.faults)
    out.value(each);
  out.close_array().close_object();
}

} // namespace

void get_chaos_runs(api_call& call) {
  const auto limit = read_count(call.request, "limit", run_registry::runs_max, 1, page_rows_max);
  if (!limit)
    return call.fail(limit.fault());
  const auto now = call.views.clock->now().steady;
  json_writer out;
  out.open_object().field("allowed", call.views.chaos != nullptr);
  out.field("steady_ns", std::chrono::nanoseconds{now.time_since_epoch()}.count()).key("runs").open_array();
  const auto& runs = call.dashboard->service->chaos_runs().runs();
  for (std::size_t at = 0; at < runs.size() && at < limit.value(); ++at)
    write_run(out, runs[at]);
  out.close_array().close_object();
  call.answer(std::move(out).take());
}

void post_chaos_run(api_call& call) {
  if (!call.views.chaos)
    return call.fail(chaos_not_allowed());
  auto report = read_report(call.request.body);
  if (!report)
    return call.fail(report.fault());
  call.dashboard->service->chaos_runs().accept(std::move(report).value(), call.views.clock->now());
  call.answer(R"({"recorded":true})");
}

} // namespace cafnode::control

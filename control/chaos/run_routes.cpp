#include "control/chaos/chaos_json.hpp"
#include "control/dashboard/dashboard_routes.hpp"
#include "control/generated/chaos.hpp"
#include "control/generated/queries.hpp"
#include "control/generated/requests.hpp"
#include "control/request_reader.hpp"

#include <utility>

namespace cafnode::control {

namespace {

constexpr std::size_t id_digits = 12;
constexpr std::uint64_t number_max = 1'000'000'000'000;

base::result<run_report, api_fault> read_report(std::string_view body) {
  api::chaos_run_request fields{body};
  run_report out;
  out.id = fields.id.text(text_kind::word);
  out.run = fields.run.text(text_kind::path);
  out.script = fields.script.text(text_kind::path);
  out.who = fields.who.text(text_kind::path);
  out.via = fields.via.text(text_kind::path);
  out.sequence = fields.sequence.count(0, number_max);
  out.elapsed_ms = fields.elapsed_ms.count(0, number_max);
  out.state = fields.state.word<const char*>({.running = "running",
                                              .passed = "passed",
                                              .failed = "failed",
                                              .aborted = "aborted",
                                              .not_started = "not_started"});
  out.why = fields.why.text_or_empty(text_kind::path);
  out.steps_total = fields.steps_total.count(0, number_max);
  out.steps_done = fields.steps_done.count(0, number_max);
  out.first_step = fields.first_step.count(0, number_max);
  out.steps = fields.steps.texts(text_kind::path, run_report::steps_max);
  out.step_states = fields.step_states.texts(text_kind::word, run_report::steps_max);
  out.faults = fields.faults.texts(text_kind::path, run_report::faults_max);
  out.has_orders = fields.has_orders.flag();
  out.has_drained = fields.has_drained.flag();
  if (auto fault = fields.finish())
    return base::failure{std::move(*fault)};
  if (out.id.size() != id_digits || out.id.find_first_not_of("0123456789abcdef") != std::string::npos)
    return base::failure{bad_request("id is not 12 hex digits in lower case")};
  if (out.steps.size() != out.step_states.size())
    return base::failure{bad_request("step_states does not have one word for each of steps")};
  return out;
}

api::chaos_run describe_run(const known_run& run) {
  const auto& report = run.report;
  api::list<api::chaos_run_step> steps;
  for (std::size_t at = 0; at < report.steps.size(); ++at)
    steps.add(api::chaos_run_step{
        .number = report.first_step + at + 1, .text = report.steps[at], .state = report.step_states[at]});
  return {.id = report.id,
          .run = report.run,
          .script = report.script,
          .who = report.who,
          .via = report.via,
          .began = run.began,
          .state = report.state,
          .sequence = report.sequence,
          .elapsed_ms = report.elapsed_ms,
          .why = report.why,
          .steps_total = report.steps_total,
          .steps_done = report.steps_done,
          .faults = report.faults,
          .steps = steps};
}

} // namespace

void get_chaos_runs(api_call& call) {
  const auto limit = read_count(call.request, api::get_chaos_runs::limit, run_registry::runs_max, 1, page_rows_max);
  if (!limit)
    return call.fail(limit.fault());
  const auto now = call.views.clock->now().steady;
  const auto& runs = call.dashboard->service->chaos_runs().runs();
  api::list<api::chaos_run> rows;
  for (std::size_t at = 0; at < runs.size() && at < limit.value(); ++at)
    rows.add(describe_run(runs[at]));
  call.answer(api::to_json(api::chaos_run_list{.allowed = call.views.chaos != nullptr,
                                               .steady_ns = std::chrono::nanoseconds{now.time_since_epoch()}.count(),
                                               .runs = std::move(rows)}));
}

void post_chaos_run(api_call& call) {
  if (!call.views.chaos)
    return call.fail(chaos_not_allowed());
  auto report = read_report(call.request.body);
  if (!report)
    return call.fail(report.fault());
  call.dashboard->service->chaos_runs().accept(std::move(report).value(), call.views.clock->now());
  call.answer(api::to_json(api::chaos_run_result{.recorded = true}));
}

} // namespace cafnode::control

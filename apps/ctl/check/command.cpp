#include "apps/ctl/check/command.hpp"

#include "actors/session/recording/recording_file.hpp"
#include "apps/ctl/check/procedure.hpp"
#include "apps/ctl/check/target.hpp"
#include "apps/ctl/output.hpp"
#include "apps/ctl/setup/examined_host.hpp"
#include "apps/ctl/show.hpp"
#include "conf/proxy_variables.hpp"
#include "conf/venue_profile.hpp"
#include "runtime/base/standard_output.hpp"
#include "runtime/net/proxy_options.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <csignal>

namespace cafnode::ctl {

namespace {

using exchange_check::check_report;
using exchange_check::tracked_order;

class tool_clock final : public base::clock_source {
public:
  [[nodiscard]] base::moment now() const override { return {base::clock::now(), setup::wall_clock_now()}; }
};

volatile std::sig_atomic_t interruptions = 0;

/// Only a second Ctrl-C gives up the clean-up: a terminal that closes sends two signals by itself.
void count_interruption(int signal) {
  if (interruptions == 0 || signal == SIGINT)
    interruptions = interruptions + 1;
}

void catch_interruptions() {
  for (const int signal : {SIGINT, SIGTERM, SIGHUP})
    std::signal(signal, count_interruption);
  std::signal(SIGPIPE, SIG_IGN); // whoever reads may go while an order rests
}

/// Null without a path.
base::result<std::shared_ptr<session::recording::recording_file>, std::string> open_recording(const std::string& path) {
  if (path.empty())
    return std::shared_ptr<session::recording::recording_file>{};
  return session::recording::recording_file::open(path);
}

std::ptrdiff_t count_findings(const check_report& report, exchange_check::verdict wanted) {
  return std::ranges::count_if(report.findings, [wanted](const auto& each) { return each.outcome.verdict == wanted; });
}

/// Empty where the findings name the cause themselves.
std::vector<std::string> advice_of(const check_report& report, const conf::exchange_config& exchange) {
  const auto& failure = report.login_failure;
  if (!failure || interruptions != 0 || exchange_check::blames_position_mode(failure->text) ||
      failure->why == venues::give_up::banned || failure->why == venues::give_up::over_rate)
    return {};
  return exchange_check::login_advice(exchange, failure->why == venues::give_up::refused);
}

boost::json::object proposals_of(const check_report& report) {
  boost::json::object all;
  for (const auto& each : report.findings)
    for (const auto& [key, proposed] : each.outcome.proposals)
      all[key] = proposed;
  return all;
}

std::string report_text(const check_report& report, const conf::exchange_config& exchange, const look& how) {
  using enum exchange_check::verdict;
  std::string text;
  for (const auto& [name, outcome] : report.findings) {
    if (report.login_failure && outcome.verdict == not_checked)
      continue;
    const auto word = outcome.verdict == not_checked ? "not checked" : to_string(outcome.verdict);
    const auto color = outcome.verdict == held ? tint::good : outcome.verdict == failed ? tint::bad : tint::dim;
    text += fmt::format("{}  {:20}  {}\n", tinted(fmt::format("{:11}", word), color, how), name,
                        printable(outcome.message));
  }
  const auto proposals = proposals_of(report);
  text += proposals.empty() ? "" : fmt::format("\nSettings of {} that fit these results:\n", exchange.name);
  for (const auto& each : proposals)
    text += fmt::format("  set {} to {}\n", std::string_view{each.key()}, each.value().as_string().c_str());
  const auto advice = advice_of(report, exchange);
  text += advice.empty() ? "" : "\nWhat to look at:\n";
  for (const auto& each : advice)
    text += fmt::format("  - {}\n", printable(each));
  if (!report.login_failure && count_findings(report, failed) != 0)
    text += "\nA node relies on what has failed here. To report it, run the check with --record FILE.jsonl.\n";
  return text + fmt::format("\n{} held, {} failed, {} not checked{}\n", count_findings(report, held),
                            count_findings(report, failed), count_findings(report, not_checked),
                            report.login_failure ? " without a login" : "");
}

std::string report_json(const check_report& report, const exchange_check::check_settings& settings, bool is_ok) {
  boost::json::array findings;
  for (const auto& [name, outcome] : report.findings)
    findings.push_back(boost::json::object{
        {"check", name}, {"result", to_string(outcome.verdict)}, {"message", printable(outcome.message)}});
  boost::json::array left;
  for (const auto& each : report.orders)
    if (!each.is_over)
      left.push_back(boost::json::object{
          {"label", each.label},
          {"order_id", each.order_id.empty() ? boost::json::value() : boost::json::value(printable(each.order_id))}});
  const auto advice = advice_of(report, settings.exchange);
  return json_line(boost::json::object{{"ok", is_ok},
                                       {"exchange", settings.exchange.name},
                                       {"instrument", printable(settings.instrument)},
                                       {"findings", std::move(findings)},
                                       {"proposed_settings", proposals_of(report)},
                                       {"orders_left", std::move(left)},
                                       {"advice", boost::json::array(advice.begin(), advice.end())}});
}

/// On standard error, in either form of output.
void warn_of_orders(const check_report& report, const std::string& instrument) {
  if (report.may_leave_position)
    base::write_error(printable(fmt::format("A POSITION MAY BE LEFT in {}. Close it at the exchange.", instrument)) +
                      "\n");
  for (const auto& each : report.orders) {
    if (!each.is_over)
      base::write_error(printable(fmt::format("AN ORDER {} LEFT OPEN in {}: label {}{}. Cancel it at the exchange.",
                                              each.order_id.empty() ? "MAY BE" : "IS", instrument, each.label,
                                              each.order_id.empty() ? "" : ", id " + each.order_id)) +
                        "\n");
    if (!each.latest.filled.is_zero() && (report.trade_label.empty() || !each.label.starts_with(report.trade_label)))
      base::write_error(printable(fmt::format("AN ORDER HAS TRADED: {} of {} were bought under the label {}.",
                                              each.latest.filled.to_string(), instrument, each.label)) +
                        "\n");
  }
}

exit_code code_of(const check_report& report) {
  if (report.may_leave_position || !std::ranges::all_of(report.orders, &tracked_order::is_over))
    return exit_code::order_left;
  if (interruptions != 0)
    return exit_code::interrupted;
  if (const auto& failure = report.login_failure)
    return failure->why == venues::give_up::refused || failure->why == venues::give_up::banned ? exit_code::not_allowed
                                                                                               : exit_code::unreachable;
  return count_findings(report, exchange_check::verdict::failed) == 0 ? exit_code::ok : exit_code::failed;
}

} // namespace

exit_code check_exchange(const options& chosen, const exchange_check_request& request) {
  return check_exchange(chosen, request, [](const check_outcome& outcome) { put(outcome.report); });
}

exit_code check_exchange(const options& chosen, const exchange_check_request& request,
                         const std::function<void(const check_outcome&)>& write) {
  const auto found = exchange_check::find_target(request, chosen.timeout);
  if (!found)
    return fail(chosen, found.fault());
  const auto& [exchange, login, proxy] = found.value();
  const auto& venue = conf::profile_of(exchange.venue);
  const auto instrument =
      request.instrument.empty() ? std::string{venue.usual_instrument(exchange)} : request.instrument;
  if (instrument.empty())
    return fail(chosen, ctl_fault{exit_code::usage, "usage", "this market has no instrument that is always there",
                                  "name one with --instrument"});
  const auto recorded_in = request.record.empty() && request.trades ? exchange.name + "-trade.jsonl" : request.record;
  const auto opened = open_recording(recorded_in);
  if (!opened)
    return fail(chosen, ctl_fault{exit_code::usage, "usage", opened.fault(), {}});
  const auto& recording = opened.value();
  const auto tell = [&chosen](const std::string& line) {
    if (!chosen.as_json)
      base::write_error(printable(line) + "\n");
  };
  catch_interruptions();
  tell(fmt::format("checking {} at {}:{}{}", exchange.name, exchange.url.host, exchange.url.port,
                   proxy ? " through " + proxy->name : ""));
  if (const auto unused = conf::unused_proxy_variables({}); !proxy && !unused.empty())
    tell(fmt::format("warning: {}: {}", unused, conf::proxy_variables_advice));
  if (recording)
    tell("recording its frames in " + recorded_in + ", without secrets");
  const tool_clock clock;
  const exchange_check::check_settings settings{
      exchange,
      clock,
      login,
      proxy,
      instrument,
      chosen.timeout,
      [] { return int{interruptions}; },
      [&tell](std::string_view label) { tell(fmt::format("placing the order {}", label)); },
      recording,
      [&tell, last = std::string{}](const std::string& text) mutable {
        if (std::exchange(last, text) != text) // each login repeats it
          tell("warning: " + text);
      },
      request.trades};
  const auto report = exchange_check::run_check(settings);
  if (recording && recording->has_ended())
    base::write_error("the recording has ended early: it is full, or the disk is\n");
  const auto code = code_of(report);
  try {
    write({code,
           chosen.as_json ? report_json(report, settings, code == exit_code::ok)
                          : report_text(report, exchange, chosen.how),
           instrument, report.order.amount.to_string(), report.order.price.to_string()});
  } catch (const output_failed&) {
    if (code != exit_code::order_left)
      throw;
  }
  warn_of_orders(report, instrument);
  return code;
}

} // namespace cafnode::ctl

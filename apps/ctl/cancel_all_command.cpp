#include "apps/ctl/order_commands.hpp"
#include "apps/ctl/output.hpp"
#include "apps/ctl/show.hpp"
#include "apps/ctl/views.hpp"
#include "control/generated/received.hpp"
#include "runtime/base/standard_output.hpp"

#include <fmt/format.h>

#include <algorithm>

// `cafctl order cancel --all`: one request that cancels, then requests that only wait.
namespace cafnode::ctl {

namespace {

using cancel_clock = std::chrono::steady_clock;

/// For so long one request waits, so that progress can be shown.
constexpr std::chrono::milliseconds round_max{2'000};

std::string cancel_query(const cancel_filter& filter) {
  std::string query;
  for (const auto& [name, word] :
       {std::pair{"pool", &filter.pool}, std::pair{"connection", &filter.connection},
        std::pair{"instrument", &filter.instrument}, std::pair{"side", &filter.side}, std::pair{"key", &filter.key}})
    if (!word->empty())
      query += fmt::format("&{}={}", name, percent_encoded(*word));
  return filter.with_protective ? query + "&protective=true" : query;
}

std::string counted_orders(std::int64_t count) {
  return fmt::format("{} order{}", count, count == 1 ? "" : "s");
}

std::string cancel_summary(received<api::cancel_all_report> report, const cancel_filter& filter) {
  const auto matched = report.matched().get();
  const auto left = report.left().get();
  if (matched == 0 && report.protective_left().get() > 0)
    return "nothing was cancelled\n";
  if (matched == 0)
    return fmt::format("no live order {}: nothing was cancelled\n",
                       cancel_query(filter).empty() || !report.complete().get() ? "was found" : "matches");
  if (left == 0)
    return fmt::format("{} cancelled, or filled meanwhile; {}\n", counted_orders(matched),
                       report.durable().get() ? "none is left" : "that is not final yet");
  std::string out = fmt::format("{} of {} may still live:\n", left, counted_orders(matched));
  const auto named = report.left_orders();
  for (const auto each : named)
    out += fmt::format("  {} on {}\n", each.id(), each.connection());
  if (const auto more = left - std::ssize(named); more > 0)
    out += fmt::format("  and {} more\n", more);
  return out;
}

exit_code tell_cancelled(const options& chosen, received<api::cancel_all_report> report, const cancel_filter& filter) {
  put(chosen.as_json ? json_line(report.json()) : cancel_summary(report, filter));
  if (const auto stops = report.protective_left().get(); stops > 0 && !chosen.as_json)
    put(fmt::format("{} protective {}; --protective cancels such stops too\n", stops,
                    stops == 1 ? "stop stays" : "stops stay"));
  if (report.complete().get())
    return exit_code::ok;
  if (chosen.as_json)
    return exit_code::timed_out;
  for (const auto each : report.warnings())
    base::write_error(fmt::format("cafctl: {}\n", each.message()));
  if (!report.durable().get())
    base::write_error(
        "cafctl: not every cancel is known to be written down: run this command again\n"
        "        a pool that has lost a node first searches the exchange: `cafctl pool show` says `sweeping`\n");
  else if (report.left().get() > 0)
    base::write_error("cafctl: their cancels hold, and are sent as soon as they can be; `cafctl order ls` shows them, "
                      "with --node NAME those of another node's own connections\n");
  return exit_code::timed_out;
}

} // namespace

exit_code cancel_all_orders(const options& chosen, const cancel_filter& filter) {
  const auto round = std::min(round_max, chosen.timeout);
  const client node{chosen.where, round};
  const auto query = cancel_query(filter);
  std::int64_t matched = 0;
  std::int64_t fewest = INT64_MAX;
  auto got_on = cancel_clock::now();
  for (bool is_durable = false;;) {
    response<api::cancel_all_report> said =
        is_durable ? node.get(fmt::format("/api/v1/cancels?timeout_ms={}{}",
                                          std::max<std::int64_t>(1, round.count() * 9 / 10), query))
                   : node.change("DELETE", "/api/v1/orders?all=true" + query);
    if (!said || !said.value().is_object())
      return said ? exit_code::failed : fail(chosen, said.fault());
    const auto report = said.body();
    const auto left = report.left().get();
    matched = std::max(matched, report.matched().get());
    said.value().set("matched", value::of_integer(matched));
    is_durable = report.durable().get();
    const bool has_progress = left < std::exchange(fewest, std::min(fewest, left));
    if (has_progress)
      got_on = cancel_clock::now();
    const bool is_over = left == 0 && (is_durable || !report.warnings().empty());
    if (is_over || cancel_clock::now() - got_on >= chosen.timeout)
      return tell_cancelled(chosen, report, filter);
    if (!chosen.as_json && has_progress)
      base::write_error(fmt::format("{} of {} left\n", left, counted_orders(matched)));
  }
}

} // namespace cafnode::ctl

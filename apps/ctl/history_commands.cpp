#include "apps/ctl/history_commands.hpp"

#include "apps/ctl/history_views.hpp"
#include "apps/ctl/order_views.hpp"
#include "apps/ctl/output.hpp"
#include "apps/ctl/show.hpp"
#include "control/generated/received.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <set>

namespace cafnode::ctl {

namespace {

ctl_fault unreadable_time(std::string_view flag, const std::string& text) {
  return {exit_code::usage, "usage", fmt::format("{}: '{}' is no day or time", flag, printable(text)),
          "write today, yesterday, 2027-01-04 or 2027-01-04T09:30, which are in UTC, or add an offset such as +09:00"};
}

/// Empty: the list has all that is kept.
std::string start_of(const std::string& kind, const history_request& request) {
  return request.from.empty() && request.to.empty() && kind != "days" ? "today" : request.from;
}

base::result<std::string, ctl_fault> history_target(const std::string& kind, const history_request& request) {
  const auto now_ms = std::chrono::system_clock::now().time_since_epoch() / std::chrono::milliseconds{1};
  const auto from = parse_day_or_moment(start_of(kind, request), now_ms);
  const auto to = parse_day_or_moment(request.to, now_ms);
  if (!from && !request.from.empty())
    return base::failure{unreadable_time("--from", request.from)};
  if (!to && !request.to.empty())
    return base::failure{unreadable_time("--to", request.to)};
  if (from && to && to->end_ms <= from->start_ms)
    return base::failure{ctl_fault{exit_code::usage, "usage", "--to is not after --from", {}}};
  // The node ignores a parameter that is empty.
  return fmt::format("/api/v1/history/{}?from_ms={}&to_ms={}&key={}&pool={}&instrument={}", kind,
                     from ? from->start_ms : 0, to ? std::to_string(to->end_ms) : "", percent_encoded(request.key),
                     percent_encoded(request.pool), percent_encoded(request.instrument));
}

std::string history_page_text(const options& chosen, const std::string& kind, bool as_csv,
                              std::span<const value> rows) {
  if (!as_csv && !chosen.as_json)
    return rows.empty() ? "" : history_table(kind, rows, chosen.how);
  std::string lines;
  for (const auto& row : rows)
    lines += as_csv ? history_csv_line(kind, row) : json_line(row);
  return lines;
}

/// Names the filters, since the history cannot tell a misspelt name from one that has not traded.
std::string no_rows_text(const std::string& kind, const history_request& request) {
  auto text = "no " + kind + (request.from.empty() && request.to.empty() && kind != "days" ? " today" : "");
  for (const auto& [filter, name] :
       {std::pair{"key", &request.key}, {"pool", &request.pool}, {"instrument", &request.instrument}})
    text += name->empty() ? "" : fmt::format(", of the {} {}", filter, *name);
  if (kind == "days" && !request.key.empty() && !request.pool.empty() && request.instrument.empty())
    text += ": a key's sum is of all its pools, so leave --pool out";
  return text + '\n';
}

/// A new node cannot know of trades before its time, so a list that reaches back there says where it begins.
std::string beginning_text(const std::string& start, std::int64_t begins_ms) {
  const auto now_ms = std::chrono::system_clock::now().time_since_epoch() / std::chrono::milliseconds{1};
  const auto from = parse_day_or_moment(start, now_ms);
  if (!from || begins_ms <= from->start_ms)
    return {};
  return fmt::format("the history begins at {}, when its first connection was set up\n", utc_text(begins_ms));
}

} // namespace

exit_code list_history(const options& chosen, const std::string& kind, const history_request& request) {
  const auto target = history_target(kind, request);
  if (!target)
    return fail(chosen, target.fault());
  const client node{chosen.where, chosen.timeout};
  std::set<std::string> gaps; // of all pages: a gap may be filled behind the page that is read
  bool has_rows = false;
  std::int64_t begins_ms = 0;
  for (std::string after; after != "-";) {
    // The pages of all kinds have the same `gaps` and `next`.
    const response<api::history_fill_page> page = node.get(target.value() + "&after=" + percent_encoded(after));
    if (!page)
      return fail(chosen, page.fault());
    if (request.as_csv && after.empty())
      put(history_csv_head(kind));
    const auto rows = page.value()[kind].list();
    put(history_page_text(chosen, kind, request.as_csv, rows));
    has_rows = has_rows || !rows.empty();
    for (const auto gap : page.body().gaps()) {
      const auto reason = text_of(gap.reason());
      // Who names no start wants all that is kept. A pending gap grows with each page, so it is told once.
      if (reason == "expired" ? !start_of(kind, request).empty() : reason != "pending" || after.empty())
        gaps.insert(history_gap_text(kind, gap));
    }
    begins_ms = page.body().begins_ms().get();
    after = text_of(page.body().next());
  }
  if (!request.as_csv && !chosen.as_json)
    put((has_rows ? "" : no_rows_text(kind, request)) +
        (gaps.empty() ? beginning_text(start_of(kind, request), begins_ms) : ""));
  if (gaps.empty())
    return exit_code::ok;
  return fail(chosen, {exit_code::failed, "history_gap", fmt::format("the list has a gap: {}", fmt::join(gaps, "; ")),
                       "in a cluster, try another node with --node"});
}

} // namespace cafnode::ctl

#include "chaos/report/recovery_table.hpp"

#include "chaos/report/html_parts.hpp"
#include "chaos/report/markup.hpp"
#include "chaos/report/record_words.hpp"
#include "chaos/report/run_tree.hpp"
#include "runtime/terminal/table.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace cafnode::chaos {

namespace {

constexpr std::string_view recovery_legend =
    "BACK: until the actor runs again. STEADY: until all connections are live, too.\n"
    "HARMED: the run's own orders that were refused, in doubt, placed again or cancelled. They use the control API.\n"
    "A root is left out, since its node would stop. kill_node tests that.";

struct recovery_line {
  std::size_t depth = 0;
  finding result = finding::skipped;
  std::string name, node, back, steady, harmed, detail;
};

bool has_frozen(const run_record& run) {
  return std::ranges::any_of(run.steps, [](const auto& step) { return step.does.starts_with("freeze_actor"); });
}

std::string harm_text(const order_tally& orders) {
  std::string text;
  for (const auto& [count, words] : {std::pair{orders.cancelled, "cancelled"},
                                     {orders.placed_again, "placed again"},
                                     {orders.in_doubt, "in doubt"},
                                     {orders.refused, "refused"}})
    if (count > 0)
      text += fmt::format("{}{} {}", text.empty() ? "" : ", ", count, words);
  return text;
}

std::vector<recovery_line> recovery_lines(const run_record& run) {
  std::vector<recovery_line> lines;
  std::vector<std::string> above; // the listed supervisors of a row, each with a slash at its end
  for (const auto& row : run.recoveries) {
    while (!above.empty() && !row.kind.starts_with(above.back()))
      above.pop_back();
    auto& line = lines.emplace_back();
    line.depth = above.size();
    line.result = row.result;
    const auto& path = row.actor.empty() ? row.kind : row.actor;
    line.name = above.empty() ? row.kind : path.substr(path.rfind('/') + 1);
    above.push_back(row.kind + "/");
    if (const auto colon = row.actor.find(":/"); colon != std::string::npos)
      line.node = row.actor.substr(0, colon);
    else if (!row.actor.empty() && !run.nodes.empty())
      line.node = run.nodes.front();
    line.back = row.restarted_us ? took_text(*row.restarted_us) : "";
    line.steady = row.recovered_us ? took_text(*row.recovered_us) : "";
    const auto& [exposed, refused, in_doubt, placed_again, cancelled] = row.orders;
    if (row.from_us >= 0)
      line.harmed = exposed == 0 ? "not measured"
                                 : fmt::format("{} of {}", refused + in_doubt + placed_again + cancelled, exposed);
    line.detail = row.note.empty() ? harm_text(row.orders) : row.note;
    const bool serves_strategies =
        row.kind.find("services/gateway") != std::string::npos || row.kind.ends_with("/lease_monitor");
    if (serves_strategies && row.from_us >= 0 && harm_text(row.orders).empty())
      line.harmed = "not measured"; // no order of the run passes there
    if (row.kind.find('/') == std::string::npos)
      line.detail = has_frozen(run) ? "a root: not frozen" : "a root: not killed";
  }
  return lines;
}

} // namespace

std::string recovery_table(const run_record& run, const terminal::look& how) {
  using terminal::align;
  using terminal::printable;
  using terminal::tint;
  const auto lines = recovery_lines(run);
  if (lines.empty())
    return {};
  std::vector<std::size_t> depths(lines.size());
  std::ranges::transform(lines, depths.begin(), &recovery_line::depth);
  const auto branches = terminal::branches(depths, how);
  terminal::table table{{{""},
                         {"ACTOR"},
                         {has_frozen(run) ? "FROZEN ON" : "KILLED ON", align::left, 1},
                         {"BACK", align::right},
                         {"STEADY", align::right},
                         {"HARMED", align::right},
                         {"HOW", align::left, terminal::essential, 18}}};
  for (std::size_t place = 0; place < lines.size(); ++place) {
    const auto& line = lines[place];
    const bool has_passed = line.result == finding::passed;
    const auto otherwise = line.result == finding::skipped ? tint::dim : tint::bad;
    table.add({{mark_of(line.result, how), has_passed ? tint::good : otherwise},
               {branches[place] + printable(line.name)},
               {printable(line.node), tint::dim},
               {line.back},
               {line.steady, tint::bold},
               {line.harmed},
               {printable(line.detail), has_passed ? tint::warn : otherwise}});
  }
  return table.text(how) + "\n" + terminal::tinted(std::string{recovery_legend}, tint::dim, how) + "\n\n";
}

std::string html_recoveries(const run_record& run) {
  if (run.recoveries.empty())
    return {};
  auto out =
      fmt::format(R"(<h2>Recoveries</h2><div class="card scroll"><table><tr><th></th><th>actor</th><th>{} on</th>)"
                  R"(<th class="num">back</th><th class="num">steady</th><th class="num">harmed</th><th>how</th></tr>)",
                  has_frozen(run) ? "frozen" : "killed");
  for (const auto& line : recovery_lines(run))
    out += fmt::format(R"(<tr><td class="tight">{}</td><td style="padding-left:{}em">{}</td><td>{}</td>)"
                       R"(<td class="num">{}</td><td class="num">{}</td><td class="num">{}</td><td>{}</td></tr>)",
                       html_mark(line.result), line.depth + 1, markup(line.name), markup(line.node), line.back,
                       line.steady, line.harmed, markup(line.detail));
  return out + fmt::format("</table></div>\n<p class=\"dim\">{}</p>\n", recovery_legend);
}

} // namespace cafnode::chaos

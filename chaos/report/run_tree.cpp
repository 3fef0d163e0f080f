#include "chaos/report/run_tree.hpp"

#include "chaos/report/record_words.hpp"
#include "chaos/report/recovery_table.hpp"
#include "chaos/report/run_story.hpp"
#include "runtime/terminal/table.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <iterator>

namespace cafnode::chaos {

namespace {

using terminal::look;
using terminal::printable;
using terminal::tint;

tint tint_of(finding result) {
  constexpr std::array tints{tint::dim, tint::good, tint::bad, tint::dim, tint::bad};
  return tints[static_cast<std::size_t>(result)];
}

/// The worst of what a chapter demanded; waiting as long as anything is open.
finding result_of(const chapter& part) {
  const auto has = [&part](finding wanted) {
    return std::ranges::any_of(part.checks, [wanted](const recorded_check* each) { return each->result == wanted; });
  };
  for (const finding worst : {finding::broken, finding::failed, finding::waiting, finding::skipped})
    if (has(worst))
      return worst;
  return part.to_us < 0 && part.checks.empty() ? finding::waiting : finding::passed;
}

/// A line of the tree: a chapter, or a check below it.
struct node {
  const chapter* part = nullptr;
  const recorded_check* check = nullptr;
};

std::vector<node> nodes_of(const std::vector<chapter>& chapters, bool folds) {
  std::vector<node> nodes;
  for (const auto& part : chapters) {
    nodes.push_back({&part, nullptr});
    const finding result = result_of(part);
    const bool is_quiet = result == finding::passed || (result == finding::waiting && part.from_us < 0);
    if (!folds || !is_quiet)
      for (const auto* check : part.checks)
        nodes.push_back({&part, check});
  }
  return nodes;
}

/// How many of the first lines are left out, so that `room` lines show what is under way or was last.
std::size_t hidden(const std::vector<node>& nodes, std::size_t room) {
  if (nodes.size() <= room)
    return 0;
  const auto next = std::ranges::find_if(nodes, [](const node& each) {
    return each.check == nullptr && each.part->from_us < 0 && result_of(*each.part) == finding::waiting;
  });
  const auto reached = static_cast<std::size_t>(next - nodes.begin());
  return std::min(nodes.size() - room, reached > room ? reached - room : 0);
}

void add_line(terminal::table& lines, const node& one, const std::string& branch, const look& how) {
  const finding result = one.check == nullptr ? result_of(*one.part) : one.check->result;
  std::string took;
  if (one.check != nullptr && one.check->result != finding::waiting && one.check->result != finding::skipped)
    took = took_text(one.check->at_us - one.check->from_us);
  else if (one.check == nullptr && one.part->from_us >= 0 && one.part->to_us >= 0)
    took = took_text(one.part->to_us - one.part->from_us);
  const std::string& name = one.check == nullptr ? one.part->title : one.check->id;
  std::string text = one.check == nullptr ? one.part->does : one.check->wants;
  if (one.check != nullptr && !one.check->found.empty())
    text += "; " + one.check->found;
  lines.add({{mark_of(result, how), tint_of(result)},
             {branch + printable(name), one.check == nullptr ? tint::bold : tint::none},
             {took},
             {printable(text), one.check == nullptr ? tint::none : tint::dim}});
}

std::string headline(const run_record& run, const look& how) {
  const auto under_way = std::ranges::count_if(run.faults, [](const auto& each) { return each.to_us < 0; });
  const check_counts sum = count(run.checks);
  std::string text = fmt::format("{}  {}, seed {}, {}", terminal::tinted(printable(run.name), tint::bold, how),
                                 printable(run.world), run.seed, took_text(run.took_us));
  if (under_way > 0)
    text += fmt::format(", {} under way", counted(static_cast<std::size_t>(under_way), "fault"));
  if (sum.failed + sum.broken > 0)
    text += ", " + terminal::tinted(fmt::format("{} failed", sum.failed + sum.broken), tint::bad, how);
  return text + "\n";
}

} // namespace

std::string mark_of(finding result, const look& how) {
  constexpr std::array<std::string_view, 5> signs{"…", "✓", "✗", "–", "!"}, letters{".", "+", "x", "-", "!"};
  return std::string{(how.unicode ? signs : letters)[static_cast<std::size_t>(result)]};
}

std::string run_tree(const run_record& run, const look& how, std::size_t rows) {
  constexpr std::size_t around = 5; // the headline, the titles, what is left out above and below, and the cursor
  const auto chapters = chapters_of(run);
  auto nodes = nodes_of(chapters, rows > 0);
  const std::size_t room = rows == 0 ? nodes.size() : std::max(rows, around + 1) - around;
  const std::size_t before = hidden(nodes, room);
  nodes.erase(nodes.begin(), std::next(nodes.begin(), static_cast<std::ptrdiff_t>(before)));
  const std::size_t behind = nodes.size() - std::min(nodes.size(), room);
  nodes.resize(nodes.size() - behind);

  std::vector<std::size_t> depths;
  for (const node& each : nodes)
    depths.push_back(each.check == nullptr ? 0 : 1);
  const auto drawn = terminal::branches(depths, how);
  using terminal::align;
  using terminal::essential;
  terminal::table lines{{{""}, {"STEP"}, {"TOOK", align::right}, {"WHAT", align::left, essential, 16}}};
  for (std::size_t place = 0; place < nodes.size(); ++place)
    add_line(lines, nodes[place], drawn[place], how);
  const auto left_out = [&how](std::size_t count, std::string_view where) {
    return count == 0 ? "" : terminal::tinted(fmt::format("({} lines {})\n", count, where), tint::dim, how);
  };
  return headline(run, how) + left_out(before, "before") + lines.text(how) + left_out(behind, "to come");
}

std::string run_verdict_text(const run_record& run, const look& how) {
  constexpr std::size_t most = 20;
  std::string out = recovery_table(run, how);
  std::size_t count = 0;
  for (const auto& check : run.checks) {
    if ((check.result != finding::failed && check.result != finding::broken) || ++count > most)
      continue;
    out += terminal::tinted(mark_of(check.result, how) + " " + printable(full_name(check)), tint::bad, how) + "\n";
    out += terminal::wrapped("  wanted: " + printable(check.wants), 10, how) + "\n";
    out += terminal::wrapped("  found:  " + printable(found_text(check)), 10, how) + "\n";
    for (const auto& line : check.story)
      out += terminal::wrapped("    " + printable(line), 6, how) + "\n";
  }
  if (count > most)
    out += fmt::format("and {} more that did not hold\n", count - most);
  const tint with = run.verdict == run_verdict::passed ? tint::good : tint::bad;
  out += terminal::tinted(terminal::wrapped(printable(verdict_text(run)), 0, how), with, how) + "\n";
  return out + (run.replay.empty() ? "" : "run it again: " + printable(run.replay) + "\n");
}

} // namespace cafnode::chaos

#include "chaos/judge/rules.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>

namespace cafnode::chaos {

namespace {

// A line that carries nothing is given up after 6 s, a dial after 3 s, and the next one comes within 5 s, at both ends.
constexpr std::int64_t agreed_within_us = 20 * log_second;
constexpr std::int64_t found_within_us = 12 * log_second;

/// Since anything was done to a node, or to what is between them.
std::int64_t undisturbed_for(const testimony& told, std::int64_t at_us) {
  std::int64_t latest = 0;
  for (const auto& one : told.troubles)
    if (one.from_us <= at_us && !one.type.starts_with("exchange_"))
      latest = std::max(latest, one.to_us < 0 ? at_us : one.to_us);
  return at_us - latest;
}

/// Calls `visit` for every two nodes that run: with how the first shows the second, or null, and how that shows itself.
template<class Visit>
void each_pair(const shown_lists& look, Visit visit) {
  const auto& all = look.members;
  for (const auto& by : all)
    for (const auto& of : all) {
      if (by.by != by.node || of.by != of.node || by.node == of.node)
        continue;
      const auto row =
          std::ranges::find_if(all, [&](const auto& one) { return one.by == by.node && one.node == of.node; });
      visit(by.node, row == all.end() || row->incarnation != of.incarnation ? nullptr : &*row, of);
    }
}

/// Two nodes that have run without a trouble for a long time, of which `a` shows `b` so.
bool plant_view(written_life& life, const std::string& state) {
  life.told.troubles.clear();
  for (const std::int64_t at_us : {1000 * log_second, 1001 * log_second})
    life.told.looks.push_back(
        {at_us, {}, {{"a", "a", "up", "1"}, {"a", "b", state, "2"}, {"b", "a", "up", "1"}, {"b", "b", "up", "2"}}});
  return true;
}

} // namespace

/// In two looks in a row: a real machine may stand still for a moment by itself.
void find_wrong_views(const case_file& all, findings& out) {
  std::set<std::string> before;
  for (const auto& look : all.told().looks) {
    std::set<std::string> wrong;
    each_pair(look, [&](const std::string& by, const shown_member* row, const shown_member& truth) {
      if ((row == nullptr || row->state != truth.state) && undisturbed_for(all.told(), look.at_us) >= agreed_within_us)
        wrong.insert(fmt::format("{} is {}, and to {} it is {}", truth.node, truth.state, by,
                                 row == nullptr ? "unknown" : row->state));
    });
    for (const auto& each : wrong)
      if (before.contains(each))
        return out.push_back({{}, look.at_us, each});
    before = std::move(wrong);
  }
}

void find_living_down(const case_file& all, findings& out) {
  for (const auto& look : all.told().looks)
    each_pair(look, [&](const std::string& by, const shown_member* row, const shown_member& truth) {
      if (row != nullptr && row->state == "down" && undisturbed_for(all.told(), look.at_us) >= found_within_us)
        out.push_back({{}, look.at_us, fmt::format("{} calls {} down, and it lives", by, truth.node)});
    });
}

/// What lies in a mailbox at the very moment at which the next run becomes known is no fault.
void find_dead_heard(const case_file& all, findings& out) {
  std::map<std::pair<std::string_view, std::string_view>, std::pair<std::string_view, std::int64_t>> known; // and since
  auto next = all.told().events.begin();
  for (const auto& letter : all.told().letters) {
    for (; next != all.told().events.end() && next->at_us <= letter.at_us; ++next)
      if (next->what.kind == "node_changed")
        known[{next->node, next->what.subject}] = {field_of(next->what, "incarnation"), next->at_us};
    const auto [incarnation, since_us] = known[{letter.to, letter.from}];
    if (!incarnation.empty() && incarnation != letter.incarnation && since_us < letter.at_us)
      return out.push_back({{},
                            letter.at_us,
                            fmt::format("a process of {} heard from run {} of {}, when its node had told of run {}",
                                        letter.to, letter.incarnation, letter.from, incarnation)});
  }
}

void find_out_of_touch(const case_file& all, findings& out) {
  const auto& told = all.told();
  if (told.letters.empty() || told.looks.empty())
    return;
  const auto at_us = told.looks.back().at_us;
  each_pair(told.looks.back(), [&](const std::string& by, const shown_member*, const shown_member& truth) {
    const auto is_of_late = [&](const told_letter& one) {
      return one.at_us > at_us - 3 * log_second && one.to == by && one.from == truth.node;
    };
    if (undisturbed_for(told, at_us) >= agreed_within_us && std::ranges::none_of(told.letters, is_of_late))
      out.push_back(
          {{}, at_us, fmt::format("what a process of {} writes to one of {} does not arrive", truth.node, by)});
  });
}

bool plant::wrong_view(written_life& life) {
  return plant_view(life, "suspect");
}

bool plant::living_down(written_life& life) {
  return plant_view(life, "down");
}

bool plant::dead_heard(written_life& life) {
  told_event next_run{999 * log_second, "a", {}};
  next_run.what.kind = "node_changed";
  next_run.what.subject = "b";
  next_run.what.fields = {observe::kv("incarnation", "2")};
  life.told.events.push_back(std::move(next_run));
  life.told.letters.push_back({1000 * log_second, "a", "b", "0"});
  return true;
}

bool plant::out_of_touch(written_life& life) {
  life.told.letters.push_back({1000 * log_second, "a", "b", "2"});
  return plant_view(life, "up");
}

} // namespace cafnode::chaos

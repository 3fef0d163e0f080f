#include "chaos/judge/rules.hpp"
#include "chaos/judge/standby_times.hpp"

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
    if (one.from_us <= at_us && !one.type.starts_with("exchange_") && one.type != standby_trouble)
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

// -- the master -------------------------------------------------------------------------------------------------------

/// A real node may be frozen between its look at the lease and the time on its event: of events, epochs alone count.
void find_two_masters(const case_file& all, findings& out) {
  const auto& leases = all.told().leases;
  const auto wrong = std::ranges::adjacent_find(leases, [](const told_lease& one, const told_lease& next) {
    return next.from_us < one.to_us || next.epoch < one.epoch;
  });
  if (wrong != leases.end())
    out.push_back(
        {{},
         wrong[1].from_us,
         fmt::format("{} acts in epoch {}, and {} in {}", wrong[1].node, wrong[1].epoch, wrong->node, wrong->epoch)});
  std::map<std::string, std::string_view> masters; // by epoch
  for (const auto& each : all.told().events) {
    if (each.what.kind != "role_changed" || field_of(each.what, "to") != "MASTER")
      continue;
    std::string epoch;
    observe::append_text(epoch, std::ranges::find(each.what.fields, "epoch", &observe::field::key)->value);
    if (const auto first = masters.try_emplace(epoch, each.node).first->second; first != each.node)
      out.push_back({{}, each.at_us, fmt::format("{} and {} are master in epoch {}", first, each.node, epoch)});
  }
}

void find_outside_lease(const case_file& all, findings& out) {
  constexpr std::int64_t estimate_us = 70'000; // of the exchange's clock: a minute of the worst drift
  const bool is_clock_right = std::ranges::none_of(
      all.exchange().troubles, [](const trouble& one) { return one.type.find("clock") != std::string::npos; });
  for (const auto& one : all.told().writes) {
    const auto held = std::ranges::find_if(all.told().leases, [&one](const told_lease& each) {
      return each.node == one.node && each.from_us <= one.at_us && one.at_us <= each.to_us;
    });
    if (held == all.told().leases.end())
      out.push_back({{}, one.at_us, fmt::format("{} writes an order, and has no lease", one.node)});
    else if (is_clock_right && one.valid_us > held->meant_us + estimate_us)
      out.push_back(
          {{},
           one.at_us,
           fmt::format("an order of {} is valid {} ms too long", one.node, (one.valid_us - held->meant_us) / 1000)});
  }
}

/// In two looks in a row: a lease may lapse for a moment.
void find_no_master(const case_file& all, findings& out) {
  bool was_without = false;
  for (const auto& look : all.told().looks) {
    const auto shows = [&look](std::string_view role) {
      return std::ranges::count(look.members, role, &shown_member::role) != 0;
    };
    const bool is_without =
        shows("STANDBY") && !shows("MASTER") && undisturbed_for(all.told(), look.at_us) >= agreed_within_us;
    if (std::exchange(was_without, is_without) && is_without)
      return out.push_back({{}, look.at_us, "all nodes run, and none is master"});
  }
}

// -- what each rule has to find ---------------------------------------------------------------------------------------

bool plant::two_masters(written_life& life) {
  life.told.leases.push_back({"a", 1000, 1000 * log_second, 1002 * log_second});
  life.told.leases.push_back({"b", 1001, 1001 * log_second, 1003 * log_second});
  return true;
}

bool plant::outside_lease(written_life& life) {
  life.told.writes.push_back({"a", 1000 * log_second});
  return true;
}

bool plant::no_master(written_life& life) {
  life.told.troubles.clear();
  for (const std::int64_t at_us : {1000 * log_second, 1001 * log_second})
    life.told.looks.push_back({at_us, {}, {{"a", "a", "up", "1", "STANDBY"}}});
  return true;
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

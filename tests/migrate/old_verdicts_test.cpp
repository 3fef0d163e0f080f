#include "tests/actors/pool/pool_rig.hpp"
#include "tests/migrate/stored_log.hpp"

#include <doctest/doctest.h>
#include <fmt/format.h>

namespace cafnode::pool {

namespace {

/// In the form of the files that say what each log's own nodes made of it.
std::vector<std::string> orders_and_halts(const pool_state& state) {
  std::set<std::string> lines;
  for (const auto& [claim, row] : state.tables().claims) {
    const auto slash = claim.find('/');
    if (const auto order = state.order(claim.substr(0, slash), claim.substr(slash + 1)))
      lines.insert(fmt::format("order {} {} filled {}{}{}", claim, order->is_wanted ? "wanted" : "unwanted",
                               order->filled.to_string(), order->note.empty() ? "" : ": ", order->note));
  }
  for (const auto& [scope, halt] : state.tables().rules.halts())
    lines.insert("halt " + scope);
  return {lines.begin(), lines.end()};
}

void check_verdicts(const stored_log& log, const std::string& name) {
  CAPTURE(name);
  const auto expected = stored_lines("verdicts/" + name + ".lines");
  CHECK(orders_and_halts(log.converted()) == expected);
  CHECK(orders_and_halts(log.converted(&todays_verdicts())) != expected);
}

} // namespace

// These logs have no checkpoint. Each ends with a request whose owner had not yet recorded what came of it.
SCENARIO("an old log's last entries keep the verdicts of its nodes, which today's rules would not give") {
  for (const std::string name :
       {"level-6-limit-over-two-pools", "level-6-one-id-in-two-pools", "level-6-hedge-above-a-limit",
        "level-7-limit-over-two-pools", "level-7-one-id-in-two-pools", "level-7-hedge-above-a-limit",
        "level-7-late-resume", "level-8-refused-protective-stop"})
    check_verdicts(stored_log{}.append(stored_records("verdicts/" + name + ".hex")), name);
}

SCENARIO("a log of level 11 keeps the verdicts of its nodes") {
  const auto log = stored_log{}.append(stored_records("verdicts/level-11-limits-and-ids.hex"));
  CHECK(orders_and_halts(migrate::replay_any_queue(log.values).value().state) ==
        stored_lines("verdicts/level-11-limits-and-ids.lines"));
}

SCENARIO("a recovery that an old log has behind it halts nothing") {
  const std::string name = "level-9-recovery-without-a-halt";
  auto entries = stored_records("verdicts/" + name + ".hex");
  const auto recovered = entries.back();
  entries.pop_back();
  check_verdicts(stored_log{}.append(entries).append({recovered}, 2 * consensus::revision_leap), name);
}

SCENARIO("an ID that an old log had forgotten and used again names the later order") {
  const std::string name = "level-9-recovery-without-a-halt";
  stored_log log;
  log.append(stored_records("verdicts/" + name + ".hex"));
  pool_rig rig;
  const auto say = [&](const std::vector<command::any>& commands) {
    rig.state = log.converted();
    auto entry = rig.next_of(rig.row("q-1").node, command::sign{});
    entry.level = 9;
    entry.commands = commands;
    log.append({written(entry)});
  };
  rig.state = log.converted();
  const auto epoch = rig.row("q-1").epoch;
  std::vector<command::any> bars{command::bar{"q-1", epoch, "again@quiet"}};
  for (std::size_t number = 0; number <= pool_state::claims_max; ++number)
    bars.emplace_back(command::bar{"q-1", epoch, fmt::format("{}@busy", number)});
  say(bars);
  say({rig.record_of("q-1", pool_rig::order("again@quiet"))});
  CHECK(log.converted().order("q", "again@quiet"));
  CHECK_FALSE(log.converted(&todays_verdicts()).order("q", "again@quiet"));
}

} // namespace cafnode::pool

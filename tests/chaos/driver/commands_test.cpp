#include "chaos/driver/commands.hpp"
#include "tests/chaos/driver/toy_simulation.hpp"

#include <doctest/doctest.h>

using namespace cafnode::chaos::driver;

namespace {

struct toy_command {
  toy_simulation toy;
  std::array<simulation*, 1> toys{&toy};
  search_options options;
  hunt_options hunting;
  std::string out, error;
  console to{[this](std::string_view text) { out += text; }, [this](std::string_view text) { error += text; }};

  [[nodiscard]] bool printed(std::string_view text) const { return out.find(text) != std::string::npos; }
};

} // namespace

TEST_CASE_FIXTURE(toy_command, "a clean sweep prints its sums and ends with 0") {
  CHECK(search(toy, options, to) == 0);
  CHECK(out == "20 runs, 4 of them twice, 210 seeds\nno rule was broken\n");
}

TEST_CASE_FIXTURE(toy_command, "a sweep prints its excuses, and fails when one is more common than recorded") {
  toy.excused = {3, 4};
  CHECK(search(toy, options, to) == 0);
  CHECK(printed("4 times in     2 of 20 runs on deribit, 2 runs allowed, first in seed 3\n"));
  CHECK(out.ends_with("no rule was broken without an excuse; 4 findings were excused\n"));
  toy.excused.insert(5);
  CHECK(search(toy, options, to) == 1);
  CHECK(printed("RED: the excuse toy_excuse has grown: 3 of 20 runs on deribit took it"));
  CHECK(out.ends_with("\n6 findings were excused\n"));
}

TEST_CASE_FIXTURE(toy_command, "a short sweep allows no more runs than it has, and a replay counts its excuses") {
  toy.excused = {1};
  options.seeds = 1;
  CHECK(search(toy, options, to) == 0);
  CHECK(printed("1 of 1 runs on deribit, 1 runs allowed"));
  out.clear();
  options.replay = 1;
  CHECK(search(toy, options, to) == 0);
  CHECK(out.ends_with("\n2 findings were excused\n"));
}

TEST_CASE_FIXTURE(toy_command, "a sweep that proves too little fails") {
  toy.gaps = {"no fault struck"};
  CHECK(search(toy, options, to) == 1);
  CHECK(out == "20 runs, 4 of them twice, 210 seeds\nRED: no fault struck\n");
}

TEST_CASE_FIXTURE(toy_command, "a sweep names each failing seed, and says once for each rule how to replay it") {
  toy.crashing = {2};
  options.seeds = 6;
  options.mutant = "drops_sum";
  CHECK(search(toy, options, to) == 1);
  CHECK(out == "seed 2: crashed\nsignal 9 (Killed)\n  again: caf-chaos toy --replay 2 --mutant drops_sum\n"
               "seed 5: sum\n  again: caf-chaos toy --replay 5 --mutant drops_sum\n"
               "seed 6: sum\n"
               "5 runs, 2 of them twice, 19 seeds\nRED: 1 runs: crashed\n"
               "3 broke a rule; the command after `again:` tells the story of one\n");
}

TEST_CASE_FIXTURE(toy_command, "a replay prints the smallest run that fails, unless shrinking is off") {
  toy.clashing = {9};
  options.replay = 9;
  CHECK(search(toy, options, to) == 1);
  CHECK(out == "steps 4 17\nthis run was shrunk to what still breaks the rule; `--shrink 0` gives the original\n");
  options.shrink_tries = 0;
  CHECK(search(toy, options, to) == 1);
  CHECK(printed("steps 0 1 2 3 4 5"));
  options.replay = 8;
  CHECK(search(toy, options, to) == 0);
}

TEST_CASE_FIXTURE(toy_command, "a simulation that shrinks in its sweep replays the whole run") {
  toy.shrinks_in_sweep = true;
  toy.clashing = {9};
  CHECK(search(toy, options, to) == 1);
  CHECK(printed("still breaks clash:\nsteps 4 17\n"));
  out.clear();
  options.replay = 9;
  CHECK(search(toy, options, to) == 1);
  CHECK(out.starts_with("steps 0 1 2 3 4 5"));
}

TEST_CASE_FIXTURE(toy_command, "a hunt says of each mutant after how many runs it was caught, or why it was not") {
  options.hunts = true;
  options.processes = 3;
  CHECK(search(toy, options, to) == 1);
  CHECK(out == "| mistake | what it does | rule | runs, median | worst |\n|---|---|---|---|---|\n"
               "| `drops_sum` | breaks its rule from seed 5 on | `sum` | 5 | 5 |\n"
               "| `harmless` | changes nothing | any | survived (reached in 8 of 8 runs) | |\n"
               "| `dead_code` | is never reached | any | not reached (reached in 0 of 8 runs) | |\n"
               "| `other_rule` | breaks a rule that is not its own | `sum` | off target (reached in 8 of 8 runs; "
               "broke order) | |\n"
               "| `kills` | ends its process in seed 3 | `crashed` | 3 | 3 |\n"
               "| `needs_three` | breaks its rule among three nodes | `sum` | 1 | 1 |\n"
               "| `scripted` | is not for random runs | any | left to its scenario | |\n"
               "\n3 of 7 mistakes caught, 1 left to scenarios\n");
}

TEST_CASE_FIXTURE(toy_command, "a mutant gets no credit for what fails without it") {
  toy.clashing = {1};
  toy.crashing = {2};
  hunting.only = "harmless";
  hunting.seeds = 2;
  CHECK(hunt_mutants(toys, hunting, to) == 1);
  CHECK(printed("baseline red (reached in 2 of 2 runs)"));
}

TEST_CASE_FIXTURE(toy_command, "a hunt stops at the run that catches, and gives median and worst of its ranges") {
  toy.hanging = {6};
  hunting.only = "drops_sum";
  hunting.ranges = 3;
  CHECK(hunt_mutants(toys, hunting, to) == 0);
  CHECK(printed("| `sum` | 1 | 5 |\n\n1 of 1 mistakes caught\n"));
}

TEST_CASE_FIXTURE(toy_command, "a mutant that is left to its scenario does not fail the hunt") {
  hunting.only = "scripted";
  CHECK(hunt_mutants(toys, hunting, to) == 0);
}

TEST_CASE_FIXTURE(toy_command, "the list has a row for each mutant") {
  CHECK(list_mutants(toys, "", to) == 0);
  CHECK(std::ranges::count(out, '\n') == 2 + std::ssize(toy_mutants));
  CHECK(printed("| toy | `drops_sum` | `toy.cpp` | breaks its rule from seed 5 on | `sum` |\n"));
}

TEST_CASE_FIXTURE(toy_command, "an unknown mutant is refused by each command") {
  options.mutant = hunting.only = "typo";
  CHECK(search(toy, options, to) == 2);
  CHECK(error == "caf-chaos: there is no mutant typo in toy: `caf-chaos mutants --list` names all\n");
  CHECK(hunt_mutants(toys, hunting, to) == 2);
  CHECK(list_mutants(toys, "typo", to) == 2);
  CHECK(out.empty());
}

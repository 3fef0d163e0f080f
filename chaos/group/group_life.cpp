#include "chaos/group/group_life.hpp"

#include "chaos/group/group_faults.hpp"
#include "chaos/group/one_mutant.hpp"
#include "runtime/consensus/log/insist.hpp"

namespace cafnode::chaos {

namespace {

using namespace consensus;
using namespace std::chrono_literals;

constexpr int stormy_units = 30;
constexpr int bound_patiences = 25; // and three stalls: so long after the last fault a master has come, and has lasted
constexpr int lasting_patiences = 2;

template<class Value>
Value one_of(base::rng& chance, std::initializer_list<Value> all) {
  return all.begin()[chance.next() % all.size()];
}

/// Most lives have short times and tiny bounds, so that much happens in little time.
group_options draw_options(base::rng& chance, bool is_far, bool tells) {
  group_options options{chance.next(), one_of<std::size_t>(chance, {3, 3, 3, 5, 5, 7})};
  options.wanted.voters = std::min(options.nodes, one_of<std::size_t>(chance, {1, 3, 3, 3, 5, 5, 5, 7, 7, 7}));
  if (options.nodes == 7 && options.wanted.voters == 3)
    options.wanted.metro = "0";
  if (!is_far)
    options.limits = {50ms, 150ms, 200ms, 600ms};
  options.limits.batch_bytes = one_of<std::size_t>(chance, {1, 100, 1'000});
  options.limits.window = one_of<std::size_t>(chance, {2, 4, 32});
  options.limits.kept_bytes = one_of<std::size_t>(chance, {50, 200, 1'000, 100'000});
  options.limits.uncommitted_bytes = 2'000;
  options.has_files = chance.chance(1, 10);
  options.tells = tells;
  return options;
}

class group_life {
public:
  explicit group_life(const group_wish& wanted)
      : wanted_{wanted},
        chance_{base::rng{wanted.seed}.next()},
        is_far_{chance_.chance(1, 40)},
        unit_{is_far_ ? 250ms : 50ms},
        options_{draw_options(chance_, is_far_, wanted.tells)},
        users_{chance_.next()},
        world_{options_} {}

  group_verdict run() {
    group_verdict verdict;
    try {
      build();
      group_faults faults{world_, chance_.next(), unit_};
      storm(faults);
      faults.settle();
      await_master(faults);
    } catch (const std::exception& broken) {
      for (std::size_t each = 0; each < world_.size(); ++each)
        if (const auto* one = world_.member(each))
          world_.tell(each, "has committed " + std::to_string(one->core().log().commit()) + " of " +
                                std::to_string(one->core().log().last().index));
      world_.tell(verdict.violation = broken.what());
    }
    const auto& judge = world_.judge();
    verdict.teeth = {strikes_, judge.leaders(), judge.commit(), judge.rosters() - 1, world_.snapshots()};
    verdict.fingerprint = world_.fingerprint();
    verdict.story = world_.story();
    return verdict;
  }

private:
  void build() {
    reach_ = is_far_ ? 120ms : one_of<duration>(chance_, {100us, 1ms, 8ms});
    const auto sync = one_of<duration>(chance_, {100us, 1ms, 10ms});
    const auto percent = [this] { return one_of(chance_, {0, 0, 2, 10}); };
    group_way usual{{}, one_of<duration>(chance_, {0ms, 100us, 3ms}), percent(), percent(), percent()};
    for (std::size_t from = 0; from < world_.size(); ++from) {
      for (std::size_t to = 0; to < world_.size(); ++to) {
        usual.delay = duration{chance_.between(10'000, reach_.count())};
        world_.way(from, to) = usual;
      }
      world_.machine(from) = {
          chance_.between(-1, 1) * 1'000'000 / drift_part, sync, {}, chance_.chance(1, 12), chance_.chance(1, 6)};
    }
    for (std::size_t each = 0; each < world_.size(); ++each)
      world_.start(each);
  }

  /// Faults come in clusters: the second one meets the takeover that the first has begun. Some meet the founding.
  void storm(group_faults& faults) {
    const auto calm = chance_.chance(1, 10) ? duration{} : 5 * unit_;
    const auto lasts = stormy_units * unit_;
    duration at{};
    for (auto left = chance_.between(3, std::int64_t{group_faults_max}); left > 0; --left) {
      at = (at + duration{chance_.between(0, one_of<duration>(chance_, {reach_ * 4, unit_, lasts}).count())}) % lasts;
      if (const auto seed = chance_.next(); (wanted_.spared >> left & 1U) == 0)
        world_.after(calm + at, [this, &faults, seed] {
          ++strikes_;
          faults.strike(seed);
        });
    }
    const auto pause = one_of<duration>(users_, {unit_ / 2, unit_, 4 * unit_});
    for (at = {}; at < lasts; at += duration{users_.between(0, users_.chance(1, 3) ? 1'000 : pause.count())})
      world_.after(calm + at, [this] { use(); });
    world_.run_for(calm + lasts);
  }

  void use() {
    wish wanted{users_.chance(1, 3) ? act::read : act::write};
    wanted.what.key = std::to_string(users_.between(0, users_.between(0, 6)));
    if (!users_.chance(1, 10))
      wanted.what.bytes = std::to_string(++writes_) + std::string(users_.chance(1, 5) ? 70 : 0, '.');
    if (users_.chance(1, 10))
      wanted.what.epoch = static_cast<term_number>(users_.between(2, 5));
    if (users_.chance(1, 10))
      wanted.what.if_revision = 0;
    world_.ask(users_.next() % world_.size(), std::move(wanted));
  }

  void await_master(const group_faults& faults) {
    const auto patience = options_.limits.patience + 8 * reach_;
    const auto back_off = 64 * options_.limits.lease; // after five elections in vain
    const auto until = world_.now() + bound_patiences * patience + 3 * options_.limits.stall + back_off;
    for (; !lasts(lasting_patiences * patience) && !faults.is_majority_gone(); world_.run_for(unit_ / 2))
      insist(world_.now() < until, "a majority lives and is connected, and has no master that lasts and commits");
  }

  /// Whether there is a master all the time, and what it is asked to write reaches all who can hear it.
  bool lasts(duration span) {
    const auto master = world_.master();
    if (!master)
      return false;
    const auto written = std::make_shared<log_index>();
    world_.ask(*master, {act::write, {}, {0, "end", std::to_string(++writes_)}},
               [written](const wish_answer& answer) { *written = answer.revision; });
    for (const auto end = world_.now() + span; world_.now() < end;)
      if (world_.run_for(unit_ / 4); world_.master() != master)
        return false;
    const auto has_disk = [this](std::size_t who) { return world_.machine(who).disk_hangs_until < world_.now(); };
    for (std::size_t each = 0; each < world_.size(); ++each)
      if (const auto* one = world_.member(each);
          one != nullptr && has_disk(each) && !world_.way(each, *master).is_cut && !world_.way(*master, each).is_cut &&
          one->core().log().commit() < *written)
        return false;
    return *written != 0 && has_disk(*master);
  }

  const group_wish& wanted_;
  base::rng chance_;
  bool is_far_; // continents, and the times of a real node
  duration unit_;
  duration reach_{}; // one way, at most
  group_options options_;
  base::rng users_;
  group_world world_;
  std::uint64_t strikes_ = 0;
  std::uint64_t writes_ = 0;
};

} // namespace

group_verdict live_as_group(const group_wish& wanted) {
  std::optional<one_mutant> mutated;
  if (!wanted.mutant.empty())
    mutated.emplace(wanted.mutant);
  auto verdict = group_life{wanted}.run();
  verdict.mutant_reached = mutated && mutated->was_reached();
  return verdict;
}

} // namespace cafnode::chaos

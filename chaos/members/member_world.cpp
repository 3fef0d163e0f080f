#include "chaos/group/one_mutant.hpp"
#include "chaos/members/member_life.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::chaos {

namespace {

constexpr auto tick = 200ms;
constexpr auto quiet_end = 30s; // without a fault, at the end
constexpr std::size_t violations_max = 5;

} // namespace

member_life::member_life(const members_options& options)
    : chance_{options.seed}, tells_{options.tells}, has_seed_name_{options.seed % 5 == 2} {
  const auto count = chance_.between(2, 7);
  for (std::int64_t i = 0; i < count; ++i)
    names_.push_back(fmt::format("{}-{}", i % 3 == 0 ? "tokyo" : i % 3 == 1 ? "singapore" : "frankfurt", i + 1));
}

members_verdict member_life::run() {
  for (const auto& name : names_)
    at(now_ + milliseconds{chance_.between(0, 3000)}, [this, name] { start(name, false); });
  const auto faults = chance_.between(0, 12);
  auto when = now_ + 4s;
  for (std::int64_t i = 0; i < faults; ++i) {
    when += milliseconds{chance_.between(0, 6000)};
    at(when, [this] { fault(); });
  }
  at(when + 8s, [this] { heal(); });
  end_ = when + 8s + quiet_end;
  at(now_, [this] { beat(); });
  while (!agenda_.empty() && agenda_.begin()->first.first <= end_) {
    auto next = agenda_.extract(agenda_.begin());
    now_ = next.key().first;
    next.mapped()();
  }
  judge_end();
  return std::move(verdict_);
}

void member_life::on(std::uint64_t id, milliseconds after, std::function<void(member_process&)> what) {
  at(now_ + after, [this, id, what = std::move(what)] {
    auto* one = find(id);
    if (one == nullptr)
      return;
    if (one->frozen_until > now_)
      return on(id, std::chrono::duration_cast<milliseconds>(one->frozen_until - now_) + 1ms, what);
    what(*one);
  });
}

void member_life::tell(const std::string& text) {
  for (const char each : text)
    verdict_.fingerprint = (verdict_.fingerprint ^ static_cast<unsigned char>(each)) * 0x100000001b3ULL;
  verdict_.fingerprint ^= static_cast<std::uint64_t>(now_.time_since_epoch().count());
  if (tells_)
    verdict_.story += fmt::format("{:>9.3f} s  {}\n", seconds(now_), text);
}

void member_life::violated(const std::string& what) {
  tell("VIOLATION " + what);
  if (verdict_.violations.size() < violations_max)
    verdict_.violations.push_back(fmt::format("{:.1f} s: {}", seconds(now_), what));
}

member_process* member_life::find(std::uint64_t id) {
  const auto found = processes_.find(id);
  return found == processes_.end() ? nullptr : &found->second;
}

member_process* member_life::named(const std::string& name) {
  for (auto& [id, one] : processes_)
    if (one.name == name && !one.is_impostor)
      return &one;
  return nullptr;
}

void member_life::start(const std::string& name, bool is_impostor) {
  if (!is_impostor && named(name) != nullptr)
    return;
  const auto id = chance_.next() | 1U;
  cluster::member self;
  self.node = name;
  self.region = name.substr(0, name.find('-'));
  self.address = is_impostor ? name + ".other:1" : name + ":1";
  // The clock of the machine may be an hour off, and in another way at each start.
  self.life = {static_cast<std::uint64_t>(1'000'000'000 + now_.time_since_epoch() / 1ms +
                                          chance_.between(-3'600'000, 3'600'000)),
               id};
  std::vector<std::string> seeds;
  for (const auto& each : names_) // the first is everybody's seed; some know more
    if (!has_seed_name_ && (each == names_.front() || chance_.chance(1, 3)))
      seeds.push_back(each + ":1");
  processes_.emplace(id, member_process{name, self.address, id, membership{self, seeds, id}, {}, is_impostor, now_});
  if (has_seed_name_)
    find(id)->names = cluster::seed_names{{"cluster.test:1"}};
  if (!is_impostor)
    find(id)->members.recall(remembered_[name]);
  disturbed(name);
  tell(fmt::format("{} starts as {:x}{}", name, id, is_impostor ? ", an impostor" : ""));
  on(id, 1ms, [this](member_process& one) { turn(one); });
}

void member_life::end(member_process& one, const char* how) {
  tell(fmt::format("{} {}", one.name, how));
  disturbed(one.name);
  for (auto& each : links_)
    if (each->ends[0] == one.id || each->ends[1] == one.id)
      each->is_broken = true;
  processes_.erase(one.id);
}

void member_life::turn(member_process& one) {
  for (const auto old : one.members.to_cut())
    for (auto& each : links_)
      if (each->number == old && !each->is_broken) {
        judge_cut(one, *each);
        each->is_broken = true;
      }
  for (const auto& name : one.names.to_look_up(now_))
    look_up(one, name);
  one.names.apply_to(one.members);
  for (const auto& address : one.members.to_dial(now_))
    dial(one, address);
  one.members.review(now_);
  if (++ticks_[one.id] % 5 == 0) {
    one.members.feel({});
    if (!one.is_impostor)
      remembered_[one.name] = one.members.addresses();
    send_all(one);
  }
  on(one.id, tick, [this](member_process& same) { turn(same); });
}

members_verdict live_as_members(const members_options& options) {
  one_mutant mutated{options.mutant};
  auto verdict = member_life{options}.run();
  verdict.mutant_reached = mutated.was_reached();
  return verdict;
}

} // namespace cafnode::chaos

#include "tests/runtime/consensus/hand_group.hpp"

#include "chaos/group/one_mutant.hpp"
#include "runtime/consensus/log/bytes.hpp"

#include <doctest/doctest.h>

namespace cafnode::consensus {

void expect(bool holds, std::source_location where) {
  if (!holds)
    throw std::runtime_error{std::string{where.file_name()} + ":" + std::to_string(where.line()) + ": it is not so"};
}

void refutes(std::string_view mutant, const std::function<void()>& story) {
  CHECK_NOTHROW(story());
  const chaos::one_mutant mistake{mutant};
  CHECK_THROWS(story());
}

append entries_after(position previous, log_index commit, std::initializer_list<term_number> terms) {
  append some{{1, 0, duration{50ms}.count()}, previous, commit};
  for (const auto each : terms)
    some.entries.push_back({each});
  return some;
}

std::uint64_t hand_group::member::keep(const record& what) {
  unsynced.push_back(what);
  return synced + unsynced.size();
}

void hand_group::member::committed(position, const entry& what, effect had) {
  if (what.kind == entry_kind::command && had == effect::done)
    applied.push_back(read_as<command>(what.bytes)->key);
}

hand_group::hand_group(member_id voters, member_id learners, tuning limits)
    : limits_{limits}, members_(voters + learners) {
  roster all;
  for (member_id id = 1; id <= members_.size(); ++id)
    all.seats.push_back({id, std::to_string(id), "here", id <= voters ? suffrage::voter : suffrage::learner});
  for (const auto& each : all.seats) {
    of(each.id).disk.take(ownership{ownership::latest_format, "test", each.node, each.id});
    of(each.id).disk.take(founding{{1, 1}, 1, all});
    restart(each.id);
  }
}

void hand_group::restart(member_id id) {
  auto& one = of(id);
  one.unsynced.clear();
  one.lease = {};
  one.disk_hangs = false;
  one.core.emplace(one.disk, limits_, ++starts_, one, now);
}

void hand_group::only(std::set<member_id> ids) {
  passes = [ids](const message& each) { return ids.contains(each.from) && ids.contains(each.to); };
}

void hand_group::sync(member_id id, std::size_t records) {
  auto& one = of(id);
  for (; records > 0 && !one.unsynced.empty(); --records, ++one.synced, one.unsynced.pop_front())
    one.disk.take(one.unsynced.front());
  one.core->synced(one.synced, now);
  one.core->turn(now);
}

void hand_group::turn(member_id id) {
  of(id).core->turn(now);
  while (!of(id).disk_hangs && !of(id).unsynced.empty())
    sync(id);
  expect(std::ranges::count_if(members_, [this](const member& each) { return each.lease.holds_at(now); }) <= 1);
}

std::vector<message> hand_group::give(message what) {
  const auto to = what.to;
  of(to).core->receive(std::move(what), now);
  turn(to);
  return std::exchange(of(to).outbox, {});
}

void hand_group::run(duration span) {
  for (const auto end = now + span; now < end;) {
    now += 5ms;
    std::deque<message> wire;
    for (member_id id = 1; id <= members_.size(); ++id) {
      turn(id);
      std::ranges::move(std::exchange(of(id).outbox, {}), std::back_inserter(wire));
    }
    for (int count = 0; !wire.empty(); wire.pop_front()) {
      expect(++count < 100'000);
      if (passes && !passes(wire.front()))
        stopped.push_back(wire.front());
      else
        std::ranges::move(give(wire.front()), std::back_inserter(wire));
    }
  }
}

bool hand_group::elect(member_id id, bool acts_too) {
  const auto usual = passes;
  passes = [&](const message& each) {
    return (is_a<vote_ask>(each) ? each.from == id : acts_too || !is_a<append>(each)) && (!usual || usual(each));
  };
  const auto has_won = [&] { return acts_too ? acts(id) : of(id).core->plays() == role::leader; };
  for (const auto end = now + 10s; now < end && !has_won();)
    run(5ms);
  passes = usual;
  return has_won();
}

void hand_group::write(member_id id, const std::string& key, std::size_t bytes) {
  expect(of(id).core->propose({of(id).core->term(), key, std::string(bytes, '.')}, now) == hindrance::none);
}

hindrance hand_group::change(member_id by, member_id whom, suffrage has) {
  auto& core = *of(by).core;
  return core.change(core.log().members().with(whom, has), now);
}

} // namespace cafnode::consensus

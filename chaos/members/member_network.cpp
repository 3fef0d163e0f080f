#include "chaos/members/member_life.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::chaos {

void member_life::send_all(member_process& one) {
  const auto text = written(one.members.to_tell());
  for (auto& each : links_)
    for (const int end : {0, 1})
      if (each->ends[end] == one.id && each->is_known[end] && !each->is_broken &&
          passes(one.name, each->names[1 - end]))
        on(each->ends[1 - end], way(), [this, text, each](member_process& other) {
          cluster::gossip news;
          if (!each->is_broken && read(text, news))
            other.members.told(news, now_);
        });
}

/// The name server rotates its addresses, and fails now and then.
void member_life::look_up(member_process& one, const std::string& name) {
  std::vector<std::string> addresses;
  for (const auto& each : names_)
    addresses.push_back(each + ":1");
  std::rotate(addresses.begin(), addresses.begin() + chance_.between(0, std::ssize(names_) - 1), addresses.end());
  if (chance_.chance(1, 4))
    addresses.clear();
  on(one.id, way(), [this, name, addresses](member_process& same) {
    same.names.looked_up(name, addresses, now_);
    same.names.apply_to(same.members);
  });
}

void member_life::dial(member_process& one, const std::string& address) {
  const auto fails = [this, id = one.id, address](cluster::dial_end how, milliseconds after) {
    on(id, after, [this, address, how](member_process& same) { same.members.dialed(address, how, now_); });
  };
  member_process* other = nullptr;
  for (auto& [id, each] : processes_)
    if (each.address == address)
      other = &each;
  const auto machine = address.substr(0, address.find_first_of(".:"));
  if (!passes(one.name, machine) || !passes(machine, one.name))
    return fails(cluster::dial_end::failed, 2000ms);
  if (other == nullptr)
    return fails(cluster::dial_end::refused, way());
  if (other->frozen_until > now_ + 1500ms)
    return fails(cluster::dial_end::failed, 2000ms);
  const auto is_over = std::make_shared<bool>(false);
  const auto hello = written(cluster::greeting{one.members.self()});
  on(other->id, way(), [this, hello, address, from = one.id, is_over](member_process& there) {
    cluster::greeting who;
    if (!read(hello, who))
      return violated("a greeting could not be read");
    if (!*is_over)
      greet(there, from, who.from, address, is_over);
  });
  on(one.id, 3000ms, [this, address, is_over](member_process& same) { // whoever waits in vain gives up
    if (!std::exchange(*is_over, true))
      same.members.dialed(address, cluster::dial_end::failed, now_);
  });
}

void member_life::greet(member_process& there, std::uint64_t from, const cluster::member& who,
                        const std::string& address, const std::shared_ptr<bool>& is_over) {
  const auto answer = there.members.greeted(who, now_);
  tell(fmt::format("{} answers {} at {}: {}", there.name, who.node, address, static_cast<int>(answer.verdict)));
  verdict_.raised += answer.verdict == cluster::verdict::raise ? 1 : 0;
  verdict_.names_taken += answer.verdict == cluster::verdict::name_taken ? 1 : 0;
  const bool is_welcome = answer.verdict == cluster::verdict::welcome;
  std::shared_ptr<member_link> made;
  if (is_welcome) {
    made = std::make_shared<member_link>(member_link{++verdict_.links, {from, there.id}, {who.node, there.name}});
    made->made = now_;
    links_.push_back(made);
    on(there.id, way(), [this, made](member_process& one) { join(one, *made, 1); });
  }
  on(from, way(), [this, made, address, is_over, text = written(answer)](member_process& one) {
    if (std::exchange(*is_over, true)) {
      if (made)
        made->is_broken = true;
      return;
    }
    cluster::greeting_answer said;
    if (!read(text, said))
      return violated("an answer to a greeting could not be read");
    one.members.answered(address, said, now_);
    if (made)
      join(one, *made, 0);
    one.members.dialed(address, made ? cluster::dial_end::linked : cluster::dial_end::answered, now_);
  });
}

void member_life::join(member_process& one, member_link& made, int end) {
  if (made.is_broken)
    return;
  made.is_known[end] = true;
  one.members.linked(made.number, made.names[1 - end], made.ends[1 - end], now_);
  send_all(one);
  tell(fmt::format("{} is linked with {}", one.name, made.names[1 - end]));
}

void member_life::beat() {
  for (auto& each : links_)
    for (const int end : {0, 1})
      notice(each, end);
  std::erase_if(links_, [](const auto& each) { return each->is_broken && !each->is_known[0] && !each->is_known[1]; });
  at(now_ + 100ms, [this] { beat(); });
  if (++beats_ % 5 == 0)
    judge_meanwhile();
}

void member_life::notice(const std::shared_ptr<member_link>& each, int end) {
  auto* one = find(each->ends[end]);
  if (one == nullptr || !each->is_known[end]) {
    each->is_known[end] = false;
    return;
  }
  const auto* other = find(each->ends[1 - end]);
  each->is_broken = each->is_broken || other == nullptr;
  const auto& here = each->names[end];
  const auto& there = each->names[1 - end];
  const bool comes = other != nullptr && other->frozen_until <= now_ && passes(there, here) && !each->is_broken;
  // TCP gives up when nothing is acknowledged for a while; a member_process that has ended says so where that gets
  // through.
  const bool both_ways = passes(there, here) && passes(here, there);
  auto& stalled = each->stalled_since[end];
  if (both_ways)
    stalled = {};
  else if (stalled == time_point{})
    stalled = now_;
  const bool is_given_up = !both_ways && now_ - stalled > 3s;
  if ((each->is_broken && (both_ways || is_given_up)) || is_given_up) {
    each->is_broken = true;
    each->is_known[end] = false;
    on(one->id, way(), [this, there, number = each->number](member_process& same) {
      tell(fmt::format("{} has lost {}", same.name, there));
      same.members.unlinked(number, now_);
    });
    return;
  }
  on(one->id, 10ms, [number = each->number, comes](member_process& same) { same.members.heard(number, comes, 1000); });
}

} // namespace cafnode::chaos

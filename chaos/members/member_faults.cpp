#include "chaos/members/member_life.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::chaos {

void member_life::cut(const std::string& from, const std::string& to, milliseconds span) {
  if (from == to)
    return;
  cuts_.insert({from, to});
  disturbed(from);
  disturbed(to);
  at(now_ + span, [this, from, to] {
    cuts_.erase({from, to});
    disturbed(from);
    disturbed(to);
  });
}

void member_life::fault() {
  const auto name = any();
  auto* one = named(name);
  const milliseconds span{chance_.between(50, chance_.chance(1, 3) ? 12'000 : 1'500)};
  switch (chance_.between(0, 7)) {
  case 0:
  case 1:
    if (one != nullptr)
      end(*one, "is killed");
    ++verdict_.restarts;
    at(now_ + span, [this, name] { start(name, false); });
    break;
  case 2: {
    const auto& other = any();
    tell(fmt::format("{} and {} are cut off for {} ms", name, other, span.count()));
    ++verdict_.cuts;
    cut(name, other, span);
    cut(other, name, span);
    break;
  }
  case 3: {
    const auto& other = any();
    tell(fmt::format("nothing passes from {} to {} for {} ms", name, other, span.count()));
    ++verdict_.one_way_cuts;
    cut(name, other, span);
    break;
  }
  case 4:
    tell(fmt::format("{} is cut off from all for {} ms", name, span.count()));
    ++verdict_.cuts;
    for (const auto& other : names_) {
      cut(name, other, span);
      cut(other, name, span);
    }
    break;
  case 5:
    if (one != nullptr)
      freeze(*one, span);
    break;
  case 6:
    if (one == nullptr)
      break;
    ++verdict_.leaves;
    one->members.say(cluster::standing::left);
    send_all(*one);
    end(*one, "leaves");
    if (chance_.chance(1, 2))
      at(now_ + span, [this, name] { start(name, false); });
    break;
  default:
    if (chance_.chance(1, 2))
      return steal(name, span);
    if (one != nullptr && name != names_.front()) // without its seed a newcomer finds nobody
      end(*one, "is killed");
    at(now_ + 7s, [this, name] { forget(name); });
  }
}

void member_life::freeze(member_process& one, milliseconds span) {
  tell(fmt::format("{} stands still for {} ms", one.name, span.count()));
  ++verdict_.freezes;
  one.frozen_until = std::max(one.frozen_until, now_ + span);
  disturbed(one.name);
  at(one.frozen_until, [this, name = one.name] { disturbed(name); });
}

void member_life::steal(const std::string& name, milliseconds span) {
  constexpr auto link_ends = 4500ms;
  ++verdict_.impostors;
  if (const auto& blind = any(); chance_.chance(1, 2)) { // where the owner is not seen, its name may be taken
    cut(name, blind, link_ends);
    cut(blind, name, link_ends);
  }
  at(now_ + link_ends, [this, name] { start(name, true); });
  at(now_ + link_ends + span, [this, name] {
    for (auto& [id, each] : processes_)
      if (each.is_impostor && each.name == name)
        return end(each, "the impostor ends");
  });
}

void member_life::forget(const std::string& name) {
  for (auto& [id, each] : processes_)
    if (const auto rows = each.members.rows(); each.frozen_until <= now_ && each.members.forget(name, now_).empty()) {
      each.forgotten.insert(row_of(rows, name)->about.life);
      tell(fmt::format("{} forgets {}", each.name, name));
      ++verdict_.forgotten;
      disturbed(name);
      return;
    }
}

void member_life::heal() {
  cuts_.clear();
  for (auto& [id, each] : processes_)
    each.frozen_until = {};
  for (const auto& name : names_)
    disturbed(name);
  for (auto at = processes_.begin(); at != processes_.end();) {
    auto& one = at->second;
    ++at;
    if (one.is_impostor)
      end(one, "the impostor ends");
  }
  tell("all faults are over");
}

} // namespace cafnode::chaos

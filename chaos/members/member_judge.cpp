#include "chaos/members/member_life.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::chaos {

namespace {

constexpr auto settle = 15s; // so long after the last disturbance views agree
constexpr auto wakes_up = 1500ms;
constexpr auto word_travels = 4s; // from one node by another to a third

} // namespace

bool member_life::is_settled(const std::string& name) {
  const auto* one = named(name);
  return one != nullptr && one->frozen_until <= now_ && now_ - disturbed_[name] > settle;
}

void member_life::judge_meanwhile() {
  for (auto& [id, each] : processes_) {
    each.shown = each.members.rows();
    for (const auto& row : each.shown)
      if (each.forgotten.contains(row.about.life) && row.state == member_state::down)
        violated(fmt::format("{} has forgotten {}, and shows it again", each.name, row.about.node));
    judge_seeds(each);
    if (each.is_impostor || !is_settled(each.name))
      continue;
    for (const auto& row : each.shown)
      if (row.state == member_state::down && is_settled(row.about.node) && !has_impostor(row.about.node))
        violated(fmt::format("{} calls {} down, and it lives", each.name, row.about.node));
  }
  for (auto& [id, each] : processes_)
    if (!each.is_impostor && now_ - each.frozen_until > wakes_up)
      judge_word(each);
  for (const auto& each : links_)
    judge_link(*each);
}

const cluster::member_row* member_life::row_of(const std::vector<cluster::member_row>& rows, const std::string& name) {
  const auto found = std::find_if(rows.begin(), rows.end(), [&](const auto& each) { return each.about.node == name; });
  return found == rows.end() ? nullptr : &*found;
}

void member_life::judge_word(const member_process& by) {
  const auto& rows = by.shown;
  for (const auto& row : rows) {
    const auto* called = named(row.about.node);
    if (row.state != member_state::down || called == nullptr || now_ - called->began < word_travels)
      continue;
    for (const auto& third : rows) {
      const auto* witness = named(third.about.node);
      if (third.is_self || third.state != member_state::up || now_ - third.since < word_travels || witness == nullptr ||
          witness->id != third.about.life.id)
        continue;
      const auto& seen = witness->shown;
      const auto* there = row_of(seen, row.about.node);
      if (there != nullptr && there->state == member_state::up && there->about.life.id == row.about.life.id &&
          now_ - there->since > word_travels && is_settled(third.about.node))
        violated(fmt::format("{} calls {} down, and {} reaches it", by.name, row.about.node, third.about.node));
    }
  }
}

void member_life::judge_seeds(const member_process& one) {
  if (!has_seed_name_ || one.is_impostor || !one.names.unanswered(one.members).empty())
    return;
  const auto forgotten = one.members.forgotten_nodes();
  for (const auto& name : names_)
    if (row_of(one.shown, name) == nullptr && std::ranges::count(forgotten, name, &cluster::forgotten::node) == 0)
      violated(fmt::format("{} may found a log, and has never heard of {}, which is among its seeds", one.name, name));
}

bool member_life::is_sound(const member_link& each, int end) {
  const bool is_made = each.is_known[0] && each.is_known[1] && !each.is_broken && now_ - each.made > word_travels;
  const auto* one = find(each.ends[end]);
  const auto* other = find(each.ends[1 - end]);
  return is_made && one != nullptr && other != nullptr && !one->is_impostor && !other->is_impostor &&
         now_ - std::max({disturbed_[one->name], process_disturbed(*other), one->frozen_until, other->frozen_until}) >=
             word_travels;
}

void member_life::judge_cut(member_process& by, const member_link& each) {
  constexpr int mistaken_max = 8;
  const int end = each.ends[0] == by.id ? 0 : 1;
  const auto& other = each.names[1 - end];
  if (is_sound(each, end))
    violated(fmt::format("{} ends its link with {}, which is well", by.name, other));
  if (!has_impostor(other) && !by.members.is_latest(other, each.ends[1 - end]) &&
      ++by.turned_away[each.ends[1 - end]] > mistaken_max)
    violated(fmt::format("{} takes {} for an earlier run of it, again and again", by.name, other));
}

void member_life::judge_link(const member_link& each) {
  for (const int end : {0, 1}) {
    if (!is_sound(each, end))
      continue;
    const auto* one = find(each.ends[end]);
    const auto* other = find(each.ends[1 - end]);
    const auto& rows = one->shown;
    const auto* row = row_of(rows, other->name);
    if (row == nullptr || row->state != member_state::up)
      violated(fmt::format("{} is linked with {}, and does not call it up", one->name, other->name));
  }
}

time_point member_life::process_disturbed(const member_process& one) const {
  const auto found = disturbed_.find(one.name);
  return found == disturbed_.end() || has_impostor(one.name) ? one.began : found->second;
}

bool member_life::has_impostor(const std::string& name) const {
  return std::any_of(processes_.begin(), processes_.end(),
                     [&](const auto& each) { return each.second.is_impostor && each.second.name == name; });
}

void member_life::judge_end() {
  for (auto& [id, each] : processes_)
    judge_view(each);
}

void member_life::judge_view(member_process& one) {
  one.members.review(now_);
  const auto rows = one.members.rows();
  for (const auto& name : names_) {
    auto* other = named(name);
    const auto row = std::find_if(rows.begin(), rows.end(), [&](const auto& each) { return each.about.node == name; });
    const bool is_there = row != rows.end();
    if (other != nullptr && !is_there)
      violated(fmt::format("{} does not know {}", one.name, name));
    else if (other != nullptr && row->state != member_state::up)
      violated(fmt::format("{} calls {} {}, and it is up", one.name, name, static_cast<int>(row->state)));
    else if (other != nullptr && row->about.life.id != other->id)
      violated(fmt::format("{} takes {} for an earlier run of it", one.name, name));
    else if (other == nullptr && is_there && row->state != member_state::down && row->state != member_state::left)
      violated(fmt::format("{} calls {} {}, and it is gone", one.name, name, static_cast<int>(row->state)));
  }
}

} // namespace cafnode::chaos

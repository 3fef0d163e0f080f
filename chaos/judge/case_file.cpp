#include "chaos/judge/case_file.hpp"

#include "chaos/judge/labels.hpp"

#include <algorithm>
#include <set>

namespace cafnode::chaos {

namespace {

/// Whoever meets a ban stays away for as long as bans last, whenever the exchange lifts it.
std::vector<trouble> troubles_of(const exchange_story& exchange, const bounds& limits) {
  auto all = exchange.troubles;
  for (const auto& each : exchange.knocks)
    all.push_back({each.at_us, each.at_us + limits.ban_us + limits.query_deadline_us, "exchange_ban", {}});
  return all;
}

bool ends_nodes(const trouble& one) noexcept {
  return one.type == "kill_node" || one.type == "stop_node" || one.type == "put_back_state";
}

} // namespace

bool case_file::has_restarted(std::int64_t from_us, std::int64_t to_us) const {
  return std::ranges::any_of(told_.troubles, [&](const trouble& one) {
    return ends_nodes(one) && one.from_us <= to_us && (one.to_us < 0 || one.to_us >= from_us);
  });
}

bool uses_proxies(const case_file& all) {
  return std::ranges::any_of(all.told().events,
                             [](const told_event& each) { return each.what.kind == "egress_changed"; });
}

bool is_out_of_weight(std::string_view cause) noexcept {
  return cause.find("has used its budget") != std::string_view::npos ||
         cause.find(" has counted ") != std::string_view::npos;
}

std::string_view field_of(const observe::event& from, std::string_view key) noexcept {
  const auto found = std::ranges::find(from.fields, key, &observe::field::key);
  const auto* text = found == from.fields.end() ? nullptr : std::get_if<std::string>(&found->value);
  return text == nullptr ? std::string_view{} : std::string_view{*text};
}

std::int64_t number_of(const observe::event& from, std::string_view key) noexcept {
  const auto found = std::ranges::find(from.fields, key, &observe::field::key);
  if (found == from.fields.end())
    return 0;
  if (const auto* count = std::get_if<std::uint64_t>(&found->value); count != nullptr)
    return static_cast<std::int64_t>(*count);
  const auto* number = std::get_if<std::int64_t>(&found->value);
  return number == nullptr ? 0 : *number;
}

std::string_view connection_of(const observe::event& from) noexcept {
  return std::string_view{from.subject}.substr(from.subject.rfind('/') + 1);
}

case_file::case_file(const exchange_story& exchange, const testimony& told, const bounds& limits)
    : exchange_{exchange}, told_{told}, limits_{limits}, quiet_{told.troubles, troubles_of(exchange, limits)} {
  const auto file_of = [this](std::string_view label) -> order_file& {
    auto& file = orders_[label];
    file.label = label;
    return file;
  };
  for (const auto& [label, ids] : exchange.ids_by_label)
    for (const auto& id : ids)
      file_of(label).logged.push_back(&exchange.orders.find(id)->second);
  for (const auto& answer : told.answers)
    if (!answer.label.empty())
      file_of(answer.label).answers.push_back(&answer);
  for (const auto& event : told.events)
    if (const auto label = field_of(event.what, "label"); !label.empty())
      file_of(label).events.push_back(&event);
  for (std::size_t i = 0; i < told.looks.size(); ++i) {
    std::size_t doubts = 0;
    for (const auto& order : told.looks[i].orders) {
      file_of(order.label).seen.push_back({told.looks[i].at_us, &order, i});
      doubts += order.in_doubt ? 1 : 0;
    }
    doubts_most_ = std::max(doubts_most_, doubts);
  }
  follow_phases();
  const auto note = [this](const auto& name) {
    names_.emplace(label_code_of(name), name);
    names_.emplace(direct_code_of(name), name);
    names_.emplace(direct_code_of(name).substr(1), name); // of closing labels
  };
  for (const auto& [name, changes] : phases_)
    note(name);
  for (const auto& answer : told.answers)
    note(answer.connection);
  std::set<std::string_view> listed; // a connection that was taken out of its pool has no phases here
  for (const auto& look : told.looks)
    for (const auto& order : look.orders)
      if (listed.insert(order.connection).second)
        note(order.connection);
}

/// A pool's connection moves, and its old owner may tell of its end late: it is live while it is so on any node. A node
/// that is killed does not say what becomes of its connections.
void case_file::follow_phases() {
  std::map<std::string_view, std::set<std::string_view>> live_on; // by connection
  std::multimap<std::int64_t, std::string_view> ends;             // of nodes; empty: of all
  for (const auto& one : told_.troubles)
    if (ends_nodes(one))
      ends.emplace(one.from_us, one.target);
  const auto end_nodes_before = [&](std::int64_t at_us) {
    for (; !ends.empty() && ends.begin()->first < at_us; ends.erase(ends.begin()))
      for (auto& [connection, nodes] : live_on) {
        const auto ended = ends.begin()->second;
        if (std::erase_if(nodes, [ended](std::string_view node) { return ended.empty() || node == ended; }) != 0)
          phases_[connection].emplace_back(ends.begin()->first, !nodes.empty());
      }
  };
  for (const auto& event : told_.events) {
    if (event.what.kind != "phase_changed")
      continue;
    end_nodes_before(event.at_us);
    auto& nodes = live_on[connection_of(event.what)];
    const bool is_live = field_of(event.what, "to") == "live";
    if (is_live)
      nodes.insert(event.node);
    else
      nodes.erase(event.node);
    if (is_live || nodes.empty())
      phases_[connection_of(event.what)].emplace_back(event.at_us, is_live);
  }
  end_nodes_before(INT64_MAX);
}

std::string_view case_file::placer_of(std::string_view label) const {
  const auto head = connection_of_label(label);
  const auto found = names_.find(head);
  return found == names_.end() ? head : found->second;
}

const order_file* case_file::find(std::string_view label) const {
  const auto found = orders_.find(label);
  return found == orders_.end() ? nullptr : &found->second;
}

const std::vector<std::pair<std::int64_t, bool>>& case_file::phases_of(std::string_view connection) const {
  static const std::vector<std::pair<std::int64_t, bool>> none;
  const auto found = phases_.find(connection);
  return found == phases_.end() ? none : found->second;
}

std::int64_t case_file::settled_for(std::string_view connection, std::int64_t at_us) const {
  const auto quiet = quiet_.quiet_for(at_us);
  const auto& phases = phases_of(connection);
  const auto next = std::ranges::upper_bound(phases, at_us, {}, &std::pair<std::int64_t, bool>::first);
  if (next == phases.begin())
    return phases.empty() ? quiet : 0;
  const auto& [since, live] = *std::prev(next);
  return live ? std::min(quiet, at_us - since) : 0;
}

} // namespace cafnode::chaos

#include "chaos/script/scene.hpp"

#include "chaos/script/layout.hpp"
#include "chaos/script/node_targets.hpp"
#include "chaos/ways/way_map.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace cafnode::chaos {

namespace {

constexpr std::string_view client = "/exchange_client";
constexpr std::size_t named_max = 3;                 // in a sentence
constexpr std::int64_t removed_after_us = 2'000'000; // a node that starts lists its connections sooner

bool means(const script_check& what, std::string_view name) {
  if (what.subject == looks_at::node && !is_of_role(what))
    return means_view(what, name);
  return what.subject == looks_at::actor ? means_actor(what.name, name) : means_connection(what.name, name);
}

} // namespace

std::string text_field(const observe::event& from, std::string_view key) {
  const auto found = std::ranges::find(from.fields, key, &observe::field::key);
  const auto* text = found == from.fields.end() ? nullptr : std::get_if<std::string>(&found->value);
  return text == nullptr ? std::string{} : *text;
}

std::string takeover_text(const observe::event& happened) {
  if (std::ranges::count(happened.fields, "acting_ms", &observe::field::key) == 0)
    return {};
  std::string text;
  for (const auto& [key, value] : happened.fields)
    if (key == "epoch" || key.ends_with("_ms"))
      observe::append_text(text += (text.empty() ? "in " : ", ") + key.substr(0, key.find('_')) + " ", value);
  return text + " ms";
}

bool is_meant(const script_check& what, const observe::event& happened) {
  const bool is_of_kind = what.name == "takeover" ? !takeover_text(happened).empty() : happened.kind == what.name;
  return is_of_kind && (what.of.empty() || means_actor(what.of, happened.subject));
}

// -- what is told -----------------------------------------------------------------------------------------------------

void scene::set_phase(std::string_view path, const std::string& phase) {
  const auto connection = connection_at_.find(path);
  if (connection == connection_at_.end())
    return;
  phases_[connection->second] = phase;
  touched_.insert(connection->second);
}

/// What ends takes along what is below it, and no one tells of that. A connection is its client.
void scene::set_actor(const std::string& path, const std::string& state) {
  if (!seen_.cluster.empty() && path.starts_with(sessions_path))
    return; // they come and go with their connections
  actors_[path] = state;
  touched_.insert(path);
  const bool is_up = state == "running" || state == "starting";
  if (is_up)
    return;
  for (auto below = actors_.upper_bound(path + "/"); below != actors_.end() && below->first.starts_with(path + "/");
       ++below) {
    below->second = "gone";
    touched_.insert(below->first);
  }
  for (const auto& [connection, name] : connection_at_)
    if ((connection + std::string{client}).starts_with(path) && phases_[name] != "closed")
      set_phase(connection, "closed");
}

void scene::lose_node(const std::string& name) {
  up_.erase(name);
  roles_[*touched_.insert(name).first] = "gone";
  std::erase_if(views_, [&name](const auto& each) { return each.first.starts_with(name + ">"); });
  if ((has_looked_ && name != first_) || phases_.contains(pool_connection(0)) || !seen_.cluster.empty())
    return;
  for (auto& [path, state] : actors_) {
    state = "gone";
    touched_.insert(path);
  }
  for (const auto& [path, connection] : connection_at_)
    set_phase(path, "closed");
}

void scene::take(const told_event& happened) {
  const auto& what = happened.what;
  if (what.kind == "connection_lost")
    phases_[*touched_.insert(what.subject).first] = "closed";
  else if (what.kind == "phase_changed")
    set_phase(what.subject, text_field(what, "to"));
  else if (what.kind == "node_changed")
    views_[*touched_.insert(happened.node + ">" + what.subject).first] = text_field(what, "to");
  else if (what.kind == "role_changed")
    roles_[*touched_.insert(what.subject).first] = text_field(what, "to");
  else if (what.kind == "node_down")
    lose_node(what.subject);
  else if (what.kind == "supervisor_started" || what.kind == "supervisor_stopped")
    set_actor(what.subject, what.kind == "supervisor_started" ? "running" : "stopped");
  else if (const auto state = text_field(what, "state"); !state.empty() && !text_field(what, "child").empty())
    set_actor(text_field(what, "supervisor") + "/" + text_field(what, "child"), state);
}

// -- what is seen -----------------------------------------------------------------------------------------------------

void scene::believe(states& known, std::string name, const std::string& state, std::int64_t at_us) {
  const auto before = looked_.find(name);
  const bool is_same = before != looked_.end() && before->second == state;
  if (!is_same)
    looked_us_[name] = seen_.read_us;
  const bool is_sure = !has_looked_ || (is_same && !touched_.contains(name) && looked_us_[name] <= at_us);
  if (is_sure)
    known[name] = state;
  looked_[std::move(name)] = state;
}

/// In a running cluster others may change the trees, and an actor that was removed is not one that is away.
void scene::forget_actors_but(const std::vector<seen_actor>& seen) {
  std::set<std::string_view> paths;
  for (const auto& one : seen)
    paths.insert(one.path);
  std::erase_if(actors_,
                [&](const auto& each) { return !paths.contains(each.first) && !touched_.contains(each.first); });
}

/// The same for a connection that a new configuration has removed.
void scene::forget_connections_but(const std::vector<seen_connection>& seen, std::int64_t at_us) {
  std::set<std::string_view> names;
  for (const auto& one : seen)
    names.insert(one.name);
  std::erase_if(phases_, [&](const auto& each) {
    if (names.contains(each.first))
      return false;
    if (std::exchange(looked_[each.first], "unlisted") != "unlisted")
      looked_us_[each.first] = at_us;
    return at_us - looked_us_[each.first] >= removed_after_us;
  });
  std::erase_if(connection_at_,
                [&](const auto& each) { return !names.contains(each.second) && !phases_.contains(each.second); });
}

void scene::take(const sight& seen, std::int64_t at_us) {
  seen_ = seen;
  up_.insert(seen.nodes.begin(), seen.nodes.end());
  if (silent().empty())
    heard_us_ = at_us;
  for (const auto& one : seen.connections) {
    connection_at_.try_emplace(one.path, one.name);
    believe(phases_, one.name, one.phase, at_us);
  }
  for (const auto& one : seen.actors)
    believe(actors_, one.path, one.state, at_us);
  if (!seen.cluster.empty() && actors_.size() > seen.actors.size())
    forget_actors_but(seen.actors);
  if (!seen.cluster.empty())
    forget_connections_but(seen.connections, at_us);
  for (const auto& one : seen.members)
    if (one.by != one.node)
      believe(views_, one.by + ">" + one.node, one.state, at_us);
    else
      believe(roles_, one.node, one.role, at_us);
  for (const auto& view : names_of(ways_named("all", seen.nodes), seen.nodes))
    views_.try_emplace(view, "unknown");
  if (first_.empty() && !seen.nodes.empty())
    first_ = seen.nodes.front();
  has_looked_ = true;
  touched_.clear();
}

std::string scene::silent() const {
  return !phases_.contains(pool_connection(0)) && up_.contains(first_) && std::ranges::count(seen_.nodes, first_) == 0
             ? "no answer from " + first_
             : "";
}

// -- what is asked ----------------------------------------------------------------------------------------------------

const scene::states& scene::of(const script_check& what) const {
  if (is_of_role(what))
    return roles_;
  return what.subject == looks_at::actor ? actors_ : what.subject == looks_at::node ? views_ : phases_;
}

std::uint64_t scene::count(std::string_view name) const {
  const auto live =
      static_cast<std::uint64_t>(std::ranges::count_if(phases_, [](const auto& one) { return one.second == "live"; }));
  if (name == "connections_live")
    return live;
  if (name == "connections_away")
    return phases_.size() - live;
  if (name == "actors_away")
    return static_cast<std::uint64_t>(
        std::ranges::count_if(actors_, [](const auto& one) { return one.second != "running"; }));
  return name == "nodes" ? seen_.nodes.size() : seen_.orders_in_doubt;
}

std::uint64_t scene::figure(const script_check& what) const {
  if (what.subject == looks_at::count)
    return count(what.name);
  const auto metric = seen_.metrics.find(what.name);
  return metric == seen_.metrics.end() ? 0 : static_cast<std::uint64_t>(std::max(0.0, metric->second));
}

bool scene::holds(const script_check& what) const {
  if (what.subject == looks_at::count || what.subject == looks_at::metric) {
    const auto value = figure(what);
    return value >= what.at_least.value_or(0) && value <= what.at_most.value_or(UINT64_MAX);
  }
  bool is_any = false;
  for (const auto& [name, state] : of(what))
    if (means(what, name)) {
      is_any = true;
      if (state != what.state)
        return false;
    }
  return is_any;
}

std::string scene::found(const script_check& what) const {
  if (what.subject == looks_at::count || what.subject == looks_at::metric)
    return fmt::format("{}: {}", what.name, figure(what));
  std::string text;
  std::size_t others = 0;
  for (const auto& [name, state] : of(what))
    if (means(what, name) && state != what.state && ++others <= named_max)
      text += fmt::format("{}{} is {}", text.empty() ? "" : ", ", name, state);
  if (others > named_max)
    text += fmt::format(" and {} more", others - named_max);
  return text.empty() ? "nothing here is called " + what.name : text;
}

} // namespace cafnode::chaos

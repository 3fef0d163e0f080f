#include "chaos/script/scene.hpp"

#include "chaos/script/layout.hpp"
#include "chaos/script/node_targets.hpp"
#include "chaos/script/words.hpp"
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

/// The gateway opens and closes its connections as they are needed. Only one that waits for a restart has failed.
bool comes_and_goes(std::string_view actor, std::string_view state) {
  return state != "waiting" && actor.find("services/gateway/connections/") != std::string_view::npos;
}

bool is_otherwise(const script_check& what, std::string_view name, std::string_view state) {
  return state != what.state && !(what.subject == looks_at::actor && what.name == "all" && comes_and_goes(name, state));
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
  return is_of_kind && (what.of.empty() || covers_actor(what.of, happened.subject));
}

// -- what is told -----------------------------------------------------------------------------------------------------

void scene::set_phase(std::string_view path, const std::string& phase) {
  const auto connection = connection_at_.find(stable_name(path));
  if (connection == connection_at_.end())
    return;
  phases_[connection->second] = phase;
  touched_.insert(connection->second);
}

/// What ends takes along what is below it, and no one tells of that. A connection is its client.
void scene::set_actor(const std::string& path, const std::string& state) {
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
  for (const auto& [connection, name] : connection_at_) {
    const auto its_client = connection + std::string{client};
    const bool is_below = is_at_or_below(its_client, is_pooled(connection) ? local_path(path) : std::string_view{path});
    if (is_below && phases_[name] != "closed" && !is_running(its_client))
      set_phase(connection, "closed");
  }
}

void scene::lose_node(const std::string& name) {
  up_.erase(name);
  roles_[*touched_.insert(name).first] = "gone";
  std::erase_if(views_, [&name](const auto& each) { return each.first.starts_with(name + ">"); });
  for (const auto& [path, state] : actors_)
    if (const auto node = split_target(path).nodes; supervisor_of(path).empty() && (node.empty() || node == name))
      set_actor(path, "gone");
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
  // Looks may miss a whole outage, and show its end while the events of its beginning are still being taken.
  if (!is_same || touched_.contains(name))
    looked_us_[name] = seen_.read_us;
  const bool is_sure = !has_looked_ || (is_same && !touched_.contains(name) && looked_us_[name] <= at_us);
  if (is_sure)
    known[name] = state;
  looked_[std::move(name)] = state;
}

/// An actor that was removed, or that has moved, is not away. An actor of a pool's connection that no node runs is.
void scene::forget_actors_but(const sight& seen) {
  std::set<std::string_view> listed, unplaced;
  for (const auto& connection : seen.connections)
    if (is_pooled(connection.path))
      unplaced.insert(connection.path);
  for (const auto& actor : seen.actors) {
    listed.insert(actor.path);
    unplaced.erase(local_path(actor.path));
  }
  for (auto known = actors_.begin(); known != actors_.end();) {
    const auto path = local_path(known->first);
    if (listed.contains(known->first) || touched_.contains(known->first))
      ++known;
    else if (unplaced.contains(path) || unplaced.contains(supervisor_of(path)))
      (known++)->second = "gone";
    else
      known = actors_.erase(known);
  }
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
  auto before = std::exchange(seen_, seen);
  if (seen.nodes.empty()) { // silence does not bring a figure down to zero
    seen_.orders_in_doubt = std::max(seen.orders_in_doubt, before.orders_in_doubt);
    seen_.metrics = std::move(before.metrics);
  }
  up_.insert(seen.nodes.begin(), seen.nodes.end());
  if (silent().empty())
    heard_us_ = at_us;
  for (const auto& one : seen.connections) {
    connection_at_.try_emplace(one.path, one.name);
    believe(phases_, one.name, one.phase, at_us);
  }
  for (const auto& one : seen.actors)
    believe(actors_, one.path, one.state, at_us);
  if (!seen.nodes.empty())
    forget_actors_but(seen);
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
    return static_cast<std::uint64_t>(std::ranges::count_if(
        actors_, [](const auto& one) { return one.second != "running" && !comes_and_goes(one.first, one.second); }));
  if (name == "orders_open")
    return seen_.orders_open;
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
      if (is_otherwise(what, name, state))
        return false;
    }
  return is_any;
}

bool scene::has_subject(const script_check& what) const {
  const auto sort = what.subject == looks_at::event ? subject_of_event(what.name) : std::nullopt;
  if (what.subject != looks_at::actor && sort != event_subject::actor && sort != event_subject::supervisor)
    return true;
  const auto& target = sort ? what.of : what.name;
  return std::ranges::any_of(actors_, [&target](const auto& known) { return covers_actor(target, known.first); });
}

bool scene::is_running(std::string_view actor) const {
  const auto runs = [this](std::string_view path) {
    const auto known = actors_.find(path);
    return known != actors_.end() && known->second == "running";
  };
  if (!is_pooled(actor))
    return runs(actor);
  return std::ranges::any_of(
      roles_, [&](const auto& node) { return runs(fmt::format("{}:/{}", node.first, local_path(actor))); });
}

bool scene::lacks_master() const {
  return roles_.size() > 1 && std::ranges::none_of(roles_, [](const auto& node) { return node.second == "MASTER"; });
}

std::string no_subject_text(const script_check& what) {
  return fmt::format("not checked: no tree had an actor called '{}'", what.of.empty() ? what.name : what.of);
}

std::string scene::found(const script_check& what) const {
  if (what.subject == looks_at::count || what.subject == looks_at::metric)
    return fmt::format("{}: {}", what.name, figure(what));
  std::string text;
  std::size_t others = 0;
  for (const auto& [name, state] : of(what))
    if (means(what, name) && is_otherwise(what, name, state) && ++others <= named_max)
      text += fmt::format("{}{} is {}", text.empty() ? "" : ", ", name, state);
  if (others > named_max)
    text += fmt::format(" and {} more", others - named_max);
  return text.empty() ? "nothing here is called " + what.name : text;
}

} // namespace cafnode::chaos

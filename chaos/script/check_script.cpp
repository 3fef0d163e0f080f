#include "chaos/script/check_script.hpp"

#include "chaos/plan/catalogue.hpp"
#include "chaos/script/map_reader.hpp"
#include "chaos/script/node_targets.hpp"
#include "chaos/script/remote_rules.hpp"
#include "chaos/script/script_venue.hpp"
#include "chaos/script/words.hpp"
#include "chaos/ways/way_map.hpp"
#include "conf/scalar.hpp"
#include "runtime/base/actor_names.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <functional>

namespace cafnode::chaos {

using conf::fault_code;

namespace {

constexpr std::string_view simulation = "simulation";

bool is_in(const fault_kind& kind, std::string_view world) {
  return world == simulation ? kind.in_simulation : kind.on_processes;
}

void each_fault(const script& made, const std::function<void(const script_fault&)>& take) {
  for (const auto& step : made.steps)
    std::ranges::for_each(step.faults, take);
  for (const auto& one : made.random.faults)
    take(one.what);
  if (made.sweep)
    take(made.sweep->fault);
}

void each_check(const script& made, const std::function<void(const script_check&)>& take) {
  std::ranges::for_each(made.guard, take);
  std::ranges::for_each(made.invariants, take);
  std::ranges::for_each(made.steady.checks, take);
  for (const auto& step : made.steps)
    for (const auto& expected : step.expects)
      take(expected.what);
}

/// The simulation has neither a node's metrics, nor the telemetry that reports on its log and its journal.
bool needs_processes(const script_check& check) {
  return check.subject == looks_at::metric ||
         (check.subject == looks_at::event && (check.name == "log_failing" || check.name == "journal_alarm" ||
                                               subject_of_event(check.name) == event_subject::key));
}

std::string hint_for(std::string_view target, const std::vector<std::string>& names) {
  std::vector<std::string> paths;
  std::vector<std::string_view> ends;
  for (const auto& name : names) {
    const auto path = local_path(name);
    paths.emplace_back(path);
    if (const auto end = path.substr(path.rfind('/') + 1); std::ranges::find(ends, end) == ends.end())
      ends.push_back(end);
  }
  const auto found = base::resolve_actor_name(local_path(target), paths);
  auto meant = found.nearest;
  if (!found.matches.empty()) // only the node is wrong
    meant = names[static_cast<std::size_t>(std::ranges::find(paths, found.matches.front()) - paths.begin())];
  else if (const auto nodes = split_target(target).nodes; !nodes.empty() && !meant.empty())
    meant = fmt::format("{}:{}", nodes, meant);
  return meant.empty() ? perhaps_meant(target, ends) : fmt::format("did you mean '{}'?", meant);
}

/// The actors under each name that they may have in a run.
std::vector<std::string> possible_actors(const layout& there) {
  std::vector<std::string> names;
  for (const auto& actor : there.actors)
    if (!is_pooled(actor))
      names.push_back(actor);
    else
      for (const auto& node : there.nodes)
        names.push_back(fmt::format("{}:/{}", node, actor));
  return names;
}

/// Each subject that an event of this sort may have.
std::vector<std::string> possible_subjects(event_subject sort, const layout& there) {
  if (sort == event_subject::node)
    return there.nodes;
  std::vector<std::string> names;
  for (const auto& actor : possible_actors(there)) {
    const auto above = supervisor_of(actor);
    const bool is_client = actor.ends_with("/exchange_client");
    const auto connection = above.substr(above.rfind('/') + 1);
    if (sort == event_subject::actor || (sort == event_subject::root && above.empty()))
      names.push_back(actor);
    else if (sort == event_subject::supervisor || (sort == event_subject::connection && is_client))
      names.emplace_back(above.empty() ? std::string_view{actor} : above);
    else if (sort == event_subject::pool_connection && is_client && is_pooled(actor))
      names.emplace_back(connection);
    else if (sort == event_subject::pool && is_client && is_pooled(actor))
      names.emplace_back(connection.substr(0, connection.rfind('-')));
  }
  return names;
}

class checker {
public:
  checker(const layout& there, std::string_view world, conf::fault_sink& sink)
      : there_{there}, world_{world}, sink_{sink} {}

  void check(const script_fault& one) {
    const auto* kind = find_fault_kind(one.what.type);
    if (kind == nullptr)
      return; // said already
    if (kind->at == aim::proxy && there_.proxies.empty())
      return refuse(one.where, fmt::format("{} needs proxies that this runner has started", kind->type),
                    "add 'stage: {proxies: 3}', and run it on real processes without --addr or --node");
    if (!world_.empty() && !is_in(*kind, world_))
      sink_.add(fault_code::contradiction, one.where, {},
                fmt::format("{} cannot be done {}", kind->type,
                            world_ == simulation ? "in the simulation" : "on real processes"),
                "caf-chaos faults says what can");
    if (kind->course == course_of::back && !there_.starts_again)
      sink_.add(fault_code::contradiction, one.where, {},
                fmt::format("{} needs a node that this runner has started", kind->type),
                "it could not start another one again: leave out --node, or use --addr where a service manager "
                "restarts the nodes");
    const auto struck = struck_by(one.what, there_);
    if (kind->type == "flood_actor")
      check_flood(one, struck.size());
    if ((kind->at == aim::link || kind->type == "kill_agent") && there_.nodes.size() < 2)
      refuse_alone(one.where);
    else if (kind->type == "push_config" && !struck.empty() && struck.front() != there_.nodes.front())
      refuse(one.where, "changes are pushed to " + there_.nodes.front() + ", which has the connections");
    else if (struck.empty())
      blame(one.where, one.what.target,
            kind->at == aim::actor                           ? there_.actors
            : kind->at == aim::proxy                         ? proxy_targets(there_)
            : kind->at == aim::node || kind->at == aim::link ? node_selectors()
                                                             : there_.connections);
    else if (one.picks_one)
      require(one.where, one.what.target, possible_actors(there_), means_actor);
  }

  void check(const script_check& one) {
    if (one.subject == looks_at::connection)
      require(one.where, one.name, there_.connections, means_connection);
    else if (one.subject == looks_at::actor)
      require(one.where, one.name, possible_actors(there_), means_actor);
    else if (one.subject == looks_at::event)
      check_event(one);
    else if (one.subject == looks_at::node)
      check_view(one);
    else if (one.subject == looks_at::count)
      check_count(one);
    else if (one.subject == looks_at::metric && world_ == simulation)
      sink_.add(fault_code::contradiction, one.where, {}, "the simulation has no metrics",
                "look at a count or at events");
  }

private:
  void refuse(conf::position where, std::string why, std::string hint = {}) {
    sink_.add(fault_code::contradiction, where, {}, std::move(why), std::move(hint));
  }

  void refuse_alone(conf::position where) {
    refuse(where, "this needs a cluster", "add 'stage: {nodes: 3}', or name a node of a running cluster with --addr");
  }

  [[nodiscard]] std::vector<std::string> node_selectors() const {
    auto names = there_.nodes;
    for (const auto& each : there_.cluster)
      names.insert(names.end(), {each.region, "master", "hedge", "home"});
    return names;
  }

  void require(conf::position where, std::string_view target, const std::vector<std::string>& names,
               bool (*means)(std::string_view, std::string_view)) {
    if (std::ranges::none_of(names, [&](const std::string& name) { return means(target, name); }))
      blame(where, target, names);
  }

  /// An event that cannot come would pass every check that forbids it.
  void check_event(const script_check& check) {
    const auto sort = subject_of_event(check.name);
    if (!sort)
      return; // said already
    if (sort == event_subject::proxy)
      return check_egress_event(check);
    if (needs_processes(check) && world_ == simulation)
      return refuse(check.where, fmt::format("{} never comes in the simulation", check.name));
    if (sort == event_subject::key)
      return check_key_event(check);
    if (sort == event_subject::node && check.name != "node_down" && check.name != "node_up" && there_.nodes.size() < 2)
      return refuse_alone(check.where);
    const auto subjects = possible_subjects(*sort, there_);
    if (subjects.empty() && (sort == event_subject::pool || sort == event_subject::pool_connection))
      return refuse(check.where, fmt::format("{} never comes without a pool", check.name),
                    "add 'stage: {nodes: 3, pool: {}}'");
    const auto is_covered = [&check](const std::string& name) { return covers_actor(check.of, name); };
    if (check.of.empty() || std::ranges::any_of(subjects, is_covered))
      return;
    if (subjects.empty() || std::ranges::none_of(possible_actors(there_), is_covered))
      return blame(check.where, check.of, subjects);
    refuse(check.where, fmt::format("{} is never an event of '{}'", check.name, conf::printable(check.of, 80)),
           fmt::format("it has subjects such as '{}'", stable_name(subjects.back())));
  }

  /// A running node may have proxies of its own, whose names are not known here.
  void check_egress_event(const script_check& one) {
    if (!there_.is_running && there_.proxies.empty())
      refuse(one.where, fmt::format("{} never comes without proxies", one.name), "add 'stage: {proxies: 3}'");
    else if (!one.of.empty())
      refuse(one.where, fmt::format("{} is counted for all proxies together", one.name), "take 'of' out");
  }

  void check_key_event(const script_check& check) {
    const auto is_program = [](const std::string& actor) { return actor.contains("services/programs/"); };
    if (std::ranges::none_of(there_.actors, is_program))
      refuse(check.where, fmt::format("{} never comes without a program", check.name),
             there_.is_running ? "`cafctl program serve` offers one" : "add 'program: true' to the stage");
    else if (!check.of.empty())
      refuse(check.where, fmt::format("{} is counted for all keys together", check.name), "take 'of' out");
  }

  void check_view(const script_check& one) {
    const auto views = names_of(ways_named("all", there_.nodes), there_.nodes);
    if (views.empty())
      refuse_alone(one.where);
    else if (std::ranges::none_of(views, [&one](const std::string& view) { return means_view(one, view); }))
      refuse(one.where, "'node' and 'seen_by' name no two nodes",
             fmt::format("there are {}", fmt::join(there_.nodes, ", ")));
  }

  /// A node takes so many messages for all that it floods at once.
  void check_flood(const script_fault& one, std::size_t actors) {
    constexpr std::uint64_t most = 1'000'000;
    const auto each = conf::read_unsigned(value_of(one.what, "messages"));
    if (each && each.value() * actors > most)
      refuse(one.where, fmt::format("{} messages for each of {} actors are more than {}", each.value(), actors, most),
             "name fewer actors, or fewer messages");
  }

  /// What there is bounds what can be counted.
  void check_count(const script_check& one) {
    const auto most = one.name == "nodes"                   ? there_.nodes.size()
                      : one.name == "actors_away"           ? there_.actors.size()
                      : one.name.starts_with("connections") ? there_.connections.size()
                                                            : SIZE_MAX;
    const auto allowed = std::min(one.at_most.value_or(SIZE_MAX), one.rises_at_most.value_or(SIZE_MAX));
    if (most == SIZE_MAX)
      return;
    if (one.at_least.value_or(0) > most)
      refuse(one.where, fmt::format("this never holds: {} is {} at most", one.name, most));
    else if (one.at_least.value_or(0) == 0 && allowed >= most && allowed != SIZE_MAX)
      refuse(one.where, fmt::format("this holds whatever happens: {} is {} at most", one.name, most));
  }

  void blame(conf::position where, std::string_view target, const std::vector<std::string>& names) {
    sink_.add(fault_code::bad_value, where, {}, fmt::format("nothing here is called '{}'", conf::printable(target, 80)),
              hint_for(target, names));
  }

  const layout& there_;
  std::string_view world_;
  conf::fault_sink& sink_;
};

} // namespace

void check_script(const script& made, const layout& there, std::string_view world, conf::fault_sink& sink) {
  checker all{there, world, sink};
  if (world == simulation && made.stage.proxies > 0)
    sink.add(fault_code::contradiction, {}, "stage.proxies", "a script has proxies on real processes only",
             "leave out --world simulation");
  if (!made.is_on_running_cluster && made.stage.nodes > 1 && !made.stage.pool && has_workload(made))
    sink.add(fault_code::contradiction, {}, "workload", "in a cluster, a node's own connections open no positions",
             "add `pool: {}` to the stage");
  each_fault(made, [&](const script_fault& one) {
    all.check(one);
    if (auto why = why_not_on(made.stage.venue, one.what))
      sink.add(fault_code::contradiction, one.where, {}, std::move(*why), "take it out, or name another venue");
  });
  each_check(made, [&](const script_check& one) { all.check(one); });
  for (const auto& one : made.workload.operations)
    if (one.connection >= there.connections.size())
      sink.add(
          fault_code::out_of_range, {}, "workload.operations",
          fmt::format("an operation is for connection {}, and there are {}", one.connection, there.connections.size()));
  if (world.empty() && !runs_in(made, simulation) && !runs_in(made, "processes"))
    sink.add(fault_code::contradiction, {}, {},
             "no world has all faults of this script: some are of the simulation "
             "alone, others of real processes",
             "make two scripts of it");
}

std::vector<script_fault> faults_of(const script& made) {
  std::vector<script_fault> all;
  each_fault(made, [&all](const script_fault& one) { all.push_back(one); });
  return all;
}

bool has_fault(const script& made, std::string_view type) {
  bool is_found = false;
  each_fault(made, [&](const script_fault& one) { is_found = is_found || one.what.type == type; });
  return is_found;
}

bool runs_in(const script& made, std::string_view world) {
  bool runs = made.stage.proxies == 0 || world != simulation;
  each_fault(made, [&](const script_fault& one) {
    const auto* kind = find_fault_kind(one.what.type);
    runs = runs && (kind == nullptr || is_in(*kind, world));
  });
  each_check(made, [&](const script_check& one) { runs = runs && (!needs_processes(one) || world != simulation); });
  return runs;
}

} // namespace cafnode::chaos

#include "apps/ctl/cluster_upgrade.hpp"

#include "apps/ctl/backup_commands.hpp"
#include "apps/ctl/last_words.hpp"
#include "apps/ctl/output.hpp"
#include "apps/ctl/show.hpp"
#include "control/generated/received.hpp"
#include "runtime/base/level.hpp"
#include "runtime/base/standard_output.hpp"

#include <fmt/chrono.h>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstdio>
#include <future>
#include <map>
#include <set>
#include <thread>
#include <unistd.h>

namespace cafnode::ctl {

namespace {

using std::chrono::milliseconds;
using std::chrono::steady_clock;
using name_set = std::set<std::string>;

constexpr milliseconds poll_interval{50};
constexpr auto how_to_go_on = "if a node is down, its log says why: repair that, and start it by hand. If a node still "
                              "runs the old release, run this command again, at an upgraded node if most are upgraded";

struct upgrade_plan {
  std::int64_t node_count = 0;
  name_set restarted;
  name_set unheard;                             // of the restarted nodes: down, or of another level than the asked node
  std::map<std::string, std::int64_t> live_max; // of each pool that has no node for its other connections
  std::string old_run;                          // the incarnation of the asked node; empty: it is upgraded already
  std::string next_master;                      // for its own connections; empty: any node
};

struct command_result {
  std::string node;
  std::string failure;
  milliseconds took{};
};

using running_command = std::shared_future<command_result>;

milliseconds time_since(steady_clock::time_point start) {
  return std::chrono::duration_cast<milliseconds>(steady_clock::now() - start);
}

void announce(const options& chosen, const std::string& text) {
  if (!chosen.as_json)
    base::write_error(text + "\n");
}

bool is_linked(received<api::cluster_member> member) {
  return member.state() == "up" || member.state() == "draining";
}

std::int64_t live_connections(received<api::pool> pool) {
  return std::ranges::count_if(pool.connections(), [](auto connection) { return connection.state() == "live"; });
}

std::string own_incarnation(received<api::node_list> nodes) {
  for (const auto member : nodes.nodes())
    if (member.self().get())
      return text_of(member.incarnation());
  return {};
}

/// A log on etcd has no seats for absent nodes, and a restarted node lists only the nodes that it has met.
upgrade_plan make_plan(const options& chosen, received<api::master_status> log, received<api::node_list> nodes) {
  upgrade_plan plan;
  for (const auto seat : log.seats())
    plan.restarted.insert(text_of(seat.node()));
  for (const auto member : nodes.nodes())
    plan.restarted.insert(text_of(member.name()));
  plan.unheard = plan.restarted;
  auto all_nodes = plan.restarted;
  const bool is_upgraded = log.level().get() == base::level;
  for (const auto member : nodes.nodes()) {
    if (is_linked(member))
      plan.unheard.erase(text_of(member.name()));
    if (is_linked(member) && is_upgraded)
      plan.restarted.erase(text_of(member.name()));
  }
  for (const auto& refused : refused_nodes(nodes))
    if (!refused.name.empty()) {
      plan.restarted.insert(refused.name);
      plan.unheard.erase(refused.name);
      all_nodes.insert(refused.name);
    }
  plan.node_count = std::ssize(all_nodes);
  if (!is_upgraded)
    plan.old_run = own_incarnation(nodes);
  if (!is_given(log.master()))
    return plan;
  if (may_have_own_connections(chosen, log))
    plan.next_master = text_of(log.master());
  const response<api::pool_list> pools = client{chosen.where, chosen.timeout}.get("/api/v1/pools");
  for (const auto pool : pools.body().pools())
    if (!is_given(pool.next_node()))
      plan.live_max[text_of(pool.name())] = live_connections(pool);
  return plan;
}

/// What a restart of all nodes would do to the pools that their user has not asked for; empty: nothing.
std::string why_unsafe(const options& chosen, const upgrade_plan& plan, received<api::master_status> log) {
  if (plan.old_run.empty()) {
    // Only the old nodes know the orders of a log that they still lead.
    const bool do_old_nodes_lead =
        !is_given(log.master()) && 2 * (std::ssize(plan.restarted) - std::ssize(plan.unheard)) > plan.node_count;
    return do_old_nodes_lead ? "most nodes still run the old release: ask one of those, which can check the orders and "
                               "save a backup; --force goes on without"
                             : "";
  }
  const client node{chosen.where, chosen.timeout};
  const response<api::pool_list> pools = node.get("/api/v1/pools");
  for (const auto pool : pools.body().pools()) {
    if (pool.durability() == "local")
      return fmt::format("the pool {} has `durability: local`, with which this release does not start: change it to "
                         "`direct` or `quorum` first; --force goes on if no node's file has it",
                         pool.name());
    if (pool.cover() == "on_loss")
      return fmt::format("the pool {} has `cover: on_loss`, so a node that returns late would make it close its "
                         "positions: set `cover: none` for the upgrade; --force goes on",
                         pool.name());
  }
  return why_orders_would_end(node);
}

bool ask_user(const std::string& question, bool by_default) {
  base::write_error(question + (by_default ? " [Y/n] " : " [y/N] "));
  std::string said;
  for (int letter = std::getchar(); letter != EOF && letter != '\n'; letter = std::getchar())
    said += static_cast<char>(letter);
  return said.empty() ? by_default : said.front() == 'y' || said.front() == 'Y';
}

/// Says what will happen, asks at a terminal, and saves the backup. Anything but `ok` ends the command.
exit_code prepare(const options& chosen, const roll_request& request, const upgrade_plan& plan) {
  announce(chosen, fmt::format("This is an upgrade to a later level, so trading will pause. Protective stops stay at "
                               "the exchange.\nThese nodes restart together: {}",
                               fmt::join(plan.restarted, ", ")));
  for (const auto& name : plan.unheard)
    announce(chosen, name + " is not heard: it may be down. The command runs for it too");
  const bool asks = !request.is_confirmed && ::isatty(STDIN_FILENO) == 1 && ::isatty(STDERR_FILENO) == 1;
  if (asks && !ask_user("Go on?", false))
    return fail(chosen, {exit_code::failed, "not_confirmed", "nothing was restarted", {}});
  if (request.omits_backup)
    return exit_code::ok;
  backup_request backup;
  backup.file = request.backup_file;
  if (backup.file.empty() && plan.old_run.empty()) {
    announce(chosen, "No backup is saved: the asked node is upgraded already, so its backup would be no way back");
    return exit_code::ok;
  }
  if (backup.file.empty()) {
    backup.file = fmt::format("before-upgrade-{:%Y%m%dT%H%M%S}Z.backup", fmt::gmtime(std::chrono::system_clock::now()));
    if (asks && !ask_user("A backup is the only way back. Save it as " + backup.file + "?", true))
      return exit_code::ok;
  }
  const auto saved = save_backup(chosen, backup);
  announce(chosen, saved == exit_code::ok
                       ? "The backup is " + backup.file
                       : "Nothing was restarted. --backup names another file, and --no-backup goes without");
  return saved;
}

/// Watches the cluster through the asked node, which may restart meanwhile.
class upgrade_watch {
public:
  upgrade_watch(const options& chosen, const upgrade_plan& plan)
      : chosen_{chosen}, node_{chosen.where, chosen.timeout}, plan_{plan} {}

  /// Empty: the upgraded cluster trades, on at least one connection of each pool.
  [[nodiscard]] std::string why_paused() const {
    const response<api::master_status> log = node_.get("/api/v1/master");
    if (!log)
      return log.fault().message;
    if (log.body().level().get() != base::level)
      return text_of(log.body().node()) +
             (is_in_vain() ? " has restarted with its old program: install this release on all nodes"
                           : " has not restarted: check the command of --with");
    if (!is_given(log.body().master()))
      return "there is no master: " + text_of(log.body().why_not());
    const response<api::pool_list> pools = node_.get("/api/v1/pools");
    if (!pools || is_given(pools.body().behind()))
      return pools ? text_of(pools.body().behind()) : pools.fault().message;
    for (const auto pool : pools.body().pools())
      if (auto why = why_too_few_live(pool, 1); !why.empty())
        return why;
    return {};
  }

  /// Empty: all nodes but the `excused` ones are linked at this level, and all connections are live.
  [[nodiscard]] std::string why_incomplete(const name_set& excused) const {
    const response<api::node_list> nodes = node_.get("/api/v1/nodes");
    if (!nodes)
      return nodes.fault().message;
    for (const auto& refused : refused_nodes(nodes.body()))
      if (!excused.contains(refused.name))
        return refused.why;
    auto missing = plan_.restarted;
    std::erase_if(missing, [&excused](const auto& name) { return excused.contains(name); });
    for (const auto member : nodes.body().nodes())
      if (is_linked(member))
        missing.erase(text_of(member.name()));
    if (!missing.empty())
      return fmt::format("not back: {}", fmt::join(missing, ", "));
    const response<api::pool_list> pools = node_.get("/api/v1/pools");
    for (const auto pool : pools.body().pools())
      if (auto why = why_too_few_live(pool, std::ranges::distance(pool.connections())); !why.empty())
        return why;
    return pools ? "" : pools.fault().message;
  }

  /// Whether the asked node has restarted with its old program, so that waiting is of no use.
  [[nodiscard]] bool is_in_vain() const {
    const response<api::node_list> nodes = node_.get("/api/v1/nodes");
    if (!nodes || own_incarnation(nodes.body()) == plan_.old_run)
      return false;
    const response<api::master_status> log = node_.get("/api/v1/master");
    return log && log.body().level().get() != base::level;
  }

  /// Asks `why_not` until it gives an empty text, or until `end`.
  template<class Check>
  [[nodiscard]] std::string await(steady_clock::time_point end, const Check& why_not) const {
    for (;; std::this_thread::sleep_for(poll_interval))
      if (auto why = why_not(); why.empty() || steady_clock::now() > end || is_in_vain())
        return why;
  }

private:
  /// A pool need not have more live connections than it could have before the upgrade.
  [[nodiscard]] std::string why_too_few_live(received<api::pool> pool, std::int64_t wanted) const {
    if (const auto before = plan_.live_max.find(text_of(pool.name())); before != plan_.live_max.end())
      wanted = std::min(wanted, before->second);
    std::string trouble;
    for (const auto connection : pool.connections()) {
      if (wanted <= 0)
        break;
      if (auto why = why_not_live(connection); why.empty())
        --wanted;
      else
        trouble = std::move(why);
    }
    return wanted > 0 ? trouble : "";
  }

  /// The owner is asked too, since the log shows a connection as live until it has heard of the owner's restart.
  [[nodiscard]] std::string why_not_live(received<api::pool_connection_detail> connection) const {
    const auto name = text_of(connection.name());
    if (connection.state() != "live")
      return fmt::format("{} is {}: {}", name, connection.state(), connection.trouble());
    auto owner = chosen_.where;
    owner.relay = text_of(connection.node());
    const response<api::connection> session =
        client{owner, chosen_.timeout}.get("/api/v1/connections/" + percent_encoded(name));
    return session.body().phase() == "live" ? "" : fmt::format("{} is not live on {}", name, owner.relay);
  }

  const options& chosen_;
  client node_;
  const upgrade_plan& plan_;
};

bool has_failed(const running_command& command) {
  return command.wait_for(milliseconds{0}) == std::future_status::ready && !command.get().failure.empty();
}

std::vector<running_command> start_commands(const options& chosen, const roll_request& request, const name_set& nodes) {
  std::vector<running_command> commands;
  for (const auto& name : nodes) {
    const auto command = command_for(name, request.command);
    announce(chosen, fmt::format("{}: running `{}`", name, command));
    commands.push_back(std::async(std::launch::async, [name, command, time_max = request.step_max] {
      const auto start = steady_clock::now();
      auto failure = run_shell(command, time_max);
      return command_result{.node = name, .failure = std::move(failure), .took = time_since(start)};
    }));
  }
  return commands;
}

/// `pause` is zero if the upgraded nodes were trading before the restart.
void print_result(const options& chosen, milliseconds pause, milliseconds slowest_command) {
  if (chosen.as_json)
    put(json_line(boost::json::object{{"paused_ms", pause.count()}, {"command_ms", slowest_command.count()}}));
  else if (pause.count() == 0)
    put("the upgraded nodes were trading already\n");
  else
    put(fmt::format("trading paused for {} ms; the slowest restart command took {} ms\n", pause.count(),
                    slowest_command.count()));
}

exit_code restart_together(const options& chosen, const roll_request& request, const upgrade_plan& plan) {
  const last_words at_interrupt{"cafctl: the upgrade may be half done: run the command again\n"};
  const upgrade_watch watch{chosen, plan};
  const bool was_trading = watch.why_paused().empty();
  const auto start = steady_clock::now();
  const auto commands = start_commands(chosen, request, plan.restarted);
  // The pause is measured while the commands run, since the command for a machine that is down may hang.
  std::string why_paused;
  static_cast<void>(watch.await(start + 2 * request.step_max, [&] {
    why_paused = watch.why_paused();
    return std::ranges::all_of(commands, has_failed) ? "" : why_paused;
  }));
  const auto pause = was_trading ? milliseconds{0} : time_since(start);
  std::vector<std::string> failures;
  name_set failed_nodes;
  milliseconds slowest_command{0};
  for (const auto& command : commands) {
    const auto& result = command.get();
    slowest_command = std::max(slowest_command, result.took);
    if (!result.failure.empty()) {
      failures.push_back(result.failure);
      failed_nodes.insert(result.node);
    }
  }
  if (why_paused.empty())
    print_result(chosen, pause, slowest_command);
  const auto end = steady_clock::now() + (why_paused.empty() ? request.step_max : milliseconds{0});
  auto why_incomplete = watch.await(end, [&] { return watch.why_incomplete(failed_nodes); });
  if (why_incomplete.empty() && !failed_nodes.empty())
    why_incomplete = watch.why_incomplete({});
  if (!why_incomplete.empty() && why_incomplete != why_paused)
    failures.push_back(std::move(why_incomplete));
  if (!why_paused.empty())
    failures.push_back(why_paused);
  if (why_paused.empty() && !plan.next_master.empty()) {
    const client node{chosen.where, chosen.timeout};
    const auto transfer = [&] { return transfer_master(node, plan.next_master); };
    if (failed_nodes.contains(plan.next_master) || !watch.await(end, transfer).empty())
      failures.push_back(own_orders_wait(plan.next_master));
  }
  if (!failures.empty())
    return stop_roll(chosen, fmt::format("the upgrade is not finished: {}", fmt::join(failures, "; ")), how_to_go_on);
  announce(chosen, "All nodes are upgraded");
  return exit_code::ok;
}

} // namespace

exit_code upgrade_cluster(const options& chosen, const roll_request& request, received<api::master_status> log,
                          received<api::node_list> nodes) {
  const auto plan = make_plan(chosen, log, nodes);
  if (plan.restarted.empty())
    return stop_roll(chosen, "nothing was restarted: a node of an earlier level has not said its name yet; try again");
  if (!std::ranges::all_of(plan.restarted, is_safe_in_shell))
    return stop_roll(chosen, "a node's name has characters that are not safe in a shell command");
  if (const auto why = request.by_force ? "" : why_unsafe(chosen, plan, log); !why.empty())
    return stop_roll(chosen, "nothing was restarted: " + why);
  const auto prepared = prepare(chosen, request, plan);
  return prepared == exit_code::ok ? restart_together(chosen, request, plan) : prepared;
}

} // namespace cafnode::ctl

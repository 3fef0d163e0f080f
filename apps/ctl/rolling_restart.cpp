// `cafctl node roll`.
#include "apps/ctl/backup_commands.hpp"
#include "apps/ctl/cluster_upgrade.hpp"
#include "apps/ctl/last_words.hpp"
#include "apps/ctl/output.hpp"
#include "apps/ctl/pool_commands.hpp"
#include "apps/ctl/show.hpp"
#include "control/generated/received.hpp"
#include "runtime/base/level.hpp"
#include "runtime/base/standard_output.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <set>
#include <thread>

namespace cafnode::ctl {

namespace {

class roller {
public:
  roller(const options& chosen, bool by_force, std::chrono::milliseconds step_max)
      : node_{chosen.where, chosen.timeout}, by_force_{by_force}, is_quiet_{chosen.as_json}, step_max_{step_max} {}

  /// Each gives why it has not gone on; empty: it has.
  [[nodiscard]] std::string roll(const std::string& name, const std::string& command) {
    if (auto why = until([&] { return why_unwell({}); }); !why.empty())
      return why;
    const auto before = incarnation_of(name);
    announce(name, "draining");
    if (const auto drained = node_.change("POST", "/api/v1/nodes/" + name + (by_force_ ? "/drain?force" : "/drain"));
        !drained)
      return drained.fault().message + (drained.fault().hint.empty() ? "" : "; " + drained.fault().hint);
    auto why = until([&] { return why_unwell(name); });
    if (why.empty()) {
      announce(name, "running `" + command + "`");
      why = run_shell(command, step_max_);
    }
    if (why.empty()) {
      announce(name, "waiting for its return");
      why = until([&] {
        const auto now = incarnation_of(name);
        return now.empty() || now == before ? name + " is down, or has not restarted" : why_unwell({});
      });
    }
    restarted_.insert(name);
    return why.empty() || node_.change("POST", "/api/v1/nodes/" + name + "/undrain")
               ? why
               : why + "; it may still be marked as drained";
  }

  [[nodiscard]] std::string make_master(const std::string& name) const {
    announce(name, "making it master again, for its own connections");
    return until([&] { return transfer_master(node_, name); });
  }

  /// What would stop it half way; each drain looks again for orders that it would cancel.
  [[nodiscard]] std::string why_not_begun(received<api::master_status> log) const {
    if (std::ranges::count_if(log.seats(), [](auto each) { return each.suffrage() == "voter"; }) < 2)
      return "the only voter has nobody to hand over to: `cafctl node promote` two others first";
    for (const auto seat : log.seats())
      if (!seat.heard().get())
        return text_of(seat.node()) + " is not heard";
    const auto why = by_force_ ? "" : why_orders_would_end(node_);
    return why.empty() ? why_unwell({}) : why;
  }

  /// Every node is heard and can take connections, and all of these are live, on others than `emptied`.
  [[nodiscard]] std::string why_unwell(const std::string& emptied) const {
    const response<api::pool_list> pools = node_.get("/api/v1/pools");
    const response<api::master_status> log = node_.get("/api/v1/master");
    if (!pools || !log)
      return (pools ? log.fault() : pools.fault()).message;
    if (const auto master = text_of(log.body().master());
        master == "-" || master == emptied || is_given(pools.body().behind()))
      return "there is no stable master";
    for (const auto each : log.body().seats())
      if (!each.heard().get() || each.installing().get())
        return text_of(each.node()) + " is not heard, or lacks the log";
    for (const auto pool : pools.body().pools()) {
      if (!is_given(pool.next_node()) && (by_force_ || pool.open().get() + pool.in_doubt().get() == 0))
        continue;
      for (const auto each : pool.connections())
        if (each.state() != "live" || text_of(each.node()) == emptied)
          return fmt::format(
              "{} is {} on {}{}", each.name(), each.state(), each.node(),
              !is_given(pool.next_node())
                  ? ", and no node can take it (`pool explain`): cancel the orders of its pool, or --force"
                  : "");
      for (const auto each : pool.nodes())
        if (const auto why = text_of(each.why_not());
            text_of(each.name()) != emptied &&
            (why.starts_with("is not") || why.starts_with("is being") || why.starts_with("does not reach")))
          return text_of(each.name()) + " " + why;
    }
    return {};
  }

private:
  void announce(const std::string& name, const std::string& step) const {
    if (!is_quiet_)
      base::write_error(fmt::format("{}: {}\n", name, step));
  }

  [[nodiscard]] std::string incarnation_of(const std::string& name) const {
    if (const response<api::node_list> all = node_.get("/api/v1/nodes"))
      for (const auto each : all.body().nodes())
        if (text_of(each.name()) == name)
          return text_of(each.incarnation());
    return {};
  }

  /// What the restarted nodes have now does not work, such as a secret: the others are not to get it.
  [[nodiscard]] std::string why_in_vain() const {
    const response<api::node_list> nodes = node_.get("/api/v1/nodes");
    if (const auto refused = refused_nodes(nodes.body()); !refused.empty())
      return refused.front().why;
    if (const response<api::pool_list> pools = node_.get("/api/v1/pools"))
      for (const auto pool : pools.body().pools())
        for (const auto each : pool.nodes())
          if (restarted_.contains(text_of(each.name())) && is_given(each.setback()))
            return text_of(each.name()) + " does not work since its restart: " + text_of(each.setback()) +
                   "; undo the change there";
    return {};
  }

  [[nodiscard]] std::string until(const std::function<std::string()>& why_not) const {
    for (const auto end = std::chrono::steady_clock::now() + step_max_;;
         std::this_thread::sleep_for(std::chrono::milliseconds{100})) {
      auto why = why_not();
      if (auto worse = why_in_vain(); !worse.empty())
        return worse;
      if (why.empty() || std::chrono::steady_clock::now() > end)
        return why;
    }
  }

  client node_;
  bool by_force_;
  bool is_quiet_;
  std::chrono::milliseconds step_max_;
  std::set<std::string> restarted_;
};

} // namespace

exit_code roll_nodes(const options& chosen, const roll_request& request) {
  const auto stop = [&chosen](const std::string& text) { return stop_roll(chosen, text); };
  if (std::error_code ignored; std::filesystem::exists(request.backup_file, ignored)) // --force replaces no file here
    return stop_roll(chosen, "nothing was restarted: " + request.backup_file + " exists", "name another file");
  const client node{chosen.where, chosen.timeout};
  const response<api::master_status> log = node.get("/api/v1/master");
  if (!log)
    return fail(chosen, log.fault());
  const response<api::node_list> members = node.get("/api/v1/nodes");
  if (!members)
    return fail(chosen, members.fault());
  const auto refused = refused_nodes(members.body());
  const auto level = log.body().level().get();
  if (level > base::level || std::ranges::any_of(refused, &refused_node::is_later))
    return stop("nothing was restarted: the cluster has nodes of a later level than this cafctl; use the cafctl of "
                "their release");
  if (level < base::level || !refused.empty())
    return upgrade_cluster(chosen, request, log.body(), members.body());
  const last_words at_interrupt{"cafctl: a node may still be marked as drained: cafctl node ls\n"};
  roller nodes{chosen, request.by_force, request.step_max};
  if (const auto why = nodes.why_not_begun(log.value()); !why.empty())
    return stop("nothing was restarted: " + why);
  if (!request.backup_file.empty()) {
    backup_request backup;
    backup.file = request.backup_file;
    if (const auto saved = save_backup(chosen, backup); saved != exit_code::ok)
      return saved;
  }
  const auto master = text_of(log.body().master());
  const bool hands_back = may_have_own_connections(chosen, log.value());
  std::vector<std::string> names;
  for (const auto each : log.body().seats()) // the master last: it hands over once
    names.insert(each.role() == "MASTER" ? names.end() : names.begin(), text_of(each.node()));
  for (const auto& name : names) {
    if (!is_safe_in_shell(name))
      return stop("a node's name has characters that are not safe in a shell command");
    const auto begun = std::chrono::steady_clock::now();
    if (const auto why = nodes.roll(name, command_for(name, request.command)); !why.empty())
      return stop(fmt::format("stopped at {}: {}{}", name, why,
                              hands_back && name == master ? "; " + own_orders_wait(master) : ""));
    const auto ms = (std::chrono::steady_clock::now() - begun) / std::chrono::milliseconds{1};
    put(chosen.as_json ? json_line(boost::json::object{{"node", name}, {"took_ms", ms}})
                       : fmt::format("{} is drained, restarted and back after {} ms\n", name, ms));
  }
  if (const auto why = hands_back ? nodes.make_master(master) : ""; !why.empty())
    return stop(fmt::format("all nodes are restarted, but {} ({})", own_orders_wait(master), why));
  return exit_code::ok;
}

} // namespace cafnode::ctl

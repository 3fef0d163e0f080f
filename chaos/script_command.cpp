#include "chaos/script_command.hpp"

#include "chaos/plan/catalogue.hpp"
#include "chaos/remote_setup.hpp"
#include "chaos/script/check_script.hpp"
#include "chaos/script/map_reader.hpp"
#include "chaos/script/read_script.hpp"
#include "chaos/script/script_schema.hpp"
#include "chaos/shipped_scripts.hpp"
#include "conf/loader.hpp"
#include "runtime/base/standard_output.hpp"

#include <fmt/format.h>

#include <array>

namespace cafnode::chaos {

namespace {

script_exit put(const std::string& text, script_exit then = script_exit::passed) {
  if (const auto why = base::write_output(text); !why.empty()) {
    base::write_error(fmt::format("caf-chaos: standard output could not be written: {}\n", why));
    return script_exit::failed;
  }
  return then;
}

struct checked {
  std::optional<script> made; // none: there are errors
  std::vector<conf::fault> faults;
};

std::string hint_for_unread(const std::string& file) {
  const auto shipped = shipped_scripts();
  if (file.find_first_of("/.") != std::string::npos)
    return "a script is a plain file that you may read";
  if (shipped.empty())
    return "the shipped scripts are not in ../share/caf-node/chaos beside this program: name a script's file";
  return "a script is a file, or the name of a shipped one: " + perhaps_meant(file, {shipped.begin(), shipped.end()});
}

checked check_file(const std::string& file, const std::string& world, bool own_stage,
                   std::optional<conf::venue> venue) {
  const auto text = conf::read_text_file(file);
  const conf::source from{file, text ? text.value() : "", conf::source_kind::open};
  conf::fault_sink sink{from};
  checked out;
  if (!text)
    sink.add(text.fault().code, {}, {}, text.fault().message, hint_for_unread(file));
  else if (auto read = read_script(from, sink, venue)) {
    if (own_stage)
      check_script(*read, layout_of(read->stage), world, sink);
    out.made = std::move(read);
  }
  out.faults = sink.take();
  if (conf::has_errors(out.faults))
    out.made.reset();
  return out;
}

/// A node that allows no chaos is no fault of the script, but its author wants to know.
void check_on_cluster(checked& read, const std::string& file, const found_cluster& cluster) {
  for (auto& each : fit_script(*read.made, file, cluster))
    read.faults.push_back(std::move(each));
  if (conf::has_errors(read.faults))
    return read.made.reset();
  const conf::source from{file, read.made->text, conf::source_kind::open};
  conf::fault_sink sink{from};
  const auto needed = nodes_at_risk(*read.made, cluster.names, cluster.terms);
  for (const auto& each : cluster.nodes)
    if (needed.contains(each.node.name) && !each.allows_chaos)
      sink.add(conf::fault_code::contradiction, {}, {},
               each.node.name + (each.answers ? " does not allow chaos" : " does not answer"),
               "the script may reach it, so a run would be refused", conf::severity::warning);
  for (auto& each : sink.take())
    read.faults.push_back(std::move(each));
}

std::string worlds_of(const script& made) {
  const bool simulated = runs_in(made, "simulation");
  return simulated && runs_in(made, "processes") ? "in the simulation and on real processes"
         : simulated                             ? "in the simulation"
                                                 : "on real processes";
}

std::string params_text(const fault_kind& kind) {
  std::string text;
  for (const auto& param : kind.params)
    text += fmt::format(" {}{}{}", param.name, param.fallback.empty() ? "" : "=", param.fallback);
  return text;
}

constexpr std::array<std::string_view, 6> aim_titles{
    "actors; target: the end of a path, c1/order_gate",
    "nodes; target: a name, node-2, or none for all",
    "connections; target: a name, c1",
    "the exchange; target: a connection whose account is meant, or none for all",
    "links between nodes; target: node-1>node-2 one way, node-1+node-2 both, node-1 all of its",
    "proxies of the stage; target: proxy-1, active, random, a connection whose proxy is meant, or none for all"};

std::string describe(const fault_kind& kind) {
  auto text = fmt::format("{}: {}\n  strikes {}\n  {}\n  runs {}\n", kind.type, kind.what,
                          aim_titles[static_cast<std::size_t>(kind.at)],
                          kind.course == course_of::once    ? "strikes once"
                          : kind.course == course_of::lasts ? "lasts as long as 'for' says, or until the run heals"
                                                            : "is back after 'for', or after a second",
                          kind.in_simulation && kind.on_processes ? "in both worlds"
                          : kind.in_simulation                    ? "in the simulation alone"
                                                                  : "on real processes alone");
  for (const auto& param : kind.params)
    text += fmt::format("  {:<10} {}{}\n", param.name, param.what,
                        param.fallback.empty() ? "; required" : fmt::format("; {} by default", param.fallback));
  return text;
}

} // namespace

std::optional<script> load_script(const std::string& file, const std::string& world, bool own_stage,
                                  std::optional<conf::venue> venue) {
  auto read = check_file(file, world, own_stage, venue);
  base::write_error(conf::format_faults(read.faults));
  return std::move(read.made);
}

script_exit validate_scripts(const validate_options& options) {
  std::string told;
  std::vector<conf::fault> all;
  bool is_good = true;
  std::optional<found_cluster> cluster;
  if (options.cluster.addr) {
    auto found = find_cluster(options.cluster, {});
    if (!found) {
      base::write_error(fmt::format("caf-chaos: {}\n", found.fault().text));
      return found.fault().exit;
    }
    cluster = std::move(found).value();
  }
  for (const auto& given : options.files) {
    const auto file = find_script(given);
    auto read = check_file(file, options.world, !cluster, options.venue);
    if (cluster && read.made)
      check_on_cluster(read, file, *cluster);
    is_good = is_good && read.made;
    told += conf::format_faults(read.faults);
    if (read.made)
      told += fmt::format("{}: good, runs {}\n", file,
                          cluster ? "on the cluster of " + cluster->names.nodes.front() : worlds_of(*read.made));
    all.insert(all.end(), read.faults.begin(), read.faults.end());
  }
  return put(options.as_json ? conf::faults_to_json(all) + "\n" : told,
             is_good ? script_exit::passed : script_exit::usage);
}

script_exit print_schema() {
  return put(script_schema());
}

script_exit list_faults(const std::string& type) {
  if (!type.empty()) {
    if (const auto* kind = find_fault_kind(type))
      return put(describe(*kind));
    std::vector<std::string_view> names;
    for (const auto& kind : fault_kinds())
      names.push_back(kind.type);
    base::write_error(fmt::format("caf-chaos: there is no fault '{}'\n  {}\n", type, perhaps_meant(type, names)));
    return script_exit::usage;
  }
  std::string text;
  for (std::size_t place = 0; place < aim_titles.size(); ++place) {
    text += fmt::format("{}{}\n", place == 0 ? "" : "\n", aim_titles[place]);
    for (const auto& kind : fault_kinds())
      if (kind.at == static_cast<aim>(place))
        text +=
            fmt::format("  {:<27} {}{}{}\n", kind.type, kind.what, kind.params.empty() ? "" : ";", params_text(kind));
  }
  return put(text);
}

} // namespace cafnode::chaos

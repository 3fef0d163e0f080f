#include "apps/ctl/config_commands.hpp"

#include "apps/ctl/cluster_config_views.hpp"
#include "apps/ctl/config_views.hpp"
#include "apps/ctl/last_words.hpp"
#include "apps/ctl/output.hpp"
#include "apps/ctl/rollout_watch.hpp"
#include "apps/ctl/show.hpp"
#include "control/generated/received.hpp"
#include "runtime/base/spelling.hpp"
#include "runtime/base/standard_output.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <fstream>
#include <unistd.h>

namespace cafnode::ctl {

namespace {

// A configuration is at most 1 MiB; a little more is read so that the node says so.
constexpr std::size_t file_bytes_max = (std::size_t{1} << 20U) + 1;

// What restarts connections waits for their orders, and then for them to be live.
constexpr std::chrono::milliseconds apply_timeout{60'000};

base::result<std::string, ctl_fault> read_text(const std::string& path) {
  std::string text(file_bytes_max, '\0');
  std::ifstream from{path == "-" ? "/dev/stdin" : path, std::ios::binary};
  from.read(text.data(), static_cast<std::streamsize>(text.size()));
  if (!from.is_open() || from.bad())
    return base::failure{
        ctl_fault{exit_code::usage, "no_file", fmt::format("{} cannot be read", path), "is the path right?"}};
  text.resize(static_cast<std::size_t>(from.gcount()));
  return text;
}

class target {
public:
  explicit target(std::string path) : text_{std::move(path)} {}

  target& add(std::string_view name, const std::string& word) {
    if (!word.empty()) {
      text_ += fmt::format("{}{}={}", first_ ? '?' : '&', name, percent_encoded(word));
      first_ = false;
    }
    return *this;
  }

  [[nodiscard]] const std::string& text() const noexcept { return text_; }

private:
  std::string text_;
  bool first_ = true;
};

options patient(options chosen) {
  if (chosen.timeout == options{}.timeout)
    chosen.timeout = apply_timeout;
  return chosen;
}

std::string config_path(bool cluster, std::string_view rest) {
  return fmt::format("/api/v1/{}config{}", cluster ? "cluster/" : "", rest);
}

/// Whoever forgets --cluster changes one node, by that node's own version numbers.
void warn_of_cluster(const options& chosen, std::string_view outcome) {
  const response<api::cluster_config_status> status =
      chosen.as_json ? answer{value{}} : client{chosen.where, chosen.timeout}.get(config_path(true, ""));
  if (status.body().version().get() != 0)
    base::write_error(fmt::format("note: only this node {}; --cluster changes all nodes\n", outcome));
}

/// Asks whoever is at a terminal before one node of a cluster goes back to a version of its own numbering. None: go on.
std::optional<ctl_fault> why_no_lone_rollback(const options& chosen, const apply_options& how) {
  if (how.cluster || how.is_sure || ::isatty(STDIN_FILENO) != 1 || ::isatty(STDERR_FILENO) != 1)
    return std::nullopt;
  const client node{chosen.where, chosen.timeout};
  const response<api::node_list> nodes = node.get("/api/v1/nodes");
  if (!nodes)
    return nodes.fault();
  if (!nodes.body().clustered().get())
    return std::nullopt;
  std::string name = "this node";
  for (const auto each : nodes.body().nodes())
    name = each.self().get() ? text_of(each.name()) : name;
  const response<api::config_version_text> kept =
      node.get(target{"/api/v1/config/version"}.add("version", how.version).text());
  const auto why = kept.body().why();
  const auto about = kept
                         ? fmt::format("from {}{}", kept.body().at(), is_given(why) ? fmt::format(", \"{}\"", why) : "")
                         : "not known: " + kept.fault().message;
  base::write_error(fmt::format("Without --cluster this changes {0} alone, and {1} is that node's own number, not the "
                                "cluster's.\nIts version {1} is {2}.\nRoll back {0} alone? [y/N] ",
                                printable(name), how.version, printable(about)));
  std::string said;
  for (int letter = std::getchar(); letter != EOF && letter != '\n'; letter = std::getchar())
    said += static_cast<char>(letter);
  if (const auto word = base::to_lower(base::trim_blanks(said)); word == "y" || word == "yes")
    return std::nullopt;
  return ctl_fault{exit_code::failed, "not_confirmed", "nothing was done",
                   "`cafctl config history --cluster` has the cluster's numbers, and --cluster rolls back all nodes"};
}

/// The node's own version; 0: it is not known, or not needed.
std::int64_t running_version(const options& chosen) {
  const response<api::config_status> status =
      chosen.as_json ? answer{value{}} : client{chosen.where, chosen.timeout}.get("/api/v1/config");
  return status.body().version().get();
}

/// The note on proxies for what has changed since a version.
std::string egress_note_since(const options& chosen, bool cluster, std::int64_t version) {
  if (version <= 0)
    return {};
  const answer changes =
      client{chosen.where, chosen.timeout}.get(config_path(cluster, fmt::format("/diff?from={}", version)));
  return changes ? egress_change_text(changes.value()) : "";
}

/// With the index, the undo is refused once it would take a later change with it.
std::string undo_text(std::int64_t before, std::int64_t version, bool cluster) {
  return fmt::format("to undo it: cafctl config rollback {}{} --index {}\n", before, cluster ? " --cluster" : "",
                     version);
}

/// A shell makes `KEY=` of a variable that is not set.
void tell_of_removals(const std::vector<std::string>& settings) {
  for (const auto& setting : settings)
    if (const auto key = base::trim_blanks(setting); !key.empty() && key.find('=') == key.size() - 1)
      base::write_error(fmt::format("note: {} has no value, which removes the key\n", printable(key)));
}

exit_code send_to_cluster(const options& chosen, target where, const apply_options& how, std::string body) {
  const last_words at_interrupt{"cafctl: the change goes on: cafctl config status --cluster\n"};
  auto with = patient(chosen);
  const auto own_version = how.file.empty() ? 0 : running_version(chosen);
  response<api::cluster_config_result> done =
      client{with.where, with.timeout}.change("POST", where.add("wait_ms", "1000").text(), std::move(body));
  if (const auto plan = done.body().plan(); !chosen.as_json && plan.ok().get())
    put(cluster_settings_plan_text(plan, chosen.how) + cluster_egress_change_text(plan));
  if (chosen.timeout == options{}.timeout) // the longest that a stage may take
    with.timeout += 2 * parse_span(how.healthy_within).value_or(std::chrono::seconds{30});
  if (done.body().result() == "rolling")
    done = await_rollout(with, std::move(done).value());
  if (!done)
    return fail(chosen, done.fault());
  put(chosen.as_json ? json_line(done.value()) : cluster_report_text(done.value()));
  if (chosen.as_json || done.body().result() == "unchanged")
    return exit_code::ok;
  if (!how.file.empty()) {
    // The cluster's first version has none before it, and a section may concern other nodes alone.
    const auto note = egress_note_since(chosen, false, own_version);
    put(note.empty() ? egress_note_since(chosen, true, done.body().version().get() - 1) : note);
  } else {
    put(undo_text(done.body().version().get() - 1, done.body().version().get(), true));
  }
  return exit_code::ok;
}

exit_code send(const options& chosen, target where, const apply_options& how, std::string body) {
  const auto healthy = how.healthy_within.empty() ? std::nullopt : parse_span(how.healthy_within);
  where.add("who", user_name()).add("why", how.why).add("index", how.index).add("force", how.force ? "1" : "");
  where.add("healthy_within_ms", is_zero_span(how.healthy_within) ? "0"
                                 : healthy                        ? fmt::to_string(healthy->count())
                                                                  : "");
  if (how.cluster)
    return send_to_cluster(chosen, std::move(where), how, std::move(body));
  const auto own_version = running_version(chosen);
  const auto with = patient(chosen);
  const last_words at_interrupt{"cafctl: the change goes on: cafctl config status\n"};
  const response<api::config_result> done =
      client{with.where, with.timeout}.change("POST", where.text(), std::move(body));
  if (!done)
    return fail(chosen, done.fault());
  const auto version = done.body().version().get();
  const bool has_changed = done.body().result() == "applied";
  if (!chosen.as_json && has_changed && !how.version.empty())
    if (const auto changes = client{chosen.where, chosen.timeout}.get(
            config_path(false, fmt::format("/diff?from={}&to={}", own_version, version))))
      put(config_diff_text(changes.value(), chosen.how));
  put(chosen.as_json ? json_line(done.value()) : config_report_text(done.value()));
  if (!chosen.as_json) {
    put(egress_note_since(chosen, false, own_version));
    const answer status = client{chosen.where, chosen.timeout}.get("/api/v1/config");
    put(status ? config_waiting_text(status.value(), chosen.how)
               : "whether some of it waits for a restart: cafctl config status\n");
    // If another change has come in between, no version lacks only this one.
    if (has_changed && how.file.empty() && version == own_version + 1)
      put(undo_text(own_version, version, false));
  }
  warn_of_cluster(chosen, has_changed ? "was changed" : "was asked");
  return exit_code::ok;
}

} // namespace

exit_code show_config(const options& chosen) {
  return show_document(
      chosen, [](const client& node) { return node.get("/api/v1/config"); }, config_status_text);
}

exit_code show_cluster_config(const options& chosen) {
  return show(chosen, [&chosen](const look& how) -> seen {
    const response<api::cluster_config_status> status = client{chosen.where, chosen.timeout}.get(config_path(true, ""));
    if (!status)
      return base::failure{status.fault()};
    const bool is_well = status.body().version().get() == 0 || is_cluster_synced(status.value());
    return sight{chosen.as_json ? json_line(status.value()) : cluster_status_text(status.value(), how),
                 is_well ? exit_code::ok : exit_code::failed};
  });
}

exit_code plan_config(const options& chosen, const std::string& file, bool cluster, bool force) {
  auto text = read_text(file);
  if (!text)
    return fail(chosen, text.fault());
  target where{config_path(cluster, "/plan")};
  where.add("file", file).add("who", user_name()).add("force", force ? "1" : "");
  const answer plan = client{chosen.where, cluster ? patient(chosen).timeout : chosen.timeout}.change(
      "POST", where.text(), std::move(text).value());
  if (!plan) {
    auto fault = plan.fault();
    if (fault.word == "answer_lost")
      fault.hint = "nothing was touched: ask again, and give it longer (--timeout)";
    return fail(chosen, fault);
  }
  if (cluster) {
    put(chosen.as_json ? json_line(plan.value())
                       : cluster_plan_text(plan.value(), shell_word(file) + (force ? " --force" : ""), chosen.how));
    return received<api::cluster_config_plan>{plan.value()}.ok().get() ? exit_code::ok : exit_code::failed;
  }
  warn_of_cluster(chosen, "is in this plan");
  put(chosen.as_json ? json_line(plan.value()) : config_plan_text(plan.value(), file, chosen.how));
  return exit_code::ok;
}

exit_code apply_config(const options& chosen, const apply_options& how) {
  auto text = read_text(how.file);
  if (!text)
    return fail(chosen, text.fault());
  target where{config_path(how.cluster, "/apply")};
  where.add("file", how.file).add("hash", how.hash).add("node", how.node);
  return send(chosen, std::move(where), how, std::move(text).value());
}

exit_code set_config(const options& chosen, const apply_options& how) {
  tell_of_removals(how.settings);
  std::string lines;
  for (const auto& each : how.settings)
    lines += each + "\n";
  if (how.only_plans || (!chosen.as_json && !how.cluster)) { // a rollout's response has its plan
    target where{config_path(how.cluster, "/plan")};
    where.add("set", "1").add("who", user_name()).add("force", how.cluster && how.force ? "1" : "");
    const answer plan = client{chosen.where, patient(chosen).timeout}.change("POST", where.text(), lines);
    if (!plan)
      return fail(chosen, plan.fault());
    if (const auto refusals = cluster_refusals_text(plan.value()); !refusals.empty())
      return fail(chosen, {exit_code::failed, "unavailable", refusals, "nothing was changed on any node"});
    put(chosen.as_json ? json_line(plan.value())
        : how.cluster  ? cluster_settings_plan_text(plan.value(), chosen.how)
                       : settings_plan_text(plan.value(), chosen.how));
    if (how.only_plans)
      return exit_code::ok;
  }
  return send(chosen, target{config_path(how.cluster, "/apply")}.add("set", "1"), how, std::move(lines));
}

exit_code roll_config_back(const options& chosen, const apply_options& how) {
  if (const auto why_not = why_no_lone_rollback(chosen, how))
    return fail(chosen, *why_not);
  target where{config_path(how.cluster, "/rollback")};
  where.add("version", how.version);
  return send(chosen, std::move(where), how, {});
}

exit_code show_config_history(const options& chosen, bool cluster) {
  return show_document(
      chosen, [cluster](const client& node) { return node.get(config_path(cluster, "/history")); },
      config_history_text);
}

exit_code print_config_version(const options& chosen, const std::string& version, bool cluster) {
  target where{config_path(cluster, "/version")};
  where.add("version", version);
  const response<api::config_version_text> found = client{chosen.where, chosen.timeout}.get(where.text());
  if (!found)
    return fail(chosen, found.fault());
  put(chosen.as_json ? json_line(found.value()) : found.body().text().get());
  return exit_code::ok;
}

exit_code diff_config(const options& chosen, const std::string& from, const std::string& to, bool cluster) {
  target where{config_path(cluster, "/diff")};
  where.add("from", from).add("to", to);
  return show_document(
      chosen, [&](const client& node) { return node.get(where.text()); }, config_diff_text);
}

} // namespace cafnode::ctl

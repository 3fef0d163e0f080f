#include "apps/ctl/backup_commands.hpp"

#include "apps/ctl/backup_download.hpp"
#include "apps/ctl/backup_history.hpp"
#include "apps/ctl/backup_views.hpp"
#include "apps/ctl/output.hpp"
#include "apps/ctl/show.hpp"
#include "conf/loader.hpp"
#include "runtime/base/descriptor.hpp"
#include "runtime/identity/credential.hpp"
#include "runtime/identity/node_name.hpp"
#include "runtime/store/disk_folder.hpp"
#include "runtime/store/state_folder.hpp"

#include <fmt/format.h>

#include <cerrno>
#include <cstdlib>
#include <fcntl.h>
#include <filesystem>
#include <system_error>

namespace cafnode::ctl {

namespace {

ctl_fault bad_backup(const store::fault& why) {
  return {exit_code::failed, "bad_backup", why.message, why.hint};
}

ctl_fault wrong_backup(std::string message, std::string hint) {
  return {exit_code::conflict, "wrong_backup", std::move(message), std::move(hint)};
}

ctl_fault file_exists(const std::string& file) {
  return {exit_code::conflict, "exists", file + " exists", "name another file, or replace it with --force"};
}

ctl_fault cannot_write(const std::string& file, int error) {
  return {exit_code::failed, "failed", "cannot write " + file + ": " + std::generic_category().message(error), {}};
}

void print_summary(const options& chosen, const boost::json::value& summary, const std::string& more = {}) {
  put(chosen.as_json ? json_line(summary) : backup_text(summary) + more);
}

/// The file gets its name only once it was read back. Gives its summary.
base::result<boost::json::object, ctl_fault> save_through(const options& chosen, const backup_request& request,
                                                          const std::string& draft, int descriptor) {
  const auto& file = request.file;
  const auto trouble = download_backup(chosen, descriptor, file, !request.omits_history);
  if (!trouble)
    return base::failure{trouble.fault()};
  auto saved = load_backup(draft, "what the node sent");
  if (!saved)
    return base::failure{bad_backup(saved.fault())};
  if ((request.overwrites ? ::rename(draft.c_str(), file.c_str()) : ::link(draft.c_str(), file.c_str())) != 0) {
    if (errno == EEXIST)
      return base::failure{file_exists(file)};
    if (::rename(draft.c_str(), file.c_str()) != 0) // some file systems have no links
      return base::failure{cannot_write(file, errno)};
  }
  if (const auto synced = store::sync_name_of(file); !synced)
    return base::failure{cannot_write(file, synced.fault())};
  auto summary = backup_summary(saved.value(), file);
  if (!trouble.value().empty())
    summary["history_trouble"] = trouble.value();
  return summary;
}

/// Who the node of this configuration is; an empty part is not known. Its certificate knows best.
base::result<identity::node_name, ctl_fault> identity_in(const std::string& config_file) {
  const auto read = conf::load_file(config_file);
  if (!read.usable())
    return base::failure{ctl_fault{exit_code::bad_config, "bad_config", config_file + " is not a valid configuration",
                                   "`cafctl config validate " + config_file + "` says why"}};
  const auto& config = read.config;
  if (config.cluster.identity.empty())
    return identity::node_name{{}, {}, config.name};
  const auto own = identity::load_credential(config.cluster.identity);
  if (!own)
    return base::failure{ctl_fault{exit_code::bad_config, "bad_config", own.fault().message, own.fault().hint}};
  const auto& uris = own.value().shown.uris;
  const auto name = identity::parse_node_name(uris.empty() ? "" : uris.front());
  if (!name)
    return base::failure{
        ctl_fault{exit_code::bad_config, "bad_config", config.cluster.identity + ": " + name.fault().message, {}}};
  return name.value();
}

std::optional<ctl_fault> why_not_of(const std::string& cluster, const store::backup_header& header,
                                    const std::string& file) {
  if (cluster.empty() || (header.log && header.log->cluster == cluster))
    return std::nullopt;
  return wrong_backup(fmt::format("{} is a backup of {}, not of the cluster {}", file,
                                  header.log ? "the cluster " + header.log->cluster : "the single node " + header.node,
                                  cluster),
                      "`cafctl backup inspect` shows what a backup is of");
}

/// The folder that the node takes when it is started with the same options.
store::result<std::string> state_folder_for(const backup_request& request, const std::string& node) {
  if (!request.state_folder.empty())
    return request.state_folder;
  std::error_code ignored;
  if (std::filesystem::absolute(request.config_file, ignored).lexically_normal().parent_path() == "/etc/caf-node")
    return std::string{store::service_state_folder};
  return store::default_state_folder(node);
}

base::result<restore_target, ctl_fault> target_of(const backup_request& request, const store::backup_header& header) {
  const auto configured = request.config_file.empty() ? identity::node_name{} : identity_in(request.config_file);
  if (!configured)
    return base::failure{configured.fault()};
  const auto& own = configured.value();
  for (const auto& cluster : {request.cluster, own.cluster})
    if (auto wrong = why_not_of(cluster, header, request.file))
      return base::failure{std::move(*wrong)};
  // A single node reads neither the log nor the rules of a cluster, so it would trade without their halts and limits.
  if (header.log && !request.config_file.empty() && own.cluster.empty() && request.cluster.empty())
    return base::failure{wrong_backup(
        fmt::format("{} is a backup of the cluster {}, but {} is of a single node: it has no cluster.identity",
                    request.file, header.log->cluster, request.config_file),
        "give the configuration of a node of that cluster; if the node gets its identity from a flag or the "
        "environment, add --cluster " +
            header.log->cluster)};
  if (!request.node.empty() && !own.cluster.empty() && request.node != own.node)
    return base::failure{
        wrong_backup(request.config_file + " is of " + own.node + ", not of " + request.node, "leave out --name")};
  const auto& node = !request.node.empty() ? request.node : !own.node.empty() ? own.node : header.node;
  const auto folder = state_folder_for(request, node);
  if (!folder)
    return base::failure{ctl_fault{exit_code::bad_config, "bad_config", folder.fault().message, folder.fault().hint}};
  restore_target target{folder.value(), node, own.region, header.log && !request.is_orders_only};
  target.has_orders = header.has_orders && target.node == header.node;
  target.is_halted = request.is_halted;
  target.has_config = !request.is_orders_only;
  std::error_code ignored;
  target.has_history = header.has_history && !std::filesystem::exists(history_folder(target.folder), ignored);
  if (!target.has_log && !target.has_orders)
    return base::failure{wrong_backup(request.file + " holds no orders of " + target.node,
                                      "a node's own orders are only in the backups that were saved on it")};
  if (!target.has_log || !target.region.empty())
    return target;
  const auto& members = header.log->members;
  const auto member = std::ranges::find(members, target.node, &store::backup_member::node);
  if (member == members.end() && target.node != header.node)
    return base::failure{wrong_backup(target.node + " was no node of the cluster " + header.log->cluster,
                                      "for a new node, give its configuration with --config")};
  target.region = member == members.end() ? header.region : member->region;
  return target;
}

} // namespace

exit_code save_backup(const options& chosen, const backup_request& request) {
  namespace fs = std::filesystem;
  std::error_code ignored;
  if (request.file == "-" || (fs::exists(request.file, ignored) && !fs::is_regular_file(request.file, ignored)))
    return fail(chosen, {exit_code::usage, "usage", request.file + " is not a regular file", "name a new file"});
  if (!request.overwrites && fs::exists(fs::symlink_status(request.file, ignored)))
    return fail(chosen, file_exists(request.file));
  auto draft = request.file + ".XXXXXX";
  const base::descriptor file{::mkostemp(draft.data(), O_CLOEXEC)}; // of mode 0600
  if (file.get() < 0)
    return fail(chosen, cannot_write(request.file, errno));
  const auto saved = save_through(chosen, request, draft, file.get());
  ::unlink(draft.c_str());
  if (!saved)
    return fail(chosen, saved.fault());
  print_summary(chosen, saved.value(), "It holds the secrets of strategy keys: keep it closed to others.\n");
  return exit_code::ok;
}

exit_code inspect_backup(const options& chosen, const backup_request& request) {
  const auto saved = load_backup(request.file, request.file);
  if (!saved)
    return fail(chosen, bad_backup(saved.fault()));
  print_summary(chosen, backup_summary(saved.value(), request.file));
  return exit_code::ok;
}

exit_code restore_backup(const options& chosen, const backup_request& request) {
  auto saved = load_backup(request.file, request.file);
  if (!saved)
    return fail(chosen, bad_backup(saved.fault()));
  const auto found = target_of(request, saved.value().header);
  if (!found)
    return fail(chosen, found.fault());
  const auto& target = found.value();
  if (const auto wrong = why_occupied(target.folder, request.is_orders_only))
    return fail(chosen, {exit_code::conflict, "exists", wrong->message, wrong->hint});
  if (const auto wrong = request.state_folder.empty() ? store::make_folders(target.folder) : std::nullopt)
    return fail(chosen, {exit_code::failed, "failed", wrong->message, "name another folder with --state"});
  auto summary = backup_summary(saved.value(), request.file);
  const auto now_ms = std::chrono::system_clock::now().time_since_epoch() / std::chrono::milliseconds{1};
  if (const auto wrong = restore_state(std::move(saved).value(), target, now_ms))
    return fail(chosen, {exit_code::failed, "failed", wrong->message, wrong->hint});
  const auto steps = next_steps(target);
  summary["restored"] = {{"node", target.node},         {"state", target.folder},        {"log", target.has_log},
                         {"orders", target.has_orders}, {"history", target.has_history}, {"halted", target.is_halted}};
  summary["next_steps"] = steps;
  auto text =
      fmt::format("\nRestored {}{}{} for {}{}. Next:\n", target.has_log ? "the cluster's log" : "",
                  target.has_log && target.has_orders ? " and " : "", target.has_orders ? "the order journal" : "",
                  printable(target.node), target.has_history ? ", with the history" : "");
  for (std::size_t i = 0; i < steps.size(); ++i)
    text += fmt::format("{}. {}\n", i + 1, printable(steps[i].as_string()));
  print_summary(chosen, summary, text);
  return exit_code::ok;
}

} // namespace cafnode::ctl

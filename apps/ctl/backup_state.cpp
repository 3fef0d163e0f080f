#include "apps/ctl/backup_state.hpp"

#include "actors/orders/rollback_mark.hpp"
#include "actors/pool/state/restored_queue.hpp"
#include "actors/risk/rule_codec.hpp"
#include "apps/ctl/backup_config.hpp"
#include "apps/ctl/backup_history.hpp"
#include "migrate/old_journal.hpp"
#include "runtime/consensus/log/bytes.hpp"
#include "runtime/consensus/log/restored_log.hpp"
#include "runtime/store/disk_folder.hpp"
#include "runtime/store/open_journal.hpp"

#include <cerrno>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <random>
#include <sys/stat.h>
#include <unistd.h>

namespace cafnode::ctl {

namespace {

namespace fs = std::filesystem;

using maybe_fault = std::optional<store::fault>;

constexpr std::string_view unfinished = ".restoring";

consensus::kept_state log_of(backup_state& saved, const restore_target& target, std::int64_t now_ms) {
  const auto& log = *saved.header.log;
  std::random_device chance;
  const consensus::seat voter{std::uint64_t{chance()} << 32U | chance() | 1U, target.node, target.region,
                              consensus::suffrage::voter};
  return consensus::restored_log(
      {log.cluster, {log.founded_ms, log.id, log.recoveries}, {log.epoch, log.revision}, std::move(saved.log_values)},
      voter, std::chrono::seconds{(now_ms - saved.header.taken_ms) / 1000});
}

/// Rules that cannot be read stay as they are: the node halts for that by itself.
void halt_in_journal(backup_state& saved, const restore_target& target, risk::command::halt halt) {
  const bool is_clustered = saved.header.log.has_value();
  halt.rule.is_local = is_clustered && !target.has_log; // so the node writes it to the log that it finds
  auto& note = saved.orders->notes()[risk::rules_note(is_clustered)];
  if (auto rules = note.empty() ? std::optional{risk::rule_book{}} : risk::read_rules(note)) {
    rules->apply(halt, saved.header.node);
    note = risk::written(*rules);
  }
}

void halt_restored_state(backup_state& saved, const restore_target& target, std::int64_t now_ms) {
  auto halt = risk::halt_for_past("restored from a backup", static_cast<std::uint64_t>(now_ms), now_ms);
  halt.is_waived = !target.is_halted;
  if (target.has_orders)
    halt_in_journal(saved, target, halt);
  if (target.has_log)
    pool::append_halt(saved.log_values, ++saved.header.log->revision, halt);
}

/// Root restores for the node's user.
maybe_fault give_owner_of(const std::string& folder, const std::string& journal) {
  struct stat about {};

  if (::geteuid() != 0 || ::stat(folder.c_str(), &about) != 0 || about.st_uid == 0)
    return std::nullopt;
  std::error_code error;
  std::vector<fs::path> paths{fs::directory_iterator{journal, error}, {}};
  paths.emplace_back(journal);
  for (const auto& each : paths)
    if (::lchown(each.c_str(), about.st_uid, about.st_gid) != 0)
      return store::system_fault(errno, "cannot change the owner of " + each.string());
  return std::nullopt;
}

maybe_fault write_journal(const std::string& folder, const std::string& path, const store::digest& content) {
  store::journal_options options;
  options.log.segment_bytes = std::uint64_t{4} << 20U;
  auto wrong = store::create_journal(path + std::string{unfinished}, options, content);
  return wrong ? wrong : give_owner_of(folder, path + std::string{unfinished});
}

maybe_fault publish(const std::string& path) {
  const auto draft = path + std::string{unfinished};
  if (std::rename(draft.c_str(), path.c_str()) != 0) // which replaces no folder that holds anything
    return store::system_fault(errno, "cannot make " + path);
  const auto synced = store::sync_name_of(path);
  return synced ? std::nullopt : maybe_fault{store::system_fault(synced.fault(), "cannot keep " + path)};
}

} // namespace

store::result<backup_state> load_backup(const std::string& path, const std::string& name) {
  std::error_code error;
  if (fs::is_directory(path, error))
    return base::failure{store::fault{name + " is a folder", "a backup is one file, which `cafctl backup save` makes"}};
  std::ifstream file{path, std::ios::binary};
  if (!file)
    return base::failure{store::fault{"cannot open " + name + ": " + std::generic_category().message(errno), {}}};
  backup_state saved;
  saved.path = path;
  migrate::journal_converter journal{*saved.orders};
  bool is_readable = true;
  auto header = store::read_backup(file, name, [&](store::backup_frame kind, std::string_view item) {
    if (kind == store::backup_frame::orders_item)
      journal.recall(item);
    else if (kind == store::backup_frame::history_rows)
      is_readable = count_history(item, saved.history) && is_readable;
    else if (auto value = consensus::read_as<consensus::value>(item))
      saved.log_values.push_back(std::make_shared<const consensus::value>(std::move(*value)));
    else
      is_readable = false;
  });
  if (!header)
    return base::failure{header.fault()};
  if (!is_readable || journal.is_of_later_release())
    return base::failure{store::fault{name + " has records of a newer format than this version reads",
                                      "use the cafctl of the release that saved it, or a newer one"}};
  saved.header = std::move(header).value();
  return saved;
}

maybe_fault why_occupied(const std::string& folder, bool beside_others) {
  std::error_code error;
  for (const auto& each : fs::directory_iterator{folder, error}) {
    const auto name = each.path().filename().string();
    if (beside_others ? name == "orders" || name.ends_with(unfinished) : name != "lost+found")
      return store::fault{folder + " is not empty: it has '" + name + "'",
                          "a restore overwrites nothing: stop the node and move that away, or name another folder"};
  }
  if (error && error != std::errc::no_such_file_or_directory)
    return store::fault{"cannot use the folder " + folder + ": " + error.message(), {}};
  return std::nullopt;
}

maybe_fault restore_state(backup_state saved, const restore_target& target, std::int64_t now_ms) {
  const auto& folder = target.folder;
  const bool is_new = ::mkdir(folder.c_str(), 0700) == 0;
  if (!is_new && errno != EEXIST)
    return store::fault{"cannot make the folder " + folder + ": " + std::generic_category().message(errno), {}};
  if (const auto synced = is_new ? store::sync_name_of(folder) : store::done{}; !synced)
    return store::system_fault(synced.fault(), "cannot keep the new folder " + folder);
  std::vector<std::string> paths;
  auto config = restore_config(saved, target, now_ms);
  maybe_fault wrong = config.fault;
  for (const auto& file : config.files)
    wrong = wrong ? wrong : give_owner_of(folder, file);
  halt_restored_state(saved, target, now_ms);
  if (target.has_orders && !wrong) {
    orders::mark_restored(*saved.orders, saved.header.taken_ms);
    wrong = write_journal(folder, paths.emplace_back(folder + "/orders"), *saved.orders);
  }
  if (target.has_log && !wrong)
    wrong = write_journal(folder, paths.emplace_back(folder + "/log"), log_of(saved, target, now_ms));
  if (target.has_history && !wrong) {
    const auto draft = paths.emplace_back(history_folder(folder)) + std::string{unfinished};
    wrong = restore_history(saved, draft, target.node == saved.header.node);
    wrong = wrong ? wrong : give_owner_of(folder, draft);
  }
  std::size_t published = 0;
  while (!wrong && published < paths.size())
    published += (wrong = publish(paths[published])) ? 0 : 1;
  std::error_code ignored;
  for (std::size_t i = 0; wrong && i < paths.size(); ++i)
    fs::remove_all(i < published ? paths[i] : paths[i] + std::string{unfinished}, ignored);
  for (std::size_t i = 0; wrong && i < config.files.size(); ++i)
    fs::remove(config.files[i], ignored);
  if (wrong && is_new)
    fs::remove(folder, ignored);
  return wrong;
}

} // namespace cafnode::ctl

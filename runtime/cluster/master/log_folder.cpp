#include "runtime/cluster/master/log_folder.hpp"

#include "runtime/store/disk_folder.hpp"
#include "runtime/store/open_journal.hpp"

#include <fmt/format.h>

#include <cerrno>
#include <cstdio>
#include <unistd.h>

namespace cafnode::cluster {

namespace {

constexpr int damaged_max = 3;

std::string damaged_name(const std::string& folder, int number) {
  return fmt::format("{}.damaged-{}", folder, number);
}

store::result<opened_log> read_log(const std::string& folder, const std::function<void(std::string_view)>& tell) {
  store::journal_options options;
  options.log.segment_bytes = std::uint64_t{4} << 20U;
  options.snapshot_bytes = std::uint64_t{16} << 20U;
  options.waiting_bytes_max = 16 * consensus::value_table::bytes_max; // a whole snapshot that waits is no trouble yet
  options.ends_at_fault = true;
  opened_log log;
  auto journal = store::open_journal(
      folder, options, log.kept, [] { return std::make_unique<consensus::kept_state>(); }, tell);
  if (!journal)
    return base::failure{journal.fault()};
  log.journal = std::move(journal).value();
  for (int each = 1; each <= damaged_max; ++each)
    log.has_past = log.has_past || ::access(damaged_name(folder, each).c_str(), F_OK) == 0;
  return log;
}

/// Gives where it is now.
store::result<std::string> set_aside(const std::string& folder, const store::fault& damage) {
  for (int each = 1; each <= damaged_max; ++each)
    if (auto name = damaged_name(folder, each); std::rename(folder.c_str(), name.c_str()) == 0) {
      if (const auto synced = store::sync_name_of(name); !synced)
        return base::failure{store::system_fault(synced.fault(), "cannot keep the new name " + name)};
      return name;
    } else if (errno != ENOTEMPTY && errno != EEXIST) {
      return base::failure{store::system_fault(errno, damage.message + ", and cannot be moved away")};
    }
  return base::failure{store::fault{
      damage.message, "not for the first time: change the disk, or remove " + folder + ".damaged-*", true}};
}

} // namespace

store::result<opened_log> open_log_folder(const std::string& folder, const std::string& cluster,
                                          const std::string& node, const std::function<void(std::string_view)>& tell) {
  auto log = read_log(folder, tell);
  if (!log && log.fault().is_damage) {
    const auto aside = set_aside(folder, log.fault());
    if (!aside)
      return base::failure{aside.fault()};
    tell(fmt::format("{}. It is in {} now; the node joins as a learner, gets the log from the master, and then has its "
                     "vote again",
                     log.fault().message, aside.value()));
    return read_log(folder, tell);
  }
  if (!log)
    return log;
  const auto& kept = log.value().kept;
  if (kept.is_unreadable)
    return base::failure{store::fault{folder + " was written by a later version of caf-node",
                                      "start that version, or move the folder away to join as a learner", true}};
  if (kept.owner.id != 0 && (kept.owner.cluster != cluster || kept.owner.node != node))
    return base::failure{
        store::fault{fmt::format("{} is the log of {} in the cluster {}, and this is {} in {}", folder, kept.owner.node,
                                 kept.owner.cluster, node, cluster),
                     "give each node a --state of its own, or move that folder away to join as a learner", true}};
  return log;
}

} // namespace cafnode::cluster

#include "runtime/consensus/etcd/import_plan.hpp"

#include "runtime/consensus/log/queue_key.hpp"

#include <algorithm>

namespace cafnode::consensus::etcd {

namespace {

using chosen_log = base::result<log_content, std::string>;

chosen_log no_log(std::string why) {
  return base::failure{std::move(why)};
}

} // namespace

log_import::chooser new_log(log_name name) {
  return [name](const prefix_content& found) -> chosen_log {
    if (found.has_values || found.head_key.revision != 0)
      return no_log("the prefix is not empty");
    return log_content{{.name = name, .at = {0, 1}, .sequence = 1}};
  };
}

bool supersedes(const head& found, const log_content& backup) {
  return found.name.id == backup.top.name.id && found.name >= backup.top.name;
}

log_import::chooser restored_log(log_content backup) {
  return [backup = std::move(backup)](const prefix_content& found) -> chosen_log {
    if (found.top && (found.top->name.id != backup.top.name.id || supersedes(*found.top, backup)))
      return no_log("the prefix has another log");
    return backup;
  };
}

log_import::chooser recovered_log(const log_mirror& mirror, member_id by) {
  return [own = log_content{mirror.top(), mirror.values().all()}, was_following = mirror.is_following(),
          by](const prefix_content& found) -> chosen_log {
    const auto stored = found.top.value_or(head{});
    const bool is_current = was_following && stored.name == own.top.name && stored.sequence >= own.top.sequence;
    auto log = own.top.name.id == 0 || (is_current && found.is_intact()) ? log_content{stored, found.values} : own;
    if (log.top.name.id == 0)
      return no_log(
          "neither etcd nor this node has the log: ask a node that has run since before, or restore a backup");
    log.top.name.recoveries = std::max(log.top.name.recoveries, stored.name.recoveries) + 1;
    log.top.name.recovered_by = by;
    log.top.at.index = std::max(log.top.at.index, stored.at.index) + revision_leap;
    return log;
  };
}

} // namespace cafnode::consensus::etcd

#include "apps/ctl/backup_config.hpp"

#include "control/config/saved_config.hpp"
#include "control/config/sqlite_config_store.hpp"
#include "control/rollout/document_file.hpp"
#include "control/rollout/log_copy.hpp"
#include "runtime/store/disk_folder.hpp"

#include <cerrno>
#include <cstdio>
#include <filesystem>

namespace cafnode::ctl {

namespace {

namespace rollout = control::rollout;

/// A version that was still rolling out is left to the master. Without a hash, the cluster has no document.
rollout::applied_document document_in(const backup_state& saved, const restore_target& target) {
  consensus::changes values;
  for (const auto& value : saved.log_values)
    if (value->key.starts_with(rollout::key_prefix))
      values.values.push_back(*value);
  rollout::log_copy log;
  log.apply(std::move(values));
  const auto* version = rollout::last_good(log.state());
  auto text = version != nullptr ? log.text(version->text) : std::nullopt;
  if (!text)
    return {};
  return {.number = version->number,
          .hash = version->text.hash,
          .text = std::move(*text),
          .node = target.node,
          .region = target.region};
}

std::optional<store::fault> write_store(const std::string& folder, std::string_view version, std::int64_t now_ms) {
  const auto opened = control::open_sqlite_config_store(folder);
  if (!opened)
    return store::fault{opened.fault().message, opened.fault().hint};
  if (const auto restored = control::restore_config(*opened.value(), version, now_ms); !restored)
    return store::fault{restored.fault().message, restored.fault().hint};
  return std::nullopt;
}

/// A store opens only in a folder of its own user, and root restores for another user. So it is made beside its place.
std::optional<store::fault> restore_version(const std::string& folder, std::string_view version, std::int64_t now_ms) {
  const auto draft = folder + "/config.restoring";
  auto fault = write_store(draft, version, now_ms);
  if (!fault && std::rename((draft + "/config.db").c_str(), (folder + "/config.db").c_str()) != 0)
    fault = store::system_fault(errno, "cannot make " + folder + "/config.db");
  std::error_code ignored;
  std::filesystem::remove_all(draft, ignored);
  return fault;
}

} // namespace

restored_config restore_config(backup_state& saved, const restore_target& target, std::int64_t now_ms) {
  const auto version = saved.orders->notes().extract(std::string{control::saved_config_note});
  restored_config restored;
  if (!target.has_config)
    return restored;
  if (const auto document = document_in(saved, target); !document.hash.empty())
    if (auto why = rollout::save_document(target.folder, document); !why.empty())
      restored.fault = store::fault{std::move(why), {}};
  if (version && target.has_orders && !restored.fault)
    restored.fault = restore_version(target.folder, version.mapped(), now_ms);
  // The folder was empty, and the journals are folders that come later.
  std::error_code ignored;
  for (const auto& entry : std::filesystem::directory_iterator{target.folder, ignored})
    if (entry.is_regular_file(ignored))
      restored.files.push_back(entry.path().string());
  return restored;
}

} // namespace cafnode::ctl

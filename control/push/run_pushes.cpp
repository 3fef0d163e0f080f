#include "control/push/run_pushes.hpp"

#include "conf/settings.hpp"

#include <limits>

namespace cafnode::control {

namespace {

std::vector<run_push> pushes_at(const config_store& store,
                                std::uint64_t version = std::numeric_limits<std::uint64_t>::max()) {
  const auto history = store.history();
  if (!history)
    return {};
  const auto& entries = history.value();
  return standing_pushes({entries.begin(), std::ranges::upper_bound(entries, version, {}, &version_entry::number)});
}

std::string without_push(const config_store& store, const std::string& text, const run_push& push) {
  const auto before = store.get(push.before);
  const auto after = store.get(push.version);
  return before && after ? conf::without_change(text, before.value().text, after.value().text) : text;
}

} // namespace

std::string without_run(const config_store& store, std::string text, std::string_view run_id) {
  for (const auto& push : pushes_at(store))
    if (push.run_id == run_id)
      text = without_push(store, text, push);
  return text;
}

std::string without_ended_runs(const config_store& store, config_version version) {
  const auto standing = pushes_at(store);
  for (const auto& push : pushes_at(store, version.entry.number))
    if (!std::ranges::contains(standing, push.version, &run_push::version))
      version.text = without_push(store, version.text, push);
  return std::move(version.text);
}

std::string run_left_in(const config_store& store, const std::string& text, std::uint64_t last_version) {
  for (const auto& push : pushes_at(store))
    if (push.version <= last_version && without_run(store, text, push.run_id) != text)
      return push.run_id;
  return {};
}

} // namespace cafnode::control

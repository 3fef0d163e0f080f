#include "control/push/run_pushes.hpp"

#include "conf/settings.hpp"
#include "control/chaos/run_registry.hpp"

#include <algorithm>

namespace cafnode::control {

namespace {

struct run_push {
  std::string run_id;
  std::uint64_t version = 0;
  std::uint64_t before = 0; // the version that ran until then
};

/// Those that nothing has taken back yet, the newest first.
std::vector<run_push> standing_pushes(const config_store& store) {
  std::vector<run_push> pushes;
  const auto history = store.history();
  if (!history)
    return pushes;
  const auto prefix = push_reason({});
  std::uint64_t before = 0;
  for (const auto& entry : history.value()) {
    if (entry.state != version_state::committed && entry.state != version_state::stable)
      continue;
    if (entry.source == version_source::pushed && entry.why.starts_with(prefix))
      pushes.push_back({entry.why.substr(prefix.size()), entry.number, before});
    std::erase_if(pushes, [&entry](const run_push& push) { return entry.why == take_back_reason(push.run_id); });
    before = entry.number;
  }
  std::ranges::reverse(pushes);
  return pushes;
}

} // namespace

std::string without_run(const config_store& store, std::string text, std::string_view run_id) {
  for (const auto& push : standing_pushes(store))
    if (push.run_id == run_id)
      if (const auto before = store.get(push.before), after = store.get(push.version); before && after)
        text = conf::without_change(text, before.value().text, after.value().text);
  return text;
}

std::string run_left_in(const config_store& store, const std::string& text, std::uint64_t last_version) {
  for (const auto& push : standing_pushes(store))
    if (push.version <= last_version && without_run(store, text, push.run_id) != text)
      return push.run_id;
  return {};
}

std::string take_back_reason(std::string_view run_id) {
  return "takes back the " + push_reason(run_id);
}

} // namespace cafnode::control

#include "chaos/world/kept_config.hpp"

#include "chaos/world/disk_files.hpp"
#include "control/config/sqlite_config_store.hpp"
#include "runtime/base/invariant.hpp"

#include <map>
#include <utility>

namespace cafnode::chaos {

/// Nodes begin again and again with one file, and reading it took a twentieth of a life.
conf::loaded read_config(std::string name, std::string text) {
  constexpr std::size_t kept_max = 16;
  thread_local std::map<std::pair<std::string, std::string>, conf::loaded> kept;
  std::pair file{std::move(name), std::move(text)};
  if (const auto found = kept.find(file); found != kept.end())
    return found->second;
  if (kept.size() >= kept_max)
    kept.clear();
  return kept.emplace(file, conf::load_text(file.first, file.second)).first->second;
}

kept_config open_config(virtual_disk& disk, const disk_vfs& way, const std::string& file, base::wall_time now) {
  const auto choose = [&](control::config_store& store) {
    return control::choose_start(store, read_config("node.yaml", file), file, "node.yaml", read_config,
                                 base::to_unix_ms(now));
  };
  kept_config kept;
  if (auto opened = control::open_sqlite_config_store(std::make_unique<disk_files>(disk, way.name()))) {
    kept.store = std::move(opened).value();
    kept.place = "disk";
    if (auto chosen = choose(*kept.store)) {
      kept.start = std::move(chosen).value().start;
      return kept;
    }
  }
  kept.store = control::make_memory_config_store();
  kept.place.clear();
  auto chosen = choose(*kept.store);
  CAFNODE_INVARIANT(chosen.has_value(), "a virtual node cannot use its own file");
  kept.start = std::move(chosen).value().start;
  return kept;
}

std::string running_text(const control::config_store& store) {
  const auto running = store.running();
  if (!running || !running.value())
    return {};
  const auto version = store.get(running.value()->number);
  return version ? version.value().text : std::string{};
}

} // namespace cafnode::chaos

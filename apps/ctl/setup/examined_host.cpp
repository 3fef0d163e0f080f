#include "apps/ctl/setup/examined_host.hpp"

#include "apps/ctl/setup/cluster_layout.hpp"
#include "runtime/store/state_folder.hpp"

#include <filesystem>

namespace cafnode::setup {

std::string state_folder_of(const std::string& named, const std::string& config_file, const conf::node_config& config) {
  if (!named.empty())
    return named;
  const auto folder = std::filesystem::absolute(config_file).lexically_normal().parent_path();
  if (folder == service_folder)
    return store::service_state_folder;
  if (std::error_code ignored;
      config.cluster.identity == folder / "node.pem" || exists(folder / "state/orders", ignored))
    return folder / "state";
  const auto usual = store::default_state_folder(config.name);
  return usual ? usual.value() : std::string{};
}

} // namespace cafnode::setup

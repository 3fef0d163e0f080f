#include "apps/node/options.hpp"

#include "apps/node/own_machine.hpp"
#include "conf/variables.hpp"
#include "runtime/store/state_folder.hpp"

#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <string>
#include <unistd.h>

namespace cafnode::node {

namespace {

store::result<std::string> default_folder_of(const conf::node_config& config) {
  return store::default_state_folder(config.name.empty() ? host_name() : config.name);
}

} // namespace

conf::loaded load(const node_options& options) {
  auto config = options.config_file.empty() ? conf::load_built_in() : conf::load_file(options.config_file);
  add_overrides(config, options);
  std::vector<std::string_view> environment;
  for (char** entry = environ; *entry != nullptr; ++entry)
    environment.emplace_back(*entry);
  for (auto& warning : conf::unknown_variables(environment, config.config))
    config.faults.push_back(std::move(warning));
  return config;
}

void add_overrides(conf::loaded& config, const node_options& options) {
  // Later ones win: the file, then the environment, then the command line.
  conf::apply_overrides(config, conf::overrides_from_environment([](const char* name) { return std::getenv(name); }));
  conf::apply_overrides(config, options.overrides);
}

store::result<std::string> make_default_state_folder(const conf::node_config& config) {
  auto folder = default_folder_of(config);
  if (const auto wrong = folder ? store::make_folders(folder.value()) : std::nullopt)
    return base::failure{store::fault{"the state cannot be kept in " + folder.value() + ": " + wrong->message,
                                      "name another folder with --state, or set XDG_STATE_HOME", wrong->lasts}};
  return folder;
}

std::optional<std::string> why_no_state_folder(const conf::node_config& config, const node_options& options) {
  const auto folder = options.state_folder.empty() ? default_folder_of(config) : options.state_folder;
  if (!folder)
    return folder.fault().message + ": " + folder.fault().hint;
  std::error_code ignored;
  auto nearest = std::filesystem::absolute(folder.value(), ignored).lexically_normal();
  nearest = nearest.has_filename() ? nearest : nearest.parent_path();
  // A start makes all folders above the default one, and none above a folder that is named.
  for (bool may_be_made = true; may_be_made && !exists(symlink_status(nearest, ignored)) && nearest.has_relative_path();
       may_be_made = options.state_folder.empty())
    nearest = nearest.parent_path();
  if (is_directory(nearest, ignored) && ::access(nearest.c_str(), W_OK | X_OK) == 0)
    return std::nullopt;
  return "the state cannot be kept in " + folder.value() + ", since " + nearest.string() +
         " is no folder in which this user can write: name another folder with --state";
}

void print_faults(const conf::loaded& config, bool json) {
  if (config.faults.empty())
    return;
  const auto text = json ? conf::faults_to_json(config.faults) + "\n" : conf::format_faults(config.faults);
  std::fputs(text.c_str(), stderr);
}

} // namespace cafnode::node

#pragma once

#include "apps/ctl/setup/cluster_layout.hpp"
#include "runtime/base/wiped_text.hpp"

#include <map>
#include <string>
#include <string_view>

namespace cafnode::setup {

/// Contents by relative path.
using file_set = std::map<std::string, base::wiped_text>;

/// What every archive has beside its host's own files.
struct archive_extras {
  file_set key{};           // the exchanges' key files, by name
  std::string key_folder{}; // where the cluster's configuration expects them
  std::string first_push{}; // empty for a host that joins a cluster
  std::string package{};    // the bytes of a Debian package; empty: the hosts have the programs
};

/// A shell script that holds these files. On the host, it installs them and starts the node.
[[nodiscard]] base::wiped_text host_archive(const host_layout& host, const file_set& own, const archive_extras& extras);

/// The text of install_host.sh.
[[nodiscard]] std::string_view host_installer() noexcept;

} // namespace cafnode::setup

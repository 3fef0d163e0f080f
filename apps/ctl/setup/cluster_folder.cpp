#include "apps/ctl/setup/cluster_folder.hpp"

#include "apps/ctl/setup/prometheus_files.hpp"
#include "conf/loader.hpp"
#include "conf/secret_source.hpp"
#include "runtime/base/descriptor.hpp"
#include "runtime/identity/issuing.hpp"
#include "runtime/identity/key_files.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cstdlib>
#include <cstring>
#include <fcntl.h>
#include <filesystem>
#include <fstream>
#include <sys/stat.h>

namespace cafnode::setup {

namespace {

namespace fs = std::filesystem;
using identity::result;

constexpr std::array token_files{"read.token", "operate.token", "trade.token"};

base::wiped_text content(std::string_view text) {
  return {text.begin(), text.end()};
}

base::failure<identity::fault> cannot_make(const fs::path& path, int error) {
  if (error == EEXIST)
    return {{path.string() + " exists, and no key is ever overwritten",
             "take another --folder, or add hosts with 'cafctl cluster add'", true}};
  return {{fmt::format("cannot make {}: {}", path.string(), std::strerror(error)),
           "check the path, and that this user may write there"}};
}

bool make_private_folder(const fs::path& path) {
  return ::mkdir(path.c_str(), S_IRWXU) == 0 && ::chmod(path.c_str(), S_IRWXU) == 0;
}

bool sync_folder(const fs::path& path) {
  const base::descriptor folder{::open(path.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC)};
  return folder.get() >= 0 && ::fsync(folder.get()) == 0;
}

result<bool> write_files(const fs::path& root, const file_set& files) {
  for (const auto& [name, text] : files) {
    fs::path folder = root;
    for (const auto& part : fs::path{name}.parent_path()) {
      folder /= part;
      if (make_private_folder(folder) ? !sync_folder(folder.parent_path()) : errno != EEXIST)
        return cannot_make(folder, errno);
    }
    if (auto written = identity::write_new_file(root / name, text, identity::readers::owner); !written)
      return written;
  }
  return true;
}

/// Moves the folders of `draft` into `parent`. `taken` gets the names that are now ours to remove.
result<bool> move_folders(const fs::path& draft, const fs::path& parent, const file_set& files,
                          std::vector<fs::path>& taken) {
  for (const auto& file : files) {
    const auto top = *fs::path{file.first}.begin();
    if (std::ranges::find(taken, parent / top) != taken.end())
      continue;
    // mkdir claims the name on every file system; rename then replaces that empty folder at one moment.
    if (::mkdir((parent / top).c_str(), S_IRWXU) != 0)
      return cannot_make(parent / top, errno);
    taken.push_back(parent / top);
    if (::rename((draft / top).c_str(), taken.back().c_str()) != 0)
      return cannot_make(taken.back(), errno);
  }
  if (!sync_folder(parent))
    return cannot_make(parent, errno);
  return true;
}

result<bool> publish(const fs::path& parent, const file_set& files) {
  std::string draft = parent / ".draft-XXXXXX";
  if (::mkdtemp(draft.data()) == nullptr || ::chmod(draft.c_str(), S_IRWXU) != 0)
    return cannot_make(parent / *fs::path{files.begin()->first}.begin(), errno);
  std::vector<fs::path> taken;
  auto done = write_files(draft, files);
  if (done)
    done = move_folders(draft, parent, files, taken);
  std::error_code ignored;
  fs::remove_all(draft, ignored);
  if (!done)
    for (const auto& each : taken)
      fs::remove_all(each, ignored);
  return done;
}

file_set prometheus_files(const cluster_layout& cluster) {
  return {{prometheus_file, content(cluster_prometheus_text(cluster.name))},
          {targets_file, content(targets_text(cluster.hosts))}};
}

/// What every host of a cluster is given.
struct host_issuer {
  identity::credential authority;
  file_set shared; // ca.crt and the tokens
  base::wall_time now;
  std::chrono::days life;

  /// The files of the hosts from `first` on, each below `prefix` and its name.
  [[nodiscard]] result<file_set> issue(const cluster_layout& cluster, std::size_t first,
                                       const std::string& prefix) const {
    file_set files;
    for (auto place = first; place < cluster.hosts.size(); ++place) {
      const host_layout& host = cluster.hosts[place];
      const auto node = identity::make_node(authority, host.entry.region, host.entry.name, now, life);
      const auto server = identity::make_server(authority, server_names(host), now, life);
      if (!node || !server)
        return base::failure{node ? server.fault() : node.fault()};
      const auto folder = prefix + host.entry.name + "/";
      files[folder + "node.pem"] = identity::secret_pem_of(node.value());
      files[folder + "control.pem"] = identity::secret_pem_of(server.value());
      files[folder + "node.yaml"] = content(node_file_text(cluster, host));
      for (const auto& [name, text] : shared)
        files[folder + name] = text;
    }
    return files;
  }
};

} // namespace

std::string absolute_folder(const std::string& folder) {
  const auto path = fs::absolute(folder).lexically_normal();
  return path.has_filename() ? path : path.parent_path();
}

result<bool> create_private_folder(const std::string& folder, const file_set& files) {
  const fs::path path = absolute_folder(folder);
  file_set below;
  for (const auto& [name, text] : files)
    below[(path.filename() / name).string()] = text;
  return publish(path.parent_path(), below);
}

result<bool> create_cluster_folder(const std::string& folder, const cluster_layout& cluster, base::wall_time now,
                                   std::chrono::days life) {
  const fs::path path = absolute_folder(folder);
  if (std::error_code ignored; fs::exists(fs::symlink_status(path, ignored)))
    return cannot_make(path, EEXIST);
  const auto authority = identity::make_authority(cluster.name, now, std::max(identity::authority_life, life));
  if (!authority)
    return base::failure{authority.fault()};
  host_issuer issuer{authority.value(), {{"ca.crt", content(identity::pem_of(authority.value().shown))}}, now, life};
  for (const char* name : token_files) {
    const auto token = identity::make_token();
    if (!token)
      return base::failure{token.fault()};
    issuer.shared[name] = token.value() + "\n";
  }
  auto issued = issuer.issue(cluster, 0, "hosts/");
  if (!issued)
    return base::failure{issued.fault()};
  file_set& files = issued.value();
  for (const auto& [name, text] : issuer.shared)
    files["operator/" + name] = text;
  files["operator/env"] = content(environment_file_text(cluster, path / "operator"));
  for (const auto& [name, text] : prometheus_files(cluster))
    files["operator/" + name] = text;
  files["authority/ca.key"] = identity::secret_pem_of(authority.value());
  files["authority/ca.crt"] = issuer.shared["ca.crt"];
  files["cluster.yaml"] = content(cluster_file_text(cluster));
  return create_private_folder(folder, files);
}

result<cluster_layout> read_cluster_folder(const std::string& folder) {
  const auto trusted = identity::load_credential(folder + "/authority/ca.key");
  if (!trusted)
    return base::failure{identity::fault{trusted.fault().message,
                                         "name the folder that 'cafctl cluster init' made, with its authority"}};
  cluster_layout cluster{identity::cluster_of(trusted.value().shown), 0, {}};
  std::vector<fs::path> files;
  std::error_code missing;
  for (const auto& each : fs::directory_iterator{folder + "/hosts", missing})
    if (each.is_directory() && identity::is_part(each.path().filename().string()))
      files.push_back(each.path() / "node.yaml");
  std::ranges::sort(files);
  for (const auto& file : files) {
    const auto read = conf::load_file(file);
    if (!read.usable())
      return base::failure{identity::fault{conf::sum_up(read.faults), "correct it, or move that host's folder away"}};
    cluster.voters = read.config.cluster.voters;
    cluster.hosts.push_back(layout_of(read.config, file));
  }
  if (cluster.hosts.empty())
    return base::failure{identity::fault{folder + "/hosts has no host", "a new host takes its seeds from theirs"}};
  return cluster;
}

result<bool> extend_cluster_folder(const std::string& folder, const cluster_layout& cluster, std::size_t first_new,
                                   base::wall_time now, std::chrono::days life) {
  const auto authority = identity::load_credential(folder + "/authority/ca.key");
  const auto trusted = identity::read_public_file(folder + "/operator/ca.crt");
  if (!authority || !trusted)
    return base::failure{authority ? trusted.fault() : authority.fault()};
  host_issuer issuer{authority.value(), {{"ca.crt", trusted.value()}}, now, life};
  for (const char* name : token_files) {
    const auto token = conf::read_token(fmt::format("{}/operator/{}", folder, name));
    if (!token)
      return base::failure{identity::fault{token.fault(), "a new host gets the tokens of the operator's folder"}};
    issuer.shared[name] = content(token.value().reveal()) + "\n";
  }
  const auto files = issuer.issue(cluster, first_new, "");
  if (!files)
    return base::failure{files.fault()};
  return publish(folder + "/hosts", files.value());
}

std::string add_operator_addresses(const std::string& folder, const cluster_layout& cluster) {
  const auto path = folder + "/operator/env";
  const auto before = identity::read_public_file(path);
  if (!before)
    return before.fault().message;
  const auto after = with_all_addresses({before.value().begin(), before.value().end()}, cluster);
  if (!after)
    return "it does not set CAF_ADDR to a plain list";
  const auto draft = path + ".new";
  std::error_code bad;
  fs::remove(draft, bad);
  if (const auto written = identity::write_new_file(draft, *after, identity::readers::owner); !written)
    return written.fault().message;
  fs::rename(draft, path, bad);
  return bad ? bad.message() : "";
}

bool add_scraped_hosts(const std::string& folder, const cluster_layout& cluster, std::size_t first_new) {
  const auto own = fs::path{folder} / "operator";
  if (std::error_code ignored; !fs::exists(own / targets_file, ignored))
    return write_files(own, prometheus_files(cluster)).has_value();
  std::ofstream targets{own / targets_file, std::ios::app};
  targets << '\n'; // An editor may have left no last newline.
  return (targets << targets_text(std::span{cluster.hosts}.subspan(first_new)) << std::flush).good();
}

} // namespace cafnode::setup

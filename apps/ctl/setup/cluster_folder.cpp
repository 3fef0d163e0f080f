#include "apps/ctl/setup/cluster_folder.hpp"

#include "apps/ctl/setup/prometheus_files.hpp"
#include "conf/cluster_document.hpp"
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

void add_below(file_set& files, const std::string& folder, const file_set& more) {
  for (const auto& [name, text] : more)
    files[folder + "/" + name] = text;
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

  struct issued {
    file_set hosts;    // below each host's name
    file_set archives; // by file name
  };

  /// For the hosts from `first` on.
  [[nodiscard]] result<issued> issue(const cluster_layout& cluster, std::size_t first,
                                     const archive_extras& extras) const {
    issued all;
    for (const host_layout& host : std::span{cluster.hosts}.subspan(first)) {
      const auto node = identity::make_node(authority, host.entry.region, host.entry.name, now, life);
      const auto server = identity::make_server(authority, server_names(host), now, life);
      if (!node || !server)
        return base::failure{node ? server.fault() : node.fault()};
      auto own = shared;
      own["node.pem"] = identity::secret_pem_of(node.value());
      own["control.pem"] = identity::secret_pem_of(server.value());
      own["node.yaml"] = content(node_file_text(cluster, host));
      own["gateway.env"] = content(gateway_file_text(host));
      add_below(all.hosts, host.entry.name, own);
      all.archives[host.entry.name + ".run"] = host_archive(host, own, extras);
    }
    return all;
  }
};

/// The files of `keys/` that cluster.yaml names, and the folder in which it expects them.
result<archive_extras> kept_key(const std::string& folder) {
  archive_extras extras;
  const auto text = conf::read_text_file(folder + "/cluster.yaml");
  for (const auto& exchange : conf::cluster_document{{}, text ? text.value() : ""}.resolve({}).config.exchanges)
    for (const auto* part : {"id", "secret", "passphrase"}) {
      const auto name = key_file_name(exchange.venue, part);
      const auto path = fmt::format("{}/keys/{}", folder, name);
      if (std::error_code ignored;
          exchange.auth.client_secret.from != conf::secret_origin::file || !fs::exists(path, ignored))
        continue;
      auto kept = identity::read_secret_file(path);
      if (!kept)
        return base::failure{kept.fault()};
      extras.key[name] = std::move(kept).value();
      extras.key_folder = fs::path{exchange.auth.client_secret.name}.parent_path();
    }
  return extras;
}

} // namespace

std::string absolute_folder(const std::string& folder) {
  const auto path = fs::absolute(folder).lexically_normal();
  return path.has_filename() ? path : path.parent_path();
}

result<bool> create_private_folder(const std::string& folder, const file_set& files) {
  const fs::path path = absolute_folder(folder);
  file_set below;
  add_below(below, path.filename(), files);
  return publish(path.parent_path(), below);
}

result<bool> create_cluster_folder(const std::string& folder, const cluster_layout& cluster,
                                   const archive_extras& extras, base::wall_time now, std::chrono::days life) {
  const fs::path path = absolute_folder(folder);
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
  const auto issued = issuer.issue(cluster, 0, extras);
  if (!issued)
    return base::failure{issued.fault()};
  file_set files;
  add_below(files, "hosts", issued.value().hosts);
  add_below(files, "archives", issued.value().archives);
  add_below(files, "keys", extras.key);
  add_below(files, "operator", issuer.shared);
  add_below(files, "operator", prometheus_files(cluster));
  files["operator/env"] = content(environment_file_text(cluster, path / "operator"));
  files["authority/ca.key"] = identity::secret_pem_of(authority.value());
  files["authority/ca.crt"] = issuer.shared["ca.crt"];
  files["cluster.yaml"] = content(extras.first_push);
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
                                   std::string package, base::wall_time now, std::chrono::days life) {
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
  auto extras = kept_key(folder);
  if (!extras)
    return base::failure{extras.fault()};
  extras.value().package = std::move(package);
  const auto issued = issuer.issue(cluster, first_new, extras.value());
  if (!issued)
    return base::failure{issued.fault()};
  auto done = publish(folder + "/hosts", issued.value().hosts);
  if (!done)
    return done;
  file_set archives;
  add_below(archives, "archives", issued.value().archives);
  std::error_code ignored;
  for (const auto& archive : archives) // An earlier host of that name may have left one.
    fs::remove(fs::path{folder} / archive.first, ignored);
  done = write_files(folder, archives);
  if (!done)
    for (const host_layout& host : std::span{cluster.hosts}.subspan(first_new))
      fs::remove_all(fs::path{folder} / "hosts" / host.entry.name, ignored);
  return done;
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

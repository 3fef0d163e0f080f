#include "apps/ctl/output.hpp"
#include "apps/ctl/setup/cluster_folder.hpp"
#include "apps/ctl/setup/commands.hpp"
#include "apps/ctl/setup/examined_host.hpp"
#include "apps/ctl/setup/exchange_key.hpp"
#include "apps/ctl/setup/trial_settings.hpp"
#include "apps/ctl/show.hpp"
#include "conf/cluster_document.hpp"
#include "conf/scalar.hpp"
#include "runtime/base/spelling.hpp"
#include "runtime/base/standard_output.hpp"

#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <fmt/format.h>

#include <algorithm>
#include <cstring>
#include <filesystem>
#include <fstream>

namespace cafnode::ctl {

namespace {

using setup::cluster_layout;

ctl_fault usage_fault(std::string message, std::string hint) {
  return {exit_code::usage, "usage", std::move(message), std::move(hint)};
}

/// Reads one byte more than `bytes_max`, so that the caller can tell a file that is too large.
base::result<std::string, ctl_fault> read_start_of(const std::string& file, std::size_t bytes_max) {
  std::string text;
  std::ifstream from{file, std::ios::binary};
  text.resize_and_overwrite(bytes_max + 1, [&from](char* bytes, std::size_t size) {
    return from.read(bytes, static_cast<std::streamsize>(size)).gcount();
  });
  if (!from.is_open() || from.bad())
    return base::failure{
        usage_fault(fmt::format("{} cannot be read: {}", file, std::strerror(errno)), "is the path right?")};
  return text;
}

base::result<setup::host_list, ctl_fault> read_hosts(const cluster_request& request) {
  constexpr std::size_t file_bytes_max = std::size_t{64} << 10U;
  const auto& file = request.hosts_file;
  if (file.empty() == request.hosts.empty())
    return base::failure{
        usage_fault(file.empty() ? "no host is named" : "hosts are named both as arguments and in a file",
                    "give NAME,REGION,ADDRESS for each, or --hosts FILE")};
  if (file.empty())
    return setup::parse_host_arguments(request.hosts);
  const auto text = read_start_of(file == "-" ? "/dev/stdin" : file, file_bytes_max);
  if (!text)
    return base::failure{text.fault()};
  if (text.value().size() > file_bytes_max)
    return base::failure{usage_fault(file + " is larger than 64 KiB", "is it the list of hosts?")};
  return setup::parse_host_file(file == "-" ? "standard input" : file, text.value());
}

/// Empty if the request names none.
base::result<std::string, ctl_fault> read_package(const cluster_request& request, const cluster_layout& cluster) {
  constexpr std::size_t package_bytes_max = std::size_t{256} << 20U;
  if (request.package_file.empty())
    return std::string{};
  if (cluster.hosts.back().folder != setup::service_folder)
    return base::failure{usage_fault("--package needs root on the hosts, and --install-dir is for hosts without",
                                     "leave one of them out")};
  auto bytes = read_start_of(request.package_file, package_bytes_max);
  if (bytes && (!bytes.value().starts_with("!<arch>\ndebian-binary") || bytes.value().size() > package_bytes_max))
    return base::failure{usage_fault(request.package_file + " is no Debian package of at most 256 MiB",
                                     "scripts/package.sh makes it in build/package")};
  return bytes;
}

/// `cluster` with the hosts of the request.
base::result<cluster_layout, ctl_fault> with_hosts(const cluster_layout& cluster, const cluster_request& request,
                                                   const std::string& usual_folder) {
  auto list = read_hosts(request);
  if (!list)
    return base::failure{list.fault()};
  auto& [hosts, faults] = list.value();
  std::vector<setup::host_entry> all;
  for (const auto& host : cluster.hosts)
    all.push_back(host.entry);
  all.insert(all.end(), hosts.begin(), hosts.end());
  for (auto& conflict : setup::find_conflicts(all))
    faults.push_back(std::move(conflict));
  if (!faults.empty())
    return base::failure{ctl_fault{exit_code::usage, "bad_hosts", "the list of hosts has errors", "nothing was written",
                                   conf::faults_to_json(faults)}};
  auto extended = setup::add_hosts(
      cluster, hosts, {request.install_folder.empty() ? usual_folder : request.install_folder, request.listen_all});
  if (!extended)
    return base::failure{usage_fault(extended.fault(), "nothing was written")};
  return std::move(extended).value();
}

/// Where the cluster's hosts keep their files, with `{node}` for a last part that is a node's name.
std::string install_folder_of(const cluster_layout& cluster) {
  const auto& [entry, folder, address, control_port, gateway_port] = cluster.hosts.front();
  if (!folder.ends_with("/" + entry.name) || folder == setup::service_folder)
    return folder;
  return folder.substr(0, folder.size() - entry.name.size()).append(setup::node_placeholder);
}

boost::json::value hosts_json(const cluster_layout& cluster, std::size_t first, const std::string& folder) {
  boost::json::array hosts;
  for (auto place = first; place < cluster.hosts.size(); ++place) {
    const auto& host = cluster.hosts[place];
    const auto commands = setup::deploy_commands(host, folder);
    hosts.push_back(
        boost::json::object{{"name", host.entry.name},
                            {"region", host.entry.region},
                            {"address", setup::endpoint(host.entry.address, host.entry.port)},
                            {"control", "https://" + setup::endpoint(host.entry.address, host.control_port)},
                            {"install_dir", host.folder},
                            {"commands", boost::json::array(commands.begin(), commands.end())}});
  }
  return boost::json::object{
      {"cluster", cluster.name}, {"folder", folder}, {"voters", cluster.voters}, {"hosts", std::move(hosts)}};
}

std::string hosts_text(const cluster_layout& cluster, std::size_t first, const std::string& folder) {
  std::string text;
  for (auto place = first; place < cluster.hosts.size(); ++place) {
    const auto& host = cluster.hosts[place];
    const auto commands = setup::deploy_commands(host, folder);
    text += fmt::format("\n# {} in {}, with the ports {} (TCP and UDP), {} and {}\n", host.entry.name,
                        host.entry.region, host.entry.port, host.control_port, host.gateway_port);
    for (const auto& command : commands)
      text += printable(command) + "\n";
  }
  return text;
}

constexpr std::string_view direct_notice =
    "The hosts are in several regions, so the pools have `durability: direct`: orders do not\n"
    "wait for the log, and the newest ones are cancelled when their node is lost.\n";

std::string summary_text(const cluster_layout& cluster, const std::string& folder) {
  return fmt::format("{0}/archives/     one for each host, with its secrets; it installs and starts the node\n"
                     "{0}/operator/     tokens, the authority to trust, and `env` for cafctl\n"
                     "{0}/authority/    keep it offline: its key can impersonate any node\n"
                     "{0}/cluster.yaml  the configuration; the last host to be installed pushes it\n{1}",
                     printable(folder),
                     cluster.voters < 3 ? "With fewer than three voters, the cluster stops when one of them does.\n"
                                        : "");
}

/// For hosts whose archives have no key.
std::string missing_key_text(const cluster_layout& cluster) {
  std::vector<std::string> names;
  for (const auto venue : cluster.venues)
    names.push_back(setup::key_file_name(venue, "*"));
  return fmt::format("The archives have no key of the exchange; --ask-key or --key-folder adds it. Otherwise, put the\n"
                     "files {} that cluster.yaml names on every host, before you install the last.\n",
                     fmt::join(names, ", "));
}

std::string carried_text(const setup::carried_settings& carried) {
  auto text = carried.taken.empty() ? std::string{"The trial has no pushed setting to take.\n"}
                                    : fmt::format("Taken from the trial: {}\n", fmt::join(carried.taken, ", "));
  if (!carried.left_out.empty())
    text += fmt::format("Left out, since only the trial has them: {}\n", fmt::join(carried.left_out, ", "));
  return text;
}

base::result<cluster_layout, ctl_fault> new_cluster(const cluster_request& request,
                                                    const setup::trial_versions& trial) {
  std::vector<conf::venue> venues;
  for (const auto& word : request.venues) {
    const auto venue = find_venue(word);
    if (!venue)
      return base::failure{venue.fault()};
    if (!std::ranges::contains(venues, venue.value()))
      venues.push_back(venue.value());
  }
  if (venues.empty())
    venues = trial.venues.empty() ? std::vector{conf::venue::deribit} : trial.venues;
  if (venues.size() > 1 && !request.url.empty())
    return base::failure{usage_fault("--url is the address of one exchange", "name one --venue")};
  auto laid_out = with_hosts({request.name, 0, {}, venues}, request, std::string{setup::service_folder});
  if (!laid_out)
    return laid_out;
  cluster_layout& cluster = laid_out.value();
  cluster.voters = request.voters != 0 ? request.voters : cluster.hosts.size() >= 3 ? 3 : 1;
  if (cluster.voters > cluster.hosts.size())
    return base::failure{usage_fault(fmt::format("{} hosts cannot be {} voters", cluster.hosts.size(), cluster.voters),
                                     "list more hosts, or lower --voters")};
  return laid_out;
}

/// All that can be refused is refused before the key is asked for.
base::result<setup::archive_extras, ctl_fault> gather_extras(const cluster_request& request,
                                                             const cluster_layout& cluster, const std::string& folder,
                                                             const std::string& first_push) {
  if (const auto faults = conf::cluster_document{"cluster.yaml", first_push}.check(); conf::has_errors(faults))
    return base::failure{ctl_fault{exit_code::usage, "bad_config", "the first configuration would not be valid",
                                   "nothing was written", conf::faults_to_json(faults)}};
  if (std::error_code ignored; exists(std::filesystem::symlink_status(folder, ignored)))
    return base::failure{ctl_fault{exit_code::conflict, "exists", folder + " exists, and no key is ever overwritten",
                                   "take another --folder, or add hosts with 'cafctl cluster add'"}};
  auto package = read_package(request, cluster);
  if (!package)
    return base::failure{package.fault()};
  setup::archive_extras extras{{}, setup::common_folder(cluster), first_push, std::move(package).value()};
  if (!request.asks_for_key && request.key_folder.empty())
    return extras;
  for (const auto venue : cluster.venues) {
    auto key = setup::gather_key(venue, request.asks_for_key ? setup::key_sources{}
                                                             : setup::key_sources_in(request.key_folder, venue));
    if (!key)
      return base::failure{key.fault()};
    extras.key.merge(key.value());
  }
  return extras;
}

} // namespace

ctl_fault folder_fault(const identity::fault& why) {
  return {why.exists ? exit_code::conflict : exit_code::failed, why.exists ? "exists" : "failed", why.message,
          why.hint};
}

base::result<conf::venue, ctl_fault> find_venue(const std::string& word) {
  const auto& venues = conf::words_of(conf::venue{});
  if (const auto place = conf::find_word(base::trim_blanks(word), venues))
    return static_cast<conf::venue>(*place);
  return base::failure{usage_fault("--venue names no venue", fmt::format("write one of {}", fmt::join(venues, ", ")))};
}

exit_code init_cluster(const options& chosen, const cluster_request& request) {
  const auto trial = request.is_from_trial ? setup::ask_trial(chosen.timeout) : setup::trial_versions{};
  if (!trial)
    return fail(chosen, trial.fault());
  const auto laid_out = new_cluster(request, trial.value());
  if (!laid_out)
    return fail(chosen, laid_out.fault());
  const cluster_layout& cluster = laid_out.value();
  const auto folder = request.folder.empty() ? request.name : request.folder;
  const auto carried = setup::carry_settings(trial.value(), setup::cluster_file_text(cluster, request.url));
  const auto extras = gather_extras(request, cluster, folder, carried.text);
  if (!extras)
    return fail(chosen, extras.fault());
  const auto made = setup::create_cluster_folder(folder, cluster, extras.value(), setup::wall_clock_now(),
                                                 std::chrono::days{request.days});
  if (!made)
    return fail(chosen, folder_fault(made.fault()));
  if (chosen.as_json) {
    put(json_line(hosts_json(cluster, 0, folder)));
    return exit_code::ok;
  }
  const bool is_direct = setup::spans_regions(cluster) && carried.text.contains("durability: direct");
  put(fmt::format("{}{}{}{}{}\n# then; `cafctl doctor` on a host finds what is wrong with it\n. {}\ncafctl pool ls\n",
                  summary_text(cluster, folder), is_direct ? direct_notice : "",
                  request.is_from_trial ? carried_text(carried) : "",
                  extras.value().key.empty() ? missing_key_text(cluster) : "", hosts_text(cluster, 0, folder),
                  printable(setup::shell_word(folder + "/operator/env"))));
  return exit_code::ok;
}

exit_code extend_cluster(const options& chosen, const cluster_request& request) {
  const auto known = setup::read_cluster_folder(request.folder);
  if (!known)
    return fail(chosen, folder_fault(known.fault()));
  const auto cluster = with_hosts(known.value(), request, install_folder_of(known.value()));
  if (!cluster)
    return fail(chosen, cluster.fault());
  const auto first = known.value().hosts.size();
  auto package = read_package(request, cluster.value());
  if (!package)
    return fail(chosen, package.fault());
  const auto made = setup::extend_cluster_folder(request.folder, cluster.value(), first, std::move(package).value(),
                                                 setup::wall_clock_now(), std::chrono::days{request.days});
  if (!made)
    return fail(chosen, folder_fault(made.fault()));
  const auto environment = setup::shell_word(request.folder + "/operator/env");
  const auto why_not = setup::add_operator_addresses(request.folder, cluster.value());
  if (!why_not.empty())
    base::write_error(fmt::format("cafctl: add the new hosts to CAF_ADDR in {} by hand: {}\n", printable(environment),
                                  printable(why_not)));
  if (!setup::add_scraped_hosts(request.folder, cluster.value(), first))
    base::write_error("cafctl: operator/targets.yml cannot be written, so add the new hosts to Prometheus by hand\n");
  put(chosen.as_json
          ? json_line(hosts_json(cluster.value(), first, request.folder))
          : fmt::format("The running nodes need no change. An archive has the exchanges' key files of {}/keys/, if\n"
                        "there are any. Put all others on the new host yourself.\n{}"
                        "\n# then, so that cafctl knows all hosts\n. {}\n",
                        printable(request.folder), hosts_text(cluster.value(), first, request.folder),
                        printable(environment)));
  return exit_code::ok;
}

} // namespace cafnode::ctl

#include "apps/ctl/output.hpp"
#include "apps/ctl/setup/cluster_folder.hpp"
#include "apps/ctl/setup/commands.hpp"
#include "apps/ctl/setup/examined_host.hpp"
#include "apps/ctl/show.hpp"
#include "conf/scalar.hpp"
#include "runtime/base/spelling.hpp"
#include "runtime/base/standard_output.hpp"

#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <fmt/format.h>

#include <algorithm>
#include <cstring>
#include <fstream>

namespace cafnode::ctl {

namespace {

using setup::cluster_layout;

ctl_fault usage_fault(std::string message, std::string hint) {
  return {exit_code::usage, "usage", std::move(message), std::move(hint)};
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
  std::string text(file_bytes_max + 1, '\0');
  std::ifstream from{file == "-" ? "/dev/stdin" : file, std::ios::binary};
  from.read(text.data(), static_cast<std::streamsize>(text.size()));
  if (!from.is_open() || from.bad())
    return base::failure{
        usage_fault(fmt::format("{} cannot be read: {}", file, std::strerror(errno)), "is the path right?")};
  text.resize(static_cast<std::size_t>(from.gcount()));
  if (text.size() > file_bytes_max)
    return base::failure{usage_fault(file + " is larger than 64 KiB", "is it the list of hosts?")};
  return setup::parse_host_file(file == "-" ? "standard input" : file, text);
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
    text +=
        fmt::format("\n# {} in {}, ports {} (TCP and UDP), {} and {}: copy from here, then install and start there\n",
                    host.entry.name, host.entry.region, host.entry.port, host.control_port, host.gateway_port);
    for (const auto& command : commands)
      text += printable(command) + "\n";
  }
  return text;
}

constexpr std::string_view direct_notice =
    "The hosts are in several regions, so the pools have `durability: direct`: orders do not\n"
    "wait for the log, and the newest ones are cancelled when their node is lost.\n";

std::string summary_text(const cluster_layout& cluster, const std::string& folder) {
  return fmt::format("{0}/hosts/        a folder for each host; delete a host's copy once it is installed\n"
                     "{0}/operator/     tokens, the authority to trust, and `env` for cafctl\n"
                     "{0}/authority/    keep it offline: its key can impersonate any node\n"
                     "{0}/cluster.yaml  the configuration to push\n{2}{1}",
                     printable(folder),
                     cluster.voters < 3 ? "With fewer than three voters, the cluster stops when one of them does.\n"
                                        : "",
                     setup::spans_regions(cluster) ? direct_notice : "");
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
  std::vector<conf::venue> venues;
  for (const auto& word : request.venues) {
    const auto venue = find_venue(word);
    if (!venue)
      return fail(chosen, venue.fault());
    if (std::ranges::count(venues, venue.value()) == 0)
      venues.push_back(venue.value());
  }
  auto laid_out = with_hosts({request.name, 0, {}, venues}, request, std::string{setup::service_folder});
  if (!laid_out)
    return fail(chosen, laid_out.fault());
  cluster_layout& cluster = laid_out.value();
  cluster.voters = request.voters != 0 ? request.voters : cluster.hosts.size() >= 3 ? 3 : 1;
  if (cluster.voters > cluster.hosts.size())
    return fail(chosen, usage_fault(fmt::format("{} hosts cannot be {} voters", cluster.hosts.size(), cluster.voters),
                                    "list more hosts, or lower --voters"));
  const auto folder = request.folder.empty() ? request.name : request.folder;
  const auto made =
      setup::create_cluster_folder(folder, cluster, setup::wall_clock_now(), std::chrono::days{request.days});
  if (!made)
    return fail(chosen, folder_fault(made.fault()));
  put(chosen.as_json
          ? json_line(hosts_json(cluster, 0, folder))
          : fmt::format(
                "{}{}\n# then, here; `cafctl doctor` on a host finds what is wrong with it\n. {}\ncafctl node ls\n",
                summary_text(cluster, folder), hosts_text(cluster, 0, folder),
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
  const auto made = setup::extend_cluster_folder(request.folder, cluster.value(), first, setup::wall_clock_now(),
                                                 std::chrono::days{request.days});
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
          : fmt::format("The running nodes need no change. A new host needs the key files of each exchange too.\n{}"
                        "\n# then, here, so that cafctl knows all hosts\n. {}\n",
                        hosts_text(cluster.value(), first, request.folder), printable(environment)));
  return exit_code::ok;
}

} // namespace cafnode::ctl

#include "apps/ctl/init/command.hpp"
#include "apps/ctl/line.hpp"
#include "apps/ctl/setup/commands.hpp"
#include "conf/node_config.hpp"
#include "conf/variables.hpp"
#include "runtime/identity/node_name.hpp"
#include "runtime/net/local_folders.hpp"

#include <CLI/CLI.hpp>

#include <cstdlib>
#include <memory>
#include <unistd.h>

namespace cafnode::ctl {

namespace {

void add_host_options(CLI::App& command, cluster_request& request) {
  command.add_option("HOST", request.hosts,
                     "NAME,REGION,ADDRESS of each host; the address may be a name, and have a :PORT");
  command
      .add_option("--hosts", request.hosts_file, "A file with NAME REGION ADDRESS on each line; - is standard input")
      ->check(check_text);
  command
      .add_option("--install-dir", request.install_folder,
                  "Where the files will be on each host, if not in the package's /etc/caf-node; {node} is its name")
      ->check(check_text);
  command.add_option("--package", request.package_file, "The Debian package, for each archive to install on its host")
      ->check(check_text);
  command.add_flag("--listen-all", request.listen_all, "Listen on all addresses, as hosts behind NAT must");
  command.add_option("--days", request.days, "How long the hosts' certificates are valid")
      ->check(CLI::Range(std::uint32_t{1}, std::uint32_t{3'650}))
      ->capture_default_str();
}

void add_init(CLI::App& app, line& said) {
  const auto request = std::make_shared<init_request>();
  CLI::App* init = add(
      app, "init", "Set one node up for a testnet: ask for the key, write the files, and check the exchange",
      [request](const line& with) { return init_testnet(with.chosen, *request); }, said);
  const auto& venues = conf::words_of(conf::venue{});
  init->add_option("--venue", request->venue, "The exchange")
      ->required()
      ->check(CLI::IsMember(std::vector<std::string>(venues.begin(), venues.end())));
  init->add_flag("--testnet", request->is_testnet, "Required: use its testnet, where the check places a few orders");
  init->add_option("--folder", request->folder, "The folder to make; by default ./VENUE-testnet")->check(check_text);
  init->add_option("--url", request->url, "Another testnet of the exchange, or exchange-sim: ws://127.0.0.1:9443")
      ->check(check_text);
  init->add_option("--id-file", request->id_file, "A file of mode 0600 with the key's ID, instead of asking")
      ->check(check_text);
  init->add_option("--secret-file", request->secret_file, "A file of mode 0600 with the key's secret")
      ->check(check_text);
  init->add_option("--passphrase-file", request->passphrase_file,
                   "A file of mode 0600 with the passphrase of an OKX key")
      ->check(check_text);
  init->add_flag("--no-check", request->skips_check, "Only write the files, for example to add proxies first");
  add_offline(*init, said);
}

void add_cluster(CLI::App& app, line& said) {
  const auto request = std::make_shared<cluster_request>();
  CLI::App* cluster = add_group(app, "cluster", "Make the files for a new cluster; works offline");
  CLI::App* init = add(
      *cluster, "init", "Make a folder with an archive for each host, which installs and starts its node",
      [request](const line& with) { return init_cluster(with.chosen, *request); }, said);
  init->add_option("CLUSTER", request->name, "The cluster's name: a-z, 0-9 and '-'")
      ->required()
      ->check([](const std::string& text) {
        return identity::is_part(text) ? "" : "not a name: 1 to 32 of a-z, 0-9 and '-', not beginning with '-'";
      });
  add_host_options(*init, *request);
  init->add_option("--folder", request->folder, "The folder to make; by default ./CLUSTER")->check(check_text);
  init->add_option("--voters", request->voters, "How many nodes vote; by default 3, or 1 with fewer hosts")
      ->check(CLI::Range(std::uint32_t{1}, std::uint32_t{7}));
  init->add_option("--venue", request->venues, "The exchanges whose testnets go into cluster.yaml, such as bybit,okx")
      ->allow_extra_args(false)
      ->delimiter(',')
      ->check(check_text)
      ->default_str("deribit");
  init->add_option("--url", request->url, "The exchange's address, instead of its testnet's")->check(check_text);
  CLI::Option* asks =
      init->add_flag("--ask-key", request->asks_for_key, "Ask for each exchange's key, and put it into the archives");
  init->add_option("--key-folder", request->key_folder,
                   "Take the key from VENUE.id and VENUE.secret in this folder, as `cafctl init` writes them")
      ->check(check_text)
      ->excludes(asks);
  init->add_flag("--from-trial", request->is_from_trial,
                 "Take the venue of the running local trial, and the settings that were pushed to it");
  add_offline(*init, said);
  CLI::App* extend = add(
      *cluster, "add", "Add more hosts to a folder that `cluster init` made",
      [request](const line& with) { return extend_cluster(with.chosen, *request); }, said);
  extend->add_option("FOLDER", request->folder, "The folder that `cluster init` made")->required()->check(check_text);
  add_host_options(*extend, *request);
  add_offline(*extend, said);
}

void add_doctor(CLI::App& app, line& said) {
  const auto config_file = std::make_shared<std::string>("/etc/caf-node/node.yaml");
  const auto state_folder = std::make_shared<std::string>();
  CLI::App* doctor = add(
      app, "doctor", "Check that this host can run a node; exits with 1 if a check fails",
      [config_file, state_folder](const line& with) {
        auto chosen = with.chosen;
        chosen.where = parse_address(with.wish.address).value_or(node_address{});
        const auto folders =
            net::control_socket_folders([](const char* name) { return std::getenv(name); }, ::geteuid());
        if (const auto named = find_node({with.wish.address, {}, {}}, folders, {.first_only = true});
            named && !with.wish.address.empty())
          chosen.where.socket = named.value().socket;
        return run_doctor(chosen, *config_file, *state_folder);
      },
      said);
  doctor->add_option("--config", *config_file, "The node's configuration")
      ->envname(conf::config_variable)
      ->check(check_text)
      ->capture_default_str();
  doctor
      ->add_option(
          "--state", *state_folder,
          "The node's state folder; by default the one that `cluster init` proposes, or else the node's default")
      ->envname(conf::state_variable)
      ->check(check_text);
  add_offline(*doctor, said);
}

} // namespace

void add_setup(CLI::App& app, line& said) {
  add_init(app, said);
  add_cluster(app, said);
  add_doctor(app, said);
}

} // namespace cafnode::ctl

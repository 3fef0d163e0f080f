#include "apps/ctl/init/command.hpp"

#include "apps/ctl/check/assessment.hpp"
#include "apps/ctl/check/command.hpp"
#include "apps/ctl/output.hpp"
#include "apps/ctl/setup/cluster_folder.hpp"
#include "apps/ctl/setup/commands.hpp"
#include "apps/ctl/setup/exchange_key.hpp"
#include "apps/ctl/setup/prometheus_files.hpp"
#include "apps/ctl/show.hpp"
#include "conf/endpoint_url.hpp"
#include "conf/loader.hpp"
#include "runtime/identity/issuing.hpp"

#include <boost/json/parse.hpp>
#include <fmt/format.h>

#include <filesystem>

namespace cafnode::ctl {

namespace {

constexpr const char* nothing_written = "nothing was written";

/// One thing to do next.
struct next_step {
  std::string about;
  std::vector<std::string> commands;
};

base::failure<ctl_fault> misuse(std::string message, std::string hint) {
  return {{exit_code::usage, "usage", std::move(message), std::move(hint)}};
}

/// The node's configuration, if it is valid and names no host with real money.
base::result<std::string, ctl_fault> checked_config(conf::venue venue, const std::string& url,
                                                    const std::string& folder) {
  if (const auto parts = conf::split_websocket_url(url); !url.empty() && !parts)
    return misuse("--url " + parts.fault(), "write it like ws://127.0.0.1:9443");
  auto text = setup::single_node_file_text(venue, url, setup::absolute_folder(folder));
  const auto read = conf::load_text("node.yaml", text);
  for (const auto& each : read.faults)
    if (each.severity == conf::severity::error)
      return misuse("the configuration would not be valid: " + each.message, each.hint);
  if (const auto host = exchange_check::live_host_of(read.config.exchanges.front()); !host.empty())
    return base::failure{ctl_fault{exit_code::not_allowed, "not_a_testnet",
                                   host + " is neither this machine nor a known testnet", nothing_written}};
  return text;
}

/// Returns the names of the files. All that can be refused is refused before the key is asked for.
base::result<std::vector<std::string>, ctl_fault> make_folder(conf::venue venue, const init_request& request,
                                                              const std::string& folder) {
  if (!request.is_testnet)
    return misuse("init sets up a testnet only, and its check places orders there", "add --testnet");
  if (std::error_code ignored; exists(std::filesystem::symlink_status(folder, ignored)))
    return base::failure{ctl_fault{exit_code::conflict, "exists", folder + " exists, and no key is ever overwritten",
                                   "move it away, or name another with --folder"}};
  const auto config = checked_config(venue, request.url, folder);
  if (!config)
    return base::failure{config.fault()};
  auto files = setup::gather_key(venue, {request.id_file, request.secret_file, request.passphrase_file});
  if (!files)
    return base::failure{files.fault()};
  const auto token = identity::make_token();
  if (!token)
    return base::failure{folder_fault(token.fault())};
  files.value()["metrics.token"] = token.value() + "\n";
  files.value()[setup::prometheus_file].append(std::string_view{setup::single_node_prometheus_text()});
  files.value()["node.yaml"].append(std::string_view{config.value()});
  if (const auto made = setup::create_private_folder(folder, files.value()); !made)
    return base::failure{folder_fault(made.fault())};
  std::vector<std::string> names;
  for (const auto& file : files.value())
    names.push_back(file.first);
  return names;
}

/// `checked` is null if the check was skipped.
std::vector<next_step> next_steps(const std::string& folder, const check_outcome* checked) {
  const auto path = [&folder](const char* name) {
    return setup::shell_word(std::filesystem::path{folder.starts_with('-') ? "./" + folder : folder} / name);
  };
  const auto check = "cafctl exchange check " + path("node.yaml");
  if (checked == nullptr)
    return {next_step{"Next, check the exchange", {check}}};
  if (checked->code == exit_code::not_allowed)
    return {next_step{fmt::format("Next, correct the account, or the key's files in {}. Then check again", folder),
                      {check}}};
  if (checked->code != exit_code::ok)
    return {next_step{"The check has not passed. The files are kept, so you can run it again", {check}}};
  return {next_step{"Next, start the node",
                    {fmt::format("caf-node --config {} --state {}", path("node.yaml"), path("state"))}},
          next_step{"In a second terminal, wait until the connection is live. Then bid a fifth below the market",
                    {"cafctl conn ls",
                     fmt::format("cafctl order place --id try-1 {} buy {} {} --price {} --post-only",
                                 setup::single_node_connection, checked->amount, checked->instrument, checked->price),
                     "cafctl order cancel try-1"}}};
}

std::string outcome_text(const std::string& folder, const check_outcome* checked) {
  std::string text = checked == nullptr ? "" : checked->report;
  for (const auto& step : next_steps(folder, checked)) {
    text += fmt::format("\n{}:\n", printable(step.about));
    for (const auto& command : step.commands)
      text += fmt::format("  {}\n", printable(command));
  }
  return text;
}

std::string outcome_json(const std::string& folder, const std::vector<std::string>& files,
                         const check_outcome* checked) {
  boost::json::array commands;
  for (const auto& step : next_steps(folder, checked))
    for (const auto& command : step.commands)
      commands.emplace_back(command);
  return json_line(
      boost::json::object{{"folder", folder},
                          {"files", boost::json::array(files.begin(), files.end())},
                          {"check", checked == nullptr ? boost::json::value() : boost::json::parse(checked->report)},
                          {"next", std::move(commands)}});
}

} // namespace

exit_code init_testnet(const options& chosen, const init_request& request) {
  const auto venue = find_venue(request.venue);
  if (!venue)
    return fail(chosen, venue.fault());
  const auto folder = request.folder.empty() ? fmt::format("{}-testnet", conf::word_of(venue.value())) : request.folder;
  const auto files = make_folder(venue.value(), request, folder);
  if (!files)
    return fail(chosen, files.fault());
  if (!chosen.as_json)
    put(fmt::format("wrote {}: {}\n", printable(folder), fmt::join(files.value(), ", ")));
  const auto finish = [&](const check_outcome* checked) {
    put(chosen.as_json ? outcome_json(folder, files.value(), checked) : outcome_text(folder, checked));
  };
  if (request.skips_check) {
    finish(nullptr);
    return exit_code::ok;
  }
  exchange_check_request check;
  check.file = setup::absolute_folder(folder) + "/node.yaml";
  return check_exchange(chosen, check, [&finish](const check_outcome& checked) { finish(&checked); });
}

} // namespace cafnode::ctl

#include "apps/ctl/setup/doctor.hpp"

#include "apps/ctl/setup/cluster_layout.hpp"
#include "apps/ctl/setup/examined_host.hpp"
#include "apps/ctl/setup/node_probe.hpp"
#include "apps/ctl/setup/proxy_sample.hpp"
#include "conf/endpoint_url.hpp"
#include "conf/loader.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>
#include <functional>
#include <future>
#include <grp.h>
#include <pwd.h>
#include <sys/stat.h>
#include <thread>
#include <unistd.h>

namespace cafnode::setup {

namespace {

constexpr std::size_t dials_max = 64; // each has a thread

struct planned_check {
  std::string name;
  std::function<findings()> run;
};

/// The file's owner; or, for a file of root, the user who is named like its group.
const passwd* user_of(const std::string& file) {
  struct stat about {};

  if (::stat(file.c_str(), &about) != 0)
    return nullptr;
  if (about.st_uid != 0)
    return ::getpwuid(about.st_uid);
  if (about.st_gid == 0)
    return file.starts_with(service_folder) ? ::getpwnam("caf-node") : nullptr;
  const group* readers = ::getgrgid(about.st_gid);
  return readers == nullptr ? nullptr : ::getpwnam(readers->gr_name);
}

finding become_user_of(const std::string& file) {
  if (const passwd* found = ::geteuid() == 0 ? user_of(file) : nullptr) {
    const std::string name = found->pw_name;
    const uid_t user = found->pw_uid;
    const gid_t group = found->pw_gid;
    if (::initgroups(name.c_str(), group) != 0 || ::setgid(group) != 0 || ::setuid(user) != 0)
      return {"user", verdict::warn, "cannot become " + name, "run this as the node's user"};
  }
  const passwd* self = ::getpwuid(::geteuid());
  return {"user", verdict::ok, "checking as " + (self == nullptr ? std::to_string(::geteuid()) : self->pw_name)};
}

conf::loaded load_config(const std::string& file, findings& found) {
  auto read = conf::load_file(file);
  conf::apply_overrides(read, conf::overrides_from_environment([](const char* name) { return std::getenv(name); }));
  for (const auto& fault : read.faults)
    found.push_back(
        {"config", fault.severity == conf::severity::error ? verdict::fail : verdict::warn,
         fmt::format("{}{}: {}", fault.file, fault.line == 0 ? "" : fmt::format(":{}", fault.line), fault.message),
         fault.hint.empty() ? "correct it, or name another file with --config" : fault.hint});
  if (read.faults.empty())
    found.push_back({"config", verdict::ok, file + " is valid"});
  if (std::string name(256, '\0'); read.config.name.empty() && ::gethostname(name.data(), name.size() - 1) == 0)
    read.config.name = name.substr(0, name.find('\0'));
  return read;
}

std::vector<std::string> other_seeds(const conf::cluster_config& cluster) {
  const auto own = cluster.advertise.empty() ? endpoint(cluster.address, cluster.port) : cluster.advertise;
  auto seeds = conf::split_address_list(cluster.seeds);
  std::erase(seeds, own);
  return seeds;
}

void plan_exchange_checks(const std::shared_ptr<const examined_host>& host, std::vector<planned_check>& checks) {
  const proxy_sample sample{host->config, host->node ? host->node->proxies : std::vector<proxy_facts>{}};
  auto notes = sample.faults();
  for (const auto& exchange : host->config.exchanges) {
    const auto routes = sample.routes_to(exchange);
    if (routes.is_direct)
      checks.push_back({"exchange", [host, &exchange] { return check_exchange(*host, exchange); }});
    for (const auto& proxy : routes.proxies)
      checks.push_back({"exchange", [host, &exchange, proxy] { return check_exchange(*host, exchange, proxy); }});
    notes.insert(notes.end(), routes.notes.begin(), routes.notes.end());
  }
  if (!notes.empty())
    checks.push_back({"egress", [notes] { return notes; }});
}

std::vector<planned_check> plan_checks(const std::shared_ptr<const examined_host>& host) {
  const auto on_host = [&host](findings (*check)(const examined_host&)) {
    return [host, check] { return check(*host); };
  };
  std::vector<planned_check> checks{{"clock", check_clock},
                                    {"limits", on_host(check_limits)},
                                    {"priority", on_host(check_priority)},
                                    {"disk", on_host(check_disk)},
                                    {"certificates", on_host(check_certificates)},
                                    {"secrets", on_host(check_secrets)},
                                    {"ports", on_host(check_ports)}};
  if (const auto& cluster = host->config.cluster; !cluster.identity.empty() || cluster.log == conf::log_backend::etcd)
    checks.push_back({"log", on_host(check_log)});
  const auto add_known = [&checks](const finding& known) {
    checks.push_back({known.check, [known] { return findings{known}; }});
  };
  const auto links = host->node ? host->node->links : std::vector<link_facts>{};
  const auto seeds = other_seeds(host->config.cluster);
  for (const link_facts& link : links)
    add_known(assess(link));
  // A node's own links say more than a dial, and spare the others a handshake that fails.
  if (links.size() < seeds.size() || std::ranges::any_of(links, [](const auto& link) { return link.state != "up"; }))
    for (const auto& seed : seeds)
      checks.push_back({"peers", [host, seed] { return check_peer(*host, seed); }});
  plan_exchange_checks(host, checks);
  if (host->config.exchanges.empty())
    add_known({"exchange", verdict::ok, "none is configured yet, so none was dialed"});
  if (checks.size() > dials_max) {
    checks.resize(dials_max);
    add_known(
        {"config", verdict::warn, "there are too many seeds and exchanges to dial them all", "check a shorter file"});
  }
  return checks;
}

/// Side by side, since most of them wait. A check that hangs, as on a dead disk, is left behind.
void run_checks(const std::vector<planned_check>& checks, std::chrono::milliseconds limit, diagnosis& result) {
  const auto deadline = base::clock::now() + limit;
  std::vector<std::future<findings>> answers;
  std::vector<std::thread> threads;
  for (const planned_check& check : checks) {
    std::packaged_task<findings()> task{check.run};
    answers.push_back(task.get_future());
    threads.emplace_back(std::move(task));
  }
  for (std::size_t place = 0; place < checks.size(); ++place) {
    const auto& name = checks[place].name;
    if (answers[place].wait_until(deadline) != std::future_status::ready) {
      threads[place].detach();
      result.has_stuck_checks = true;
      result.found.push_back({name, verdict::fail, fmt::format("the check did not end within {} ms", limit.count()),
                              "look for a disk or name server that hangs, or raise --timeout"});
      continue;
    }
    threads[place].join();
    try {
      for (auto& each : answers[place].get())
        result.found.push_back(std::move(each));
    } catch (const std::exception& broken) {
      result.found.push_back({name, verdict::fail, broken.what(), "the check could not be made; remove that cause"});
    }
  }
}

} // namespace

diagnosis examine_host(const doctor_request& request) {
  diagnosis result;
  result.found.push_back(become_user_of(request.config_file));
  const auto read = load_config(request.config_file, result.found);
  if (!read.usable())
    return result;
  examined_host host{read.config, state_folder_of(request.state_folder, request.config_file, read.config), std::nullopt,
                     request.timeout};
  result.found.push_back(probe_node(host, request.socket));
  for (const auto& each : host.node ? host.node->troubles : std::vector<std::string>{})
    result.found.push_back({"status", verdict::warn, each, "`cafctl status` shows when that has ended"});
  for (const auto& each : host.node ? host.node->order_waits : std::vector<std::string>{})
    result.found.push_back({"orders", verdict::ok, each});
  for (const auto& each : host.node ? host.node->takeover_warnings : std::vector<std::string>{})
    result.found.push_back({"takeover", verdict::warn, each, "`cafctl pool show` has the times of each loss"});
  run_checks(plan_checks(std::make_shared<const examined_host>(std::move(host))), 2 * request.timeout, result);
  return result;
}

} // namespace cafnode::setup

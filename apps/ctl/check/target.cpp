#include "apps/ctl/check/target.hpp"

#include "actors/egress/proxy_dial.hpp"
#include "actors/session/machine_settings.hpp"
#include "apps/ctl/check/assessment.hpp"
#include "apps/ctl/setup/node_probe.hpp"
#include "apps/ctl/setup/proxy_sample.hpp"
#include "conf/cluster_document.hpp"
#include "conf/loader.hpp"
#include "runtime/base/spelling.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <unistd.h>

namespace cafnode::exchange_check {

namespace {

using ctl::ctl_fault;
using ctl::exit_code;

conf::loaded load_either(const std::string& file) {
  auto read = conf::load_file(file);
  if (const auto text = conf::read_text_file(file))
    if (const conf::cluster_document document{file, text.value()}; document.has_cluster_kind())
      read = document.resolve({});
  conf::apply_overrides(read, conf::overrides_from_environment([](const char* name) { return std::getenv(name); }));
  if (std::string name(256, '\0'); read.config.name.empty() && ::gethostname(name.data(), name.size() - 1) == 0)
    read.config.name = name.substr(0, name.find('\0'));
  return read;
}

/// With the one connection that is meant.
base::result<conf::exchange_config, ctl_fault> choose_entry(const conf::node_config& config,
                                                            const ctl::exchange_check_request& request) {
  const auto& all = config.exchanges;
  const auto found = request.exchange.empty() && all.size() == 1
                         ? all.begin()
                         : std::ranges::find(all, base::to_lower(request.exchange), &conf::exchange_config::name);
  if (found == all.end()) {
    std::string names;
    for (const auto& each : all)
      names += (names.empty() ? "name one of: " : ", ") + each.name;
    if (request.exchange.empty())
      return base::failure{
          ctl_fault{exit_code::usage, "usage", fmt::format("{} has {} exchanges", request.file, all.size()), names}};
    return base::failure{ctl_fault{exit_code::not_found, "not_found",
                                   fmt::format("{} has no exchange {}", request.file, request.exchange), names}};
  }
  auto exchange = *found;
  std::erase_if(exchange.connections, [&request](const conf::connection_config& each) {
    return each.auth.method == conf::auth_method::none ||
           (!request.connection.empty() && each.name != base::to_lower(request.connection));
  });
  if (exchange.connections.empty())
    return base::failure{ctl_fault{exit_code::not_found, "not_found",
                                   fmt::format("{} has no connection {}with a login", exchange.name,
                                               request.connection.empty() ? "" : request.connection + " "),
                                   "the check places orders, so it needs a key"}};
  exchange.connections.resize(1);
  return exchange;
}

/// As the doctor chooses it: never one whose address a running node knows to be banned.
base::result<std::shared_ptr<const net::proxy_options>, ctl_fault> choose_proxy(const conf::node_config& config,
                                                                                const conf::exchange_config& exchange,
                                                                                std::chrono::milliseconds timeout) {
  setup::examined_host host{config, {}, std::nullopt, timeout};
  if (!setup::proxy_sample{config, {}}.routes_to(exchange).is_direct)
    static_cast<void>(setup::probe_node(host));
  const setup::proxy_sample sample{config, host.node ? host.node->proxies : std::vector<setup::proxy_facts>{}};
  const auto routes = sample.routes_to(exchange);
  if (routes.is_direct)
    return std::shared_ptr<const net::proxy_options>{};
  const auto no_proxy = [](const std::string& why) {
    return base::failure{ctl_fault{exit_code::unreachable, "no_proxy", why,
                                   "the connection has proxies, so the check does not dial directly"}};
  };
  if (routes.proxies.empty())
    return no_proxy(!sample.faults().empty() ? sample.faults().front().message
                    : routes.notes.empty()   ? "no proxy can be used"
                                             : routes.notes.front().message);
  const auto options = egress::proxy_options_of(routes.proxies.front());
  if (!options)
    return no_proxy(options.fault());
  return options.value();
}

} // namespace

base::result<target, ctl_fault> find_target(const ctl::exchange_check_request& request,
                                            std::chrono::milliseconds timeout) {
  const auto read = load_either(request.file);
  if (!read.usable())
    return base::failure{ctl_fault{exit_code::bad_config, "bad_config", request.file + " is not valid",
                                   "nothing was dialled", conf::faults_to_json(read.faults)}};
  const auto chosen = choose_entry(read.config, request);
  if (!chosen)
    return base::failure{chosen.fault()};
  const auto& exchange = chosen.value();
  if (const auto host = live_host_of(exchange); !host.empty() && request.trades)
    return base::failure{ctl_fault{exit_code::not_allowed, "not_a_testnet",
                                   host + " is neither this machine nor a known testnet",
                                   "--trade opens a position, so it runs only at a testnet"}};
  if (const auto host = live_host_of(exchange); !host.empty() && !request.is_live)
    return base::failure{ctl_fault{exit_code::not_allowed, "not_a_testnet",
                                   host + " is neither this machine nor a known testnet",
                                   "the check places real orders there; add --live if that is meant"}};
  session::wanted_connection wanted;
  wanted.exchange = std::make_shared<conf::exchange_config>(exchange);
  wanted.entry = std::make_shared<conf::connection_config>(exchange.connections.front());
  auto login = session::with_login(session::machine_config_of(wanted), wanted.entry->auth);
  if (!login)
    return base::failure{ctl_fault{exit_code::bad_config, "no_credentials", login.fault(), "nothing was dialled"}};
  const auto proxy = choose_proxy(read.config, exchange, timeout);
  if (!proxy)
    return base::failure{proxy.fault()};
  return target{exchange, std::move(login).value(), proxy.value()};
}

} // namespace cafnode::exchange_check

#include "conf/variables.hpp"

#include "conf/endpoint_url.hpp"
#include "conf/scalar.hpp"
#include "runtime/base/spelling.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>

namespace cafnode::conf {

namespace {

constexpr std::string_view variable_prefix = "CAF_NODE_";
constexpr std::size_t variable_warnings_max = 20;

/// Kubernetes sets these in every pod of a namespace that has a service called caf-node.
bool is_service_link(std::string_view entry) {
  return entry.starts_with("CAF_NODE_SERVICE_") || entry.starts_with("CAF_NODE_PORT=tcp://") ||
         entry.starts_with("CAF_NODE_PORT=udp://") || entry.find("_TCP") < entry.find('=') ||
         entry.find("_UDP") < entry.find('=');
}

/// Variables that are no setting: the one of alert commands, and those that hold credentials.
std::set<std::string> other_variables(const node_config& config) {
  std::set<std::string> names{"CAF_NODE_ALERT"};
  const auto add = [&names](const auth_config& auth) {
    names.insert({auth.client_id.reference.name, auth.client_secret.name, auth.passphrase.name});
  };
  for (const auto& exchange : config.exchanges) {
    add(exchange.auth);
    for (const auto& connection : exchange.connections)
      add(connection.auth);
  }
  for (const auto& proxy : config.egress.proxies)
    names.insert({proxy.username.reference.name, proxy.password.name});
  for (const auto& group : config.egress.groups)
    names.insert({group.defaults.username.reference.name, group.defaults.password.name});
  return names;
}

/// The prefix is left out of the comparison: it would make all names look alike.
std::string variable_hint(std::string_view name, const std::vector<std::string>& known) {
  std::vector<std::string_view> endings;
  endings.reserve(known.size());
  for (const std::string_view each : known)
    endings.push_back(each.substr(variable_prefix.size()));
  const auto ending = name.substr(variable_prefix.size());
  auto meant = nearest(ending, endings);
  for (const auto each : endings)
    if (meant.empty() && (base::equal_ignoring_case(each, ending) || each.ends_with(fmt::format("_{}", ending)) ||
                          ending.starts_with(fmt::format("{}_", each))))
      meant = each;
  return meant.empty() ? "docs/reference/configuration.md lists the variables"
                       : fmt::format("did you mean {}{}?", variable_prefix, meant);
}

} // namespace

std::string variable_of(const key& of) {
  constexpr std::string_view own_section = "node.";
  std::string name{variable_prefix};
  for (const char c : of.path.substr(of.path.starts_with(own_section) ? own_section.size() : 0))
    name += c == '.' ? '_' : c >= 'a' && c <= 'z' ? static_cast<char>(c - 'a' + 'A') : c;
  return name;
}

std::vector<override_value> short_variables(const std::function<const char*(const char*)>& look_up) {
  std::vector<override_value> values;
  const auto text_of = [&look_up](const char* name) {
    const auto* text = look_up(name);
    return std::string{base::trim_blanks(text == nullptr ? "" : text)};
  };
  const auto set = [&values](const char* path, const std::string& text, const char* name) {
    if (!text.empty())
      values.push_back({path, text, origin::env, name});
  };
  const auto set_ms = [&](const char* path, const char* name) {
    const auto text = text_of(name);
    set(path, text.find_first_not_of("0123456789_.,") == std::string::npos && !text.empty() ? text + "ms" : text, name);
  };
  set("node.region", text_of("NODE_REGION"), "NODE_REGION");
  set("egress.file", text_of("PROXY_CONFIG_FILE"), "PROXY_CONFIG_FILE");
  const auto address = split_host_port(text_of("NODE_ADDRESS"));
  set("cluster.address", address.host, "NODE_ADDRESS");
  set("cluster.port", address.port, "NODE_ADDRESS");
  set_ms("cluster.heartbeat.interval", "HEARTBEAT_INTERVAL_MS");
  set_ms("cluster.heartbeat.timeout", "HEARTBEAT_TIMEOUT_MS");
  return values;
}

std::vector<fault> unknown_variables(const std::vector<std::string_view>& environment, const node_config& config) {
  std::vector<std::string> known{config_variable, state_variable};
  for (const auto& each : schema())
    if (each.in == scope::node && each.form != value_form::supervisor_map)
      known.push_back(variable_of(each));
  const auto others = other_variables(config);
  std::vector<fault> warnings;
  for (const auto entry : environment) {
    const std::string name{entry.substr(0, entry.find('='))};
    if (!name.starts_with(variable_prefix) || std::ranges::count(known, name) != 0 || others.contains(name) ||
        is_service_link(entry) || warnings.size() == variable_warnings_max)
      continue;
    auto& warning = warnings.emplace_back();
    warning.code = fault_code::unknown_key;
    warning.severity = severity::warning;
    warning.file = printable(name);
    warning.message = "no setting has this variable, so it is ignored";
    warning.hint = variable_hint(name, known);
  }
  return warnings;
}

} // namespace cafnode::conf

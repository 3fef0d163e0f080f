#include "conf/etcd_check.hpp"

#include "conf/endpoint_url.hpp"
#include "conf/loopback.hpp"

namespace cafnode::conf {

namespace {

constexpr std::size_t endpoints_max = 16;

control_fault etcd_fault(fault_code code, const std::string& key, const std::string& why, std::string hint) {
  return {code, "cluster.etcd." + key, "cluster.etcd." + key + " " + why, std::move(hint)};
}

bool is_this_machine(const std::string& host) {
  return is_loopback_address(host) || host == "localhost";
}

bool has_tls_files(const etcd_config& config) {
  return !config.ca_file.empty() || !config.certificate.empty();
}

std::optional<control_fault> check_etcd_endpoint(const etcd_config& config, const std::string& entry) {
  const auto parsed = parse_endpoint(entry);
  if (!parsed)
    return etcd_fault(fault_code::bad_value, "endpoints", "has an entry that " + parsed.fault(),
                      "write a client URL, such as https://etcd-1:2379");
  const auto& host = parsed.value().host;
  if (is_etcd_over_tls(config, entry, host))
    return std::nullopt;
  if (has_tls_files(config))
    return etcd_fault(fault_code::contradiction, "endpoints",
                      "names " + host + " with http://, so cluster.etcd.tls would not be used", "write https://");
  if (!config.username.empty() && !is_this_machine(host))
    return etcd_fault(fault_code::insecure, "endpoints", "would send the password to " + host + " in clear",
                      "write https://");
  return std::nullopt;
}

} // namespace

bool is_etcd_over_tls(const etcd_config& config, std::string_view entry, const std::string& host) {
  return scheme_has_tls(entry).value_or(has_tls_files(config) || !is_this_machine(host));
}

std::vector<control_fault> check_etcd(const etcd_config& config) {
  std::vector<control_fault> found;
  const auto entries = split_address_list(config.endpoints);
  if (entries.empty() || entries.size() > endpoints_max)
    found.push_back(etcd_fault(entries.empty() ? fault_code::missing_key : fault_code::out_of_range, "endpoints",
                               "needs the client URLs of 1 to 16 members", "write them as in https://etcd-1:2379"));
  for (const auto& each : entries)
    if (auto wrong = check_etcd_endpoint(config, each))
      found.push_back(std::move(*wrong));
  if (config.certificate.empty() != config.key.empty())
    found.push_back(etcd_fault(fault_code::missing_key, "tls", "needs a certificate and its key", "set both, or none"));
  if (config.username.empty() != (config.password.from == secret_origin::none))
    found.push_back(
        etcd_fault(fault_code::missing_key, "username", "and its password go together", "set both, or none"));
  return found;
}

} // namespace cafnode::conf

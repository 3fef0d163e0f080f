#include "apps/etcd/etcd_access.hpp"

#include "conf/endpoint_url.hpp"
#include "conf/etcd_check.hpp"
#include "conf/secret_source.hpp"
#include "runtime/net/tls_context.hpp"

#include <fstream>

namespace cafnode::node {

namespace {

constexpr std::uint16_t etcd_port = 2379;

base::failure<std::string> wrong(const std::string& key, const std::string& why) {
  return {"cluster.etcd." + key + ": " + why};
}

auto tls_of(const conf::etcd_config& config) {
  return config.certificate.empty() ? net::make_tls_client({config.ca_file})
                                    : net::make_tls_client({config.ca_file}, config.certificate, config.key);
}

base::result<net::dial_options, std::string> endpoint_of(const std::string& entry, const conf::etcd_config& config) {
  const auto parsed = conf::parse_endpoint(entry); // check_etcd() has passed it
  net::dial_options where;
  where.host = parsed.value().host;
  where.port = parsed.value().port != 0 ? parsed.value().port : etcd_port;
  if (!conf::is_etcd_over_tls(config, entry, where.host))
    return where;
  const auto tls = tls_of(config);
  if (!tls)
    return wrong("tls", tls.fault());
  where.tls = tls.value();
  return where;
}

} // namespace

base::result<etcd_access, std::string> etcd_access_of(const conf::etcd_config& config,
                                                      const std::string& cluster_name) {
  if (const auto faults = conf::check_etcd(config); !faults.empty())
    return base::failure{faults.front().message + ": " + faults.front().hint};
  etcd_access access{{{}, config.username}, config.prefix};
  for (const auto& each : conf::split_address_list(config.endpoints)) {
    auto where = endpoint_of(each, config);
    if (!where)
      return base::failure{where.fault()};
    access.client.endpoints.push_back(std::move(where).value());
  }
  if (!config.username.empty()) {
    auto password = conf::resolve_secret(config.password);
    if (!password)
      return wrong("password", password.fault());
    access.client.password = std::move(password).value();
  }
  access.client.read_password = [place = config.password] {
    auto read = conf::resolve_secret(place);
    return read ? std::move(read).value() : base::secret{};
  };
  access.client.read_tls = [config] {
    const auto read = tls_of(config);
    return read ? read.value() : nullptr;
  };
  if (access.prefix.empty())
    access.prefix = "/caf-node/" + (cluster_name.empty() ? "insecure-dev" : cluster_name);
  if (!access.prefix.ends_with('/'))
    access.prefix += '/';
  return access;
}

std::filesystem::path etcd_marker_in(const std::string& state_folder) {
  return std::filesystem::path{state_folder} / "log-on-etcd";
}

std::optional<std::string> why_bound_to_etcd(const std::string& state_folder) {
  const auto marker = etcd_marker_in(state_folder);
  if (std::error_code ignored; state_folder.empty() || !std::filesystem::exists(marker, ignored))
    return std::nullopt;
  return "cluster.log is embedded, but this node's log is on etcd, as " + marker.string() + " says";
}

std::optional<std::string> why_bound_to_prefix(const std::string& state_folder, const std::string& prefix) {
  const auto marker = etcd_marker_in(state_folder);
  std::string before;
  if (state_folder.empty() || !std::getline(std::ifstream{marker}, before) || before.empty() || before == prefix)
    return std::nullopt;
  return "this node's log is below " + before + " in etcd, and cluster.etcd.prefix is " + prefix +
         ". A log moves by backup and restore; to correct a wrong prefix, remove " + marker.string();
}

} // namespace cafnode::node

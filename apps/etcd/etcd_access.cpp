#include "apps/etcd/etcd_access.hpp"

#include "conf/endpoint_url.hpp"
#include "conf/loopback.hpp"
#include "conf/secret_source.hpp"
#include "runtime/net/tls_context.hpp"

#include <algorithm>

namespace cafnode::node {

namespace {

constexpr std::size_t endpoints_max = 16;
constexpr std::uint16_t etcd_port = 2379;

base::failure<std::string> wrong(const std::string& key, const std::string& why) {
  return {"cluster.etcd." + key + ": " + why};
}

bool is_loopback(const std::string& host) {
  return conf::is_loopback_address(host) || host == "localhost";
}

std::vector<std::string> entries_of(const std::string& list) {
  std::vector<std::string> all;
  for (auto from = list.find_first_not_of(", "); from != std::string::npos;) {
    const auto to = list.find_first_of(", ", from);
    all.push_back(list.substr(from, to - from));
    from = list.find_first_not_of(", ", to);
  }
  return all;
}

base::result<net::dial_options, std::string> endpoint_of(const std::string& entry, const conf::etcd_config& config) {
  const auto parsed = conf::parse_endpoint(entry);
  if (!parsed)
    return wrong("endpoints", "an entry " + parsed.fault());
  net::dial_options where;
  where.host = parsed.value().host;
  where.port = parsed.value().port != 0 ? parsed.value().port : etcd_port;
  const bool has_files = !config.ca_file.empty() || !config.certificate.empty();
  if (!conf::scheme_has_tls(entry).value_or(has_files || !is_loopback(where.host))) {
    if (has_files)
      return wrong("endpoints",
                   where.host + " is named with http://, so cluster.etcd.tls would not be used: write https://");
    if (!config.username.empty() && !is_loopback(where.host))
      return wrong("endpoints", "the password would reach " + where.host + " in clear: write https://");
    return where;
  }
  const auto tls = config.certificate.empty() ? net::make_tls_client({config.ca_file})
                                              : net::make_tls_client({config.ca_file}, config.certificate, config.key);
  if (!tls)
    return wrong("tls", tls.fault());
  where.tls = tls.value();
  return where;
}

} // namespace

base::result<etcd_access, std::string> etcd_access_of(const conf::etcd_config& config,
                                                      const std::string& cluster_name) {
  const auto entries = entries_of(config.endpoints);
  if (entries.empty() || entries.size() > endpoints_max)
    return wrong("endpoints",
                 "`cluster.log: etcd` needs the client URLs of 1 to 16 members, such as https://etcd-1:2379");
  if (config.certificate.empty() != config.key.empty())
    return wrong("tls", "a certificate and its key go together");
  if (config.username.empty() != (config.password.from == conf::secret_origin::none))
    return wrong("username", "a login takes both a user name and a password");
  etcd_access access{{{}, config.username}, config.prefix};
  for (const auto& each : entries) {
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
  if (access.prefix.empty())
    access.prefix = "/caf-node/" + (cluster_name.empty() ? "insecure-dev" : cluster_name);
  if (!access.prefix.ends_with('/'))
    access.prefix += '/';
  return access;
}

} // namespace cafnode::node

#include "apps/ctl/setup/examined_host.hpp"
#include "conf/endpoint_url.hpp"
#include "conf/loader.hpp"
#include "conf/secret_source.hpp"
#include "runtime/identity/credential.hpp"
#include "runtime/identity/server_certificate.hpp"
#include "runtime/net/tls_context.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>

namespace cafnode::setup {

namespace {

finding unusable(const std::string& key, const identity::fault& why) {
  return {"certificates", verdict::fail, key + ": " + why.message, why.hint};
}

finding validity_of(const std::string& key, const std::string& file, const identity::certificate& shown) {
  return assess({key, file, shown.begins, identity::renewal_due(shown), shown.ends, shown.is_authority},
                wall_clock_now());
}

void check_identity(const conf::node_config& config, findings& found) {
  const auto& file = config.cluster.identity;
  const auto authority_file =
      config.cluster.authority.empty() ? file.substr(0, file.rfind('/') + 1) + "ca.crt" : config.cluster.authority;
  const auto trusted = identity::load_trust(authority_file);
  if (trusted) // of an authority and its successor, the later one counts
    found.push_back(
        validity_of("cluster.authority", authority_file,
                    *std::ranges::max_element(trusted.value().authorities, {}, &identity::certificate::ends)));
  else
    found.push_back(unusable("cluster.authority", trusted.fault()));
  const auto own = identity::load_credential(file);
  if (!own)
    return found.push_back(unusable("cluster.identity", own.fault()));
  const auto& shown = own.value().shown;
  found.push_back(validity_of("cluster.identity", file, shown));
  if (!trusted || found.back().verdict == verdict::fail)
    return;
  const auto name = identity::parse_node_name(shown.uris.empty() ? "" : shown.uris.front());
  const auto accepted = identity::check_peer(
      shown, trusted.value(), {name ? name.value().cluster : "", config.region, config.name}, wall_clock_now());
  if (!accepted)
    found.back() = unusable("cluster.identity", accepted.fault().why);
}

/// `dialed` is the host that clients use; empty or a wildcard where that is not known.
finding check_server(const std::string& key, const std::string& file, const std::string& key_file,
                     const std::string& dialed) {
  if (const auto context = net::make_tls_server(file, key_file); !context)
    return unusable(key, {context.fault(), "correct the file or its mode"});
  const auto text = conf::read_text_file(file);
  const auto chain = identity::read_certificates(text ? text.value() : "", file);
  if (!chain)
    return unusable(key, chain.fault());
  const auto validity = validity_of(key, file, chain.value().front());
  if (validity.verdict != verdict::ok || dialed == "0.0.0.0" || dialed == "::" ||
      identity::names_host(chain.value().front(), dialed))
    return validity;
  return {"certificates", verdict::warn, fmt::format("{} ({}) does not name {}", key, file, dialed),
          "clients that dial that address reject it: use a name that it has, or issue another"};
}

finding check_reference(const std::string& what, const conf::secret_reference& reference, const conf::auth_config& of) {
  const auto secret = reference == of.client_secret ? conf::resolve_client_secret(of) : conf::resolve_secret(reference);
  if (secret)
    return {"secrets", verdict::ok, what + " can be read, and is private"};
  if (reference.from == conf::secret_origin::env)
    return {"secrets", verdict::warn, what + ": " + secret.fault(), "fine if the node's own environment has it"};
  return {"secrets", verdict::fail, what + ": " + secret.fault(), "only the node's user or group may read it"};
}

} // namespace

findings check_certificates(const examined_host& host) {
  const auto& control = host.config.control;
  const auto& gateway = host.config.gateway;
  findings found;
  if (!host.config.cluster.identity.empty())
    check_identity(host.config, found);
  if (const auto& etcd = host.config.cluster.etcd; !etcd.certificate.empty())
    found.push_back(check_server("cluster.etcd.tls", etcd.certificate, etcd.key, "::")); // nobody dials it
  if (!control.tls_certificate.empty())
    found.push_back(check_server("control.tls", control.tls_certificate, control.tls_key, control.address));
  if (gateway.enabled && !gateway.tls_certificate.empty())
    found.push_back(
        check_server("gateway.tls", gateway.tls_certificate, gateway.tls_key,
                     gateway.advertise.empty() ? gateway.address : conf::split_host_port(gateway.advertise).host));
  if (gateway.enabled && !gateway.tls_ca_file.empty())
    if (const auto context = net::make_tls_client({gateway.tls_ca_file, true}); !context)
      found.push_back(unusable("gateway.tls.ca_file", {context.fault(), "correct the file or its mode"}));
  return found;
}

findings check_secrets(const examined_host& host) {
  const auto& control = host.config.control;
  findings found;
  for (const auto& [scope, file] : {std::pair{"read", control.read_token}, std::pair{"operate", control.operate_token},
                                    std::pair{"trade", control.trade_token}}) {
    if (file.empty())
      continue;
    const auto token = conf::read_token(file);
    const auto key = fmt::format("control.tokens.{}", scope);
    found.push_back(
        token ? finding{"secrets", verdict::ok, key + " can be read, and is private"}
              : finding{"secrets", verdict::fail, key + ": " + token.fault(), "the node does not start without it"});
  }
  std::vector<conf::secret_reference> seen;
  for (const auto& exchange : host.config.exchanges)
    for (const auto& connection : exchange.connections)
      for (const auto& [what, reference] : {std::pair{"client_id", connection.auth.client_id.reference},
                                            std::pair{"client_secret", connection.auth.client_secret},
                                            std::pair{"passphrase", connection.auth.passphrase}}) {
        if (connection.auth.method == conf::auth_method::none || reference.from == conf::secret_origin::none ||
            std::ranges::find(seen, reference) != seen.end())
          continue;
        seen.push_back(reference);
        found.push_back(check_reference(fmt::format("the {} of {}/{}", what, exchange.name, connection.name), reference,
                                        connection.auth));
      }
  return found;
}

} // namespace cafnode::setup

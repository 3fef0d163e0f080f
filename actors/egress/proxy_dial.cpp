#include "actors/egress/proxy_dial.hpp"

#include "conf/secret_source.hpp"
#include "runtime/net/tls_source.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

namespace cafnode::egress {

base::result<std::shared_ptr<const net::proxy_options>, std::string> proxy_options_of(const conf::proxy_config& proxy) {
  return proxy_options_of(proxy, std::make_shared<net::tls_source>(net::tls_client_options{proxy.ca_file, true}));
}

base::result<std::shared_ptr<const net::proxy_options>, std::string>
proxy_options_of(const conf::proxy_config& proxy, std::shared_ptr<net::tls_source> trust) {
  constexpr std::array kinds{net::proxy_kind::socks5, net::proxy_kind::http, net::proxy_kind::https,
                             net::proxy_kind::direct};
  const auto made = std::make_shared<net::proxy_options>();
  made->name = proxy.id;
  made->kind = kinds.at(static_cast<std::size_t>(proxy.type));
  made->host = proxy.host;
  made->port = proxy.port;
  made->source_address = proxy.source_address;
  if (proxy.type == conf::proxy_type::https) {
    if (const auto loaded = trust->current(); !loaded)
      return base::failure{fmt::format("proxy {}: {}", proxy.id, loaded.fault())};
    made->trust = std::move(trust);
  }
  if (!proxy.username.empty()) {
    auto name = conf::resolve_text(proxy.username);
    if (!name)
      return base::failure{fmt::format("the user name of proxy {}: {}", proxy.id, name.fault())};
    made->username = std::move(name).value();
  }
  if (proxy.listed_password) {
    made->password = *proxy.listed_password;
  } else if (proxy.password.from != conf::secret_origin::none) {
    auto password = conf::resolve_secret(proxy.password);
    if (!password)
      return base::failure{fmt::format("the password of proxy {}: {}", proxy.id, password.fault())};
    made->password = std::move(password).value();
  }
  return std::shared_ptr<const net::proxy_options>{made};
}

bool serves_region(const conf::proxy_config& proxy, std::string_view region) {
  return proxy.regions.empty() || std::ranges::count(proxy.regions, region) != 0;
}

} // namespace cafnode::egress

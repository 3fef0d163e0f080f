#pragma once

#include "runtime/base/secret.hpp"

#include <cstdint>
#include <memory>
#include <string>

namespace cafnode::net {

class tls_source;

/// `direct` is no proxy: the socket is only bound to a source address.
enum class proxy_kind : std::uint8_t { socks5, http, https, direct };

/// What a dial goes through. The proxy resolves the target's name.
struct proxy_options {
  std::string name; // for messages
  proxy_kind kind = proxy_kind::socks5;
  std::string host;
  std::uint16_t port = 0;
  std::string source_address; // of this host; empty: any
  std::string username;       // empty: no login
  base::secret password;
  std::shared_ptr<tls_source> trust; // of an https proxy; never null there
};

} // namespace cafnode::net

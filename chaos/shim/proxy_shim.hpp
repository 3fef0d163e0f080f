#pragma once

#include "chaos/shim/socks_fault.hpp"
#include "chaos/shim/socks_handshake.hpp"
#include "runtime/base/result.hpp"

#include <memory>
#include <vector>

namespace cafnode::chaos {

/// SOCKS5 proxies between real nodes and an exchange on loopback, with a thread of their own. The first listens at
/// 127.0.0.11 and leaves from there, the second at 127.0.0.12, and so on. Any thread; a fault holds when a call
/// returns.
class proxy_shim {
public:
  /// The fault says which address cannot be bound.
  [[nodiscard]] static base::result<std::unique_ptr<proxy_shim>, std::string>
  open(const std::vector<std::string>& names, const socks_access& access);

  virtual ~proxy_shim() = default;

  /// In the order of the names.
  [[nodiscard]] virtual std::vector<proxy_status> status() = 0;

  /// Strikes the proxies of these names. It heals by itself after `lasts`, unless that is zero. Gives its number.
  virtual std::uint64_t begin(const std::vector<std::string>& names, const socks_fault& fault,
                              std::chrono::milliseconds lasts) = 0;
  virtual void heal(std::uint64_t fault) = 0;
};

} // namespace cafnode::chaos

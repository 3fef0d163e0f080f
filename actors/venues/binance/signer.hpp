#pragma once

#include "runtime/base/secret.hpp"

#include <memory>
#include <string>
#include <string_view>

namespace cafnode::binance {

/// Signs with a `client_secret`: by Ed25519 if that holds a private key as PEM, else by HMAC-SHA256.
class signer {
public:
  explicit signer(const base::secret& secret);
  signer(const signer&) = delete;
  signer& operator=(const signer&) = delete;
  ~signer();

  /// Why this secret cannot sign; empty: it can.
  [[nodiscard]] std::string_view fault() const noexcept { return fault_; }

  /// In hex for HMAC, in base64 for Ed25519. There must be no fault.
  [[nodiscard]] std::string sign(std::string_view text) const;

private:
  struct private_key;

  base::secret secret_;
  std::unique_ptr<private_key> key_; // none: HMAC
  std::string_view fault_;
};

} // namespace cafnode::binance

#pragma once

#include <cstdint>

namespace cafnode::gateway {

/// Who may call a method of the native API or of Deribit's. A method that trades has to say what a halt does to it.
enum class method_access : std::uint8_t {
  anybody,
  node,          // another one of the cluster
  key,           // it reads, or ends the key's own session
  cancel,        // passes a halt, but leaves the stops that an operator has placed for the key
  order,         // the check of orders decides: a halt refuses all, or all that are not reduce-only
  account_change // any halt of the key, of its pool or of all refuses it
};

[[nodiscard]] constexpr bool needs_right_to_trade(method_access access) noexcept {
  return access >= method_access::cancel;
}

} // namespace cafnode::gateway

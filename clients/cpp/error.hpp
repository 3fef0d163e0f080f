#pragma once

#include "runtime/base/result.hpp"

#include <cstdint>
#include <string>

namespace cafnode::strategy {

enum class error_kind : std::uint8_t {
  refused,      // nothing has changed
  unknown,      // the request may have been carried out: repeat it with the same ID, or wait for the order's event
  login_failed, // the key is wrong or revoked, or no node can be reached at the start
};

struct error {
  error_kind kind = error_kind::refused;
  std::string reason{}; // a word for programs, such as limit_position
  std::string text{};
  std::string sent = "no"; // whether the exchange got the request: no, maybe or yes
  std::string id{};        // of the order, after a place or an edit

  [[nodiscard]] std::string message() const { return reason + ": " + text; }
};

template<class Value>
using outcome = base::result<Value, error>;

/// The value of an outcome that has nothing to tell.
struct done {};

} // namespace cafnode::strategy

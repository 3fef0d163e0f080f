#pragma once

#include "runtime/base/result.hpp"

#include <string>
#include <string_view>

namespace cafnode::store {

/// Why the store did not do it: sentences for the operator.
struct fault {
  std::string message;
  std::string hint;       // what to do; may be empty
  bool lasts = false;     // until a person does something: another try fails likewise
  bool is_damage = false; // the disk does not have what it was given
};

template<class Value>
using result = base::result<Value, fault>;

/// `what` failed with this errno: "cannot open /a/b: No space left on device", and what to do about it.
[[nodiscard]] fault system_fault(int error, std::string_view what);

} // namespace cafnode::store

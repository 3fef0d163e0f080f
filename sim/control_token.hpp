#pragma once

#include "runtime/base/result.hpp"
#include "runtime/base/secret.hpp"

#include <string>

namespace cafnode::sim {

/// The token of the control API, from a file that others cannot read: 16 to 256 printable characters. The fault names
/// the file and what to do, never its content.
[[nodiscard]] base::result<base::secret, std::string> read_control_token(const std::string& path);

} // namespace cafnode::sim

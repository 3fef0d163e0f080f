#pragma once

#include "runtime/base/secret.hpp"

#include <string>
#include <string_view>

namespace cafnode::venues::rest {

/// HMAC-SHA256 in lower-case hex.
[[nodiscard]] std::string hmac_sha256_hex(const base::secret& key, std::string_view text);

/// HMAC-SHA256 in base64.
[[nodiscard]] std::string hmac_sha256_base64(const base::secret& key, std::string_view text);

} // namespace cafnode::venues::rest

#pragma once

#include "control/config/config_store.hpp"
#include "runtime/base/result.hpp"

#include <string>

namespace cafnode::control {

/// `text` with the secrets that its placeholders stand for (conf/secret_values.hpp), from the node's stored versions.
/// The fault names a key whose secret none of them has.
[[nodiscard]] base::result<std::string, std::string> with_stored_secrets(const config_store& store,
                                                                         const std::string& text);

} // namespace cafnode::control

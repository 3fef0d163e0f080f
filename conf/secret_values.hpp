#pragma once

#include "conf/schema.hpp"
#include "runtime/base/result.hpp"

#include <optional>
#include <span>
#include <string>
#include <string_view>

/// The secrets that may be written out in a configuration: the webhook's URL, and the commands.
///
/// The field of such a key holds the secret itself, or a reference as `write_value` spells it. What is shown has a
/// placeholder in the secret's place, as in `<hidden 1a2b3c4d>`. Its digits are a checksum of the secret, by which a
/// text that is pushed back gets the secret again.
namespace cafnode::conf {

/// Whether the key at this path, which may be its last part alone, holds such a secret.
[[nodiscard]] bool is_secret_key(std::string_view path) noexcept;

[[nodiscard]] bool is_placeholder(std::string_view value) noexcept;

/// None: the field's value is no reference.
[[nodiscard]] std::optional<secret_reference> reference_in(const std::string& value);

/// The secret that a field stands for, fetched now. The fault never quotes it. Blocks for a file.
[[nodiscard]] base::result<std::string, std::string> resolve_secret_value(const std::string& value);

/// As `write_value`, with a placeholder for a secret.
[[nodiscard]] std::string shown_value(const key& which, const scopes& objects);

/// The text of a node's or a cluster's configuration, with placeholders for its secrets. A secret key that was
/// commented out loses its value too. The rest stays as it is written, unless a secret spans several lines.
[[nodiscard]] std::string hide_secrets(const std::string& text);

/// Whether `restore_secrets` may have anything to do.
[[nodiscard]] bool may_have_placeholders(std::string_view text) noexcept;

/// `text` with the secrets that its placeholders stand for, from the `stored` texts. The fault names a key whose secret
/// none of them has. A text that is no YAML is left to the loader.
[[nodiscard]] base::result<std::string, std::string> restore_secrets(const std::string& text,
                                                                     std::span<const std::string> stored);

} // namespace cafnode::conf

#pragma once

#include "conf/node_config.hpp"
#include "runtime/base/result.hpp"
#include "runtime/base/secret.hpp"

#include <string>

namespace cafnode::conf {

/// Fetches what `reference` points to, at the time of the call. A file must be a plain one of at most 64 KiB that its
/// group cannot write and others cannot read; one line end at its end is dropped. The fault is a sentence for the
/// operator that names the variable or file and what to do, never its content.
[[nodiscard]] base::result<base::secret, std::string> resolve_secret(const secret_reference& reference);

/// The same for a login's `client_secret`. One that only signs, and is never sent, may be a private key in PEM.
[[nodiscard]] base::result<base::secret, std::string> resolve_client_secret(const auth_config& auth);

/// Empty if the file's mode is one that resolve_secret accepts; else what is wrong and how to mend it.
[[nodiscard]] std::string why_not_private(const std::string& path);

/// The token in a file of mode 0600 or 0440 that belongs to this user or root: 16 to 256 printable
/// characters without a space. The fault names the file and what to do.
[[nodiscard]] base::result<base::secret, std::string> read_token(const std::string& path);

/// The literal, or what the reference points to.
[[nodiscard]] base::result<std::string, std::string> resolve_text(const text_source& from);

} // namespace cafnode::conf

#pragma once

#include <filesystem>
#include <string>

namespace cafnode::chaos {

/// Of the log that a run takes from an exchange-sim which it has not started.
inline constexpr std::size_t audit_bytes_max = std::size_t{512} << 20U;

/// What an exchange-sim has logged since it was started last: one that is started anew goes on in the same file, and
/// its clock begins again.
[[nodiscard]] std::string latest_audit(const std::filesystem::path& file);

/// Why a file cannot be what the exchange-sim with that control API, "HOST:PORT", logs to; empty: it is.
[[nodiscard]] std::string why_no_audit_of(const std::string& exchange, const std::filesystem::path& file);

} // namespace cafnode::chaos

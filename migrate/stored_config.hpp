#pragma once

#include <string>
#include <string_view>

namespace cafnode::migrate {

/// The text of a stored configuration, of a node or of a cluster, as today's schema takes it: `pool.durability: local`
/// of the releases up to 0.4.0 becomes `quorum`. Any other text comes back unchanged. Pure.
///
/// It is applied where a stored text is read, so the stored bytes and their hashes stay as they were written.
[[nodiscard]] std::string converted_config(std::string text);

/// A configuration that this build has printed, as the releases up to 0.4.0 printed it. A node of a cluster has stored
/// the hash of that text, by which it tells an edit of its file. Pure.
[[nodiscard]] std::string earlier_print_of(std::string_view printed);

} // namespace cafnode::migrate

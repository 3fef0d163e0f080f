#pragma once

#include "control/config/config_store.hpp"

namespace cafnode::control {

/// The note of a backup's order journal that has a `saved_config`. No node's own journal has it.
inline constexpr std::string_view saved_config_note = "configuration";

/// The running version and the hash of the node's file, as a backup holds them. Empty: the store cannot give them.
[[nodiscard]] std::string saved_config(const config_store& store);

/// Makes that version the running one of a new store. As after a restart, it runs unless the node's file has been
/// edited since.
[[nodiscard]] store_result<stored> restore_config(config_store& store, std::string_view saved, std::int64_t now_ms);

} // namespace cafnode::control

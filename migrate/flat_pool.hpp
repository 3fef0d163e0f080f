#pragma once

#include "actors/pool/state/pool_command.hpp"

namespace cafnode::pool {
struct saved_pools;
} // namespace cafnode::pool

// The pools' entries and checkpoints in formats 1 to 6: see codec.hpp.
namespace cafnode::old_formats {

// False: the bytes are not whole.
[[nodiscard]] bool read(std::string_view bytes, pool::batch& entry);
[[nodiscard]] bool read(std::string_view bytes, pool::saved_pools& checkpoint);

/// Leaves out a command that these formats cannot hold. Its sender should have refused it: see pool::missing_feature.
[[nodiscard]] std::string written(const pool::batch& entry);
/// None: these formats cannot hold it.
[[nodiscard]] std::optional<std::string> written(const pool::saved_pools& checkpoint);

/// What a pool's version is the sum of, on nodes of every level.
[[nodiscard]] std::string version_bytes(const pool::pool_spec& pool);

} // namespace cafnode::old_formats

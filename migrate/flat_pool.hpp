#pragma once

#include "actors/pool/state/pool_command.hpp"

namespace cafnode::pool {
struct saved_pools;
} // namespace cafnode::pool

// The pools' entries and checkpoints in formats 1 to 6: see flat_reader.hpp.
namespace cafnode::migrate {

// False: the bytes are not whole.
[[nodiscard]] bool read(std::string_view bytes, pool::batch& entry);
[[nodiscard]] bool read(std::string_view bytes, pool::saved_pools& checkpoint);

} // namespace cafnode::migrate

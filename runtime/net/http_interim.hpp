#pragma once

#include <cstdint>

namespace cafnode::net {

/// The longest head of an answer that a client reads.
constexpr std::uint32_t answer_head_bytes_max = std::uint32_t{32} << 10U;

/// How many interim answers a client passes over before it gives up.
constexpr int interim_answers_max = 16;

/// Whether the real answer is still to come (RFC 9110, 15.2). After a 101 none does.
[[nodiscard]] constexpr bool is_interim_status(unsigned status) noexcept {
  return status / 100 == 1 && status != 101;
}

} // namespace cafnode::net

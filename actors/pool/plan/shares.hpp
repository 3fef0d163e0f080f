#pragma once

#include "actors/pool/plan/lookout.hpp"

namespace cafnode::pool {

/// How much a node counts for when an account with `connections` is dealt out to `nodes` that could take one: half goes
/// to them equally, so that each has credits at hand when it has to, and half by what they have.
[[nodiscard]] constexpr std::uint32_t parts_for(std::uint32_t own, std::uint32_t connections, std::uint32_t nodes) {
  return own * nodes + connections;
}

/// The grants that bring the shares of all accounts nearer to that. What one node is to give up, another gets only when
/// that has said so, or its lease is over. Pure.
[[nodiscard]] std::vector<command::grant> next_grants(const pool_tables& tables, const lookout& seen);

} // namespace cafnode::pool

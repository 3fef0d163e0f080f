#pragma once

#include "chaos/life/world.hpp"
#include "chaos/pool/pool_judge.hpp"

namespace cafnode::chaos {

/// The users of a virtual world's pool, and what its nodes show of that.
class pool_desk {
public:
  /// `where` has a pool, and outlives this. `vary` is for the pool_users.
  pool_desk(world& where, std::uint64_t seed, bool vary = false);

  void ask(const user_operation& wanted);

  [[nodiscard]] bool is_idle() const noexcept { return open_ == 0; }

  [[nodiscard]] const std::vector<pool_order>& orders() const noexcept { return users_.orders(); }

  [[nodiscard]] pool_testimony told() const;

private:
  void call(const pool_call& what);
  void cancel_side(const pool_call& what);

  world& world_;
  pool_users users_;
  std::size_t open_ = 0;
};

/// Of a node that runs, stands not still and has its lease; null: this one is none.
[[nodiscard]] const pool::pool_picture* picture_at(world& where, computer& node);
/// Of the one of them that has read most.
[[nodiscard]] const pool::pool_picture* picture_of(world& where);
/// Orders of a connection that neither rest nor are over.
[[nodiscard]] std::size_t unsettled_of(const pool::pool_picture& picture, const std::string& connection);

} // namespace cafnode::chaos

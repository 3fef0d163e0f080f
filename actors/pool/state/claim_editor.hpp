#pragma once

#include "actors/pool/state/pool_tables.hpp"

#include <functional>

namespace cafnode::pool {

/// Adds an id to the tables and forgets old ones to make room. An id whose order is not settled is never forgotten.
///
/// An order in parts counts as one id. When its parts are forgotten before it, it becomes the claim of an
/// order that ended long ago, so a repeated request is rejected and places nothing. Pure.
class claim_editor {
public:
  using order_test = std::function<bool(const std::string& pool, const std::string& id)>;

  claim_editor(pool_tables& tables, order_test is_unsettled)
      : tables_{tables}, is_unsettled_{std::move(is_unsettled)} {}

  /// False: the id is taken.
  bool claim(const std::string& pool, const std::string& id, claim_row as);

private:
  /// False: the id has to stay.
  using eviction = bool (claim_editor::*)(const std::string& pool, const std::string& id);

  bool forget(const std::string& key, eviction evict);
  bool evict_of_user(const std::string& pool, const std::string& id);
  bool evict_of_cluster(const std::string& pool, const std::string& id);
  [[nodiscard]] bool has_unsettled_part(const std::string& pool, const std::string& whole) const;
  void forget_parts(const std::string& pool, const std::string& whole);

  pool_tables& tables_;
  order_test is_unsettled_;
};

} // namespace cafnode::pool

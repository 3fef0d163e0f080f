#pragma once

#include "actors/pool/plan/lookout.hpp"

namespace cafnode::pool {

/// Chooses nodes for the connections of one pool: of those that pass the filter the ones that keep the balance, and of
/// these the fittest. A connection that is being moved counts where it is going. Pure; what it is made from outlives
/// it.
class node_selector {
public:
  struct candidate {
    const std::string& node;
    const node_row& row;
    std::string veto; // empty: none
    fitness fit;
    const lookout::setback* setback = nullptr; // then it is the last resort
    bool is_unstable = false;                  // likewise, while it waits to get connections back
    std::uint32_t connections = 0;             // of the pool
    std::uint32_t on_host = 0;
    std::uint32_t in_region = 0;
    std::uint32_t active = 0;                 // of all pools
    std::uint32_t sockets = 0;                // from its host to the exchange
    std::optional<std::int64_t> proxy_room{}; // for more connections; none: it uses no proxies
    bool is_evacuated = false;                // because of a forecast; it is the very last resort
  };

  node_selector(const pool_tables& tables, const lookout& seen, const pool_spec& pool);

  /// Null: no node can take one more.
  [[nodiscard]] const candidate* best(std::string_view besides = {}) const;
  /// As `best`, for the home of a direct pool: by the way to the exchange alone.
  [[nodiscard]] const candidate* nearest(std::string_view besides = {}) const;
  /// That node has one connection of the pool more, or less.
  void add(std::string_view node, int count);
  void veto(std::string_view node, const std::string& why);

  /// Less is better.
  [[nodiscard]] std::array<std::uint32_t, 3> crowding(const candidate& one) const noexcept;
  /// Empty: it can take one more.
  [[nodiscard]] std::string_view why_not(const candidate& one) const noexcept;
  /// The same of all, for a person.
  [[nodiscard]] std::string why_nobody() const;
  [[nodiscard]] const candidate* find(std::string_view node) const noexcept;

  [[nodiscard]] const std::vector<candidate>& all() const noexcept { return all_; }

private:
  void count(const candidate& at, const pool_spec& of, std::uint32_t more);

  const pool_tables& tables_;
  const lookout& seen_;
  const pool_spec& pool_;
  std::vector<candidate> all_;
};

[[nodiscard]] inline bool is_home(const pool_spec& pool, const connection_row& row) {
  return is_direct(pool) && row.number == home_number;
}

/// Why a node should give up the connections of this pool, though they are well; empty: it should not.
[[nodiscard]] std::string_view why_unwelcome(const node_row& node, const pool_spec& pool);
/// The same, but another version of the pool is no reason where the node can serve it all the same.
[[nodiscard]] std::string_view why_unwelcome(const pool_tables& tables, const node_row& node, const pool_spec& pool);

} // namespace cafnode::pool

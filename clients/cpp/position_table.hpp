#pragma once

#include "clients/cpp/record_fields.hpp"

#include <tuple>

namespace cafnode::strategy {

/// Positions as the log has them, with the early fills that it lacks added. Pure.
class position_table {
public:
  /// The log's size. Gives the size with the early fills.
  number set(const position_row& logged);
  /// Both give the position after the fill. An early fill that `is_new` denies is counted already.
  number take_early(const fill& one, number change, bool is_new);
  number take_logged(const fill& one);
  void clear();

  /// By instrument, summed over keys and pools.
  [[nodiscard]] const by_name<number>& totals() const noexcept { return totals_; }

  [[nodiscard]] number in_pool(std::string_view pool, std::string_view instrument) const;
  [[nodiscard]] bool has_pool(std::string_view pool) const;

private:
  using holding = std::tuple<std::string, std::string, std::string>; // key, pool and instrument
  using trade_name = std::pair<std::string, std::string>;            // order_id and trade_id

  [[nodiscard]] number unlogged_in(const holding& which) const;

  std::map<std::pair<std::string, std::string>, by_name<number>> sizes_; // by key and instrument, then by pool
  std::map<holding, std::map<trade_name, number>> unlogged_;             // what each early fill adds
  by_name<number> totals_;
};

} // namespace cafnode::strategy

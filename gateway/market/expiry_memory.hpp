#pragma once

#include "actors/orders/instrument_table.hpp"

#include <map>

namespace cafnode::gateway {

/// When the instruments expire whose marks are wanted. Expired options must leave their places on the socket to the
/// next ones, and the exchange's list lacks both those that are over and those that are new. Pure.
class expiry_memory {
public:
  static constexpr std::chrono::seconds clock_margin{10};
  static constexpr std::chrono::minutes kept_for{1}; // after the last question

  enum class verdict : std::uint8_t {
    lives,
    has_expired,
    needs_list // the list lacks it, and may be older than its listing
  };

  /// `name` is the exchange and the instrument. `table` may be null.
  [[nodiscard]] verdict judge(const std::pair<std::string, std::string>& name, const orders::instrument_table* table,
                              base::moment now) {
    if (now.steady >= forgets_at_) {
      forgets_at_ = now.steady + kept_for;
      std::erase_if(rows_, [&now](const auto& row) { return now.steady - row.second.asked > kept_for; });
    }
    auto& row = rows_.try_emplace(name, expiry{.first_asked = now.steady}).first->second;
    row.asked = now.steady;
    const auto* listed = table != nullptr ? table->find(name.second) : nullptr;
    if (listed != nullptr)
      row.expires_ms = listed->expires_ms;
    if (row.expires_ms != 0)
      return row.expires_ms < base::to_unix_ms(now.wall - clock_margin) ? verdict::has_expired : verdict::lives;
    if (listed != nullptr || table == nullptr || !table->complete())
      return verdict::lives;
    // An option can come and go between two lists.
    return table->read_at() > row.first_asked + clock_margin ? verdict::has_expired : verdict::needs_list;
  }

private:
  struct expiry {
    std::int64_t expires_ms = 0; // 0: never, or not known
    base::time_point first_asked{};
    base::time_point asked{};
  };

  std::map<std::pair<std::string, std::string>, expiry> rows_;
  base::time_point forgets_at_{};
};

} // namespace cafnode::gateway

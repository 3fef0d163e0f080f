#pragma once

#include "actors/orders/errand.hpp"
#include "actors/venues/disposition.hpp"
#include "runtime/base/time.hpp"

#include <array>
#include <chrono>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

namespace cafnode::orders {

/// Whether a question that failed like this would fail again: it is malformed, or the key may not ask it.
[[nodiscard]] bool is_final_refusal(venues::disposition why) noexcept;

/// Questions that the exchange refuses for good. Each is tried again after each of `pauses`, and then not any more.
/// Pure; it lasts as long as one connection.
class refused_questions {
public:
  static constexpr std::array<std::chrono::seconds, 3> pauses{std::chrono::seconds{2}, std::chrono::seconds{20},
                                                              std::chrono::seconds{200}};
  /// With so many, any other question of their kinds is not asked either.
  static constexpr std::size_t questions_max = 10'000;

  /// True: it is the first of its kind, and somebody has to be told.
  bool add(const question& asked, base::time_point now);

  void answered(const question& asked);

  /// How long this question has to wait; none: for ever.
  [[nodiscard]] std::optional<base::duration> wait(const question& asked, base::time_point now) const;

private:
  using kind_key = std::pair<question_kind, bool>;
  using key = std::pair<kind_key, std::string>;

  struct refusal {
    std::size_t count = 0;
    base::time_point at{};
  };

  [[nodiscard]] static key key_of(const question& asked);

  std::map<key, refusal> refused_;
  std::set<kind_key> told_;
};

} // namespace cafnode::orders

#pragma once

#include "actors/venues/event.hpp"

#include <cstddef>
#include <deque>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace cafnode::orders {

/// The list of instruments while it is read, part by part. Pure.
class instrument_reading {
public:
  static constexpr std::size_t parts_max = 64;
  static constexpr std::size_t instruments_max = 100'000;

  instrument_reading() = default;

  /// The parts in `left_out` are not asked for, and make the list incomplete.
  explicit instrument_reading(std::vector<std::string> left_out) : left_out_{std::move(left_out)} {}

  /// The part to ask for now; nothing: all were.
  std::optional<std::string> next();

  void listed(venues::instruments_listed part);

  /// The exchange does not give the part that was asked for last. The others are read all the same.
  void refused() { complete_ = false; }

  /// Whether nothing that the exchange lists is missing.
  [[nodiscard]] bool complete() const noexcept { return complete_; }

  [[nodiscard]] std::vector<venues::instrument_rules>& found() noexcept { return found_; }

private:
  std::vector<std::string> left_out_;
  std::deque<std::string> parts_{std::string{}}; // to be asked for; the empty one is the first
  std::vector<venues::instrument_rules> found_;
  std::size_t asked_ = 0;
  bool complete_ = true;
};

} // namespace cafnode::orders

#pragma once

#include "sim/host/audit_log.hpp"

#include <cstdint>
#include <deque>
#include <string>
#include <string_view>

namespace cafnode::sim {

/// Keeps the latest lines of an audit log in memory, for readers on other hosts, and passes each on. One thread.
class audit_buffer final : public audit_store {
public:
  static constexpr std::size_t page_bytes = std::size_t{256} << 10U;
  static constexpr std::size_t pages_default = 128;

  /// Whole lines, and where they stand in the log, in bytes since its start.
  struct page {
    std::uint64_t first = 0; // later than was asked for: the lines between are gone
    std::string_view text;   // valid until the next `append`; empty at the end of the log
  };

  /// `next` outlives it, or is null.
  explicit audit_buffer(audit_store* next, std::size_t pages_max = pages_default)
      : next_{next}, pages_max_{pages_max} {}

  void append(std::string_view line) override;

  [[nodiscard]] std::uint64_t lines_lost() const noexcept override {
    return next_ == nullptr ? 0 : next_->lines_lost();
  }

  /// About `page_bytes` at most, from the offset `after` on.
  [[nodiscard]] page read(std::uint64_t after) const;

  /// The offset behind the last line.
  [[nodiscard]] std::uint64_t end() const { return read(UINT64_MAX).first; }

private:
  audit_store* next_;
  std::size_t pages_max_;
  std::deque<std::string> pages_;
  std::uint64_t first_ = 0; // the offset of the oldest page
};

} // namespace cafnode::sim

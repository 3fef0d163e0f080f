#pragma once

#include "sim/dialects/bybit/params.hpp"

#include <cstdint>
#include <string>

namespace cafnode::sim::bybit {

/// Collects one page of a list whose rows are offered by falling key. The cursor names the last key given, so a list
/// that changes between two pages is no snapshot. Like Bybit's, it contains percent escapes; it is taken back as it
/// was given or escaped once more.
class page {
public:
  struct sizes {
    std::int64_t usual = 20;
    std::int64_t most = 50;
    std::int64_t forced = 0; // above 0: no page is longer, whatever the client asks for
  };

  /// Reads `limit` and `cursor`. With `cursor_on_last` only an empty page has no cursor.
  page(params& given, sizes allowed, bool cursor_on_last);

  /// The fault bad_pages. Every page is the first one, or there is always another, empty page.
  void repeat() {
    below_ = no_key;
    never_ends_ = true;
  }

  void never_end(std::uint64_t nonce) {
    nonce_ = std::to_string(nonce);
    never_ends_ = true;
  }

  /// Whether the row with this key belongs on the page. Call `add` if so.
  [[nodiscard]] bool wants(std::uint64_t key);
  void add(std::uint64_t key, std::string_view row);

  /// A row did not fit: no later one will.
  [[nodiscard]] bool is_full() const { return has_more_; }

  /// The `result` of the answer.
  [[nodiscard]] std::string finish(std::string_view category_name) const;

private:
  static constexpr std::uint64_t no_key = 999'999'999'999'999;

  std::int64_t room_ = 0;
  std::uint64_t below_ = no_key;
  bool never_ends_ = false;
  std::string nonce_;
  bool cursor_on_last_;
  bool has_more_ = false;
  std::string rows_;
};

} // namespace cafnode::sim::bybit

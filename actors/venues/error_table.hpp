#pragma once

#include "actors/venues/disposition.hpp"
#include "actors/venues/refusal_reason.hpp"

#include <initializer_list>
#include <map>

namespace cafnode::venues {

/// What an exchange's error code says of a request.
struct error_meaning {
  venues::disposition disposition = disposition::unknown;
  refusal_reason reason = refusal_reason::none;
  bool breaks_a_rule = false; // see request_failed
  bool is_unlisted = false;   // likewise
};

/// The documented error codes of one exchange.
class error_table {
public:
  /// One code, or a run of codes of which each is documented. A gap must stay unlisted: its meaning is still open.
  struct codes {
    codes(int only) noexcept : first{only}, last{only} {} // NOLINT(google-explicit-constructor): rows are plain lists

    codes(int from, int to) noexcept : first{from}, last{to} {}

    int first;
    int last;
  };

  struct row {
    error_meaning meaning;
    std::initializer_list<codes> members;
  };

  /// No code may be in two rows.
  error_table(std::initializer_list<row> rows);

  [[nodiscard]] error_meaning meaning_of(std::int64_t code) const;

private:
  std::map<std::int64_t, error_meaning> meanings_;
};

} // namespace cafnode::venues

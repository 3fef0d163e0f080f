#pragma once

#include "apps/ctl/check/check_session.hpp"

namespace cafnode::exchange_check {

struct timer_findings {
  assessment fires;
  assessment spares_others;
  assessment spares_stops{verdict::not_checked, "the timer did not fire"};
};

/// Leaves an order to the venue's cancel timer, beside one that is not the timer's unless the account is exclusive.
/// With `has_stops`, a stop waits too.
/// Labels begin with `label`. Blocks until the timer has run out; what still rests then is left to `clean_up`.
[[nodiscard]] timer_findings check_timer(check_session& session, const far_order& order, const std::string& label,
                                         bool has_stops);

} // namespace cafnode::exchange_check

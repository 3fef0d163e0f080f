#pragma once

#include "actors/risk/holdings.hpp"

// A flatten with `--account` gives a pool what its account holds outside, once, and then closes it as any other
// position. So that amount is fixed, and what others open later stays. Pure.
namespace cafnode::risk {

/// Whether the flatten may still take something of this account over.
[[nodiscard]] bool is_taking_over(const flatten_rule& rule, const rule_book& rules, const std::string& account);

/// The transfers that the rules lack. Once they have all and `is_confirmed`, one without an instrument ends the taking.
/// The caller dates them.
[[nodiscard]] std::vector<command::position_moved> find_takeovers(const flatten_rule& rule, const holdings& held,
                                                                  const pool_holdings& pool, const mark_source& marks,
                                                                  bool is_confirmed);

/// What a standing flatten of this pool has taken over.
[[nodiscard]] base::numeric taken_over(const rule_book& rules, const std::string& pool, const std::string& account,
                                       const std::string& instrument);

} // namespace cafnode::risk

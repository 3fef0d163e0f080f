#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace cafnode::chaos {

/// Why a violation does not fail its run. A rule is always checked in its strict form; an excuse takes single
/// violations, and is counted. excuses.cpp has the reasons, in this order.
enum class excuse : std::uint8_t {
  // A state folder that was put back from a copy.
  memory_lost_in_rollback,
  rollback_hidden,

  // Orders that stay lost.
  end_forgotten,
  dropped_after_acceptance,
  remainder_refused,
  countdown_looks_like_person,
  timer_fires_at_move,

  // What an engine does late.
  held_past_deadline,
  taken_after_proof,
  post_only_ends_late,
  deadline_after_clock_step,
  edit_replaces_order,

  // Rate limits, bans and logins.
  stalled_request_counted,
  first_request_of_connection,
  warning_not_heard,
  address_weight_spent,
  refusal_lost_with_node,

  // Proxies.

  // Pools, under the rules that they share with other connections.
  unlogged_order_unlisted,
  stop_cancel_lost,
  lease_ends_early,
};

enum class excuse_kind : std::uint8_t {
  known_fault,    // the product could keep the promise
  exchange_limit, // the exchange makes that impossible
  lost_state,     // it rests on records that were lost with a state, and that the exchange does not have
};

struct excuse_row {
  excuse id{};
  std::string_view name;
  excuse_kind kind = excuse_kind::known_fault;
  std::string_view rules;    // all that it may excuse, with blanks between them
  std::string_view reason;   // whole sentences
  std::string_view source{}; // the address of the exchange's page

  [[nodiscard]] std::vector<std::string_view> rule_names() const;
  [[nodiscard]] bool covers(std::string_view rule) const;
};

[[nodiscard]] std::span<const excuse_row> all_excuses() noexcept;

/// Ends the process if the table lacks it.
[[nodiscard]] const excuse_row& row_of(excuse id);

/// What is missing in a row, a sentence each: a rule, a reason, or the source of a limit.
[[nodiscard]] std::vector<std::string> defects_of(const excuse_row& row);

/// For docs/internals/checker.md.
[[nodiscard]] std::string excuses_table();

} // namespace cafnode::chaos

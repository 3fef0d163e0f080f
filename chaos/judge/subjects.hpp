#pragma once

#include "chaos/judge/case_file.hpp"

#include <cstddef>

namespace cafnode::chaos::subjects {

// How many things a run gave a rule to check. A rule that had none has proven nothing.

[[nodiscard]] std::size_t orders(const case_file& all);   // orders of nodes that the exchange had
[[nodiscard]] std::size_t restores(const case_file& all); // orders that were sent again
[[nodiscard]] std::size_t losses(const case_file& all);   // orders that the exchange cancelled for a lost connection
[[nodiscard]] std::size_t ends(const case_file& all);
[[nodiscard]] std::size_t fills(const case_file& all);
[[nodiscard]] std::size_t flagged_edits(const case_file& all); // edited orders that were post-only or reduce-only
[[nodiscard]] std::size_t foreign_orders(const case_file& all);
[[nodiscard]] std::size_t markers(const case_file& all);
[[nodiscard]] std::size_t cancels(const case_file& all);
[[nodiscard]] std::size_t edits(const case_file& all); // acknowledged ones
[[nodiscard]] std::size_t refusals(const case_file& all);
[[nodiscard]] std::size_t successes(const case_file& all);
[[nodiscard]] std::size_t sightings(const case_file& all);         // orders that a list showed
[[nodiscard]] std::size_t settled_sightings(const case_file& all); // once all had been well for long enough
[[nodiscard]] std::size_t doubts(const case_file& all);
[[nodiscard]] std::size_t reconciliations(const case_file& all);
[[nodiscard]] std::size_t refused_logins(const case_file& all);
[[nodiscard]] std::size_t rollbacks(const case_file& all);
[[nodiscard]] std::size_t heartbeats(const case_file& all);
[[nodiscard]] std::size_t connections(const case_file& all);
[[nodiscard]] std::size_t bans(const case_file& all);  // requests that met one
[[nodiscard]] std::size_t lines(const case_file& all); // kinds of lines in the audit log
[[nodiscard]] std::size_t views(const case_file& all);
[[nodiscard]] std::size_t letters(const case_file& all);
[[nodiscard]] std::size_t leases(const case_file& all);
[[nodiscard]] std::size_t writes(const case_file& all);

// Whether a rule applies.

[[nodiscard]] bool is_cluster(const case_file& all);
[[nodiscard]] bool is_alone(const case_file& all);
[[nodiscard]] bool is_cluster_without_pool(const case_file& all);
[[nodiscard]] bool has_only_users(const case_file& all);
[[nodiscard]] bool has_bans(const case_file& all);

} // namespace cafnode::chaos::subjects

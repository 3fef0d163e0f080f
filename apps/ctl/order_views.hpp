#pragma once

#include "apps/ctl/views.hpp"

namespace cafnode::ctl {

/// Orders as rows; first those of which nobody knows for sure what they are now.
[[nodiscard]] std::string orders_text(received<api::order_page> orders, const look& how);

/// What its user calls an order; else its label.
[[nodiscard]] std::string name_of(received<api::order> order);

[[nodiscard]] bool is_order_over(received<api::order> order);

/// What to do about the orders of a connection that was taken out of the configuration.
[[nodiscard]] std::string removed_text(const std::string& connection);

/// What came of an order request.
[[nodiscard]] std::string order_outcome_text(received<api::order_outcome> outcome, const look& how,
                                             bool is_protective = false);

/// The whole story of one order: what was wanted, what happened when, and what it waits for.
[[nodiscard]] std::string order_text(received<api::order_detail> order, const look& how);

/// One fill in one line.
[[nodiscard]] std::string fill_line(received<api::numbered_fill> fill, const look& how);

/// The names of the columns of an export, and one order of it, as lines of comma-separated values (RFC 4180).
[[nodiscard]] std::string order_csv_head();
[[nodiscard]] std::string order_csv_line(received<api::order> order);

/// One such value. A spreadsheet takes it for a number or a text, never for a formula.
[[nodiscard]] std::string csv_cell(const std::string& text);

/// "2026-12-25 08:00:01.250", in UTC; "-" for none.
[[nodiscard]] std::string moment_text(std::int64_t unix_ms);
/// The same with its zone, as RFC 3339 allows: "2027-01-04 09:30:00.000Z".
[[nodiscard]] std::string utc_text(std::int64_t unix_ms);

} // namespace cafnode::ctl

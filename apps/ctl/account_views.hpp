#pragma once

#include "apps/ctl/views.hpp"

namespace cafnode::ctl {

/// `is_whole`: it has all pools, so what the accounts hold outside them is shown too.
[[nodiscard]] std::string accounts_text(received<api::account_overview> accounts, const look& how, bool is_whole);

[[nodiscard]] std::string warning_lines(received<api::account_overview> accounts, const look& how);

/// A line for each uncertain position that no limit restricts.
[[nodiscard]] std::string uncertain_lines(received<api::strategies> strategies, const look& how);

[[nodiscard]] std::string flatten_text(received<api::flatten_result> result, const look& how);

/// "500 USDT, then flattened within 1%", or empty for a limit that is null.
[[nodiscard]] std::string loss_limit_text(received<api::loss_limit> limit);

} // namespace cafnode::ctl

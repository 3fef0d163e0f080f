#pragma once

#include <string>
#include <string_view>

namespace cafnode::deribit {

/// The `id` in the result of private/get_account_summaries with `extended`; empty: it has none. Each subaccount has its
/// own. Source: docs.deribit.com, private/get_account_summaries.
[[nodiscard]] std::string account_id_in(std::string_view result);

} // namespace cafnode::deribit

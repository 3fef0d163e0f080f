#pragma once

#include "actors/risk/account_view.hpp"
#include "control/json_writer.hpp"

namespace cafnode::control {

namespace api {
struct loss_limit;
} // namespace api

/// The members of `accounts`, into an open object.
void write_accounts(json_writer& out, const risk::account_view& view);

[[nodiscard]] std::string account_overview_json(const risk::account_view& view,
                                                const std::vector<std::string>& warnings);

[[nodiscard]] api::loss_limit describe_loss_limit(const risk::loss_limit& limit, bool is_reached);

} // namespace cafnode::control

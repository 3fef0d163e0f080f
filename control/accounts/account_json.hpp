#pragma once

#include "actors/risk/account_view.hpp"
#include "control/json_writer.hpp"

namespace cafnode::control {

/// The members of `accounts`, into an open object.
void write_accounts(json_writer& out, const risk::account_view& view);

/// The member `loss_limit`.
void write_loss_limit(json_writer& out, const std::optional<risk::loss_limit>& limit, bool is_reached);

} // namespace cafnode::control

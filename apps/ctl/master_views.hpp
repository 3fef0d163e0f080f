#pragma once

#include "apps/ctl/views.hpp"

namespace cafnode::ctl {

[[nodiscard]] tint role_tint(std::string_view role);

/// Who is master and who would be next, or why nobody is; and what each placement costs here.
[[nodiscard]] std::string master_text(received<api::master_status> master, const look& how);

/// Why this one: how it took over, and the vote, log and fitness of each.
[[nodiscard]] std::string explanation_text(received<api::master_status> master, const look& how);

[[nodiscard]] std::string log_text(received<api::master_status> master, const look& how);

} // namespace cafnode::ctl

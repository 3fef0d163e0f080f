#pragma once

#include "apps/ctl/views.hpp"

/// The supervisor tree as text for a person. Pure, like ctl_views.hpp.
namespace cafnode::ctl {

[[nodiscard]] std::string tree_text(received<api::tree_page> tree, const look& how);

[[nodiscard]] std::string tree_detail_text(received<api::tree_detail> detail, const look& how);

[[nodiscard]] std::string restart_text(received<api::tree_restart_result> done);

} // namespace cafnode::ctl

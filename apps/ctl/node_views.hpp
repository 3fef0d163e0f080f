#pragma once

#include "apps/ctl/views.hpp"

#include <string>

namespace cafnode::ctl {

/// The nodes of a cluster as rows, and what keeps others away.
[[nodiscard]] std::string nodes_text(received<api::node_list> nodes, const look& how);

/// All that is known of one of them.
[[nodiscard]] std::string node_text(received<api::node_list> nodes, const std::string& name, const look& how);

/// How each node sees each other one, and how long the way there and back takes.
[[nodiscard]] std::string links_text(received<api::node_list> nodes, const look& how);

/// The same with a row for who sees, and a column for who is seen.
[[nodiscard]] std::string matrix_text(received<api::node_list> nodes, const look& how);

} // namespace cafnode::ctl

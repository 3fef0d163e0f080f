#pragma once

#include "conf/fault.hpp"
#include "conf/loader.hpp"

#include <vector>

namespace cafnode::conf {

/// Whether the groups that exchanges and connections use exist and have room for them. While `config.egress.file` is
/// set, the groups are unknown and nothing is found. The faults have a path and no place. Pure.
[[nodiscard]] std::vector<fault> check_egress_use(const node_config& config);

/// Whether this is a fault of check_egress_use that proxies from elsewhere may mend.
[[nodiscard]] bool is_about_group_use(const fault& found) noexcept;

/// Reads `egress.file`, and adds its faults and those of check_egress_use with its content. With `with_lists` it also
/// reads the files of groups; it runs no command. Does nothing if `into` has errors already.
void check_egress_files(loaded& into, bool with_lists);

} // namespace cafnode::conf

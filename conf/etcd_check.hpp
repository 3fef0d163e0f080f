#pragma once

#include "conf/control_check.hpp"

namespace cafnode::conf {

/// Whether the member at this entry of `endpoints`, whose host is `host`, is dialed with TLS.
[[nodiscard]] bool is_etcd_over_tls(const etcd_config& config, std::string_view entry, const std::string& host);

/// What is wrong with the section `cluster.etcd`, without a look at files or secrets. A fault with the code
/// `missing_key` names something that a variable may still set.
[[nodiscard]] std::vector<control_fault> check_etcd(const etcd_config& config);

} // namespace cafnode::conf

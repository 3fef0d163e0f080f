#pragma once

#include "chaos/plan/proxy_plan.hpp"
#include "chaos/report/run_record.hpp"
#include "chaos/shim/socks_fault.hpp"
#include "conf/node_config.hpp"

#include <string_view>
#include <vector>

namespace cafnode::chaos {

/// With the default limits and share, which a stage has.
[[nodiscard]] address_share default_share(conf::venue venue = conf::venue::deribit);

/// "127.0.0.11" of "127.0.0.11:40122".
[[nodiscard]] std::string host_of_peer(std::string_view peer);

/// The checks `never-direct` and `within-share`, from the exchange's audit log; none without proxies. Each fails if the
/// log has nothing to check. Where a proxy has held anything back, the exchange saw the proxy's doing too: connections
/// are then counted at its entrance, and the burst grows by what the bucket gained during the longest hold. Pure.
[[nodiscard]] std::vector<recorded_check> check_proxy_use(std::string_view audit,
                                                          const std::vector<proxy_status>& proxies, std::int64_t at_us,
                                                          conf::venue venue = conf::venue::deribit);

} // namespace cafnode::chaos

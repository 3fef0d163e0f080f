#pragma once

#include "actors/orders/order_records.hpp"
#include "apps/node/options.hpp"
#include "runtime/store/fault.hpp"

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>

namespace cafnode::node {

/// The orders of this node as they were when it ended, from STATE/orders; new ones where there are none. Refused:
/// another process has them, they are damaged, or the counter's folder was named and cannot be used.
/// `alarm` gets, on any thread, what the journal has to say later; the log has it already.
[[nodiscard]] store::result<std::shared_ptr<orders::order_records>>
open_orders(const node_options& options, const std::string& node, std::uint64_t seed, std::int64_t now_ms,
            std::function<void(std::string_view)> alarm);

/// Tells the operator of orders that were found and that no connection has taken over, and keeps them in sight: nobody
/// looks after them.
void tell_left_behind(orders::order_records& records, std::int64_t now_ms);

} // namespace cafnode::node

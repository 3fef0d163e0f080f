#pragma once

#include "apps/ctl/check/check_session.hpp"
#include "runtime/base/result.hpp"

namespace cafnode::exchange_check {

/// Its index among the session's orders, or why there is none.
using waiting_stop = base::result<std::size_t, std::string>;

/// Places a take-profit, and waits until the open orders list it. It needs no position. If it should fire, it makes
/// a limit buy as far away as the check's others.
[[nodiscard]] waiting_stop place_stop(check_session& session, const far_order& order, const std::string& label);

/// Places a stop, and cancels it.
[[nodiscard]] assessment check_stop(check_session& session, const far_order& order, const std::string& label);

/// Cancels the stop, which shows whether it has outlived `what`. A list could be behind.
[[nodiscard]] assessment check_survival(check_session& session, const waiting_stop& stop, const std::string& what);

/// Stops and flatten rely on it, and OKX does not document it for every mode of account. The account is not short.
[[nodiscard]] assessment check_reduce_only(check_session& session, const far_order& order, const std::string& label);

} // namespace cafnode::exchange_check

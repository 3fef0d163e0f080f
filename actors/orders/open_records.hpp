#pragma once

#include "actors/orders/order_records.hpp"
#include "runtime/store/fault.hpp"
#include "runtime/store/log_journal.hpp"

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace cafnode::orders {

/// How a journal of orders is opened: gives what it has to the first digest, makes others by the second argument.
using journal_opener =
    std::function<store::result<std::unique_ptr<store::journal>>(store::digest& start, store::digest_maker maker)>;

/// Asks for the journal to be checked against its counter: see rollback_mark.hpp.
struct counter_check {
  store::sync_counter* counter = nullptr; // that of the journal's options; null: it could not be opened
  std::int64_t now_ms = 0;
};

/// The orders of a node as its journal has them. Refused: what the journal says. `tell` hears of records that are set
/// aside, and of a journal that `check` does not confirm. Without a check it is taken for the latest.
[[nodiscard]] store::result<std::shared_ptr<order_records>>
open_records(const journal_opener& open, const ledger_limits& limits = {},
             const std::function<void(std::string_view)>& tell = {}, std::optional<counter_check> check = {});

/// Likewise, from `folder`, which is made if it is not there. `tell` gets sentences for the operator, on any thread.
[[nodiscard]] store::result<std::shared_ptr<order_records>> open_records(const std::string& folder,
                                                                         const store::journal_options& options,
                                                                         std::function<void(std::string_view)> tell,
                                                                         const ledger_limits& limits = {},
                                                                         std::optional<counter_check> check = {});

} // namespace cafnode::orders

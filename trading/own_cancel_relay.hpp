#pragma once

#include "actors/session/board.hpp"
#include "actors/session/cancel_tries.hpp"

#include <map>

namespace cafnode::orders {
class order_records;
} // namespace cafnode::orders

namespace cafnode::trading {

/// The ledgers of connections that were taken out of the configuration.
[[nodiscard]] std::vector<std::shared_ptr<const orders::kept_ledger>>
deserted_ledgers(const orders::order_records& records, const session::board& board);

/// The configured connections of the account that this ledger belongs to.
[[nodiscard]] std::vector<std::shared_ptr<session::connection_record>>
connections_of_account(const orders::order_records& records, const session::board& board,
                       const orders::kept_ledger& ledger);

/// Cancels the unwanted orders of an own connection that is not logged in, or is no longer configured, through the
/// other connections of its account. It has one entry for each such order, so the ledgers bound it. Of the trading
/// thread.
class own_cancel_relay {
public:
  /// A connection that is back by then sends its cancels itself, and the account pays for them once.
  static constexpr std::chrono::milliseconds owner_patience{500};
  static constexpr std::chrono::seconds answer_patience{2};

  /// Sends the cancels that are due. True: more may be due soon.
  bool tick(orders::order_records& records, const session::board& board, base::time_point now);

private:
  struct unwanted_order {
    base::time_point since{};
    session::cancel_tries tries{};
  };

  using orders_by_number = std::map<std::uint64_t, unwanted_order>;

  static bool relay(const orders::kept_ledger& ledger, bool is_deserted, std::span<const caf::actor> gates,
                    orders_by_number& unwanted, base::time_point now);

  std::map<std::string, orders_by_number> by_ledger_;
};

} // namespace cafnode::trading

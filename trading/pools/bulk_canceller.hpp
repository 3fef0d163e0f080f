#pragma once

#include "trading/pools/order_router.hpp"

#include <map>

namespace cafnode::pool {

/// Puts a cancel of many orders into the log, as one entry, so that it holds whichever node has them now or later.
/// The orders that this node knows are withdrawn at once, so their cancels wait for no master. Strategies' orders that
/// are still on their way from this node are cancelled by their IDs.
class bulk_canceller {
public:
  bulk_canceller(keeper_context& context, order_router& router, cancel_relay& relay)
      : at_{context}, router_{router}, relay_{relay} {}

  /// Whoever waits is answered.
  ~bulk_canceller();

  /// `done` is called once: `answered` when the log has it, else `unknown`; without a master, at once.
  void ask(const bulk_cancel_request& wanted, on_answer done);
  /// Answers those whose entries the log has taken.
  void settle();
  /// Answers those, too, whose time is up.
  void review();

private:
  struct job {
    on_answer done;
    base::time_point until;
    std::shared_ptr<std::size_t> singles{}; // cancels without an answer
  };

  /// False: it waits on.
  [[nodiscard]] bool give_answer(std::uint64_t command, const job& one) const;

  keeper_context& at_;
  order_router& router_;
  cancel_relay& relay_;
  std::map<std::uint64_t, job> jobs_; // by the places of their commands in the outbox; each ends by its deadline
};

} // namespace cafnode::pool

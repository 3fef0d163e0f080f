#pragma once

#include "actors/session/gate/ledger_writer.hpp"

namespace cafnode::session::gate {

/// Finds the orders that an earlier owner in a pool sent ahead of their records (durability `local`) and never
/// committed. Only two kinds matter: those that rest, and those that have traded.
class block_sweeper {
public:
  block_sweeper(gate_core& core, ledger_writer& writer) : core_{core}, writer_{writer} {}

  /// Asks the next question when it is due. Does nothing outside a pool.
  void sweep();
  /// False: this is not the answer to its question.
  bool take(const order_news& news);

  /// The connection that would have answered is gone.
  void forget_question() noexcept { token_ = 0; }

  void forget_refusals() { refusals_ = {}; }

  /// Gives a found order its id back when its user, who never had an answer, asks again or cancels: then `wanted` has
  /// no instrument. False: the exchange has something else under this id, which is left for whoever asks for that.
  bool name_stray(const place_order& wanted);

private:
  gate_core& core_;
  ledger_writer& writer_;
  std::uint64_t token_ = 0;         // of the question under way; 0: none
  std::int64_t listed_ms_ = 0;      // when the open orders were listed
  std::size_t instruments_ = 0;     // whose trades are all known
  std::int64_t trades_from_ms_ = 0; // of the next one
  orders::question asked_;
  orders::refused_questions refusals_;
  std::size_t waits_ = 0; // for the terms of the orders that were found
  process::timer timer_;
  process::timer named_timer_;
};

} // namespace cafnode::session::gate

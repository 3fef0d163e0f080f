#pragma once

#include "actors/session/gate/in_flight_table.hpp"
#include "actors/session/stream_watch.hpp"

#include <deque>
#include <span>
#include <utility>

namespace cafnode::session::gate {

/// Brings the exchange's lists of orders into the ledger. A list with many news is learned in slices, and the ledger
/// takes each row as it would take that of a list which has come a little later.
class list_reader {
public:
  /// An answer to a question of the caretaker.
  struct answer {
    const orders::errand& asked;
    const venues::orders_listed& orders;
    base::moment arrived;
  };

  /// `on_learned` is called once the ledger has all rows of an answer.
  list_reader(gate_core& core, ledger_writer& writer, in_flight_table& in_flight, stream_watch& stream,
              std::function<void(const answer&)> on_learned)
      : core_{core}, writer_{writer}, in_flight_{in_flight}, stream_{stream}, on_learned_{std::move(on_learned)} {}

  void take(const answer& list);
  /// Takes a list of open orders that another connection of the account has asked for.
  void take_shared(const venues::orders_listed& orders);

  /// The socket has closed, so the rest of each long list is taken at once, ahead of what follows from the loss.
  void finish();
  /// A connection begins, and its caretaker asks anew.
  void forget();

  /// The number of others' orders in the latest list of open orders.
  [[nodiscard]] std::size_t foreign() const noexcept { return foreign_; }

  /// The time of that list, by the exchange's clock.
  [[nodiscard]] std::int64_t listed_ms() const noexcept { return listed_ms_; }

  /// The orders that an earlier run has left, and that were found before the connection was reconciled.
  [[nodiscard]] std::vector<std::uint64_t> take_found() { return std::exchange(found_, {}); }

private:
  struct long_list {
    orders::errand asked;
    venues::orders_listed orders;
    std::vector<std::size_t> rows; // of `orders`: those that may be news
    base::moment arrived;
    std::size_t learned = 0; // of `rows`
  };

  /// Gives the rows that may be news.
  [[nodiscard]] std::vector<std::size_t> begin_list(const answer& list);
  void learn_rows(const answer& list, std::span<const std::size_t> rows);
  void doubt_unlisted(const answer& list);
  void schedule_slice();
  void learn_slice(std::size_t rows_max);

  gate_core& core_;
  ledger_writer& writer_;
  in_flight_table& in_flight_;
  stream_watch& stream_;
  std::function<void(const answer&)> on_learned_;
  std::deque<long_list> long_lists_; // their errands are still under way, which bounds them
  std::vector<std::uint64_t> found_;
  std::size_t foreign_ = 0;
  std::int64_t listed_ms_ = 0;
  process::timer slice_timer_;
};

} // namespace cafnode::session::gate

#pragma once

#include "actors/session/gate/ledger_writer.hpp"
#include "actors/session/gate/list_barrier.hpp"

namespace cafnode::session::gate {

/// Finds the orders that an earlier home of a direct pool sent ahead of their records and never committed: those that
/// rest, those that have traded, and those that have ended without a trade.
class block_sweeper {
public:
  block_sweeper(gate_core& core, ledger_writer& writer, marker_sender& markers)
      : core_{core}, writer_{writer}, lists_{core, markers, [this] { sweep(); }}, later_lists_{core, markers, [this] {
                                                                                                 sweep();
                                                                                               }} {}

  /// Asks the next question when it is due. Does nothing outside a pool.
  void sweep();
  /// False: this is not the answer to its question.
  bool take(const order_news& news);

  /// The connection that would have answered is gone.
  void forget_question() noexcept {
    trades_.token = closed_.token = 0;
    lists_.forget_question();
    later_lists_.forget_question();
  }

  void forget_refusals() { refusals_ = {}; }

  /// Gives a found order its id back when its user, who never had an answer, asks again or cancels: then `wanted` has
  /// no instrument. False: the exchange has something else under this id, which is left for whoever asks for that.
  bool name_stray(const place_order& wanted);

private:
  /// How far one kind of list has been read. Trades and closed orders are read side by side, so that a takeover waits
  /// for one.
  struct reading {
    orders::question asked;
    std::uint64_t token = 0;     // of the question under way; 0: none
    std::size_t instruments = 0; // whose lists were read
    std::int64_t from_ms = 0;    // of the next page of trades
    std::size_t offset = 0;      // of the next page of closed orders
    std::size_t pages = 0;       // of closed orders, in this instrument
    process::timer timer;
  };

  void choose_lists(const label_block& block);
  void begin_again();
  [[nodiscard]] bool falls_back(bool was_refused);
  /// False: the lists may still show a time before the block's end.
  bool have_lists_passed(const label_block& block);
  /// From when the trades and the closed orders may be read, by the exchange's clock.
  [[nodiscard]] std::int64_t second_reading_ms();
  void read_lists(const label_block& block, std::int64_t due_ms);
  void ask(reading& by, orders::question question, std::int64_t due_ms);
  void take_open_or_trades(const order_news& news);
  void take_closed(const order_news& news, const label_block& block);

  gate_core& core_;
  ledger_writer& writer_;
  std::vector<std::string> names_; // of the lists that cover the block's instruments
  list_barrier lists_;             // past the block's end
  list_barrier later_lists_;       // past the listing of the open orders
  bool trusts_marker_ = true;      // no page of closed orders has been older than that listing
  bool has_warned_ = false;        // that the lists show no marker
  bool has_fallen_back_ = false;   // to the lists of single instruments
  std::int64_t listed_ms_ = 0;     // when the open orders were listed
  reading trades_;                 // it lists the open orders first
  reading closed_;
  orders::refused_questions refusals_;
  std::size_t waits_ = 0; // for the terms of the orders that were found
  process::timer timer_;
  process::timer named_timer_;
};

} // namespace cafnode::session::gate

#pragma once

#include "actors/risk/rule_command.hpp"

#include <deque>
#include <map>

namespace cafnode::risk {

/// What is known of one position beside the fills that add up to it.
struct position_entry {
  std::string scope;
  std::string pool;
  std::string instrument;
  base::numeric correction{}; // counts on top of the fills
  bool is_certain = true;     // false: the account's position has moved without a fill, and nobody has set this since
  position_cause cause = position_cause::set; // of its latest change
  base::numeric change{};                     // of the account's position; for `set`, of this position
  std::int64_t at_ms = 0;
  std::uint64_t number = 0;   // of its latest change, among those of all entries
  base::numeric doubt{};      // what trades by others may have closed of it, as a change
  std::string unknown_word{}; // under which the exchange has booked something; the profit is unknown until it is set

  /// Whether its size cannot be trusted at all. A row that is only doubted has one of two known sizes.
  [[nodiscard]] bool restricts() const noexcept { return !is_certain && cause != position_cause::trade; }
};

/// What an account holds of one instrument beside the fills of these nodes.
struct outside_entry {
  base::numeric beside{};
  std::vector<std::string> pools{};      // that have traded on the account
  std::int64_t read_ms = 0;              // `beside` has all trades until then; 0: it is a sum of trades alone
  std::int64_t traded_ms = 0;            // of the latest trade that was added
  std::vector<std::string> latest_ids{}; // of the trades at that time
};

using account_instrument = std::pair<std::string, std::string>;

/// A trade that is no fill, as it is booked.
struct account_trade {
  base::numeric change{}; // of the account's position
  base::numeric price{};  // zero: not known
  base::numeric fee{};
  std::string fee_currency{};
  std::int64_t at_ms = 0;
};

/// What such a trade has done to one position.
struct row_change {
  position_holder holder;
  std::string instrument;
  account_trade trade{};
  base::numeric share{};                // of its change
  std::optional<base::numeric> doubt{}; // of the row from now on; none: as before
  bool is_newly_doubted = false;
};

/// The word that strategies and operators get.
[[nodiscard]] std::string_view to_string(position_cause cause) noexcept;

/// "BTCUSDT in perps".
[[nodiscard]] std::string position_name(std::string_view instrument, std::string_view pool);

/// What the positions of an account are beyond the fills. A correction is a transfer from `outside`, so the pools and
/// `outside` always add up to the account's position. Pure.
class position_book {
public:
  static constexpr std::size_t rows_max = 65'536;
  static constexpr std::size_t plain_rows_max = 64; // certain and without a correction: they are kept only to be told
  static constexpr std::size_t moves_kept = 1'024;
  static constexpr std::size_t young_moves_kept = 16'384; // a whole chain expires at once
  static constexpr std::size_t successors_max = 256;

  /// A change of an account's position that was taken. Every connection of the account may report it.
  struct move {
    std::string account;
    std::string instrument;
    std::string id;
    base::numeric change{};
    std::int64_t at_ms = 0;
  };

  /// Null: it was not taken.
  [[nodiscard]] const move* find_move(const command::position_moved& what) const;

  [[nodiscard]] bool knows(const command::position_moved& what) const { return find_move(what) != nullptr; }

  /// Moves from before this time may have been taken and forgotten; 0: none has been forgotten.
  [[nodiscard]] std::int64_t remembered_since_ms() const noexcept;
  /// False: it is known already.
  bool remember(const command::position_moved& what);
  /// False: there is no room for that holder.
  bool mark(const position_holder& holder, const command::position_moved& what);
  /// Makes the position certain, and changes it by so much. False: there is no room.
  bool correct(const command::set_position& what, base::numeric by);
  /// Moves the share from `outside` to the row, or gives the row its new doubt. False: there is no room.
  bool apply(const row_change& change, position_cause cause);

  /// Transfers all rows of one pool to another, with their doubts. Gives how many there were; none: there is no room.
  std::optional<std::size_t> replace_pool(const command::pool_replaced& what);

  /// The pool that has last taken over from this one; empty: none has.
  [[nodiscard]] std::string_view successor_of(std::string_view pool) const;

  [[nodiscard]] bool has_room_for(std::size_t more_rows) const noexcept { return rows_.size() + more_rows <= rows_max; }

  /// Null: there is no room.
  outside_entry* open_outside(const account_instrument& place);

  void drop_outside(const account_instrument& place) { outside_.erase(place); }

  [[nodiscard]] const std::map<account_instrument, outside_entry>& outside() const noexcept { return outside_; }

  /// What the account holds beyond the positions of its pools, of which the caller knows `pools`.
  [[nodiscard]] base::numeric outside_size(const account_instrument& place, std::vector<std::string> pools) const;

  /// Null: its fills are all that is known of it.
  [[nodiscard]] const position_entry* find(std::string_view scope, std::string_view pool,
                                           std::string_view instrument) const;
  [[nodiscard]] base::numeric correction(std::string_view scope, std::string_view pool,
                                         std::string_view instrument) const;
  /// Its doubt, if that leaves less room for orders on the side of `is_buy`.
  [[nodiscard]] base::numeric doubt_at_worst(std::string_view scope, std::string_view pool, std::string_view instrument,
                                             bool is_buy) const;

  [[nodiscard]] const std::map<std::string, position_entry, std::less<>>& rows() const noexcept { return rows_; }

  /// The highest `number` that a row has had.
  [[nodiscard]] std::uint64_t last() const noexcept { return last_; }

  template<class Archive>
  friend void fields(Archive& all, position_book& of);

private:
  /// The row, with the next number. Null: there is no room.
  position_entry* touch(const position_holder& holder, const std::string& instrument);
  void drop_plain_rows();

  std::map<std::string, position_entry, std::less<>> rows_;
  std::deque<move> moves_;
  std::uint64_t last_ = 0;
  std::map<account_instrument, outside_entry> outside_;
  std::map<std::string, std::string, std::less<>> successors_;
};

} // namespace cafnode::risk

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
  std::uint64_t number = 0; // of its latest change, among those of all entries
  base::unknown_fields unknown{};
};

/// The word that strategies and operators get.
[[nodiscard]] std::string_view to_string(position_cause cause) noexcept;

/// "BTCUSDT in perps".
[[nodiscard]] std::string position_name(std::string_view instrument, std::string_view pool);

/// The corrections of positions, and the positions that need one. Pure.
class position_book {
public:
  static constexpr std::size_t rows_max = 4'096;
  static constexpr std::size_t plain_rows_max = 64; // certain and without a correction: they are kept only to be told
  static constexpr std::size_t moves_kept = 1'024;

  /// A change of an account's position that was taken. Every connection of the account may report it.
  struct move {
    std::string account;
    std::string instrument;
    std::string id;
    base::numeric change{};
    std::int64_t at_ms = 0;
    base::unknown_fields unknown{};
  };

  /// False: it is known already.
  bool remember(const command::position_moved& what);
  /// False: there is no room for that holder.
  bool mark(const position_holder& holder, const command::position_moved& what);
  /// Makes the position certain, and changes it by so much. False: there is no room.
  bool correct(const command::set_position& what, base::numeric by);

  /// Null: its fills are all that is known of it.
  [[nodiscard]] const position_entry* find(std::string_view scope, std::string_view pool,
                                           std::string_view instrument) const;
  [[nodiscard]] base::numeric correction(std::string_view scope, std::string_view pool,
                                         std::string_view instrument) const;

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
  base::unknown_fields unknown_;
};

} // namespace cafnode::risk

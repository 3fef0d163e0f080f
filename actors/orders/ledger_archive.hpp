#pragma once

#include "actors/orders/fill_feed.hpp"
#include "actors/orders/ledger.hpp"
#include "runtime/store/journal.hpp"

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>

namespace cafnode::orders {

/// What a ledger is made from; kept with it, so that whoever reads its records needs no configuration.
struct ledger_traits {
  std::string connection;
  std::string system;
  std::size_t label_bytes_max = 64;
  std::string label_signs;
  std::int64_t birth_ms = 0; // Unix time now: when the ledger began, or is gone on with
};

/// All ledgers of a node and the fills that were told of them, as the records of its journal make them.
class ledger_archive final : public store::digest {
public:
  /// What a record, or an item of a snapshot, begins with. Append only.
  enum class entry : std::uint8_t { opening, command, ledger_item, fill, last_fill, part, telling, note };

  explicit ledger_archive(ledger_limits limits = {}) : limits_{limits} {}

  // -- records --------------------------------------------------------------------------------------------------------

  /// A ledger begins under this name, which has none.
  [[nodiscard]] static std::string opening(std::string_view name, const ledger_traits& traits);
  [[nodiscard]] static std::string record(std::string_view name, const command::any& what);

  /// Whoever follows the fills of this ledger was told of all up to this number.
  [[nodiscard]] static std::string telling(std::string_view name, std::uint64_t number);

  /// Something else that has to be known of an account, in the place of what stood under this name before.
  [[nodiscard]] static std::string note(std::string_view name, std::string_view text);
  /// The same for a text of any length. The note changes only with the last of its records.
  static void write_note(std::string_view name, std::string_view text,
                         const std::function<void(std::string_view)>& record);

  /// The next fill gets a higher number than this.
  [[nodiscard]] static std::string last_fill(std::uint64_t number);

  /// What `record` was given, as command::append_to writes it; empty for records of other kinds.
  [[nodiscard]] static std::string_view command_in(std::string_view record);

  // -- store::digest --------------------------------------------------------------------------------------------------

  void recall(std::string_view item) override;
  void apply(std::uint64_t number, std::string_view record) override;
  void write(const std::function<void(std::string_view)>& item) const override;
  [[nodiscard]] bool is_of_later_release() const override;

  // -- what they add up to --------------------------------------------------------------------------------------------

  struct kept {
    ledger_traits traits;
    ledger book;
    std::uint64_t told = 0; // the number of the last fill of it that was told for sure
  };

  [[nodiscard]] std::map<std::string, kept, std::less<>>& ledgers() noexcept { return ledgers_; }

  [[nodiscard]] fill_feed& fills() noexcept { return fills_; }

  /// By name; of each account a few.
  [[nodiscard]] std::map<std::string, std::string, std::less<>>& notes() noexcept { return notes_; }

  /// An empty text removes the note, so that names which are no longer used do not pile up.
  void set_note(std::string name, std::string text);

  /// Records and items that were whole, and could not be read or applied. The first of them are kept among the notes,
  /// under "set aside 1" and so on.
  [[nodiscard]] std::size_t set_aside() const noexcept { return set_aside_; }

  /// Of the first of those.
  [[nodiscard]] const std::string& why_set_aside() const noexcept { return why_set_aside_; }

  /// The highest level of a build that has written here, by the note `level_note`; 0: there is no such note.
  [[nodiscard]] std::uint32_t level() const;

  static constexpr std::string_view level_note = "level";
  static constexpr std::size_t set_aside_kept = 64;

private:
  // These give why the record or item is to be set aside; empty: it was taken.
  [[nodiscard]] std::string take_record(std::string_view record);
  [[nodiscard]] std::string take_item(std::string_view item);
  [[nodiscard]] std::string take_command(const std::string& name, ledger& book, std::string_view bytes);

  void take_note(std::string name, std::string_view text);
  void put_aside(std::string_view record, const std::string& why);
  bool is_whole(std::string_view& item);

  ledger_limits limits_;
  std::map<std::string, kept, std::less<>> ledgers_;
  fill_feed fills_;
  std::map<std::string, std::string, std::less<>> notes_;
  std::string parts_; // of an item that came in several
  std::size_t set_aside_ = 0;
  std::string why_set_aside_;
};

/// Whether labels can be made from them.
[[nodiscard]] bool are_usable(const ledger_traits& traits) noexcept;

/// Only of traits that are usable.
[[nodiscard]] ledger make_ledger(const ledger_traits& traits, const ledger_limits& limits);

} // namespace cafnode::orders

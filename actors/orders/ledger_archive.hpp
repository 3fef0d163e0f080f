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
  explicit ledger_archive(ledger_limits limits = {}) : limits_{limits} {}

  // -- records --------------------------------------------------------------------------------------------------------

  /// A ledger begins under this name, which has none.
  [[nodiscard]] static std::string opening(std::string_view name, const ledger_traits& traits);
  [[nodiscard]] static std::string record(std::string_view name, const command::any& what);

  /// Whoever follows the fills of this ledger was told of all up to this number.
  [[nodiscard]] static std::string telling(std::string_view name, std::uint64_t number);

  /// Something else that has to be known of an account, in the place of what stood under this name before.
  [[nodiscard]] static std::string note(std::string_view name, std::string_view text);

  /// What `record` was given, as command::append_to writes it; empty for records of other kinds.
  [[nodiscard]] static std::string_view command_in(std::string_view record);

  // -- store::digest --------------------------------------------------------------------------------------------------

  void recall(std::string_view item) override;
  void apply(std::uint64_t number, std::string_view record) override;
  void write(const std::function<void(std::string_view)>& item) const override;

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

  /// Records and items that could not be read: of a younger version, or damaged in spite of their checks.
  [[nodiscard]] std::size_t unreadable() const noexcept { return unreadable_; }

private:
  void open(const std::string& name, const ledger_traits& traits);
  bool is_whole(std::string_view& item);

  ledger_limits limits_;
  std::map<std::string, kept, std::less<>> ledgers_;
  fill_feed fills_;
  std::map<std::string, std::string, std::less<>> notes_;
  std::string parts_; // of an item that came in several
  std::size_t unreadable_ = 0;
};

[[nodiscard]] ledger make_ledger(const ledger_traits& traits, const ledger_limits& limits);

} // namespace cafnode::orders

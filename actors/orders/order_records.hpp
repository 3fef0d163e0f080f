#pragma once

#include "actors/orders/ledger_archive.hpp"
#include "actors/orders/position_table.hpp"
#include "runtime/store/journal.hpp"

#include <atomic>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace cafnode::orders {

class account_positions;
class kept_ledger;
class order_stream;

/// "alpha" of "deribit/alpha#1f".
[[nodiscard]] constexpr std::string_view connection_of_ledger(std::string_view name) noexcept {
  const auto path = name.substr(0, name.find('#'));
  return path.substr(path.rfind('/') + 1);
}

/// All ledgers of a node, by name, their positions, and the journal in which they are written down. Of the trading
/// thread. Any thread may open and list ledgers and accounts, and use the notes and the fills.
class order_records : public std::enable_shared_from_this<order_records> {
public:
  /// What was found, and where more is written; null: nothing outlives the process.
  explicit order_records(std::unique_ptr<ledger_archive> found, std::shared_ptr<store::journal> journal = nullptr,
                         ledger_limits limits = {});

  /// The ledger of this name, with all that was found of it; made from `traits` where nothing was. It stays for as long
  /// as the node runs: whoever opens it again goes on with it.
  std::shared_ptr<kept_ledger> open(const std::string& name, const ledger_traits& traits);

  /// Of ledgers that were found and that nobody has opened: how many intents are not settled, by name.
  [[nodiscard]] std::map<std::string, std::size_t> left_behind() const;

  /// Opens those, too: their orders are to be seen although nobody looks after them.
  void open_left_behind(std::int64_t now_ms);

  /// All ledgers that are open, by name; only to be copied from.
  [[nodiscard]] std::vector<std::shared_ptr<const kept_ledger>> opened() const;

  /// The connections are those of pools. Before there is any ledger.
  void use_pools() { *positions_ = position_table{true}; }

  /// From now on the orders of strategies are published. Before any ledger is opened.
  void publish_orders();

  /// Null: they are not published.
  [[nodiscard]] const std::shared_ptr<order_stream>& stream() const noexcept { return stream_; }

  /// For backups. Null: nothing is written.
  [[nodiscard]] const std::shared_ptr<store::journal>& journal() const noexcept { return journal_; }

  // -- positions ------------------------------------------------------------------------------------------------------

  using fill_listener = std::function<void(std::string_view pool, std::string_view key, const told_fill& fill)>;

  [[nodiscard]] position_table& positions() noexcept { return *positions_; }

  [[nodiscard]] const position_table& positions() const noexcept { return *positions_; }

  /// The table that the ledgers' stored sums make, without transfers.
  [[nodiscard]] position_table recount_positions() const;

  /// The position and the open orders of a key in that pool; of the whole pool, if `key` is empty.
  [[nodiscard]] exposure exposure_of(std::string_view pool, std::string_view key, std::string_view instrument) const;

  /// A node's own connection has a ledger for each client ID that it has had.
  [[nodiscard]] const std::vector<const kept_ledger*>& ledgers_of(std::string_view pool) const;

  /// Of all ledgers, also of those that nobody has opened.
  [[nodiscard]] std::vector<std::string> ledger_names() const;

  /// `listener` hears of each fill once the table has it.
  void on_fill(fill_listener listener) { on_fill_ = std::move(listener); }

  /// For a ledger, which stays for as long as this.
  void enlist(const kept_ledger& ledger);
  void count_fill(std::string_view connection, std::string_view key, const told_fill& fill);

  // -- ids of users, for the ledgers ----------------------------------------------------------------------------------

  /// The name of another ledger that has an order with this user's id; null: none has.
  [[nodiscard]] const std::string* holder_of(std::string_view id, const kept_ledger& besides) const;

  // -- writing, for the ledgers ---------------------------------------------------------------------------------------

  /// Gives the number of the record; 0 where nothing is written.
  std::uint64_t write(std::string_view ledger, const command::any& what);

  /// Likewise of what makes a new fill known, which gets its ledger and its number.
  std::uint64_t write_fill(std::string_view ledger, const command::any& what, told_fill& fill);

  /// All fills of this ledger up to this number were told.
  void write_told(std::string_view ledger, std::uint64_t number);

  [[nodiscard]] bool is_synced(std::uint64_t record) const noexcept;

  /// Calls `reached` when the record survives a loss of power: see store::journal.
  void when_synced(std::uint64_t record, std::function<void()> reached);

  /// Why no order may begin; empty: it may.
  [[nodiscard]] std::string trouble() const;

  // -- accounts -------------------------------------------------------------------------------------------------------

  /// The positions of the account of this name, "deribit/main". They stand for as long as this.
  account_positions& account(const std::string& name);

  /// All that were asked for, by name.
  [[nodiscard]] std::vector<account_positions*> accounts() const;

  /// Of the ledger of this name, whether anybody has opened it or not. Null: there is none.
  [[nodiscard]] const fill_sums* sums_of(std::string_view ledger) const;

  /// Gives the ledger of this name a fill that no connection hears for it.
  void learn_for(std::string_view ledger, const venues::fill_report& fill);

  /// Likewise for the report of an order that the ledger knows.
  void learn_for(std::string_view ledger, const venues::order_report& report);

  /// For kept_ledger::cancel. The ledger of this name is open.
  void cancel_in(const std::string& ledger, command::unwanted order);

  // -- notes ----------------------------------------------------------------------------------------------------------

  /// What was last written under this name, by whichever process; empty: nothing was.
  [[nodiscard]] std::string note(std::string_view name) const;

  /// The notes whose names begin so, by name.
  [[nodiscard]] std::map<std::string, std::string> notes_under(std::string_view prefix) const;

  /// An empty text removes the note.
  void write_note(const std::string& name, std::string text);

  /// Has the notes synced that were written so far. Gives the record to wait for; 0: there is none, or it is in vain.
  [[nodiscard]] std::uint64_t sync_notes();

  // -- fills ----------------------------------------------------------------------------------------------------------

  /// The fills behind this number, at most `limit`.
  [[nodiscard]] std::vector<told_fill> fills_after(std::uint64_t number, std::size_t limit) const;

  /// The latest fills, oldest first; at most `limit`.
  [[nodiscard]] std::vector<told_fill> latest_fills(std::size_t limit) const;

  /// The numbers of the oldest and of the latest fill that can be read.
  [[nodiscard]] std::pair<std::uint64_t, std::uint64_t> fill_numbers() const;

  /// How many fills can be read. Their numbers do not tell, since those may jump.
  [[nodiscard]] std::size_t fill_count() const;

private:
  ledger_limits limits_;
  std::shared_ptr<position_table> positions_ = std::make_shared<position_table>(); // the stream can outlive this
  position_table::by_name<std::vector<const kept_ledger*>> by_pool_;
  fill_listener on_fill_;
  std::shared_ptr<order_stream> stream_;
  std::shared_ptr<store::journal> journal_; // may be null
  std::uint64_t latest_note_ = 0;
  std::unique_ptr<ledger_archive> found_; // ledgers that were not opened yet, and the fills
  std::map<std::string, std::shared_ptr<kept_ledger>, std::less<>> open_;
  std::map<std::string, std::shared_ptr<account_positions>, std::less<>> accounts_;
};

} // namespace cafnode::orders

#pragma once

#include "actors/orders/errand.hpp"
#include "actors/orders/ledger.hpp"
#include "actors/venues/event.hpp"
#include "actors/venues/wide_lists.hpp"

#include <deque>
#include <limits>
#include <map>
#include <optional>
#include <set>
#include <span>

namespace cafnode::orders {

/// The cause that a connection shows while its search waits for a marker. A pool's master does not move it meanwhile.
inline constexpr std::string_view marker_wait_cause = "waits until the exchange lists its marker";

/// The orders that a rollback may have taken from a ledger.
struct rollback_gap {
  std::uint64_t above = 0; // their numbers
  std::uint64_t up_to = 0;
  std::int64_t since_ms = 0; // they are younger than this, by the exchange's clock
};

/// What is known of a ledger's past beside the ledger itself.
struct rollback_facts {
  std::int64_t now_ms = 0;   // by the exchange's clock
  std::uint64_t planned = 0; // the highest number that it gave, where it may have forgotten that order
  /// Orders that left ahead of their records prove a rollback only if they are younger than this.
  std::int64_t ahead_until_ms = std::numeric_limits<std::int64_t>::max();
  bool is_known = false; // it was rolled back, and has placed nothing since
  std::int64_t closed_kept_ms = proof_rules{}.closed_kept_ms;
  std::span<const std::string_view> account_lists{}; // see venues::order_traits
  std::optional<rollback_gap> unproven{};            // an earlier search for these was never proven complete
  venues::wide_lists wide_lists{};
  std::size_t singly_max = venues::wide_lists::singly_max; // instruments of one wide list
};

/// Above this number the ledger has planned nothing. Only its latest orders are looked at, since this is asked for each
/// trade of a page. Where all of those were found, the lowest of them serves.
[[nodiscard]] std::uint64_t planned_at_most(const ledger& book);

/// Whether this is a label of an order that the ledger has yet to find: it has left that number out, as after a
/// rollback, and has planned nothing since.
[[nodiscard]] bool is_yet_to_find(const ledger& book, std::string_view label);

/// Finds out whether a ledger is an old copy, by looking at the exchange for labels that it never gave out. It asks for
/// the closed orders of the instruments that the ledger trades, and for their trades if the exchange may have forgotten
/// such orders. After a rollback it reads all trades of the account since, whatever their instruments. Pure; it
/// lasts until its connection is live for the first time, and longer while the lists are not proven current.
class rollback_check {
public:
  static constexpr std::size_t ended_orders_read = 1'000;  // the latest ones, for their instruments and numbers
  static constexpr std::size_t idle_instruments_max = 8;   // that are checked although no order lives there
  static constexpr std::size_t pages_max = 20;             // of one list
  static constexpr std::size_t rollback_pages_max = 1'000; // of trades, after a rollback
  static constexpr std::size_t tries_max = 8;              // of one question

  /// A question, and how far its list has been read.
  struct query {
    question ask;
    std::size_t page = 1;
    std::size_t tries = 0;
    bool is_of_account = false; // `ask.instrument` names one of the account's lists
  };

  rollback_check(const ledger& book, const rollback_facts& facts);

  // -- labels ---------------------------------------------------------------------------------------------------------

  /// Whether this is a label of the ledger that it never gave out. `at_ms` is when its order was placed; 0: unknown.
  [[nodiscard]] bool is_unknown(const ledger& book, std::string_view label, std::int64_t at_ms) const;

  /// That time for a fill. An unlogged order may rest for long before it trades, so a fill dates only an order whose
  /// number no lost owner can have used.
  [[nodiscard]] std::int64_t placed_ms(const ledger& book, const venues::fill_report& fill) const;

  /// The exchange shows such a label on this instrument. True: it is the first.
  bool found(const std::string& instrument);

  /// The ledger has this intent now. If it forgets it, it is not unknown again.
  void learned(std::uint64_t intent) { learned_.insert(intent); }

  /// Whether the rollback that took this intent was known before the check.
  [[nodiscard]] bool was_known(std::uint64_t intent) const noexcept { return facts_.is_known || is_in_gap(intent); }

  /// None: no rollback was known before the check.
  [[nodiscard]] const std::optional<rollback_gap>& gap() const noexcept { return gap_; }

  /// The ledger gives out labels again. From now on the check is about its gap alone, which it must have.
  void keep_to_gap() noexcept { keeps_to_gap_ = true; }

  /// Whether this is the label of an order that is none of the check's business, since it came after the gap.
  [[nodiscard]] bool is_later(const ledger& book, std::string_view label) const;

  // -- questions ------------------------------------------------------------------------------------------------------

  [[nodiscard]] bool has_next() const noexcept { return !waiting_.empty(); }

  /// There is one.
  [[nodiscard]] query take_next();

  void answered(query asked, const venues::orders_listed& page);
  void answered(query asked, const venues::fills_listed& page);
  void answered(const venues::positions_listed& held);

  /// After a rollback, has the trades of all instruments read once more. False: there was none, or that was done.
  bool read_trades_again();
  /// Has the open orders and all lists since the copy read once more.
  void read_all_again();
  /// No answer came. False: it is not asked again.
  bool retry(query asked);
  /// The exchange has refused that list. False: it is no wide one. Otherwise its instruments are read one by one.
  bool read_singly(const std::string& list);

  /// The instruments for which it reads wide lists.
  [[nodiscard]] std::vector<std::string> wide_members() const;

private:
  [[nodiscard]] bool is_in_gap(std::uint64_t intent) const noexcept;
  void read(const intent& one);
  void note_gap(const ledger& book);
  void add_instrument(const std::string& instrument);
  void add_trades(const std::string& instrument);
  void add_account_trades(std::int64_t since_ms);
  void read_all_trades();

  rollback_facts facts_;
  std::map<std::string, std::set<std::string>, std::less<>> wide_; // the instruments of each wide list that is read
  std::uint64_t highest_;                                          // number that the ledger has given
  std::int64_t since_ms_ = 0;                                      // the ledger's latest news: what it lacks is younger
  std::optional<rollback_gap> gap_;
  bool keeps_to_gap_ = false;
  bool reads_trades_ = false;
  bool is_rolled_back_ = false;
  bool has_found_ = false;
  bool has_read_again_ = false;
  std::map<std::string, bool> instruments_; // whether their trades are read; bounded by what an exchange lists
  std::deque<query> waiting_;               // two for each of them at most, and a few of the account
  std::set<std::uint64_t> learned_;         // bounded by the pages
};

} // namespace cafnode::orders

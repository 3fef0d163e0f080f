#pragma once

#include "actors/orders/command.hpp"
#include "actors/orders/edit_history.hpp"
#include "actors/orders/ended_shelf.hpp"
#include "actors/orders/exposure_book.hpp"
#include "actors/orders/fill_feed.hpp"
#include "actors/orders/fill_sums.hpp"
#include "actors/orders/intent.hpp"
#include "actors/orders/label.hpp"
#include "actors/orders/leg_book.hpp"
#include "actors/orders/loss_windows.hpp"

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace cafnode::orders {

struct ledger_limits {
  std::size_t live_max = 50'000;     // intents of which something may live; more are refused
  std::size_t ended_max = 1'000'000; // ended ones that are remembered, the oldest forgotten first
  /// Queries of the exchange may lag behind its book by so much.
  std::int64_t lag_max_ms = 2000;
};

/// What somebody should be told of beside an order itself.
enum class alarm_kind : std::uint8_t {
  none,
  revived, // an order that was over lives
  second,  // a second order stands under one label
  stray,   // it carries a label of ours that this ledger never gave
};

/// What a command has done.
struct applied {
  bool changed = false;               // false: nothing happened, and nothing is to be written down
  std::uint64_t intent = 0;           // 0: none of this ledger's
  std::string label = {};             // of the attempt that changed
  std::optional<told_fill> fill = {}; // one that nobody was told of yet; its ledger and its number are to be filled in
  alarm_kind alarm = alarm_kind::none;
  std::string refusal = {}; // why the command cannot be applied, or written down; it has changed nothing then
};

/// The intents of one connection: every order that its user gave us, each attempt to have it at the exchange, and each
/// fill. A state machine without clock, disk or actor: commands in, state out. What holds in it:
///
/// - unknown is never dead: an attempt is over by the exchange's word or by proof, never by time alone;
/// - of one intent one attempt lives, or may live, at a time; what is found beside it has to go;
/// - the remainder is placed again only when all before it is over and every fill is known;
/// - a fill counts once, for ever;
/// - nothing is too old to be contradicted by the exchange.
class ledger {
public:
  static constexpr std::size_t failed_stops_max = 16'384;

  /// `birth_ms` is when its numbers began: no other ledger of this connection has the same.
  ledger(label_shape labels, std::int64_t birth_ms, ledger_limits limits = {});

  // -- commands -------------------------------------------------------------------------------------------------------

  /// Why a new intent of these terms cannot be taken in; empty: it can.
  [[nodiscard]] std::string why_not(const command::place& wanted) const;

  applied apply(const command::any& what);
  applied apply(const command::place& what); // `why_not` has nothing against it
  applied apply(const command::place_again& what);
  applied apply(const command::unsent& what);
  applied apply(const command::refused& what);
  applied apply(const command::acknowledged& what);
  applied apply(const command::reported& what);
  applied apply(const command::traded& what);
  applied apply(const command::lost& what);
  applied apply(const command::doubted& what);
  applied apply(const command::edit& what);
  applied apply(const command::edit_settled& what);
  applied apply(const command::absent& what);
  applied apply(const command::forgotten& what);
  applied apply(const command::trades_lost& what);
  applied apply(const command::unwanted& what);
  applied apply(const command::wanted_after_all& what);
  applied apply(const command::started& what);
  applied apply(const command::place_ahead& ahead);
  applied apply(const command::named& what);
  applied apply(const command::amended& what);
  applied apply(const command::errored& what);
  applied apply(const command::leg_traded& what);
  applied apply(const command::expired& what);
  applied apply(const command::timer_set& what);
  applied apply(const command::label_cancelled& what);

  /// These two change no ledger. The pools' state reads them.
  static applied apply(const command::alarm_found& /*alarm*/) { return {}; }

  static applied apply(const command::alarm_raised& /*alarm*/) { return {}; }

  /// For a `place` that was set aside: the orders after it keep the numbers that are in their labels.
  /// Likewise for those that an earlier owner may have sent without a record.
  void skip_number(std::uint64_t count = 1) noexcept { last_ += count; }

  /// See ended_shelf::pack.
  void pack_ended() { ended_.pack(); }

  // -- what is known --------------------------------------------------------------------------------------------------

  /// Those that are not settled, by number.
  [[nodiscard]] const std::map<std::uint64_t, intent>& live() const noexcept { return live_; }

  /// Those of one strategy key, by number; all, if `key` is empty. Valid until the ledger changes.
  [[nodiscard]] std::vector<const intent*> live_of(std::string_view key) const;

  /// The numbers of those among them that are not wanted.
  [[nodiscard]] const std::set<std::uint64_t>& unwanted() const noexcept { return unwanted_; }

  [[nodiscard]] const ended_shelf& ended() const noexcept { return ended_; }

  [[nodiscard]] const edit_history& edits() const noexcept { return edits_; }

  /// The intent, settled or not.
  [[nodiscard]] std::optional<intent> find(std::uint64_t number) const;

  /// As `find`, without a copy; null: there is none. Valid until the ledger changes.
  [[nodiscard]] std::shared_ptr<const intent> peek(std::uint64_t number) const;

  /// The number of the intent that has this user's id, or an order with this label or id of the exchange's; 0: none.
  [[nodiscard]] std::uint64_t number_of(std::string_view name) const;

  /// The number of the intent that has this user's id, which is not empty; 0: none.
  [[nodiscard]] std::uint64_t number_of_id(std::string_view id) const;

  /// The number of the intent that has an order with this id of the exchange's on that instrument; 0: none.
  [[nodiscard]] std::uint64_t number_of_order(std::string_view instrument, std::string_view order_id) const;

  /// Whether unsettled orders on several instruments have this id of the exchange's.
  [[nodiscard]] bool is_shared_id(std::string_view order_id) const;

  /// The order that was found with the mark of this user's id, and has no name yet.
  [[nodiscard]] std::optional<intent> find_unnamed(std::string_view id) const;

  /// What that order is called. For the id of a key, it is the same in every ledger.
  [[nodiscard]] std::string unnamed_id_of(std::string_view id) const;

  /// The label of the next attempt of this order; empty: none is left.
  [[nodiscard]] std::string next_label(const intent& one) const;

  /// Whether this ledger gave the label, to an order that it has forgotten since.
  [[nodiscard]] bool has_forgotten(std::string_view label) const;

  /// The attempt with this label, of one that is not settled; null: there is none.
  [[nodiscard]] const attempt* find_attempt(std::string_view label) const;

  /// Attempts of the unsettled that live for sure, and that are in doubt.
  [[nodiscard]] std::size_t open_count() const noexcept { return open_; }

  [[nodiscard]] std::size_t doubt_count() const noexcept { return in_doubt_; }

  [[nodiscard]] const fill_sums& sums() const noexcept { return sums_; }

  /// False: it has no order and no position of a strategy key, and had none since it was read from a snapshot.
  [[nodiscard]] bool has_keys() const noexcept {
    return !sums_.by_key().empty() || exposures_.by_key().upper_bound(std::string_view{}) != exposures_.by_key().end();
  }

  /// The fills and the open orders of one strategy key; of all orders, if `key` is empty.
  [[nodiscard]] exposure exposure_of(std::string_view key, std::string_view instrument) const;

  [[nodiscard]] const exposure_book& exposures() const noexcept { return exposures_; }

  [[nodiscard]] const leg_book& legs() const noexcept { return legs_; }

  /// The numbers of the latest protective stops that have ended unasked, and may have left something. No snapshot has
  /// them.
  [[nodiscard]] const std::vector<std::uint64_t>& failed_stops() const noexcept { return failed_stops_; }

  [[nodiscard]] const loss_windows& losses() const noexcept { return losses_; }

  [[nodiscard]] const label_shape& labels() const noexcept { return labels_; }

  [[nodiscard]] std::int64_t birth_ms() const noexcept { return birth_ms_; }

  /// The next intent gets a higher number.
  [[nodiscard]] std::uint64_t last_number() const noexcept { return last_; }

  /// Recomputes the kept sums and indexes from the unsettled orders, and names each that differs.
  [[nodiscard]] std::vector<std::string> verify() const;

  /// The numbers that changed since the last call, each once.
  [[nodiscard]] std::vector<std::uint64_t> take_touched();

  // -- snapshots ------------------------------------------------------------------------------------------------------

  /// Writes all of it, an item at a time.
  void write(const std::function<void(std::string_view)>& item) const;

  /// Takes over one item of a snapshot of any format. False: it cannot be read.
  [[nodiscard]] bool recall(std::string_view item);

private:
  /// Where an order of ours is kept.
  struct place_of {
    std::uint64_t intent = 0; // 0: nowhere
    std::uint32_t attempt = 0;
  };

  [[nodiscard]] place_of locate(std::string_view label) const;
  [[nodiscard]] place_of locate(std::string_view label, std::string_view order_id, std::string_view instrument) const;

  /// Changes an intent, settled or not, and sees to what follows. `how` says whether it did change it.
  template<class How>
  applied change(std::uint64_t number, How how);

  /// Likewise one attempt, which is not a second order.
  template<class How>
  applied change_attempt(std::string_view label, How how);

  void plan(intent& one, std::int64_t at_ms, std::int64_t valid_until_ms, std::string label);
  applied take_in(const command::place& what, const label_parts& first);
  void count(const intent& one, bool adds);
  void count_standing(const intent& order, bool adds);
  void recount_exposure(const intent& order, const open_share& before);
  /// It stays the same across a change unless `remember_ids` has work afterwards.
  [[nodiscard]] std::size_t hash_of_ids(const intent& order) const;
  void remember_ids(const intent& one);
  void index_by_key(const intent& order);
  void end_partner_of(const intent& one);
  void fire(intent& one, attempt& which, const std::string& order_id, std::int64_t at_ms);
  void shelve(std::uint64_t number);
  applied take_stray(const venues::order_report& report, const std::string& key);
  [[nodiscard]] bool hear(intent& one, attempt& which, const command::reported& what, applied& done) const;
  [[nodiscard]] bool hear_living(attempt& which, venues::order_report news, std::int64_t asked_ms) const;
  void count_for_requests(const intent& order, numeric amount);
  [[nodiscard]] std::optional<told_fill> add_fill(intent& one, attempt& which, const venues::fill_report& what);

  label_shape labels_;
  std::int64_t birth_ms_;
  ledger_limits limits_;
  std::uint64_t last_ = 0;
  std::map<std::uint64_t, intent> live_;
  std::set<std::uint64_t> unwanted_;
  std::map<std::string, std::set<std::uint64_t>, std::less<>> numbers_by_key_; // of the unsettled; empty sets stay
  ended_shelf ended_;
  edit_history edits_;
  leg_book legs_;
  loss_windows losses_;
  exposure_book exposures_;
  fill_sums sums_;
  std::map<std::string, std::uint64_t, std::less<>> ids_;       // of users, of the unsettled
  std::multimap<std::string, place_of, std::less<>> order_ids_; // of the unsettled; some count per instrument
  std::vector<std::uint64_t> touched_;
  std::vector<std::uint64_t> failed_stops_;
  std::size_t open_ = 0;
  std::size_t in_doubt_ = 0;
};

} // namespace cafnode::orders

#pragma once

#include "actors/orders/kept_ledger.hpp"
#include "actors/orders/order_records.hpp"
#include "actors/pool/state/pool_news.hpp"
#include "actors/pool/state/pool_tables.hpp"
#include "actors/pool/state/verdicts.hpp"

namespace cafnode::pool {

struct saved_pools;

/// The replicated state machine of the pools: who has which connection, the ledger of each, the ids of users, shares of
/// accounts, cover. The same batches make the same state on every node. What holds in it:
///
/// - only who has a connection under its latest epoch changes its ledger, and a new epoch puts all its orders in doubt;
/// - an id stands for one order of a pool, a key's id for one of all pools, and an order has one attempt at a time;
/// - while a block names a key, only its home gives that key's ids to orders, unless their client says they are new;
/// - the shares of an account never add up to more than the whole;
/// - a command that cannot be applied changes nothing, and is told of as `record_set_aside`.
///
/// Pure.
class pool_state {
public:
  static constexpr std::size_t claims_max = claim_ages::kept;
  static constexpr std::size_t alarms_max = 16; // that wait for the owner of a connection
  static constexpr std::size_t covers_max = 10'000;
  static constexpr std::size_t accounts_max = 64;   // beyond that only keys in use are kept
  static constexpr std::size_t fills_kept = 10'000; // by a checkpoint
  static constexpr std::uint32_t remembered_of_pool = 10'000;

  pool_state();
  /// From what `checkpoint` gave; none: it cannot be read.
  [[nodiscard]] static std::optional<pool_state> recall(std::string_view checkpoint);
  /// Likewise from what `read` fills in.
  [[nodiscard]] static std::optional<pool_state> recall(const std::function<bool(saved_pools&)>& read);
  [[nodiscard]] std::string checkpoint() const;

  /// The next entry of the queue.
  pool_news apply(const batch& what, const verdicts& rules = todays_verdicts());

  [[nodiscard]] const pool_tables& tables() const noexcept { return is_; }

  /// Of a connection that there is. It can outlive this, as can the next two.
  [[nodiscard]] std::shared_ptr<const orders::kept_ledger> ledger(const std::string& connection) const;
  /// For the fills and the positions of all.
  [[nodiscard]] std::shared_ptr<const orders::order_records> records() const;
  [[nodiscard]] std::shared_ptr<orders::account_positions> positions(const std::string& account) const;
  /// The changes of the orders of strategies.
  [[nodiscard]] std::shared_ptr<orders::order_stream> stream() const;

  /// What a position limit meets: that of a key in all pools of that account, or of the pool if `key` is empty.
  [[nodiscard]] orders::exposure exposure_of(std::string_view pool, std::string_view key,
                                             std::string_view instrument) const;

  /// The order that has this user's id; none: there is none, or it is forgotten.
  [[nodiscard]] std::optional<orders::intent> order(const std::string& pool, const std::string& id) const;
  /// What was filled of a part that is over and that its ledger has forgotten; none: it is no such part.
  [[nodiscard]] std::optional<base::numeric> forgotten_part(const std::string& pool, const std::string& id) const;
  /// That are not settled; of all pools, where that is empty.
  [[nodiscard]] std::size_t live_orders(std::string_view pool = {}) const;
  /// Short is negative.
  [[nodiscard]] base::numeric position_of(const std::string& pool, const std::string& instrument) const;
  /// That are open, and were placed by an earlier owner: no cancel-on-disconnect is left to end them.
  [[nodiscard]] std::size_t adopted_orders(const std::string& connection) const;

private:
  struct shelf {
    std::shared_ptr<orders::order_records> records;
    by_name<orders::kept_ledger> ledgers;
    by_name<std::size_t> live_orders; // by pool
  };

  // pool_state.cpp
  [[nodiscard]] bool admit(const batch& what);
  void widen_stream();
  void take(const command::enrol& what);
  void take(const command::node_report& what);
  void take(const command::connection_report& what);
  void take(const command::release& what);
  void take(const command::define& what);
  void take(const command::assign& what);
  void take(const command::grant& what);
  void take(const command::lapse& what);
  void take(const command::grade& what);

  void take(const command::checkpoint&) {}

  void take(const command::sign& what);

  void take(const command::offer& what);
  void take(const command::key_proof& what);

  void take(const command::rotate&) {}

  void take(const command::rotated&) {}

  /// `pool` is empty where it may be of any.
  void set_aside(const std::string& pool, const std::string& why);
  /// Its owner counts on a record that the log has not applied, so nothing more of this epoch may be.
  void end_epoch(const std::string& connection);
  void hand_over(const std::string& name, connection_row& row, std::string node, bool is_released);
  [[nodiscard]] connection_row* own(const std::string& connection, std::uint64_t epoch);
  void shelve(const std::string& connection, orders::ledger book);
  void tell(std::string_view kind, std::string subject, std::string cause, observe::field_list fields);

  // pool_state_orders.cpp
  void take(const command::record& what);
  void take(const command::bar& what);
  void take(const command::split& what);
  void take(const command::unwanted& what);
  void take(const command::cancel_matching& what);
  void take(const command::takeover_edit& what);
  void take(const command::cover_ended& what);
  void take(const command::rule& what);
  void take(const command::hedge& what);
  void take_request(connection_row& row, const command::record& from, orders::command::any& wanted);
  [[nodiscard]] bool is_id_refused(const connection_row& row, const std::string& connection,
                                   orders::command::any& what);
  [[nodiscard]] risk::verdict check_risk(connection_row& row, std::optional<risk::checked_request>& request,
                                         const orders::command::block_use* block);
  void end_if_unwanted(const connection_row& row, const std::string& connection, const orders::applied& done,
                       bool was_ahead);
  void inherit_block(const std::string& name, connection_row& row);
  void enforce(const risk::rule_result& changed);
  orders::applied change(const std::string& connection, const orders::command::any& what);
  void give_up_orders(bool is_restored);
  void take_rollback(connection_row& row, std::uint64_t given_up);
  void note_inherited(const std::string& name, connection_row& row) const;
  bool claim(const std::string& pool, const std::string& id, claim_row as);
  void count_fill(const connection_row& row, orders::told_fill fill, bool is_for_stop);
  void cover_loss(const std::string& name, const connection_row& row);
  void owe(cover_row cover);

  pool_tables is_;
  std::shared_ptr<shelf> shelf_;
  std::string sender_;                 // of the batch that is being applied
  pool_news news_;                     // likewise
  const verdicts* verdicts_ = nullptr; // likewise
};

} // namespace cafnode::pool

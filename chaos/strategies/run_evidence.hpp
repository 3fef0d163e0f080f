#pragma once

#include "chaos/strategies/strategy_checker.hpp"

namespace cafnode::chaos {

/// An order of a strategy or a user at the exchange, however often it was placed.
struct traced_order {
  std::string name;                            // the start of its labels
  const strategy_order* owner = nullptr;       // null: a user
  std::vector<const logged_order*> attempts{}; // oldest first

  /// It went ahead of the log and ended without a fill, and no list may have shown it to a new owner.
  bool may_be_unlisted = false;

  [[nodiscard]] bool is_in(const std::string& scope) const;
  [[nodiscard]] bool lives() const;
  [[nodiscard]] base::numeric filled() const;
};

/// New terms have reached the exchange: an order, an edit or a restore.
struct arrival {
  const traced_order* order = nullptr;
  const logged_step* step = nullptr;
  std::int64_t from_us = 0; // the rules that it had to pass held at some time between this and its step
  base::numeric amount;     // with the fills of earlier attempts
  bool is_restore = false;
  bool grows = true;
};

/// What all rules on strategies work from, and what they have found.
struct run_evidence {
  run_evidence(const exchange_story& exchange, const strategy_history& told, const strategy_bounds& allowed);
  run_evidence(const run_evidence&) = delete;
  run_evidence& operator=(const run_evidence&) = delete;

  /// The changes of those kinds to a scope that may each have been the latest at some time between the two. Null stands
  /// for none yet. A change that was asked for before an acknowledged one never undoes it, so it is left out.
  [[nodiscard]] std::vector<const rule_change*> in_force(const std::string& scope, std::set<change_kind> kinds,
                                                         std::int64_t from_us, std::int64_t to_us) const;

  /// The first of each rule, order and excuse is kept. `order` may be null.
  void blame(const std::string& rule, const traced_order* order, std::int64_t at_us, std::string why,
             std::optional<excuse> reason = {});

  /// When the nodes should know an order as unwanted.
  struct unwanted_since {
    std::int64_t at_us = 0;    // the log has it, if no fault is in the way
    std::int64_t grace_us = 0; // that faults may add to this
    std::uint32_t nodes = 0;   // know it without the log; as of cancel_window
  };

  /// Holds the end of an order to the bound that the pool states, and in a calm run to the time of one cancel.
  void check_cancel_time(const std::string& rule, const traced_order& order, unwanted_since unwanted, std::string why);

  const strategy_history& history;
  const strategy_bounds& bounds;
  std::map<std::string, const strategy_order*> dropped; // by name: orders that the engine refused as late, and may list
  std::vector<const logged_order*> hedge_orders;
  std::vector<logged_liquidation> liquidations; // in what is traded
  std::map<std::string, traced_order> orders;   // by name; no hedge orders
  std::vector<arrival> arrivals;                // by time
  strategy_findings found;
};

/// Whether this halt or revocation has to cancel the order.
[[nodiscard]] bool ends_order(const rule_change& change, const traced_order& order);
/// Blames `rule` if a halt forbade these terms from their `from_us` to their arrival.
void check_halt_obeyed(run_evidence& run, const arrival& one, const std::string& rule);

/// What may have counted on top of the scope's fills at some time between the two. A position that was set is its size
/// at a moment between the request and its answer, and the exchange's fills after that moment count on top.
[[nodiscard]] std::set<base::numeric> possible_corrections(const run_evidence& run, const std::string& scope,
                                                           std::int64_t from_us, std::int64_t to_us);

/// The least and the most that liquidations may have added to that. A scope's share depends on which fills the log had
/// by then, so only the sum of all rows is exact.
[[nodiscard]] std::pair<base::numeric, base::numeric>
possible_liquidated(const run_evidence& run, const std::string& scope, std::int64_t from_us, std::int64_t to_us);
/// Whether the two together allow this much on top of the scope's fills.
[[nodiscard]] bool is_possible_correction(const run_evidence& run, const std::string& scope, std::int64_t from_us,
                                          std::int64_t to_us, base::numeric correction);

void check_positions(run_evidence& run, const exchange_story& exchange);
void check_limits(run_evidence& run);
void check_halts(run_evidence& run);
void check_leases(run_evidence& run);
void check_cut_off_nodes(run_evidence& run);
void check_answers(run_evidence& run);
void check_early_news(run_evidence& run);
void check_streams(run_evidence& run);
void check_copies(run_evidence& run);
void check_status(run_evidence& run);

} // namespace cafnode::chaos

#pragma once

#include "actors/risk/limit_cache.hpp"
#include "actors/session/gate/edit_table.hpp"

namespace cafnode::session::gate {

/// Holds a gate's orders, edits and restores to the risk rules. For a node's own connection its word is final. In a
/// pool it spares the log most refusals, and gives it the evidence for its own check.
class risk_check {
public:
  /// How soon to look again at a request that waits.
  static constexpr std::chrono::milliseconds retry_after{10};
  /// A fill reaches every node of a cluster within this time.
  static constexpr std::chrono::milliseconds young_for{500};

  struct preview {
    risk::verdict refusal{};
    bool may_wait = false; // a mark price, the instrument list or the strategy's lease is on its way to this node
    risk::checked_request request{}; // with its evidence
    std::shared_ptr<const risk::rule_book>
        passed{}; // the rules whose checks it has passed, apart from position and rate
  };

  struct clearance {
    risk::verdict refusal{};
    std::optional<orders::command::risk_evidence> evidence{}; // for the ledger's command
    std::int64_t ahead_until_ms = 0; // the deadline of a request that need not wait for its record; 0: it has to
    std::optional<orders::command::block_use> block{}; // for the ledger's command
    risk::reserves draws{};
  };

  explicit risk_check(const gate_core& core) : core_{core} {}

  [[nodiscard]] risk::checked_request placing(const place_order& wanted) const;
  /// What is not given stays as it is.
  [[nodiscard]] risk::checked_request editing(const orders::intent& one, const waiting_edit& edit) const;
  [[nodiscard]] risk::checked_request restoring(const orders::intent& one) const;

  /// Whether the exchange holds such an order to reducing.
  [[nodiscard]] bool reduces(bool is_reduce_only, std::string_view instrument) const;

  /// Before any budget is taken. Counts nothing. It cuts a new exit to what its holder has. A request that `is_young`
  /// may wait for a fill that its user knows of already.
  [[nodiscard]] preview look(risk::checked_request request, bool is_young = false) const;
  /// For the edit of a lost order. Its terms become those of the restoration, which counts as no growth, so a larger
  /// amount is held to its holder before that.
  [[nodiscard]] risk::verdict check_growth(const orders::intent& lost, const waiting_edit& edit) const;
  /// Right before the request is written down. What `look` has checked in this turn is checked again only if the rules
  /// have changed.
  [[nodiscard]] clearance clear(preview& seen, bool may_go_ahead = false) const;
  /// Right after it.
  void written(clearance cleared) const;

  /// How long after a loss this order may be placed again.
  [[nodiscard]] std::chrono::milliseconds restore_within(const orders::intent& one) const;

private:
  [[nodiscard]] const std::string& pool() const;
  [[nodiscard]] clearance clear_in_pool(preview& seen, bool may_go_ahead) const;
  /// None: the request goes on, perhaps cut.
  [[nodiscard]] std::optional<preview> hold_to_holder(const risk::rule_book& rules, risk::checked_request& request,
                                                      bool is_young) const;
  /// True: a mark price is missing, and is worth waiting for.
  bool add_evidence(const risk::rule_book& rules, risk::checked_request& request) const;

  const gate_core& core_;
  mutable risk::limit_cache limits_;
};

[[nodiscard]] order_outcome refusal_for(const risk::risk_refusal& why);

/// See risk::check_fence. None: the request passes.
[[nodiscard]] std::optional<order_outcome> check_fence(const gate_core& core, std::uint64_t holder);

} // namespace cafnode::session::gate

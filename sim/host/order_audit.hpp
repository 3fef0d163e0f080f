#pragma once

#include "sim/engine/listener.hpp"
#include "sim/host/audit_sink.hpp"

#include <functional>
#include <string>
#include <utility>

namespace cafnode::sim {

/// A refusal in the audit log: the venue's own code, and a reason.
struct refusal_words {
  int code = 0;
  std::string reason;
};

/// Writes what the engine does to the audit log: the order_ and stop_ lines, leg_traded, liquidated and funding_paid.
class order_audit final : public order_recorder {
public:
  using wording = std::function<refusal_words(const refusal&)>;

  order_audit(audit_sink& audit, wording words) : audit_{audit}, words_{std::move(words)} {}

  void on_change(order_event event, const order& changed, const instrument& on,
                 std::optional<std::uint64_t> by) override;
  void on_fill(const user_trade& made, const order& of, const instrument& on) override;
  void on_leg(const user_trade& made, const instrument& on) override;

  /// A dialect calls this itself for what its gateway refuses after `engine::check`.
  void on_refusal(const order_request& asked, const refusal& why) override;

  /// A dialect calls this itself after `matching::liquidate`.
  void on_liquidation(const user_trade& made, const instrument& on);

  /// The same after `ledger::pay_funding`.
  void on_funding(const std::string& account, numeric size, numeric received, const instrument& on);

private:
  audit_sink& audit_;
  wording words_;
};

} // namespace cafnode::sim

#pragma once

#include "actors/pool/answer_watch.hpp"
#include "actors/pool/block_holder.hpp"
#include "actors/pool/plan/peak_ewma.hpp"
#include "actors/pool/tenure_journal.hpp"
#include "actors/pool/trip_meter.hpp"
#include "actors/session/relayed_cancel.hpp"
#include "actors/session/tenure.hpp"

#include <set>

namespace cafnode::pool {

/// One connection of a pool under one epoch, on the node that has it: between its session and the log.
class berth {
public:
  /// Goes on from the ledger as the log has it now. `wake` is called from any thread when its gate has records.
  berth(keeper_context& context, std::string name, const pool_offer& offer,
        std::shared_ptr<session::rate_budget> budget, std::function<void()> wake);

  /// No order leaves any more.
  ~berth() { lease_->hold({}); }

  [[nodiscard]] std::uint64_t epoch() const noexcept { return said_.epoch; }

  [[nodiscard]] const pool_spec& pool() const noexcept { return pool_; }

  [[nodiscard]] const conf::exchange_config& exchange() const noexcept { return *offer_.each.exchange; }

  /// What its session runs with.
  [[nodiscard]] const pool_offer& offer() const noexcept { return offer_; }

  [[nodiscard]] const std::shared_ptr<session::tenure>& tenure() const noexcept { return tenure_; }

  [[nodiscard]] tenure_journal& journal() noexcept { return *journal_; }

  /// The log knows no later epoch.
  [[nodiscard]] bool is_current() const { return at_.tables().connections.at(said_.connection).epoch == epoch(); }

  /// See answer_watch. The log may not know yet.
  [[nodiscard]] bool is_silent() const noexcept { return said_.is_silent; }

  /// Of a direct pool.
  [[nodiscard]] bool is_home() const;

  [[nodiscard]] block_holder& block() noexcept { return block_; }

  [[nodiscard]] const block_holder& block() const noexcept { return block_; }

  /// Takes over the rules that the log has now, or notes that they take a new epoch.
  void follow_rules();
  /// Whether it has to log out and in again to be as the log and `offer` want it.
  [[nodiscard]] bool is_stale(const pool_offer& offer) const;

  /// The session has been given these settings, of the same revision.
  void use(const session::wanted_connection& settings) { offer_.each = settings; }

  /// Its records go to the log, and what that has done to its session.
  void exchange_records();
  void kept(const kept_record& what, std::uint64_t entry);

  /// Whether the log has records of it that no second region has confirmed.
  [[nodiscard]] bool awaits_witness() const noexcept { return !kept_.empty(); }

  /// The log has cancelled these orders: the session has to send the cancels.
  void cancel(const std::vector<std::uint64_t>& intents) const;
  /// Another node has taken over, and will cancel the orders that this home sent and the log lacks. It has to find them
  /// in the exchange's lists first, so this session tries once before it closes.
  void cancel_unlogged();
  /// A user cancels this order. A later gate of this session then needs no commit to send that cancel.
  void note_cancel(const std::string& name);
  /// Tells the log what has changed; `is_due`: its figures, too.
  void report(bool is_due);
  /// `round_trip` is from the order's leaving to the exchange's answer; zero: nothing was sent.
  void answered(base::duration round_trip);
  /// A request has left so long ago and has no answer: a session that gives none must not look fast.
  void unanswered(base::duration since);

  /// A request has waited so long to leave. That is no latency, but other connections are preferred meanwhile.
  void queued(base::duration since) noexcept { queued_ = std::max(queued_, since); }

  /// The longest such wait since the last call, or that of a new order for credits if that is longer.
  [[nodiscard]] std::uint32_t take_wait_us();

  std::shared_ptr<session::connection_record> record; // of its session; set before anything else is called
  bool is_stopping = false;
  bool needs_renewal = false;

private:
  void measure();
  void watch_answers();
  void repeat_cancels_to_new_gate();
  [[nodiscard]] std::uint64_t witnessed() const;

  keeper_context& at_;
  pool_offer offer_;
  pool_spec pool_; // as the log has it, but for what takes a new epoch
  std::shared_ptr<base::lease_cell> lease_;
  std::shared_ptr<tenure_journal> journal_;
  std::shared_ptr<session::tenure> tenure_ = std::make_shared<session::tenure>();
  block_holder block_;
  std::uint64_t pushed_ = 0;
  std::map<std::uint64_t, std::uint64_t> kept_; // the last record of each entry that its session has not heard of
  command::connection_report said_;
  peak_ewma latency_;
  base::duration queued_{};
  trip_meter trips_;
  answer_watch answers_;
  std::vector<std::shared_ptr<session::relayed_cancel>> last_cancels_; // the gate drops what nobody holds
  std::set<std::uint64_t> cancelled_here_;                             // by users; twice the live orders at most
  caf::actor_id informed_gate_ = 0;                                    // it knows which orders the log has cancelled
};

} // namespace cafnode::pool

#pragma once

#include "actors/pool/berth.hpp"
#include "actors/pool/cancel_quota.hpp"
#include "actors/pool/probe_set.hpp"
#include "actors/pool/renewal_queue.hpp"
#include "actors/pool/spare_set.hpp"

namespace cafnode::pool {

/// The sessions that a node has for pools: it starts what the log gives it, stops what that takes away, and keeps the
/// rest as the node's offers want them.
class tenancy {
public:
  /// `changed` is called by the keeper when a session has another phase.
  tenancy(keeper_context& context, std::function<void()> changed);
  ~tenancy();

  /// Does what the log says now, and gives it what the sessions have for it.
  void follow();
  /// The same for the sessions that have new records, or whose records the log has taken. That is all that is needed
  /// while only orders change.
  void follow_orders();
  /// The log has taken this record of this node's in the latest entry.
  void kept(const kept_record& what);
  /// Another node has written an entry, and so confirmed earlier ones.
  void witnessed();
  void report(bool is_due);

  void tend_spares() { spares_.tick(); }

  [[nodiscard]] const spare_set& spares() const noexcept { return spares_; }

  /// The node has other offers.
  void follow_offers();

  /// The next `follow` compares each session with its offer and with its pool in the log.
  void review_soon() noexcept { needs_review_ = true; }

  /// Has all connections of the pool on this node log in again. Gives their number.
  std::uint32_t renew(std::string_view pool);

  /// Which connection is not as it should be, by the last review; empty: all are.
  [[nodiscard]] const std::string& unwell() const noexcept { return unwell_; }

  [[nodiscard]] const std::string& renewal_failure() const noexcept { return renewals_.failure(); }

  /// The node is about to end. Sessions that nobody takes over then end as any other does.
  void leave() { leaves_since_ = at_.now(); }

  [[nodiscard]] bool is_leaving() const noexcept { return leaves_since_.has_value(); }

  /// Whether it has a connection that another node could take.
  [[nodiscard]] bool can_hand_over() const;

  /// Null: this node does not have it under that epoch.
  [[nodiscard]] berth* find(std::string_view connection, std::uint64_t epoch);

  [[nodiscard]] const by_name<berth>& all() const noexcept { return berths_; }

  [[nodiscard]] std::vector<reach> reaches() { return probes_.reaches(); }

  /// Of connections and probes; valid until the next call that changes this.
  [[nodiscard]] session_records records() const;

  /// Of the connections at which an order would have to wait.
  [[nodiscard]] std::vector<queue_wait> waits();

  [[nodiscard]] std::vector<rate_demand> demands() const;

  /// Null: not known here, or not yet.
  [[nodiscard]] std::shared_ptr<const orders::instrument_table> instruments(const std::string& exchange) const {
    return sessions_.instruments(exchange);
  }

private:
  /// The names of sessions that have something for the log, or from it.
  class news_list {
  public:
    void add(const std::string& name) { names_.insert(name); }

    [[nodiscard]] std::set<std::string> take() { return std::exchange(names_, {}); }

  private:
    std::set<std::string> names_;
  };

  void exchange_records(const std::string& name, berth& one);
  void hold_shares();
  void follow_limits();
  void review();
  [[nodiscard]] const pool_offer* offer_to_take_up(const pool_spec& pool) const;
  [[nodiscard]] const pool_offer* offer_for(const pool_spec& pool) const;
  void take_up(const std::string& name, const pool_offer& offer);
  void give_up(const std::string& name, berth& one);

  keeper_context& at_;
  session_host sessions_;
  probe_set probes_{at_, sessions_};
  spare_set spares_{at_, sessions_};
  cancel_quota cancel_quota_{at_};
  renewal_queue renewals_{at_.inputs.node};
  by_name<std::uint64_t> limits_from_; // by account: the version of the pool whose limits its budget has
  by_name<pool_offer> last_offers_;    // also of removed pools, while they have orders
  by_name<berth> berths_;
  std::shared_ptr<news_list> with_news_ = std::make_shared<news_list>();
  std::set<std::string> awaiting_witness_;
  by_name<std::uint64_t> last_epochs_; // under which each was taken up
  std::uint64_t rotations_ = 0;
  bool needs_review_ = false;
  std::string unwell_;
  std::optional<base::time_point> leaves_since_;
};

} // namespace cafnode::pool

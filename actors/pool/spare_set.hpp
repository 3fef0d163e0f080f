#pragma once

#include "actors/pool/session_host.hpp"

namespace cafnode::pool {

/// The spares of this node: sessions that have logged in and subscribed, and carry no orders. A node without a
/// connection of an account keeps one, to hear the account's stream and to cancel and close there. With `pool.spares`,
/// a connection that comes to this node takes the socket of one instead of dialing. After a connection has failed
/// here, a new spare shows when the node can log in again.
///
/// A spare must not delay a real connection. So it never reconnects, and is set up only while its account is at rest or
/// the node has no master.
class spare_set {
public:
  spare_set(keeper_context& context, session_host& sessions) : at_{context}, sessions_{sessions} {}

  /// Stops the spares that are used up or unwanted, and starts one if more are wanted.
  void tick();

  /// Reserves a live spare that has logged in as this offer does, and gives its name; empty: there is none.
  [[nodiscard]] std::string reserve(const pool_offer& offer);

  /// Of the live spares that log in to the account of this pool.
  [[nodiscard]] std::vector<caf::actor> gates_for(const pool_spec& pool) const;

  [[nodiscard]] std::vector<spare_logins> logins() const;

  /// Stops those of the pool, whose key has changed.
  void renew(std::string_view pool);

private:
  struct spare {
    pool_offer offer;
    std::shared_ptr<session::connection_record> record;
    base::time_point since; // it was started, or reserved
    bool was_live = false;
    bool is_reserved = false;
    bool is_stopping = false;
  };

  struct demand {
    std::uint32_t wanted = 0;
    base::time_point wanted_since{};
    base::time_point start_from{};
    std::uint32_t logins = 0;
  };

  void follow(const pool_offer& offer, demand& pool);
  /// The pool as the log has it, with this node's bound on sessions. None: the log lacks it.
  [[nodiscard]] std::optional<pool_spec> logged_spec(const pool_offer& offer) const;
  [[nodiscard]] bool is_only_session(const pool_offer& offer) const;
  /// Whether a setback of this node waits for the next login.
  [[nodiscard]] bool is_on_trial(const pool_offer& offer) const;
  [[nodiscard]] bool may_be_taken(const pool_offer& offer) const;
  [[nodiscard]] bool may_start(const pool_offer& offer) const;
  [[nodiscard]] std::uint32_t count_wanted(const pool_offer& offer) const;
  [[nodiscard]] bool is_usable(spare& one);
  void start(const pool_offer& offer);
  void stop(const std::string& name, spare& one);

  keeper_context& at_;
  session_host& sessions_;
  by_name<spare> spares_;
  by_name<demand> demands_; // by pool
  base::time_point plan_due_{};
};

} // namespace cafnode::pool

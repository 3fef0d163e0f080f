#pragma once

#include "actors/pool/plan/cancel_bound.hpp"
#include "actors/pool/tenancy.hpp"
#include "actors/session/cancel_tries.hpp"

namespace cafnode::pool {

/// Sees to it that an unwanted order of a pool is cancelled also if its owner cannot do that: any logged-in session of
/// the account on this node sends the cancel. An order is unwanted if this node's copy of the log says so, or if it was
/// withdrawn here, which needs no master. Nothing is dialed, and no ledger learns from a relayed cancel: the owner
/// alone finds out how an order has ended. It has one entry for an unsettled order at most, so the log bounds it.
class cancel_relay {
public:
  /// An owner that seems well, and ends none of its oldest unwanted orders for so long, is helped.
  static constexpr std::chrono::milliseconds owner_patience = cancel_owner_patience;
  /// For the log or the owner to take over an order that was withdrawn here.
  static constexpr std::chrono::milliseconds log_patience{500};
  /// Then a cancel without an answer goes to the next session.
  static constexpr std::chrono::milliseconds answer_patience = cancel_answer_patience;

  /// Of a connection's unwanted orders that the log shows as open, a tick asks the sessions about so many of the
  /// oldest.
  static constexpr std::size_t followed_max = 256;

  using order_key = std::pair<std::string, std::uint64_t>; // connection and intent

  /// The note of an order that is to be cancelled, perhaps empty; none: the order stays.
  using reason_of = std::function<std::optional<std::string>(const std::string& pool, const orders::intent&)>;
  /// Takes a cancel to whoever owns the connection, now or later.
  using owner_route = std::function<void(const std::string& connection, const std::string& label)>;

  cancel_relay(keeper_context& context, tenancy& sessions, owner_route tell_owner)
      : at_{context}, sessions_{sessions}, tell_owner_{std::move(tell_owner)} {}

  /// This order of the log is unwanted from now on. False: it was so already, or it is settled.
  bool withdraw(const std::string& connection, std::uint64_t intent, std::string note = {});
  /// Likewise for wanted orders of these connections, or of all. Gives the number of those that are new. With a `key`,
  /// `why` must spare the orders of other keys, since most are not shown to it.
  std::size_t withdraw_where(const reason_of& why, const std::vector<std::string>& connections = {},
                             std::string_view key = {});

  /// Writes at once what was withdrawn here and is still wanted in the log.
  void log_withdrawn();

  /// Whether this unsettled order was withdrawn here; the log may not know.
  [[nodiscard]] bool is_withdrawn(std::string_view connection, std::uint64_t intent) const;
  /// Whether the exchange has told this node that this unsettled order is not open; the log may not know.
  [[nodiscard]] bool is_gone(std::string_view connection, std::uint64_t intent) const;

  /// False: its cancels are relayed at once.
  [[nodiscard]] bool is_owner_able(const std::string& connection) const;

  /// A session that has just come to this node learns what was withdrawn, before it can restore an order.
  void settle();
  /// Hands the cancels that are due to the sessions.
  void tick();

  /// The orders that have entered or left `pool_picture::unwanted` since the last call.
  [[nodiscard]] std::vector<order_key> take_changes() { return std::exchange(changes_, {}); }

private:
  struct unwanted_order {
    base::time_point since{};
    std::optional<std::string> note{}; // none: it was not withdrawn here
    bool is_owner_told = false;
    bool is_over = false;             // its latest attempt
    bool is_shown = false;            // in the picture
    std::uint64_t logged_at_tick = 0; // the last at which the log had it as unwanted
    session::cancel_tries tries{};
  };

  struct watched_connection {
    std::map<std::uint64_t, unwanted_order> orders;
    base::time_point progress_at{};
    std::uint64_t informed_epoch = 0; // of the session on this node that knows what was withdrawn
  };

  [[nodiscard]] const unwanted_order* find(std::string_view connection, std::uint64_t intent) const;
  [[nodiscard]] const berth* own_session(const std::string& connection) const;
  [[nodiscard]] std::vector<caf::actor> gates_for(const std::string& connection) const;
  [[nodiscard]] bool is_over(const std::string& connection, const orders::intent& logged) const;
  [[nodiscard]] std::shared_ptr<const orders::attempt> latest_of(const std::string& connection,
                                                                 const orders::intent& logged) const;
  void cancel_at(const berth& here, const std::string& label, const std::string& note) const;
  std::size_t withdraw_unlogged(const std::string& connection, const reason_of& why);
  void adopt(const std::string& connection, const orders::ledger& book);
  void follow(const std::string& connection, watched_connection& watched);
  void relay(const std::string& connection, watched_connection& watched);
  void show(const std::string& connection, std::uint64_t intent, unwanted_order& order, bool is_waiting);

  keeper_context& at_;
  tenancy& sessions_;
  owner_route tell_owner_;
  by_name<watched_connection> watched_;
  std::vector<order_key> changes_;
  std::uint64_t ticks_ = 0;
  by_name<std::string> unlogged_; // by label, the connection: withdrawn orders that only a session here knows
};

} // namespace cafnode::pool

#pragma once

#include "actors/pool/offer_board.hpp"
#include "actors/pool/tenancy.hpp"

#include <set>

namespace cafnode::pool {

/// Takes over the offers that the node's configuration wants, tells the log of them, and shows how far that has come.
class offer_follower {
public:
  offer_follower(keeper_context& context, tenancy& sessions);

  /// The first command of this run, with the offers of now.
  [[nodiscard]] command::enrol enrol();
  /// From now on the pool logs in with this offer's client id. False: its login has been configured otherwise.
  bool use_client_id(const pool_offer& offer);

  /// Whether the log could be told of other offers, as of the last tick.
  [[nodiscard]] bool can_change() const noexcept { return progress_.hindrance.empty(); }

  /// Before the sessions follow the log.
  void take_wanted();
  /// After that.
  void show_progress();
  void tick();

private:
  void take(std::vector<pool_offer> offers);
  [[nodiscard]] std::vector<pool_spec> specs() const;
  [[nodiscard]] std::string hindrance() const;
  [[nodiscard]] std::string unwell() const;

  keeper_context& at_;
  tenancy& sessions_;
  offer_board& board_;
  offer_progress progress_;
  bool is_enrolled_ = false;
  bool is_shown_ = false;
  std::uint64_t announced_ = 0;           // the place of its last offer in the outbox
  std::set<std::string> old_connections_; // those that had a node when the latest change began
};

} // namespace cafnode::pool

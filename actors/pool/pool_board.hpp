#pragma once

#include "actors/orders/trading_thread.hpp"
#include "actors/pool/plan/cancel_times.hpp"
#include "actors/pool/plan/lookout.hpp"
#include "actors/pool/plan/venue_terms.hpp"
#include "actors/pool/state/pool_state.hpp"

namespace cafnode::orders {
class instrument_book;
} // namespace cafnode::orders

namespace cafnode::session {
class witness_book;
} // namespace cafnode::session

namespace cafnode::pool {

class offer_board;

/// The pools as one node knows them.
struct pool_picture {
  pool_state state{};
  lookout seen{};
  std::vector<std::string> offered{}; // by this node
  bool has_caught_up = false;         // the log has taken a batch of this run: all before that is known
  base::time_point lease_until{};     // by the steady clock: after that the picture may be old
  /// Of each pool the latest event that needs a person, until one acknowledges it.
  mutable by_name<observe::event> calls_for_help{};
  by_name<std::chrono::milliseconds> restore_within{};                   // of the pools that this node offers
  by_name<std::shared_ptr<const orders::instrument_book>> instruments{}; // by exchange
  by_name<std::shared_ptr<session::rate_budget>> budgets{};              // this node's quotas, by account
  by_name<venue_terms> venues{};                                         // of the pools that this node offers
  by_name<cancel_times> cancels_timed{};                                 // by pool
  by_name<std::shared_ptr<session::witness_book>> witnesses{};           // by account
  /// By connection and intent: since when this node knows the order as unwanted, until it knows that it is gone.
  std::map<std::pair<std::string, std::uint64_t>, base::time_point> unwanted{};
  std::shared_ptr<orders::order_records> notes{}; // of the node's own journal; null: no call outlives the keeper

  [[nodiscard]] const pool_tables& tables() const noexcept { return state.tables(); }

  /// Takes over the calls that earlier keepers have stored in that journal, and stores later calls there.
  void keep_calls_in(std::shared_ptr<orders::order_records> journal);
  /// For an event of the entry that was applied last.
  void call_for_help(const observe::event& call);
  /// Whether an earlier keeper has raised the calls of the entry that was applied last.
  [[nodiscard]] bool has_called_for_help() const;

  [[nodiscard]] venue_terms terms_of(std::string_view pool) const {
    const auto found = venues.find(pool);
    return found != venues.end() ? found->second : venue_terms{};
  }

  /// Whether that is a pool or one of its connections, or will be once the log is read.
  [[nodiscard]] bool knows(std::string_view name) const {
    const auto* known = tables().spec_named(name);
    return (known != nullptr && (known->count != 0 || state.live_orders(known->name) != 0)) ||
           std::ranges::any_of(offered, [&](const std::string& pool) {
             return name == pool || (!has_caught_up && name.starts_with(pool + "-"));
           });
  }
};

/// Where the keeper of the pools has its picture, on the trading thread.
class pool_board {
public:
  pool_board();

  /// Gives what `how` makes of it, on that thread. Any thread may ask.
  template<class How>
  auto read(How how) const {
    return orders::on_trading_thread([&] { return how(*shown_); });
  }

  /// A person has seen the calls for help. Gives them.
  [[nodiscard]] by_name<observe::event> take_calls_for_help() const;

  /// What this node's configuration wants of pools, and how far that has come.
  [[nodiscard]] offer_board& offers() const noexcept { return *offers_; }

  void show(std::shared_ptr<const pool_picture> picture) { shown_.swap(picture); }

private:
  std::shared_ptr<const pool_picture> shown_;
  std::shared_ptr<offer_board> offers_;
};

} // namespace cafnode::pool

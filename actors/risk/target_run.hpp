#pragma once

#include "actors/risk/closing_rules.hpp"
#include "actors/risk/leg_balance.hpp"

namespace cafnode::risk {

struct target_step {
  std::vector<std::pair<std::string, std::string>> cancels{}; // pools, and the names of orders there; these go first
  std::set<std::string> in_the_way{};                         // those of the names that are other traders'
  std::vector<closing_order> orders{};
  std::set<std::string> readings{}; // the accounts whose positions the exchange is to be asked for now
  std::vector<position_left> left{};
  bool is_over = false;                // no order of the guard could change anything any more
  bool is_overdue = false;             // a person should know
  std::optional<base::numeric> kept{}; // of a stop's position, if the rules have another amount
};

/// The `note` of another trader's order that the guard has cancelled.
inline constexpr std::string_view in_the_way_note =
    "in_the_way: it would have traded with an order that closes a position of this account";

/// What the target's node lacks, and another may have.
inline constexpr std::string_view no_instrument_text =
    "the node has not read it in the exchange's instrument list, so nothing was sent";
inline constexpr std::string_view no_mark_text =
    "there is no fresh mark price to measure the slippage from, so nothing was sent";

/// Compares one target with the positions and orders as they are, and gives the requests that are missing. It keeps
/// only pauses and the prices that slippage is measured from, so any node can go on where another has died. Pure.
class target_run {
public:
  /// It is overdue when nothing has traded for so long: while a person waits and the market is the cause, and
  /// otherwise.
  static constexpr std::chrono::seconds attended_patience{5};
  static constexpr std::chrono::seconds patience{60};
  static constexpr std::chrono::seconds stop_patience{10};
  static constexpr std::chrono::milliseconds pause_min{100}; // after a try that has closed nothing; it doubles
  static constexpr std::chrono::milliseconds pause_max{1'000};
  static constexpr std::chrono::seconds reading_pause_max{5};
  static constexpr std::chrono::seconds follow_every{1}; // an automatic target takes a new mark price at most so often
  static constexpr std::size_t left_max = 100;           // that are named

  target_run(std::string scope, base::time_point now) : scope_{std::move(scope)}, progressed_{now}, changed_{now} {}

  /// `busy` are the places for which this node has a closing order without an answer.
  [[nodiscard]] target_step next(const flatten_rule& rule, const holdings& held, const mark_source& marks,
                                 const std::set<position_place>& busy, base::time_point now);

  /// `failure` is empty if the exchange has taken the order. `is_outage`: the pool could not ask the exchange.
  void answered(const position_place& place, std::string failure, bool is_outage, base::time_point now);
  /// Before that: the price was outside the exchange's band. The next order goes half as far from the mark price.
  void narrow(const position_place& place);

private:
  /// The mark price that the slippage is measured from.
  struct anchor {
    base::numeric first{}; // the slippage must not add up over several orders
    base::numeric price{};
    base::time_point taken_at{};

    void follow(base::numeric mark, venues::side side, base::time_point now);
  };

  struct position {
    base::numeric size{};
    std::optional<anchor> mark{};
    std::int64_t narrowed = 1; // divides the slippage
    base::time_point due{};
    base::time_point cancels_due{};
    base::duration pause = pause_min;
    std::string failure{};
    bool is_outage = false;
    bool has_failed = false;    // the latest order has closed nothing, so far
    base::numeric last_order{}; // its amount
  };

  enum class obstacle : std::uint8_t { none, lasting, market, own_orders };
  struct turn;
  struct leg;

  [[nodiscard]] bool knows_all_of(const pool_holdings& pool) const {
    return pool.is_complete_for(key_in(scope_)) && pool.entry_read >= halt_entry_;
  }

  /// Null: there is no recent one, or a position has changed since.
  [[nodiscard]] const account_reading* reading_of(const turn& now, const std::string& account) const;
  [[nodiscard]] base::numeric rest_of_stop(turn& now, const pool_holdings& pool, base::numeric before,
                                           base::numeric size);
  [[nodiscard]] base::numeric open_size(turn& now, const pool_holdings& pool, const std::string& instrument);

  void note_progress(base::time_point now);
  void look_at_pool(turn& now, const pool_holdings& pool);
  void look_at(turn& now, const pool_holdings& pool, const std::string& instrument);
  void plan_order(turn& now, leg& planned) const;
  void send_orders(turn& now);
  void cancel_obstacles(turn& now, const leg& planned) const;
  void end_orders(turn& now, const pool_holdings& pool, const std::string& instrument, position& known) const;
  void compare_with_exchange(turn& now, const pool_holdings& pool) const;
  void pace_readings(turn& now);

  std::string scope_;
  base::time_point progressed_;
  base::time_point changed_; // when a position last did
  base::duration
      waited_{}; // since the progress, for its own orders or connections; the market is not to blame for that
  std::optional<base::time_point> waits_since_;
  std::uint64_t halt_entry_ = UINT64_MAX; // the log had the target by this entry
  std::map<position_place, position> positions_;
  leg_balance balance_;
  std::optional<base::numeric> kept_; // see stop_rest
  base::numeric guarded_{};           // by the holder's other exits
  base::time_point readings_due_{};
  base::duration reading_pause_ = pause_min;
};

} // namespace cafnode::risk

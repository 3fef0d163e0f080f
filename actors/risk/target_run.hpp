#pragma once

#include "actors/risk/closing_rules.hpp"
#include "actors/risk/leg_balance.hpp"

namespace cafnode::risk {

struct target_step {
  std::vector<std::pair<std::string, std::string>> cancels{}; // pools, and the names of orders there; these go first
  std::map<std::string, std::string_view> notes{};            // of some of those names: why they are cancelled
  std::vector<closing_order> orders{};
  std::set<std::string> readings{}; // the accounts whose positions the exchange is to be asked for now
  std::vector<position_left> left{};
  bool is_over = false;                             // no order of the guard could change anything any more
  bool is_overdue = false;                          // a person should know
  std::vector<command::position_moved> takeovers{}; // see outside_takeover.hpp
  std::vector<position_left> unpriced{};            // see flatten_rule
};

/// The tries of an account that cannot trade share one small budget, so that they leave its rate to others.
struct try_budget {
  static constexpr std::chrono::seconds try_every{2};
  static constexpr std::chrono::milliseconds retry_every{500}; // for those that were refused, but may meet a price
  static constexpr int free_tries = 5; // of an order that may meet a price, before it counts among those

  quote_source best{};                                            // may be empty
  std::map<std::pair<std::string, bool>, base::time_point> due{}; // the next free turn, by account and urgency
  std::map<std::string, base::time_point> traded{}; // by account: when a position that was being closed last changed
};

/// The `note` of another trader's order that the guard has cancelled.
inline constexpr std::string_view in_the_way_note =
    "in_the_way: it would have traded with an order that closes a position of this account";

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
  static constexpr std::chrono::milliseconds data_awaited_for{1'500}; // a subscription or a reading comes sooner
  static constexpr std::size_t left_max = 100;                        // that are named

  /// Without a master it closes nothing if the others have traded after `alone_after_ms`.
  target_run(std::string scope, base::time_point now, std::int64_t alone_after_ms = 0)
      : scope_{std::move(scope)}, began_{now}, progressed_{now}, changed_{now}, alone_after_ms_{alone_after_ms} {}

  /// `busy` are the places for which this node has a closing order without an answer.
  [[nodiscard]] target_step next(const flatten_rule& rule, const holdings& held, const mark_source& marks,
                                 const std::set<position_place>& busy, base::time_point now, try_budget& budget);

  /// `failure` is empty if the exchange has taken the order. `is_outage`: the pool could not ask the exchange.
  /// `is_for_size`: it was refused for its amount, which a quicker retry does not mend.
  void answered(const position_place& place, std::string failure, bool is_outage, base::time_point now,
                bool is_for_size = false);

  /// Without a master, the next order waits for a reading of the account from after that time.
  void await_reading(base::time_point from) { changed_ = readings_due_ = std::max(changed_, from); }

  [[nodiscard]] bool has_taken_alone() const noexcept { return !taken_alone_.empty(); }

  /// Before `answered`: the price was outside the exchange's band. The next order goes half as far from the mark price.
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
    bool is_refused_for_size = false;
    bool has_failed = false;                            // the latest order has closed nothing, so far
    base::numeric last_order{};                         // its amount
    std::pair<base::numeric, base::numeric> tried_at{}; // its limit, and the best price then
    int tries = 0;
    base::time_point sent_at{};
    std::optional<base::time_point> turn_due{}; // in the budget
  };

  enum class obstacle : std::uint8_t { none, lasting, market, own_orders };
  struct turn;
  struct leg;

  [[nodiscard]] bool knows_all_of(const pool_holdings& pool) const {
    return pool.is_complete_for(key_in(scope_)) && pool.entry_read >= halt_entry_;
  }

  /// Null: there is no recent one, or a position has changed since.
  [[nodiscard]] const account_reading* reading_of(const turn& now, const std::string& account) const;
  [[nodiscard]] std::optional<holdings> as_seen_alone(const flatten_rule& rule, const holdings& given);
  /// False: a position that is about to be taken over may offset another, so no order is sent yet.
  [[nodiscard]] bool take_over_outside(turn& now, const pool_holdings& pool) const;
  [[nodiscard]] static bool takes_turn(turn& now, const leg& planned);
  [[nodiscard]] base::numeric open_size(turn& now, const pool_holdings& pool, const std::string& instrument);

  void note_progress(base::time_point now);
  void look_at_pool(turn& now, const pool_holdings& pool);
  void look_at(turn& now, const pool_holdings& pool, const std::string& instrument);
  void plan_order(turn& now, leg& planned) const;
  void send_orders(turn& now);
  void cancel_obstacles(turn& now, const leg& planned) const;
  static void end_partner(turn& now, const pool_holdings& pool, position& known);
  void end_orders(turn& now, const pool_holdings& pool, const std::string& instrument, position& known) const;
  void compare_with_exchange(turn& now, const pool_holdings& pool) const;
  void pace_readings(turn& now);

  std::string scope_;
  base::time_point began_;
  base::time_point progressed_;
  base::time_point changed_; // when a position last did
  std::int64_t alone_after_ms_;
  base::duration
      waited_{}; // since the progress, for its own orders or connections; the market is not to blame for that
  std::optional<base::time_point> waits_since_;
  std::uint64_t halt_entry_ = UINT64_MAX; // the log had the target by this entry
  std::map<position_place, position> positions_;
  leg_balance balance_;
  std::map<std::string, account_reading> taken_alone_; // by account: what its first reading had beyond the pools
  base::time_point readings_due_{};
  base::duration reading_pause_ = pause_min;
};

} // namespace cafnode::risk

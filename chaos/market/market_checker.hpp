#pragma once

#include "chaos/driver/simulation.hpp"
#include "gateway/market/topic.hpp"

#include <deque>
#include <optional>

namespace cafnode::chaos {

/// What a run of market data allows.
struct market_terms {
  std::chrono::seconds mark_holds{5};
  bool has_faults = false;
  bool is_deep = false; // the book has more levels than its snapshot, and is fetched anew now and then
};

/// The rules for one instrument's book, ticker and trades. The truth is the ticker of an exchange that has the same
/// market and no faults. Pure.
class market_checker {
public:
  /// What is served as live has been true within this time.
  static constexpr std::chrono::seconds wrong_max{5};
  /// An update is not passed on when it is older.
  static constexpr std::chrono::milliseconds late_max{3'500};

  explicit market_checker(market_terms terms) : terms_{terms} {}

  void note_truth(const gateway::market_update& ticker);
  void note_served(const gateway::topic& of);
  /// Often, from when all has come up.
  void look(const gateway::topic& book, const gateway::topic& ticker, const gateway::topic& trades, base::moment now);
  /// Only the first time that a rule is broken counts.
  void fail(const std::string& rule, const std::string& why);

  [[nodiscard]] const std::vector<driver::broken_rule>& violations() const noexcept { return violations_; }

private:
  struct timed_prices {
    gateway::best_prices best;
    base::time_point since{};
  };

  /// None: not lately.
  [[nodiscard]] std::optional<base::time_point> last_true(const gateway::best_prices& best, base::time_point now) const;
  /// `served` is none while the topic is stale.
  [[nodiscard]] bool stays_wrong(base::time_point& right_at, const std::optional<gateway::best_prices>& served,
                                 base::time_point now) const;
  void look_at_mark(const gateway::topic& ticker, base::moment now);

  market_terms terms_;
  std::deque<timed_prices> truth_;       // the oldest first
  std::deque<timed_prices> unconfirmed_; // what the book showed; the truth may come a moment later
  base::time_point book_right_at_{};     // when it was last true or stale
  base::time_point ticker_right_at_{};
  std::optional<base::time_point> true_trade_at_; // the first that came after those that were served
  gateway::shared_update served_ticker_;
  gateway::numeric true_last_;
  unsigned unserved_trades_ = 0;
  std::vector<driver::broken_rule> violations_;
};

} // namespace cafnode::chaos

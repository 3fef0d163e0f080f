#pragma once

#include "actors/risk/holdings.hpp"
#include "actors/risk/loss_gap.hpp"
#include "runtime/base/time.hpp"

namespace cafnode::risk {

/// A reduce-only limit order that trades at once or not at all.
struct closing_order {
  position_place place;
  std::string key; // whose position it closes; empty: no key's
  venues::side side = venues::side::sell;
  base::numeric amount{};
  base::numeric price{};
};

struct flatten_step {
  std::vector<closing_order> orders{};
  std::vector<std::pair<std::string, std::string>> cancels{}; // pools, and the names of protective stops there
  std::vector<position_left> left{};
  std::set<std::string> readings{}; // the accounts whose positions it needs from the exchange
  bool is_over = false;
};

/// Decides what one flatten does next. Each step starts from the positions and orders as they are, so any node can go
/// on where another has died. Pure.
class flatten_run {
public:
  /// It gives up when nothing has traded for so long: while a person waits and the market is the cause, and otherwise.
  static constexpr std::chrono::seconds attended_patience{5};
  static constexpr std::chrono::seconds patience{60};
  static constexpr std::chrono::milliseconds pause_min{100}; // after an order that has closed nothing; it doubles
  static constexpr std::chrono::milliseconds pause_max{2'000};
  static constexpr std::size_t left_max = 100; // that are named
  /// An automatic flatten takes a new mark price at most so often, and so many times for a position.
  static constexpr std::chrono::seconds follow_every{1};
  static constexpr int follows_max = 60;

  flatten_run(std::string scope, base::time_point now) : scope_{std::move(scope)}, progressed_{now} {}

  /// `busy` are the places for which this node has a closing order without an answer.
  [[nodiscard]] flatten_step next(const flatten_rule& rule, const holdings& held, const mark_source& marks,
                                  const std::set<position_place>& busy, base::time_point now);

  /// `failure` is empty if the exchange has taken the order. `is_outage`: the pool could not ask the exchange.
  void answered(const position_place& place, std::string failure, bool is_outage, base::time_point now);
  /// Before that: the price was outside the exchange's band. The next order goes half as far from the mark price.
  void narrow(const position_place& place);
  /// What the exchange has said at that time of an account's positions, by instrument.
  void stated(const std::string& account, rule_book::by_name<base::numeric> sizes, base::time_point at);

private:
  struct reading {
    rule_book::by_name<base::numeric> sizes{};
    base::time_point at{};
  };

  /// The mark price that the slippage is measured from.
  struct anchor {
    base::numeric first{}; // the slippage must not add up over several orders
    base::numeric price{};
    base::time_point taken_at{};
    int follows = 0;

    void follow(base::numeric mark, venues::side side, base::time_point now);
  };

  struct position {
    base::numeric size{};
    std::optional<anchor> mark{};
    std::int64_t narrowed = 1; // divides the slippage
    base::time_point due{};
    base::duration pause = pause_min;
    std::string failure{};
    bool is_outage = false;
    std::optional<base::time_point> reads_from{}; // an earlier reading says nothing of what is left
  };

  enum class obstacle : std::uint8_t { lasting, market, own_orders };
  struct turn;

  [[nodiscard]] bool knows_all_of(const pool_holdings& pool) const noexcept {
    return pool.is_complete && pool.entry_read >= halt_entry_;
  }

  void note_progress(base::time_point now);
  void look_at(turn& now, const pool_holdings& pool, const std::string& instrument);
  /// Of a position that counts as closed. True: they may still guard something, which it has named as left.
  bool keeps_stops(turn& now, const pool_holdings& pool, const std::vector<const held_order*>& stops,
                   position& known) const;
  /// Gives why the position is still there.
  std::pair<obstacle, std::string> close(turn& now, const pool_holdings& pool, const std::string& instrument,
                                         position& known) const;

  std::string scope_;
  base::time_point progressed_;
  base::duration waited_{}; // since then, for its own orders or connections; the market is not to blame for that time
  std::optional<base::time_point> waits_since_;
  std::uint64_t halt_entry_ = UINT64_MAX; // the log had the halt by this entry
  std::map<position_place, position> positions_;
  std::map<std::string, reading> readings_; // by account
};

/// Whether the scope has positions in this pool.
[[nodiscard]] bool reaches(const std::string& scope, std::string_view pool);

/// What stays when this scope is flat: sentences.
[[nodiscard]] std::vector<std::string> flatten_warnings(const std::string& scope, const holdings& held);

[[nodiscard]] bool is_being_flattened(const rule_book& rules, std::string_view scope);

/// Why the log refuses this closing order; empty: it fits. The exchange holds it only to the account's position, so a
/// late or second order could otherwise close what another key or pool holds.
[[nodiscard]] std::string why_not_closing(const rule_book& rules, const std::string& pool, const std::string& key,
                                          const orders::order_terms& terms, const orders::order_records& records);

} // namespace cafnode::risk

#pragma once

#include "actors/risk/account_view.hpp"
#include "actors/risk/confirmed_time.hpp"
#include "actors/venues/market_data.hpp"
#include "runtime/base/guarded.hpp"
#include "runtime/base/time.hpp"

#include <atomic>
#include <functional>
#include <map>
#include <mutex>
#include <utility>

namespace cafnode::risk {

struct dated_valuation {
  std::int64_t at_ms = 0;
  account_view view{}; // without what the exchanges say of the accounts
};

/// Where a node's view of its accounts is asked for, and where the gateway leaves what exchanges say of them. An
/// exchange is asked only while somebody needs the answer. Any thread.
class account_board {
public:
  static constexpr std::chrono::seconds report_every{5};
  static constexpr std::chrono::seconds margin_every{10};
  static constexpr std::chrono::milliseconds hurried_every{100};
  static constexpr std::chrono::seconds wanted_for{90};
  static constexpr std::chrono::seconds first_within{3};
  static constexpr std::size_t payments_max = 1'024; // of an account, that wait; the others are read again
  static constexpr std::chrono::seconds deliveries_every{10};
  static constexpr std::size_t deliveries_max = 32'768; // of an account; the oldest is forgotten

  using viewer = std::function<account_view(const account_query&)>;

  /// What the gateway has to ask an exchange.
  struct due_read {
    std::string account;
    std::optional<std::int64_t> since_ms{}; // of funding or deliveries; none: positions and balances
    std::string delivered_in{};             // the currency of the deliveries; empty: funding
    bool is_hurried = false;                // only the positions are wanted, and soon
  };

  /// From memory. It reads all open orders, so call it a few times a second at most, and under no lock of a ledger or
  /// of the pools.
  [[nodiscard]] account_view view(const account_query& query = {}) const;

  void set_source(viewer source) { *source_.lock() = std::move(source); }

  /// Also keeps it wanted. None: it was first asked for a moment ago.
  [[nodiscard]] std::optional<account_report> report_of(const std::string& account, base::time_point now);
  /// Keeps nothing wanted. It is empty while nobody wants it.
  [[nodiscard]] account_report latest_report(const std::string& account, base::time_point now) const;
  /// The latest, which is read every `margin_every` for as long as this is called.
  [[nodiscard]] account_report margin_report(const std::string& account, base::time_point now);
  /// The guard waits for the positions.
  void hurry(const std::string& account);
  [[nodiscard]] bool is_watched(const std::string& account, base::time_point now) const;
  /// The payments since then are to be read, unless they were within `every`.
  void want_funding(const std::string& account, std::int64_t since_ms, base::duration every, base::time_point now);
  [[nodiscard]] std::vector<venues::funding_payment> take_funding(const std::string& account);

  /// The deliveries in this currency since then are to be read, unless they were within `deliveries_every`.
  void want_deliveries(const std::string& account, const std::string& currency, std::int64_t since_ms,
                       base::time_point now);
  /// From such a list, or from a trade of the exchange.
  void add_delivery(const std::string& account, const venues::delivery& delivered);
  [[nodiscard]] std::optional<dated_price> delivery_of(const std::string& account, const std::string& instrument) const;

  /// Has the guard value all holdings at its next bookkeeping. That asks no exchange for anything.
  void want_valuation() noexcept { is_valuation_wanted_ = true; }

  [[nodiscard]] bool take_valuation_wish() noexcept { return is_valuation_wanted_.exchange(false); }

  void set_valuation(dated_valuation made) { *valuation_.lock() = std::move(made); }

  /// Gives each once.
  [[nodiscard]] std::optional<dated_valuation> take_valuation() { return std::exchange(*valuation_.lock(), {}); }

  [[nodiscard]] base::guarded<confirmed_time>& time() noexcept { return time_; }

  [[nodiscard]] std::optional<std::int64_t> confirmed_ms(base::moment now) const { return time_->ms(now); }

  /// Gives `now` with the confirmed time as its wall time. It stays as it is while no time is confirmed.
  [[nodiscard]] base::moment dated(base::moment now) const;

  // For the gateway.
  /// `wake` is called by `hurry`, and must return at once. An empty one ends that.
  void on_hurry(std::function<void()> wake);
  [[nodiscard]] std::vector<due_read> take_due(base::time_point now);
  /// A report with `trouble` leaves the figures of the report before.
  void set_report(const std::string& account, account_report report);
  /// Of a hurried reading. `of_all_modes` is that of venues::positions_listed.
  void set_positions(const std::string& account, const std::vector<venues::position_report>& positions,
                     base::time_point asked_at, const std::vector<venues::position_report>& of_all_modes = {});
  [[nodiscard]] std::optional<account_reading> latest_positions(const std::string& account) const;
  void add_funding(const std::string& account, const venues::funding_page& page);

private:
  struct wanted_deliveries {
    base::time_point asked{};
    std::optional<std::int64_t> due_since_ms{};
  };

  struct row {
    account_report report{};
    base::time_point wanted_from{};
    base::time_point wanted_until{};
    std::optional<base::time_point> report_asked{};
    base::time_point margin_from{};
    base::time_point margin_until{};
    std::optional<account_reading> positions{};
    std::optional<base::time_point> hurried_asked{};
    bool is_hurried = false;
    std::optional<base::time_point> funding_asked{};
    std::optional<std::int64_t> funding_due_ms{};
    std::int64_t funding_read_ms = 0; // all payments before it were read
    std::vector<venues::funding_payment> payments{};
    std::map<std::string, wanted_deliveries> wanted{}; // by currency
    std::map<std::string, dated_price> deliveries{};   // by instrument
  };

  base::guarded<confirmed_time> time_;
  base::guarded<viewer> source_;
  base::guarded<std::optional<dated_valuation>> valuation_;
  std::atomic<bool> is_valuation_wanted_ = false;
  mutable std::mutex mutex_; // of all below
  std::function<void()> wake_;
  std::map<std::string, row> rows_; // by account; bounded by the configuration
};

} // namespace cafnode::risk

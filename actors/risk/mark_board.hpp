#pragma once

#include "runtime/base/numeric.hpp"
#include "runtime/base/time.hpp"

#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace cafnode::risk {

/// The mark prices that price limits need: gates ask for them, and market data supplies what was asked for.
class mark_board {
public:
  static constexpr std::chrono::seconds fresh_for{5};
  static constexpr std::chrono::seconds first_within{2};   // an order waits so long for a new subscription
  static constexpr std::chrono::milliseconds new_for{300}; // a reducing order waits only so long
  static constexpr std::chrono::minutes wanted_for{10};
  static constexpr std::size_t marks_max = 32'768;
  static constexpr std::chrono::seconds renewed_every{1}; // a quiet ticker still vouches for its mark

  using instrument = std::pair<std::string, std::string>; // exchange and name

  using best_prices = std::pair<base::numeric, base::numeric>; // bid and ask; zero: the ticker has none

  struct reading {
    std::optional<base::numeric> mark;       // none: there is no fresh one
    bool is_coming = false;                  // it was first asked for a moment ago
    bool is_new = false;                     // likewise, by `new_for`
    std::optional<base::numeric> old_mark{}; // the latest, where there is no fresh one
    base::duration age{};                    // of either
    base::duration unasked_for{};            // until now; the most there is for a new one
    best_prices best{};                      // with a fresh mark price
  };

  /// Also keeps the instrument wanted.
  reading ask(const instrument& which, base::time_point now);
  void set(const instrument& which, base::numeric mark, base::time_point now, best_prices best = {});
  /// Those that somebody has asked for lately.
  [[nodiscard]] std::vector<instrument> wanted(base::time_point now) const;

  /// Visits those that have become wanted, then those that it has not visited for `renewed_every`: `most` of them in
  /// all. Forgets those that nobody has asked for lately. `visit` may call `set`.
  void renew(base::time_point now, std::size_t most, const std::function<void(const instrument&)>& visit);

  /// `wake` is called when another instrument is wanted. It must return at once. Any thread.
  void on_demand(std::function<void()> wake);

  /// For a reader on another thread. Asking the copy keeps nothing wanted here. An earlier copy is quickly updated.
  void copy_to(mark_board& copy) const;

private:
  struct row {
    base::time_point first_asked{};
    base::time_point last_asked{};
    std::optional<base::numeric> mark{};
    base::time_point set_at{};
    base::time_point renewal{}; // its place in `renewals_`
    best_prices best{};

    friend bool operator==(const row&, const row&) = default;
  };

  std::map<instrument, row> rows_;
  std::set<instrument> added_;                                   // rows that were never visited
  std::deque<std::pair<base::time_point, instrument>> renewals_; // of the other rows, by their time
  std::function<void()> wake_;
};

} // namespace cafnode::risk

#pragma once

#include "runtime/base/numeric.hpp"
#include "runtime/base/time.hpp"

#include <functional>
#include <map>
#include <optional>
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
  static constexpr std::size_t marks_max = 2'000;

  using instrument = std::pair<std::string, std::string>; // exchange and name

  struct reading {
    std::optional<base::numeric> mark;       // none: there is no fresh one
    bool is_coming = false;                  // it was first asked for a moment ago
    bool is_new = false;                     // likewise, by `new_for`
    std::optional<base::numeric> old_mark{}; // the latest, where there is no fresh one
    base::duration age{};                    // of either
  };

  /// Also keeps the instrument wanted.
  reading ask(const instrument& which, base::time_point now);
  void set(const instrument& which, base::numeric mark, base::time_point now);
  /// Forgets those that nobody has asked for lately.
  [[nodiscard]] std::vector<instrument> wanted(base::time_point now);

  /// Those that have become wanted since the last call.
  [[nodiscard]] std::vector<instrument> take_added() { return std::exchange(added_, {}); }

  /// `wake` is called when another instrument is wanted. It must return at once. Any thread.
  void on_demand(std::function<void()> wake);

  /// For a reader on another thread. Asking the copy keeps nothing wanted here.
  [[nodiscard]] mark_board copy() const;

private:
  struct row {
    base::time_point first_asked{};
    base::time_point last_asked{};
    std::optional<base::numeric> mark{};
    base::time_point set_at{};
  };

  std::map<instrument, row> rows_;
  std::vector<instrument> added_; // at most `marks_max`; `wanted` has the rest
  std::function<void()> wake_;
};

} // namespace cafnode::risk

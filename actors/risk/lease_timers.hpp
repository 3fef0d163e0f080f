#pragma once

#include "actors/risk/rule_book.hpp"
#include "runtime/base/time.hpp"

#include <map>
#include <set>
#include <string>
#include <vector>

namespace cafnode::risk {

/// The countdowns of the leases that this node holds. A renewal only moves a deadline here; the log hears of a lease's
/// start and end. Pure.
class lease_timers {
public:
  /// Starts the countdown, also after it has run out.
  void start(const std::string& key, const std::string& session, std::chrono::milliseconds timeout,
             base::time_point now);
  /// False: it has run out, or was never started here.
  bool renew(const std::string& key, const std::string& session, base::time_point now);
  /// As `start`, but the log does not know of this node yet. So `renew` fails until the next `start`.
  void start_ahead(const std::string& key, const std::string& session, std::chrono::milliseconds timeout,
                   base::time_point now);
  [[nodiscard]] bool is_running(const std::string& key, const std::string& session, base::time_point now) const;
  /// Lets it run out by then; by default now.
  void stop(const std::string& key, const std::string& session, base::time_point at = {});
  /// Its strategy holds the lease at another node now, so its end here says nothing of the strategy.
  void note_moved(const std::string& key, const std::string& session);

  /// What `node` has to tell the log so that the book and the countdowns agree. Gives the same until the book changes.
  [[nodiscard]] std::vector<command::any> due(const rule_book& rules, const std::string& node, base::time_point now);

  [[nodiscard]] bool has_moved(const std::string& key, const std::string& session) const;

  /// The numbers of the leases that `node` holds and whose countdown has run out.
  [[nodiscard]] std::set<std::uint64_t> run_out(const rule_book& rules, const std::string& node, base::time_point now);

private:
  struct countdown {
    std::chrono::milliseconds timeout{};
    base::time_point until{};
    bool is_inherited = false; // from a lost node
    bool has_moved = false;
    bool is_ahead = false; // of the log
  };

  struct by_names {
    using is_transparent = void;
    using names = std::pair<std::string_view, std::string_view>;

    bool operator()(const names& left, const names& right) const noexcept { return left < right; }
  };

  bool has_looked_ = false; // what it holds at its first look, it held before a restart
  std::map<std::pair<std::string, std::string>, countdown, by_names> countdowns_; // by key and session
};

} // namespace cafnode::risk

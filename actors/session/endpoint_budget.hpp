#pragma once

#include "actors/venues/rate_rule.hpp"
#include "runtime/base/time.hpp"

#include <cstdint>
#include <deque>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace cafnode::session {

/// What a request is counted as. A view.
struct charge {
  std::uint8_t endpoint = 0; // bits of venues::endpoint; 0: no rule counts it
  std::string_view instrument{};
  std::int64_t room = 1; // it takes one slot, but only while so many are free
};

/// Keeps an account within limits of the kind "so many in any window", per endpoint and per instrument. The exchange
/// counts a request when it arrives, which is some time before its answer: so a request holds its slot until one window
/// after the answer. An order that gets no answer may arrive until its deadline, and holds its slot until one window
/// after that. Pure; time is an argument and must not run backwards.
class endpoint_budget {
public:
  /// Other rules from now on. Slots that are held stay so if the rules count the same things.
  void use(std::vector<venues::rate_rule> rules);

  /// This node's part of each limit, in thousandths; one slot at least. What a share grows by is there one window
  /// later, since another node or process may just have used it. Where a window is long, it comes gradually, and all of
  /// it once the exchange has told what is left of that window.
  /// If cancels are unanswered as it grows, those of the other node may be stalled too. It then grows by one slot only,
  /// until one window after the exchange's next answer. Cancels that were lost meanwhile count from that answer too.
  /// `rounds_up`: the account has a slot to spare for each other node.
  void share(std::uint32_t permille, base::time_point now, bool rounds_up = false);

  [[nodiscard]] bool counts(const charge& what) const noexcept;

  /// The shortest time after which there is a slot; zero: now.
  [[nodiscard]] base::duration wait_for(const charge& what, base::time_point now);

  /// Whether only a rule of its own instrument, or of stops, has no slot for it.
  [[nodiscard]] bool waits_for_instrument(const charge& what, base::time_point now);

  /// Of the fullest window that counts this endpoint, whatever its instrument. The largest number if none does.
  [[nodiscard]] std::int64_t free_slots(venues::endpoint what, base::time_point now) const;

  /// The part of its slots that is held, of the fullest window that counts one of these endpoints.
  [[nodiscard]] std::int64_t used_permille(std::uint8_t endpoints, base::time_point now) const;

  void take(const charge& what);

  /// The exchange has answered, be it a request that no rule counts.
  void end_stall(base::time_point now);

  void answered(const charge& what, base::time_point now);
  /// It got no answer, and may arrive until `arrives_by`. Such requests never hold the last slot of a window, which a
  /// marker or a reducing order may need.
  void lost(const charge& what, base::time_point now, base::time_point arrives_by);
  void unsent(const charge& what);

  /// Lowers a limit that the exchange says is lower, and gives up the slots that others of the account have used.
  void correct(const venues::rate_reported& told, base::time_point now);

  /// How many of these the whole account may send in 1,000 s; 0: no rule counts them.
  [[nodiscard]] static std::int64_t per_kilosecond(const std::vector<venues::rate_rule>& rules, venues::endpoint what);

private:
  struct window {
    std::int64_t unanswered = 0;
    std::int64_t stalled = 0;             // cancels that were lost while the growth awaits an answer
    std::deque<base::time_point> free_at; // of the slots of answered requests, in order; bounded by the limit
  };

  struct rule_state {
    venues::rate_rule rule;
    std::int64_t told_limit = 0;  // 0: the exchange has not said
    std::uint32_t told_share = 0; // the share at which the exchange last told what is left of this window
    std::map<std::string, window, std::less<>> windows; // by instrument, or one; those that hold nothing are dropped
  };

  [[nodiscard]] static std::int64_t most_held(const rule_state& of, base::time_point now);
  [[nodiscard]] bool has_unanswered_cancels() const;
  [[nodiscard]] std::int64_t slots(const rule_state& of, base::time_point now) const noexcept;
  [[nodiscard]] base::duration wait_for(const rule_state& rule, window& held, std::int64_t room,
                                        base::time_point now) const;

  /// Its slot is free one window after it has reached the exchange.
  void count_arrival(const charge& what, base::time_point now, base::time_point arrives_by);

  /// Calls `act(rule, window)` for each rule that counts the request.
  template<class Act>
  void for_each(const charge& what, Act act);

  std::vector<rule_state> rules_;
  std::uint32_t share_ = 0;
  std::uint32_t share_before_ = 0; // counts until one window after `grown_at_`
  base::time_point grown_at_{};
  bool rounds_up_ = false;
  bool growth_awaits_answer_ = false;
};

} // namespace cafnode::session

#pragma once

#include "actors/venues/binance/rest_client.hpp"

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>

namespace cafnode::binance {

/// Keeps `countdownCancelAll` running in each active symbol, while this node may write. A countdown is never switched
/// off: that of a symbol without orders runs out. The node's connections with one key count each other's renewals.
class countdown {
public:
  /// A request for a symbol has its outcome.
  using listener = std::function<void(const std::string& symbol, const std::optional<venues::request_failed>& failure)>;

  countdown(rest_client& rest, listener on_outcome)
      : rest_{rest}, link_{rest.link()}, on_outcome_{std::move(on_outcome)} {}

  /// Whether an order may leave now: the countdown runs, and will not fire before its next renewal can arrive.
  [[nodiscard]] bool covers(std::string_view symbol) const;

  /// The same, after taking over what another connection has set.
  [[nodiscard]] bool comes_to_cover(const std::string& symbol);

  /// Why no order can leave in some symbol: its countdown is running out, and the last request for it has failed.
  /// Empty: there is no such symbol.
  [[nodiscard]] std::string why_not_set(base::time_point now) const;

  /// Sets it for an order that waits, unless a request for that is under way. False: that cannot be done now.
  [[nodiscard]] bool start(const std::string& symbol);

  /// The connection has ended.
  void abandon() noexcept { presence_.reset(); }

  void tick();
  [[nodiscard]] std::optional<base::time_point> next_due() const;

private:
  struct timer {
    std::optional<base::time_point> confirmed{}; // when the latest request that has worked was made
    base::time_point due{};
    int under_way = 0;
    bool has_failed = false;
    std::optional<base::time_point> waits_until{}; // for another connection's request, in place of a first one
  };

  [[nodiscard]] bool may_ask() const;
  [[nodiscard]] bool adopts(const std::string& symbol, timer& of);
  [[nodiscard]] bool awaits_other(const std::string& symbol, timer& of);
  [[nodiscard]] bool leaves_to_other(const std::string& symbol, timer& of);
  [[nodiscard]] bool set(const std::string& symbol, timer& of, bool is_permitted);
  void correct_deadline(const std::string& symbol, std::int64_t announced_ms, const venues::request_failed& failure,
                        std::optional<base::time_point> sent_at);
  void on_answer(const std::string& symbol, base::moment asked, std::int64_t announced_ms, const rest_outcome& answer);

  [[nodiscard]] base::duration period() const noexcept { return base::duration{link_.config().cancel_after} / 3; }

  [[nodiscard]] base::duration lead() const noexcept { return period() / 10; }

  rest_client& rest_;
  connection& link_;
  listener on_outcome_;
  std::map<std::string, timer, std::less<>> timers_;
  std::optional<base::time_point> due_;
  std::shared_ptr<const void> presence_ = std::make_shared<bool>(); // see shared_timers::renewal
};

} // namespace cafnode::binance

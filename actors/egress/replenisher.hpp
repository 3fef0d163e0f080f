#pragma once

#include "conf/node_config.hpp"
#include "runtime/base/time.hpp"

#include <functional>
#include <map>
#include <string>
#include <vector>

namespace cafnode::egress {

/// What the replenisher needs to know of a proxy in use. A banned or refused one is neither: it is never replaced.
struct proxy_verdict {
  bool is_failing = false; // or drained
  bool is_busy = false;    // connections use it
};

/// Chooses from a list the proxies that keep one group at its size. Pure.
class replenisher {
public:
  /// A proxy that was replaced is not taken again for so long.
  static constexpr std::chrono::minutes retired_for{10};

  using verdicts = std::function<proxy_verdict(const std::string& id)>;

  /// Those that are no longer on it are dropped.
  void use(std::vector<conf::proxy_config> list);

  /// Goes on from what an earlier process had chosen, until there is a list.
  void resume(std::vector<conf::proxy_config> chosen);

  /// `configured`: the group's own proxies that work. A size of 0 takes the whole list. A failing proxy stays until the
  /// list has another. True: the choice has changed.
  bool choose(std::uint32_t size, std::size_t configured, const verdicts& verdict_of, base::time_point now);

  [[nodiscard]] std::vector<conf::proxy_config> chosen() const;

  /// How many the list could not give, by the last choice.
  [[nodiscard]] std::size_t lacks() const noexcept { return lacks_; }

private:
  std::vector<conf::proxy_config> list_;
  std::vector<std::string> chosen_;
  std::map<std::string, base::time_point> retired_; // of the list
  std::size_t lacks_ = 0;
};

} // namespace cafnode::egress

#pragma once

#include "actors/venues/rest/connection.hpp"
#include "runtime/base/backoff.hpp"

#include <functional>
#include <string>
#include <vector>

namespace cafnode::venues::rest {

/// The steps of a set-up beside its login. A connection outlasts their failures, since cancels, exits and the positions
/// that a flatten reads need none of them: a step that has failed is repeated after a back-off.
class setup_steps {
public:
  /// A login waits so long for a step that it can do without.
  static constexpr std::chrono::seconds patience{1};

  explicit setup_steps(connection& link) : link_{link}, chance_{link.config().nonce_seed} {}

  /// Calls `ask` now, and again after each failure. `name` is a literal that can follow "it waits for".
  void begin(std::string_view name, std::function<void()> ask);
  void finish(std::string_view name);
  /// Repeats the step, whatever the failure says.
  void repeat(std::string_view name, const request_failed& failure);
  /// Repeats the step, unless it is refused for good. It then ends as `connection::refuse_settings` says.
  void fail(std::string_view name, const request_failed& failure);

  void tick();
  [[nodiscard]] std::optional<base::time_point> next_due() const;

  [[nodiscard]] bool is_open(std::string_view name) const;

  [[nodiscard]] bool empty() const noexcept { return steps_.empty(); }

  /// Names the first open step and its last failure, for a person. Empty: no step is open.
  [[nodiscard]] std::string why_no_orders() const;

private:
  struct step {
    std::string_view name;
    std::function<void()> ask;
    base::backoff pauses;
    std::optional<base::time_point> due{}; // none: it is under way
    std::string failure{};
  };

  connection& link_;
  base::rng chance_;
  std::vector<step> steps_;
};

} // namespace cafnode::venues::rest

#pragma once

#include "actors/risk/account_view.hpp"
#include "runtime/base/time.hpp"

#include <map>
#include <tuple>

namespace cafnode::risk {

/// Something that needs a person for as long as it holds.
struct alert_condition {
  std::string_view kind; // of its event
  std::string subject;   // likewise
  std::string text;
  base::duration raised_after{};
  bool is_told_here = true; // every node knows the state, and one tells of it
  std::string part{};       // of the subject, if that can have several alerts
  std::string remedy{};     // follows the text while the alert stands
};

/// Raises an alert once when its condition has lasted, and clears it once. Pure.
class alert_states {
public:
  /// A condition that is back within `cleared_after` has not ended.
  explicit alert_states(base::duration cleared_after) : cleared_after_{cleared_after} {}

  struct step {
    std::vector<alert_condition> raised{};
    std::vector<alert_condition> cleared{};
  };

  /// `conditions` are all that hold now, one for each kind, subject and part.
  [[nodiscard]] step next(std::vector<alert_condition> conditions, base::time_point now);

  /// Of the raised alerts of that kind.
  [[nodiscard]] std::vector<std::string> texts_of(std::string_view kind) const;

private:
  struct state {
    alert_condition condition;
    base::time_point since{};
    base::time_point seen{};
    bool is_raised = false;
  };

  base::duration cleared_after_;
  std::map<std::tuple<std::string_view, std::string, std::string>, state> states_;
};

/// Empty unless the maintenance margin is over half of the equity, or a mark price within 5 % of liquidation.
[[nodiscard]] std::string why_margin_is_low(const account_report& report);

} // namespace cafnode::risk

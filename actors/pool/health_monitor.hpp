#pragma once

#include "actors/pool/forecast/forecaster.hpp"
#include "actors/pool/keeper_context.hpp"

namespace cafnode::pool {

class tenancy;

/// Measures this node once a second for its forecasts, and gives up mastership when the node is evacuated.
class health_monitor {
public:
  health_monitor(keeper_context& context, const tenancy& sessions) : at_{context}, sessions_{sessions} {}

  ~health_monitor();
  health_monitor(const health_monitor&) = delete;
  health_monitor& operator=(const health_monitor&) = delete;

  /// `reaches` are this node's latest.
  void tick(const std::vector<reach>& reaches);

  [[nodiscard]] node_outlook outlook() const;

private:
  [[nodiscard]] bool is_watched(std::string_view exchange) const;
  void measure_host(std::vector<measurement>& into) const;
  void measure_errors(std::vector<measurement>& into);

  keeper_context& at_;
  const tenancy& sessions_;
  forecaster trends_;
  base::time_point due_{};
  by_name<std::uint64_t> error_counts_; // by session, at the last measurement
  by_name<double> error_rates_;         // by exchange: per session and hour, smoothed
};

} // namespace cafnode::pool

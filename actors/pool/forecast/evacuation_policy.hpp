#pragma once

#include "actors/pool/state/forecast.hpp"
#include "runtime/base/time.hpp"

#include <span>

namespace cafnode::pool {

/// A node that is heard, with its latest report.
struct reporting_node {
  std::string_view name;
  std::uint64_t run = 0; // another one after a restart
  const node_outlook* outlook = nullptr;
};

/// What is done about a forecast.
enum class forecast_action : std::uint8_t { watch, advise, common_cause, over_budget, evacuate };

[[nodiscard]] std::string_view word_of(forecast_action action) noexcept;

/// Decides which forecasts move connections. Every node runs it on the same reports, so a new master goes on with the
/// same budget. Pure.
class evacuation_policy {
public:
  static constexpr std::size_t evacuations_per_hour = 3;
  static constexpr std::chrono::minutes avoided_for{10}; // after its forecast has cleared
  static constexpr std::uint32_t near_s = 900;           // a node this close to a limit is no refuge

  /// Once a second.
  void look(std::span<const reporting_node> nodes, base::time_point now);

  /// Why the connections of this pool are to leave the node; null: they are not.
  [[nodiscard]] const forecast* cause_to_leave(std::string_view node, std::string_view pool,
                                               std::string_view exchange) const;

  /// Whether the node is the last choice for connections to this exchange; for mastership, if that is empty.
  [[nodiscard]] bool avoids(std::string_view node, std::string_view exchange) const;

  /// For a forecast that the node reported at the last look.
  [[nodiscard]] forecast_action action_on(std::string_view node, std::string_view pool, const forecast& one) const;

  /// Evacuations that have begun since this object was made.
  [[nodiscard]] std::uint64_t begun() const noexcept { return begun_; }

private:
  struct warning {
    std::string node;
    forecast cause;
    std::vector<std::string> pools; // that act on it
    forecast_action action = forecast_action::advise;
  };

  struct evacuation {
    std::string node;
    std::string exchange; // empty: all
    std::uint64_t run = 0;
    base::time_point until{};
  };

  void note_common_trends(std::span<const reporting_node> nodes, base::time_point now);
  [[nodiscard]] forecast_action decide(const reporting_node& node, const forecast& one, base::time_point now);

  std::vector<warning> warnings_;
  std::vector<evacuation> evacuations_;
  std::vector<std::pair<forecast, base::time_point>> common_; // trends that most nodes had, and until when that counts
  std::vector<base::time_point> starts_;                      // of the last hour
  std::uint64_t begun_ = 0;
};

/// Whether the node is near a limit that concerns connections to this exchange.
[[nodiscard]] bool is_near_limit(const node_outlook& outlook, std::string_view exchange) noexcept;

} // namespace cafnode::pool

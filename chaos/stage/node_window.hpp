#pragma once

#include "chaos/stage/json_caller.hpp"
#include "chaos/stage/stage.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace cafnode::chaos {

/// The node that has the home of that pool, as the node behind `api` knows it; empty: none has. If that pool is not
/// direct, the first direct one is meant.
[[nodiscard]] std::string first_home(const json_caller& api, std::string_view pool = {});

/// What a real node shows over its control API: events since the last time, its tree, connections and orders. A node
/// that does not answer is down, and one that has started anew tells its events from the beginning. One thread.
class node_window {
public:
  /// `offset_us` is what its steady clock shows more than the clock of the stage. Of a neighbour only what concerns the
  /// cluster is told.
  node_window(api_address address, std::int64_t offset_us, bool is_neighbour = false);

  /// The events since the last call, `node_down` and `node_up` among them.
  [[nodiscard]] std::vector<told_event> news(std::int64_t now_us);

  /// Adds what can be seen of it; nothing: it does not answer.
  void look(sight& into, std::int64_t now_us);

  /// Adds its metrics, summed over their labels.
  void look_at_metrics(sight& into, std::int64_t now_us) const;

  /// Whether it answers at all.
  [[nodiscard]] bool answers() const;

  /// All orders that its lists show.
  [[nodiscard]] std::vector<shown_order> orders(bool however_old = false) const;
  /// In its cluster; empty: it does not answer, or is in none.
  [[nodiscard]] std::string role(std::int64_t now_us) const;

  [[nodiscard]] const std::string& name() const noexcept { return name_; }

  /// It stands still, as we want it to: it is not asked before `until_us`.
  void leave_alone(std::int64_t until_us) noexcept { alone_until_us_ = until_us; }

  /// It was killed then.
  void lose(std::int64_t at_us) noexcept { lost_us_ = at_us; }

private:
  void note(std::vector<told_event>& into, std::int64_t at_us, std::string kind, std::string cause) const;

  json_caller api_;
  std::int64_t offset_us_;
  bool is_neighbour_;
  std::string name_;
  std::uint64_t since_ = 0;
  bool is_up_ = true;
  bool has_looked_ = false;
  std::int64_t alone_until_us_ = 0;
  std::optional<std::int64_t> lost_us_; // killed, and not told yet
};

} // namespace cafnode::chaos

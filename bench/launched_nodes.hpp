#pragma once

#include "chaos/judge/testimony.hpp"
#include "chaos/stage/json_caller.hpp"
#include "chaos/stage/own_house.hpp"

#include <functional>
#include <string>
#include <vector>

namespace cafnode::bench {

/// Real nodes and an exchange-sim, from the launcher of caf-chaos. Unlike a chaos stage it asks them nothing in the
/// background, which would disturb a measurement. Times are those of the exchange's log. Throws std::runtime_error.
class launched_nodes {
public:
  launched_nodes(const chaos::script_stage& wanted, const std::string& folder,
                 std::function<void(conf::node_config&)> adjust = {});

  /// 1 for "node-2".
  [[nodiscard]] static std::size_t index_of(const std::string& node);

  [[nodiscard]] chaos::own_house& launcher() noexcept { return launcher_; }

  [[nodiscard]] std::string address_of(std::size_t index) const { return launcher_.node(index); }

  [[nodiscard]] std::int64_t now_us() const;

  /// Sleeps until then, and for 100 ms at most.
  void wait_until(std::int64_t at_us) const;

  /// The events of the running nodes since the last call, by time.
  [[nodiscard]] std::vector<chaos::told_event> news();

  [[nodiscard]] std::string audit() const;

  void kill(const std::string& node);
  void restart(const std::string& node);

private:
  chaos::own_house launcher_;
  std::vector<std::int64_t> last_events_; // each node's sequence number
  std::int64_t clock_offset_us_ = 0;
};

} // namespace cafnode::bench

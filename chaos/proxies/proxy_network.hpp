#pragma once

#include "chaos/plan/proxy_plan.hpp"
#include "chaos/proxies/virtual_tunnel.hpp"

#include <functional>
#include <memory>
#include <optional>
#include <string_view>
#include <vector>

namespace cafnode::chaos {

/// The proxies of a simulation. Every dial of a node is recorded here, direct ones too. One thread.
class proxy_network {
public:
  /// `exchange` and `time` outlive it, and it outlives all links.
  proxy_network(const proxy_plan& plan, sim::virtual_exchange& exchange, sim::agenda& time,
                conf::venue venue = conf::venue::deribit);
  proxy_network(const proxy_network&) = delete;
  proxy_network& operator=(const proxy_network&) = delete;

  /// A node opens a socket, which counts as a request. `proxy` empty: directly.
  [[nodiscard]] dial_record& begin_dial(dial_origin by, std::string_view proxy);

  /// The node's end of a new tunnel; none: the proxy is dead.
  [[nodiscard]] std::optional<sim::memory_link> connect(dial_record& dial);

  void note_sent(dial_record& dial, std::string_view text) const;
  void note_closed(dial_record& dial) const;
  void note_process_end(const std::string& node);

  /// Begins a kill, stall, lag or late delivery on the proxy of that index. Returns what ends it.
  [[nodiscard]] std::function<void()> strike(proxy_fault_kind kind, std::size_t proxy, base::duration delay);

  /// Whether the proxy of that ID carries nothing now.
  [[nodiscard]] bool is_stalled(std::string_view id) { return !id.empty() && find(id).condition.stalls > 0; }

  [[nodiscard]] proxy_history& history() noexcept { return history_; }

private:
  struct virtual_proxy {
    planned_proxy about;
    proxy_condition condition{};
    std::vector<std::shared_ptr<virtual_tunnel>> tunnels{};
  };

  [[nodiscard]] virtual_proxy& find(std::string_view id);
  [[nodiscard]] std::function<void()> deliver_late(const virtual_proxy& proxy, base::duration delay);

  tunnel_context context_;
  base::rng chance_;
  bool counts_messages_; // an exchange that publishes limits for an address counts dials and REST requests only
  proxy_history history_;
  std::vector<virtual_proxy> proxies_; // never resized: tunnels point into it
};

} // namespace cafnode::chaos

#pragma once

#include "sim/dialects/bybit/backend.hpp"
#include "sim/dialects/bybit/params.hpp"
#include "sim/dialects/bybit/session.hpp"

namespace cafnode::sim::bybit {

/// Disconnect Cancel Protection: cancels all orders of an account in a product once none of the sockets that
/// subscribed dcp.future or dcp.spot has pinged for the window. Only for the accounts of the setting `dcp_accounts`.
class dcp {
public:
  dcp(host_services& host, backend& exchange) : host_{host}, exchange_{exchange}, options_{settings_of(host)} {}

  [[nodiscard]] bool is_enabled(const std::string& account) const;

  /// A socket has subscribed or pinged.
  void on_alive(const client& socket);

  /// Serves order/disconnected-cancel-all.
  [[nodiscard]] status set_window(const std::string& account, params& given);

  /// The `result` of account/query-dcp-info.
  [[nodiscard]] std::string describe(const std::string& account);

  /// Fires what is due. Faults: late_cod, no_cod.
  void watch();

private:
  struct timer {
    std::optional<base::duration> window;
    std::optional<base::time_point> alive; // empty: not armed
    std::uint64_t connection = 0;          // that was heard last
  };

  using timer_key = std::pair<std::string, bool>; // the account, and whether it is for spot

  [[nodiscard]] base::duration window_of(const timer& one) const {
    return one.window.value_or(std::chrono::milliseconds{options_.dcp_window_ms});
  }

  void fire(const timer_key& key, std::uint64_t connection);

  host_services& host_;
  backend& exchange_;
  const settings& options_;
  std::map<timer_key, timer> timers_;
};

} // namespace cafnode::sim::bybit

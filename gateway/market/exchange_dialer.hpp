#pragma once

#include "gateway/market/exchange_connection.hpp"
#include "runtime/base/result.hpp"
#include "runtime/base/rng.hpp"

namespace cafnode::gateway {

/// Makes the connections of one source as the configuration of the moment asks: through a proxy of its group, and
/// directly only if it has no group.
class exchange_dialer {
public:
  using dialed = base::result<std::unique_ptr<exchange_connection>, connection_failure>;

  /// `on_input` is that of each connection.
  exchange_dialer(const event_loop& loop, source_spec spec, std::function<void()> on_input);

  /// The connection is live once it has `channels`. `way`, if not null, is the one to take.
  [[nodiscard]] dialed dial(std::vector<std::string> channels = {}, std::shared_ptr<egress::way> way = {});

  /// See exchange_read::is_urgent.
  void set_urgent(bool is_urgent) noexcept { is_urgent_ = is_urgent; }

  /// The configuration has these now; `entry` may be null. True: they lead elsewhere, or log in otherwise.
  [[nodiscard]] bool follow(const std::shared_ptr<const conf::exchange_config>& exchange,
                            const conf::connection_config* entry);

  /// Whether a dial of now would use the same group of proxies as this one, or likewise none.
  [[nodiscard]] bool is_in_group(const exchange_connection& connection) const;

  [[nodiscard]] const source_spec& spec() const noexcept { return spec_; }

private:
  [[nodiscard]] std::string group() const;
  [[nodiscard]] venues::machine_config machine_config_for(std::vector<std::string> channels);
  [[nodiscard]] bool can_pay(const venues::credits& cost) const;

  const event_loop& loop_;
  source_spec spec_;
  std::function<void()> on_input_;
  base::rng chance_;
  std::shared_ptr<net::tls_source> trust_;
  session::recording::recorder_source recorders_; // the entry's own connection tells of a fault
  bool is_urgent_ = false;
};

} // namespace cafnode::gateway

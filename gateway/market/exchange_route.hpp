#pragma once

#include "actors/egress/address_guard.hpp"
#include "actors/venues/http.hpp"
#include "actors/venues/lane.hpp"
#include "gateway/event_loop.hpp"
#include "gateway/market/source_spec.hpp"

#include <map>
#include <memory>

namespace cafnode::gateway {

/// How one connection reaches its exchange: its socket and its HTTP requests take the same proxy, or none, and heed
/// the same bans.
class exchange_route {
public:
  /// `way` is null for a direct dial, and `trust` without TLS.
  exchange_route(const event_loop& loop, const source_spec& spec, std::shared_ptr<egress::way> way,
                 std::shared_ptr<net::tls_source> trust);

  /// Null: it is direct.
  [[nodiscard]] const std::shared_ptr<egress::way>& way() const noexcept { return way_; }

  /// Why nothing may be dialed now; none: go ahead.
  [[nodiscard]] std::optional<egress::no_way> hindrance() const { return guard_.hindrance(); }

  void banned(base::duration retry_after) const { guard_.banned(retry_after); }

  [[nodiscard]] std::unique_ptr<net::ws_link> link(const venues::lane_spec& lane, net::ws_link_handler& handler) const;

  [[nodiscard]] std::unique_ptr<net::http_ask> call(const venues::http_request& request,
                                                    std::function<bool()> may_write,
                                                    egress::address_guard::on_outcome done) const;

private:
  [[nodiscard]] egress::address_guard::ask_maker maker_of(const venues::http_request& request) const;

  const event_loop* loop_;
  std::shared_ptr<const conf::exchange_config> exchange_;
  bool has_login_;
  std::shared_ptr<egress::way> way_;
  std::shared_ptr<net::tls_source> trust_;
  egress::address_guard guard_;
};

} // namespace cafnode::gateway

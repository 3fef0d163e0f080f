#include "gateway/market/exchange_route.hpp"

#include "actors/egress/way.hpp"
#include "actors/session/from_config.hpp"
#include "actors/session/socket_makers.hpp"

#include <algorithm>

namespace cafnode::gateway {

exchange_route::exchange_route(const event_loop& loop, const source_spec& spec, std::shared_ptr<egress::way> way,
                               std::shared_ptr<net::tls_source> trust)
    : loop_{&loop},
      exchange_{spec.exchange},
      has_login_{spec.has_login()},
      way_{std::move(way)},
      trust_{std::move(trust)},
      guard_{spec.proxies, *spec.exchange, way_, egress::purpose::market_data} {}

std::unique_ptr<net::ws_link> exchange_route::link(const venues::lane_spec& lane, net::ws_link_handler& handler) const {
  auto options = session::dial_options_of(*exchange_, lane);
  options.tls_from = trust_;
  const auto& given = exchange_->limits;
  const net::link_limits limits{std::max(given.frame_bytes_max, given.instruments_bytes_max),
                                given.send_queue_bytes_max};
  return guard_.link({loop_->make_link, loop_->post_after}, std::move(options), limits, handler, has_login_);
}

egress::address_guard::ask_maker exchange_route::maker_of(const venues::http_request& request) const {
  auto where = session::dial_options_of(*exchange_, request);
  where.tls_from = trust_;
  where.proxy = way_ ? way_->proxy() : nullptr;
  return [loop = loop_, where, bytes_max = exchange_->limits.frame_bytes_max, question = session::question_of(request)](
             std::function<bool()> may_write, egress::address_guard::on_outcome done) {
    return loop->ask_http({where, bytes_max, std::move(may_write)}, question, std::move(done));
  };
}

std::unique_ptr<net::http_ask> exchange_route::call(const venues::http_request& request,
                                                    std::function<bool()> may_write,
                                                    egress::address_guard::on_outcome done) const {
  return guard_.ask(loop_->post_after, maker_of(request), std::move(may_write), std::move(done), request.weight);
}

} // namespace cafnode::gateway

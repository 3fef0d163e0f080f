#include "gateway/market/exchange_route.hpp"

#include "actors/egress/way.hpp"
#include "actors/session/from_config.hpp"
#include "actors/session/http_calls.hpp"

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
  const auto make = [&](net::ws_link_handler& guarded) {
    return way_ ? way_->make_link({loop_->make_link, loop_->post_after}, options, limits, guarded, has_login_)
                : loop_->make_link(options, limits, guarded);
  };
  return guard_.link(loop_->post_after, make, handler);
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

bool exchange_route::ask(const venues::http_request& request, on_answer done) {
  if (!loop_->ask_http || requests_->size() >= venues::http_requests_max)
    return false;
  // Posted, so that a request is not destroyed inside its own callback.
  auto finish = [loop = loop_, table = std::weak_ptr{requests_}, id = request.request,
                 done = std::move(done)](net::http_outcome outcome) {
    loop->post([table, done, answer = session::answer_of(id, std::move(outcome))] {
      if (const auto open = table.lock(); open && open->erase(answer.request) != 0)
        done(answer);
    });
  };
  (*requests_)[request.request] =
      guard_.ask(loop_->post_after, maker_of(request), {}, std::move(finish), request.weight);
  return true;
}

} // namespace cafnode::gateway

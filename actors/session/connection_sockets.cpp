#include "actors/session/connection_sockets.hpp"

#include "actors/egress/board.hpp"
#include "actors/session/from_config.hpp"
#include "conf/secret_source.hpp"
#include "runtime/base/points.hpp"

#include <functional>

namespace cafnode::session {

namespace {

std::unique_ptr<net::ws_link> make_socket(const wanted_cell::content& now, connection_seat& seat,
                                          const socket_path& path, const venues::lane_spec& lane,
                                          net::ws_link_handler& handler, bool is_reader) {
  const auto& sizes = now.wanted->exchange->limits;
  const net::link_limits limits{is_reader ? sizes.instruments_bytes_max : sizes.frame_bytes_max,
                                sizes.send_queue_bytes_max};
  auto dial = dial_options_of(*now.wanted->exchange, lane);
  dial.tls_from = now.trust;
  const auto make = std::bind_front(is_reader ? &connection_seat::make_side_link : &connection_seat::make_link, &seat);
  const bool logs_in = !is_reader && now.wanted->entry->auth.method != conf::auth_method::none;
  return path.guard.link({make, path.after}, std::move(dial), limits, handler, logs_in);
}

net::http_ask_options call_options(const wanted_cell::content& now, const socket_path& path,
                                   const venues::http_request& request, std::function<bool()> may_write,
                                   bool is_reader) {
  const auto& sizes = now.wanted->exchange->limits;
  auto dial = dial_options_of(*now.wanted->exchange, request);
  dial.tls_from = now.trust;
  dial.proxy = path.way ? path.way->proxy() : nullptr;
  return {std::move(dial), is_reader ? sizes.instruments_bytes_max : sizes.frame_bytes_max, std::move(may_write),
          path.reserve_socket};
}

} // namespace

std::string connection_sockets::group() const {
  const auto wanted = cell_->get();
  return board_ ? board_->group_of(wanted->exchange->egress, wanted->entry->egress) : "";
}

base::result<std::shared_ptr<egress::way>, egress::no_way> connection_sockets::acquire(std::string group) const {
  const auto wanted = cell_->get();
  const auto& entry = *wanted->entry;
  egress::way_request request{wanted->name, wanted->exchange->name, std::move(group), {}};
  request.is_pooled = wanted->tenure != nullptr || (wanted->is_on_every_node && !CAFNODE_MUTANT(egress_probes_apart));
  request.purpose = entry.channels.empty() ? egress::purpose::other : egress::purpose::market_data;
  if (entry.auth.method != conf::auth_method::none) {
    auto id = conf::resolve_text(entry.auth.client_id);
    if (!id)
      return base::failure{egress::no_way{id.fault(), std::chrono::seconds{1}}};
    request.login = std::move(id).value();
    request.purpose = egress::purpose::orders;
  }
  return board_->acquire(request);
}

std::unique_ptr<net::ws_link> connection_sockets::link(const socket_path& path, const venues::lane_spec& lane,
                                                       net::ws_link_handler& handler) const {
  return make_socket(cell_->all(), seat_, path, lane, handler, false);
}

std::unique_ptr<net::ws_link> connection_sockets::reader_link(const socket_path& path, const venues::lane_spec& lane,
                                                              net::ws_link_handler& handler) const {
  return make_socket(cell_->all(), seat_, path, lane, handler, true);
}

std::unique_ptr<net::http_ask> connection_sockets::call(const socket_path& path, const venues::http_request& request,
                                                        std::function<bool()> may_write,
                                                        std::function<void(net::http_outcome)> done) const {
  return seat_.ask_http(call_options(cell_->all(), path, request, std::move(may_write), false), question_of(request),
                        std::move(done));
}

std::unique_ptr<net::http_ask> connection_sockets::reader_call(const socket_path& path,
                                                               const venues::http_request& request,
                                                               std::function<bool()> may_write,
                                                               std::function<void(net::http_outcome)> done) const {
  return seat_.ask_http(call_options(cell_->all(), path, request, std::move(may_write), true), question_of(request),
                        std::move(done));
}

} // namespace cafnode::session

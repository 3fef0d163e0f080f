#include "actors/session/io_seats.hpp"

#include "actors/venues/http.hpp"
#include "runtime/net/http_pool.hpp"

#include <utility>

namespace cafnode::session {

namespace {

/// Each connection reads its account's whole private stream, so a large pool has to spread over the threads.
constexpr std::size_t lead_for_orders = 16;
constexpr std::size_t lead_for_homes = 256;

class thread_seat final : public connection_seat {
public:
  explicit thread_seat(host::io_seat held)
      : held_{std::move(held)}, pool_{held_.unit().context(), {.idle_connections_max = venues::http_requests_max}} {}

  process::home& home() override { return held_.unit(); }

  std::unique_ptr<net::ws_link> make_link(net::dial_options options, net::link_limits limits,
                                          net::ws_link_handler& handler) override {
    return net::make_ws_link(held_.unit().context(), std::move(options), limits, handler);
  }

  std::unique_ptr<net::http_ask> ask_http(net::http_ask_options options, net::http_question question,
                                          std::function<void(net::http_outcome)> done) override {
    return pool_.ask(std::move(options), std::move(question), std::move(done));
  }

  void close_idle_http() override { pool_.close_idle(); }

private:
  host::io_seat held_;
  net::http_pool pool_;
};

} // namespace

seat_source seats_on(host::io_engine& engine) {
  return [&engine](const std::string&, seat_use use) {
    const auto lead = use == seat_use::home_of_pool ? lead_for_homes : use == seat_use::orders ? lead_for_orders : 0;
    return std::make_shared<thread_seat>(engine.take_seat(lead));
  };
}

} // namespace cafnode::session

#include "actors/session/io_seats.hpp"

#include "actors/orders/trading_thread.hpp"
#include "actors/venues/http.hpp"
#include "runtime/net/http_pool.hpp"

#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>

#include <future>
#include <limits>
#include <utility>

namespace cafnode::session {

namespace {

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
  auto& loop = engine.trading_thread().context();
  std::promise<void> bound;
  auto is_bound = bound.get_future();
  boost::asio::post(loop, [&loop, bound = std::move(bound)]() mutable {
    orders::bind_trading_thread([&loop] { boost::asio::post(loop, [] { orders::run_posted_work(); }); });
    bound.set_value();
  });
  is_bound.wait();
  return [&engine](const std::string&, seat_use use) {
    constexpr std::size_t any_lead = std::numeric_limits<std::uint32_t>::max();
    return std::make_shared<thread_seat>(engine.take_seat(use == seat_use::orders ? any_lead : 0));
  };
}

} // namespace cafnode::session

#include "apps/ctl/check/io_machine_runner.hpp"

#include "actors/session/machine_settings.hpp"
#include "runtime/net/http_pool.hpp"
#include "runtime/net/tls_source.hpp"

#include <boost/asio/io_context.hpp>
#include <boost/asio/steady_timer.hpp>

#include <algorithm>
#include <utility>

namespace cafnode::exchange_check {

struct io_machine_runner::network {
  boost::asio::steady_timer timer;
  net::http_pool pool;
  std::shared_ptr<net::tls_source> trust;
  std::shared_ptr<const net::proxy_options> proxy;

  [[nodiscard]] net::dial_options routed(net::dial_options options) const {
    options.tls_from = trust;
    options.proxy = proxy;
    return options;
  }
};

io_machine_runner::io_machine_runner(boost::asio::io_context& io, const base::clock_source& clock,
                                     const conf::exchange_config& exchange, std::unique_ptr<venues::machine> machine,
                                     session::runner_listener& listener,
                                     std::shared_ptr<const net::proxy_options> proxy,
                                     std::unique_ptr<session::recording::recorder> recorder)
    : network_{std::make_shared<network>(
          network{boost::asio::steady_timer{io}, net::http_pool{io}, nullptr, std::move(proxy)})} {
  if (exchange.url.tls)
    network_->trust = std::make_shared<net::tls_source>(net::tls_client_options{exchange.url.ca_file, true});
  const std::size_t bytes_max = std::max(exchange.limits.frame_bytes_max, exchange.limits.instruments_bytes_max);
  session::runner_tools tools;
  tools.make_link = [this, &io, &exchange, bytes_max](const venues::lane_spec& lane, net::ws_link_handler& handler) {
    return net::make_ws_link(io, network_->routed(session::dial_options_of(exchange, lane)),
                             {bytes_max, exchange.limits.send_queue_bytes_max}, handler);
  };
  tools.make_call = [this, &exchange, bytes_max](const venues::http_request& request, auto may_write, auto done) {
    return network_->pool.ask(
        {network_->routed(session::dial_options_of(exchange, request)), bytes_max, std::move(may_write)},
        session::question_of(request), std::move(done));
  };
  tools.now = [&clock] { return clock.now(); };
  tools.wake = [this] { runner_->step(); };
  tools.wake_in = [this](base::duration wait) {
    network_->timer.expires_after(wait);
    network_->timer.async_wait([this, alive = std::weak_ptr{network_}](const boost::system::error_code& error) {
      if (!error && !alive.expired())
        runner_->step();
    });
  };
  runner_ =
      std::make_unique<session::machine_runner>(std::move(machine), std::move(tools), listener, std::move(recorder));
  runner_->start();
}

io_machine_runner::~io_machine_runner() {
  network_->pool.close_idle();
}

} // namespace cafnode::exchange_check

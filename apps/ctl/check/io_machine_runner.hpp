#pragma once

#include "actors/session/machine_runner.hpp"
#include "conf/node_config.hpp"

#include <memory>

namespace cafnode::exchange_check {

/// A machine_runner on a plain io_context, for tools. It dials the exchange as configured, directly or through `proxy`,
/// and keeps no budget. Of the thread that runs `io`; once it is destroyed, it leaves no work there.
class io_machine_runner {
public:
  /// Dials. All references outlive it.
  io_machine_runner(boost::asio::io_context& io, const base::clock_source& clock, const conf::exchange_config& exchange,
                    std::unique_ptr<venues::machine> machine, session::runner_listener& listener,
                    std::shared_ptr<const net::proxy_options> proxy = {},
                    std::unique_ptr<session::recording::recorder> recorder = {});
  ~io_machine_runner();

  [[nodiscard]] session::machine_runner* operator->() noexcept { return runner_.get(); }

  [[nodiscard]] session::machine_runner& operator*() noexcept { return *runner_; }

private:
  struct network;

  std::shared_ptr<network> network_;
  std::unique_ptr<session::machine_runner> runner_;
};

} // namespace cafnode::exchange_check

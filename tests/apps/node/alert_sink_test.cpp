#include "apps/node/alert_sink.hpp"

#include <doctest/doctest.h>
#include <fmt/format.h>

#include <array>
#include <chrono>
#include <poll.h>
#include <string>
#include <unistd.h>

using namespace cafnode;
using namespace std::chrono_literals;

namespace {

/// A command hook that writes each alert as a line into a pipe.
class command_hook {
public:
  command_hook() { REQUIRE(::pipe(ends_.data()) == 0); }

  ~command_hook() {
    ::close(ends_[0]);
    ::close(ends_[1]);
  }

  [[nodiscard]] conf::alert_config config() const {
    conf::alert_config hooks;
    hooks.command = fmt::format("printenv CAF_NODE_ALERT > /proc/{}/fd/{}", ::getpid(), ends_[1]);
    return hooks;
  }

  [[nodiscard]] std::string next() const {
    std::string line;
    pollfd readable{ends_[0], POLLIN, 0};
    char byte = 0;
    while (::poll(&readable, 1, 20'000) == 1 && ::read(ends_[0], &byte, 1) == 1 && byte != '\n')
      line += byte;
    return line;
  }

private:
  std::array<int, 2> ends_{};
};

observe::event numbered(std::size_t number) {
  observe::event alert;
  alert.cause = std::to_string(number);
  return alert;
}

} // namespace

TEST_CASE("the first hook gets the newest of the earlier alerts, in their order") {
  const command_hook hook;
  node::alert_sink sink{conf::alert_config{}};
  for (std::size_t number = 0; number <= node::alert_sink::waiting_max; ++number)
    sink.raise(numbered(number));
  sink.use({}); // a change of other settings
  sink.use(hook.config());
  for (std::size_t number = 1; number <= node::alert_sink::waiting_max; ++number)
    REQUIRE(hook.next() == observe::to_json(numbered(number)));
}

TEST_CASE("the first hook gets no alert that has waited too long") {
  const command_hook hook;
  node::alert_sink sink{conf::alert_config{}, {}, 0min};
  sink.raise(numbered(1));
  sink.use(hook.config());
  sink.raise(numbered(2));
  CHECK(hook.next() == observe::to_json(numbered(2)));
}

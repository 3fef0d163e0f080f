#include "clients/cpp/client.hpp"

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <doctest/doctest.h>

using namespace cafnode::strategy;

namespace {

template<class Value>
task<void> count_failure(task<outcome<Value>> call, int& failures) {
  const auto result = co_await std::move(call);
  failures += result ? 0 : 1;
}

} // namespace

TEST_CASE("a client can be destroyed while calls are open, whether its loop runs on or not") {
  for (const bool runs_on : {false, true}) {
    int failures = 0;
    boost::asio::io_context loop;
    const boost::asio::ip::tcp::acceptor mute_node{loop, {boost::asio::ip::address_v4::loopback(), 0}};
    client_options options;
    options.nodes = {"127.0.0.1:" + std::to_string(mute_node.local_endpoint().port())};
    std::optional<client> node{std::in_place, loop.get_executor(), options};
    const auto begin = [&](auto call) {
      boost::asio::co_spawn(loop, count_failure(std::move(call), failures),
                            [](const std::exception_ptr& thrown) { CHECK_FALSE(thrown); });
      loop.poll();
    };
    begin(node->connect());
    begin(node->edit("a", number::whole(1)));
    begin(node->cancel_all());
    begin(node->subscribe_budget());
    REQUIRE(failures == 0);
    node.reset();
    if (runs_on)
      loop.run();
    CHECK(failures == (runs_on ? 4 : 0));
  }
}

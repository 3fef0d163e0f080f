#include "bench/gateway_fixture.hpp"

#include "bench/contest.hpp"
#include "bench/processor.hpp"
#include "runtime/net/signing.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <thread>

namespace cafnode::bench {

gateway_fixture::gateway_fixture(std::vector<std::string> launcher)
    : gateway_fixture{{.launcher = std::move(launcher)}, false} {}

gateway_fixture::gateway_fixture(const nodes_plan& plan, bool uses_tls)
    : folder_{std::filesystem::temp_directory_path()},
      tls_{uses_tls ? make_loopback_tls(folder_.path()) : loopback_tls{}},
      exchange_{tls_.server.get()} {
  raise_file_limit();
  if (!plan.waits_for_commits())
    stay_on_processor(1);
  for (const auto at : {passer::relay, passer::control}) {
    const std::array channels{"ticker", "book", "orders"};
    std::vector<std::string> paths;
    for (const auto* each : channels)
      paths.push_back(path(at, each));
    relays_[at] = std::make_unique<bare_relay>(exchange_.port(), paths, tls_,
                                               plan.waits_for_commits() ? std::make_unique<bare_quorum>(folder_.path())
                                                                        : nullptr);
    for (const auto* each : channels)
      exchange_.welcome_relay(each);
  }
  secret_ = add_nodes(plan).make_key("bench");
}

gateway_fixture::~gateway_fixture() {
  leave_processor();
}

gateway_nodes& gateway_fixture::add_nodes(const nodes_plan& plan) {
  auto& added = nodes_.emplace_back(plan, std::filesystem::temp_directory_path(), exchange_.port(), tls_);
  if (!plan.waits_for_commits())
    stay_on_processor(0);
  serve_until("the node connects", [&] { return exchange_.has_wire(added.path(0), "orders"); });
  serve_until(
      "the nodes are ready", [&added] { return added.is_ready(); }, std::chrono::milliseconds{100});
  return added;
}

std::string gateway_fixture::path(passer at, const std::string& channel) const {
  return at == passer::ours ? nodes_.front().path(0) : fmt::format("/{}/{}", static_cast<int>(at), channel);
}

void gateway_fixture::serve_until(std::string_view what, const std::function<bool()>& holds,
                                  std::chrono::microseconds between_looks) {
  const auto until = base::clock::now() + std::chrono::seconds{60}; // under valgrind a node starts slowly
  for (serve(); !holds();) {
    if (!nodes_.back().is_running() || base::clock::now() > until)
      require(false, fmt::format("it never came true that {}{}", what, nodes_.back().logs()));
    const auto next_look = base::clock::now() + between_looks;
    do {
      std::this_thread::sleep_for(std::chrono::microseconds{200});
      serve();
    } while (base::clock::now() < next_look);
  }
}

std::string gateway_fixture::call(strategy_wire& strategy, std::string_view method, std::string_view params) {
  strategy.write(fmt::format(R"({{"jsonrpc":"2.0","id":1,"method":"{}","params":{}}})", method, params));
  std::optional<std::string_view> response;
  serve_until("the node responds", [&] {
    strategy.receive();
    response = strategy.take();
    return response.has_value();
  });
  return std::string{*response};
}

strategy_wire gateway_fixture::log_in(std::size_t place, const std::string& key, const std::string& secret,
                                      int receive_bytes) {
  strategy_wire strategy{nodes().port(place), "/v1", receive_bytes, tls_.client.get()};
  const auto at_ms = now_ms();
  succeed(strategy, "login",
          fmt::format(R"({{"key":"{}","lease_ms":600000,"timestamp_ms":{},"signature":"{}"}})", key, at_ms,
                      net::hmac_hex(secret, fmt::format("{}\n\n", at_ms))));
  return strategy;
}

void gateway_fixture::succeed(strategy_wire& strategy, std::string_view method, std::string_view params) {
  const auto response = call(strategy, method, params);
  require(asks_for("\"result\":", response), fmt::format("{} fails: {}", method, response));
}

strategy_wire gateway_fixture::connect(passer at, const std::string& channel, int receive_bytes) {
  if (at != passer::ours)
    return {relay_port(at), path(at, channel), receive_bytes, tls_.client.get()};
  auto strategy = log_in(0, "bench", secret_, receive_bytes);
  if (channel == "orders") {
    succeed(strategy, "orders.subscribe", "{}");
    return strategy;
  }
  succeed(strategy, "market.subscribe", fmt::format(R"({{"channel":"{}","instrument":"BTC-PERPETUAL"}})", channel));
  serve_until("a reader gets the " + channel, [&] {
    strategy.receive();
    const auto first = strategy.take();
    require(!first || asks_for("\"at_ms\":", *first), fmt::format("a reader got {}", first.value_or("")));
    return first.has_value();
  });
  return strategy;
}

order_wire& gateway_fixture::exchange(passer at, const std::string& channel) {
  return exchange_.wire(path(at, channel), channel);
}

void gateway_fixture::wait_for_rest() const {
  constexpr int looks_needed = 3; // a thread may wake one that was just looked at
  const auto until = base::clock::now() + std::chrono::seconds{20};
  for (int looks = 0; looks < looks_needed;) {
    require(base::clock::now() < until, "the node does not come to rest");
    std::this_thread::sleep_for(std::chrono::milliseconds{1});
    looks = nodes_.front().is_asleep() ? looks + 1 : 0;
  }
}

std::string gateway_fixture::make_key(const gateway_nodes& at, const std::string& name, bool is_read_only) {
  auto secret = at.make_key(name, is_read_only);
  serve_until(
      "each node knows a new key", [&] { return at.has_key(name); }, std::chrono::milliseconds{10});
  return secret;
}

} // namespace cafnode::bench

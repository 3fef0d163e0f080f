#include "bench/gateway_fixture.hpp"

#include "bench/contest.hpp"
#include "bench/order_exchange.hpp"
#include "bench/processor.hpp"
#include "chaos/stage/json_caller.hpp"
#include "runtime/base/time.hpp"
#include "runtime/net/signing.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <fstream>
#include <poll.h>
#include <sys/socket.h>
#include <thread>

namespace cafnode::bench {

namespace {

constexpr std::uint64_t first_change = 204'000'000'000;
constexpr std::int64_t book_depth = 200;

constexpr std::string_view perpetual =
    R"({"instrument_name":"BTC-PERPETUAL","kind":"future","instrument_type":"reversed","is_active":true,)"
    R"("settlement_period":"perpetual","tick_size":0.5,"tick_size_steps":[],"contract_size":10.0,)"
    R"("min_trade_amount":10.0,"base_currency":"BTC","quote_currency":"USD","settlement_currency":"BTC",)"
    R"("expiration_timestamp":32503708800000})";

std::string relay_path(passer at, std::string_view channel) {
  return fmt::format("/{}/{}", static_cast<int>(at), channel);
}

std::string book_frame(std::string_view type, std::uint64_t id, std::string_view bids, std::string_view asks) {
  return fmt::format(R"({{"jsonrpc":"2.0","method":"subscription","params":{{"channel":"book.BTC-PERPETUAL.100ms",)"
                     R"("data":{{"timestamp":{},"type":"{}","change_id":{},)"
                     R"("instrument_name":"BTC-PERPETUAL","bids":[{}],"asks":[{}]{}}}}}}})",
                     gateway_fixture::now_ms(), type, id, bids, asks,
                     type == "change" ? fmt::format(R"(,"prev_change_id":{})", id - 1) : "");
}

std::string book_side(std::int64_t step) {
  std::vector<std::string> levels;
  for (std::int64_t level = 1; level <= book_depth; ++level)
    levels.push_back(fmt::format(R"(["new",{}.0,46110.0])", gateway_fixture::mark_price + level * step));
  return fmt::to_string(fmt::join(levels, ","));
}

} // namespace

gateway_fixture::gateway_fixture(std::vector<std::string> launcher)
    : folder_{std::filesystem::temp_directory_path()}, listener_{listen_on_loopback(exchange_port_)} {
  raise_file_limit();
  stay_on_processor(1);
  for (const auto at : {passer::relay, passer::control}) {
    const std::array channels{"ticker", "book", "orders"};
    std::vector<std::string> paths;
    for (const auto* each : channels)
      paths.push_back(relay_path(at, each));
    relays_[at] = std::make_unique<bare_relay>(exchange_port_, paths);
    for (const auto* each : channels)
      channels_[{at, each}] = wires_.emplace_back(std::make_unique<order_wire>(listener_.get())).get();
  }
  for (const auto at : all_passers)
    changes_[at] = first_change;
  start_node(std::move(launcher));
  stay_on_processor(0);
  serve_until("the node connects", [this] { return channels_.contains({passer::ours, "orders"}); });
  make_key();
}

gateway_fixture::~gateway_fixture() {
  node_.kill(); // its exchange no longer answers
  leave_processor();
}

std::filesystem::path gateway_fixture::program_folder() {
  return std::filesystem::read_symlink("/proc/self/exe").parent_path();
}

void gateway_fixture::start_node(std::vector<std::string> command) {
  ::setenv("CAF_BENCH_SECRET", "secret", 1);
  static_cast<void>(base::descriptor{listen_on_loopback(gateway_port_)});
  std::ofstream{folder_.path() + "/node.yaml"} << fmt::format(R"(apiVersion: caf-node/v1
kind: Node
node: {{io_threads: 1}}
control: {{port: 0, socket: "{}/node.sock"}}
gateway: {{port: {}, sockets_max: 1024}}
exchanges:
  - name: deribit
    venue: deribit
    url: ws://127.0.0.1:{}/ours
    auth: {{method: client_credentials, client_id: bench, client_secret: {{from: env, name: CAF_BENCH_SECRET}}}}
    heartbeat: {{silence_limit: 10m}}
    rate: {{matching: {{per_second: 100000, burst: 100000}}}}
    orders: {{durability: none}}
    connections: [{{name: quotes}}]
)",
                                                              folder_.path(), gateway_port_, exchange_port_);
  command.insert(command.end(), {program_folder() / "caf-node", "--config", folder_.path() + "/node.yaml"});
  auto node =
      chaos::program::run({command.front(), {command.begin() + 1, command.end()}, folder_.path() + "/node.log"});
  require(node.has_value(), "caf-node does not start");
  node_ = std::move(node).value();
}

void gateway_fixture::make_key() {
  const chaos::json_caller node{folder_.path() + "/node.sock"};
  serve_until("the node answers", [&node] { return node.call("GET", "/api/v1/gateway").has_value(); });
  const auto key = node.call("POST", "/api/v1/keys",
                             R"({"name":"bench","lease_ms":600000,"max_amount":"100","max_value":"1000",)"
                             R"("collar_percent":"10","max_position":"1000","max_rate":100000})");
  require(key.has_value(), "the node makes no key");
  secret_ = chaos::text_in(key.value(), "secret");
}

void gateway_fixture::serve_until(std::string_view what, const std::function<bool()>& holds) {
  const auto until = base::clock::now() + std::chrono::seconds{60}; // under valgrind a node starts slowly
  for (serve(); !holds(); serve()) {
    if (!node_.is_running() || base::clock::now() > until) {
      std::string log;
      std::getline(std::ifstream{folder_.path() + "/node.log"}, log, '\0');
      require(false, fmt::format("it never came true that {}; the node's log:\n{}", what, log));
    }
    std::this_thread::sleep_for(std::chrono::microseconds{200});
  }
}

void gateway_fixture::serve() {
  if (pollfd dials{listener_.get(), POLLIN, 0}; ::poll(&dials, 1, 0) > 0)
    wires_.push_back(std::make_unique<order_wire>(listener_.get()));
  std::erase_if(wires_, [this](const auto& wire) {
    try {
      while (const auto request = wire->path() == "/ours" ? wire->try_read() : std::nullopt)
        answer(*wire, *request);
      return false;
    } catch (const std::runtime_error&) { // the connection that read the instruments ends
      require(std::ranges::none_of(channels_, [&wire](const auto& each) { return each.second == wire.get(); }),
              "the node has ended a connection to the exchange");
      return true;
    }
  });
}

void gateway_fixture::answer(order_wire& wire, std::string_view request) {
  if (asks_for("get_instruments", request))
    return wire.write(
        fmt::format(R"({{"jsonrpc":"2.0","id":{},"result":[{}]}})", value_of("\"id\":", request), perpetual));
  wire.write(asks_for("\"private/buy\"", request) ? ended_order(request, 0) : reply_to(request));
  if (asks_for("get_open_orders", request))
    channels_[{passer::ours, "orders"}] = &wire;
  if (asks_for("/subscribe\"", request) && asks_for("\"ticker.", request)) {
    channels_[{passer::ours, "ticker"}] = &wire;
    wire.write(ticker(now_ms()));
  }
  if (asks_for("/subscribe\"", request) && asks_for("\"book.", request)) {
    channels_[{passer::ours, "book"}] = &wire;
    wire.write(book_frame("snapshot", ++changes_[passer::ours], book_side(-1), book_side(1)));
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

strategy_wire gateway_fixture::connect(passer at, const std::string& channel, int receive_bytes) {
  if (at != passer::ours)
    return {relays_.at(at)->port(), relay_path(at, channel), receive_bytes};
  strategy_wire strategy{gateway_port_, "/v1", receive_bytes};
  const auto succeed = [&](std::string_view method, const std::string& params) {
    const auto response = call(strategy, method, params);
    require(asks_for("\"result\":", response), fmt::format("{} fails: {}", method, response));
  };
  const auto at_ms = now_ms();
  succeed("login", fmt::format(R"({{"key":"bench","lease_ms":600000,"timestamp_ms":{},"signature":"{}"}})", at_ms,
                               net::hmac_hex(secret_, fmt::format("{}\n\n", at_ms))));
  if (channel == "orders") {
    succeed("orders.subscribe", "{}");
    return strategy;
  }
  succeed("market.subscribe", fmt::format(R"({{"channel":"{}","instrument":"BTC-PERPETUAL"}})", channel));
  serve_until("a reader gets the " + channel, [&] {
    strategy.receive();
    const auto first = strategy.take();
    require(!first || asks_for("\"at_ms\":", *first), fmt::format("a reader got {}", first.value_or("")));
    return first.has_value();
  });
  return strategy;
}

order_wire& gateway_fixture::exchange(passer at, const std::string& channel) {
  return *channels_.at({at, channel});
}

std::uint64_t gateway_fixture::now_ms() {
  return static_cast<std::uint64_t>(std::chrono::system_clock::now().time_since_epoch() / std::chrono::milliseconds{1});
}

std::string gateway_fixture::ticker(std::uint64_t at_ms) {
  // As recorded, with the length of a real one.
  return fmt::format(
      R"({{"jsonrpc":"2.0","method":"subscription","params":{{"channel":"ticker.BTC-PERPETUAL.100ms","data":{{)"
      R"("timestamp":{},"stats":{{"volume_usd":96383940.0,"volume":1423.5,"price_change":-0.4213,)"
      R"("low":59010.5,"high":60420.0}},"state":"open","settlement_price":59810.22,"open_interest":1002034570,)"
      R"("min_price":58402.5,"max_price":61425.0,"mark_price":{}.61,"last_price":60001.0,)"
      R"("instrument_name":"BTC-PERPETUAL","index_price":60004.3,"funding_8h":1.423e-5,)"
      R"("estimated_delivery_price":60004.3,"current_funding":0.0,"best_bid_price":59999.0,)"
      R"("best_bid_amount":42310.0,"best_ask_price":60001.0,"best_ask_amount":18760.0}}}}}})",
      at_ms, mark_price);
}

std::string gateway_fixture::next_change(passer at) {
  const auto id = ++changes_[at];
  const auto amount = 10 * (id % 1'000 + 1);
  const auto between = [](std::uint64_t turn) { return mark_price - 2 - static_cast<std::int64_t>(turn % 50); };
  return book_frame("change", id,
                    fmt::format(R"(["change",{}.0,{}.0],["new",{}.5,50.0],["delete",{}.5,0.0])", mark_price - 1, amount,
                                between(id), between(id - 1)),
                    fmt::format(R"(["change",{}.0,{}.0])", mark_price + 1, amount));
}

void gateway_fixture::wait_for_rest() const {
  constexpr int looks_needed = 3; // a thread may wake one that was just looked at
  const auto is_asleep = [](const std::filesystem::directory_entry& thread) {
    std::string line;
    std::getline(std::ifstream{thread.path() / "stat"}, line);
    return line.find(") S ") != std::string::npos;
  };
  const auto until = base::clock::now() + std::chrono::seconds{20};
  for (int looks = 0; looks < looks_needed;) {
    require(base::clock::now() < until, "the node does not come to rest");
    std::this_thread::sleep_for(std::chrono::milliseconds{1});
    looks =
        std::ranges::all_of(std::filesystem::directory_iterator{fmt::format("/proc/{}/task", node_.id())}, is_asleep)
            ? looks + 1
            : 0;
  }
}

double gateway_fixture::node_bytes() const {
  std::ifstream memory{fmt::format("/proc/{}/smaps_rollup", node_.id())};
  double kib = 0;
  for (std::string word; memory >> word;)
    if (word == "Anonymous:")
      memory >> kib;
  require(kib > 0, "the node's memory cannot be read");
  return kib * 1024;
}

} // namespace cafnode::bench

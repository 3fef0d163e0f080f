#include "bench/continents_bench.hpp"

#include "bench/contest.hpp"
#include "bench/distant_ports.hpp"
#include "bench/order_exchange.hpp"
#include "bench/pool_bed.hpp"
#include "bench/strategy_wire.hpp"
#include "chaos/judge/exchange_story.hpp"
#include "chaos/run/node_text.hpp"
#include "runtime/net/signing.hpp"

#include <boost/json/parse.hpp>
#include <fmt/format.h>

#include <thread>

namespace cafnode::bench {

namespace {

using namespace std::chrono_literals;

constexpr std::string_view near_node = "node-3"; // in Frankfurt
constexpr std::size_t continents_warm_up = 3;
constexpr std::int64_t first_quote = 40'000; // far below the market
constexpr auto request_pause = 400ms;        // keeps one request after the other within the account's rate

/// A strategy, or a client of the exchange itself.
class quoter {
public:
  quoter(std::uint16_t port, bool is_bare) : wire_{port, is_bare ? "/ws/api/v2" : "/v1"}, is_bare_{is_bare} {}

  /// Gives the request's ID.
  std::string send(std::string_view method, std::string_view params) {
    wire_.write(fmt::format(R"({{"jsonrpc":"2.0","id":{},"method":"{}","params":{}}})", ++last_id_, method, params));
    return std::to_string(last_id_);
  }

  /// The next response; good until the next call.
  std::string_view response() {
    for (;;)
      if (const auto message = wire_.read(); !asks_for(R"("method":)", message.substr(0, 40)))
        return message;
  }

  std::string call(std::string_view method, std::string_view params) {
    send(method, params);
    std::string got{response()};
    require(asks_for(R"("result":)", got), fmt::format("{} fails: {}", method, got));
    return got;
  }

  void place(std::int64_t price) {
    const auto got =
        is_bare_
            ? call("private/buy", fmt::format(R"({{"instrument_name":"BTC-PERPETUAL","amount":10,"price":{}}})", price))
            : call("order.place", fmt::format(R"({{"id":"q{0}","first":true,"instrument":"BTC-PERPETUAL",)"
                                              R"("side":"buy","amount":10,"price":{0}}})",
                                              price));
    require(asks_for(R"("open")", got), "an order does not rest: " + got);
    order_ = is_bare_ ? value_of(R"("order_id":")", got) : fmt::format("q{}", price);
  }

  [[nodiscard]] std::string edit_params(std::int64_t price) const {
    return fmt::format(R"({{"{}":"{}","amount":10,"price":{}}})", is_bare_ ? "order_id" : "id", order_, price);
  }

  void edit(std::int64_t price) {
    const auto got = call(is_bare_ ? "private/edit" : "order.edit", edit_params(price));
    require(asks_for(std::to_string(price), got), "an edit has another price: " + got);
  }

  void cancel() {
    const auto got = call(is_bare_ ? "private/cancel" : "order.cancel",
                          fmt::format(R"({{"{}":"{}"}})", is_bare_ ? "order_id" : "id", order_));
    require(asks_for(R"("cancelled")", got), "an order is not cancelled: " + got);
  }

  /// Sends an order that crosses the book, and returns at its fill. A strategy's response may still be unread then.
  void trade(std::string_view side) {
    const auto price = side == "buy" ? 60'600 : 59'400;
    if (is_bare_) {
      const auto got = call(fmt::format("private/{}", side),
                            fmt::format(R"({{"instrument_name":"BTC-PERPETUAL","amount":10,"price":{},)"
                                        R"("time_in_force":"immediate_or_cancel"}})",
                                        price));
      return require(asks_for("trade_id", got), "an order has not traded: " + got);
    }
    const auto id = send("order.place", fmt::format(R"({{"id":"m{}","first":true,"instrument":"BTC-PERPETUAL",)"
                                                    R"("side":"{}","amount":10,"price":{},"tif":"ioc"}})",
                                                    last_id_ + 1, side, price));
    is_response_due_ = true;
    for (auto message = wire_.read(); !asks_for("trade_id", message) || !asks_for(fmt::format(R"("m{}")", id), message);
         message = wire_.read()) {
      require(!asks_for(R"("error":)", message), fmt::format("an order fails: {}", message));
      is_response_due_ = is_response_due_ && !asks_for(R"("result":)", message);
    }
  }

  /// Reads what has come meanwhile, so that the next measurement does not.
  void catch_up() {
    if (std::exchange(is_response_due_, false))
      static_cast<void>(response());
    while (wire_.take() || wire_.receive()) {
    }
  }

private:
  strategy_wire wire_;
  bool is_bare_;
  bool is_response_due_ = false;
  std::uint64_t last_id_ = 0;
  std::string order_;
};

struct quote_times {
  std::map<std::string, std::vector<double>> us; // by kind of request
  std::map<std::int64_t, std::int64_t> sent_us;  // by the price of an order, on the clock of the audit log
};

/// Three nodes, a pool, and a key with every limit.
class continents_bed {
public:
  explicit continents_bed(conf::pool_durability durability)
      : bed_{stage_of(durability), std::filesystem::temp_directory_path(),
             [this](conf::node_config& node) { adjust(node); }} {
    if (durability == conf::pool_durability::direct)
      bed_.wait_for("the home is in Frankfurt", [this] { return chaos::text_in(bed_.pool(), "home") == near_node; });
    bed_.rest(2s);
  }

  [[nodiscard]] quoter strategy() {
    const auto key = bed_.ask(std::string{near_node}, "POST", "/api/v1/keys",
                              R"({"name":"bench","lease_ms":600000,"max_amount":"100","max_value":"1000",)"
                              R"("collar_percent":"50","max_position":"1000","max_rate":100})");
    quoter made{gateway_port_, false};
    const auto at_ms = std::chrono::system_clock::now().time_since_epoch() / 1ms;
    made.call("login",
              fmt::format(R"({{"key":"bench","lease_ms":600000,"early":true,"timestamp_ms":{},"signature":"{}"}})",
                          at_ms, net::hmac_hex(chaos::text_in(key, "secret"), fmt::format("{}\n\n", at_ms))));
    made.call("orders.subscribe", "{}");
    made.call("market.subscribe", R"({"channel":"ticker","instrument":"BTC-PERPETUAL"})");
    bed_.rest(2s); // for the mark price
    return made;
  }

  /// On an account of its own.
  [[nodiscard]] quoter bare_client() const {
    quoter made{near_port_, true};
    made.call("public/auth",
              fmt::format(R"({{"grant_type":"client_credentials","client_id":"{}","client_secret":"{}"}})",
                          chaos::account_name(1), chaos::account_secret(1)));
    return made;
  }

  /// One request of each kind. `price` is that of no other round.
  void quote(quoter& client, std::int64_t price, quote_times& times) {
    const auto measure = [&](const std::string& kind, const auto& request) {
      std::this_thread::sleep_for(request_pause);
      client.catch_up();
      const auto began_us = bed_.stage().now_us();
      request();
      times.us[kind].push_back(static_cast<double>(bed_.stage().now_us() - began_us));
      return began_us;
    };
    times.sent_us[price] = measure("place", [&] { client.place(price); });
    measure("edit", [&] { client.edit(price + 1); });
    measure("cancel", [&] { client.cancel(); });
    measure("fill", [&] { client.trade(times.us["fill"].size() % 2 == 0 ? "buy" : "sell"); });
  }

  [[nodiscard]] figures figures_of(quote_times times) {
    for (const auto& [id, order] : chaos::read_audit(bed_.stage().audit()).orders)
      for (const auto& [price, sent_us] : times.sent_us)
        if (order.price == base::numeric::parse(std::to_string(price + 1)).value())
          times.us["at_exchange"].push_back(static_cast<double>(order.placed_us - sent_us));
    require(times.us["at_exchange"].size() == times.sent_us.size(), "the exchange has not got each order once");
    auto all = percentiles(times.us["place"]);
    all.resize(2);
    for (const std::string kind : {"at_exchange", "edit", "cancel", "fill"})
      all.emplace_back(kind + "_p50_us", *find_figure(percentiles(times.us[kind]), "p50_us"));
    return all;
  }

  /// Of the rate that the nodes may use of the account, with one edit after the other.
  [[nodiscard]] double rate_percent(quoter& client) {
    constexpr auto burst_spent = 10s, measured = 10s;
    client.catch_up();
    client.place(first_quote - 1'000);
    std::int64_t edits = 0, counted = 0;
    const auto began = base::clock::now();
    for (; base::clock::now() < began + burst_spent + measured; ++edits) {
      client.edit(first_quote - 1'001 - edits % 2);
      counted += base::clock::now() >= began + burst_spent ? 1 : 0;
    }
    const std::chrono::duration<double> took = base::clock::now() - began - burst_spent;
    return 100 * static_cast<double>(counted) / took.count() / usable_per_second_;
  }

  /// Places quotes, and kills the node in Frankfurt. Gives the time until the exchange has them all again.
  [[nodiscard]] double recovery_ms(quoter& client) {
    constexpr std::int64_t quotes = 4;
    for (std::int64_t quote = 0; quote < quotes; ++quote) {
      client.place(first_quote + quote);
      std::this_thread::sleep_for(request_pause);
    }
    bed_.rest(1s); // a direct pool restores only what its log has
    const auto killed_us = bed_.stage().now_us();
    bed_.stage().kill(std::string{near_node});
    auto restored_us = killed_us;
    bed_.wait_for("the lost quotes are placed again", [&] {
      std::int64_t live = 0;
      for (const auto& [id, order] : chaos::read_audit(bed_.stage().audit()).orders)
        if (order.lives() && order.price >= base::numeric::whole(first_quote) &&
            order.price < base::numeric::whole(first_quote + quotes)) {
          ++live;
          restored_us = std::max(restored_us, order.placed_us);
        }
      require(live <= quotes, "a quote rests twice");
      return live == quotes && restored_us > killed_us;
    });
    return static_cast<double>(restored_us - killed_us) / 1000;
  }

private:
  static chaos::script_stage stage_of(conf::pool_durability durability) {
    chaos::script_stage stage;
    stage.nodes = stage.connections = 3;
    stage.apart = chaos::distances::continents;
    stage.pool.emplace().durability = durability;
    return stage;
  }

  void adjust(conf::node_config& node) {
    auto& exchange = node.exchanges.front();
    exchange.url.port =
        ways_.port_for(node.name, exchange.url.port, 1ms * chaos::ways_to_london_ms.at(place_of_region(node.region)));
    node.cluster.preferred = node.region == chaos::region_names.front(); // as in the demo
    if (node.name != near_node)
      return;
    static_cast<void>(base::descriptor{listen_on_loopback(gateway_port_)});
    node.gateway.port = gateway_port_;
    near_port_ = exchange.url.port;
    usable_per_second_ = exchange.rate.matching_per_second * exchange.rate.use_percent / 100.0;
  }

  distant_ports ways_;
  std::uint16_t gateway_port_ = 0;
  std::uint16_t near_port_ = 0;
  double usable_per_second_ = 0;
  pool_bed bed_; // starts the nodes, so it is the last
};

/// A commit takes over 200 ms from Frankfurt, so a request that is answered within half of that has waited for none.
double ahead_percent(const quote_times& times) {
  constexpr double commit_half_us = 100'000;
  double all = 0, ahead = 0;
  for (const auto& [kind, samples] : times.us) {
    all += static_cast<double>(samples.size());
    ahead += static_cast<double>(std::ranges::count_if(samples, [](double us) { return us < commit_half_us; }));
  }
  return 100 * ahead / all;
}

figures quorum_figures(std::size_t rounds) {
  continents_bed bed{conf::pool_durability::quorum};
  auto strategy = bed.strategy();
  quote_times times;
  for (std::size_t round = 0; round <= rounds; ++round) {
    progress("rounds of quorum", round, rounds);
    if (round == 1)
      times = {};
    bed.quote(strategy, first_quote + 2 * static_cast<std::int64_t>(round), times);
  }
  auto all = bed.figures_of(times);
  all.emplace_back("ahead_percent", ahead_percent(times));
  return all;
}

figures recovery_figures(conf::pool_durability durability, std::size_t rounds) {
  std::vector<double> times_ms;
  while (times_ms.size() < rounds) {
    progress("rounds", times_ms.size(), rounds);
    continents_bed cluster{durability};
    auto strategy = cluster.strategy();
    times_ms.push_back(cluster.recovery_ms(strategy));
  }
  std::ranges::sort(times_ms);
  return {{"live_again_p50_ms", times_ms[rounds / 2]}, {"live_again_max_ms", times_ms.back()}};
}

} // namespace

bench_case continents_recovery_case(std::size_t rounds) {
  return {"continents_recovery",
          recovery_figures(conf::pool_durability::direct, rounds),
          {{"quorum", recovery_figures(conf::pool_durability::quorum, rounds)}},
          {{"live_again_p50_ms", "live_again"}},
          {}};
}

bench_case continents_case(std::size_t rounds) {
  auto quorum = quorum_figures(std::max<std::size_t>(rounds / 3, 1));
  continents_bed bed{conf::pool_durability::direct};
  auto strategy = bed.strategy();
  auto client = bed.bare_client();
  quote_times ours, bare;
  auto price = first_quote;
  for (std::size_t round = 0; round < continents_warm_up + rounds; ++round) {
    progress("rounds of direct", round, continents_warm_up + rounds);
    if (round == continents_warm_up)
      ours = bare = {};
    run_in_drawn_order({[&] { bed.quote(strategy, price += 2, ours); }, [&] { bed.quote(client, price += 2, bare); }});
  }
  bench_case done{"continents",
                  bed.figures_of(ours),
                  {{"client", bed.figures_of(bare)}, {"quorum", std::move(quorum)}},
                  {{"p50_us", "p50"}, {"edit_p50_us", "edit"}, {"cancel_p50_us", "cancel"}, {"fill_p50_us", "fill"}},
                  {{"client", "p50", 1.25},
                   {"", "later_at_exchange_us", 2'000},
                   {"", "later_answer_us", 3'000},
                   {"", "later_fill_us", 3'000},
                   {"", "ahead_percent", 99, true},
                   {"", "rate_percent", 80, true}}};
  for (const auto& [name, figure] : decltype(done.ratios){{"later_at_exchange_us", "at_exchange_p50_us"},
                                                          {"later_answer_us", "p50_us"},
                                                          {"later_fill_us", "fill_p50_us"}})
    done.ours.emplace_back(name, *find_figure(done.ours, figure) - *find_figure(done.peers.front().second, figure));
  done.ours.emplace_back("ahead_percent", ahead_percent(ours));
  done.ours.emplace_back("rate_percent", bed.rate_percent(strategy));
  return done;
}

} // namespace cafnode::bench

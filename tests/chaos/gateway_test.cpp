#include "chaos/network/virtual_network.hpp"
#include "chaos/run/world.hpp"
#include "chaos/world/memory_socket.hpp"
#include "runtime/net/signing.hpp"

#include <boost/json.hpp>
#include <doctest/doctest.h>
#include <fmt/format.h>

using namespace cafnode;
using namespace cafnode::chaos;
using namespace std::chrono_literals;

namespace {

/// Three nodes in three regions, with a pool and the key `maker`, which needs no lease.
struct gateway_cluster {
  static world_plan plan(distances apart) {
    world_plan made;
    for (std::size_t place = 0; place < 3; ++place) {
      auto& node = made.nodes.emplace_back();
      node.name = fmt::format("node-{}", place + 1);
      node.seed = node.region = place;
    }
    made.cluster = {apart, 1, false};
    made.pool = {2, {}, 450ms};
    return made;
  }

  explicit gateway_cluster(distances apart = distances::continents) : where{plan(apart)} {
    for (const auto& each : where.computers())
      each->serve_strategies();
    where.time().pass(15s);
    change(risk::command::create_key{{.name = "maker", .secret = base::secret{"secret"}, .lease_ms = 0}});
  }

  void change(const risk::command::any& what) {
    where.computers().front()->node()->strategies().change(what, 2s, [](const auto&) {});
    where.time().pass(2s);
  }

  /// Cuts the last node off from the others, and gives what heals that.
  std::function<void()> cut_off_last() {
    way_fault fault{{{0, 2}, {2, 0}, {1, 2}, {2, 1}}, {}};
    fault.weather.is_cut = true;
    return where.network()->strike(fault);
  }

  world where;
};

/// A client that does only what its test says.
class scripted_client {
public:
  scripted_client(world& where, std::size_t node) : world_{where} {
    socket = where.computers().at(node)->dial_gateway(
        100us, {[] {}, [this](const std::string& text) { messages.push_back(boost::json::parse(text).as_object()); },
                [] {}, [this](const std::string& why) { closed_by = why; }});
    where.time().pass(1ms);
  }

  ~scripted_client() { socket->hang_up(); }

  std::int64_t send(std::string_view method, boost::json::object params = {}) {
    socket->write(boost::json::serialize(
        boost::json::object{{"jsonrpc", "2.0"}, {"id", ++last_id_}, {"method", method}, {"params", params}}));
    return last_id_;
  }

  /// Its result or its error; empty: none came within 5 s.
  boost::json::object response_to(std::int64_t id) {
    for (const auto end = world_.time().now() + 5s; world_.time().now() < end; world_.time().pass(200us))
      for (const auto& each : messages)
        if (each.contains("id") && each.at("id") == id)
          return each.at(each.contains("result") ? "result" : "error").as_object();
    return {};
  }

  boost::json::object call(std::string_view method, boost::json::object params = {}) {
    return response_to(send(method, std::move(params)));
  }

  boost::json::object log_in(std::optional<std::int64_t> lease_ms, std::string_view key = "maker") {
    const auto now_ms = base::to_unix_ms(world_.time().agenda().now().wall);
    boost::json::object params{
        {"key", key}, {"timestamp_ms", now_ms}, {"signature", net::hmac_hex("secret", fmt::format("{}\n\n", now_ms))}};
    if (lease_ms)
      params["lease_ms"] = *lease_ms;
    return call("login", std::move(params));
  }

  /// The parameters of its notifications of that name.
  [[nodiscard]] std::vector<boost::json::object> told(const char* method) const {
    std::vector<boost::json::object> found;
    for (const auto& each : messages)
      if (each.contains("method") && each.at("method") == method)
        found.push_back(each.at("params").as_object());
    return found;
  }

  std::shared_ptr<memory_socket> socket;
  std::vector<boost::json::object> messages;
  std::string closed_by;

private:
  world& world_;
  std::int64_t last_id_ = 0;
};

boost::json::object buy_order(std::string_view id) {
  return {{"id", id}, {"instrument", "BTC-PERPETUAL"}, {"side", "buy"}, {"amount", "10"}, {"price", "50000"}};
}

} // namespace

SCENARIO("an order that is held up on a stalled socket and repeated at another node is placed once") {
  gateway_cluster three;
  scripted_client first{three.where, 0}, second{three.where, 1};
  CHECK(first.log_in(20'000).at("lease") == second.log_in(20'000).at("lease"));
  first.socket->stall_to_node(three.where.time().now() + 3s);
  const auto late = first.send("order.place", buy_order("a"));
  const auto placed = second.call("order.place", buy_order("a"));
  CHECK(first.messages.size() == 1);
  CHECK(first.response_to(late).at("order").at("order_id") == placed.at("order").at("order_id"));
  CHECK(three.where.desk().open_orders("sim-key").size() == 1);
}

SCENARIO("a cut socket loses the request that is on its way") {
  gateway_cluster three;
  scripted_client client{three.where, 0};
  REQUIRE(client.log_in(20'000).at("ready") == true);
  const auto lost = client.send("order.place", buy_order("a"));
  client.socket->cut();
  CHECK(client.response_to(lost).empty());
  CHECK(client.closed_by == "the connection was lost");
  CHECK(three.where.desk().open_orders("sim-key").empty());
}

SCENARIO("a virtual node that stops sends its clients away, and serves them again after its next start") {
  gateway_cluster three;
  auto& host = *three.where.computers().back();
  scripted_client before{three.where, 2};
  REQUIRE(before.log_in(20'000).at("ready") == true);
  host.stop();
  three.where.time().pass(20s);
  CHECK(before.closed_by.starts_with("close 1012"));
  CHECK(scripted_client{three.where, 2}.closed_by == "the connection was refused");
  host.start();
  three.where.time().pass(10s);
  CHECK(scripted_client{three.where, 2}.log_in(20'000).at("ready") == true);
}

SCENARIO("a request is refused as lease_ended only if the lease has ended") {
  gateway_cluster three;
  scripted_client client{three.where, 0};
  const auto lease = client.log_in(2'000).at("lease");
  three.where.time().pass(2s); // the countdown has just run out, and the log does not know yet
  const auto late = client.send("order.place", buy_order("a"));

  WHEN("a renewal saves the lease") {
    CHECK(client.call("lease.renew").at("lease") == lease);
    CHECK(client.response_to(late).at("data").at("reason") == "expired");
  }
  WHEN("none does") {
    CHECK(client.response_to(late).at("data").at("reason") == "lease_ended");
    CHECK(client.call("lease.renew").at("lease") != lease);
  }
  CHECK(three.where.desk().open_orders("sim-key").empty());
}

SCENARIO("a node that could not hold a lease at the login does not call that lease ended") {
  gateway_cluster three;
  scripted_client first{three.where, 0}, second{three.where, 2};
  const auto lease = first.log_in(30'000).at("lease");
  const auto heal = three.cut_off_last();
  three.where.time().pass(3s);
  REQUIRE(second.log_in(30'000).at("ready") == false);
  heal();
  three.where.time().pass(10s);
  REQUIRE(three.where.computers().back()->node()->strategies().is_current());
  CHECK(second.call("order.place", buy_order("a")).at("data").at("reason") == "not_master");
  CHECK(second.call("lease.renew").at("lease") == lease);
  CHECK(second.call("order.place", buy_order("a")).contains("order"));
}

SCENARIO("a node that was just cut off gives no snapshot that is older than what the client has read") {
  for (auto phase = 0ms; phase < 1s; phase += 100ms) { // of the node's own lease
    gateway_cluster three{distances::metro};
    three.where.time().pass(phase);
    scripted_client client{three.where, 2};
    REQUIRE(client.log_in(std::nullopt).at("ready") == true);
    const auto stream = client.call("orders.subscribe").at("stream");
    static_cast<void>(three.cut_off_last());
    CHECK(client.call("orders.subscribe", {{"stream", stream}, {"after", 1}}) == boost::json::object{});
    CHECK(client.closed_by.starts_with("close 1013"));
  }
}

SCENARIO("only a client that has asked is told of the strictest halt that its key meets") {
  gateway_cluster three;
  scripted_client asking{three.where, 1}, older{three.where, 1};
  asking.log_in({});
  older.log_in({});
  older.call("orders.subscribe");
  asking.call("status.subscribe");
  three.change(risk::command::halt{"key:maker", {.mode = risk::halt_mode::reduce_only}});
  three.change(risk::command::halt{"pool:quotes", {.reason = "a drill"}});
  three.change(risk::command::resume{"pool:quotes"});
  three.change(risk::command::resume{"key:maker"});
  std::vector<std::string> modes;
  for (const auto& each : asking.told("halt"))
    modes.emplace_back(each.at("mode").as_string());
  REQUIRE(fmt::to_string(fmt::join(modes, " ")) == "none reduce_only halted reduce_only none");
  CHECK(asking.told("halt").at(2).at("reason") == "a drill");
  CHECK((asking.told("connection").size() == 1 && asking.told("budget").empty()));
  CHECK(older.messages.size() == 2);
}

SCENARIO("the budget shows what orders have taken of a key's rate, and that a node has not told its quota") {
  gateway_cluster three{distances::none};
  three.change(risk::command::set_limits{.scope = "key:maker", .rate = 2});
  scripted_client client{three.where, 0};
  client.log_in({});
  client.call("status.subscribe", {{"budget", true}});
  client.send("order.place", buy_order("a"));
  client.send("order.place", buy_order("b"));
  three.where.time().pass(2s);
  std::vector<std::int64_t> left;
  for (const auto& each : client.told("budget"))
    if (const auto now_left = each.at("rate_left").as_int64(); left.empty() || left.back() != now_left)
      left.push_back(now_left);
  CHECK(left == std::vector<std::int64_t>{2, 0, 1, 2});
  CHECK(client.told("budget").back().at("complete") == false); // virtual gateways cannot ask each other
}

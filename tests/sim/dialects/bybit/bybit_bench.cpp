#include "tests/sim/dialects/bybit/bybit_bench.hpp"

#include "sim/host/signature.hpp"

#include <boost/json/serialize.hpp>

namespace cafnode::sim::bybit::test {

bench::bench(object settings, std::int64_t market_tick_ms)
    : dialect_bench{"bybit", "/topic", std::move(settings), market_tick_ms} {
  trade = &log_in("/v5/trade");
  stream = &log_in("/v5/private");
  REQUIRE(text_at(subscribe(*stream, {"order", "execution", "position", "wallet"}), "/success") == "true");
}

peer& bench::log_in(const std::string& path, const std::string& key) {
  peer& made = open(path);
  ask(made, login_request(key, "sim-secret" + key.substr(std::string_view{"sim-key"}.size()), now_ms() + 1'000));
  return made;
}

json bench::login_request(const std::string& key, const std::string& secret, std::int64_t expires_ms) const {
  const std::string signature = hmac_sha256_hex(secret, "GET/realtime" + std::to_string(expires_ms));
  return object{{"op", "auth"}, {"args", boost::json::array{key, expires_ms, signature}}};
}

json bench::subscribe(peer& on, boost::json::array topics) {
  return ask(on, object{{"req_id", "s"}, {"op", "subscribe"}, {"args", std::move(topics)}});
}

object bench::order_request(std::string_view op, const object& args, std::int64_t age_ms) const {
  object all{{"category", "linear"}, {"symbol", "BTCUSDT"}};
  if (op == "order.create")
    all.insert({{"side", "Buy"}, {"orderType", "Limit"}, {"qty", "0.01"}, {"price", "50000"}});
  for (const auto& each : args)
    all[each.key()] = each.value();
  boost::json::array one;
  one.push_back(std::move(all));
  return {{"op", op},
          {"args", std::move(one)},
          {"header", object{{"X-BAPI-TIMESTAMP", std::to_string(now_ms() - age_ms)}, {"X-BAPI-RECV-WINDOW", "1000"}}}};
}

std::string bench::place(std::string_view label, object args) {
  args["orderLinkId"] = label;
  const json answer = create(args);
  REQUIRE(text_at(answer, "/retMsg") == "OK");
  return text_at(answer, "/data/orderId");
}

http_call bench::signed_call(const std::string& target, const std::string& body, std::int64_t age_ms) const {
  http_call made;
  made.method = body.empty() ? "GET" : "POST";
  made.aim_at(target);
  made.body = body;
  const std::string timestamp = std::to_string(now_ms() - age_ms);
  made.headers = {{"x-bapi-api-key", "sim-key"},
                  {"x-bapi-timestamp", timestamp},
                  {"x-bapi-recv-window", "5000"},
                  {"x-bapi-sign", hmac_sha256_hex("sim-secret", timestamp + "sim-key5000" + made.query + body)}};
  return made;
}

json bench::post(const std::string& target, const object& body) {
  return call(signed_call(target, boost::json::serialize(body)));
}

} // namespace cafnode::sim::bybit::test

#include "tests/sim/dialects/bybit/bybit_bench.hpp"

#include "sim/host/signature.hpp"

#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>

namespace cafnode::sim::bybit::test {

namespace {

virtual_options options_of(object settings, std::int64_t market_tick_ms) {
  virtual_options options;
  options.venue = "bybit";
  options.front.settings = std::move(settings);
  options.travel = {1ms, 1ms};
  options.own.market_tick_ms = market_tick_ms;
  return options;
}

} // namespace

std::string text_at(const json& in, std::string_view pointer) {
  boost::json::error_code failed;
  const json* found = in.find_pointer(pointer, failed);
  if (found == nullptr)
    return "absent";
  return found->is_string() ? std::string{found->get_string()} : boost::json::serialize(*found);
}

texts column(const json& rows, std::string_view pointer) {
  texts all;
  for (const json& each : rows.as_array())
    all.push_back(text_at(each, pointer));
  return all;
}

void peer::on_text(std::string_view text) {
  frames.push_back(boost::json::parse(text));
}

json peer::frames_of(std::string_view topic) const {
  boost::json::array all;
  for (const json& each : frames)
    if (text_at(each, "/topic") == topic)
      all.push_back(each);
  return all;
}

json peer::rows(std::string_view topic) const {
  boost::json::array all;
  const json pushed = frames_of(topic);
  for (const json& each : pushed.as_array())
    all.insert(all.end(), each.at("data").as_array().begin(), each.at("data").as_array().end());
  return all;
}

bench::bench(object settings, std::int64_t market_tick_ms) : exchange{options_of(std::move(settings), market_tick_ms)} {
  http = &connect();
  trade = &log_in("/v5/trade");
  stream = &log_in("/v5/private");
  REQUIRE(text_at(subscribe(*stream, {"order", "execution", "position", "wallet"}), "/success") == "true");
}

peer& bench::connect(const std::string& address) {
  peer& made = peers.emplace_back();
  made.line = exchange.connect(made, address);
  return made;
}

peer& bench::open(const std::string& path) {
  peer& made = connect();
  made.line->upgrade(path);
  exchange.pass(pause);
  return made;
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

json bench::ask(peer& on, const json& request) {
  const std::size_t before = on.frames.size();
  REQUIRE(on.line->send(request.is_string() ? std::string{request.get_string()} : boost::json::serialize(request)));
  exchange.pass(pause);
  for (std::size_t i = before; i < on.frames.size(); ++i)
    if (!on.frames[i].as_object().contains("topic"))
      return on.frames[i];
  return nullptr;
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

void bench::fill(const std::string& id, std::string_view amount) {
  object body{{"action", "fill"}, {"order_id", id}};
  if (amount != "0")
    body["amount"] = boost::json::parse(amount);
  control("/market", body);
  exchange.pass(pause);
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

json bench::call(const http_call& what) {
  if (http->has_ended)
    http = &connect();
  http->body = "null";
  http->line->call(what);
  exchange.pass(pause);
  return http->status == 200 ? boost::json::parse(http->body) : json{};
}

json bench::post(const std::string& target, const object& body) {
  return call(signed_call(target, boost::json::serialize(body)));
}

void bench::control(const std::string& path, const object& body) {
  http_call made;
  made.method = "POST";
  made.aim_at(path);
  made.headers = {{"host", "localhost"}};
  made.body = boost::json::serialize(body);
  const control_answer answer = exchange.control(made);
  REQUIRE_MESSAGE(answer.status < 300, boost::json::serialize(answer.body));
}

void bench::fault(std::string_view type, object params, std::int64_t count) {
  object body{{"type", type}, {"params", std::move(params)}};
  if (count > 0)
    body["count"] = count;
  control("/faults", body);
}

std::size_t bench::audited(std::string_view kind) const {
  const std::string wanted = R"("kind":")" + std::string{kind} + '"';
  std::size_t count = 0;
  for (auto at = exchange.audit().find(wanted); at != std::string::npos; at = exchange.audit().find(wanted, at + 1))
    ++count;
  return count;
}

} // namespace cafnode::sim::bybit::test

#include "tests/sim/dialects/okx/okx_bench.hpp"

#include "sim/host/signature.hpp"

#include <boost/json/serialize.hpp>
#include <fmt/chrono.h>

namespace cafnode::sim::okx::test {

namespace {

object with_one(object request, object argument) {
  request["args"].emplace_array().push_back(std::move(argument));
  return request;
}

object without_dial_limit(object settings) {
  settings.emplace("address_dials_max", 0);
  return settings;
}

} // namespace

int code_of(const json& answer) {
  const std::string of_order = text_at(answer, "/data/0/sCode");
  return std::stoi(of_order == "absent" ? text_at(answer, "/code") : of_order);
}

bench::bench(object settings, std::int64_t market_tick_ms)
    : dialect_bench{"okx", "/arg/channel", without_dial_limit(std::move(settings)), market_tick_ms} {
  socket = &log_in();
  for (const char* channel : {"orders", "positions"})
    REQUIRE(text_at(subscribe(*socket, {{"channel", channel}, {"instType", "ANY"}}), "/event") == "subscribe");
}

peer& bench::log_in() {
  peer& made = open("/ws/v5/private");
  REQUIRE(code_of(ask(made, login_request())) == 0);
  return made;
}

json bench::login_request(const std::string& secret, const std::string& passphrase, std::int64_t age_s) const {
  const std::string timestamp = std::to_string(now_ms() / 1'000 - age_s);
  return with_one({{"op", "login"}}, {{"apiKey", "sim-key"},
                                      {"passphrase", passphrase},
                                      {"timestamp", timestamp},
                                      {"sign", hmac_sha256_base64(secret, timestamp + "GET/users/self/verify")}});
}

json bench::subscribe(peer& on, object argument) {
  return ask(on, with_one({{"op", "subscribe"}}, std::move(argument)));
}

object bench::order_request(std::string_view op, const object& args, std::int64_t valid_ms) const {
  object all{{"instIdCode", 10459}};
  if (op == "order")
    all.insert({{"tdMode", "cross"}, {"side", "buy"}, {"ordType", "limit"}, {"sz", "1"}, {"px", "50000"}});
  for (const auto& each : args)
    all[each.key()] = each.value();
  return with_one({{"id", "1"}, {"op", op}, {"expTime", std::to_string(now_ms() + valid_ms)}}, std::move(all));
}

std::string bench::place(std::string_view label, object args) {
  args["clOrdId"] = label;
  const json answer = create(args);
  REQUIRE(code_of(answer) == 0);
  return text_at(answer, "/data/0/ordId");
}

http_call bench::signed_call(const std::string& path, const std::string& body, std::int64_t age_ms) const {
  http_call made;
  made.method = body.empty() ? "GET" : "POST";
  made.aim_at("/api/v5/" + path);
  made.body = body;
  const std::int64_t at_ms = now_ms() - age_ms;
  const std::string timestamp = fmt::format("{:%FT%T}.{:03}Z", fmt::gmtime(at_ms / 1'000), at_ms % 1'000);
  made.headers = {{"ok-access-key", "sim-key"},
                  {"ok-access-passphrase", "sim-passphrase"},
                  {"ok-access-timestamp", timestamp},
                  {"ok-access-sign", hmac_sha256_base64("sim-secret", timestamp + made.method + made.target + body)}};
  return made;
}

json bench::post(const std::string& path, const json& body) {
  return call(signed_call(path, boost::json::serialize(body)));
}

} // namespace cafnode::sim::okx::test

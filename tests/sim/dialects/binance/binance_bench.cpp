#include "tests/sim/dialects/binance/binance_bench.hpp"

#include "sim/dialects/binance/signature.hpp"
#include "sim/host/signature.hpp"

#include <openssl/evp.h>

#include <array>

namespace cafnode::sim::binance::test {

namespace {

/// With the private half of `public_key`, in base64.
std::string sign_ed25519(const std::string& text) {
  const std::string seed = decode_base64("TM0Imyj/ltqdtsNG7BFOD1uKMZ81q6Yk2oz27U+4pvs=");
  const auto bytes = [](const std::string& of) { return reinterpret_cast<const unsigned char*>(of.data()); };
  const std::unique_ptr<EVP_PKEY, decltype(&EVP_PKEY_free)> key{
      EVP_PKEY_new_raw_private_key(EVP_PKEY_ED25519, nullptr, bytes(seed), seed.size()), EVP_PKEY_free};
  const std::unique_ptr<EVP_MD_CTX, decltype(&EVP_MD_CTX_free)> signer{EVP_MD_CTX_new(), EVP_MD_CTX_free};
  std::array<unsigned char, 64> signature{};
  std::size_t size = signature.size();
  REQUIRE(EVP_DigestSignInit(signer.get(), nullptr, nullptr, nullptr, key.get()) == 1);
  REQUIRE(EVP_DigestSign(signer.get(), signature.data(), &size, bytes(text), text.size()) == 1);
  std::array<unsigned char, 128> encoded{};
  return {encoded.begin(), encoded.begin() + EVP_EncodeBlock(encoded.data(), signature.data(), 64)};
}

std::string payload_of(object params) {
  for (auto& each : params)
    each.value() = text_at(each.value(), "");
  return signed_text(params);
}

object merged(object usual, const object& args) {
  for (const auto& each : args)
    usual[each.key()] = each.value();
  return usual;
}

} // namespace

bench::bench(object settings, std::int64_t market_tick_ms)
    : dialect_bench{"binance", "/e", std::move(settings), market_tick_ms} {
  listen_key = text_at(over_rest("POST", "/v1/listenKey"), "/listenKey");
  trade = &open("/ws-fapi/v1");
  stream = &open("/private/ws?listenKey=" + listen_key);
}

object bench::request(std::string_view method, object params, std::int64_t age_ms) const {
  params.insert({{"apiKey", "sim-key"}, {"timestamp", now_ms() - age_ms}, {"recvWindow", 1'000}});
  params.emplace("signature", hmac_sha256_hex("sim-secret", payload_of(params)));
  return {{"id", "r"}, {"method", method}, {"params", std::move(params)}};
}

json bench::place(std::string_view label, const object& args) {
  return send("order.place", merged({{"symbol", "BTCUSDT"},
                                     {"side", "BUY"},
                                     {"type", "LIMIT"},
                                     {"timeInForce", "GTC"},
                                     {"quantity", "0.01"},
                                     {"price", "50000"},
                                     {"newClientOrderId", label}},
                                    args));
}

json bench::modify(std::string_view label, const object& args) {
  return send("order.modify", merged({{"symbol", "BTCUSDT"},
                                      {"side", "BUY"},
                                      {"quantity", "0.01"},
                                      {"price", "50000"},
                                      {"origClientOrderId", label}},
                                     args));
}

std::string bench::rest(std::string_view label, const object& args) {
  const json answer = place(label, args);
  REQUIRE_MESSAGE(text_at(answer, "/status") == "200", text_at(answer, ""));
  return text_at(answer, "/result/orderId");
}

json bench::log_on() {
  control("/keys", {{"account", "sim-key"}, {"client_id", "ed-key"}, {"client_secret", public_key}});
  object params{{"apiKey", "ed-key"}, {"timestamp", now_ms()}};
  params.emplace("signature", sign_ed25519(payload_of(params)));
  return ask(*trade, object{{"id", "r"}, {"method", "session.logon"}, {"params", std::move(params)}});
}

http_call bench::signed_call(const std::string& verb, const std::string& path, const std::string& query) const {
  const std::string text = query + (query.empty() ? "" : "&") + "timestamp=" + std::to_string(now_ms());
  http_call made;
  made.method = verb;
  made.aim_at(path + "?" + text + "&signature=" + hmac_sha256_hex("sim-secret", text));
  made.headers = {{"x-mbx-apikey", "sim-key"}};
  return made;
}

std::string bench::header(std::string_view name) const {
  for (const auto& [key, value] : http->line->headers())
    if (key == name)
      return value;
  return "absent";
}

int code_of(const json& answer) {
  REQUIRE_FALSE(answer.is_null());
  for (const std::string_view pointer : {"/error/code", "/code"})
    if (const std::string code = text_at(answer, pointer); code != "absent")
      return std::stoi(code);
  return 0;
}

} // namespace cafnode::sim::binance::test

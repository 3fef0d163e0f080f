#include "sim/dialects/binance/signature.hpp"
#include "sim/host/signature.hpp"
#include "tests/sim/dialects/binance/binance_bench.hpp"

namespace cafnode::sim::binance::test {

namespace {

// The example keys of Binance's documentation, which open no account.
const std::string spot_key = "vmPUZE6mv9SD5VNHk4HlWFsOr6aKE2zvsw0MuIgwCIPy6utIco14y7Ju91duEh8A";
const std::string spot_secret = "NhqPtmdSJYdKjVHjA7PZj4Mge3R5YNiP1e3UZjInClVN65XAbvqqM6A7H5fATj0j";
const std::string futures_secret = "2b5eb11e18796d12d88f13dc27dbbd02c2cc51ff7059765ed9821957d82bb4d9";

} // namespace

TEST_CASE("Binance's published signatures of REST requests hold, in the query or in the body") {
  const std::vector<texts> vectors{
      {spot_secret, "timestamp=1578963600000", "d84e6641b1e328e7b418fff030caed655c266299c9355e36ce801ed14631eed4"},
      {spot_secret,
       "symbol=LTCBTC&side=BUY&type=LIMIT&timeInForce=GTC&quantity=1&price=0.1&recvWindow=5000&timestamp=1499827319559",
       "c8db56825ae71d6d79447849e617115f4a920fa2acdcab2b053c4b2838bd6b71"},
      {futures_secret,
       "symbol=BTCUSDT&side=BUY&type=LIMIT&quantity=1&price=9000&timeInForce=GTC&recvWindow=5000&timestamp="
       "1591702613943",
       "3c661234138461fcc7a7d8746c6558c9842d4e10870d2ecbedf7777cad694af9"}};
  bench b;
  for (const texts& each : vectors) {
    b.control("/keys", {{"account", "sim-key"}, {"client_id", "sim-key"}, {"client_secret", each[0]}});
    http_call made = b.signed_call("POST", "/fapi/v1/order");
    made.aim_at("/fapi/v1/order?" + each[1] + "&signature=" + each[2]);
    CHECK(code_of(b.call(made)) == -1021); // the signature is checked before the old timestamp
    made.aim_at("/fapi/v1/order");
    made.body = "signature=" + each[2] + "&" + each[1];
    CHECK(code_of(b.call(made)) == -1021);
    made.body += "0";
    CHECK(code_of(b.call(made)) == -1022);
  }
}

TEST_CASE("a query and a body are signed with nothing between them") {
  const std::string text = signed_text("symbol=LTCBTC&side=BUY&type=LIMIT&timeInForce=GTC",
                                       "quantity=1&price=0.1&recvWindow=5000&timestamp=1499827319559&signature=x");
  CHECK(is_signed(spot_secret, text, "0FD168B8DDB4876A0358A8D14D0C9F3DA0E9B20C5D52B2A00FCF7D1C602F9A77"));
}

TEST_CASE("Binance's published signatures of socket requests hold, also for a symbol that is not ASCII") {
  bench b;
  b.control("/keys", {{"account", "sim-key"}, {"client_id", spot_key}, {"client_secret", spot_secret}});
  const auto code_for = [&b](object params) {
    params.insert({{"type", "LIMIT"}, {"timeInForce", "GTC"}, {"timestamp", 1645423376532}, {"apiKey", spot_key}});
    return code_of(b.ask(*b.trade, object{{"id", 1}, {"method", "order.place"}, {"params", std::move(params)}}));
  };
  CHECK(code_for({{"symbol", "BTCUSDT"},
                  {"side", "SELL"},
                  {"quantity", "0.01000000"},
                  {"price", "52000.00"},
                  {"recvWindow", 100},
                  {"signature", "aa1b5712c094bc4e57c05a1a5c1fd8d88dcd628338ea863fec7b88e59fe2db24"}}) == -1021);
  object wide_symbol{{"symbol", "\uff11\uff12\uff13\uff14\uff15\uff16"},
                     {"side", "BUY"},
                     {"quantity", "1.00000000"},
                     {"price", "0.10000000"},
                     {"recvWindow", 5000},
                     {"signature", "b33892ae8e687c939f4468c6268ddd4c40ac1af18ad19a064864c47bae0752cd"}};
  CHECK(code_for(wide_symbol) == -1021);
  wide_symbol["price"] = "0.1";
  CHECK(code_for(wide_symbol) == -1022);
}

TEST_CASE("an Ed25519 key checks RFC 8032's signature, and is no HMAC secret") {
  const std::string signature =
      "kqAJqfDUyrhyDoILX2QlQKKye1QWUD+Ps3YiI+vbadoIWsHkPhWZbkWPNhPQ8R2MOHsurrQwKu6wDSkWErsMAA==";
  CHECK(is_signed(public_key, "r", signature));
  CHECK_FALSE(is_signed(public_key, "s", signature));
  CHECK_FALSE(is_signed(public_key, "r", hmac_sha256_hex(public_key, "r")));
  CHECK_FALSE(is_signed("-----BEGIN PUBLIC KEY-----\nbroken", "r", signature));
}

TEST_CASE("only an Ed25519 key logs on, and requests then need no signature until the logout") {
  bench b;
  const auto unsigned_call = [&b](std::string_view method) {
    return b.ask(*b.trade, object{{"id", 1}, {"method", method}, {"params", object{{"timestamp", b.now_ms()}}}});
  };
  CHECK(code_of(b.send("session.logon")) == -4056);
  CHECK(code_of(unsigned_call("account.balance")) == -1102);
  CHECK(text_at(b.log_on(), "/result/apiKey") == "ed-key");
  CHECK(code_of(unsigned_call("account.balance")) == 0);
  CHECK(text_at(unsigned_call("session.logout"), "/result/apiKey") == "null");
  CHECK(code_of(unsigned_call("account.balance")) == -1102);

  b.log_on();
  b.control("/keys", {{"account", "sim-key"},
                      {"client_id", "ed-key"},
                      {"client_secret", public_key},
                      {"addresses", boost::json::array{"192.0.2.1"}}});
  const json revoked = unsigned_call("account.balance");
  CHECK(code_of(revoked) == -2015);
  CHECK(text_at(revoked, "/id") == "null");
}

TEST_CASE("a request without a known key, or outside its window, is refused") {
  bench b;
  http_call made = b.signed_call("GET", "/fapi/v3/balance");
  made.headers = {{"x-mbx-apikey", "nobody"}};
  CHECK(code_of(b.call(made)) == -2015);
  CHECK(b.http->status == 401);
  made.headers.clear();
  CHECK(code_of(b.call(made)) == -2014);
  CHECK(code_of(b.get("/v3/balance", "recvWindow=60001")) == -1131);
  CHECK(code_of(b.ask(*b.trade, b.request("account.balance", {}, 990))) == 0);
  CHECK(code_of(b.ask(*b.trade, b.request("account.balance", {}, -1'100))) == -1021);
  CHECK(code_of(b.ask(*b.trade, b.request("order.cancel", {}, 1'001))) == -1021);
  CHECK(b.audited("request_expired") == 1);
  b.fault("refuse_auth", {{"code", 13004}}, 1);
  CHECK(code_of(b.get("/v3/balance")) == -2015);
}

} // namespace cafnode::sim::binance::test

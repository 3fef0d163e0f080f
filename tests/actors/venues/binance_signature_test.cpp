#include "actors/venues/binance/encode.hpp"
#include "tests/actors/venues/binance_rig.hpp"

namespace cafnode::test::binance_rig {

// The keys and signatures are those that Binance publishes as examples.
namespace {

constexpr const char* spot_secret = "NhqPtmdSJYdKjVHjA7PZj4Mge3R5YNiP1e3UZjInClVN65XAbvqqM6A7H5fATj0j";
constexpr const char* spot_key = "vmPUZE6mv9SD5VNHk4HlWFsOr6aKE2zvsw0MuIgwCIPy6utIco14y7Ju91duEh8A";

/// github.com/binance/binance-spot-api-docs, fix-api.md.
std::string example_pem(const std::string& line_break = "\n") {
  return "-----BEGIN PRIVATE KEY-----" + line_break +
         "MC4CAQAwBQYDK2VwBCIEIIJEYWtGBrhACmb9Dvy+qa8WEf0lQOl1s4CLIAB9m89u" + line_break + "-----END PRIVATE KEY-----";
}

std::string signed_by(const std::string& secret, std::string query, binance::receive_window window) {
  binance::sign_query(query, binance::signer{base::secret{secret}}, window);
  return query.substr(query.find("&signature=") + 11);
}

} // namespace

TEST_CASE("binance: REST signatures are the published ones") {
  // github.com/binance/binance-signature-examples, README.md.
  CHECK(binance::signer{base::secret{spot_secret}}.sign("timestamp=1578963600000") ==
        "d84e6641b1e328e7b418fff030caed655c266299c9355e36ce801ed14631eed4");
  CHECK(signed_by(spot_secret, "symbol=LTCBTC&side=BUY&type=LIMIT&timeInForce=GTC&quantity=1&price=0.1",
                  {1'499'827'319'559, 5000}) == "c8db56825ae71d6d79447849e617115f4a920fa2acdcab2b053c4b2838bd6b71");
  // developers.binance.com, USD-M futures, General Info.
  CHECK(signed_by("2b5eb11e18796d12d88f13dc27dbbd02c2cc51ff7059765ed9821957d82bb4d9",
                  "symbol=BTCUSDT&side=BUY&type=LIMIT&quantity=1&price=9000&timeInForce=GTC",
                  {1'591'702'613'943, 5000}) == "3c661234138461fcc7a7d8746c6558c9842d4e10870d2ecbedf7777cad694af9");
}

TEST_CASE("binance: signatures on the socket are the published ones, also of a symbol that is not ASCII") {
  // github.com/binance/binance-spot-api-docs, web-socket-api.md.
  const auto frame = [](const char* symbol, const char* side, const char* quantity, const char* price,
                        std::int64_t window_ms) {
    return binance::write_signed(1, "order.place",
                                 {{"symbol", symbol},
                                  {"side", side},
                                  {"type", "LIMIT"},
                                  {"timeInForce", "GTC"},
                                  {"quantity", quantity},
                                  {"price", price}},
                                 spot_key, binance::signer{base::secret{spot_secret}}, {1'645'423'376'532, window_ms});
  };
  CHECK(has(frame("BTCUSDT", "SELL", "0.01000000", "52000.00", 100),
            "aa1b5712c094bc4e57c05a1a5c1fd8d88dcd628338ea863fec7b88e59fe2db24"));
  CHECK(has(frame("\uFF11\uFF12\uFF13\uFF14\uFF15\uFF16", "BUY", "1.00000000", "0.10000000", 5000),
            "b33892ae8e687c939f4468c6268ddd4c40ac1af18ad19a064864c47bae0752cd"));
}

TEST_CASE("binance: an Ed25519 key signs as published, however its lines are broken") {
  for (const auto* line_break : {"\n", "\r\n", " ", "\\n", ""}) {
    const binance::signer key{base::secret{example_pem(line_break)}};
    REQUIRE(key.fault().empty());
    CHECK(key.sign("A\001EXAMPLE\001SPOT\0011\00120240627-11:17:25.223") ==
          "4MHXelVVcpkdwuLbl6n73HQUXUf1dse2PCgT1DYqW9w8AVZ1RACFGM+5UdlGPrQHrgtS3CvsRURC1oj73j8gCA==");
  }
  CHECK(signed_by(example_pem(), "", {1, 1}).ends_with("%3D%3D"));
}

TEST_CASE("binance: a key that cannot sign stops the connection before any request, and is not quoted") {
  auto other_kind = example_pem(); // X25519
  other_kind.replace(other_kind.find("K2Vw"), 4, "K2Vu");
  for (const auto& [pem, cause] : std::vector<std::pair<std::string, std::string>>{
           {example_pem().substr(0, 70), "must be whole"},
           {other_kind, "not of Ed25519"},
           {"-----BEGIN ENCRYPTED PRIVATE KEY-----\nMC4CAQ\n-----END ENCRYPTED PRIVATE KEY-----", "encrypted"},
           {"-----BEGIN PUBLIC KEY-----\nMC4CAQ\n-----END PUBLIC KEY-----", "public key"}}) {
    auto config = trading();
    config.client_secret = base::secret{pem};
    const rig one{config};
    CHECK((one.ended == give_up::refused && one.asked.empty()));
    CHECK((has(one.end_text, cause) && !has(one.end_text, "MC4C")));
  }
}

} // namespace cafnode::test::binance_rig

// Bybit's machines, with and without a login, under `machine_driver`.

#include "actors/venues/bybit/venue.hpp"
#include "tests/fuzz/machine_driver.hpp"

// NOLINTNEXTLINE(readability-identifier-naming)
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace cafnode;
  for (const bool has_login : {true, false}) {
    venues::machine_config config;
    config.cancel_on_disconnect = false;
    if (!has_login) {
      config.auth = venues::auth_method::none;
      config.own.bybit.category = venues::bybit_category::spot;
      config.channels = {"orderbook.50.BTCUSDT", "tickers.BTCUSDT", "publicTrade.BTCUSDT", "kline.1.BTCUSDT"};
    }
    test::machine_driver driver{bybit::registry_row, std::move(config)};
    for (const auto* line :
         {R"({"retCode":0,"result":{"list":[]},"time":1800000000000})", R"({"retCode":0,"op":"auth"})",
          R"({"success":true,"op":"subscribe","req_id":"1","retCode":0,"result":{"list":[]}})"})
      driver.take(line);
    driver.ask_instruments();
    if (has_login)
      driver.ask_everything("BTCUSDT", "o1");
    driver.run({reinterpret_cast<const char*>(data), size});
  }
  return 0;
}

// Binance's machines under `machine_driver`: without a login, with one, and with a countdown.

#include "actors/venues/binance/venue.hpp"
#include "tests/fuzz/machine_driver.hpp"

// NOLINTNEXTLINE(readability-identifier-naming)
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace cafnode;
  for (const int variant : {0, 1, 2}) {
    venues::machine_config config;
    config.timer_tag = variant == 2 ? "tag" : "";
    config.own.binance.listen_key_every = std::chrono::seconds{1};
    if (variant == 0) {
      config.auth = venues::auth_method::none;
      config.channels = {"btcusdt@depth", "btcusdt@ticker", "btcusdt@aggTrade", "btcusdt@kline_1m"};
    }
    test::machine_driver driver{binance::registry_row, std::move(config)};
    if (variant == 0)
      driver.take(R"({"id":1,"result":null})");
    for (int step = 0; variant != 0 && step < 2; ++step)
      driver.take(R"({"serverTime":1800000000000,"listenKey":"key","dualSidePosition":false})");
    driver.ask_instruments();
    if (variant != 0)
      driver.ask_everything("BTCUSDT", "11");
    driver.run({reinterpret_cast<const char*>(data), size});
  }
  return 0;
}

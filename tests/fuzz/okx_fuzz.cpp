// OKX's machines, with and without a login, under `machine_driver`.

#include "actors/venues/okx/venue.hpp"
#include "tests/fuzz/machine_driver.hpp"

namespace {

/// It answers each REST request of the set-up.
constexpr const char* any_answer =
    R"({"code":"0","data":[{"ts":"1800000000000","posMode":"net_mode","instId":"BTC-USDT-SWAP","instIdCode":1,)"
    R"("state":"live","tickSz":"0.1","lotSz":"1","minSz":"1","ctVal":"1"}]})";

} // namespace

// NOLINTNEXTLINE(readability-identifier-naming)
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace cafnode;
  const std::string_view input{reinterpret_cast<const char*>(data), size};
  for (const bool has_login : {true, false}) {
    venues::machine_config config;
    config.timer_tag = "mm1";
    if (!has_login) {
      config.auth = venues::auth_method::none;
      for (const std::string channel : {"books", "books5", "tickers", "trades", "funding-rate"})
        config.channels.push_back(channel + ".BTC-USDT-SWAP");
    }
    test::machine_driver driver{okx::registry_row, std::move(config)};
    if (has_login) {
      driver.answer_all(any_answer);
      driver.answer_all(any_answer);
      driver.take(R"({"event":"login","code":"0"})");
      driver.answer_all(any_answer);
      driver.take(R"({"event":"subscribe","arg":{"channel":"orders"}})");
      driver.ask_instruments();
      driver.ask_everything("BTC-USDT-SWAP", "1");
    }
    driver.run(input);
  }
  return 0;
}

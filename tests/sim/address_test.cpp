#include "sim/dialects/deribit/rpc_text.hpp"
#include "sim/host/address_table.hpp"
#include "tests/sim/memory_bench.hpp"
#include "tests/sim/socket_bench.hpp"

#include <doctest/doctest.h>

#include <chrono>
#include <string>

namespace cafnode::sim {

using namespace std::chrono_literals;

TEST_CASE("an address that keeps to the refill rate stays at the depth of its burst") {
  address_table table;
  base::time_point now{1h};
  CHECK(table.connect("10.0.0.1", now, 4));
  for (int count = 2; count <= 20; ++count)
    CHECK(table.request("10.0.0.1", now, 4));
  for (int count = 0; count < 100; ++count)
    CHECK_FALSE(table.request("10.0.0.1", now += 250ms, 4));
  CHECK(table.usage("10.0.0.1").peak_requests == 20);
  CHECK(table.request("10.0.0.1", now + 1ms, 4));
  CHECK(table.usage("10.0.0.1").peak_requests == 21);
  CHECK(table.usage("10.0.0.1").total_requests == 121);
  CHECK(table.usage("10.0.0.2").total_requests == 0);
}

TEST_CASE("a flood of requests or of addresses is bounded") {
  address_table table;
  const base::time_point now{1h};
  int lines = table.connect("kept", now, 4) ? 1 : 0;
  for (int count = 1; count < 5000; ++count)
    lines += table.request("kept", now, 4) ? 1 : 0;
  CHECK(lines == 1004);
  for (std::size_t count = 0; count < address_table::addresses_max + 5; ++count) {
    table.connect(std::to_string(count), now, 4);
    table.disconnect(std::to_string(count));
  }
  CHECK(table.all().size() <= address_table::addresses_max);
  CHECK(table.usage("kept").peak_requests == 5000);
}

TEST_CASE_TEMPLATE("connections and requests count against their address until the login", bench_type, socket_bench,
                   memory_bench) {
  bench_type bench;
  const auto keyed = bench.connect();
  const auto anonymous = bench.connect();
  keyed->login();
  keyed->call("public/test");
  anonymous->call("public/test");
  const auto row = bench.control("GET", "/addresses").at(0).as_object();
  CHECK(row.at("address") == "127.0.0.1");
  CHECK(integer_param(row, "open") == 2);
  CHECK(integer_param(row, "peak_connections") == 2);
  CHECK(integer_param(row, "total_requests") == 4);
}

TEST_CASE("peaks are in the audit log only where they are asked for") {
  for (const bool wanted : {false, true}) {
    CAPTURE(wanted);
    still_exchange market;
    virtual_options options;
    options.front.make_dialect = deribit_over(market);
    options.front.logs_address_peaks = wanted;
    virtual_exchange world{options};

    struct : client_events {
      void on_answer(int, std::string_view) override {}

      void on_open() override {}

      void on_text(std::string_view) override {}

      void on_binary() override {}

      void on_end(int, std::string_view) override {}
    } deaf;

    const auto first = world.connect(deaf, "10.0.0.1");
    const auto second = world.connect(deaf, "10.0.0.1");
    const auto at = world.audit().find(R"("kind":"address_peak","address":"10.0.0.1","connections":2,"requests":2)");
    CHECK((at != std::string::npos) == wanted);
  }
}

TEST_CASE_TEMPLATE("a key with an allow-list logs in only from its addresses", bench_type, socket_bench, memory_bench) {
  bench_type bench;
  const auto put = [&bench](const std::string& addresses) {
    return bench
        .control("POST", "/keys",
                 R"({"account":"sim-key","client_id":"k","client_secret":"s","addresses":)" + addresses + "}")
        .as_object();
  };
  CHECK(put(R"("127.0.0.1")").contains("error"));
  CHECK(put(R"(["localhost"])").contains("error"));
  REQUIRE(put(R"(["127.0.0.2"])").contains("done"));
  CHECK(bench.connect()->call("public/auth", login_params("k", "s")).at("error").at("code") == 13004);
  CHECK(bench.http("GET", "/api/v2/public/test", "", "Basic azpz").status == 400);
  REQUIRE(put(R"(["127.0.0.2","127.0.0.1"])").contains("done"));
  CHECK(bench.connect()->call("public/auth", login_params("k", "s")).contains("result"));
  CHECK(bench.http("GET", "/api/v2/public/test", "", "Basic azpz").status == 200);
}

TEST_CASE("a refused upgrade can be aimed at one address, and say when to come back") {
  socket_bench bench;
  const auto ban = [&bench](const std::string& params) {
    return bench.control("POST", "/faults", R"({"type":"refuse_upgrade","params":{"status":429,)" + params + "}}")
        .as_object();
  };
  CHECK(ban(R"("address":"127.0.0.1:80")").contains("error"));
  CHECK(ban(R"("retry_after_s":-1)").contains("error"));
  REQUIRE(ban(R"("address":"127.0.0.2")").contains("id"));
  CHECK(bench.connect()->connected());
  REQUIRE(ban(R"("address":"127.0.0.1","retry_after_s":7)").contains("id"));
  const std::string answer = bench.raw(bench.port(),
                                       "GET /ws/api/v2 HTTP/1.1\r\nHost: localhost\r\nConnection: Upgrade\r\n"
                                       "Upgrade: websocket\r\nSec-WebSocket-Version: 13\r\n"
                                       "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n\r\n",
                                       10s);
  CHECK(answer.starts_with("HTTP/1.1 429"));
  CHECK(answer.find("\r\nRetry-After: 7\r\n") != std::string::npos);
}

} // namespace cafnode::sim

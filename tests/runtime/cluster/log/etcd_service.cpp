#include "tests/runtime/cluster/log/etcd_service.hpp"

#include "runtime/cluster/etcd/gateway_client.hpp"
#include "runtime/cluster/master/lease_clock.hpp"
#include "runtime/net/http_client.hpp"
#include "runtime/net/signing.hpp"

#include <doctest/doctest.h>

#include <condition_variable>
#include <cstdlib>
#include <future>
#include <sstream>

namespace cafnode::test {

namespace etcd = consensus::etcd;
using namespace std::chrono_literals;

namespace {

class real_service final : public etcd_service {
public:
  explicit real_service(const char* ports) {
    prefix = "/test-" + net::random_hex(8) + "/";
    std::istringstream list{ports};
    for (std::uint16_t port = 0; list >> port;) {
      options_.endpoints.emplace_back().host = "127.0.0.1";
      options_.endpoints.back().port = port;
    }
  }

  [[nodiscard]] base::moment now() const override { return clock_.now(); }

  [[nodiscard]] std::unique_ptr<etcd::client> connect(const std::string& /*node*/) override {
    std::rotate(options_.endpoints.begin(), options_.endpoints.begin() + 1, options_.endpoints.end());
    return cluster::etcd_gateway::make_client(options_);
  }

  void step() override {
    std::unique_lock held{mutex_};
    woken_.wait_for(held, 1ms);
  }

  void wake() override { woken_.notify_one(); }

  void compact() override {
    net::http_call call;
    call.port = options_.endpoints.front().port;
    call.method = "POST";
    call.target = "/v3/kv/compaction";
    call.body = R"({"physical":true,"revision":")" + std::to_string(apply({}).value().revision) + "\"}";
    const auto answer = net::http_fetch(call);
    REQUIRE((answer && answer.value().status == 200));
  }

private:
  cluster::etcd_gateway::client_options options_;
  cluster::lease_clock clock_;
  std::mutex mutex_;
  std::condition_variable woken_;
};

} // namespace

etcd::outcome etcd_service::apply(etcd::transaction wanted) {
  std::promise<etcd::outcome> promise;
  auto answer = promise.get_future();
  const auto client = connect("operator");
  client->transact(std::move(wanted), 10s, [&promise](etcd::outcome said) { promise.set_value(std::move(said)); });
  while (answer.wait_for(0s) != std::future_status::ready)
    step();
  return answer.get();
}

void model_service::step() {
  const auto end = time_.now().steady + 1ms;
  while (time_.next_due() <= end) {
    time_.turn_to(time_.next_due());
    time_.run_due();
  }
  time_.turn_to(end);
}

std::unique_ptr<etcd_service> make_etcd_service() {
  if (const char* ports = std::getenv("CAFNODE_TEST_ETCD_PORTS"))
    return std::make_unique<real_service>(ports);
  return std::make_unique<model_service>();
}

} // namespace cafnode::test

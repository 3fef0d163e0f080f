// Each line of the input is given to Bybit's machines as a frame of every lane, and as the body of every REST answer
// that is awaited. Whatever it says, each request has exactly one outcome, and nothing is sent after the end.

#include "actors/venues/bybit/venue.hpp"
#include "runtime/base/invariant.hpp"

#include <algorithm>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace {

using namespace cafnode;

class driver final : public venues::outbox {
public:
  explicit driver(bool has_login) {
    venues::machine_config config;
    config.cancel_on_disconnect = false;
    if (!has_login) {
      config.auth = venues::auth_method::none;
      config.own.bybit.category = venues::bybit_category::spot;
      config.channels = {"orderbook.50.BTCUSDT", "tickers.BTCUSDT", "publicTrade.BTCUSDT", "kline.1.BTCUSDT"};
    }
    machine_ = bybit::make_machine(std::move(config));
    machine_->open(now_, *this);
    for (const auto* line :
         {R"({"retCode":0,"result":{"list":[]},"time":1800000000000})", R"({"retCode":0,"op":"auth"})",
          R"({"success":true,"op":"subscribe","req_id":"1","retCode":0,"result":{"list":[]}})"})
      take(line);
    expect(machine_->list_instruments({}, now_, *this));
    if (has_login)
      ask_everything();
  }

  void take(std::string_view line) {
    const auto padded = std::string{line} + std::string(64, '\0');
    const auto awaited = std::exchange(asked_, {});
    for (const venues::lane lane : {venues::lane{0}, venues::lane{1}})
      machine_->receive(lane, {padded.data(), line.size()}, now_, *this);
    for (const auto request : awaited)
      machine_->answered({request, 200, std::string{line}}, now_, *this);
    now_ = now_ + std::chrono::milliseconds{300};
    machine_->tick(now_, *this);
  }

  void finish() {
    machine_->abandon(now_, *this);
    CAFNODE_INVARIANT(open_.empty() && machine_->pending() == 0, "a request has no outcome");
  }

private:
  void ask_everything() {
    expect(machine_->place({.instrument = "BTCUSDT", .amount = {}, .price = {}, .label = "a"}, now_, *this));
    expect(machine_->cancel_order({"BTCUSDT", "o1", "a"}, now_, *this));
    expect(machine_->cancel_all({}, now_, *this));
    expect(machine_->list_open_orders(now_, *this));
    expect(machine_->query_label("a", "BTCUSDT", now_, *this));
    expect(machine_->list_fills_since("BTCUSDT", 1'799'999'000'000, now_, *this));
    expect(machine_->list_more_closed_orders("BTCUSDT", 1, now_, *this));
    expect(machine_->list_positions(now_, *this));
    expect(machine_->list_balances(now_, *this));
    expect(machine_->read("/v5/user/query-api", "{}", now_, *this));
  }

  void expect(venues::request_id request) {
    CAFNODE_INVARIANT(request != 0 && open_.insert(request).second, "a request was not taken");
  }

  void send(venues::lane, std::string_view) override { CAFNODE_INVARIANT(!closed_, "a frame after the end"); }

  bool ask(const venues::http_request& request) override {
    CAFNODE_INVARIANT(!closed_, "a request after the end");
    CAFNODE_INVARIANT(
        std::all_of(request.target.begin(), request.target.end(), [](char c) { return c > ' ' && c < 127; }),
        "a target that breaks its request");
    asked_.push_back(request.request);
    return true;
  }

  void emit(const venues::event& happened) override {
    std::visit(
        [this](const auto& one) {
          if constexpr (requires { one.request; })
            CAFNODE_INVARIANT(open_.erase(one.request) == 1, "a second outcome");
          if constexpr (requires { one.result; })
            shown_ = bybit::account_id_in(one.result);
          if constexpr (requires { one.instrument; })
            shown_ = one.instrument;
          if constexpr (requires { one.data; })
            shown_ = one.data;
        },
        happened);
  }

  void close(venues::give_up, std::string_view, std::chrono::milliseconds) override {
    CAFNODE_INVARIANT(!std::exchange(closed_, true), "a machine closed twice");
  }

  std::unique_ptr<venues::machine> machine_;
  base::moment now_{};
  std::vector<venues::request_id> asked_;
  std::set<venues::request_id> open_;
  std::string shown_; // views are read, for the sanitizer
  bool closed_ = false;
};

} // namespace

// NOLINTNEXTLINE(readability-identifier-naming)
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  for (const bool has_login : {true, false}) {
    driver one{has_login};
    for (std::string_view rest{reinterpret_cast<const char*>(data), size}; !rest.empty();) {
      const auto end = std::min(rest.find('\n'), rest.size());
      one.take(rest.substr(0, end));
      rest.remove_prefix(std::min(end + 1, rest.size()));
    }
    one.finish();
  }
  return 0;
}

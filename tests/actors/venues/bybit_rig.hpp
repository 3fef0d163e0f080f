#pragma once

#include "actors/venues/bybit/venue.hpp"

#include <doctest/doctest.h>

#include <deque>
#include <map>
#include <string>
#include <utility>
#include <vector>

namespace cafnode::test::bybit_rig {

using namespace std::chrono_literals;
using namespace venues;

/// The exchange's clock when a rig begins, and the machine's too unless a test says otherwise.
inline constexpr std::int64_t start_ms = 1'800'000'000'000;

inline decimal number(std::string_view text) {
  return decimal::parse(text).value();
}

inline bool has(std::string_view text, std::string_view part) {
  return text.find(part) != std::string_view::npos;
}

/// A JSON object of `fields` with `changes`. A value is a text, unless it begins with `=`.
using fields = std::map<std::string, std::string>;

inline std::string object(const fields& all, fields changes = {}) {
  changes.insert(all.begin(), all.end());
  std::string text;
  for (const auto& [key, value] : changes)
    text +=
        (text.empty() ? "{\"" : ",\"") + key + "\":" + (value.starts_with('=') ? value.substr(1) : '"' + value + '"');
  return text + '}';
}

inline std::string order_row(fields changes = {}) {
  return object({{"orderId", "o1"},
                 {"orderLinkId", "a"},
                 {"symbol", "BTCUSDT"},
                 {"side", "Buy"},
                 {"orderStatus", "New"},
                 {"price", "100.5"},
                 {"qty", "2"},
                 {"cumExecQty", "0"},
                 {"updatedTime", "7"},
                 {"orderType", "Limit"},
                 {"cancelType", "UNKNOWN"},
                 {"rejectReason", "EC_NoError"}},
                std::move(changes));
}

inline std::string fill_row(fields changes = {}) {
  return object({{"execId", "e1"},
                 {"orderId", "o1"},
                 {"orderLinkId", "a"},
                 {"symbol", "BTCUSDT"},
                 {"side", "Sell"},
                 {"execType", "Trade"},
                 {"execPrice", "100.5"},
                 {"execQty", "1"},
                 {"execTime", "7"}},
                std::move(changes));
}

inline std::string page(const std::string& rows, const std::string& cursor = {}) {
  return R"({"list":[)" + rows + R"(],"nextPageCursor":")" + cursor + "\"}";
}

inline machine_config trading(bybit_category category = bybit_category::linear) {
  machine_config config;
  config.client_id = "key";
  config.client_secret = base::secret{"secret"};
  config.cancel_on_disconnect = false;
  config.own.bybit.category = category;
  return config;
}

inline machine_config watching(std::vector<std::string> channels, bybit_category category = bybit_category::linear) {
  auto config = trading(category);
  config.auth = auth_method::none;
  config.channels = std::move(channels);
  return config;
}

/// A machine, and what it has done. The test plays the exchange.
class rig final : public outbox {
public:
  explicit rig(machine_config config = trading(), base::duration clock_ahead = {})
      : venue{bybit::make_machine(std::move(config))} {
    now.wall = base::wall_time{std::chrono::milliseconds{start_ms}} +
               std::chrono::duration_cast<std::chrono::microseconds>(clock_ahead);
    venue->open(now, *this);
  }

  void send(lane to, std::string_view frame) override { sent[to].emplace_back(frame); }

  bool ask(const http_request& request) override {
    if (takes_requests)
      asked.push_back(request);
    return takes_requests;
  }

  void emit(const event& happened) override {
    events.push_back(happened);
    if (const auto* book = std::get_if<book_changed>(&happened))
      bids.assign(book->bids.begin(), book->bids.end());
    if (const auto* answer = std::get_if<read_answered>(&happened))
      shown = answer->result;
    if (const auto* raw = std::get_if<raw_notification>(&happened))
      shown = raw->data;
  }

  void close(give_up why, std::string_view text, std::chrono::milliseconds wait) override {
    CHECK(!ended);
    ended = why;
    end_text = text;
    retry_after = wait;
  }

  void feed(lane from, const std::string& frame) {
    const auto padded = frame + std::string(64, '\0');
    venue->receive(from, {padded.data(), frame.size()}, now, *this);
  }

  void push(const std::string& topic, const std::string& rows) {
    feed(0, R"({"topic":")" + topic + R"(","data":[)" + rows + "]}");
  }

  [[nodiscard]] std::int64_t exchange_ms() const {
    return start_ms + now.steady.time_since_epoch() / 1ms + exchange_step_ms;
  }

  /// Answers the oldest REST request, and gives its target.
  std::string reply(http_answer answer) {
    REQUIRE(!asked.empty());
    const auto request = asked.front();
    asked.pop_front();
    answer.request = request.request;
    venue->answered(answer, now, *this);
    return request.target;
  }

  [[nodiscard]] std::string body(const std::string& result, int code = 0) const {
    return R"({"retCode":)" + std::to_string(code) + R"(,"retMsg":"said","result":)" + result + R"(,"time":)" +
           std::to_string(exchange_ms()) + "}";
  }

  std::string answer(const std::string& result, int code = 0) { return reply({0, 200, body(result, code)}); }

  void answer_order(request_id id, int code, const std::string& message = "said") {
    feed(1, object({{"reqId", std::to_string(id)},
                    {"retCode", "=" + std::to_string(code)},
                    {"retMsg", message},
                    {"op", "order.create"}}));
  }

  void confirm(int id, const std::string& op = "subscribe", bool success = true) {
    feed(0, object({{"req_id", std::to_string(id)}, {"op", op}, {"success", success ? "=true" : "=false"}}));
  }

  void log_in() {
    answer("{}");
    feed(0, R"({"success":true,"op":"auth"})");
    feed(1, R"({"retCode":0,"op":"auth"})");
  }

  void go_live() {
    log_in();
    confirm(1);
    while (!asked.empty())
      answer(page(""));
    REQUIRE(is_resumed());
    events.clear();
    sent.clear();
  }

  /// Lets time pass, with a tick whenever one is due.
  void pass(base::duration span) {
    const auto end = now + span;
    for (auto due = venue->next_due(); due && *due <= end.steady; due = venue->next_due()) {
      now = now + std::max<base::duration>(*due - now.steady, 1ms);
      venue->tick(now, *this);
    }
    now = now + std::max<base::duration>(end.steady - now.steady, {});
  }

  request_id place(std::int64_t valid_until_ms = 0) {
    return venue->place({.instrument = "BTCUSDT",
                         .amount = number("2"),
                         .price = number("100.5"),
                         .label = "a",
                         .valid_until_ms = valid_until_ms},
                        now, *this);
  }

  template<class T>
  [[nodiscard]] std::vector<T> all() const {
    std::vector<T> found;
    for (const auto& one : events)
      if (const auto* hit = std::get_if<T>(&one))
        found.push_back(*hit);
    return found;
  }

  /// The only event of its kind. All events are forgotten.
  template<class T>
  T take() {
    const auto found = all<T>();
    REQUIRE(found.size() == 1);
    events.clear();
    return found.front();
  }

  [[nodiscard]] bool is_resumed() const {
    const auto stages = all<stage_reached>();
    return !stages.empty() && stages.back().stage == stage::resumed;
  }

  std::unique_ptr<machine> venue;
  base::moment now{};
  std::int64_t exchange_step_ms = 0;
  bool takes_requests = true;
  std::map<lane, std::vector<std::string>> sent;
  std::deque<http_request> asked;
  std::vector<event> events; // the views in them are dead
  std::vector<book_level> bids;
  std::string shown;
  std::optional<give_up> ended;
  std::string end_text;
  std::chrono::milliseconds retry_after{};
};

} // namespace cafnode::test::bybit_rig

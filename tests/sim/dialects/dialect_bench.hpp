#pragma once

#include "sim/virtual/virtual_exchange.hpp"

#include <boost/json/value.hpp>
#include <doctest/doctest.h>

#include <list>
#include <string>
#include <vector>

template<>
struct doctest::StringMaker<std::vector<std::string>> {
  static String convert(const std::vector<std::string>& all) {
    std::string text;
    for (const std::string& each : all)
      text.append(each).append(";");
    return text.c_str();
  }
};

namespace cafnode::sim::dialect_test {

using namespace std::chrono_literals;
using json = boost::json::value;
using object = boost::json::object;
using texts = std::vector<std::string>;

/// The value at a JSON pointer as text, a string without its quotes; "absent" when there is none.
[[nodiscard]] std::string text_at(const json& in, std::string_view pointer);

/// The same of each row.
[[nodiscard]] texts column(const json& rows, std::string_view pointer);

/// Message `line` of a file under $CAFNODE_FRAMES, such as "bybit/fill.json".
[[nodiscard]] json real_frame(const std::string& name, int line = 0);

/// Each key that one side lacks and each value of another type. Lists are compared by their first rows.
[[nodiscard]] texts differences(const json& real, const json& ours);

/// One connection, with all that it has received. A text that is no JSON is kept as a string.
struct peer final : client_events {
  void on_answer(int code, std::string_view text) override {
    status = code;
    body = text;
  }

  void on_open() override {}

  void on_text(std::string_view text) override;

  void on_binary() override {}

  void on_end(int code, std::string_view) override {
    has_ended = true;
    close_code = code;
  }

  /// The frames of a topic, and the rows in their `data`.
  [[nodiscard]] json frames_of(std::string_view topic) const;
  [[nodiscard]] json rows(std::string_view topic) const;

  std::string topic_at; // a JSON pointer
  std::unique_ptr<memory_client> line;
  std::vector<json> frames;
  int status = 0;
  std::string body;
  bool has_ended = false;
  int close_code = 0;
};

/// A venue in virtual time. Each way takes 1 ms, and each call waits `pause`. The market stands still and is empty
/// unless `market_tick_ms` is above 0.
class dialect_bench {
public:
  /// `topic_at` is where a pushed frame names its topic, as a JSON pointer.
  dialect_bench(std::string venue, std::string topic_at, object settings, std::int64_t market_tick_ms);

  peer& connect(const std::string& address = "127.0.0.1");
  peer& open(const std::string& path);

  /// Sends a string as it is, else JSON. Gives the first frame that follows and is no push; null when there is none.
  json ask(peer& on, const json& request);

  /// The body of the answer; null when it is no JSON, or none came.
  json call(const http_call& what);

  void fill(const std::string& id, std::string_view amount = "0");
  void control(const std::string& path, const object& body);

  /// A GET if the body is empty.
  control_answer try_control(const std::string& target, const object& body = {});

  /// Of mark, index and last, with 10,000 to trade one tick away on each side.
  void move_price(std::string_view instrument, std::string_view price);
  void set_balance(std::string_view currency, std::string_view amount);

  /// A member of sim-key's row in GET /books.
  [[nodiscard]] std::string booked(const std::string& instrument, const std::string& name);

  /// A member of each audit line of a kind.
  [[nodiscard]] texts audited(std::string_view kind, const std::string& name) const;
  void fault(std::string_view type, object params = {}, std::int64_t count = 0);
  [[nodiscard]] std::size_t audited(std::string_view kind) const;

  [[nodiscard]] std::int64_t now_ms() const { return base::to_unix_ms(exchange.now().wall); }

  virtual_exchange exchange;
  base::duration pause = 110ms; // within a limit of 10 orders a second
  std::list<peer> peers;
  peer* http = nullptr;

private:
  std::string topic_at_;
};

} // namespace cafnode::sim::dialect_test

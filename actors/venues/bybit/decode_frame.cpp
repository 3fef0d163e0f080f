#include "actors/venues/bybit/decode_frame.hpp"

namespace cafnode::bybit {

namespace {

constexpr key_set<14> frame_keys{"frame",
                                 0,
                                 {"topic", "data", "type", "ts", "op", "reqId", "req_id", "retMsg", "ret_msg",
                                  "retCode", "success", "header", "retExtInfo", "result"}};
constexpr key_set<3> header_keys{"header", 0, {"X-Bapi-Limit", "X-Bapi-Limit-Status", "Timenow"}};
constexpr key_set<1> taken_keys{"data", 0, {"orderId"}};
constexpr key_set<1> extension_keys{"retExtInfo", 0, {"list"}};
constexpr key_set<2> result_keys{"retExtInfo.list", 0, {"code", "msg"}};

template<class Row>
bool read_rows(reader& in, std::vector<Row>& to) {
  to.clear();
  return in.records("data", to, [&in](Row& row) { return read_row(in, row); });
}

[[gnu::noinline]] bool read_order_id(reader& in, frame_head& to) {
  return in.peek() != '{' ||
         in.walk(taken_keys, [&](std::size_t, std::string_view name) { return read_word(in, name, to.order_id); });
}

[[gnu::noinline]] bool read_data(reader& in, decoded_frame& to) {
  switch (to.head.kind) {
  case topic_kind::book:
    return read_book(in, to.book);
  case topic_kind::ticker:
    return read_ticker(in, to.ticker);
  case topic_kind::trades:
    return read_rows(in, to.trades);
  case topic_kind::orders:
    return read_rows(in, to.orders);
  case topic_kind::executions:
    return read_rows(in, to.executions);
  case topic_kind::positions:
    return read_rows(in, to.positions);
  case topic_kind::other:
    return in.raw(to.head.raw_data);
  case topic_kind::none:
    break;
  }
  return read_order_id(in, to.head);
}

/// What cannot be read of a header is left out: it must not cost the answer.
bool read_header(reader& in, frame_head& to) {
  return in.peek() != '{' || in.walk(header_keys, [&](std::size_t key, std::string_view) {
    std::int64_t value = 0;
    if (venues::parse_plain_whole(in.peek() == '"' ? quoted(in) : in.token(), value))
      (key == 0 ? to.limits.limit : key == 1 ? to.limits.remaining.emplace() : to.exchange_ms) = value;
    return true;
  });
}

/// Results are known by their places, so one without a code keeps its own.
[[gnu::noinline]] bool read_batch_results(reader& in, frame_head& to) {
  const auto read_result = [&] {
    auto& result = to.results.emplace_back();
    return in.peek() != '{' || in.walk(result_keys, [&](std::size_t key, std::string_view name) {
      return key == 0 ? in.whole(name, result.code.emplace()) : read_word(in, name, result.message);
    });
  };
  return in.peek() != '{' || in.walk(extension_keys, [&](std::size_t, std::string_view name) {
    return in.peek() != '[' || in.each(name, read_result);
  });
}

bool read_head_field(reader& in, std::size_t key, std::string_view name, frame_head& to) {
  switch (key) {
  case 0:
    if (!in.text(name, to.topic))
      return false;
    to.kind = kind_of_topic(to.topic);
    return true;
  case 2:
    return read_word(in, name, to.type);
  case 3:
    return in.whole(name, to.at_ms);
  case 4:
    return read_word(in, name, to.op);
  case 5:
  case 6:
    return read_word(in, name, to.request);
  case 7:
  case 8:
    return read_word(in, name, to.message);
  case 9:
    return in.whole(name, to.code.emplace());
  case 10:
    return in.flag(name, to.success.emplace());
  case 11:
    return read_header(in, to);
  case 12:
    return read_batch_results(in, to);
  default: // by REST
    return read_order_id(in, to);
  }
}

[[gnu::flatten]] bool read_frame(reader& in, decoded_frame& to) {
  bool has_data = false;
  reader::mark data_before_topic = nullptr;
  const bool read = in.walk(frame_keys, [&](std::size_t key, std::string_view name) {
    if (key != 1)
      return read_head_field(in, key, name, to.head);
    has_data = true;
    if (to.head.kind != topic_kind::none)
      return read_data(in, to);
    data_before_topic = in.here();
    return true;
  });
  if (!read)
    return false;
  if (!in.at_end())
    return in.fail(fault_kind::not_json, "goes on behind its end", "frame");
  if (!has_data && to.head.kind != topic_kind::none)
    return in.fail(fault_kind::wrong_shape, "is not there", "data", to.head.topic);
  if (data_before_topic == nullptr)
    return true;
  in.go_to(data_before_topic);
  return read_data(in, to);
}

} // namespace

topic_kind kind_of_topic(std::string_view topic) noexcept {
  const auto family = topic.substr(0, topic.find('.'));
  return family == "orderbook"     ? topic_kind::book
         : family == "order"       ? topic_kind::orders
         : family == "tickers"     ? topic_kind::ticker
         : family == "publicTrade" ? topic_kind::trades
         : family == "execution"   ? topic_kind::executions
         : family == "position"    ? topic_kind::positions
                                   : topic_kind::other;
}

venues::request_id frame_head::request_id() const noexcept {
  std::int64_t id = 0;
  return venues::parse_plain_whole(request, id) ? static_cast<venues::request_id>(id) : 0;
}

std::optional<venues::protocol_fault> decode_frame(reader& in, std::string_view frame, decoded_frame& to) {
  to.head = {};
  if (in.start(frame) && read_frame(in, to))
    return std::nullopt;
  return in.take_fault().value_or(venues::protocol_fault{fault_kind::wrong_shape, "cannot be read"});
}

} // namespace cafnode::bybit

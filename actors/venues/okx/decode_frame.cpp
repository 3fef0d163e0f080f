#include "actors/venues/okx/decode_frame.hpp"

namespace cafnode::okx {

namespace {

constexpr key_set<10> frame_keys{
    "frame", 0, {"data", "arg", "action", "event", "op", "id", "code", "msg", "outTime", "channel"}};
constexpr key_set<2> arg_keys{"arg", 1, {"channel", "instId"}};

/// The first row takes over the memory of the last frame's texts.
bool read_orders(reader& in, std::vector<order_row>& to) {
  if (to.empty() || in.is_null())
    return read_rows(in, to);
  auto id = std::move(to.front().order.order_id);
  auto label = std::move(to.front().order.label);
  id.clear();
  label.clear();
  to.clear();
  return in.records("data", to, [&](order_row& row) {
    row.order.order_id.swap(id);
    row.order.label.swap(label);
    return read_row(in, row);
  });
}

[[gnu::noinline]] bool read_data(reader& in, decoded_frame& to) {
  const auto start = in.here();
  switch (to.head.kind) {
  case channel_kind::book:
  case channel_kind::whole_book:
    return read_book(in, to.book);
  case channel_kind::mark:
    if (!in.raw(to.head.raw_data))
      return false;
    in.go_to(start);
    return read_rows(in, to.tickers);
  case channel_kind::ticker:
    return read_rows(in, to.tickers);
  case channel_kind::trades:
    return read_rows(in, to.trades);
  case channel_kind::orders:
    return read_orders(in, to.orders);
  case channel_kind::positions:
    return read_rows(in, to.positions);
  case channel_kind::other:
    return in.raw(to.head.raw_data);
  case channel_kind::none:
    break;
  }
  return in.peek() != '[' || read_rows(in, to.results);
}

bool read_arg(reader& in, frame_head& to) {
  const bool read = in.walk(arg_keys, [&](std::size_t key, std::string_view name) {
    return read_word(in, name, key == 0 ? to.channel : to.instrument);
  });
  to.kind = kind_of_channel(to.channel);
  return read;
}

bool read_head_field(reader& in, std::size_t key, std::string_view name, frame_head& to) {
  switch (key) {
  case 1:
    return read_arg(in, to);
  case 2:
    return read_word(in, name, to.action);
  case 3:
    return read_word(in, name, to.event);
  case 4:
    return read_word(in, name, to.op);
  case 5:
    return read_word(in, name, to.request);
  case 6:
    return is_blank(in) || read_code(in, name, to.code.emplace());
  case 7:
    return read_word(in, name, to.message);
  case 8: // it must not cost the answer
    to.exchange_us = static_cast<std::int64_t>(number_in(quoted(in)));
    return true;
  default:
    return read_word(in, name, to.channel);
  }
}

[[gnu::flatten]] bool read_frame(reader& in, decoded_frame& to) {
  bool has_data = false;
  reader::mark data_before_arg = nullptr;
  const bool read = in.walk(frame_keys, [&](std::size_t key, std::string_view name) {
    if (key != 0)
      return read_head_field(in, key, name, to.head);
    has_data = true;
    if (to.head.kind != channel_kind::none)
      return read_data(in, to);
    data_before_arg = in.here();
    return true;
  });
  if (!read)
    return false;
  if (!in.at_end())
    return in.fail(fault_kind::not_json, "goes on behind its end", "frame");
  if (!has_data && to.head.kind != channel_kind::none && to.head.event.empty())
    return in.fail(fault_kind::wrong_shape, "is not there", "data", to.head.channel);
  if (data_before_arg == nullptr)
    return true;
  in.go_to(data_before_arg);
  return read_data(in, to);
}

} // namespace

channel_kind kind_of_channel(std::string_view channel) noexcept {
  return channel == "books"                            ? channel_kind::book
         : channel == "orders"                         ? channel_kind::orders
         : channel == "tickers"                        ? channel_kind::ticker
         : channel == "trades"                         ? channel_kind::trades
         : channel == "mark-price"                     ? channel_kind::mark
         : channel == "positions"                      ? channel_kind::positions
         : channel == "books5" || channel == "bbo-tbt" ? channel_kind::whole_book
                                                       : channel_kind::other;
}

std::optional<venues::protocol_fault> decode_frame(reader& in, std::string_view frame, decoded_frame& to) {
  to.head = {};
  to.results.clear();
  if (in.start(frame) && read_frame(in, to))
    return std::nullopt;
  auto fault = in.take_fault().value_or(venues::protocol_fault{fault_kind::wrong_shape, "cannot be read"});
  if (frame.find("passphrase") != std::string_view::npos) // an error may quote the login
    fault = {fault.kind, "a frame that quotes the login cannot be read"};
  return fault;
}

} // namespace cafnode::okx

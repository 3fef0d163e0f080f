#include "actors/venues/deribit/encode.hpp"

#include "runtime/base/numeric_text.hpp"
#include "runtime/base/plain_text.hpp"

#include <openssl/crypto.h>

#include <algorithm>
#include <array>
#include <charconv>

namespace cafnode::deribit {

namespace {

using namespace std::string_view_literals;

constexpr std::size_t frame_bytes_usual = 4096;

std::string_view word_of(venues::time_in_force tif) noexcept {
  switch (tif) {
  case venues::time_in_force::good_til_cancelled:
    return "good_til_cancelled";
  case venues::time_in_force::good_til_day:
    return "good_til_day";
  case venues::time_in_force::fill_or_kill:
    return "fill_or_kill";
  case venues::time_in_force::immediate_or_cancel:
    return "immediate_or_cancel";
  }
  return "good_til_cancelled";
}

/// `post_only` has two documented defaults, so it is always sent. Spot orders may not name `reduce_only`.
std::string_view finish_with_flags(frame_writer& to, bool post_only, bool reduce_only, std::int64_t valid_until_ms) {
  to.raw(post_only ? R"(,"post_only":true,"reject_post_only":true)"sv : R"(,"post_only":false)"sv);
  if (reduce_only)
    to.raw(R"(,"reduce_only":true)");
  if (valid_until_ms != 0)
    to.whole("valid_until", valid_until_ms);
  return to.finish();
}

} // namespace

frame_writer::frame_writer() {
  frame_.reserve(frame_bytes_usual);
}

frame_writer& frame_writer::start(venues::request_id id) {
  frame_.clear();
  raw(R"({"jsonrpc":"2.0","id":)");
  digits(id);
  first_ = false;
  return *this;
}

frame_writer& frame_writer::raw(std::string_view json) {
  frame_.append(json);
  return *this;
}

frame_writer& frame_writer::value(std::string_view text) {
  quoted(text);
  return *this;
}

frame_writer& frame_writer::value(base::numeric number) {
  std::array<char, base::numeric_chars_max> text{};
  return raw({text.data(), base::write_numeric(text.data(), number)});
}

std::string_view frame_writer::bare(venues::request_id id, std::string_view behind_id) {
  return start(id).raw(behind_id).frame_;
}

void frame_writer::begin(venues::request_id id, request_kind kind) {
  start(id).raw(R"(,"method":")").raw(method_of(kind)).raw(R"(","params":{)");
  first_ = true;
}

void frame_writer::text(std::string_view name, std::string_view value) {
  key(name);
  quoted(value);
}

void frame_writer::number(std::string_view name, base::numeric value) {
  key(name);
  this->value(value);
}

void frame_writer::whole(std::string_view name, std::int64_t value) {
  key(name);
  if (value < 0)
    frame_.push_back('-');
  digits(value < 0 ? 0 - static_cast<std::uint64_t>(value) : static_cast<std::uint64_t>(value));
}

void frame_writer::flag(std::string_view name, bool value) {
  key(name);
  frame_.append(value ? "true" : "false");
}

void frame_writer::texts(std::string_view name, std::span<const std::string_view> values) {
  key(name);
  frame_.push_back('[');
  for (std::size_t i = 0; i < values.size(); ++i) {
    if (i > 0)
      frame_.push_back(',');
    quoted(values[i]);
  }
  frame_.push_back(']');
}

std::string_view frame_writer::finish() {
  frame_.append("}}");
  return frame_;
}

void frame_writer::wipe() noexcept {
  OPENSSL_cleanse(frame_.data(), frame_.size());
  frame_.clear();
}

void frame_writer::key(std::string_view name) {
  frame_.append(first_ ? "\"" : ",\"").append(name).append("\":");
  first_ = false;
}

void frame_writer::quoted(std::string_view value) {
  constexpr std::string_view hex = "0123456789abcdef";
  frame_.push_back('"');
  const auto plain = base::plain_start_of(value).size();
  frame_.append(value.data(), plain);
  for (const char c : value.substr(plain)) {
    const auto byte = static_cast<unsigned char>(c);
    if (c == '"' || c == '\\')
      frame_.append({'\\', c});
    else if (byte < 0x20)
      frame_.append("\\u00").append({hex[byte >> 4U], hex[byte & 15U]});
    else
      frame_.push_back(c);
  }
  frame_.push_back('"');
}

void frame_writer::digits(std::uint64_t value) {
  std::array<char, 20> text{};
  raw({text.data(), std::to_chars(text.begin(), text.end(), value).ptr});
}

std::string_view write_place(frame_writer& to, venues::request_id id, const venues::order_request& order) {
  to.start(id).raw(order.side == venues::side::buy ? R"(,"method":"private/buy","params":{"instrument_name":)"sv
                                                   : R"(,"method":"private/sell","params":{"instrument_name":)"sv);
  to.value(order.instrument).raw(R"(,"amount":)").value(order.amount);
  // A market order is refused with a price, or with a time in force.
  if (order.kind == venues::order_kind::limit) {
    to.raw(R"(,"type":"limit","price":)").value(order.price);
    to.raw(R"(,"time_in_force":")").raw(word_of(order.tif)).raw("\"");
  } else {
    to.raw(R"(,"type":"market")");
  }
  if (!order.label.empty())
    to.raw(R"(,"label":)").value(order.label);
  return finish_with_flags(to, order.post_only, order.reduce_only, order.valid_until_ms);
}

std::string_view write_edit(frame_writer& to, venues::request_id id, const venues::edit_request& change) {
  to.start(id).raw(R"(,"method":"private/edit","params":{"order_id":)").value(change.order_id);
  to.raw(R"(,"amount":)").value(change.amount).raw(R"(,"price":)").value(change.price);
  return finish_with_flags(to, change.post_only, change.reduce_only, change.valid_until_ms);
}

std::string_view write_stop(frame_writer& to, venues::request_id id, const venues::order_request& stop) {
  const bool is_limit = stop.kind == venues::order_kind::limit;
  const std::string family = stop.trigger->kind == venues::stop_kind::stop_loss ? "stop_" : "take_";
  to.begin(id, stop.side == venues::side::buy ? request_kind::buy : request_kind::sell);
  to.text("instrument_name", stop.instrument);
  to.number("amount", stop.amount);
  to.text("type", family + (is_limit ? "limit" : "market"));
  if (is_limit) {
    to.number("price", stop.price);
    to.text("time_in_force", word_of(stop.tif));
  }
  to.number("trigger_price", stop.trigger->price);
  to.text("trigger", stop.trigger->by == venues::price_source::mark ? "mark_price" : "last_price");
  to.text("label", stop.label);
  return finish_with_flags(to, false, stop.reduce_only, stop.valid_until_ms);
}

std::string_view write_stop(frame_writer& to, venues::request_id id, const venues::edit_request& change) {
  to.begin(id, request_kind::edit);
  to.text("order_id", change.order_id);
  to.number("amount", change.amount);
  if (!change.price.is_zero())
    to.number("price", change.price);
  to.number("trigger_price", change.trigger->price);
  return finish_with_flags(to, false, change.reduce_only, change.valid_until_ms);
}

std::string_view write_subscriptions(frame_writer& to, venues::request_id id, request_kind kind,
                                     std::span<const std::string_view> channels) {
  to.begin(id, kind);
  to.texts("channels", channels);
  return to.finish();
}

std::string_view write_set_heartbeat(frame_writer& to, venues::request_id id, std::chrono::seconds interval) {
  to.begin(id, request_kind::set_heartbeat);
  to.whole("interval", interval.count());
  return to.finish();
}

std::string_view write_heartbeat_answer(frame_writer& to, venues::request_id id) {
  return to.bare(id, R"(,"method":"public/test","params":{}})");
}

std::string_view write_simple(frame_writer& to, venues::request_id id, request_kind kind, std::string_view key,
                              std::string_view value) {
  to.begin(id, kind);
  if (!key.empty())
    to.text(key, value);
  return to.finish();
}

std::string_view write_label_query(frame_writer& to, venues::request_id id, std::string_view label,
                                   std::string_view instrument) {
  return write_by_label(to, id, request_kind::order_state_by_label, label, instrument);
}

/// Without the currency a cancel would count against the limit of mass cancels.
std::string_view write_by_label(frame_writer& to, venues::request_id id, request_kind kind, std::string_view label,
                                std::string_view instrument) {
  to.begin(id, kind);
  to.text("currency", currency_of(instrument));
  to.text("label", label);
  return to.finish();
}

std::string_view write_trades_of_order(frame_writer& to, venues::request_id id, std::string_view order_id,
                                       bool is_old) {
  to.begin(id, request_kind::trades_of_order);
  to.text("order_id", order_id);
  to.flag("historical", is_old);
  return to.finish();
}

std::string_view write_trades_between(frame_writer& to, venues::request_id id, std::string_view instrument,
                                      std::int64_t from_ms, std::int64_t to_ms, bool is_old) {
  const bool is_currency = std::ranges::count(trade_currencies, instrument) != 0;
  to.begin(id, is_currency ? request_kind::trades_of_currency : request_kind::trades_of_instrument);
  to.text(is_currency ? "currency" : "instrument_name", instrument);
  to.whole("start_timestamp", from_ms);
  to.whole("end_timestamp", to_ms);
  to.whole("count", rows_per_page_max);
  to.text("sorting", "asc");
  to.flag("historical", is_old);
  return to.finish();
}

std::string_view write_closed_orders(frame_writer& to, venues::request_id id, std::string_view instrument, bool is_old,
                                     std::size_t offset) {
  const bool is_currency = std::ranges::count(trade_currencies, instrument) != 0;
  to.begin(id, is_currency ? request_kind::closed_orders_of_currency : request_kind::closed_orders);
  to.text(is_currency ? "currency" : "instrument_name", instrument);
  to.whole("count", rows_per_page_max);
  if (offset != 0)
    to.whole("offset", static_cast<std::int64_t>(offset));
  to.flag("include_old", true); // without it, nothing older than two days
  if (!is_old)                  // the exchange refuses the two together
    to.flag("include_unfilled", true);
  to.flag("historical", is_old);
  return to.finish();
}

std::string_view write_instruments(frame_writer& to, venues::request_id id, std::string_view part) {
  const bool futures = part.empty();
  const bool spot = part == part_spot;
  to.begin(id, request_kind::instruments);
  to.text("currency", futures || spot ? "any" : part);
  if (futures || spot)
    to.text("kind", futures ? "future" : "spot");
  return to.finish();
}

std::string_view write_log_out(frame_writer& to, venues::request_id id) {
  to.begin(id, request_kind::log_out);
  to.flag("invalidate_token", true);
  return to.finish();
}

} // namespace cafnode::deribit

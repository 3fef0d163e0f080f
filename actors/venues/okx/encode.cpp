#include "actors/venues/okx/encode.hpp"

#include "actors/venues/okx/fields.hpp"
#include "actors/venues/rest/client.hpp"
#include "actors/venues/rest/json_params.hpp"
#include "actors/venues/rest/signature.hpp"
#include "runtime/base/json_text.hpp"

#include <chrono>

namespace cafnode::okx {

namespace {

using venues::rest::add_text;

/// As 2020-12-08T09:08:57.715Z.
std::string iso_time(std::int64_t unix_ms) {
  namespace chrono = std::chrono;
  const chrono::sys_time<chrono::milliseconds> at{chrono::milliseconds{unix_ms}};
  const auto day = chrono::floor<chrono::days>(at);
  const chrono::year_month_day date{day};
  const chrono::hh_mm_ss time{at - day};
  std::string text;
  const auto add = [&text](std::int64_t value, std::size_t width, char behind) {
    const auto digits = std::to_string(value);
    text.append(width - std::min(width, digits.size()), '0').append(digits) += behind;
  };
  add(static_cast<int>(date.year()), 4, '-');
  add(static_cast<unsigned>(date.month()), 2, '-');
  add(static_cast<unsigned>(date.day()), 2, 'T');
  add(time.hours().count(), 2, ':');
  add(time.minutes().count(), 2, ':');
  add(time.seconds().count(), 2, '.');
  add(time.subseconds().count(), 3, 'Z');
  return text;
}

/// Empty: as the account is set. OKX refuses `cancel_both` for a fill-or-kill order.
std::string_view stp_mode_of(venues::self_trade_rule rule, venues::time_in_force tif) {
  constexpr std::array<std::string_view, 5> words{"", "cancel_maker", "cancel_taker", "cancel_both", ""};
  if (rule == venues::self_trade_rule::cancel_both && tif == venues::time_in_force::fill_or_kill)
    rule = venues::self_trade_rule::cancel_taker;
  return words.at(static_cast<std::size_t>(rule));
}

std::string_view order_type_of(const venues::order_request& order) {
  using enum venues::time_in_force;
  if (order.kind == venues::order_kind::market)
    return "market";
  return order.post_only                    ? "post_only"
         : order.tif == fill_or_kill        ? "fok"
         : order.tif == immediate_or_cancel ? "ioc"
                                            : "limit";
}

} // namespace

std::string write_login(const venues::machine_config& config, std::int64_t now_ms) {
  const auto seconds = std::to_string(now_ms / 1000);
  auto frame = R"({"op":"login","args":[{"apiKey":)" + base::json_string(config.client_id);
  add_text(frame, "passphrase", config.passphrase.reveal());
  add_text(frame, "timestamp", seconds);
  add_text(frame, "sign", venues::rest::hmac_sha256_base64(config.client_secret, seconds + "GET/users/self/verify"));
  return frame += "}]}";
}

std::string write_topics(std::string_view op, venues::request_id id, std::span<const std::string> topics) {
  auto frame = R"({"id":")" + std::to_string(id) + '"';
  add_text(frame, "op", op);
  frame += R"(,"args":[)";
  for (const std::string_view topic : topics) {
    const auto dot = topic.find('.');
    frame += frame.back() == '[' ? R"({"channel":)" : R"(,{"channel":)";
    base::append_json_string(frame, topic.substr(0, dot));
    if (dot != std::string_view::npos)
      add_text(frame, "instId", topic.substr(dot + 1));
    frame += '}';
  }
  return frame += "]}";
}

std::string write_account_topics(venues::okx_market market) {
  std::string frame = R"({"id":"account","op":"subscribe","args":[{"channel":"orders")";
  add_text(frame, "instType", word_of(market));
  if (market != venues::okx_market::spot)
    add_text(frame += R"(},{"channel":"positions")", "instType", word_of(market));
  return frame += "}]}";
}

std::string place_arguments(const venues::order_request& order, const venues::machine_config& config,
                            venues::okx_trade_mode mode) {
  const bool is_limit = order.kind == venues::order_kind::limit;
  std::string text;
  text.reserve(224);
  add_text(text, "tdMode", word_of(mode));
  add_text(text, "clOrdId", order.label);
  if (!config.timer_tag.empty())
    add_text(text, "tag", config.timer_tag);
  add_text(text, "side", order.side == venues::side::buy ? "buy" : "sell");
  add_text(text, "ordType", order_type_of(order));
  add_text(text, "sz", order.amount.to_string());
  if (is_limit)
    add_text(text, "px", order.price.to_string());
  if (!config.own.okx.quote_currency.empty() && order.instrument.ends_with("-USD"))
    add_text(text, "tradeQuoteCcy", config.own.okx.quote_currency);
  if (const auto word = stp_mode_of(config.own.self_trade, order.tif); !word.empty())
    add_text(text, "stpMode", word);
  if (config.own.okx.market != venues::okx_market::spot)
    text.append(R"(,"reduceOnly":)").append(order.reduce_only ? "true" : "false");
  else if (!is_limit) // else a purchase counts in the quote coin, and shrinks to the balance
    text.append(R"(,"tgtCcy":"base_ccy","banAmend":true)");
  return text;
}

std::string amend_arguments(const venues::edit_request& change, std::string_view edit_id) {
  auto text = cancel_arguments({change.instrument, change.order_id, change.label});
  add_text(text, "reqId", edit_id);
  if (!change.keeps_amount)
    add_text(text, "newSz", change.amount.to_string());
  add_text(text, "newPx", change.price.to_string());
  return text += R"(,"cxlOnFail":false)";
}

std::string cancel_arguments(const venues::order_ref& order) {
  std::string text;
  add_text(text, order.order_id.empty() ? "clOrdId" : "ordId", order.order_id.empty() ? order.label : order.order_id);
  return text;
}

std::string write_operation(venues::request_id id, std::string_view op, std::int64_t valid_until_ms,
                            std::int64_t instrument_code, std::string_view arguments) {
  std::string frame;
  frame.reserve(128 + arguments.size());
  frame.append(R"({"id":")").append(std::to_string(id)).append(R"(","op":")").append(op) += '"';
  if (valid_until_ms != 0)
    add_text(frame, "expTime", std::to_string(valid_until_ms));
  frame.append(R"(,"args":[{"instIdCode":)").append(std::to_string(instrument_code)).append(arguments) += "}]}";
  return frame;
}

std::string write_rest_row(std::string_view instrument, std::string_view arguments) {
  return R"({"instId":)" + base::json_string(instrument).append(arguments) + '}';
}

std::string write_cancel_row(std::int64_t instrument_code, const venues::order_ref& order) {
  return R"({"instIdCode":)" + std::to_string(instrument_code) + cancel_arguments(order) + '}';
}

std::string write_cancel_batch(venues::request_id id, std::string_view rows) {
  return R"({"id":")" + std::to_string(id) + R"(","op":"batch-cancel-orders","args":[)" + std::string{rows} + "]}";
}

std::string_view unsupported_in(const venues::order_request& order, venues::okx_market market) {
  const bool is_market = order.kind == venues::order_kind::market;
  if (order.tif == venues::time_in_force::good_til_day)
    return "OKX has no good-til-day orders";
  if (order.reduce_only && market == venues::okx_market::spot)
    return "OKX has no reduce-only orders on spot";
  if (market == venues::okx_market::spot && order.trigger)
    return "stops are for futures and perpetuals";
  if (order.post_only && (is_market || order.tif != venues::time_in_force::good_til_cancelled))
    return "a post-only order at OKX is a limit order that is good til cancelled";
  if (is_market && order.tif == venues::time_in_force::fill_or_kill)
    return "OKX has no fill-or-kill market orders";
  return {};
}

venues::http_request write_http(const venues::rest::call& what, const venues::machine_config& config,
                                std::int64_t now_ms) {
  auto request = venues::rest::unsigned_request(what);
  if (config.own.okx.demo)
    request.headers.emplace_back("x-simulated-trading", "1");
  if (what.valid_until_ms != 0)
    request.headers.emplace_back("expTime", std::to_string(what.valid_until_ms));
  if (!what.is_signed)
    return request;
  const auto timestamp = iso_time(now_ms);
  const auto text = timestamp + request.method + request.target + request.body;
  request.headers.insert(request.headers.end(),
                         {{"OK-ACCESS-KEY", config.client_id},
                          {"OK-ACCESS-PASSPHRASE", std::string{config.passphrase.reveal()}},
                          {"OK-ACCESS-TIMESTAMP", timestamp},
                          {"OK-ACCESS-SIGN", venues::rest::hmac_sha256_base64(config.client_secret, text)}});
  return request;
}

} // namespace cafnode::okx

#include "sim/dialects/binance/rest_api.hpp"

#include "runtime/base/json_text.hpp"
#include "sim/dialects/binance/errors.hpp"
#include "sim/dialects/binance/signature.hpp"

#include <fmt/chrono.h>
#include <fmt/format.h>

namespace cafnode::sim::binance {

void serve_rest(dispatcher& calls, client& from, const http_call& call) {
  const endpoint* route = find_endpoint(call.method, call.path);
  if (route == nullptr)
    return respond(from, {.outcome = error_of(-5000), .http_status = 404});
  const std::string form = call.body + "&" + call.query; // the query prevails
  if (!base::is_utf8(decode_percent(form)))
    return respond(from, {{-1100, "Illegal characters found in a parameter."}});
  request_params given{query_object(form), bad_parameter};
  credentials shown{std::string{call.header("x-mbx-apikey")}, signed_text(call.query, call.body),
                    std::string{given.text("signature")}};
  calls.serve(from, {*route, std::move(given), std::move(shown), respond});
}

void respond(client& to, const api_reply& reply) {
  const api_status& outcome = reply.outcome;
  http_headers headers = retry_after(reply.retry_after_s);
  if (reply.http_status == 0)
    headers.emplace_back("X-MBX-USED-WEIGHT-1M", std::to_string(reply.used.weight));
  if (reply.used.counted_ms != 0)
    headers.emplace_back("Date",
                         fmt::format("{:%a, %d %b %Y %H:%M:%S} GMT", fmt::gmtime(reply.used.counted_ms / 1000)));
  if (reply.used.orders_minute > 0) {
    headers.emplace_back("X-MBX-ORDER-COUNT-10S", std::to_string(reply.used.orders_10s));
    headers.emplace_back("X-MBX-ORDER-COUNT-1M", std::to_string(reply.used.orders_minute));
  }
  to.line->respond(reply.http_status != 0 ? reply.http_status : http_status_of(outcome.code),
                   outcome.failed() ? fmt::format(R"({{"code":{},"msg":{}}})", outcome.code, quote(outcome.message))
                                    : reply.result,
                   headers);
}

} // namespace cafnode::sim::binance

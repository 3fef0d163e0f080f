#include "gateway/shadow/http_input.hpp"

#include "runtime/base/spelling.hpp"

#include <algorithm>

namespace cafnode::gateway {

namespace {

json typed_value(const std::string& name, const std::string& text) {
  const auto lower = base::to_lower(text);
  if (name != "label" && name != "clientOrderId" && (lower == "true" || lower == "false"))
    return {json::kind::boolean, lower, name};
  const auto parsed = name == "resolution" || text.find_first_not_of("-+.eE0123456789") != std::string::npos
                          ? json{}
                          : parse_json(text, 1);
  return {parsed && parsed.value().is(json::kind::number) ? json::kind::number : json::kind::string, text, name};
}

/// Up to the first sign that is not of its alphabet.
std::string from_base64(std::string_view text) {
  constexpr std::string_view alphabet = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
  std::string bytes;
  unsigned bits = 0;
  unsigned count = 0;
  for (const char each : text.substr(0, text.find_first_not_of(alphabet))) {
    bits = bits << 6U | static_cast<unsigned>(alphabet.find(each));
    count += 6;
    if (count >= 8)
      bytes += static_cast<char>(bits >> (count -= 8));
  }
  return bytes;
}

std::string scheme_of(std::string_view header) {
  return base::to_lower(header.substr(0, header.find(' ')));
}

signed_text signature_in(std::string_view fields, const net::http_request& request) {
  signed_text given;
  given.data = request.method + "\n" + request.target + "\n" + request.body + "\n";
  for (std::size_t from = 0, end = 0; from < fields.size(); from = end + 1) {
    end = std::min(fields.find(',', from), fields.size());
    const auto field = base::trim_blanks(fields.substr(from, end - from));
    for (const auto& [name, value] : {std::pair{"id=", &given.key}, std::pair{"ts=", &given.timestamp},
                                      std::pair{"nonce=", &given.nonce}, std::pair{"sig=", &given.signature}})
      if (field.starts_with(name))
        *value = field.substr(field.find('=') + 1);
  }
  return given;
}

json params_of_query(const std::vector<std::pair<std::string, std::string>>& query) {
  json object{json::kind::object};
  for (const auto& [name, text] : query)
    object.items.push_back(typed_value(name, text));
  return object;
}

} // namespace

rpc_request read_shadow_request(std::string_view text, std::string_view method_of_path) {
  auto parsed = parse_json(text, request_depth_max);
  if (!parsed)
    return {.id = "null", .method = {}, .params = {}, .fault = "the request cannot be read: " + parsed.fault()};
  auto& message = parsed.value();
  if (!method_of_path.empty() && message.is(json::kind::object) && message["method"].is(json::kind::null))
    message.items.insert(message.items.begin(), {json::kind::string, std::string{method_of_path}, "method"});
  auto request = read_request(std::move(message));
  if (request.method.starts_with('/'))
    request.method.erase(0, 1);
  return request;
}

rpc_request read_http_request(const net::http_request& request) {
  constexpr std::string_view root = "/api/v2/";
  const auto named = std::string_view{request.path}.substr(std::min(root.size(), request.path.size()));
  const bool has_body = request.method == "POST" && !request.body.empty();
  auto asked = has_body ? read_shadow_request(request.body, named)
                        : rpc_request{{}, std::string{named}, params_of_query(request.query), {}};
  if (has_body && !request.query.empty())
    asked.fault = "parameters go into the body or into the query, not both";
  if (request.method != "GET" && request.method != "POST")
    asked.fault = "a request is a GET or a POST";
  return asked;
}

bool has_token(const net::http_request& request) {
  return !request.authorization.empty() && scheme_of(request.authorization.front().reveal()) == "bearer";
}

login_result check_authorization(const risk::rule_book& rules, const net::http_request& request, std::int64_t now_ms) {
  if (request.authorization.empty())
    return static_cast<const risk::strategy_key*>(nullptr);
  const auto header = request.authorization.front().reveal();
  const auto scheme = scheme_of(header);
  const auto rest = base::trim_blanks(header.substr(scheme.size()));
  if (scheme == "deri-hmac-sha256")
    return check_signature(rules, signature_in(rest, request), now_ms);
  if (scheme == "bearer")
    return check_token(rules, rest, "access", now_ms);
  if (scheme != "basic")
    return base::failure{login_fault{"the Authorization header is none of deri-hmac-sha256, Bearer, Basic"}};
  const base::secret pair{from_base64(rest)};
  const auto key = pair.reveal().substr(0, pair.reveal().find(':'));
  return check_secret(rules, key, pair.reveal().substr(std::min(pair.reveal().size(), key.size() + 1)));
}

} // namespace cafnode::gateway

#include "runtime/net/ws_request.hpp"

#include "runtime/base/spelling.hpp"
#include "runtime/net/http_error.hpp"

#include <algorithm>

namespace cafnode::net {

namespace {

constexpr std::size_t ws_key_length = 24; // 16 bytes in base64

} // namespace

bool lists_entry(std::string_view field, std::string_view wanted) {
  return std::ranges::any_of(header_entries(field),
                             [wanted](std::string_view entry) { return base::equal_ignoring_case(entry, wanted); });
}

std::vector<std::string_view> header_entries(std::string_view field) {
  std::vector<std::string_view> entries;
  while (!field.empty()) {
    const auto entry = field.substr(0, field.find(','));
    entries.push_back(base::trim_blanks(entry));
    field.remove_prefix(std::min(entry.size() + 1, field.size()));
  }
  return entries;
}

std::optional<http_response> why_no_websocket(const http_request& request) {
  if (request.method != "GET" || !lists_entry(request.header("upgrade"), "websocket") ||
      !lists_entry(request.header("connection"), "upgrade") || request.header("sec-websocket-version") != "13") {
    auto refusal = http_error(426, "upgrade_required", "this route speaks WebSocket, version 13",
                              "open it with a WebSocket client");
    refusal.headers = {{"Upgrade", "websocket"}, {"Sec-WebSocket-Version", "13"}};
    return refusal;
  }
  constexpr std::string_view base64 = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
  if (const auto key = request.header("sec-websocket-key");
      key.size() != ws_key_length || !key.ends_with("==") || key.find_first_not_of(base64) != ws_key_length - 2)
    return http_error(400, "bad_request", "Sec-WebSocket-Key is not 16 bytes in base64");
  return std::nullopt;
}

bool is_same_origin(const http_request& request) {
  return std::ranges::all_of(request.headers, [host = request.header("host")](const auto& header) {
    if (header.first != "origin")
      return true;
    const std::string_view origin = header.second;
    return (origin.starts_with("http://") || origin.starts_with("https://")) &&
           base::equal_ignoring_case(origin.substr(origin.find("//") + 2), host);
  });
}

} // namespace cafnode::net

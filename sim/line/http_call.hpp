#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace cafnode::sim {

using http_headers = std::vector<std::pair<std::string, std::string>>;

/// One HTTP request, taken apart. Header names are lower case.
struct http_call {
  std::string method; // "GET"
  std::string target; // "/api/v2/public/test?x=1", as it was sent
  std::string path;   // before the question mark
  std::string query;  // behind it
  http_headers headers;
  std::string body;
  bool keep_alive = true;

  /// Sets `target` and its parts.
  void aim_at(std::string where);

  [[nodiscard]] std::string_view header(std::string_view name) const noexcept;
  [[nodiscard]] bool wants_websocket() const;

  /// Whether it was sent to a name of the loopback, and by no web page from elsewhere: such a page can reach the port,
  /// and a name of its own can be made to mean 127.0.0.1.
  [[nodiscard]] bool is_for_loopback() const;
};

/// The header Retry-After; none for 0 seconds.
[[nodiscard]] inline http_headers retry_after(std::int64_t seconds) {
  return seconds > 0 ? http_headers{{"Retry-After", std::to_string(seconds)}} : http_headers{};
}

/// ASCII letters in lower case, as names of HTTP are compared.
[[nodiscard]] std::string lower_case(std::string_view text);

/// A part of a target or of a query, without its escapes; '+' is a space.
[[nodiscard]] std::string decode_percent(std::string_view text);

} // namespace cafnode::sim

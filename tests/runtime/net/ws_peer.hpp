#pragma once

#include "tests/support/net_peer.hpp"

#include <boost/beast/websocket/detail/hybi13.hpp>

#include <string>
#include <string_view>

/// The other end of a WebSocket, as bytes.
namespace cafnode::test {

inline constexpr std::string_view sample_ws_key = "dGhlIHNhbXBsZSBub25jZQ=="; // RFC 6455, 1.3

/// Its mask is zero. `first` is its first byte.
inline std::string client_frame(std::string_view payload, unsigned first = 0x81) {
  auto frame = server_frame(payload, first);
  frame[1] = static_cast<char>(frame[1] | 0x80);
  return frame.insert(frame.size() - payload.size(), 4, '\0');
}

inline std::string close_payload(unsigned code, std::string_view reason = {}) {
  return std::string{static_cast<char>(code >> 8U), static_cast<char>(code)}.append(reason);
}

/// The Sec-WebSocket-Accept for this upgrade request.
inline std::string key_answer_for(std::string_view request) {
  constexpr std::string_view field = "Sec-WebSocket-Key: ";
  boost::beast::websocket::detail::sec_ws_accept_type answer;
  boost::beast::websocket::detail::make_sec_ws_accept(
      answer, request.substr(request.find(field) + field.size(), sample_ws_key.size()));
  return {answer.data(), answer.size()};
}

} // namespace cafnode::test

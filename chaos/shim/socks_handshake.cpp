#include "chaos/shim/socks_handshake.hpp"

namespace cafnode::chaos {

using namespace std::string_literals;

/// 0 for a byte that has not come, so that a message seems as short as it can be.
std::size_t socks_handshake::byte_at(std::size_t place) const noexcept {
  return place < message_.size() ? static_cast<unsigned char>(message_[place]) : 0;
}

std::size_t socks_handshake::missing() const noexcept {
  switch (step_) {
  case step::greeting:
    return 2 + byte_at(1) - message_.size();
  case step::login:
    return 3 + byte_at(1) + byte_at(2 + byte_at(1)) - message_.size();
  case step::request:
    return 6 + (byte_at(3) == 1 ? 4 : byte_at(3) == 4 ? 16 : 1 + byte_at(4)) - message_.size();
  default:
    return 0;
  }
}

std::string socks_handshake::take(std::string_view bytes) {
  message_ += bytes;
  if (missing() > 0)
    return {};
  auto answer = reply();
  message_.clear();
  return answer;
}

bool socks_handshake::is_allowed_target() const {
  const auto port_at = message_.size() - 2;
  const auto host = message_.substr(3, port_at - 3); // with its type and length
  return byte_at(port_at) * 256 + byte_at(port_at + 1) == access_->target_port &&
         (host == "\1\177\0\0\1"s || host == "\3\t127.0.0.1" || host == "\3\tlocalhost");
}

std::string socks_handshake::reply() {
  if (step_ == step::greeting) {
    const bool offers_login = byte_at(0) == 5 && message_.find('\2', 2) != std::string::npos;
    step_ = offers_login ? step::login : step::refused;
    return offers_login ? "\5\2" : "\5\377";
  }
  if (step_ == step::login) {
    const bool is_known =
        message_.substr(2, byte_at(1)) == access_->username && message_.substr(3 + byte_at(1)) == access_->password;
    step_ = is_known ? step::request : step::refused;
    return is_known ? "\1\0"s : "\1\1"s;
  }
  const bool is_allowed = message_.starts_with("\5\1") && is_allowed_target();
  step_ = is_allowed ? step::granted : step::refused;
  return (is_allowed ? "\5\0"s : "\5\2"s) + "\0\1\0\0\0\0\0\0"s;
}

} // namespace cafnode::chaos

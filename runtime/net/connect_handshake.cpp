#include "runtime/net/endpoint_text.hpp"
#include "runtime/net/http_interim.hpp"
#include "runtime/net/http_question.hpp"
#include "runtime/net/proxy_handshake.hpp"

#include <fmt/format.h>
#include <openssl/evp.h>

#include <algorithm>
#include <charconv>

namespace cafnode::net {

namespace {

/// "username:password" in base64; empty without a login.
base::wiped_text basic_token(const proxy_options& proxy) {
  if (proxy.username.empty())
    return {};
  constexpr std::size_t heap_bytes_min = 64; // a shorter text would lie in the object, which is not wiped
  base::wiped_text plain;
  plain.reserve(heap_bytes_min);
  plain.append(proxy.username).append(":").append(proxy.password.reveal());
  base::wiped_text token(heap_bytes_min + 2 * plain.size(), '\0');
  const int size =
      EVP_EncodeBlock(reinterpret_cast<unsigned char*>(token.data()),
                      reinterpret_cast<const unsigned char*>(plain.data()), static_cast<int>(plain.size()));
  token.resize(static_cast<std::size_t>(size));
  return token;
}

/// The status in "HTTP/1.1 200 OK"; 0 if the line has none.
unsigned connect_status(std::string_view line) {
  if (line.size() < 12 || line[8] != ' ' || (line.size() > 12 && line[12] != ' '))
    return 0;
  unsigned status = 0;
  std::from_chars(line.data() + 9, line.data() + 12, status);
  return status >= 100 && status < 600 ? status : 0;
}

class connect_handshake final : public proxy_handshake {
public:
  connect_handshake(const proxy_options& proxy, const std::string& host, std::uint16_t port)
      : proxy_{proxy}, token_{basic_token(proxy)} {
    if (host.empty() || !is_one_word(host))
      end(state::refused, "the host name is empty, or holds a space or a control character");
    else if (proxy.username.find(':') != std::string::npos)
      end(state::failed, "the username of an HTTP proxy cannot hold a colon");
    else
      ask_for_tunnel(endpoint_text(host, port));
  }

  /// The head ends with an empty line, and a line may end without CR.
  [[nodiscard]] std::size_t wanted() const noexcept override { return line_.empty() || line_ == "\r" ? 1 : 2; }

  void take(std::string_view bytes) override {
    for (const char next : bytes)
      if (status() == state::running)
        take_byte(next);
  }

private:
  static constexpr std::string_view version = "HTTP/1.";
  static constexpr std::size_t phrase_bytes_max = 80;

  void ask_for_tunnel(const std::string& target) {
    base::wiped_text message;
    message.append(fmt::format("CONNECT {0} HTTP/1.1\r\nHost: {0}\r\nUser-Agent: caf-node\r\n", target));
    if (!token_.empty())
      message.append("Proxy-Authorization: Basic ").append(token_).append("\r\n");
    message.append("\r\n");
    send(std::move(message));
  }

  void take_byte(char next) {
    if (++received_ > answer_bytes_max)
      return end(state::failed, fmt::format("its answer is longer than {} bytes", answer_bytes_max));
    if (code_ == 0 && line_.size() < version.size() && next != version[line_.size()])
      return not_http();
    if (next != '\n')
      return line_.push_back(next);
    if (line_.ends_with('\r'))
      line_.pop_back();
    if (code_ == 0)
      on_status_line();
    else if (line_.empty() && is_interim_status(code_))
      code_ = 0;
    else if (line_.empty())
      end(state::open); // a 2xx has no body, whatever its fields say
    line_.clear();
  }

  void not_http() { end(state::failed, "its answer is not HTTP; check the proxy's type and port"); }

  /// A refusal is whole with its status line: the connection is dropped, so its fields and body are never read.
  void on_status_line() {
    code_ = connect_status(line_);
    if (code_ == 0)
      return not_http();
    if (code_ / 100 == 2 || is_interim_status(code_))
      return;
    const auto answer = fmt::format("HTTP {}{}", code_, phrase());
    if (code_ == 407 || code_ == 401) // tinyproxy answers a wrong password with 401
      return end(state::failed,
                 token_.empty() ? fmt::format("it wants a login ({}); give it a username and a password", answer)
                                : fmt::format("it refused the login ({}); check its username and password", answer));
    if (code_ <= 400 || code_ == 405 || code_ == 501)
      return end(state::failed, fmt::format("it does not take CONNECT ({}); check the proxy's type and port", answer));
    end(state::refused, answer);
  }

  /// What follows the status, with its space; nothing where the proxy repeats our login in it.
  [[nodiscard]] std::string phrase() const {
    const auto words = std::string_view{line_}.substr(12);
    const auto repeats = [words](std::string_view secret) {
      return !secret.empty() && words.find(secret) != std::string_view::npos;
    };
    if (repeats(proxy_.password.reveal()) || repeats(token_))
      return {};
    std::string printable{words.substr(0, phrase_bytes_max)};
    std::replace_if(
        printable.begin(), printable.end(), [](char c) { return c < ' ' || c > '~'; }, '?');
    return printable;
  }

  const proxy_options& proxy_;
  base::wiped_text token_;
  std::string line_;
  unsigned code_ = 0; // of the head that is being read; 0 within its status line
  std::size_t received_ = 0;
};

} // namespace

std::unique_ptr<proxy_handshake> make_connect_handshake(const proxy_options& proxy, const std::string& host,
                                                        std::uint16_t port) {
  return std::make_unique<connect_handshake>(proxy, host, port);
}

} // namespace cafnode::net

#include "runtime/net/proxy_handshake.hpp"

#include <fmt/format.h>

#include <arpa/inet.h>
#include <array>

namespace cafnode::net {

namespace {

class socks5_handshake final : public proxy_handshake {
public:
  socks5_handshake(const proxy_options& proxy, std::string host, std::uint16_t port)
      : proxy_{proxy}, host_{std::move(host)}, port_{port} {
    if (host_.empty() || host_.size() > field_bytes_max)
      end(state::refused, "SOCKS5 takes a host name of 1 to 255 bytes");
    else if (proxy_.username.size() > field_bytes_max || proxy_.password.reveal().size() > field_bytes_max)
      end(state::failed, "SOCKS5 takes a username and a password of 255 bytes at most");
    else if (proxy_.username.empty())
      send({version, 1, no_login});
    else
      send({version, 2, no_login, password_login});
  }

  [[nodiscard]] std::size_t wanted() const noexcept override { return answer_size() - answer_.size(); }

  void take(std::string_view bytes) override {
    answer_.append(bytes);
    if (answer_.empty())
      return;
    // Some servers answer the login with the version of SOCKS, not that of the login.
    if (answer_[0] != version && (stage_ != stage::login || answer_[0] != login_version))
      return end(state::failed, "its answer is not SOCKS5; check the proxy's type and port");
    if (answer_.size() < 2)
      return;
    if (stage_ == stage::method)
      return on_method();
    if (stage_ == stage::login)
      return on_login();
    on_reply();
  }

private:
  enum class stage : std::uint8_t { method, login, reply };

  static constexpr char version = 5;
  static constexpr char login_version = 1;
  static constexpr char no_login = 0;
  static constexpr char password_login = 2;
  static constexpr char connect_command = 1;
  static constexpr char ipv4_type = 1;
  static constexpr char name_type = 3;
  static constexpr char ipv6_type = 4;
  static constexpr std::size_t field_bytes_max = 255;
  static constexpr std::size_t reply_head_bytes = 5; // with the address's first byte, which is the length of a name

  static void append_field(base::wiped_text& message, std::string_view field) {
    message.push_back(static_cast<char>(field.size()));
    message.append(field);
  }

  [[nodiscard]] unsigned byte(std::size_t at) const noexcept { return static_cast<unsigned char>(answer_[at]); }

  [[nodiscard]] std::size_t answer_size() const noexcept {
    if (stage_ != stage::reply)
      return 2;
    if (answer_.size() < reply_head_bytes)
      return reply_head_bytes;
    const std::size_t address = answer_[3] == ipv4_type ? 4 : answer_[3] == ipv6_type ? 16 : 1 + byte(4);
    return 4 + address + 2;
  }

  void ask(stage next, base::wiped_text message) {
    stage_ = next;
    answer_.clear();
    send(std::move(message));
  }

  void on_method() {
    if (answer_[1] == no_login)
      return ask_for_tunnel();
    if (proxy_.username.empty())
      return end(state::failed, "it wants a login; give it a username and a password");
    if (answer_[1] != password_login)
      return end(state::failed, "it takes no login by username and password");
    base::wiped_text login;
    login.reserve(3 + 2 * field_bytes_max); // a short text would lie in the object, which is not wiped
    login.push_back(login_version);
    append_field(login, proxy_.username);
    append_field(login, proxy_.password.reveal());
    ask(stage::login, std::move(login));
  }

  void on_login() {
    if (answer_[1] != 0)
      return end(state::failed, "it refused the login; check its username and password");
    ask_for_tunnel();
  }

  void ask_for_tunnel() {
    base::wiped_text message{version, connect_command, 0};
    std::array<char, 16> address{};
    if (inet_pton(AF_INET, host_.c_str(), address.data()) == 1)
      message.append(1, ipv4_type).append(address.data(), 4);
    else if (inet_pton(AF_INET6, host_.c_str(), address.data()) == 1)
      message.append(1, ipv6_type).append(address.data(), 16);
    else
      append_field(message.append(1, name_type), host_);
    message.push_back(static_cast<char>(port_ >> 8U));
    message.push_back(static_cast<char>(port_ & 0xffU));
    ask(stage::reply, std::move(message));
  }

  void on_reply() {
    if (byte(1) != 0)
      return on_error(byte(1));
    if (answer_.size() > 3 && answer_[3] != ipv4_type && answer_[3] != name_type && answer_[3] != ipv6_type)
      return end(state::failed, fmt::format("its SOCKS5 reply has the unknown address type {}", byte(3)));
    if (wanted() == 0)
      end(state::open);
  }

  void on_error(unsigned code) {
    static constexpr std::array<std::string_view, 8> meanings{"general failure",       "not allowed by its rules",
                                                              "network unreachable",   "host unreachable",
                                                              "connection refused",    "TTL expired",
                                                              "command not supported", "address type not supported"};
    constexpr unsigned no_such_command = 7;
    const bool known = code <= meanings.size();
    end(known && code != no_such_command ? state::refused : state::failed,
        fmt::format("SOCKS5 reply {}, {}", code, known ? meanings[code - 1] : "which has no meaning"));
  }

  const proxy_options& proxy_;
  std::string host_;
  std::uint16_t port_;
  stage stage_ = stage::method;
  std::string answer_; // of this stage
};

} // namespace

std::unique_ptr<proxy_handshake> make_socks5_handshake(const proxy_options& proxy, const std::string& host,
                                                       std::uint16_t port) {
  return std::make_unique<socks5_handshake>(proxy, host, port);
}

} // namespace cafnode::net

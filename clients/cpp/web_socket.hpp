#pragma once

#include "clients/cpp/address.hpp"

#include <boost/asio/any_io_executor.hpp>

#include <memory>

namespace boost::asio::ssl {
class context;
} // namespace boost::asio::ssl

namespace cafnode::strategy {

using tls_context = std::shared_ptr<boost::asio::ssl::context>;

/// Verifies nodes against the authorities in `ca_file`, or against the system's where that is empty.
[[nodiscard]] outcome<tls_context> make_tls_context(const std::string& ca_file);

/// Is never called from within a call of the socket.
class socket_listener {
public:
  virtual ~socket_listener() = default;

  virtual void on_open() = 0;
  virtual void on_message(std::string_view text) = 0;
  virtual void on_sent() = 0;
  virtual void on_pong() = 0;
  virtual void on_closed(std::string why) = 0;
};

/// A client's WebSocket, with or without TLS. It dials at once.
class web_socket {
public:
  static constexpr std::size_t message_bytes_max = 64 << 20; // a list of instruments has megabytes

  web_socket(const boost::asio::any_io_executor& executor, node_address where, tls_context tls,
             socket_listener& listener);
  web_socket(const web_socket&) = delete;
  web_socket& operator=(const web_socket&) = delete;
  ~web_socket();

  /// After `on_open`, and after the `on_sent` of the last message.
  void send(std::string text);
  void ping();
  /// The listener hears nothing more.
  void close();

private:
  class stream;

  std::shared_ptr<stream> stream_;
};

} // namespace cafnode::strategy

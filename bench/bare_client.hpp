#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>

namespace cafnode::bench {

/// What we are measured against: plain Beast, one thread, answering in the read handler. It looks for the words of a
/// test request in each frame, which is the least that any client does, and writes a prepared answer.
class bare_client {
public:
  explicit bare_client(std::uint16_t port);
  ~bare_client();
  bare_client(const bare_client&) = delete;
  bare_client& operator=(const bare_client&) = delete;

  /// Connects `count` sockets to `path`. Before `run`.
  void connect(const std::string& path, std::size_t count);

  struct socks_login {
    std::string address;
    std::uint16_t port = 0;
    std::string username;
    std::string password;
  };

  /// Connects one socket to `path` through a SOCKS5 proxy. Before `run`.
  void connect(const std::string& path, const socks_login& proxy);

  /// Starts the thread. After each event it polls for `spin_for` before it sleeps.
  void run(std::chrono::microseconds spin_for = {});

private:
  struct machinery;

  std::unique_ptr<machinery> machinery_;
};

} // namespace cafnode::bench

#pragma once

#include "chaos/shim/socks_fault.hpp"
#include "chaos/shim/socks_handshake.hpp"
#include "chaos/shim/tcp_relay.hpp"

#include <boost/asio/io_context.hpp>

#include <map>
#include <memory>
#include <vector>

namespace cafnode::chaos {

/// A SOCKS5 proxy on loopback that takes faults. On the thread of its io_context, which must stop before this ends.
class socks_proxy {
public:
  static constexpr std::size_t connections_max = 256; // further ones are closed at once

  /// Listens on a free port of `address`, and leaves from there. Throws boost::system::system_error if it cannot.
  socks_proxy(boost::asio::io_context& io, std::string name, const std::string& address, socks_access access);

  [[nodiscard]] proxy_status status() const;

  /// Faults add up. `number` is new.
  void begin(std::uint64_t number, const socks_fault& fault);

  /// Does nothing for a number that is not under way.
  void heal(std::uint64_t number);

private:
  using tcp = boost::asio::ip::tcp;
  struct client;

  struct open_fault {
    socks_fault fault;
    std::vector<std::weak_ptr<tcp_relay>> relays; // that it has found
    boost::asio::steady_timer cut;
    std::uint64_t delay = 0; // its number in `delays_`
  };

  [[nodiscard]] bool has(socks_fault::kind kind) const;
  [[nodiscard]] std::chrono::milliseconds hold_until_now() const;
  void listen();
  void close_port();
  void accept();
  void admit(tcp::socket socket);
  void read(const std::shared_ptr<client>& from);
  void answer(const std::shared_ptr<client>& from, std::string_view bytes);
  void reset_handshakes();
  static void hold(const open_fault& open, bool is_held);

  proxy_status status_;
  socks_access access_;
  way_map delays_;
  tcp::acceptor acceptor_;
  tcp::endpoint endpoint_;
  boost::asio::steady_timer retry_;
  std::vector<std::weak_ptr<client>> handshakes_;
  std::vector<std::weak_ptr<tcp_relay>> relays_;
  std::map<std::uint64_t, open_fault> faults_;
  base::time_point holding_since_{};
};

} // namespace cafnode::chaos

#pragma once

#include "chaos/ways/way_map.hpp"

#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/steady_timer.hpp>

#include <deque>
#include <memory>

namespace cafnode::chaos {

/// One connection through the shim: two sockets, and what is on its way between them. It lives for as long as it waits
/// for something. One thread.
class tcp_relay : public std::enable_shared_from_this<tcp_relay> {
public:
  using tcp = boost::asio::ip::tcp;

  static constexpr std::size_t chunks_max = 256; // on one way: then its sender has to wait

  /// `ways` outlives it.
  tcp_relay(way_map& ways, way dialed, tcp::socket accepted);

  /// Dials on, from the address of who has dialed.
  void start(const boost::asio::ip::address& from, const tcp::endpoint& to);

  void strike(const way_fault& fault);

  /// Both ends hear RST.
  void reset();

  /// Who has dialed hears RST. What it has sent is still carried, and only then its end.
  void reset_dialer();

  /// Keeps back what the dialer (0) or the other end (1) sends, until as many calls have released it.
  void hold(std::size_t end, bool is_held) { ends_[end].holds += is_held ? 1 : -1; }

  [[nodiscard]] tcp::socket& dialer() noexcept { return ends_[0].socket; }

private:
  struct side {
    explicit side(tcp::socket own) : socket{std::move(own)}, timer{socket.get_executor()} {}

    tcp::socket socket;
    boost::asio::steady_timer timer;
    std::array<char, 16'384> bytes{};
    std::deque<std::pair<base::time_point, std::string>> sent; // by this side, and on its way; empty: its end
    int holds = 0;
    bool is_reading = false;
    bool has_ended = false;
    bool is_swallowed = false;
  };

  [[nodiscard]] way way_of(std::size_t end) const noexcept { return end == 0 ? dialed_ : dialed_.back(); }

  void read(std::size_t end);
  void send(std::size_t end, std::string bytes);
  void carry(std::size_t end);

  way_map& ways_;
  way dialed_;
  base::time_point made_;
  std::array<side, 2> ends_;
};

} // namespace cafnode::chaos

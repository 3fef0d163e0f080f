#pragma once

#include "chaos/ways/way_map.hpp"

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/steady_timer.hpp>

#include <array>
#include <chrono>
#include <cstdint>

namespace cafnode::chaos {

/// One way from each of `region_names` to Deribit.
inline constexpr std::array ways_to_london_ms{106, 84, 7};

/// A port of loopback that leads to an exchange's, with a delay each way. On the thread of its io_context, which must
/// stop before this ends.
class distant_exchange {
public:
  /// Listens on a free port. Throws boost::system::system_error if there is none.
  distant_exchange(boost::asio::io_context& io, std::uint16_t exchange_port, std::chrono::microseconds one_way);

  [[nodiscard]] std::uint16_t port() const { return acceptor_.local_endpoint().port(); }

  /// Nothing passes from now on, and neither end is told. Any thread.
  void cut();

private:
  void accept();

  way_map delays_;
  boost::asio::ip::tcp::endpoint exchange_;
  boost::asio::ip::tcp::acceptor acceptor_;
  boost::asio::steady_timer pause_;
};

} // namespace cafnode::chaos

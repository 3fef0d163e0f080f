#pragma once

#include "runtime/cluster/links/link_desk.hpp"
#include "runtime/identity/link_handshake.hpp"

#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/steady_timer.hpp>

#include <functional>
#include <memory>
#include <optional>
#include <string>

namespace cafnode::cluster {

/// The first seconds of one link: the handshake, then one text each way. One thread.
class opening : public std::enable_shared_from_this<opening> {
public:
  using tcp = boost::asio::ip::tcp;

  static constexpr std::chrono::seconds patience{3};

  /// `clock` outlives it. `over` is called once when it went wrong, with why.
  opening(const base::clock_source& clock, tcp::socket socket, identity::link_end end,
          std::function<void(const std::string& why)> over);

  /// Calls `known` once the other end has shown who it is.
  void start(std::shared_ptr<const identity::link_tls> tls, std::function<void()> known);

  void say(const std::string& text, std::function<void()> said);
  void hear(std::function<void(std::string text)> heard);

  /// Ends it without a word.
  void drop();

  [[nodiscard]] const identity::node_name& peer() const { return peer_->name; }

  /// The link, when both have said their text. `from` is what the other end has said of itself.
  [[nodiscard]] std::shared_ptr<new_link> take(const member& from);

private:
  void fail(const std::string& why);
  void shake();
  void write();
  void read();
  void wait(int got, void (opening::*again)());
  void wait(tcp::socket::wait_type for_what, void (opening::*again)());

  const base::clock_source& clock_;
  tcp::socket socket_;
  boost::asio::steady_timer timer_;
  identity::link_end end_;
  std::function<void(const std::string&)> over_;
  std::function<void()> next_;
  std::function<void(std::string)> heard_;
  std::optional<identity::link_handshake> handshake_;
  std::optional<identity::known_peer> peer_;
  std::unique_ptr<ssl_st, void (*)(ssl_st*)> ssl_;
  std::string out_;
  std::string in_;
  std::size_t done_ = 0;
};

} // namespace cafnode::cluster

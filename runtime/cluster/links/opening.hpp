#pragma once

#include "runtime/cluster/links/link_desk.hpp"
#include "runtime/cluster/links/socket_line.hpp"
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

  /// `clock` outlives it. `over` is called once when it went wrong, with why.
  opening(const base::clock_source& clock, tcp::socket socket, identity::link_end end,
          std::function<void(const std::string& why)> over);

  /// Calls `known` once the other end has shown who it is; at once without `tls`.
  void start(std::shared_ptr<const identity::link_tls> tls, std::function<void()> known);

  void say(const std::string& text, std::function<void()> said);
  void hear(std::function<void(std::string text)> heard);

  /// Ends it without a word.
  void drop();

  /// Whether the other end says to be who its certificate names.
  [[nodiscard]] bool is_true(const member& said) const;

  /// The name in the other end's certificate; empty without certificates.
  [[nodiscard]] std::string certified_name() const { return peer_ ? peer_->name.node : std::string{}; }

  /// The line, to be read in `loop`, when both have said their text. `from` is what the other end has said of itself.
  [[nodiscard]] std::shared_ptr<new_line> take(const member& from, line_use use, boost::asio::io_context& loop);

private:
  void fail(const std::string& why);
  void shake();
  void write();
  void read();
  bool goes_on(line_session::progress got, tcp::socket::wait_type for_what, void (opening::*again)());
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
  std::optional<line_session> session_;
  std::string out_;
  std::string in_;
  std::size_t done_ = 0;
};

} // namespace cafnode::cluster

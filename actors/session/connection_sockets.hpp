#pragma once

#include "actors/egress/address_guard.hpp"
#include "actors/egress/way.hpp"
#include "actors/session/connection_place.hpp"

#include <memory>

namespace cafnode::session {

/// A way through a proxy, with the timers of the process that uses it. Without a way the dial is direct.
struct socket_path {
  std::shared_ptr<egress::way> way{};
  decltype(egress::link_tools::after) after{};
  egress::address_guard guard{};                                    // of that way, for links
  decltype(net::http_ask_options::reserve_socket) reserve_socket{}; // for HTTP
};

/// Makes the sockets and HTTP requests of one connection, as its configuration is at that moment. On its thread.
class connection_sockets {
public:
  /// `seat` outlives it. Without a board nothing uses proxies.
  connection_sockets(std::shared_ptr<wanted_cell> cell, connection_seat& seat, std::shared_ptr<egress::board> board)
      : cell_{std::move(cell)}, seat_{seat}, board_{std::move(board)} {}

  /// Empty: it is to dial directly.
  [[nodiscard]] std::string group() const;

  [[nodiscard]] base::result<std::shared_ptr<egress::way>, egress::no_way> acquire(std::string group) const;

  [[nodiscard]] std::unique_ptr<net::ws_link> link(const socket_path& path, const venues::lane_spec& lane,
                                                   net::ws_link_handler& handler) const;

  /// The socket that reads the instruments has no login, and a size limit of its own.
  [[nodiscard]] std::unique_ptr<net::ws_link> reader_link(const socket_path& path, const venues::lane_spec& lane,
                                                          net::ws_link_handler& handler) const;

  [[nodiscard]] std::unique_ptr<net::http_ask> call(const socket_path& path, const venues::http_request& request,
                                                    std::function<bool()> may_write,
                                                    std::function<void(net::http_outcome)> done) const;

  /// For the instruments, with their size limit.
  [[nodiscard]] std::unique_ptr<net::http_ask> reader_call(const socket_path& path, const venues::http_request& request,
                                                           std::function<bool()> may_write,
                                                           std::function<void(net::http_outcome)> done) const;

  [[nodiscard]] const std::shared_ptr<egress::board>& board() const noexcept { return board_; }

  [[nodiscard]] std::shared_ptr<const wanted_connection> wanted() const { return cell_->get(); }

  void close_idle_http() const { seat_.close_idle_http(); }

private:
  std::shared_ptr<wanted_cell> cell_;
  connection_seat& seat_;
  std::shared_ptr<egress::board> board_;
};

} // namespace cafnode::session

#include "runtime/cluster/links/tls_wire.hpp"

#include "runtime/cluster/links/link_socket.hpp"

#include <caf/io/middleman.hpp>
#include <caf/io/network/default_multiplexer.hpp>
#include <caf/io/network/stream_impl.hpp>
#include <openssl/err.h>
#include <openssl/ssl.h>

#include <algorithm>
#include <unistd.h>
#include <utility>

namespace cafnode::cluster {

namespace {

namespace caf_net = caf::io::network;

using session = std::unique_ptr<ssl_st, void (*)(ssl_st*)>;

/// How CAF's stream reads and writes through TLS. What TLS has to do by itself is no progress, and no failure.
class session_policy {
public:
  explicit session_policy(SSL* ssl) noexcept : ssl_{ssl} {}

  caf_net::rw_state read_some(std::size_t& done, caf_net::native_socket, void* into, std::size_t size) {
    return size == 0 ? nothing(done) : judge(SSL_read(ssl_, into, limited(size)), done);
  }

  caf_net::rw_state write_some(std::size_t& done, caf_net::native_socket, const void* from, std::size_t size) {
    return size == 0 ? nothing(done) : judge(SSL_write(ssl_, from, limited(size)), done);
  }

  static bool try_accept(caf_net::native_socket&, caf_net::native_socket) { return false; }

  /// Bytes that were taken from the socket already wake nobody.
  bool must_read_more(caf_net::native_socket, std::size_t threshold) {
    return static_cast<std::size_t>(SSL_pending(ssl_)) >= threshold;
  }

private:
  static int limited(std::size_t size) noexcept {
    return static_cast<int>(std::min<std::size_t>(size, std::size_t{1} << 20U));
  }

  static caf_net::rw_state nothing(std::size_t& done) noexcept {
    done = 0;
    return caf_net::rw_state::indeterminate;
  }

  caf_net::rw_state judge(int got, std::size_t& done) {
    done = got > 0 ? static_cast<std::size_t>(got) : 0;
    if (got > 0)
      return caf_net::rw_state::success;
    const int wants = SSL_get_error(ssl_, got);
    ERR_clear_error();
    return wants == SSL_ERROR_WANT_READ || wants == SSL_ERROR_WANT_WRITE ? caf_net::rw_state::success
                                                                         : caf_net::rw_state::failure;
  }

  SSL* ssl_;
};

/// One link as CAF's broker has it.
class session_scribe final : public caf::io::scribe {
public:
  session_scribe(caf_net::default_multiplexer& loop, session ssl, int socket, std::shared_ptr<link_socket> shared)
      : scribe{caf_net::conn_hdl_from_socket(socket)},
        shared_{std::move(shared)},
        ssl_{std::move(ssl)},
        stream_{loop, socket, ssl_.get()} {}

  ~session_scribe() override { shared_->gone(); } // and then the stream closes it

  void configure_read(caf::io::receive_policy::config how) override {
    stream_.configure_read(how);
    if (std::exchange(is_launched_, true))
      return;
    stream_.start(this);
    stream_.force_empty_write(this);
  }

  void ack_writes(bool enable) override { stream_.ack_writes(enable); }

  std::vector<char>& wr_buf() override { return stream_.wr_buf(); }

  std::vector<char>& rd_buf() override { return stream_.rd_buf(); }

  void graceful_shutdown() override {
    stream_.graceful_shutdown();
    detach(&stream_.backend(), false);
  }

  void flush() override { stream_.flush(this); }

  std::string addr() const override { return "node"; }

  std::uint16_t port() const override { return agent_port; }

  void add_to_loop() override { stream_.activate(this); }

  void remove_from_loop() override { stream_.passivate(); }

private:
  std::shared_ptr<link_socket> shared_;
  session ssl_;
  bool is_launched_ = false;
  caf_net::stream_impl<session_policy> stream_; // first to go: it uses the session
};

class tls_wire final : public actor_wire {
public:
  tls_wire(session ssl, int socket) : ssl_{std::move(ssl)}, socket_{socket} {}

  ~tls_wire() override {
    if (ssl_)
      ::close(socket_);
  }

  caf::io::scribe_ptr hand_over(caf::actor_system& system) override {
    auto& loop = dynamic_cast<caf_net::default_multiplexer&>(system.middleman().backend());
    return caf::make_counted<session_scribe>(loop, std::move(ssl_), socket_, shared_);
  }

  void cut() noexcept override { shared_->cut(); }

private:
  session ssl_; // until the broker has it
  int socket_;
  std::shared_ptr<link_socket> shared_ = std::make_shared<link_socket>(socket_);
};

} // namespace

std::shared_ptr<actor_wire> make_tls_wire(session ssl, int socket) {
  return std::make_shared<tls_wire>(std::move(ssl), socket);
}

} // namespace cafnode::cluster

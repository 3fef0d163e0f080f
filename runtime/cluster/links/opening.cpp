#include "runtime/cluster/links/opening.hpp"

#include "runtime/cluster/links/tls_wire.hpp"

#include <openssl/err.h>
#include <openssl/ssl.h>

#include <netinet/tcp.h>
#include <utility>

namespace cafnode::cluster {

namespace {

constexpr std::size_t length_bytes = 2;   // before each text
constexpr int unacknowledged_ms = 10'000; // then TCP gives a link up

void prepare(int socket) {
  const int on = 1;
  ::setsockopt(socket, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
  ::setsockopt(socket, SOL_SOCKET, SO_KEEPALIVE, &on, sizeof on);
  ::setsockopt(socket, IPPROTO_TCP, TCP_USER_TIMEOUT, &unacknowledged_ms, sizeof unacknowledged_ms);
}

/// Both ends of the session have the same, and nobody else can.
beat_key key_of(SSL* ssl) {
  constexpr std::string_view label = "EXPORTER-caf-node-heartbeat";
  beat_key key{};
  if (::SSL_export_keying_material(ssl, key.data(), key.size(), label.data(), label.size(), nullptr, 0, 0) != 1)
    key = {};
  return key;
}

} // namespace

opening::opening(const base::clock_source& clock, tcp::socket socket, identity::link_end end,
                 std::function<void(const std::string&)> over)
    : clock_{clock},
      socket_{std::move(socket)},
      timer_{socket_.get_executor()},
      end_{end},
      over_{std::move(over)},
      ssl_{nullptr, ::SSL_free} {}

void opening::fail(const std::string& why) {
  drop();
  if (const auto over = std::exchange(over_, nullptr))
    over(why);
}

void opening::drop() {
  boost::system::error_code ignored;
  timer_.cancel();
  socket_.close(ignored);
  next_ = nullptr;
  heard_ = nullptr;
}

void opening::start(std::shared_ptr<const identity::link_tls> tls, std::function<void()> known) {
  boost::system::error_code error;
  socket_.non_blocking(true, error);
  prepare(socket_.native_handle());
  next_ = std::move(known);
  const auto cluster = tls->self.cluster;
  const auto deadline = clock_.now().steady + patience;
  handshake_.emplace(std::move(tls), end_, socket_.native_handle(), identity::peer_wish{cluster}, clock_.now().wall,
                     deadline);
  timer_.expires_at(deadline);
  timer_.async_wait([self = weak_from_this()](const boost::system::error_code& stopped) {
    if (const auto one = stopped ? nullptr : self.lock())
      one->fail("the other end did not finish in time");
  });
  shake();
}

void opening::shake() {
  switch (handshake_->step(clock_.now().steady)) {
  case identity::link_step::wants_read:
    return wait(tcp::socket::wait_read, &opening::shake);
  case identity::link_step::wants_write:
    return wait(tcp::socket::wait_write, &opening::shake);
  case identity::link_step::refused: {
    const auto& why = handshake_->why();
    return fail(why.hint.empty() ? why.message : why.message + "; " + why.hint);
  }
  case identity::link_step::done:
    break;
  }
  peer_ = handshake_->peer();
  ssl_.reset(handshake_->release());
  if (const auto next = std::exchange(next_, nullptr))
    next();
}

void opening::wait(tcp::socket::wait_type for_what, void (opening::*again)()) {
  socket_.async_wait(for_what, [self = shared_from_this(), again](const boost::system::error_code& error) {
    if (!error)
      (self.get()->*again)();
  });
}

/// After a read or write of TLS that took or gave nothing.
void opening::wait(int got, void (opening::*again)()) {
  const int wants = ::SSL_get_error(ssl_.get(), got);
  ::ERR_clear_error();
  if (wants == SSL_ERROR_WANT_READ)
    wait(tcp::socket::wait_read, again);
  else if (wants == SSL_ERROR_WANT_WRITE)
    wait(tcp::socket::wait_write, again);
  else
    fail("the other end closed the link before it had said who it is");
}

void opening::say(const std::string& text, std::function<void()> said) {
  if (text.size() > greeting_bytes_max)
    return fail("this node has more to say of itself than a greeting may have");
  next_ = std::move(said);
  out_ = {static_cast<char>(text.size() >> 8U), static_cast<char>(text.size() & 0xffU)};
  out_ += text;
  done_ = 0;
  write();
}

void opening::write() {
  while (done_ < out_.size()) {
    const int got = ::SSL_write(ssl_.get(), out_.data() + done_, static_cast<int>(out_.size() - done_));
    if (got <= 0)
      return wait(got, &opening::write);
    done_ += static_cast<std::size_t>(got);
  }
  if (const auto next = std::exchange(next_, nullptr))
    next();
}

void opening::hear(std::function<void(std::string)> heard) {
  heard_ = std::move(heard);
  in_.assign(length_bytes, '\0');
  done_ = 0;
  read();
}

/// Never more than the text: what comes behind it is for the actors.
void opening::read() {
  for (;;) {
    while (done_ < in_.size()) {
      const int got = ::SSL_read(ssl_.get(), in_.data() + done_, static_cast<int>(in_.size() - done_));
      if (got <= 0)
        return wait(got, &opening::read);
      done_ += static_cast<std::size_t>(got);
    }
    const auto byte = [this](std::size_t at) { return static_cast<std::size_t>(static_cast<unsigned char>(in_[at])); };
    const auto size = byte(0) << 8U | byte(1);
    if (size == 0 || size > greeting_bytes_max)
      return fail("the other end greets in a way that this version does not know");
    if (in_.size() == length_bytes + size)
      break;
    in_.resize(length_bytes + size);
  }
  if (const auto heard = std::exchange(heard_, nullptr))
    heard(in_.substr(length_bytes));
}

std::shared_ptr<new_link> opening::take(const member& from) {
  timer_.cancel();
  over_ = nullptr;
  auto made = std::make_shared<new_link>();
  made->from = from;
  made->until = peer_->until;
  made->key = key_of(ssl_.get());
  boost::system::error_code error;
  const auto address = socket_.remote_endpoint(error).address().to_string();
  const auto colon = from.address.rfind(':');
  made->beats_to = (address.find(':') == std::string::npos ? address : "[" + address + "]") +
                   (colon == std::string::npos ? std::string{} : from.address.substr(colon));
  made->wire = make_tls_wire(std::move(ssl_), socket_.release(error));
  return made;
}

} // namespace cafnode::cluster

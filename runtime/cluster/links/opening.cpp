#include "runtime/cluster/links/opening.hpp"

#include "runtime/cluster/members/address.hpp"

#include <netinet/tcp.h>
#include <utility>

namespace cafnode::cluster {

namespace {

constexpr std::size_t length_bytes = 2;  // before each text
constexpr int unacknowledged_ms = 5'000; // then TCP gives a link up

void prepare(int socket) {
  const int on = 1;
  ::setsockopt(socket, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
  ::setsockopt(socket, SOL_SOCKET, SO_KEEPALIVE, &on, sizeof on);
  ::setsockopt(socket, IPPROTO_TCP, TCP_USER_TIMEOUT, &unacknowledged_ms, sizeof unacknowledged_ms);
}

} // namespace

opening::opening(const base::clock_source& clock, tcp::socket socket, identity::link_end end,
                 std::function<void(const std::string&)> over)
    : clock_{clock}, socket_{std::move(socket)}, timer_{socket_.get_executor()}, end_{end}, over_{std::move(over)} {}

void opening::fail(const std::string& why) {
  const auto over = std::move(over_);
  drop();
  if (over)
    over(why);
}

void opening::drop() {
  boost::system::error_code ignored;
  timer_.cancel();
  socket_.close(ignored);
  next_ = nullptr;
  heard_ = nullptr;
  over_ = nullptr;
}

void opening::start(std::shared_ptr<const identity::link_tls> tls, std::function<void()> known) {
  const auto self_kept = shared_from_this(); // who hears that it failed lets go of it
  boost::system::error_code error;
  socket_.non_blocking(true, error);
  prepare(socket_.native_handle());
  const auto deadline = clock_.now().steady + link_desk::patience;
  timer_.expires_at(deadline);
  timer_.async_wait([self = weak_from_this()](const boost::system::error_code& stopped) {
    if (const auto one = stopped ? nullptr : self.lock())
      one->fail("the other end did not finish in time");
  });
  if (!tls) {
    session_.emplace(socket_.native_handle(), nullptr);
    return known();
  }
  next_ = std::move(known);
  const identity::peer_wish wish{tls->self.cluster};
  handshake_.emplace(std::move(tls), end_, socket_.native_handle(), wish, clock_.now().wall, deadline);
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
  session_.emplace(socket_.native_handle(), handshake_->release());
  if (const auto next = std::exchange(next_, nullptr))
    next();
}

void opening::wait(tcp::socket::wait_type for_what, void (opening::*again)()) {
  socket_.async_wait(for_what, [self = shared_from_this(), again](const boost::system::error_code& error) {
    if (!error && self->socket_.is_open()) // else its number may be somebody else's by now
      (self.get()->*again)();
  });
}

bool opening::goes_on(line_session::progress got, tcp::socket::wait_type for_what, void (opening::*again)()) {
  done_ += got.value_or(0);
  if (!got)
    fail(peer_ ? "the other end closed the link before it had said who it is"
               : "the other end closed the link before it had said who it is: it has ended, or wants a certificate");
  else if (*got == 0)
    wait(for_what, again);
  return got > 0U;
}

void opening::say(const std::string& text, std::function<void()> said) {
  if (text.size() > greeting_bytes_max)
    return fail("this node's greeting is too long");
  next_ = std::move(said);
  out_ = {static_cast<char>(text.size() >> 8U), static_cast<char>(text.size() & 0xffU)};
  out_ += text;
  done_ = 0;
  write();
}

void opening::write() {
  while (done_ < out_.size())
    if (!goes_on(session_->write(std::string_view{out_}.substr(done_)), tcp::socket::wait_write, &opening::write))
      return;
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
    while (done_ < in_.size())
      if (!goes_on(session_->read(std::span{in_}.subspan(done_)), tcp::socket::wait_read, &opening::read))
        return;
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

bool opening::is_true(const member& said) const {
  return !peer_ || (said.node == peer_->name.node && said.region == peer_->name.region);
}

std::shared_ptr<new_line> opening::take(const member& from, line_use use, boost::asio::io_context& loop) {
  timer_.cancel();
  over_ = nullptr;
  auto made = std::make_shared<new_line>();
  made->use = use;
  made->from = from;
  made->until = peer_ ? peer_->until : base::wall_time::max();
  made->key = session_->key();
  boost::system::error_code error;
  const auto address = socket_.remote_endpoint(error).address().to_string();
  made->beats_to = host_and_port{address, split_address(from.address).value_or(host_and_port{}).port}.text();
  made->line = make_socket_line(loop, socket_.release(error), std::move(*session_));
  return made;
}

} // namespace cafnode::cluster

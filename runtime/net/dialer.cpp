#include "runtime/net/dialer.hpp"

#include "runtime/net/endpoint_text.hpp"
#include "runtime/net/proxy_tunnel.hpp"

#include <boost/asio/post.hpp>
#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace cafnode::net {

namespace asio = boost::asio;
using asio::ip::tcp;
using steady = std::chrono::steady_clock;

std::shared_ptr<dialer> dialer::start(asio::io_context& io, const dial_options& options, on_done done) {
  auto self = std::make_shared<dialer>(io, options, std::move(done));
  self->arm(self->deadline_);
  self->look_up();
  return self;
}

dialer::dialer(asio::io_context& io, const dial_options& options, on_done done)
    : io_{io},
      options_{options},
      awaits_proxy_{options.proxy && options.proxy->kind != proxy_kind::direct},
      deadline_{steady::now() + options.deadline},
      allowed_{options.deadline},
      done_{std::move(done)},
      shared_{dial_service::of(io)},
      timer_{io.get_executor()},
      socket_{io.get_executor()},
      where_{target_text(options)} {}

dialer::~dialer() = default;

void dialer::cancel() {
  done_ = nullptr;
  stop_all();
}

void dialer::look_up() {
  const auto& host = awaits_proxy_ ? options_.proxy->host : options_.host;
  if (const auto known = name_lookup::known_addresses(host); !known.empty())
    return await_turn(known);
  lookup_ = shared_.lookups->ask({host, options_.name_servers},
                                 [self = shared_from_this()](const auto& found) { self->on_found(found); });
}

void dialer::on_found(const name_lookup::outcome& found) {
  lookup_ = {};
  if (!done_)
    return;
  if (!found && awaits_proxy_)
    return finish(base::failure{proxy_fault(found.fault())});
  if (!found)
    return fail(close_cause::resolve_failed, found.fault());
  await_turn(found.value());
}

void dialer::await_turn(const name_lookup::addresses& found) {
  for (const auto& address : found)
    addresses_.emplace_back(address, awaits_proxy_ ? options_.proxy->port : options_.port);
  awaits_turn_ = true;
  left_ = deadline_ - steady::now();
  arm(steady::now() + turn_wait_max);
  place_ = shared_.gate->enter([self = shared_from_this()] { self->on_turn(); });
}

void dialer::on_turn() {
  if (!done_)
    return;
  awaits_turn_ = false;
  deadline_ = steady::now() + left_;
  arm(deadline_);
  if (!choose_source())
    return;
  // Now, and not before the wait: what others have learned of the addresses meanwhile counts.
  addresses_ = shared_.memory->order(by_turns(addresses_));
  if (addresses_.size() > addresses_max)
    addresses_.resize(addresses_max);
  const auto awake = shared_.memory->awake(addresses_, steady::now());
  race_ = address_race::start(
      io_, awake, shared_.memory,
      [self = shared_from_this()](auto connected) { self->on_connected(std::move(connected)); }, source_);
}

/// Keeps the addresses that the proxy's source address can reach, if it has one; false if that fails the dial.
bool dialer::choose_source() {
  if (!options_.proxy || options_.proxy->source_address.empty())
    return true;
  const auto& text = options_.proxy->source_address;
  error_code error;
  source_ = asio::ip::make_address(text, error);
  std::erase_if(addresses_, [this](const auto& each) { return each.address().is_v6() != source_->is_v6(); });
  if (!error && !addresses_.empty())
    return true;
  const auto* why = error ? "is no IP address" : "is not of the IP version of any address to dial";
  finish(base::failure{proxy_fault(fmt::format("the source address {} {}", text, why))});
  return false;
}

void dialer::on_connected(address_race::outcome connected) {
  if (!done_)
    return;
  race_ = nullptr;
  if (!connected && (awaits_proxy_ || connected.fault().unbound))
    return finish(base::failure{proxy_fault(connected.fault().text, connected.fault().at_home)});
  if (!connected)
    return fail(close_cause::refused, fmt::format("no connection to {}: {}", where_, connected.fault().text),
                connected.fault().at_home);
  auto won = std::move(connected).value();
  where_ = target_text(options_, won.address);
  trial_ = std::make_unique<address_trial>(shared_.memory, won.address, addresses_);
  socket_ = std::move(won.socket);
  error_code ignored;
  socket_.set_option(tcp::no_delay{true}, ignored);
  socket_.non_blocking(true, ignored);
  if (awaits_proxy_) {
    tunnel_ = std::make_unique<proxy_tunnel>(options_, socket_.native_handle());
    return open_tunnel();
  }
  share_time(won.address);
  start_tls();
}

void dialer::open_tunnel() {
  const auto step = tunnel_->advance();
  if (step == tls_outcome::wants_read || step == tls_outcome::wants_write)
    return socket_.async_wait(step == tls_outcome::wants_read ? tcp_socket::wait_read : tcp_socket::wait_write,
                              [self = shared_from_this()](const error_code& error) {
                                if (self->done_ && error)
                                  self->finish(base::failure{self->proxy_fault(error.message())});
                                else if (self->done_)
                                  self->open_tunnel();
                              });
  if (step != tls_outcome::done && !tunnel_->refused())
    return finish(base::failure{proxy_fault(tunnel_->fault())});
  trial_->proven(); // the address is the proxy's: what the target does is not held against it
  trial_->acquit();
  if (step != tls_outcome::done)
    return fail(close_cause::proxy_refused, fmt::format("proxy {} cannot or may not reach {}: {}", options_.proxy->name,
                                                        endpoint_text(options_.host, options_.port), tunnel_->fault()));
  tls_ = std::exchange(tunnel_, nullptr)->take_tls();
  awaits_proxy_ = false;
  start_tls();
}

void dialer::start_tls() {
  if (!options_.tls)
    return succeed();
  doing_ = "the TLS handshake";
  tls_ = tls_ ? std::make_unique<tls_session>(*options_.tls, std::move(tls_), options_.host)
              : std::make_unique<tls_session>(*options_.tls, tls_role::client, socket_.native_handle(), options_.host);
  shake_hands();
}

/// An address that accepts and then hangs must leave time for another that may do better.
void dialer::share_time(const address_memory::address& taken) {
  const auto others = std::count_if(addresses_.begin(), addresses_.end(), [&](const auto& each) {
    return each != taken && !shared_.memory->has_failed(each);
  });
  const auto now = steady::now();
  const auto share = (deadline_ - now) / (1 + others);
  allowed_ -= std::chrono::floor<std::chrono::milliseconds>(deadline_ - now - share);
  deadline_ = now + share;
  arm(deadline_);
}

void dialer::shake_hands() {
  const auto step = tls_->handshake();
  const auto resume = [self = shared_from_this()](const error_code& error) { self->on_handshake_ready(error); };
  switch (step.outcome) {
  case tls_outcome::done:
    return succeed();
  case tls_outcome::wants_read:
    return socket_.async_wait(tcp_socket::wait_read, resume);
  case tls_outcome::wants_write:
    return socket_.async_wait(tcp_socket::wait_write, resume);
  case tls_outcome::ended:
  case tls_outcome::failed:
    return fail(close_cause::tls_failed, fmt::format("TLS with {} failed: {}", where_, tls_->fault()));
  }
}

void dialer::on_handshake_ready(const error_code& error) {
  if (!done_)
    return;
  if (error)
    return fail(close_cause::tls_failed, fmt::format("TLS with {} failed: {}", where_, error.message()));
  shake_hands();
}

void dialer::arm(time_point at) {
  timer_.expires_at(at);
  timer_.async_wait([self = shared_from_this()](const error_code& error) {
    if (!error && self->done_ && self->timer_.expiry() <= steady::now())
      self->on_timer();
  });
}

std::string dialer::doing() const {
  if (tunnel_)
    return tunnel_->stage();
  if (!race_)
    return doing_;
  const auto& so_far = race_->failures();
  return race_->doing() + (so_far.text.empty() ? "" : "; before that: " + so_far.text);
}

void dialer::on_timer() {
  if (awaits_turn_)
    return fail(close_cause::timed_out, fmt::format("no link to {}: {} s went by before its turn among the handshakes "
                                                    "of its I/O thread; give the node more of them (node.io_threads)",
                                                    where_, turn_wait_max.count()));
  finish(base::failure{overdue()});
}

close_info dialer::overdue() const {
  const bool at_home = race_ && race_->failures().at_home;
  const auto late =
      fmt::format("within {} ms; it ended in {}", allowed_.count(), awaits_turn_ ? "the wait for its turn" : doing());
  if (awaits_proxy_ && !awaits_turn_)
    return proxy_fault("no tunnel " + late, at_home);
  return {close_cause::timed_out, 0, {}, fmt::format("no link to {} {}", where_, late), 0, {}, at_home};
}

close_info dialer::proxy_fault(const std::string& why, bool at_home) const {
  const auto& proxy = *options_.proxy;
  const auto at = proxy.kind == proxy_kind::direct ? "direct" : endpoint_text(proxy.host, proxy.port);
  return {
      close_cause::proxy_failed, 0, {}, fmt::format("proxy {} ({}) failed: {}", proxy.name, at, why), 0, {}, at_home};
}

void dialer::fail(close_cause cause, std::string detail, bool at_home) {
  finish(base::failure{close_info{cause, 0, {}, std::move(detail), 0, {}, at_home}});
}

void dialer::succeed() {
  finish(dialed_stream{link_stream{std::move(socket_), std::move(tls_)}, std::move(trial_), std::move(place_),
                       deadline_, allowed_});
}

void dialer::stop_all() {
  error_code ignored;
  timer_.cancel();
  lookup_ = {};
  place_ = {};
  if (race_)
    std::exchange(race_, nullptr)->cancel();
  trial_ = nullptr;
  socket_.close(ignored);
}

void dialer::finish(outcome result) {
  const auto done = std::exchange(done_, nullptr);
  stop_all();
  done(std::move(result));
}

} // namespace cafnode::net

#include "runtime/cluster/links/tcp_desk.hpp"

#include "runtime/base/rng.hpp"
#include "runtime/cluster/links/opening.hpp"
#include "runtime/cluster/links/partition.hpp"
#include "runtime/cluster/links/seed_lookup.hpp"
#include "runtime/cluster/members/address.hpp"
#include "runtime/net/name_lookup.hpp"
#include "runtime/observe/log.hpp"

#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>

#include <map>
#include <pthread.h>
#include <thread>
#include <utility>
#include <vector>

namespace cafnode::cluster {

namespace {

namespace asio = boost::asio;
using tcp = asio::ip::tcp;
using boost::system::error_code;

const observe::channel log{"cluster"};

constexpr std::size_t visits_max = 64; // at once: then the one that has taken longest goes
constexpr std::chrono::milliseconds accept_again{100};
constexpr std::chrono::seconds lookup_patience{10}; // resolv.conf may give a silent name server 5 s

/// One dial, from the look-up of the name on.
struct dial {
  explicit dial(asio::io_context& io, std::string where) : socket{io}, timer{io}, address{std::move(where)} {}

  std::shared_ptr<net::name_lookup> lookup; // while one is under way
  tcp::socket socket;
  asio::steady_timer timer;
  std::string address;
  greeting hello;
  std::vector<tcp::endpoint> places; // that are left to try, the last one first
};

void name_by_certificate(const opening& link, member& other) {
  if (auto name = link.certified_name(); !name.empty())
    other.node = std::move(name);
}

class threaded_desk final : public link_desk {
public:
  threaded_desk(tcp_desk_options options, calls wanted) : options_{std::move(options)}, calls_{std::move(wanted)} {}

  ~threaded_desk() override {
    asio::post(io_, [this] { io_.stop(); });
    if (thread_.joinable())
      thread_.join();
  }

  base::result<bool, std::string> open() {
    error_code error;
    own_ = asio::ip::make_address(options_.address, error);
    const tcp::endpoint where{own_, options_.port};
    const auto failed = [&](const char* what) {
      return base::failure{"cluster port " + std::to_string(options_.port) + " at " + options_.address + " " + what +
                           ": " + error.message()};
    };
    if (error)
      return failed("is at no address");
    acceptor_.open(where.protocol(), error);
    if (!error)
      acceptor_.set_option(tcp::acceptor::reuse_address{true}, error);
    if (!error)
      acceptor_.bind(where, error);
    if (!error)
      acceptor_.listen(asio::socket_base::max_listen_connections, error);
    if (error)
      return failed("is not available");
    accept();
    thread_ = std::thread{[this] {
      ::pthread_setname_np(::pthread_self(), "handshakes");
      io_.run();
    }};
    return true;
  }

  void dial(std::string address, const greeting& hello) override {
    asio::post(io_, [this, one = std::make_shared<cluster::dial>(io_, std::move(address)), hello] {
      one->hello = hello;
      look_up(one);
    });
  }

  void look_up_seed(std::string seed) override {
    asio::post(io_,
               [this, seed = std::move(seed)] { resolve_seed(io_, seed, own_, !options_.tls, calls_.on_looked_up); });
  }

  void answer(std::uint64_t number, greeting_answer said) override {
    asio::post(io_, [this, number, said = std::move(said)] { reply(number, said); });
  }

private:
  struct visit {
    std::shared_ptr<opening> link;
    greeting hello;
  };

  std::shared_ptr<const identity::link_tls> tls() {
    if (!options_.tls)
      return nullptr;
    auto now = options_.tls->current(options_.clock->now().wall);
    return now ? std::move(now).value() : nullptr;
  }

  std::shared_ptr<new_line> take(opening& link, const member& from, line_use use) const {
    auto made = link.take(from, use, use == line_use::actors ? *options_.actor_lines : *options_.side_lines);
    track_line(from.node, made->line);
    return made;
  }

  // -- dialing --------------------------------------------------------------------------------------------------------

  void fail(const std::shared_ptr<cluster::dial>& one, const std::string& why, bool is_refused = false) {
    one->timer.cancel();
    dial_outcome out;
    out.address = one->address;
    out.use = one->hello.use;
    out.why = why.empty() ? "it failed" : why;
    out.is_refused = is_refused;
    calls_.on_dialed(std::move(out));
  }

  void look_up(const std::shared_ptr<cluster::dial>& one) {
    const auto parts = split_address(one->address);
    if (!parts)
      return fail(one, one->address + " is not HOST:PORT");
    const auto host = parts->host;
    const auto port = parts->port;
    if (const auto known = net::name_lookup::known_addresses(host); !known.empty())
      return connect(one, known, port);
    limit(one, lookup_patience);
    one->lookup = net::name_lookup::start(io_, {host, {}}, [this, one, port](const net::name_lookup::outcome& found) {
      one->lookup = nullptr;
      if (!found)
        return fail(one, "the name cannot be looked up: " + found.fault());
      connect(one, found.value(), port);
    });
  }

  void limit(const std::shared_ptr<cluster::dial>& one, std::chrono::seconds span) {
    one->timer.expires_after(span);
    one->timer.async_wait([this, one](const error_code& stopped) {
      if (stopped)
        return;
      if (const auto lookup = std::exchange(one->lookup, nullptr)) {
        lookup->cancel();
        return fail(one, "no name server has answered in time");
      }
      error_code ignored;
      one->socket.close(ignored);
    });
  }

  void connect(const std::shared_ptr<cluster::dial>& one, const net::name_lookup::addresses& found,
               std::uint16_t port) {
    for (const auto& each : found)
      if (options_.tls || each.is_loopback())
        one->places.emplace(one->places.begin(), each, port);
    if (one->places.empty())
      return fail(one, "without a certificate only this machine is dialed");
    limit(one, patience);
    // One that is silent, or this node itself, must not be the first each time.
    std::swap(one->places.back(), one->places[chance_.next() % one->places.size()]);
    try_next(one);
  }

  /// From the address that this node listens on: the other end sends its heartbeats to where the link comes from.
  void try_next(const std::shared_ptr<cluster::dial>& one) {
    const auto place = one->places.back();
    one->places.pop_back();
    error_code error;
    one->socket.close(error);
    one->socket.open(place.protocol(), error);
    if (!error && own_.is_v4() == place.address().is_v4() && own_.is_loopback() == place.address().is_loopback())
      one->socket.bind({own_, 0}, error);
    if (error)
      return fail(one, "this node gets no socket: " + error.message());
    one->socket.async_connect(place, [this, one](const error_code& why) {
      if (!one->socket.is_open())
        return fail(one, "it did not answer in time");
      if (why && one->places.empty())
        return fail(one, why.message(), why == asio::error::connection_refused);
      why ? try_next(one) : shake(one);
    });
  }

  void shake(const std::shared_ptr<cluster::dial>& one) {
    one->timer.cancel();
    auto shown = tls();
    if (!shown && options_.tls)
      return fail(one, options_.tls->trouble().message);
    const auto link = std::make_shared<opening>(*options_.clock, std::move(one->socket), identity::link_end::dialing,
                                                [this, one](const std::string& why) { fail(one, why); });
    link->start(std::move(shown), [this, one, open = link.get()] { // it calls, so it lives
      open->say(written(one->hello), [this, one, open] {
        open->hear([this, one, open](const std::string& text) { hear_answer(one, *open, text); });
      });
    });
  }

  void hear_answer(const std::shared_ptr<cluster::dial>& one, opening& link, const std::string& text) {
    dial_outcome out;
    out.address = one->address;
    out.use = one->hello.use;
    if (!read(text, out.answer))
      out.why = "the answer from there is not that of a node";
    else if (out.answer.verdict == verdict::other_level)
      name_by_certificate(link, out.answer.from);
    else if (!link.is_true(out.answer.from))
      out.why = "the node there gives another name than its certificate has";
    else if (is_blocked(out.answer.from.node))
      out.why = "an injected fault has cut the link";
    else if (out.answer.verdict == verdict::welcome)
      out.made = take(link, out.answer.from, out.use);
    link.drop();
    calls_.on_dialed(std::move(out));
  }

  // -- listening ------------------------------------------------------------------------------------------------------

  void accept() {
    acceptor_.async_accept([this](const error_code& error, tcp::socket socket) {
      if (!error) {
        begin(std::move(socket));
        return accept();
      }
      log.error("no incoming link can be accepted", {observe::kv("err", error.message())});
      pause_.expires_after(accept_again);
      pause_.async_wait([this](const error_code& stopped) {
        if (!stopped)
          accept();
      });
    });
  }

  void begin(tcp::socket socket) {
    auto shown = tls();
    if (!shown && options_.tls)
      return log.error("no incoming link can be accepted", {observe::kv("err", options_.tls->trouble().message)});
    if (visits_.size() >= visits_max) {
      visits_.begin()->second.link->drop();
      visits_.erase(visits_.begin());
    }
    const auto number = ++last_visit_;
    error_code ignored;
    const auto from = socket.remote_endpoint(ignored).address().to_string();
    auto link = std::make_shared<opening>(
        *options_.clock, std::move(socket), identity::link_end::listening,
        [this, number, from](const std::string& why) {
          log.warn("a peer was not let in", {observe::kv("from", from), observe::kv("err", why)});
          visits_.erase(number);
        });
    visits_.emplace(number, visit{link, {}});
    link->start(std::move(shown), [this, number] { listen(number); });
  }

  void listen(std::uint64_t number) {
    const auto found = visits_.find(number);
    if (found == visits_.end())
      return;
    found->second.link->hear([this, number](const std::string& text) {
      const auto at = visits_.find(number);
      if (at == visits_.end())
        return;
      auto& [link, hello] = at->second;
      if (!read(text, hello))
        log.warn("a peer whose greeting cannot be read was not let in");
      else if (!link->is_true(hello.from))
        log.warn("a node gives another name than its certificate has", {observe::kv("says", hello.from.node)});
      else if (!is_blocked(hello.from.node))
        return calls_.on_visitor(number, hello);
      link->drop();
      visits_.erase(at);
    });
  }

  void reply(std::uint64_t number, const greeting_answer& said) {
    const auto found = visits_.find(number);
    if (found == visits_.end())
      return;
    const auto link = found->second.link;
    link->say(written(said), [this, number, is_welcome = said.verdict == verdict::welcome] {
      const auto at = visits_.find(number);
      if (at == visits_.end())
        return;
      const auto one = std::move(at->second);
      visits_.erase(at);
      if (is_welcome)
        calls_.on_welcomed(take(*one.link, one.hello.from, one.hello.use));
      else
        one.link->drop();
    });
  }

  tcp_desk_options options_;
  calls calls_;
  asio::ip::address own_;
  base::rng chance_{1};
  asio::io_context io_{1};
  asio::executor_work_guard<asio::io_context::executor_type> busy_{io_.get_executor()};
  tcp::acceptor acceptor_{io_};
  asio::steady_timer pause_{io_};
  std::map<std::uint64_t, visit> visits_; // by number, the oldest first
  std::uint64_t last_visit_ = 0;
  std::thread thread_;
};

} // namespace

base::result<std::unique_ptr<link_desk>, std::string> make_tcp_desk(const tcp_desk_options& options,
                                                                    link_desk::calls calls) {
  auto made = std::make_unique<threaded_desk>(options, std::move(calls));
  if (const auto opened = made->open(); !opened)
    return base::failure{opened.fault()};
  return std::unique_ptr<link_desk>{std::move(made)};
}

} // namespace cafnode::cluster

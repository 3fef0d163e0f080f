#include "runtime/cluster/links/link_desk.hpp"

#include "runtime/cluster/links/opening.hpp"
#include "runtime/net/name_lookup.hpp"
#include "runtime/observe/log.hpp"

#include <boost/asio/connect.hpp>
#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>

#include <cstdlib>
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

/// Whether somebody says to be who the certificate names.
bool is_that(const member& said, const identity::node_name& shown) {
  return said.node == shown.node && said.region == shown.region;
}

/// One dial, from the look-up of the name on.
struct dial {
  explicit dial(asio::io_context& io, std::string where) : socket{io}, timer{io}, address{std::move(where)} {}

  std::shared_ptr<net::name_lookup> lookup; // while one is under way
  tcp::socket socket;
  asio::steady_timer timer;
  std::string address;
  std::string hello;
  std::shared_ptr<opening> begun;
};

class threaded_desk final : public link_desk {
public:
  threaded_desk(link_desk_options options, calls wanted) : options_{std::move(options)}, calls_{std::move(wanted)} {}

  ~threaded_desk() override {
    asio::post(io_, [this] { io_.stop(); });
    if (thread_.joinable())
      thread_.join();
  }

  base::result<bool, std::string> open() {
    error_code error;
    const auto address = asio::ip::make_address(options_.address, error);
    const tcp::endpoint where{address, options_.port};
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
      return failed("cannot be had");
    accept();
    thread_ = std::thread{[this] {
      ::pthread_setname_np(::pthread_self(), "links");
      io_.run();
    }};
    return true;
  }

  void dial(std::string address, const member& self) override {
    asio::post(io_, [this, one = std::make_shared<cluster::dial>(io_, std::move(address)), hello = written(self)] {
      one->hello = hello;
      look_up(one);
    });
  }

  void answer(std::uint64_t number, greeting_answer said) override {
    asio::post(io_, [this, number, said = std::move(said)] { reply(number, said); });
  }

private:
  struct visit {
    std::shared_ptr<opening> link;
    member who;
  };

  std::shared_ptr<const identity::link_tls> tls() {
    auto now = options_.tls->current(options_.clock->now().wall);
    return now ? std::move(now).value() : nullptr;
  }

  // -- dialing --------------------------------------------------------------------------------------------------------

  void fail(const std::shared_ptr<cluster::dial>& one, const std::string& why, bool is_refused = false) {
    one->timer.cancel();
    dial_outcome out;
    out.address = one->address;
    out.why = why.empty() ? "it failed" : why;
    out.is_refused = is_refused;
    calls_.on_dialed(std::move(out));
  }

  void look_up(const std::shared_ptr<cluster::dial>& one) {
    const auto colon = one->address.rfind(':');
    if (colon == std::string::npos)
      return fail(one, one->address + " is no HOST:PORT");
    auto host = one->address.substr(0, colon);
    if (host.size() > 2 && host.front() == '[')
      host = host.substr(1, host.size() - 2);
    one->timer.expires_after(opening::patience);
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
    const auto port = static_cast<std::uint16_t>(std::strtoul(one->address.c_str() + colon + 1, nullptr, 10));
    if (const auto known = net::name_lookup::known_addresses(host); !known.empty())
      return connect(one, known, port);
    one->lookup = net::name_lookup::start(io_, {host, {}}, [this, one, port](const net::name_lookup::outcome& found) {
      one->lookup = nullptr;
      if (!found)
        return fail(one, "the name cannot be looked up: " + found.fault());
      connect(one, found.value(), port);
    });
  }

  void connect(const std::shared_ptr<cluster::dial>& one, const net::name_lookup::addresses& found,
               std::uint16_t port) {
    std::vector<tcp::endpoint> places;
    for (const auto& each : found)
      places.emplace_back(each, port);
    asio::async_connect(one->socket, places, [this, one](const error_code& error, const tcp::endpoint&) {
      if (error)
        return fail(one,
                    error == asio::error::bad_descriptor || error == asio::error::operation_aborted
                        ? "it did not answer in time"
                        : error.message(),
                    error == asio::error::connection_refused);
      one->timer.cancel();
      auto shown = tls();
      if (!shown)
        return fail(one, options_.tls->trouble().message);
      one->begun = std::make_shared<opening>(*options_.clock, std::move(one->socket), identity::link_end::dialing,
                                             [this, one](const std::string& why) {
                                               one->begun.reset();
                                               fail(one, why);
                                             });
      one->begun->start(std::move(shown), [this, one] { greet(one); });
    });
  }

  void greet(const std::shared_ptr<cluster::dial>& one) {
    one->begun->say(one->hello, [this, one] {
      one->begun->hear([this, one](const std::string& text) {
        const auto link = std::exchange(one->begun, nullptr);
        dial_outcome out;
        out.address = one->address;
        if (!read(text, out.answer) || !is_that(out.answer.from, link->peer()))
          return fail(one, "the node there says to be another one than its certificate names");
        if (out.answer.verdict == verdict::welcome)
          out.link = link->take(out.answer.from);
        else
          link->drop();
        calls_.on_dialed(std::move(out));
      });
    });
  }

  // -- listening ------------------------------------------------------------------------------------------------------

  void accept() {
    acceptor_.async_accept([this](const error_code& error, tcp::socket socket) {
      if (!error) {
        begin(std::move(socket));
        return accept();
      }
      log.error("no node can be let in", {observe::kv("err", error.message())});
      pause_.expires_after(accept_again);
      pause_.async_wait([this](const error_code& stopped) {
        if (!stopped)
          accept();
      });
    });
  }

  void begin(tcp::socket socket) {
    auto shown = tls();
    if (!shown)
      return log.error("no node can be let in", {observe::kv("err", options_.tls->trouble().message)});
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
          log.warn("somebody was not let in", {observe::kv("from", from), observe::kv("err", why)});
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
      auto& [link, who] = at->second;
      if (read(text, who) && is_that(who, link->peer()))
        return calls_.on_visitor(number, who);
      log.warn("a node says to be another one than its certificate names",
               {observe::kv("node", link->peer().node), observe::kv("says", who.node)});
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
        calls_.on_welcomed(one.link->take(one.who));
      else
        one.link->drop();
    });
  }

  link_desk_options options_;
  calls calls_;
  asio::io_context io_{1};
  asio::executor_work_guard<asio::io_context::executor_type> busy_{io_.get_executor()};
  tcp::acceptor acceptor_{io_};
  asio::steady_timer pause_{io_};
  std::map<std::uint64_t, visit> visits_; // by number, the oldest first
  std::uint64_t last_visit_ = 0;
  std::thread thread_;
};

} // namespace

base::result<std::unique_ptr<link_desk>, std::string> make_link_desk(const link_desk_options& options,
                                                                     link_desk::calls calls) {
  auto made = std::make_unique<threaded_desk>(options, std::move(calls));
  if (const auto opened = made->open(); !opened)
    return base::failure{opened.fault()};
  return std::unique_ptr<link_desk>{std::move(made)};
}

} // namespace cafnode::cluster

#include "actors/egress/proxy_dial.hpp"
#include "apps/ctl/setup/examined_host.hpp"
#include "apps/ctl/setup/host_list.hpp"
#include "conf/endpoint_url.hpp"
#include "conf/venue_profile.hpp"
#include "runtime/base/descriptor.hpp"
#include "runtime/net/http_ask.hpp"
#include "runtime/net/name_lookup.hpp"
#include "runtime/net/tcp_listener.hpp"
#include "runtime/net/tls_context.hpp"

#include <boost/asio/connect.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/json/parse.hpp>
#include <fmt/format.h>

#include <charconv>
#include <cstdlib>
#include <cstring>
#include <netdb.h>

namespace cafnode::setup {

namespace {

namespace asio = boost::asio;

/// Binds without listening, so that nobody can connect.
port_facts try_port(const examined_host& host, std::string key, const std::string& address, std::uint16_t port,
                    int type) {
  port_facts facts{std::move(key), endpoint(address, port) + (type == SOCK_DGRAM ? "/udp" : "")};
  facts.node_runs = host.node.has_value();
  const std::string bound = address == "localhost" ? "127.0.0.1" : address;
  addrinfo wanted{}, *found = nullptr;
  wanted.ai_socktype = type;
  if (const int error = ::getaddrinfo(bound.c_str(), std::to_string(port).c_str(), &wanted, &found); error != 0) {
    facts.outcome = bind_outcome::refused;
    facts.error = ::gai_strerror(error);
    return facts;
  }
  const std::unique_ptr<addrinfo, void (*)(addrinfo*)> owner{found, ::freeaddrinfo};
  const base::descriptor probe{::socket(found->ai_family, type | SOCK_CLOEXEC, 0)};
  const int reuse = type == SOCK_STREAM ? 1 : 0; // as the node does; for UDP it would hide a holder
  if (probe.get() >= 0 && ::setsockopt(probe.get(), SOL_SOCKET, SO_REUSEADDR, &reuse, sizeof reuse) == 0 &&
      ::bind(probe.get(), found->ai_addr, found->ai_addrlen) == 0)
    return facts;
  const int error = errno;
  facts.error = std::strerror(error);
  facts.outcome = error == EADDRINUSE      ? bind_outcome::in_use
                  : error == EADDRNOTAVAIL ? bind_outcome::foreign_address
                                           : bind_outcome::refused;
  const auto listener = type == SOCK_STREAM ? net::tcp_listener_at(bound, port) : std::nullopt;
  facts.other_user = host.node && listener && listener->user != host.node->user;
  return facts;
}

/// As the node resolves it.
net::name_lookup::outcome resolve(const std::string& name, base::time_point deadline) {
  if (auto known = net::name_lookup::known_addresses(name); !known.empty())
    return known;
  asio::io_context io;
  net::name_lookup::outcome found = base::failure{std::string{"the name servers did not answer in time"}};
  const auto lookup = net::name_lookup::start(io, {name, {}}, [&found, &io](const auto& answer) {
    found = answer;
    io.stop();
  });
  io.run_until(deadline);
  lookup->cancel();
  return found;
}

peer_facts dial(const std::string& seed, std::chrono::milliseconds timeout) {
  const auto deadline = base::clock::now() + timeout;
  const auto parts = conf::split_host_port(seed);
  std::uint16_t port = 0;
  std::from_chars(parts.port.data(), parts.port.data() + parts.port.size(), port);
  if (port == 0)
    return {seed, dial_outcome::no_name, "it is no HOST:PORT"};
  const auto addresses = resolve(parts.host, deadline);
  if (!addresses)
    return {seed, dial_outcome::no_name, addresses.fault()};
  std::vector<asio::ip::tcp::endpoint> endpoints;
  for (const auto& address : addresses.value())
    endpoints.emplace_back(address, port);
  peer_facts peer{seed, dial_outcome::no_answer, fmt::format("no answer within {} ms", timeout.count())};
  asio::io_context io;
  asio::ip::tcp::socket socket{io};
  const auto began = base::clock::now();
  asio::async_connect(socket, endpoints, [&peer, began](const boost::system::error_code& error, const auto&) {
    peer.took = std::chrono::duration_cast<std::chrono::microseconds>(base::clock::now() - began);
    peer.error = error.message();
    if (!error || error == asio::error::connection_refused)
      peer.outcome = error ? dial_outcome::refused : dial_outcome::connected;
  });
  io.run_until(deadline);
  return peer;
}

std::optional<base::wall_time> time_in(const std::string& body, std::string_view pointer) {
  constexpr std::int64_t latest_ms = std::int64_t{1} << 45U; // beyond it, microseconds would overflow in sums
  boost::json::error_code bad;
  const auto answer = boost::json::parse(body, bad);
  const auto* result = answer.find_pointer(pointer, bad);
  std::int64_t ms = result != nullptr && result->is_int64() ? result->get_int64() : -1;
  if (const auto* digits = result == nullptr ? nullptr : result->if_string())
    std::from_chars(digits->data(), digits->data() + digits->size(), ms);
  if (ms < 0 || ms > latest_ms)
    return std::nullopt;
  return base::wall_time{std::chrono::milliseconds{ms}};
}

using proxy_pointer = std::shared_ptr<const net::proxy_options>;

net::http_outcome fetch_directly(const net::http_call& call) {
  const auto answer = net::http_fetch(call);
  if (!answer)
    return base::failure{answer.fault()};
  return net::http_reply_read{answer.value().status, answer.value().body};
}

net::http_outcome fetch_through(const proxy_pointer& proxy, const net::http_call& call) {
  net::http_ask_options options;
  options.where.host = call.host;
  options.where.port = call.port;
  options.where.tls = call.tls;
  options.where.deadline = call.timeout;
  options.where.proxy = proxy;
  asio::io_context io;
  net::http_outcome outcome = base::failure{net::http_failure{net::http_fault::broken, "the request was not made"}};
  const auto request =
      net::ask_http(io, std::move(options), call.question(), [&outcome, &io](net::http_outcome answer) {
        outcome = std::move(answer);
        io.stop();
      });
  io.run();
  return outcome;
}

/// Directly if `proxy` is null.
exchange_facts ask_time(const conf::exchange_config& exchange, std::chrono::milliseconds timeout,
                        const proxy_pointer& proxy) {
  const auto& url = exchange.url;
  const auto& venue = conf::profile_of(exchange.venue);
  const auto rest = conf::endpoint_of(exchange, conf::rest_endpoint);
  exchange_facts facts{exchange.name, endpoint(rest.host, rest.port), url.tls};
  facts.proxy = proxy ? proxy->name : "";
  for (const auto& connection : exchange.connections)
    facts.signs_logins |= connection.auth.method == conf::auth_method::client_signature;
  net::http_call call;
  call.host = rest.host;
  call.port = rest.port;
  call.target = venue.time_target(exchange);
  call.timeout = timeout;
  if (url.tls) {
    const auto context = net::make_tls_client({url.ca_file, true});
    if (!context) {
      facts.error = context.fault();
      return facts;
    }
    call.tls = context.value();
  }
  facts.asked = wall_clock_now();
  const auto answer = proxy ? fetch_through(proxy, call) : fetch_directly(call);
  facts.answered = wall_clock_now();
  if (answer) {
    facts.status = answer.value().status;
    facts.its_time = time_in(answer.value().body, venue.time_pointer);
  } else {
    facts.error = answer.fault().detail;
  }
  return facts;
}

} // namespace

findings check_ports(const examined_host& host) {
  const auto& config = host.config;
  findings found;
  const auto check = [&](const char* key, const std::string& address, std::uint16_t port, int type) {
    if (port != 0) // any free one
      found.push_back(assess(try_port(host, key, address, port, type)));
  };
  check("control", config.control.address, config.control.port, SOCK_STREAM);
  check("control.health", config.control.health_address, config.control.health_port, SOCK_STREAM);
  if (config.gateway.enabled)
    check("gateway", config.gateway.address, config.gateway.port, SOCK_STREAM);
  if (!config.cluster.identity.empty())
    for (const int type : {SOCK_STREAM, SOCK_DGRAM})
      check("cluster", config.cluster.address, config.cluster.port, type);
  return found;
}

findings check_peer(const examined_host& host, const std::string& seed) {
  return {assess(dial(seed, host.timeout))};
}

findings check_exchange(const examined_host& host, const conf::exchange_config& exchange) {
  return assess(ask_time(exchange, host.timeout, nullptr));
}

findings check_exchange(const examined_host& host, const conf::exchange_config& exchange,
                        const conf::proxy_config& through) {
  const auto proxy = egress::proxy_options_of(through);
  if (proxy)
    return assess(ask_time(exchange, host.timeout, proxy.value()));
  const auto is_unset = [](const conf::secret_reference& of) {
    return of.from == conf::secret_origin::env && std::getenv(of.name.c_str()) == nullptr;
  };
  if (is_unset(through.password) || is_unset(through.username.reference))
    return {
        {"egress", verdict::warn, proxy.fault(), "fine if the node's own environment has it; the proxy was not tried"}};
  return {{"egress", verdict::fail, proxy.fault(), "the node cannot use this proxy until that is corrected"}};
}

} // namespace cafnode::setup

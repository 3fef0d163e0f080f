#include "apps/node/listeners.hpp"

#include "conf/control_check.hpp"
#include "conf/loopback.hpp"
#include "conf/secret_source.hpp"
#include "runtime/net/http_target.hpp"
#include "runtime/net/local_folders.hpp"
#include "runtime/net/tls_context.hpp"
#include "runtime/observe/log.hpp"
#include "runtime/store/state_folder.hpp"

#include <fmt/format.h>

#include <cstdlib>
#include <filesystem>
#include <memory>
#include <netdb.h>
#include <unistd.h>
#include <utility>
#include <vector>

namespace cafnode::node {

namespace {

const observe::channel log{"node"};

template<class Value>
using prepared = base::result<Value, control_failure>;

base::failure<control_failure> bad_config(std::string text) {
  return base::failure{control_failure{exit_code::bad_config, std::move(text)}};
}

/// The addresses that a name leads to, as text, those of IPv4 first.
prepared<std::vector<std::string>> addresses_of(std::string_view key, const std::string& name) {
  addrinfo wanted{};
  wanted.ai_socktype = SOCK_STREAM;
  addrinfo* list = nullptr;
  const int error = ::getaddrinfo(name.c_str(), nullptr, &wanted, &list);
  if (error == EAI_AGAIN || error == EAI_MEMORY || error == EAI_SYSTEM)
    return base::failure{control_failure{
        exit_code::temporary, fmt::format("{} {} cannot be looked up now: {}", key, name, gai_strerror(error))}};
  if (error != 0)
    return bad_config(fmt::format("{} {} does not resolve: {}; write an address", key, name, gai_strerror(error)));
  const std::unique_ptr<addrinfo, void (*)(addrinfo*)> owner{list, ::freeaddrinfo};
  std::vector<std::string> found;
  for (const int family : {AF_INET, AF_INET6})
    for (const auto* each = list; each != nullptr; each = each->ai_next)
      if (each->ai_family == family)
        found.push_back(net::address_text(each->ai_addr, each->ai_addrlen));
  return found;
}

prepared<net::http_server_options> tcp_part(const conf::control_config& config) {
  net::http_server_options out;
  auto address = bound_address(config);
  if (!address)
    return base::failure{address.fault()};
  out.address = std::move(address).value();
  out.port = config.port;
  out.names.push_back(config.address);
  return out;
}

prepared<net::http_server_options> health_part(const conf::control_config& config) {
  const auto found = addresses_of("control.health.address", config.health_address);
  if (!found)
    return base::failure{found.fault()};
  if (found.value().empty())
    return bad_config(
        fmt::format("control.health.address {} does not resolve; write an address", config.health_address));
  return health_port_options(found.value().front(), config.health_port);
}

prepared<net::local_socket> taken(base::result<net::local_socket, net::local_socket_fault> made) {
  if (made)
    return std::move(made).value();
  const bool helps = made.fault().why != net::local_socket_fault::kind::unsafe;
  return base::failure{
      control_failure{helps ? exit_code::temporary : exit_code::bad_config, "control.socket: " + made.fault().text}};
}

prepared<net::local_socket> usual_socket(const conf::node_config& config) {
  using kind = net::local_socket_fault::kind;
  const auto folder =
      net::control_socket_folders([](const char* name) { return std::getenv(name); }, ::geteuid()).front();
  net::sweep_local_sockets(folder);
  const auto usual = folder + "/" + store::file_name_of_node(config.name);
  auto made = net::local_socket::listen(usual + ".sock");
  if (made || made.fault().why != kind::in_use)
    return taken(std::move(made));
  // Nodes of one name beside each other, as in tests: both can be found.
  log.warn("another node of this name has the usual control socket", {observe::kv("what", made.fault().text)});
  return taken(net::local_socket::listen(fmt::format("{}.{}.sock", usual, ::getpid())));
}

} // namespace

prepared<std::string> bound_address(const conf::control_config& config) {
  if (config.address == "localhost")
    return std::string{"127.0.0.1"}; // this one has one meaning, whatever a name server says
  if (conf::is_address(config.address))
    return config.address;
  const auto found = addresses_of("control.address", config.address);
  if (!found)
    return base::failure{found.fault()};
  for (const auto& each : found.value())
    if (!conf::is_loopback_address(each) && !conf::is_guarded(config))
      return bad_config(
          fmt::format("control.address {} leads to {}, which can be reached from other machines, and that "
                      "takes TLS and a token: set control.tls and control.tokens, or use 127.0.0.1",
                      config.address, each));
  if (found.value().empty())
    return bad_config(fmt::format("control.address {} does not resolve; write an address", config.address));
  return found.value().front();
}

control_keys read_keys(const conf::control_config& config) {
  control_keys out;
  const std::pair<const std::string*, control::scope> files[] = {{&config.read_token, control::scope::read},
                                                                 {&config.operate_token, control::scope::operate},
                                                                 {&config.trade_token, control::scope::trade}};
  for (const auto& [file, good_for] : files) {
    if (file->empty())
      continue;
    if (auto token = conf::read_token(*file))
      out.tokens.push_back({std::move(token).value(), good_for});
    else
      out.faults.push_back(fmt::format("control.tokens.{}: {}", control::to_string(good_for), token.fault()));
  }
  if (config.tls_certificate.empty())
    return out;
  if (auto context = net::make_tls_server(config.tls_certificate, config.tls_key))
    out.tls = std::move(context).value();
  else
    out.faults.push_back("control.tls: " + context.fault());
  return out;
}

void add_metrics_token(std::vector<control::access_token>& tokens, const std::string& config_file) {
  const auto file = std::filesystem::path{config_file}.replace_filename("metrics.token");
  if (std::error_code ignored; config_file.empty() || !std::filesystem::exists(file, ignored))
    return;
  if (auto token = conf::read_token(file))
    tokens.push_back({std::move(token).value(), control::scope::metrics});
  else
    log.error("the token for /metrics cannot be used", {observe::kv("err", token.fault())});
}

prepared<net::local_socket> take_socket(const conf::node_config& config) {
  return config.control.socket.empty() ? usual_socket(config) : taken(net::local_socket::listen(config.control.socket));
}

prepared<control_listeners> prepare_listeners(const conf::node_config& config, const node_options& options) {
  control_listeners out;
  auto tcp = tcp_part(config.control);
  if (!tcp)
    return base::failure{tcp.fault()};
  out.tcp = std::move(tcp).value();
  auto keys = read_keys(config.control);
  if (!keys.faults.empty())
    return bad_config(keys.faults.front());
  out.tcp.tls = std::move(keys.tls);
  out.rules.tokens = std::move(keys.tokens);
  out.rules.open_to_read = !options.is_private && conf::is_loopback_address(out.tcp.address);
  add_metrics_token(out.rules.tokens, options.config_file);
  if (config.control.health_port != 0) {
    auto health = health_part(config.control);
    if (!health)
      return base::failure{health.fault()};
    out.health = std::move(health).value();
  }
  if (config.control.socket == conf::socket_off)
    return out;
  auto local = take_socket(config);
  if (!local)
    return base::failure{local.fault()};
  out.local.emplace(std::move(local).value());
  return out;
}

} // namespace cafnode::node

#include "apps/ctl/setup/host_list.hpp"

#include "conf/endpoint_url.hpp"
#include "conf/loopback.hpp"
#include "runtime/base/spelling.hpp"
#include "runtime/identity/node_name.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <arpa/inet.h>
#include <array>
#include <charconv>
#include <optional>
#include <utility>

namespace cafnode::setup {

namespace {

using fields = std::vector<std::string>;
using identity::harmless;

constexpr std::size_t faults_max = 20;
constexpr std::string_view separators = " \t,;|";
constexpr const char* line_form = "write NAME REGION ADDRESS, as in: tokyo-1 tokyo 10.0.0.7";

/// Which field of a line holds what.
struct columns {
  std::size_t name = 0, region = 1, address = 2;
  std::optional<std::size_t> port = 3;
  std::size_t count = 4;
};

conf::fault fault_at(const host_entry& host, std::string message, std::string hint) {
  conf::fault fault;
  fault.file = host.source;
  fault.line = host.line;
  fault.column = host.line == 0 ? 0 : 1;
  fault.message = std::move(message);
  fault.hint = std::move(hint);
  return fault;
}

fields split_fields(std::string_view line) {
  constexpr std::string_view no_break_space = "\xc2\xa0";
  std::string text = base::to_lower(line.substr(0, line.find('#')));
  std::erase_if(text, [](char c) { return c == '"' || c == '\''; });
  for (auto at = text.find(no_break_space); at != std::string::npos; at = text.find(no_break_space, at))
    text.replace(at, no_break_space.size(), " ");
  fields found;
  for (auto from = text.find_first_not_of(separators); from != std::string::npos;) {
    const auto to = text.find_first_of(separators, from);
    found.push_back(text.substr(from, to - from));
    from = text.find_first_not_of(separators, to);
  }
  return found;
}

std::optional<columns> parse_header(const fields& line) {
  const auto find = [&line](std::initializer_list<std::string_view> titles) -> std::optional<std::size_t> {
    for (const auto title : titles)
      if (const auto at = std::ranges::find(line, title); at != line.end())
        return static_cast<std::size_t>(at - line.begin());
    return std::nullopt;
  };
  const auto name = find({"name", "node", "hostname", "host"}), region = find({"region"});
  const auto address = find({"address", "addr", "ip", "host", "hostname"});
  if (!name || !region || !address || name == address)
    return std::nullopt;
  return columns{*name, *region, *address, find({"port"}), line.size()};
}

bool is_dns_name(std::string_view text) {
  constexpr std::size_t name_max = 253, label_max = 63;
  for (auto rest = text; text.size() <= name_max;) {
    const auto label = rest.substr(0, rest.find('.'));
    if (label.empty() || label.size() > label_max || label.starts_with('-') || label.ends_with('-') ||
        label.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-") != std::string_view::npos)
      return false;
    if (label.size() == rest.size()) // a number at the end is a mistyped address
      return label.find_first_not_of("0123456789") != std::string_view::npos && !conf::is_odd_address(text);
    rest.remove_prefix(label.size() + 1);
  }
  return false;
}

/// One spelling for each host, so that duplicates show.
std::string canonical_host(std::string host) {
  in6_addr six{};
  std::array<char, INET6_ADDRSTRLEN> text{};
  if (::inet_pton(AF_INET6, host.c_str(), &six) == 1)
    return ::inet_ntop(AF_INET6, &six, text.data(), text.size());
  if (host.size() > 1 && host.ends_with('.'))
    host.pop_back();
  return host == "localhost" ? "127.0.0.1" : host;
}

std::optional<conf::fault> read_address(const std::string& text, const std::string& port_field, host_entry& host) {
  const auto parts = conf::split_host_port(text);
  host.address = canonical_host(parts.host);
  if (!conf::is_address(host.address) && !is_dns_name(host.address))
    return fault_at(host, fmt::format("'{}' is no IP address or host name", harmless(text)),
                    "write it without a scheme, user or prefix length: 10.0.0.7, [fd00::7]:7700 or a.example.com");
  if (host.address == "0.0.0.0" || host.address == "::")
    return fault_at(host, host.address + " is every address of a machine", "write the one that the others dial");
  if (!parts.port.empty() && !port_field.empty())
    return fault_at(host, fmt::format("'{}' follows the address and its port", harmless(port_field)), line_form);
  const std::string& port = port_field.empty() ? parts.port : port_field;
  const auto [end, error] = std::from_chars(port.data(), port.data() + port.size(), host.port);
  if (!port.empty() && (error != std::errc{} || end != port.data() + port.size() || host.port == 0))
    return fault_at(host, fmt::format("'{}' is no port from 1 to 65535", harmless(port)), line_form);
  return std::nullopt;
}

std::optional<conf::fault> read_host(const fields& line, const columns& at, host_entry& host) {
  // An empty cell shifts the later ones, so only a port at the end may be missing.
  const std::size_t least = at.port == at.count - 1 ? at.count - 1 : at.count;
  if (line.size() < least || line.size() > at.count)
    return fault_at(host, fmt::format("a host has {} fields, and this has {}", least, line.size()), line_form);
  host.name = line[at.name];
  host.region = line[at.region];
  for (const auto& [what, text] : {std::pair{"node", host.name}, std::pair{"region", host.region}})
    if (!identity::is_part(text))
      return fault_at(host, fmt::format("'{}' cannot be the name of a {}", harmless(text), what),
                      fmt::format("a name has 1 to 32 of a-z, 0-9 and '-'; {}", line_form));
  if (host.region == "cluster")
    return fault_at(host, "a region cannot be called 'cluster'", "a part of the supervision tree has that name");
  return read_address(line[at.address], at.port && *at.port < line.size() ? line[*at.port] : "", host);
}

void add_host(const fields& line, const columns& at, host_entry host, host_list& list) {
  if (auto fault = read_host(line, at, host))
    list.faults.push_back(std::move(*fault));
  else
    list.hosts.push_back(std::move(host));
}

host_entry place(std::string source, std::uint32_t line) {
  host_entry host;
  host.source = std::move(source);
  host.line = line;
  return host;
}

std::string place_text(const host_entry& host) {
  return host.line == 0 ? host.source : fmt::format("{}:{}", host.source, host.line);
}

std::optional<conf::fault> conflict_of(const host_entry& host, const host_entry& earlier) {
  const auto other = fmt::format("{} ({})", earlier.name, place_text(earlier));
  if (host.name == earlier.name)
    return fault_at(host, fmt::format("the name {} is taken, at {}", host.name, place_text(earlier)),
                    "give each node a name of its own");
  if (host.address == earlier.address && host.port == earlier.port)
    return fault_at(host, fmt::format("{} is also the address of {}", endpoint(host.address, host.port), other),
                    "give each node its own address, or its own port");
  if (conf::is_loopback_address(host.address) != conf::is_loopback_address(earlier.address))
    return fault_at(host, fmt::format("{} and {} cannot reach each other: one is on loopback", host.name, other),
                    "write the addresses that the other machines dial");
  if (conf::is_address(host.address) && conf::is_address(earlier.address) &&
      is_ipv6(host.address) != is_ipv6(earlier.address))
    return fault_at(host, fmt::format("{} and {} mix IPv4 and IPv6", host.name, other),
                    "use one of them for all nodes");
  return std::nullopt;
}

} // namespace

host_list parse_host_file(const std::string& file, std::string_view text) {
  host_list list;
  if (text.find('\0') != std::string_view::npos)
    return {{}, {fault_at(place(file, 0), "the file is UTF-16, or no text", "save it as UTF-8 text")}};
  text = base::skip_byte_order_mark(text);
  columns at;
  for (std::uint32_t number = 1; !text.empty() && list.faults.size() < faults_max; ++number) {
    const auto end = std::min(text.find_first_of("\r\n"), text.size());
    const auto line = split_fields(text.substr(0, end));
    text.remove_prefix(std::min(text.size(), end + (text.substr(end).starts_with("\r\n") ? 2 : 1)));
    if (const auto header = parse_header(line))
      at = *header;
    else if (!line.empty() && line != fields{"sep="}) // a spreadsheet's note of its separator
      add_host(line, at, place(file, number), list);
  }
  if (list.hosts.empty() && list.faults.empty())
    list.faults.push_back(fault_at(place(file, 0), "the file lists no host", line_form));
  return list;
}

host_list parse_host_arguments(const std::vector<std::string>& arguments) {
  constexpr std::size_t host_fields = 3;
  host_list list;
  fields line;
  std::size_t number = 0;
  for (const std::string& argument : arguments) {
    const auto words = split_fields(argument);
    line.insert(line.end(), words.begin(), words.end());
    if (words.size() > 1 || line.size() >= host_fields || &argument == &arguments.back())
      add_host(std::exchange(line, {}), {}, place(fmt::format("host {}", ++number), 0), list);
  }
  return list;
}

std::vector<conf::fault> find_conflicts(const std::vector<host_entry>& hosts) {
  if (hosts.size() > hosts_max)
    return {fault_at(hosts[hosts_max], fmt::format("a cluster has {} nodes at most", hosts_max), "list fewer")};
  std::vector<conf::fault> faults;
  for (auto host = hosts.begin(); host != hosts.end(); ++host)
    for (auto earlier = hosts.begin(); earlier != host; ++earlier)
      if (auto fault = conflict_of(*host, *earlier)) {
        faults.push_back(std::move(*fault));
        break;
      }
  return faults;
}

std::string endpoint(const std::string& host, std::uint16_t port) {
  return is_ipv6(host) ? fmt::format("[{}]:{}", host, port) : fmt::format("{}:{}", host, port);
}

bool is_ipv6(std::string_view host) {
  return host.find(':') != std::string_view::npos;
}

} // namespace cafnode::setup

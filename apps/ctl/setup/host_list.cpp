#include "apps/ctl/setup/host_list.hpp"

#include "conf/endpoint_url.hpp"
#include "conf/list_rows.hpp"
#include "conf/loopback.hpp"
#include "conf/scalar.hpp"
#include "conf/section_merge.hpp"
#include "runtime/base/spelling.hpp"
#include "runtime/identity/node_name.hpp"

#include <boost/algorithm/string/replace.hpp>
#include <fmt/format.h>

#include <algorithm>
#include <arpa/inet.h>
#include <array>
#include <optional>
#include <ranges>
#include <utility>

namespace cafnode::setup {

namespace {

using fields = std::vector<std::string>;
using conf::looks_like_address;
using identity::harmless;

constexpr std::size_t faults_max = 20;
constexpr const char* line_form = "write NAME REGION ADDRESS, as in: tokyo-1 tokyo 10.0.0.7";
constexpr std::array host_titles{
    conf::title_rule{"port", "port clusterport nodeport portnumber"},
    conf::title_rule{"region", "region zone location site datacenter datacentre dc city", true},
    conf::title_rule{"address", "address addr ip ipaddress ipv4 ipv6 fqdn dns endpoint", true},
    conf::title_rule{"name", "name node nodename server servername machine label"},
    conf::title_rule{"name", "hostname host name node server id", true},
    conf::title_rule{"address", "host hostname"}};

conf::fault fault_at(const host_entry& host, std::string message, std::string hint) {
  conf::fault fault;
  fault.file = host.source;
  fault.line = host.line;
  fault.column = host.line == 0 ? 0 : 1;
  fault.message = std::move(message);
  fault.hint = std::move(hint);
  return fault;
}

/// In lower case, with plain blanks and line ends.
std::string plain_list_text(std::string_view text) {
  auto plain = base::to_lower(text);
  for (const auto& [typed, meant] : {std::pair{"\xc2\xa0", " "}, std::pair{"\r\n", "\n"}, std::pair{"\r", "\n"}})
    boost::algorithm::replace_all(plain, typed, meant);
  return plain;
}

/// Without a comment or single quotes.
std::string plain_cell(std::string cell) {
  std::erase(cell, '\'');
  return std::string{base::trim_blanks(std::string_view{cell}.substr(0, cell.find('#')))};
}

/// The cells of a line without titles. None: a quote is not closed.
std::optional<fields> split_host_row(std::string line, char separator) {
  auto cells = conf::split_row(line, separator);
  if (cells && separator != ' ' && cells->size() < 3) { // as in "a, tokyo 10.0.0.7"
    std::ranges::replace_if(
        line, [](char c) { return c == ',' || c == ';' || c == '|'; }, ' ');
    if (auto words = conf::split_row(line, ' '); words && words->size() > 2 && looks_like_address((*words)[2]))
      return words;
  }
  return cells;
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
    return fault_at(host, fmt::format("'{}' is not an IP address or a host name", harmless(text)),
                    "write it without a scheme, user or prefix length: 10.0.0.7, [fd00::7]:7700 or a.example.com");
  if (host.address == "0.0.0.0" || host.address == "::")
    return fault_at(host, host.address + " is every address of a machine", "write the one that the others dial");
  if (!parts.port.empty() && !port_field.empty())
    return fault_at(host, fmt::format("'{}' follows the address and its port", harmless(port_field)), line_form);
  const std::string& port = port_field.empty() ? parts.port : port_field;
  if (port.empty())
    return std::nullopt;
  const auto number = conf::read_unsigned(port);
  if (!number || number.value() == 0 || number.value() > UINT16_MAX)
    return fault_at(host, fmt::format("'{}' is not a port from 1 to 65535", harmless(port)),
                    fmt::format("{}; put # before a note", line_form));
  host.port = static_cast<std::uint16_t>(number.value());
  return std::nullopt;
}

/// `cells` are the name, the region, the address and maybe the port.
std::optional<conf::fault> read_host(fields cells, host_entry& host) {
  if (cells.size() < 3 || cells.size() > 4)
    return fault_at(host, fmt::format("a host has 3 fields, and this has {}", cells.size()), line_form);
  cells.resize(4);
  std::ranges::transform(cells, cells.begin(), plain_cell);
  for (const auto& [what, cell] : std::views::zip(std::array{"name", "region", "address"}, cells))
    if (cell.empty())
      return fault_at(host, fmt::format("the {} is missing", what), line_form);
  host.name = conf::hyphenated(cells[0]);
  host.region = conf::hyphenated(cells[1]);
  for (const auto& [what, text] : {std::pair{"node", host.name}, std::pair{"region", host.region}})
    if (!identity::is_part(text))
      return fault_at(host, fmt::format("'{}' cannot be the name of a {}", harmless(text), what),
                      fmt::format("a name has 1 to 32 of a-z, 0-9 and '-'; {}", line_form));
  if (host.region == "cluster")
    return fault_at(host, "a region cannot be called 'cluster'", "a part of the supervision tree has that name");
  return read_address(cells[2], cells[3], host);
}

void add_host(fields cells, host_entry host, host_list& list) {
  if (auto fault = read_host(std::move(cells), host))
    list.faults.push_back(std::move(*fault));
  else
    list.hosts.push_back(std::move(host));
}

/// None: a quote is not closed.
std::optional<fields> host_cells(const conf::list_row& row) {
  if (row.untitled.empty()) {
    fields cells;
    for (const auto* key : {"name", "region", "address", "port"}) {
      const auto* value = conf::member_of(row.fields, key);
      cells.push_back(value == nullptr ? "" : value->text);
    }
    return cells;
  }
  const std::string line{conf::without_comment(row.untitled)};
  const char separator = conf::separator_of(line);
  auto cells = split_host_row(line, separator);
  // A table may end with a note, in the place of the port or after it.
  if (cells && separator != ' ' &&
      (cells->size() == 5 || (cells->size() == 4 && cells->back().find_first_of("0123456789") != 0)))
    cells->pop_back();
  return cells;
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

/// Any three words are a valid host. As a seed that never answers, it would keep the cluster from starting.
bool may_begin_with_titles(const std::vector<host_entry>& hosts) {
  if (hosts.size() < 2)
    return false;
  const auto is_word = [](const host_entry& host) { return !looks_like_address(host.address); };
  const auto has_digit = [](const host_entry& host) {
    return (host.name + host.address).find_first_of("0123456789") != std::string::npos;
  };
  const auto& first = hosts.front();
  const auto others = hosts | std::views::drop(1);
  return is_word(first) && first.address != first.name && first.port == host_entry{}.port &&
         (std::ranges::none_of(others, is_word) || (!has_digit(first) && std::ranges::all_of(others, has_digit)));
}

host_list read_host_rows(const conf::source& text) {
  const conf::list_form form{host_titles, {"name", "region", "address"}};
  host_list list;
  bool has_titles = true;
  const auto take = [&](const conf::list_row& row) {
    const auto host = place(text.name(), row.line);
    has_titles = has_titles && row.untitled.empty();
    if (auto cells = host_cells(row); cells && row.trouble.empty())
      add_host(std::move(*cells), host, list);
    else
      list.faults.push_back(fault_at(host, cells ? row.trouble : "a quote is not closed on this line", {}));
    return list.faults.size() < faults_max;
  };
  if (base::trim_blanks(text.text()).find_first_of("[{") == 0) {
    conf::fault_sink sink{text};
    const auto root = conf::parse_document(text, sink);
    list.faults = sink.take();
    if (const auto* entries = root ? conf::entries_in(*root) : nullptr)
      conf::read_entries(*entries, form, take);
  } else {
    conf::read_table(text, form, take);
  }
  if (!has_titles && list.faults.empty() && may_begin_with_titles(list.hosts))
    list.faults.push_back(
        fault_at(list.hosts.front(), "this looks like a title row, but its titles are not known",
                 "call the columns name, region and address; if this is a host, put such a title row above it"));
  if (list.hosts.empty() && list.faults.empty())
    list.faults.push_back(fault_at(place(text.name(), 0), "the file lists no host", line_form));
  return list;
}

} // namespace

host_list parse_host_file(const std::string& file, std::string_view text) {
  if (text.find('\0') != std::string_view::npos)
    return {{}, {fault_at(place(file, 0), "the file is UTF-16, or is not text", "save it as UTF-8 text, or as CSV")}};
  auto plain = plain_list_text(text);
  auto list = read_host_rows({file, plain});
  if (list.faults.empty() || plain.find('\t') == std::string::npos)
    return list;
  std::ranges::replace(plain, '\t', ' '); // tabs may only line the columns up
  auto aligned = read_host_rows({file, plain});
  return aligned.faults.empty() ? aligned : list;
}

host_list parse_host_arguments(const std::vector<std::string>& arguments) {
  constexpr std::size_t host_fields = 3;
  host_list list;
  fields cells;
  std::size_t number = 0;
  for (const std::string& argument : arguments) {
    const std::string line{conf::without_comment(plain_list_text(argument))};
    const auto words = split_host_row(line, conf::separator_of(line)).value_or(fields{line});
    cells.append_range(words);
    if (words.size() > 1 || cells.size() >= host_fields || &argument == &arguments.back())
      add_host(std::exchange(cells, {}), place(fmt::format("host {}", ++number), 0), list);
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

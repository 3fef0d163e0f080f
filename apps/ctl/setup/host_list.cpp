#include "apps/ctl/setup/host_list.hpp"

#include "conf/endpoint_url.hpp"
#include "conf/loopback.hpp"
#include "conf/scalar.hpp"
#include "conf/table_row.hpp"
#include "runtime/base/spelling.hpp"
#include "runtime/identity/node_name.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <arpa/inet.h>
#include <array>
#include <optional>
#include <utility>

namespace cafnode::setup {

namespace {

using fields = std::vector<std::string>;
using identity::harmless;

constexpr std::size_t faults_max = 20;
constexpr const char* line_form = "write NAME REGION ADDRESS, as in: tokyo-1 tokyo 10.0.0.7";

/// Which field of a line holds what. Other fields are notes.
struct columns {
  std::size_t name = 0, region = 1, address = 2;
  std::optional<std::size_t> port = 3;
  std::size_t titles = 0; // 0: the list has no title row
  char separator = ' ';   // of the title row
};

struct host_row {
  fields cells;
  char separator = ' ';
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

/// Whether it is more than one word, as an IP address, a full host name and HOST:PORT are. No title looks like that.
bool looks_like_address(std::string_view cell) {
  const auto mark = cell.find_first_of(".:");
  return cell == "localhost" ||
         (mark != std::string_view::npos && mark + 1 < cell.size() && cell.find(' ') == std::string_view::npos);
}

/// In lower case, with plain blanks, and without its comment.
std::string plain_line(std::string_view line) {
  constexpr std::string_view no_break_space = "\xc2\xa0";
  std::string text = base::to_lower(line);
  for (auto at = text.find(no_break_space); at != std::string::npos; at = text.find(no_break_space, at))
    text.replace(at, no_break_space.size(), " ");
  bool is_quoted = false;
  for (std::size_t i = 0; i < text.size(); ++i) {
    is_quoted = is_quoted != (text[i] == '"');
    if (text[i] == '#' && !is_quoted)
      text.resize(i);
  }
  return text;
}

/// None: a quote is not closed.
std::optional<host_row> split_host_row(std::string line, char separator) {
  auto cells = conf::split_row(line, separator);
  if (!cells)
    return std::nullopt;
  for (auto& cell : *cells) {
    std::erase(cell, '\'');
    cell = std::string{base::trim_blanks(cell)};
  }
  while (!cells->empty() && cells->back().empty())
    cells->pop_back();
  if (separator != ' ' && cells->size() < 3) { // as in "a, tokyo 10.0.0.7"
    std::ranges::replace_if(
        line, [](char c) { return c == ',' || c == ';' || c == '|'; }, ' ');
    auto words = split_host_row(line, ' ');
    if (words && words->cells.size() > 2 && looks_like_address(words->cells[2]))
      return words;
  }
  return host_row{std::move(*cells), separator};
}

/// Finds the columns by their titles, each column for one purpose.
class title_finder {
public:
  using title_list = std::initializer_list<std::string_view>;

  explicit title_finder(fields cells) : cells_{std::move(cells)} {}

  /// The column with the earliest of these titles.
  std::optional<std::size_t> exactly(title_list titles) {
    for (const auto title : titles)
      for (std::size_t i = 0; i < cells_.size(); ++i)
        if (conf::title_key(cells_[i]) == title)
          return take(i);
    return std::nullopt;
  }

  /// The same, or else the only column that has one of them as a word, such as "private ip".
  std::optional<std::size_t> by_word(title_list titles) {
    if (const auto exact = exactly(titles))
      return exact;
    std::vector<std::size_t> found;
    for (std::size_t i = 0; i < cells_.size(); ++i)
      if (std::ranges::any_of(titles, [&](auto title) { return has_word(cells_[i], title); }))
        found.push_back(i);
    if (found.size() > 1)
      doubt_ = fmt::format("'{}' and '{}'", harmless(cells_[found[0]]), harmless(cells_[found[1]]));
    return found.empty() ? std::nullopt : std::optional{take(found.front())};
  }

  /// Two titles that fit the same purpose; empty: there are none.
  [[nodiscard]] const std::string& doubt() const noexcept { return doubt_; }

private:
  /// A hyphen parts no words: "node-a" is a name.
  static bool has_word(std::string cell, std::string_view word) {
    std::ranges::replace_if(
        cell, [](char c) { return c == '_' || c == '(' || c == ')' || c == '/'; }, ' ');
    return (" " + cell + " ").find(fmt::format(" {} ", word)) != std::string::npos;
  }

  std::size_t take(std::size_t column) {
    cells_[column].clear();
    return column;
  }

  fields cells_;
  std::string doubt_;
};

/// None: the row has no titles. The error says why its titles cannot be used.
std::optional<base::result<columns, std::string>> read_titles(const host_row& row) {
  using outcome = base::result<columns, std::string>;
  if (std::ranges::any_of(row.cells, looks_like_address))
    return std::nullopt;
  title_finder find{row.cells};
  const auto port = find.exactly({"port", "clusterport", "nodeport", "portnumber"});
  const auto region = find.by_word({"region", "zone", "location", "site", "datacenter", "datacentre", "dc", "city"});
  auto address = find.by_word({"address", "addr", "ip", "ipaddress", "ipv4", "ipv6", "fqdn", "dns", "endpoint"});
  auto name = find.exactly({"name", "node", "nodename", "server", "servername", "machine"});
  if (!name)
    name = find.by_word({"hostname", "host", "name", "node", "server", "id"});
  if (!address)
    address = find.exactly({"host", "hostname"});
  if (name.has_value() + region.has_value() + address.has_value() < 2)
    return std::nullopt;
  if (!name || !region || !address)
    return outcome{base::failure{fmt::format("this title row has no column for the {}", !name     ? "name"
                                                                                        : !region ? "region"
                                                                                                  : "address")}};
  if (!find.doubt().empty())
    return outcome{base::failure{fmt::format("the titles {} can mean the same column", find.doubt())}};
  return outcome{columns{*name, *region, *address, port, row.cells.size(), row.separator}};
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

/// Without titles, a cell behind the address is the port if it begins with a digit. A table may end with a note.
columns untitled_columns(const host_row& row) {
  columns at;
  if (row.separator != ' ' && row.cells.size() == 4 && row.cells[3].find_first_of("0123456789") != 0)
    at.port.reset();
  return at;
}

/// Empty: the number of fields is right.
std::string why_miscounted(const host_row& row, const columns& at) {
  const auto count = row.cells.size();
  const bool has_blanks = row.separator == ' ';
  if (at.titles == 0)
    return count < 3 || count > (has_blanks ? 4U : 5U) ? fmt::format("a host has 3 fields, and this has {}", count)
                                                       : "";
  // Between blanks an empty cell shifts the later ones, so only the last may be missing. A note there has any length.
  const auto last = at.titles - 1;
  const bool is_last_needed = last == at.name || last == at.region || last == at.address;
  const bool is_short = has_blanks && count < (is_last_needed ? at.titles : last);
  const bool is_long = count > at.titles && (is_last_needed || last == at.port);
  return is_short || is_long ? fmt::format("the title row has {} fields, and this has {}", at.titles, count) : "";
}

/// "new york" gives "new-york".
std::string hyphenated(std::string_view cell) {
  std::string name;
  for (const char c : cell)
    if (c != ' ' || !name.ends_with('-'))
      name += c == ' ' ? '-' : c;
  return name;
}

std::optional<conf::fault> read_host(const host_row& row, const columns& at, host_entry& host) {
  if (auto why = why_miscounted(row, at); !why.empty())
    return fault_at(host, std::move(why), line_form);
  const auto cell = [&row](std::size_t column) { return column < row.cells.size() ? row.cells[column] : ""; };
  for (const auto& [what, column] :
       {std::pair{"name", at.name}, std::pair{"region", at.region}, std::pair{"address", at.address}})
    if (cell(column).empty())
      return fault_at(host, fmt::format("the {} is missing: field {} is empty", what, column + 1), line_form);
  host.name = hyphenated(cell(at.name));
  host.region = hyphenated(cell(at.region));
  for (const auto& [what, text] : {std::pair{"node", host.name}, std::pair{"region", host.region}})
    if (!identity::is_part(text))
      return fault_at(host, fmt::format("'{}' cannot be the name of a {}", harmless(text), what),
                      fmt::format("a name has 1 to 32 of a-z, 0-9 and '-'; {}", line_form));
  if (host.region == "cluster")
    return fault_at(host, "a region cannot be called 'cluster'", "a part of the supervision tree has that name");
  return read_address(cell(at.address), at.port ? cell(*at.port) : "", host);
}

void add_host(const host_row& row, const columns& at, host_entry host, host_list& list) {
  if (auto fault = read_host(row, at.titles == 0 ? untitled_columns(row) : at, host))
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

std::string take_line(std::string_view& text) {
  const auto end = std::min(text.find_first_of("\r\n"), text.size());
  std::string line{text.substr(0, end)};
  text.remove_prefix(std::min(text.size(), end + (text.substr(end).starts_with("\r\n") ? 2 : 1)));
  return line;
}

class host_file_reader {
public:
  explicit host_file_reader(std::string file) : file_{std::move(file)} {}

  host_list read(std::string_view text) {
    for (std::uint32_t number = 1; !text.empty() && list_.faults.size() < faults_max && !is_stopped_; ++number) {
      const auto host = place(file_, number);
      auto row = take_line(text);
      for (; has_open_quote(row) && goes_on_with_note(text); ++number)
        row += " " + take_line(text);
      if (const auto line = plain_line(row); !conf::is_filler_row(line))
        read_line(line, host);
    }
    if (at_.titles == 0 && list_.faults.empty() && may_begin_with_titles())
      list_.faults.push_back(
          fault_at(list_.hosts.front(), "this looks like a title row, but its titles are not known",
                   "call the columns name, region and address; if this is a host, put such a title row above it"));
    if (list_.hosts.empty() && list_.faults.empty())
      list_.faults.push_back(fault_at(place(file_, 0), "the file lists no host", line_form));
    return std::move(list_);
  }

private:
  /// Only a table with titles has notes, which may have line breaks. A long row is not searched again and again.
  [[nodiscard]] bool has_open_quote(const std::string& row) const {
    constexpr std::size_t row_bytes_max = 4'096;
    return at_.titles != 0 && row.size() <= row_bytes_max && !conf::split_row(plain_line(row), at_.separator);
  }

  /// False before a line that looks like a host: a stray quote must not swallow hosts.
  [[nodiscard]] bool goes_on_with_note(std::string_view text) const {
    if (text.empty())
      return false;
    auto line = plain_line(take_line(text));
    std::erase(line, '"');
    const auto cells = split_host_row(line, at_.separator).value_or(host_row{}).cells;
    return cells.size() <= std::max({at_.name, at_.region, at_.address}) || !looks_like_address(cells[at_.address]);
  }

  void read_line(const std::string& line, const host_entry& host) {
    const auto row = split_host_row(line, at_.titles == 0 ? conf::separator_of(line) : at_.separator);
    if (!row)
      return stop(host, "a quote is not closed on this line", "close it, or take the line break out of the cell");
    const auto titles = read_titles(*row);
    if (!titles) {
      has_seen_address_ = has_seen_address_ || std::ranges::any_of(row->cells, looks_like_address);
      return add_host(*row, at_, host, list_);
    }
    if (!*titles)
      return stop(host, titles->fault(), "call one column each name, region and address");
    if (at_.titles == 0 && !has_seen_address_) // what stood above the table is its caption
      list_ = {};
    at_ = titles->value();
  }

  void stop(const host_entry& host, std::string message, std::string hint) {
    list_.faults.push_back(fault_at(host, std::move(message), std::move(hint)));
    is_stopped_ = true;
  }

  /// Any three words are a valid host. As a seed that never answers, it would keep the cluster from starting.
  [[nodiscard]] bool may_begin_with_titles() const {
    if (list_.hosts.size() < 2)
      return false;
    const auto is_word = [](const host_entry& host) { return !looks_like_address(host.address); };
    const auto has_digit = [](const host_entry& host) {
      return (host.name + host.address).find_first_of("0123456789") != std::string::npos;
    };
    const auto& first = list_.hosts.front();
    const auto second = list_.hosts.begin() + 1;
    return is_word(first) && first.address != first.name && first.port == host_entry{}.port &&
           (std::none_of(second, list_.hosts.end(), is_word) ||
            (!has_digit(first) && std::all_of(second, list_.hosts.end(), has_digit)));
  }

  std::string file_;
  host_list list_;
  columns at_;
  bool has_seen_address_ = false;
  bool is_stopped_ = false;
};

} // namespace

host_list parse_host_file(const std::string& file, std::string_view text) {
  if (text.find('\0') != std::string_view::npos)
    return {{}, {fault_at(place(file, 0), "the file is UTF-16, or is not text", "save it as UTF-8 text, or as CSV")}};
  std::string plain{base::skip_byte_order_mark(text)};
  auto list = host_file_reader{file}.read(plain);
  if (list.faults.empty() || plain.find('\t') == std::string::npos)
    return list;
  std::ranges::replace(plain, '\t', ' '); // tabs may only line the columns up
  auto aligned = host_file_reader{file}.read(plain);
  return aligned.faults.empty() ? aligned : list;
}

host_list parse_host_arguments(const std::vector<std::string>& arguments) {
  constexpr std::size_t host_fields = 3;
  host_list list;
  host_row row;
  std::size_t number = 0;
  for (const std::string& argument : arguments) {
    const auto line = plain_line(argument);
    const auto words = split_host_row(line, conf::separator_of(line)).value_or(host_row{{line}, ' '}).cells;
    row.cells.insert(row.cells.end(), words.begin(), words.end());
    if (words.size() > 1 || row.cells.size() >= host_fields || &argument == &arguments.back())
      add_host(std::exchange(row, {}), {}, place(fmt::format("host {}", ++number), 0), list);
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

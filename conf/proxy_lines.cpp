#include "conf/proxy_lines.hpp"

#include "conf/egress_decoder.hpp"
#include "conf/loopback.hpp"
#include "conf/proxy_ids.hpp"
#include "conf/scalar.hpp"
#include "conf/table_row.hpp"
#include "runtime/base/spelling.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <vector>

namespace cafnode::conf {

namespace {

constexpr std::size_t line_warnings_max = 20;
constexpr std::uint32_t row_lines_max = 20;
constexpr const char* proxy_line_forms = "write one proxy a line, as TYPE://USER:PASSWORD@HOST:PORT, "
                                         "HOST:PORT:USER:PASSWORD or HOST:PORT; in a URL, write a blank as %20";

/// The key of a proxy that each column holds; empty: the column is a note.
using proxy_columns = std::vector<std::string_view>;

/// Up to a comment, which begins a word; five at most.
std::vector<std::string_view> words_in(std::string_view line) {
  std::vector<std::string_view> words;
  for (line = base::trim_blanks(line);
       !line.empty() && !line.starts_with('#') && !line.starts_with("//") && words.size() < 5;) {
    words.push_back(line.substr(0, line.find_first_of(" \t")));
    line = base::trim_blanks(line.substr(words.back().size()));
  }
  return words;
}

fault list_fault(fault_code code, std::string message, std::string hint = {}) {
  fault out;
  out.code = code;
  out.message = std::move(message);
  out.hint = std::move(hint);
  return out;
}

/// Empty: these are not titles.
proxy_columns proxy_titles(const std::vector<std::string>& cells) {
  const auto is_value = [](const std::string& cell) { // an address, a port, or what ends in one
    return read_unsigned(cell.substr(cell.rfind(':') + 1)) || is_address(cell) || cell.find("://") != std::string::npos;
  };
  if (std::ranges::any_of(cells, is_value))
    return {};
  proxy_columns keys(cells.size());
  const auto assign = [&](std::string_view key, std::initializer_list<std::string_view> titles) {
    for (const auto title : titles)
      for (std::size_t i = 0; i < cells.size(); ++i)
        if (const auto written = title_key(cells[i]); written == title || written == fmt::format("proxy{}", title)) {
          keys[i] = key;
          return true;
        }
    return false;
  };
  const bool has_port = assign("port", {"port"});
  const bool has_host = assign(has_port ? "host" : "url", {"url", "host", "hostname", "server", "proxy", "address",
                                                           "ip", "ipaddress", "hostport", "ipport"});
  assign("username", {"username", "user", "login"});
  assign("password", {"password", "pass", "pwd"});
  assign("type", {"protocol", "scheme", "type"});
  return has_host ? keys : proxy_columns{};
}

/// HOST PORT, or HOST PORT USER PASSWORD.
bool is_untitled_proxy_row(const std::vector<std::string>& cells) {
  return (cells.size() == 2 || cells.size() == 4) && read_unsigned(cells[1]) &&
         (is_address(cells[0]) || cells[0].find_first_of(":@") == std::string::npos);
}

/// As the entry {KEY: CELL, ...} of a JSON list.
base::result<proxy_config, fault> proxy_of_cells(const std::vector<std::string>& cells, const proxy_columns& keys,
                                                 const proxy_rules& rules) {
  document_node entry{node_kind::map, {}, {}, false, {}, {}};
  for (std::size_t i = 0; i < std::min(cells.size(), keys.size()); ++i)
    if (!keys[i].empty() && !cells[i].empty())
      entry.members.push_back({std::string{keys[i]}, {}, {node_kind::scalar, {}, cells[i], false, {}, {}}});
  const source no_text{{}, {}};
  fault_sink sink{no_text};
  loaded unused;
  positions where;
  auto proxy = egress_decoder{unused, where, sink, rules}.read_proxy(entry, "proxy");
  auto faults = sink.take();
  if (faults.empty())
    return proxy;
  if (keys.front() == "url" && faults.front().path == "proxy.host")
    return base::failure{list_fault(fault_code::bad_value, "it is not a proxy in a known form", proxy_line_forms)};
  return base::failure{std::move(faults.front())};
}

class line_reader {
public:
  line_reader(const source& text, const proxy_rules& rules) : text_{&text}, rules_{&rules} {}

  proxy_list read() {
    for (std::uint32_t number = 1; number <= text_->lines() && !has_errors(list_.faults); ++number)
      if (const auto line = text_->line(number); !words_in(line).empty() && !is_filler_row(line) && !take_titles(line))
        number = read_row(number);
    if (left_out_ > line_warnings_max)
      add(list_fault(fault_code::too_many_faults,
                     fmt::format("{} more lines are left out", left_out_ - line_warnings_max)),
          0, severity::warning);
    if (list_.proxies.empty() && !has_errors(list_.faults))
      add(list_fault(left_out_ == 0 ? fault_code::empty : fault_code::bad_value, "the list has no usable proxy",
                     fmt::format("{}; or write [] for none", proxy_line_forms)),
          0, severity::error);
    generate_proxy_ids(list_.proxies);
    return std::move(list_);
  }

private:
  bool take_titles(std::string_view line) {
    const char separator = separator_of(line);
    auto titles = proxy_titles(split_row(line, separator).value_or(std::vector<std::string>{}));
    if (titles.empty())
      return false;
    if (separator == ' ' &&
        std::ranges::count(titles, std::string_view{}) + 1 == std::ssize(titles)) // a caption: "Proxy list"
      return true;
    titles_ = std::move(titles);
    separator_ = separator;
    return true;
  }

  [[nodiscard]] base::result<proxy_config, fault> proxy_of_line(std::string_view line) const {
    const auto words = words_in(line);
    const std::vector<std::string> between_blanks{words.begin(), words.end()};
    const char separator = titles_.empty() ? separator_of(line) : separator_;
    const auto cells = separator == ' ' && titles_.empty() ? std::optional{between_blanks} : split_row(line, separator);
    if (!titles_.empty()) {
      if (!cells || cells->size() > titles_.size() || (separator == ' ' && cells->size() < titles_.size()))
        return base::failure{list_fault(fault_code::bad_value, "its cells do not match the title row",
                                        "put a value that has a separator in double quotes")};
      return proxy_of_cells(*cells, titles_, *rules_);
    }
    for (const auto& row : {between_blanks, cells.value_or(between_blanks)})
      if (is_untitled_proxy_row(row))
        return proxy_of_cells(row, {"host", "port", "username", "password"}, *rules_);
    if (words.size() > 2 || (words.size() == 2 && !is_address(words[1])))
      return base::failure{
          list_fault(fault_code::bad_value, "only an outgoing IP address may follow the proxy", proxy_line_forms)};
    const auto unquoted = line.starts_with('"') && words.size() == 1 ? split_row(line, ' ') : std::nullopt;
    return proxy_of_cells(unquoted.value_or(between_blanks), {"url", "address"}, *rules_);
  }

  /// A spreadsheet writes a note of several lines as one quoted cell. Returns the number of the row's last line.
  std::uint32_t read_row(std::uint32_t first) {
    std::string row{text_->line(first)};
    if (!titles_.empty() && separator_ != ' ' && !split_row(row, separator_))
      for (auto last = first + 1; last <= text_->lines() && last < first + row_lines_max; ++last) {
        row.append("\n").append(text_->line(last));
        // With an odd count, the open quote is a typing error, and must not swallow the proxies below it.
        if (std::ranges::count(row, '"') % 2 == 0 && split_row(row, separator_)) {
          read_line(row, first);
          return last;
        }
      }
    read_line(text_->line(first), first);
    return first;
  }

  void read_line(std::string_view line, std::uint32_t number) {
    auto proxy = proxy_of_line(line);
    if (!proxy && proxy.fault().code == fault_code::secret_literal)
      return add(proxy.fault(), number, severity::error);
    if (!proxy)
      return leave_out(proxy.fault(), number);
    if (const auto [first, is_new] = lines_.emplace(proxy_identity(proxy.value()), number); !is_new)
      return leave_out(list_fault(fault_code::not_unique, fmt::format("it repeats line {}", first->second)), number);
    if (list_.proxies.size() == listed_proxies_max)
      return add(
          list_fault(fault_code::too_large, fmt::format("the list has more than {} proxies", listed_proxies_max)),
          number, severity::error);
    list_.proxies.push_back(std::move(proxy).value());
  }

  void leave_out(fault why, std::uint32_t number) {
    why.message.insert(0, "this line is left out: ");
    if (++left_out_ <= line_warnings_max)
      add(std::move(why), number, severity::warning);
  }

  void add(fault found, std::uint32_t number, severity level) {
    found.file = text_->name();
    found.line = number;
    found.column = number == 0 ? 0 : 1;
    found.severity = level;
    list_.faults.push_back(std::move(found));
  }

  const source* text_;
  const proxy_rules* rules_;
  proxy_list list_;
  proxy_columns titles_;                       // empty: the list has no title row
  char separator_ = ' ';                       // of the title row
  std::map<std::string, std::uint32_t> lines_; // by identity
  std::size_t left_out_ = 0;
};

} // namespace

bool is_line_list(const source& text) {
  // The reader of documents says what is wrong with these.
  if (text.text().size() > document_bytes_max || text.text().starts_with("\xff\xfe") ||
      text.text().starts_with("\xfe\xff"))
    return false;
  for (std::uint32_t number = 1; number <= text.lines(); ++number) {
    const auto words = words_in(text.line(number));
    if (words.empty())
      continue;
    const auto first = words.front();
    if (first.starts_with('[')) // [::1]:1080
      return first.find("]:") != std::string_view::npos && is_address(first.substr(1, first.find("]:") - 1));
    return first.find_first_of("{-`%") != 0 && !first.ends_with(':');
  }
  return true;
}

proxy_list read_proxy_lines(const source& text, const proxy_rules& rules) {
  return line_reader{text, rules}.read();
}

} // namespace cafnode::conf

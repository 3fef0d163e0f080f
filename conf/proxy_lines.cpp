#include "conf/proxy_lines.hpp"

#include "conf/egress_decoder.hpp"
#include "conf/list_rows.hpp"
#include "conf/loopback.hpp"
#include "conf/proxy_ids.hpp"
#include "conf/proxy_spelling.hpp"
#include "conf/proxy_url.hpp"
#include "conf/scalar.hpp"
#include "runtime/base/spelling.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <map>
#include <ranges>

namespace cafnode::conf {

namespace {

constexpr std::size_t line_warnings_max = 20;
constexpr const char* proxy_line_forms = "write one proxy a line, as TYPE://USER:PASSWORD@HOST:PORT, "
                                         "HOST:PORT:USER:PASSWORD or HOST:PORT; in a URL, write a blank as %20";
constexpr std::array proxy_titles{
    title_rule{"port", "port proxyport"},
    title_rule{"host", "url proxyurl host proxyhost hostname server proxyserver proxy address proxyaddress ip proxyip "
                       "ipaddress hostport ipport"},
    title_rule{"username", "username proxyusername user proxyuser login proxylogin"},
    title_rule{"password", "password proxypassword pass proxypass pwd"},
    title_rule{"type", "protocol proxyprotocol scheme type proxytype"}};

fault list_fault(fault_code code, std::string message, std::string hint = {}) {
  fault out;
  out.code = code;
  out.message = std::move(message);
  out.hint = std::move(hint);
  return out;
}

document_node proxy_fields(std::initializer_list<std::string_view> keys, const std::vector<std::string>& cells) {
  document_node entry{node_kind::map, {}, {}, false, {}, {}};
  for (const auto& [key, cell] : std::views::zip(keys, cells))
    entry.members.push_back({std::string{key}, {}, {node_kind::scalar, {}, cell, false, {}, {}}});
  return entry;
}

/// Whether the cell ends with a proxy's port. After a password, the next cell may be the rest of that password.
bool ends_with_place(const std::string& cell) {
  const auto url = split_proxy_url(cell);
  return url && looks_like_address(url.value().host) && read_unsigned(url.value().port) &&
         cell.ends_with(":" + url.value().port) && url.value().password != url.value().port;
}

/// A line is HOST PORT [USER PASSWORD], or a proxy in one word. An outgoing address or notes may stand beside it.
base::result<document_node, fault> fields_of_line(std::string_view line) {
  const auto plain = without_comment(line);
  const auto words = split_row(plain, ' ').value_or(std::vector{std::string{line}});
  auto cells = split_row(line, separator_of(plain)).value_or(words);
  for (const auto& row : {words, cells})
    if ((row.size() == 2 || row.size() == 4) && read_unsigned(row[1]) &&
        (is_address(row[0]) || row[0].find_first_of(":@") == std::string::npos))
      return proxy_fields({"host", "port", "username", "password"}, row);
  const auto is_url = [](const std::string& cell) { return cell.contains("://"); };
  if (std::ranges::count_if(cells, is_url) == 1)
    std::ranges::stable_partition(cells, is_url);
  const auto is_note = [](const std::string& cell) { return !cell.contains('@') && !ends_with_place(cell); };
  const bool has_notes =
      !cells.empty() && ends_with_place(cells[0]) && std::all_of(cells.begin() + 1, cells.end(), is_note);
  const auto& row = has_notes ? cells : words;
  if (row.size() > 1 && is_address(row[1]) && (has_notes || row.size() == 2))
    return proxy_fields({"url", "address"}, row);
  const bool has_mistyped_address =
      row.size() > 1 && std::ranges::count(row[1], '.') > 1 && row[1].find_first_not_of("0123456789.") == row[1].npos;
  if (row.size() > 1 && (!has_notes || has_mistyped_address))
    return base::failure{
        list_fault(fault_code::bad_value, "only an outgoing IP address may follow the proxy", proxy_line_forms)};
  return proxy_fields({"url"}, row);
}

base::result<proxy_config, fault> proxy_of_row(const list_row& row, const proxy_rules& rules) {
  if (!row.trouble.empty())
    return base::failure{list_fault(fault_code::bad_value, row.trouble)};
  auto fields = row.untitled.empty() ? row.fields : fields_of_line(row.untitled);
  if (!fields)
    return base::failure{fields.fault()};
  auto& members = fields.value().members;
  const bool has_port = std::ranges::contains(members, "port", &document_member::key);
  for (auto& member : members)
    if (member.key == "host" && (!has_port || ends_with_place(member.value.text) || member.value.text.contains("://")))
      member.key = "url";
  const source no_text{{}, {}};
  fault_sink sink{no_text};
  loaded unused;
  positions where;
  auto proxy = egress_decoder{unused, where, sink, rules}.read_proxy(fields.value(), "proxy");
  auto faults = sink.take();
  if (faults.empty())
    return proxy;
  if (!has_port && faults.front().path == "proxy.host")
    return base::failure{list_fault(fault_code::bad_value, "it is not a proxy in a known form", proxy_line_forms)};
  return base::failure{std::move(faults.front())};
}

class proxy_collector {
public:
  proxy_collector(const source& text, const proxy_rules& rules) : text_{&text}, rules_{&rules} {}

  /// Returns whether the list can still be used.
  bool operator()(const list_row& row) {
    auto proxy = proxy_of_row(row, *rules_);
    if (!proxy && (proxy.fault().code == fault_code::secret_literal || proxy.fault().code == fault_code::insecure))
      add(proxy.fault(), row.line, severity::error);
    else if (!proxy)
      leave_out(proxy.fault(), row.line);
    else
      keep(std::move(proxy).value(), row.line);
    return !has_errors(list_.faults);
  }

  proxy_list finish() {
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
  void keep(proxy_config proxy, std::uint32_t number) {
    if (const auto [first, is_new] = lines_.emplace(proxy.id.empty() ? proxy_identity(proxy) : proxy.id, number);
        !is_new)
      return leave_out(list_fault(fault_code::not_unique, fmt::format("it repeats line {}", first->second)), number);
    if (list_.proxies.size() == listed_proxies_max)
      return add(
          list_fault(fault_code::too_large, fmt::format("the list has more than {} proxies", listed_proxies_max)),
          number, severity::error);
    list_.proxies.push_back(std::move(proxy));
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
  std::map<std::string, std::uint32_t> lines_; // by id or identity
  std::size_t left_out_ = 0;
};

} // namespace

bool is_line_list(const source& text) {
  // The reader of documents says what is wrong with these.
  if (text.text().size() > document_bytes_max || text.text().starts_with("\xff\xfe") ||
      text.text().starts_with("\xfe\xff"))
    return false;
  for (std::uint32_t number = 1; number <= text.lines(); ++number) {
    const auto line = base::trim_blanks(without_comment(text.line(number)));
    const auto first = line.substr(0, line.find_first_of(" \t"));
    if (first.starts_with('[')) // [::1]:1080
      return first.contains("]:") && is_address(first.substr(1, first.find("]:") - 1));
    if (!first.empty() && !first.starts_with("```"))
      return first.find_first_of("{-%") != 0 && !first.ends_with(':');
  }
  return true;
}

proxy_list read_proxy_rows(const source& text, const document_node* entries, const proxy_rules& rules) {
  const list_form form{proxy_titles, {"host"}, proxy_keys()};
  proxy_collector proxies{text, rules};
  if (entries == nullptr)
    read_table(text, form, std::ref(proxies));
  else if (entries->items.empty())
    return {};
  else
    read_entries(*entries, form, std::ref(proxies));
  return proxies.finish();
}

} // namespace cafnode::conf

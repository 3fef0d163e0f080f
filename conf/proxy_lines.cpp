#include "conf/proxy_lines.hpp"

#include "conf/egress_decoder.hpp"
#include "conf/loopback.hpp"
#include "conf/proxy_ids.hpp"
#include "runtime/base/spelling.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <vector>

namespace cafnode::conf {

namespace {

constexpr std::size_t line_warnings_max = 20;

/// Up to a comment, which begins a word; three at most.
std::vector<std::string_view> words_in(std::string_view line) {
  std::vector<std::string_view> words;
  for (line = base::trim_blanks(line);
       !line.empty() && !line.starts_with('#') && !line.starts_with("//") && words.size() < 3;) {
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

/// As the entry {url: FIRST, address: SECOND} of a JSON list.
base::result<proxy_config, fault> proxy_of_line(const std::vector<std::string_view>& words, const proxy_rules& rules) {
  if (words.size() > 2 || (words.size() == 2 && !is_address(words[1])))
    return base::failure{list_fault(fault_code::bad_value, "only an outgoing IP address may follow the proxy",
                                    "write one proxy a line, and a blank in a password as %20")};
  document_node entry{node_kind::map, {}, {}, false, {}, {}};
  for (std::size_t i = 0; i < words.size(); ++i)
    entry.members.push_back(
        {i == 0 ? "url" : "address", {}, {node_kind::scalar, {}, std::string{words[i]}, false, {}, {}}});
  const source no_text{{}, {}};
  fault_sink sink{no_text};
  loaded unused;
  positions where;
  auto proxy = egress_decoder{unused, where, sink, rules}.read_proxy(entry, "proxy");
  if (auto faults = sink.take(); !faults.empty())
    return base::failure{std::move(faults.front())};
  return proxy;
}

class line_reader {
public:
  line_reader(const source& text, const proxy_rules& rules) : text_{&text}, rules_{&rules} {}

  proxy_list read() {
    for (std::uint32_t number = 1; number <= text_->lines() && !has_errors(list_.faults); ++number)
      if (const auto words = words_in(text_->line(number)); !words.empty())
        read_line(words, number);
    if (left_out_ > line_warnings_max)
      add(list_fault(fault_code::too_many_faults,
                     fmt::format("{} more lines are left out", left_out_ - line_warnings_max)),
          0, severity::warning);
    if (list_.proxies.empty() && !has_errors(list_.faults))
      add(list_fault(left_out_ == 0 ? fault_code::empty : fault_code::bad_value, "the list has no usable proxy",
                     "write TYPE://HOST:PORT on each line, or [] for none"),
          0, severity::error);
    generate_proxy_ids(list_.proxies);
    return std::move(list_);
  }

private:
  void read_line(const std::vector<std::string_view>& words, std::uint32_t number) {
    auto proxy = proxy_of_line(words, *rules_);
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

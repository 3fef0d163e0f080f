#include "conf/assignment.hpp"

#include "conf/document_edit.hpp"
#include "conf/scalar.hpp"
#include "conf/secret_values.hpp"
#include "conf/supervisor_keys.hpp"
#include "runtime/base/spelling.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>

namespace cafnode::conf {

namespace {

constexpr std::string_view restart_prefix = "restart.";

/// A key, and a key whose default follows from it.
constexpr std::array<std::pair<std::string_view, std::string_view>, 4> derived_keys{
    {{"heartbeat.interval", "heartbeat.silence_limit"},
     {"okx.market", "okx.trade_mode"},
     {"url.host", "okx.demo"},
     {"url", "okx.demo"}}};

std::string_view cut_at(std::string_view& text, char mark) {
  const auto head = text.substr(0, text.find(mark));
  text.remove_prefix(std::min(text.size(), head.size() + 1));
  return head;
}

/// Cuts "LIST.NAME." off `path`, and returns NAME; empty if the path begins otherwise.
std::string cut_entry(std::string_view& path, std::string_view list) {
  auto rest = path;
  if (cut_at(rest, '.') != list || rest.empty() || rest.front() == '.')
    return {};
  path = rest;
  return std::string{cut_at(path, '.')};
}

/// The keys that may follow the names in `wanted`.
std::map<std::string, scope, std::less<>> assignable_keys(const assignment& wanted) {
  const bool has_connection = !wanted.connection.empty();
  const bool is_bare = wanted.exchange.empty() && !has_connection;
  std::map<std::string, scope, std::less<>> known;
  for (const auto& each : schema())
    if ((each.in == scope::node && is_bare) || (each.in == scope::exchange && !has_connection) ||
        (each.in == scope::connection && (has_connection || each.path.starts_with("pool."))))
      known.emplace(each.path, each.in);
  known.erase("name");
  if (!has_connection)
    known.emplace("url", scope::exchange);
  for (const auto name : is_bare ? supervisor_rule_keys() : std::vector<std::string_view>{})
    known.emplace(fmt::format("{}{}", restart_prefix, name), scope::node);
  return known;
}

/// `ending` is the part of `written` that is not among `known`.
std::string unknown_key_text(std::string_view written, std::string_view ending, const std::vector<std::string>& known) {
  const auto head = written.substr(0, written.size() - ending.size());
  std::string_view meant = nearest(ending, {known.begin(), known.end()});
  for (const auto& each : known)
    if (meant.empty() && (each.ends_with(fmt::format(".{}", ending)) || each.starts_with(fmt::format("{}.", ending))))
      meant = each;
  return fmt::format("unknown key '{}': {}", printable(written),
                     meant.empty() ? "`caf-node --print-schema` lists the keys; entries of lists need a file"
                                   : fmt::format("did you mean '{}{}'?", printable(head), meant));
}

/// What `path` may have been meant to be, apart from a key that stands alone.
std::vector<std::string> keys_with_names(std::string_view path) {
  std::vector<std::string> all;
  for (const auto& each : schema())
    if (each.in == scope::connection && each.path == path && path != "name")
      all.push_back(fmt::format("connections.NAME.{}", path));
  const auto first = cut_at(path, '.');
  const auto list = nearest(first, {supervisors_path, "exchanges", "connections", "regions", "nodes"});
  if (!list.empty() && list != first)
    all.push_back(fmt::format("{}.{}", list, printable(path)));
  return all;
}

std::string supervisor_key_fault(std::string_view written, std::string_view name, std::string_view ending) {
  const auto known = supervisor_rule_keys();
  if (name == "backoff" || std::ranges::count(known, name) != 0)
    return fmt::format("'{}' names no supervisor: write a name or `all`, as in supervisors.all.intensity",
                       printable(written));
  if (ending.empty() || ending == "backoff" || std::ranges::count(known, ending) != 0)
    return {};
  return unknown_key_text(written, ending, {known.begin(), known.end()});
}

base::result<assignment, std::string> parse_assigned_key(const std::string& written) {
  assignment wanted{.written = printable(written, 200)};
  std::string_view path = written;
  for (const auto* group : {"regions", "nodes"})
    if (auto name = wanted.group.empty() ? cut_entry(path, group) : ""; !name.empty()) {
      wanted.group = group;
      wanted.section = std::move(name);
    }
  wanted.key = path;
  if (const auto name = cut_entry(path, supervisors_path); !name.empty()) {
    if (auto wrong = supervisor_key_fault(written, name, path); !wrong.empty())
      return base::failure{std::move(wrong)};
    return wanted;
  }
  wanted.exchange = cut_entry(path, "exchanges");
  wanted.connection = cut_entry(path, "connections");
  wanted.key = path;
  const auto known = assignable_keys(wanted);
  if (const auto found = known.find(path); found != known.end()) {
    wanted.in = found->second;
    if (wanted.in == scope::node && path.starts_with(restart_prefix))
      wanted.key = supervisor_key_of(wanted);
    return wanted;
  }
  auto candidates = keys_with_names(path);
  for (const auto& each : known)
    candidates.push_back(each.first);
  return base::failure{unknown_key_text(written, path, candidates)};
}

/// It means what it means behind the key in a file. Where a file would need quotes, it is plain text, and so is all of
/// a command. None: it begins with a bracket or a quote, and is no valid YAML.
std::optional<document_node> parse_assigned_value(std::string_view key, std::string_view text) {
  const auto file = tree_of({{}, fmt::format("value: {}", text)});
  auto value = file ? std::optional{file->members.front().value} : std::nullopt;
  if (text.find_first_of("[{'\"") == 0)
    return value;
  const bool is_whole = !text.starts_with('#') && (!is_secret_key(key) || !text.contains(" #"));
  if (value && is_whole && !value->quoted)
    return value;
  return document_node{node_kind::scalar, {}, std::string{text}, false, {}, {}};
}

} // namespace

base::result<std::vector<assignment>, std::string> parse_assignments(std::string_view lines) {
  std::vector<assignment> all;
  while (!base::trim_blanks(lines).empty()) {
    lines = base::trim_blanks(lines);
    auto line = cut_at(lines, '\n');
    if (all.size() == assignments_max)
      return base::failure{fmt::format("at most {} keys can be set at once: apply a file", assignments_max)};
    if (const auto end = line.find_first_of(":="); end == std::string_view::npos || line[end] != '=')
      return base::failure{fmt::format("setting {} is not KEY=VALUE, as in restart.intensity=8", all.size() + 1)};
    auto parsed = parse_assigned_key(normalize_name(cut_at(line, '=')));
    if (!parsed)
      return base::failure{parsed.fault()};
    auto& wanted = all.emplace_back(std::move(parsed).value());
    if (std::ranges::count(all, wanted.written, &assignment::written) > 1)
      return base::failure{wanted.written + " is given twice"};
    if (const auto text = base::trim_blanks(line); !text.empty()) {
      if (text.contains('\r'))
        return base::failure{fmt::format("the value of {} has a line break", wanted.written)};
      wanted.value = parse_assigned_value(wanted.key, text);
      if (!wanted.value)
        return base::failure{
            fmt::format("the value of {} begins with a bracket or a quote, but is not valid YAML", wanted.written)};
    }
  }
  if (all.empty())
    return base::failure{std::string{"there is nothing to set: write KEY=VALUE, as in restart.intensity=8"}};
  return all;
}

std::string supervisor_key_of(const assignment& wanted) {
  if (!wanted.exchange.empty() || !wanted.key.starts_with(restart_prefix))
    return {};
  return fmt::format("{}.connections.{}", supervisors_path, wanted.key.substr(restart_prefix.size()));
}

bool explains_change(const assignment& wanted, std::string_view path) {
  if (path == supervisor_key_of(wanted))
    return true;
  const auto exchange = cut_entry(path, "exchanges");
  const auto connection = cut_entry(path, "connections");
  if ((!wanted.exchange.empty() && wanted.exchange != exchange) ||
      (!wanted.connection.empty() && wanted.connection != connection))
    return false;
  return path == wanted.key || path.starts_with(wanted.key + ".") ||
         std::ranges::count(derived_keys, std::pair{std::string_view{wanted.key}, path}) != 0;
}

} // namespace cafnode::conf

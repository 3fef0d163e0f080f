#include "conf/secret_values.hpp"

#include "conf/document_edit.hpp"
#include "conf/field.hpp"
#include "conf/secret_source.hpp"
#include "conf/text_edit.hpp"
#include "runtime/base/spelling.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <functional>
#include <map>

namespace cafnode::conf {

namespace {

constexpr std::array<std::string_view, 2> secret_key_names{"command", "webhook"};
constexpr std::string_view placeholder_head = "<hidden ";
constexpr std::size_t checksum_digits = 8;

/// The checksum is FNV-1a.
std::string placeholder_for(std::string_view secret) {
  std::uint32_t checksum = 2'166'136'261U;
  for (const char c : secret)
    checksum = (checksum ^ static_cast<unsigned char>(c)) * 16'777'619U;
  return fmt::format("{}{:0{}x}>", placeholder_head, checksum, checksum_digits);
}

/// What only says where the secret is stays as it is. A webhook may name its file by a bare path.
std::string hidden(std::string_view path, const std::string& value) {
  const bool names_file = path.ends_with("webhook") && value.starts_with('/');
  return value.empty() || names_file || is_placeholder(value) || reference_in(value) ? value : placeholder_for(value);
}

/// In the order of the text.
void collect_secrets(document_node& node, std::vector<document_member*>& into) {
  for (auto& item : node.items)
    collect_secrets(item, into);
  for (auto& member : node.members)
    if (member.value.kind == node_kind::scalar && is_secret_key(member.key))
      into.push_back(&member);
    else
      collect_secrets(member.value, into);
}

/// Gives each secret key the value that `wanted` returns for it. None: the text is no YAML.
std::optional<std::string> replace_secrets(const std::string& text,
                                           const std::function<std::string(const document_member&)>& wanted) {
  const source from{{}, text};
  auto root = tree_of(from);
  if (!root)
    return std::nullopt;
  const auto before = *root;
  std::vector<document_member*> secrets;
  collect_secrets(*root, secrets);
  for (auto* member : secrets) {
    member->value.text = wanted(*member);
    member->value.quoted = true;
  }
  return is_same_value(before, *root) ? text : edited_text(from, before, *root);
}

/// Where the value of a secret key begins in the comment of a line; npos if there is none.
std::size_t commented_secret_at(std::string_view line) {
  const auto comment = line.starts_with('#') ? 0 : line.find(" #");
  auto first = std::string_view::npos;
  for (const auto name : secret_key_names)
    if (const auto at = line.find(fmt::format("{}: ", name), comment); at != std::string_view::npos)
      first = std::min(first, at + name.size() + 2);
    else if (line.contains(fmt::format("{}: ", name)) && line.find("://", comment) != std::string_view::npos)
      first = std::min(first, line.find('#', comment) + 1); // as in "# was https://..."
  return first;
}

std::string hide_in_comments(std::string_view text) {
  std::string shown;
  auto key_column = std::string_view::npos; // of a secret that is commented out, and may go on in deeper lines
  while (!text.empty()) {
    const auto line = text.substr(0, text.find('\n'));
    const bool is_comment = base::trim_blanks(line).starts_with('#');
    const auto column = line.find_first_not_of("# \r");
    const bool goes_on = is_comment && column > key_column;
    const auto secret_at = goes_on ? column : commented_secret_at(line);
    if (!goes_on)
      key_column = is_comment && secret_at != std::string_view::npos ? column : std::string_view::npos;
    shown.append(line.substr(0, secret_at)).append(secret_at == std::string_view::npos ? "" : "<hidden>");
    shown.append(text.substr(line.size(), 1));
    text.remove_prefix(std::min(text.size(), line.size() + 1));
  }
  return shown;
}

} // namespace

bool is_secret_key(std::string_view path) noexcept {
  return std::ranges::count(secret_key_names, path.substr(path.rfind('.') + 1)) != 0;
}

bool is_placeholder(std::string_view value) noexcept {
  return value.starts_with(placeholder_head) && value.ends_with('>') &&
         value.size() == placeholder_head.size() + checksum_digits + 1;
}

std::optional<secret_reference> reference_in(const std::string& value) {
  if (!value.starts_with("{from: "))
    return std::nullopt;
  const source from{{}, value};
  fault_sink sink{from};
  secret_reference reference;
  if (const auto written = parse_document(from, sink))
    read_field(key{}, &reference, *written, {}, sink);
  return sink.has_any_error() ? std::nullopt : std::optional{reference};
}

base::result<std::string, std::string> resolve_secret_value(const std::string& value) {
  if (is_placeholder(value))
    return base::failure{fmt::format("{} stands for a secret that this node does not have: write it again", value)};
  const auto reference = reference_in(value);
  return resolve_text(reference ? text_source{{}, *reference} : text_source{value, {}});
}

std::string shown_value(const key& which, const scopes& objects) {
  const auto value = which.at(objects);
  if (!is_secret_key(which.path) || std::get<std::string*>(value)->empty())
    return write_value(value);
  return hidden(which.path, *std::get<std::string*>(value));
}

std::string hide_secrets(const std::string& text) {
  const auto shown =
      replace_secrets(text, [](const document_member& member) { return hidden(member.key, member.value.text); });
  return shown ? hide_in_comments(*shown) : "# This text is not shown: it is no YAML, and may hold secrets.\n";
}

bool may_have_placeholders(std::string_view text) noexcept {
  return text.find("<hidden") != std::string_view::npos; // also that of a comment
}

base::result<std::string, std::string> restore_secrets(const std::string& text, std::span<const std::string> stored) {
  std::map<std::string, std::string> secrets; // by their placeholders
  for (const auto& each : stored) {
    if (each != text && hide_secrets(each) == text) // so the same bytes give the same hash, and no new version
      return each;
    replace_secrets(each, [&secrets](const document_member& member) {
      const auto& value = member.value.text;
      if (auto& known = secrets[hidden(member.key, value)]; known.empty() || is_placeholder(known))
        known = value;
      return value;
    });
  }
  std::string fault;
  const auto restored = replace_secrets(text, [&secrets, &fault](const document_member& member) {
    const auto& value = member.value.text;
    const auto known = secrets.find(value);
    if (is_placeholder(value) && known == secrets.end())
      fault = fmt::format("'{}' is {}, and no stored version has that secret: write the value itself, or a reference",
                          member.key, value);
    return known == secrets.end() ? value : known->second;
  });
  if (!fault.empty())
    return base::failure{std::move(fault)};
  return restored.value_or(text);
}

} // namespace cafnode::conf

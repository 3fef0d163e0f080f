#include "conf/proxy_spelling.hpp"

#include "conf/proxy_url.hpp"
#include "conf/scalar.hpp"
#include "conf/schema.hpp"
#include "runtime/base/spelling.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <optional>
#include <ranges>
#include <utility>

namespace cafnode::conf {

namespace {

constexpr std::array<std::pair<std::string_view, std::string_view>, 8> other_spellings{{{"protocol", "type"},
                                                                                        {"proxy_type", "type"},
                                                                                        {"user", "username"},
                                                                                        {"pass", "password"},
                                                                                        {"region", "regions"},
                                                                                        {"is_primary", "primary"},
                                                                                        {"is_backup", "backup"},
                                                                                        {"proxy_id", "id"}}};

class member_translator {
public:
  member_translator(const std::string& path, fault_sink& sink) : path_{&path}, sink_{&sink} {}

  void add(document_member member) {
    for (const auto& [typed, meant] : other_spellings)
      if (member.key == typed)
        member.key = meant;
    const bool is_scalar = member.value.kind == node_kind::scalar;
    if (is_scalar && member.key == "type")
      return add_type(member);
    if (member.key == "primary" || member.key == "backup")
      return add_role(member);
    if (is_scalar && member.key == "regions")
      member.value = {node_kind::list, member.value.at, {}, false, {member.value}, {}};
    keep(std::move(member));
  }

  void add_url(const document_member& url) {
    const auto split = split_proxy_url(url.value.text);
    if (!split) {
      fail(fault_code::bad_value, url.value.at, "url", split.fault(),
           "write socks5://HOST:PORT, http://... or https://...");
      sink_->mark_broken(*path_);
      return;
    }
    const auto& parts = split.value();
    const std::array<std::pair<const char*, const std::string*>, 5> all{
        {{"type", &parts.scheme},
         {parts.scheme == "direct" ? "source_address" : "host", &parts.host},
         {"port", &parts.port},
         {"username", &parts.username},
         {"password", &parts.password}}};
    for (const auto& [name, text] : all)
      if (!text->empty())
        add(with_text(url, name, *text));
  }

  [[nodiscard]] std::vector<document_member> take() {
    if (label_at_ && std::ranges::count(members_, "type", &document_member::key) == 0 && !sink_->has(*path_))
      fail(fault_code::missing_key, *label_at_, "type", "is only a label, and names no protocol",
           "add 'protocol: socks5', http or https, or a url");
    return std::move(members_);
  }

private:
  static document_member with_text(document_member from, std::string key, std::string text) {
    from.key = std::move(key);
    from.value.text = std::move(text);
    return from;
  }

  void fail(fault_code code, position at, std::string_view key, std::string_view message, std::string hint) {
    const auto path = fmt::format("{}.{}", *path_, key);
    sink_->add(code, at, path, fmt::format("{} {}", path, message), std::move(hint));
  }

  void add_type(const document_member& member) {
    const auto word = normalize_name(member.value.text);
    if (word != "residential" && word != "datacenter" && word != "datacentre")
      return keep(with_text(member, "type", word == "socks5h" ? "socks5" : word));
    label_at_ = member.value.at;
    keep(with_text(member, "residential", word == "residential" ? "true" : "false"));
  }

  void add_role(const document_member& member) {
    const auto is_so = read_boolean(member.value.text);
    if (!is_so)
      return fail(fault_code::bad_value, member.value.at, member.key, is_so.fault(), "expected true or false");
    keep(with_text(member, "role", is_so.value() == (member.key == "primary") ? "primary" : "backup"));
  }

  /// A value may be given twice, as by `url` and `type`, if it is the same.
  void keep(document_member member) {
    const auto known = std::ranges::find(members_, member.key, &document_member::key);
    if (known == members_.end())
      members_.push_back(std::move(member));
    else if (member.value.kind != node_kind::scalar || known->value.text != member.value.text)
      fail(fault_code::duplicate_key, member.at, member.key, "is given twice, with different values",
           "keep one; a url has the type, host, port and login");
  }

  const std::string* path_;
  fault_sink* sink_;
  std::vector<document_member> members_;
  std::optional<position> label_at_; // of `type: residential`
};

} // namespace

std::vector<std::string_view> proxy_keys() {
  std::vector<std::string_view> keys{"url", "name", "primary", "backup"};
  keys.append_range(std::views::keys(other_spellings));
  for (const auto& each : schema())
    if (each.in == scope::proxy)
      keys.push_back(each.path);
  return keys;
}

std::vector<document_member> proxy_members(const document_node& entry, const std::string& path, fault_sink& sink) {
  member_translator members{path, sink};
  if (entry.kind == node_kind::scalar)
    members.add_url({"url", entry.at, entry});
  const bool has_id = std::ranges::count(entry.members, "id", &document_member::key) != 0;
  for (const auto& each : entry.members) {
    if (each.key == "url")
      members.add_url(each);
    else if (each.key != "name")
      members.add(each);
    else if (!has_id) // beside an id, a name only describes
      members.add({"id", each.at, each.value});
  }
  return members.take();
}

std::vector<document_member> proxy_group_members(const document_node& entry, const std::string& path,
                                                 fault_sink& sink) {
  member_translator members{path, sink};
  for (const auto& each : entry.members)
    members.add(each);
  return members.take();
}

} // namespace cafnode::conf

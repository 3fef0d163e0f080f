#include "apps/ctl/setup/trial_settings.hpp"

#include "apps/ctl/find.hpp"
#include "conf/cluster_document.hpp"
#include "conf/document_edit.hpp"
#include "conf/section_merge.hpp"
#include "conf/text_edit.hpp"
#include "control/generated/received.hpp"
#include "runtime/net/local_folders.hpp"

#include <cstdlib>
#include <filesystem>
#include <map>
#include <unistd.h>

namespace cafnode::setup {

namespace {

using conf::document_node;
using conf::node_kind;
using values_by_key = std::map<std::string, const document_node*>;

bool is_named_list(std::string_view key, const document_node& value) {
  return (key == "exchanges" || key == "connections") && value.kind == node_kind::list;
}

/// Keys get dots, so that the nested and the dotted spelling are the same.
void flatten_values(const document_node& map, const std::string& prefix, values_by_key& values) {
  for (const auto& [key, at, value] : map.members) {
    if (value.kind == node_kind::map)
      flatten_values(value, prefix + key + ".", values);
    else
      values[prefix + key] = &value;
  }
}

document_node parsed_document(const std::string& text) {
  return conf::tree_of({{}, text}).value_or(document_node{});
}

template<class List>
auto* entry_named(List* list, const std::string& name) {
  decltype(list) found = nullptr;
  for (std::size_t i = 0; list != nullptr && i < list->items.size(); ++i)
    if (const auto* own = conf::member_of(list->items[i], "name"); own != nullptr && own->text == name)
      found = &list->items[i];
  return found;
}

/// The simulator's address and account mean nothing at a real exchange.
bool is_of_simulator(std::string_view key) {
  const auto head = key.substr(0, key.find('.'));
  return head == "url" || head == "auth" || head == "account" || head == "venue";
}

void carry_entries(const document_node* before, const document_node& after, document_node& into,
                   const std::string& path, carried_settings& carried);

void carry_values(const document_node& before, const document_node& after, document_node& into,
                  const std::string& prefix, carried_settings& carried) {
  values_by_key old_values;
  values_by_key new_values;
  flatten_values(before, "", old_values);
  flatten_values(after, "", new_values);
  for (const auto& [key, value] : old_values)
    if (!new_values.contains(key) && !is_of_simulator(key) && !is_named_list(key, *value) &&
        conf::erase_value_at(into, key))
      carried.taken.push_back(prefix + key);
  for (const auto& [key, value] : new_values) {
    const auto* old = old_values[key];
    if (old != nullptr && conf::is_same_value(*old, *value))
      continue;
    if (is_named_list(key, *value)) {
      carry_entries(old, *value, conf::ensure_member(into, key, node_kind::list), prefix + key, carried);
    } else if (is_of_simulator(key) || key.starts_with("nodes.")) { // the trial's nodes are not these hosts
      carried.left_out.push_back(prefix + key);
    } else {
      conf::put_value_at(into, key, *value);
      carried.taken.push_back(prefix + key);
    }
  }
}

void carry_entries(const document_node* before, const document_node& after, document_node& into,
                   const std::string& path, carried_settings& carried) {
  for (const auto& entry : after.items) {
    const auto* own = conf::member_of(entry, "name");
    const auto name = own == nullptr ? std::string{} : own->text;
    const auto* old = entry_named(before, name);
    if (old != nullptr && conf::is_same_value(*old, entry))
      continue;
    if (auto* target = entry_named(&into, name); target != nullptr && old != nullptr)
      carry_values(*old, entry, *target, path + "." + name + ".", carried);
    else
      carried.left_out.push_back(path + "." + name);
  }
}

} // namespace

base::result<trial_versions, ctl::ctl_fault> ask_trial(std::chrono::milliseconds timeout) {
  namespace fs = std::filesystem;
  const auto folders = net::control_socket_folders([](const char* name) { return std::getenv(name); }, ::geteuid());
  // scripts/demo_trial_folder.py names the sockets and the first version's file.
  for (const fs::path socket : ctl::live_sockets(folders)) {
    const auto first = conf::read_text_file(socket.parent_path() / "trial/run/cluster.yaml");
    if (!socket.filename().string().starts_with("trial.") || !first)
      continue;
    ctl::node_address where;
    where.socket = socket;
    const ctl::response<control::api::config_version_text> latest =
        ctl::client{where, timeout}.get("/api/v1/cluster/config/version");
    if (!latest)
      return base::failure{latest.fault()};
    trial_versions trial{first.value(), std::string{latest.body().text().get()}, {}};
    for (const auto& exchange : conf::cluster_document{{}, trial.first}.resolve({}).config.exchanges)
      trial.venues.push_back(exchange.venue);
    return trial;
  }
  return base::failure{ctl::ctl_fault{ctl::exit_code::unreachable, "unreachable", "no local trial of this user runs",
                                      "its settings end with its last node; leave --from-trial out"}};
}

carried_settings carry_settings(const trial_versions& trial, std::string text) {
  carried_settings carried{std::move(text)};
  auto document = parsed_document(carried.text);
  carry_values(parsed_document(trial.first), parsed_document(trial.latest), document, "", carried);
  carried.text = conf::edited_text({{}, carried.text}, parsed_document(carried.text), document);
  return carried;
}

} // namespace cafnode::setup

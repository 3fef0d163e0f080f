#include "conf/diff.hpp"

#include "conf/egress_keys.hpp"
#include "conf/secret_values.hpp"
#include "conf/supervisor_keys.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <map>
#include <utility>

namespace cafnode::conf {

namespace {

/// Entries by their name, in the order of the names.
template<class Entry>
std::map<std::string, Entry*> by_name(std::vector<Entry>& entries, std::string Entry::*name = &Entry::name) {
  std::map<std::string, Entry*> out;
  for (auto& entry : entries)
    out.emplace(entry.*name, &entry);
  return out;
}

class comparison {
public:
  std::vector<change> compare(node_config before, node_config after) {
    compare_keys(scope::node, {&before, nullptr, nullptr}, {&after, nullptr, nullptr}, {});
    compare_supervisors(supervisor_values(before.supervisors), supervisor_values(after.supervisors));
    compare_egress_list(scope::proxy, proxies_path, before.egress.proxies, after.egress.proxies, &proxy_config::id);
    compare_egress_list(scope::proxy_group, proxy_groups_path, before.egress.groups, after.egress.groups,
                        &proxy_group_config::name);
    compare_entries<exchange_config>("exchanges", before.exchanges, after.exchanges, {},
                                     [&](exchange_config& old, exchange_config& young, const change& place) {
                                       compare_exchange(old, young, place);
                                     });
    return std::move(changes_);
  }

private:
  void compare_supervisors(std::map<std::string, std::string> before, std::map<std::string, std::string> after) {
    for (const auto& each : before)
      after.emplace(each.first, unset_supervisor_value);
    for (const auto& [path, value] : after) {
      change found;
      found.path = path;
      found.before = before.emplace(path, unset_supervisor_value).first->second;
      found.after = value;
      found.effect = apply_effect::live;
      found.pusher = pushed_by::operate;
      if (found.before != found.after)
        changes_.push_back(std::move(found));
    }
  }

  template<class Entry>
  void compare_egress_list(scope in, std::string_view list, std::vector<Entry>& before, std::vector<Entry>& after,
                           std::string Entry::*name) {
    const auto old = by_name(before, name);
    const auto young = by_name(after, name);
    const auto place = [list](const std::string& entry, change_kind kind) {
      change at;
      at.kind = kind;
      at.path = fmt::format("{}.{}", list, entry);
      at.effect = apply_effect::live;
      return at;
    };
    for (const auto& [id, entry] : old)
      if (const auto same = young.find(id); same == young.end())
        changes_.push_back(place(id, change_kind::removed));
      else
        compare_keys(in, scopes_of(*entry), scopes_of(*same->second), place(id, change_kind::changed));
    for (const auto& each : young)
      if (!old.contains(each.first))
        changes_.push_back(place(each.first, change_kind::added));
  }

  void compare_exchange(exchange_config& before, exchange_config& after, const change& place) {
    compare_keys(scope::exchange, {nullptr, &before, nullptr}, {nullptr, &after, nullptr}, place);
    compare_entries<connection_config>(
        place.path + ".connections", before.connections, after.connections, before.name,
        [&](connection_config& old, connection_config& young, const change& below) {
          compare_keys(scope::connection, {nullptr, &before, &old}, {nullptr, &after, &young}, below);
          if (old.is_pool != young.is_pool) {
            auto& section = changes_.emplace_back(below);
            section.kind = young.is_pool ? change_kind::added : change_kind::removed;
            section.path += ".pool";
          }
        });
  }

  void compare_keys(scope in, const scopes& before, const scopes& after, const change& place) {
    for (const auto& key : schema()) {
      if (key.in != in || key.form == value_form::supervisor_map || is_copy(key, before, after))
        continue;
      if (write_value(key.at(before)) == write_value(key.at(after))) // two secrets may have the same placeholder
        continue;
      change found = place;
      found.before = shown_value(key, before);
      found.after = shown_value(key, after);
      found.path = place.path.empty() ? std::string{key.path} : fmt::format("{}.{}", place.path, key.path);
      found.effect = key.effect;
      found.concerns_pool = is_of_pool(before) || is_of_pool(after);
      found.pusher = key.pusher;
      changes_.push_back(std::move(found));
    }
  }

  /// A connection's copy of its exchange's credentials: the exchange's own change says it all.
  static bool is_copy(const key& key, const scopes& before, const scopes& after) {
    return key.in == scope::connection && key.path.starts_with("auth.") && !before.connection->own_auth &&
           !after.connection->own_auth;
  }

  template<class Entry, class Both>
  void compare_entries(const std::string& list, std::vector<Entry>& before, std::vector<Entry>& after,
                       const std::string& exchange, Both both) {
    const auto old = by_name(before);
    const auto young = by_name(after);
    const auto place = [&](const std::string& name, change_kind kind) {
      change at;
      at.kind = kind;
      at.path = fmt::format("{}.{}", list, name);
      at.exchange = exchange.empty() ? name : exchange;
      at.connection = exchange.empty() ? std::string{} : name;
      at.concerns_pool =
          (old.contains(name) && is_of_pool(*old.at(name))) || (young.contains(name) && is_of_pool(*young.at(name)));
      at.effect = apply_effect::restart_child;
      at.pusher = pushed_by::operate;
      return at;
    };
    for (const auto& [name, entry] : old) {
      const auto same = young.find(name);
      if (same == young.end())
        changes_.push_back(place(name, change_kind::removed));
      else
        both(*entry, *same->second, place(name, change_kind::changed));
    }
    for (const auto& [name, entry] : young)
      if (!old.contains(name)) {
        changes_.push_back(place(name, change_kind::added));
        changes_.back().pusher = names_secrets(*entry) ? pushed_by::owner : pushed_by::operate;
      }
  }

  static bool is_of_pool(const exchange_config& exchange) { return has_pool(exchange); }

  static bool is_of_pool(const connection_config& connection) { return connection.is_pool; }

  static bool is_of_pool(const scopes& of) {
    return of.connection != nullptr ? of.connection->is_pool : of.exchange != nullptr && has_pool(*of.exchange);
  }

  /// An exchange names secrets and the host that they are sent to, whatever its credentials are now.
  static bool names_secrets(const exchange_config&) { return true; }

  static bool names_secrets(const connection_config& connection) {
    return connection.own_auth || !connection.egress.empty();
  }

  std::vector<change> changes_;
};

} // namespace

std::vector<change> diff(const node_config& before, const node_config& after) {
  return comparison{}.compare(before, after);
}

std::optional<change> first_for_owner(const node_config& before, const node_config& after) {
  auto changes = diff(before, after);
  const auto found =
      std::find_if(changes.begin(), changes.end(), [](const change& each) { return each.pusher == pushed_by::owner; });
  return found == changes.end() ? std::nullopt : std::optional{std::move(*found)};
}

std::string_view to_string(change_kind kind) noexcept {
  constexpr std::array<std::string_view, 3> names{"changed", "added", "removed"};
  return names[static_cast<std::size_t>(kind)];
}

std::string format_change(const change& change) {
  switch (change.kind) {
  case change_kind::added:
    return fmt::format("+ {} ({})", change.path, to_string(change.effect));
  case change_kind::removed:
    return fmt::format("- {} ({})", change.path, to_string(change.effect));
  case change_kind::changed:
    break;
  }
  return fmt::format("~ {}: {} -> {} ({})", change.path, change.before, change.after, to_string(change.effect));
}

} // namespace cafnode::conf

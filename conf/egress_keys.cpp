#include "conf/egress_keys.hpp"

#include <algorithm>
#include <array>

namespace cafnode::conf {

namespace {

using enum apply_effect;
using enum pushed_by;

constexpr std::int64_t minute_ms = 60'000;
constexpr std::int64_t hour_ms = 60 * minute_ms;

// clang-format off
constexpr std::array egress_keys{
  key{scope::node, "node.outgoing_address", value_form::host, 1, 253, restart_node, owner, false,
      [](const scopes& o) -> field { return &o.node->outgoing_address; },
      "The address that exchanges see when this node dials directly. Nodes that name the same one share its bans.",
      "that of `cluster.advertise` or `cluster.address`"},
  key{scope::node, "egress.file", value_form::text, 1, 4096, live, owner, false,
      [](const scopes& o) -> field { return &o.node->egress.file; },
      "JSON or YAML file with more of this section; its settings win.", "none"},
  key{scope::node, "egress.share_percent", value_form::integer, 1, 100, live, owner, false,
      [](const scopes& o) -> field { return &o.node->egress.share_percent; },
      "Share of `rate.address` that is used through each outgoing address."},
  key{scope::node, "egress.check_every", value_form::duration, 50, hour_ms, live, owner, false,
      [](const scopes& o) -> field { return &o.node->egress.check_every; },
      "Time between health checks of a proxy."},
  key{scope::node, "egress.check_deadline", value_form::duration, 50, minute_ms, live, owner, false,
      [](const scopes& o) -> field { return &o.node->egress.check_deadline; },
      "Time limit of one check."},
  key{scope::node, "egress.rotate_every", value_form::duration, 0, 24 * hour_ms, live, owner, false,
      [](const scopes& o) -> field { return &o.node->egress.rotate_every; },
      "Time between rotations; 0 never rotates by time."},
  key{scope::node, "egress.cool_down", value_form::duration, 0, hour_ms, live, owner, false,
      [](const scopes& o) -> field { return &o.node->egress.cool_down; },
      "Pause before a proxy that failed is used again."},

  key{scope::exchange, "rate.address.connections", value_form::integer, 1, 100'000, live, operate, false,
      [](const scopes& o) -> field { return &o.exchange->rate.address_connections; },
      "Sockets that the exchange allows one IP address. Other than Deribit: 1000."},
  key{scope::exchange, "rate.address.per_second", value_form::integer, 1, 100'000, live, operate, false,
      [](const scopes& o) -> field { return &o.exchange->rate.address_per_second; },
      "Requests without a login that it allows one address per second. Bybit: 60. OKX: 6."},
  key{scope::exchange, "rate.address.burst", value_form::integer, 1, 100'000, live, operate, false,
      [](const scopes& o) -> field { return &o.exchange->rate.address_burst; },
      "The same in one burst. Bybit: 300. OKX: 24."},
  key{scope::exchange, "egress", value_form::name, 1, 32, live, owner, false,
      [](const scopes& o) -> field { return &o.exchange->egress; },
      "The group of proxies to connect through, or `none`.", "`default`, if there is one"},
  key{scope::connection, "egress", value_form::name, 1, 32, live, owner, false,
      [](const scopes& o) -> field { return &o.connection->egress; },
      "As for the exchange.", "the exchange's"},

  key{scope::proxy, "id", value_form::id, 1, 64, live, owner, false,
      [](const scopes& o) -> field { return &o.proxy->id; },
      "The proxy's name, unique in the node.", "generated"},
  key{scope::proxy, "group", value_form::name, 1, 32, live, owner, false,
      [](const scopes& o) -> field { return &o.proxy->group; },
      "The group that it belongs to."},
  key{scope::proxy, "type", value_form::choice, 0, 0, live, owner, false,
      [](const scopes& o) -> field { return &o.proxy->type; },
      "`direct` is no proxy, only a `source_address`.", "from `url`; `socks5` in a list"},
  key{scope::proxy, "host", value_form::host, 1, 253, live, owner, false,
      [](const scopes& o) -> field { return &o.proxy->host; },
      "Where the proxy listens.", "from `url`"},
  key{scope::proxy, "port", value_form::integer, 1, 65535, live, owner, false,
      [](const scopes& o) -> field { return &o.proxy->port; },
      "Its port.", "from `url`"},
  key{scope::proxy, "address", value_form::host, 1, 253, live, owner, false,
      [](const scopes& o) -> field { return &o.proxy->address; },
      "The address that exchanges see; budgets and bans go by it.", "`host`"},
  key{scope::proxy, "source_address", value_form::host, 1, 253, live, owner, false,
      [](const scopes& o) -> field { return &o.proxy->source_address; },
      "IP address of this host to dial from.", "any"},
  key{scope::proxy, "username", value_form::text_or_secret, 1, 1024, live, owner, false,
      [](const scopes& o) -> field { return &o.proxy->username; },
      "Login at the proxy.", "none"},
  key{scope::proxy, "password", value_form::secret, 1, 4096, live, owner, false,
      [](const scopes& o) -> field { return &o.proxy->password; },
      "Where its password is.", "none"},
  key{scope::proxy, "ca_file", value_form::text, 1, 4096, live, owner, false,
      [](const scopes& o) -> field { return &o.proxy->ca_file; },
      "PEM file with the CA of an `https` proxy.", "the system's trust store"},
  key{scope::proxy, "max_rate_limit_per_second", value_form::integer, 0, 100'000, live, owner, false,
      [](const scopes& o) -> field { return &o.proxy->max_rate_limit_per_second; },
      "The proxy's own limit on requests; 0 is none."},
  key{scope::proxy, "role", value_form::choice, 0, 0, live, owner, false,
      [](const scopes& o) -> field { return &o.proxy->role; },
      "A backup serves only when no primary can."},
  key{scope::proxy, "residential", value_form::boolean, 0, 0, live, owner, false,
      [](const scopes& o) -> field { return &o.proxy->residential; },
      "A label."},
  key{scope::proxy, "regions", value_form::text_list, 0, 15, live, owner, false,
      [](const scopes& o) -> field { return &o.proxy->regions; },
      "Regions whose nodes use it; empty means all."},

  key{scope::proxy_group, "name", value_form::name, 1, 32, live, owner, true,
      [](const scopes& o) -> field { return &o.proxy_group->name; },
      "The group that the list fills."},
  key{scope::proxy_group, "size", value_form::integer, 0, 1000, live, owner, false,
      [](const scopes& o) -> field { return &o.proxy_group->size; },
      "Working proxies to keep; 0 takes the whole list."},
  key{scope::proxy_group, "file", value_form::text, 1, 4096, live, owner, false,
      [](const scopes& o) -> field { return &o.proxy_group->file; },
      "File with the list.", "none"},
  key{scope::proxy_group, "command", value_form::text_or_secret, 1, 4096, live, owner, false,
      [](const scopes& o) -> field { return &o.proxy_group->command; },
      "Shell command that prints the list, in place of `file`. It is a "
      "[secret](../guides/security.md#hooks-and-commands).", "none"},
  key{scope::proxy_group, "command_deadline", value_form::duration, 50, 5 * minute_ms, live, owner, false,
      [](const scopes& o) -> field { return &o.proxy_group->command_deadline; },
      "Time limit of the command."},
  key{scope::proxy_group, "refresh_every", value_form::duration, 50, 24 * hour_ms, live, owner, false,
      [](const scopes& o) -> field { return &o.proxy_group->refresh_every; },
      "Time between readings of the list."},
};

// clang-format on

bool can_be_default(std::string_view path) noexcept {
  constexpr std::array<std::string_view, 9> paths{"type",     "source_address", "username",
                                                  "password", "ca_file",        "max_rate_limit_per_second",
                                                  "role",     "residential",    "regions"};
  return std::ranges::find(paths, path) != paths.end();
}

} // namespace

void insert_key(std::vector<key>& all, const key& added) {
  const auto section = added.path.substr(0, added.path.find('.') + 1); // empty for a key in no section
  auto last = std::find_if(all.rbegin(), all.rend(),
                           [&](const key& each) { return each.in == added.in && each.path.starts_with(section); });
  if (last == all.rend())
    last = std::find_if(all.rbegin(), all.rend(), [&](const key& each) { return each.in <= added.in; });
  all.insert(last.base(), added);
}

std::vector<key> with_egress_keys(std::span<const key> others) {
  std::vector<key> all{others.begin(), others.end()};
  for (const auto& each : egress_keys)
    insert_key(all, each);
  for (auto each : egress_keys)
    if (each.in == scope::proxy && can_be_default(each.path)) {
      each.in = scope::proxy_group;
      all.push_back(each);
    }
  return all;
}

bool is_proxy_default(const key& of) noexcept {
  return of.in == scope::proxy_group && can_be_default(of.path);
}

} // namespace cafnode::conf

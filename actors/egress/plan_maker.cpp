#include "actors/egress/plan_maker.hpp"

#include "actors/egress/proxy_dial.hpp"
#include "conf/egress_source.hpp"
#include "conf/secret_source.hpp"
#include "runtime/net/tls_source.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>

namespace cafnode::egress {

namespace {

group_user user_of(std::shared_ptr<const conf::connection_config> entry) {
  group_user made{std::move(entry)};
  const auto& auth = made.entry->auth;
  if (auth.method == conf::auth_method::none)
    return made;
  if (const auto id = conf::resolve_text(auth.client_id))
    made.login = id.value();
  if (const auto secret = conf::resolve_client_secret(auth))
    made.secret_mark = std::hash<std::string_view>{}(secret.value().reveal());
  if (const auto phrase = conf::resolve_secret(auth.passphrase))
    made.secret_mark ^= std::hash<std::string_view>{}(phrase.value().reveal()) << 1U;
  return made;
}

/// The gateway reads market data through the exchange's own group, so that one is always in use.
void add_demands(std::vector<demand>& all, const conf::egress_config& section, const conf::exchange_config& exchange) {
  const auto shared = std::make_shared<conf::exchange_config>(exchange);
  shared->connections.clear();
  std::map<std::string, demand> by_group;
  by_group[conf::egress_group(section, exchange.egress)];
  for (const auto& entry : exchange.connections)
    if (const auto group = conf::egress_group(section, exchange.egress, entry.egress); !group.empty())
      by_group[group].users.push_back(user_of(std::make_shared<const conf::connection_config>(entry)));
  for (auto& [group, each] : by_group)
    if (!group.empty())
      all.push_back({group, shared, std::move(each.users)});
}

} // namespace

proxy plan_maker::resolve(const conf::proxy_config& config, bool is_listed) {
  auto& trust = trust_[config.ca_file];
  if (!trust)
    trust = std::make_shared<net::tls_source>(net::tls_client_options{config.ca_file, true});
  auto dial = proxy_options_of(config, trust);
  return {config, dial ? dial.value() : nullptr, dial ? "" : dial.fault(), is_listed};
}

egress_plan plan_maker::make(const conf::node_config& node, const conf::egress_config& section,
                             const std::vector<conf::proxy_config>& listed) {
  std::erase_if(trust_, [](const auto& each) { return each.second.use_count() == 1; });
  egress_plan made;
  made.settings = section;
  made.settings.file = node.egress.file;
  made.settings.groups.clear();
  made.settings.proxies.clear();
  std::set<std::string_view> ids;
  for (const auto* list : {&section.proxies, &listed})
    for (const auto& each : *list)
      if (serves_region(each, node.region) && made.proxies.size() < conf::proxies_max && ids.insert(each.id).second)
        made.proxies.push_back(std::make_shared<const proxy>(resolve(each, list == &listed)));
  for (const auto& exchange : node.exchanges)
    add_demands(made.demands, node.egress, exchange);
  return made;
}

bool plan_maker::is_outdated(const egress_plan& plan) {
  const auto has_other_login = [this](const std::shared_ptr<const proxy>& known) {
    const auto now = resolve(known->config, known->is_listed);
    if (!now.dial || !known->dial)
      return now.fault != known->fault;
    return now.dial->username != known->dial->username || now.dial->password.reveal() != known->dial->password.reveal();
  };
  const auto has_other_key = [](const demand& known) {
    return std::ranges::any_of(known.users, [](const group_user& user) {
      const auto now = user_of(user.entry);
      return now.login != user.login || now.secret_mark != user.secret_mark;
    });
  };
  return std::ranges::any_of(plan.proxies, has_other_login) || std::ranges::any_of(plan.demands, has_other_key);
}

std::optional<std::string> why_not(const conf::node_config& config) {
  const auto section = conf::load_egress(config.egress);
  if (conf::has_errors(section.faults))
    return "egress.file: " + conf::sum_up(section.faults);
  const auto plan = plan_maker{}.make(config, section.config, {});
  for (const auto& wanted : plan.demands) {
    for (const auto& each : plan.proxies)
      if (each->config.group == wanted.group && !each->dial)
        return each->fault;
    const auto is_its = [&wanted](const auto& each) { return each->config.group == wanted.group; };
    if (std::ranges::none_of(plan.proxies, is_its) &&
        std::ranges::count(section.config.groups, wanted.group, &conf::proxy_group_config::name) == 0)
      return fmt::format("exchanges.{} uses the group {}, which has no proxy for the region {}: add one, name another "
                         "group in `egress`, or write `egress: none` to dial directly",
                         wanted.exchange->name, wanted.group, config.region);
  }
  return std::nullopt;
}

} // namespace cafnode::egress

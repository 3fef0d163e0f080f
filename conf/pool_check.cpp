#include "conf/pool_check.hpp"

#include "conf/hedge_check.hpp"
#include "conf/scalar.hpp"
#include "conf/secret_source.hpp"
#include "conf/secret_values.hpp"
#include "conf/venue_profile.hpp"

#include <fmt/format.h>

#include <charconv>

namespace cafnode::conf {

namespace {

constexpr std::size_t pools_max = 8;
constexpr std::size_t pool_name_max = 24; // the names of its connections have to fit into labels

struct listed_entry {
  const exchange_config& exchange;
  const connection_config& entry;
};

/// As far as a file can tell.
bool is_one_account(const listed_entry& one, const listed_entry& other) {
  const bool is_one_place =
      one.exchange.url.host == other.exchange.url.host && one.exchange.url.port == other.exchange.url.port &&
      market_of(one.exchange) == market_of(other.exchange); // markets divide the limits by rate.use_percent
  return is_one_place && other.entry.auth.method != auth_method::none &&
         (one.entry.auth.client_id == other.entry.auth.client_id ||
          (&one.exchange == &other.exchange && one.entry.account == other.entry.account));
}

/// Whether a pool of this name, or one of its connections, could be called like one of that entry.
bool is_namesake(const std::string& pool, const connection_config& other) {
  return other.name == pool || other.name.starts_with(pool + "-") ||
         (other.count > 1 && pool.starts_with(other.name + "-") &&
          pool.find_first_not_of("0123456789", other.name.size() + 1) == std::string::npos);
}

void check_pool(const listed_entry& pool, const std::vector<listed_entry>& all, std::vector<control_fault>& faults) {
  const auto& entry = pool.entry;
  const auto add = [&](std::string_view key, std::string_view message, std::string hint) {
    faults.push_back({fault_code::contradiction,
                      fmt::format("exchanges.{}.connections.{}.{}", pool.exchange.name, entry.name, key),
                      fmt::format("the pool {} {}", entry.name, message), std::move(hint)});
  };
  if (entry.auth.method == auth_method::none)
    return add("pool", "has no login", "a pool is for orders: give it `auth`, or leave `pool` out");
  if (entry.name.size() > pool_name_max)
    add("name", fmt::format("has a name of more than {} characters", pool_name_max), "take a shorter one");
  for (const auto& region : entry.pool.regions)
    if (!is_name(region))
      add("pool.regions", fmt::format("names '{}', which is not a valid name for a region", region),
          "see `node.region`");
  if (!entry.pool.cover_instrument.empty() && entry.pool.cover != pool_cover::each_fill)
    add("pool.cover_instrument", "does not use its cover_instrument", "it goes with `cover: each_fill`");
  if (entry.pool.cover == pool_cover::on_loss && entry.count < 2)
    add("pool.cover", "has no second connection to cover the loss of its first", "raise `count`");
  if (const auto& venue = profile_of(pool.exchange.venue); entry.pool.spares != 0 && !venue.has_spares)
    add("pool.spares", fmt::format("has no use for spares on {}", venue.title),
        "its orders go on resting during a takeover: leave `spares` out");
  std::size_t sessions = 0;
  for (const auto& other : all) {
    if (&other != &pool && is_namesake(entry.name, other.entry))
      add("name", "could be taken for " + other.entry.name,
          "its name, and all that begin with it and '-', are a pool's own");
    if (!is_one_account(pool, other))
      continue;
    sessions += other.entry.count;
    if (!other.entry.is_pool)
      add("account",
          fmt::format("shares its account with {}, which would spend credits that the cluster gives out",
                      other.entry.name),
          "make that a pool too, or give it an account and a key of its own");
    else if (&other.exchange != &pool.exchange || other.entry.account != entry.account)
      add("account",
          fmt::format("has the key of {}, and another budget: together they would overdraw the account",
                      other.entry.name),
          "put both under one exchange, with one `account`");
  }
  if (sessions >= entry.pool.sessions_max)
    add("count",
        fmt::format("makes {} sessions of an account that may have {}, and a takeover needs one more", sessions,
                    entry.pool.sessions_max),
        "lower `count`, or raise `pool.sessions_max` if the exchange allows more");
  else if (entry.pool.spares != 0 && sessions + 1 == entry.pool.sessions_max)
    add("pool.spares", "leaves its account no session for a spare",
        "lower `count`, or raise `pool.sessions_max` if the exchange allows more");
}

} // namespace

bool is_plain_url(std::string_view url) {
  if (!url.starts_with("http://") && !url.starts_with("https://"))
    return false;
  url.remove_prefix(url.find("//") + 2);
  const auto host = url.substr(0, url.find('/'));
  if (const auto colon = host.find_last_of(":]"); colon != std::string_view::npos && host[colon] == ':')
    if (std::uint16_t port = 0; std::from_chars(&host[colon] + 1, host.data() + host.size(), port).ec != std::errc{})
      return false;
  return !host.empty() && host.find_first_of("@?# ") == std::string_view::npos;
}

node_config with_client_ids(node_config config) {
  for (auto& exchange : config.exchanges)
    for (auto& entry : exchange.connections)
      if (auto known = resolve_text(entry.auth.client_id))
        entry.auth.client_id = {std::move(known).value(), {}};
  return config;
}

std::vector<control_fault> check_pools(const node_config& config) {
  std::vector<listed_entry> all;
  for (const auto& exchange : config.exchanges)
    for (const auto& entry : exchange.connections)
      all.push_back({exchange, entry});
  auto faults = check_hedges(config);
  std::size_t pools = 0;
  for (const auto& each : all)
    if (each.entry.is_pool && ++pools <= pools_max)
      check_pool(each, all, faults);
  if (pools > pools_max)
    faults.push_back(
        {fault_code::out_of_range, "exchanges", fmt::format("there are more than {} pools", pools_max), {}});
  if (const auto& url = config.alerts.webhook;
      !url.empty() && !url.starts_with('/') && !is_plain_url(url) && !is_placeholder(url) && !reference_in(url))
    faults.push_back({fault_code::bad_value, "alerts.webhook", "alerts.webhook is not a URL",
                      "https://HOST[:PORT]/PATH, or /FILE that has one"});
  return faults;
}

std::vector<control_fault> check_beside_pools(const node_config& begun, node_config wanted) {
  for (auto& exchange : wanted.exchanges)
    std::erase_if(exchange.connections, [](const connection_config& each) { return each.is_pool; });
  for (const auto& exchange : begun.exchanges)
    std::erase_if(wanted.exchanges.emplace_back(exchange).connections,
                  [](const connection_config& each) { return !each.is_pool; });
  return check_pools(with_client_ids(std::move(wanted)));
}

} // namespace cafnode::conf

#include "conf/venue_check.hpp"

#include "conf/schema.hpp"
#include "conf/venue_profile.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::conf {

namespace {

fault venue_fault(std::string path, std::string_view what, std::string_view hint, severity level = severity::error) {
  fault out;
  out.code = fault_code::contradiction;
  out.severity = level;
  out.message = fmt::format("{} {}", path, what);
  out.path = std::move(path);
  out.hint = hint;
  return out;
}

void check_login(const auth_config& auth, const venue_profile& venue, const std::string& path,
                 std::vector<fault>& faults) {
  if (auth.method == auth_method::client_credentials && !venue.takes_plain_secret)
    faults.push_back(venue_fault(path + ".auth.method", fmt::format("is a login that {} does not have", venue.title),
                                 "write 'client_signature', or leave it out"));
}

void check_channels(const connection_config& connection, const venue_profile& venue, const std::string& path,
                    std::vector<fault>& faults) {
  if (!connection.channels.empty() && connection.auth.method != auth_method::none && !venue.has_channels_with_login)
    faults.push_back(venue_fault(path + ".channels", fmt::format("cannot be had with a login at {}", venue.title),
                                 "move them to a connection of their own, with 'auth: {method: none}'"));
  for (const auto& channel : connection.channels)
    if (const auto hint = venue.channel_hint(channel); !hint.empty())
      faults.push_back(venue_fault(path + ".channels",
                                   fmt::format("names '{}', which is no channel of {}", channel, venue.title), hint));
}

void check_bybit(const exchange_config& exchange, const std::string& path, std::vector<fault>& faults) {
  const auto& coins = exchange.bybit.settle_coins;
  const auto is_coin = [](const std::string& coin) {
    return coin.size() <= 16 && coin.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789") == std::string::npos;
  };
  if (coins.empty() || !std::ranges::all_of(coins, is_coin))
    faults.push_back(venue_fault(path + ".bybit.settle_coins", "is no list of coins", "write [USDT], [USDC] or both"));
  if (exchange.bybit.category != bybit_category::spot)
    return;
  for (const auto& each : exchange.connections)
    if (each.pool.cover != pool_cover::none && each.pool.cover_instrument.empty())
      faults.push_back(venue_fault(fmt::format("{}.connections.{}.pool.cover", path, each.name),
                                   "would reduce a position, and spot has none",
                                   "leave it out, or write 'cover: each_fill' with a cover_instrument"));
}

/// As far as a file can tell: two keys may be of one account.
bool have_one_key(const exchange_config& one, const exchange_config& other) {
  if (one.venue != other.venue || one.url.host != other.url.host || one.url.port != other.url.port)
    return false;
  for (const auto& mine : one.connections)
    for (const auto& theirs : other.connections)
      if (mine.auth.method != auth_method::none && theirs.auth.method != auth_method::none &&
          mine.auth.client_id == theirs.auth.client_id)
        return true;
  return false;
}

/// Bybit counts the orders of linear and inverse contracts together, and the queries of all categories.
bool share_order_limits(const exchange_config& one, const exchange_config& other) {
  return (one.bybit.category == bybit_category::spot) == (other.bybit.category == bybit_category::spot);
}

} // namespace

std::vector<fault> check_venue(const exchange_config& exchange, const std::string& path, const positions& where) {
  const auto& venue = profile_of(exchange.venue);
  std::vector<fault> faults;
  for (const auto& key : schema()) {
    const auto hint = key.in == scope::exchange ? refusal_of(exchange, key.path) : std::string_view{};
    if (const auto full = fmt::format("{}.{}", path, key.path); !hint.empty() && where.contains(full))
      faults.push_back(venue_fault(full, fmt::format("has no meaning here at {}", venue.title), hint));
  }
  check_login(exchange.auth, venue, path, faults);
  for (const auto& connection : exchange.connections) {
    const auto below = fmt::format("{}.connections.{}", path, connection.name);
    if (connection.own_auth)
      check_login(connection.auth, venue, below, faults);
    check_channels(connection, venue, below, faults);
  }
  if (exchange.venue == venue::bybit)
    check_bybit(exchange, path, faults);
  return faults;
}

std::vector<fault> check_shared_limits(const node_config& config) {
  std::vector<fault> faults;
  const auto& all = config.exchanges;
  for (auto entry = all.begin(); entry != all.end(); ++entry) {
    auto orders = entry->rate.use_percent;
    auto queries = orders;
    std::string others;
    for (auto before = all.begin(); before != entry && !market_of(*entry).empty(); ++before)
      if (have_one_key(*entry, *before)) {
        orders += share_order_limits(*entry, *before) ? before->rate.use_percent : 0;
        queries += before->rate.use_percent;
        others += (others.empty() ? "" : ", ") + before->name;
      }
    if (queries > 100)
      faults.push_back(
          venue_fault(fmt::format("exchanges.{}.rate.use_percent", entry->name),
                      fmt::format("makes {} % of the account's limit on {}, together with {}",
                                  orders > 100 ? orders : queries, orders > 100 ? "orders" : "queries", others),
                      "lower rate.use_percent of these entries to 100 in all, or give each the key of a sub-account",
                      orders > 100 ? severity::error : severity::warning));
  }
  return faults;
}

std::vector<fault> check_raw_market_data(const node_config& config) {
  const auto has_raw = [](const exchange_config& each) { return profile_of(each.venue).has_raw_market_data; };
  const auto without = std::ranges::find_if_not(config.exchanges, has_raw);
  if (!config.gateway.raw_market_data || without == config.exchanges.end())
    return {};
  const bool serves_others = std::ranges::any_of(config.exchanges, has_raw);
  return {venue_fault("gateway.raw_market_data",
                      fmt::format("cannot hold for {}: {} sends market data in batches only", without->name,
                                  profile_of(without->venue).title),
                      serves_others ? "it holds for the other exchanges" : "leave it out",
                      serves_others ? severity::warning : severity::error)};
}

} // namespace cafnode::conf

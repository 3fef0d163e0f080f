#include "conf/venue_check.hpp"

#include "conf/schema.hpp"
#include "conf/venue_profile.hpp"
#include "runtime/base/spelling.hpp"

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
  if (auth.passphrase.from != secret_origin::none && !venue.has_passphrase)
    faults.push_back(venue_fault(path + ".auth.passphrase", fmt::format("has no meaning here at {}", venue.title),
                                 "its keys have none: leave it out"));
}

void check_channels(const connection_config& connection, const venue_profile& venue, const std::string& path,
                    std::vector<fault>& faults) {
  if (!connection.channels.empty() && connection.auth.method != auth_method::none && !venue.has_channels_with_login)
    faults.push_back(venue_fault(path + ".channels",
                                 fmt::format("cannot be used on a connection with a login at {}", venue.title),
                                 "move them to a connection of their own, with 'auth: {method: none}'"));
  for (const auto& channel : connection.channels)
    if (const auto hint = venue.channel_hint(channel); !hint.empty())
      faults.push_back(venue_fault(
          path + ".channels", fmt::format("names '{}', which is not a channel of {}", channel, venue.title), hint));
}

void check_bybit(const exchange_config& exchange, const std::string& path, std::vector<fault>& faults) {
  const auto& coins = exchange.bybit.settle_coins;
  const auto is_coin = [](const std::string& coin) {
    return coin.size() <= 16 && coin.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789") == std::string::npos;
  };
  if (coins.empty() || !std::ranges::all_of(coins, is_coin))
    faults.push_back(
        venue_fault(path + ".bybit.settle_coins", "is not a list of coins", "write [USDT], [USDC] or both"));
}

void check_spot(const exchange_config& exchange, const std::string& path, std::vector<fault>& faults) {
  for (const auto& each : exchange.connections)
    if (each.pool.cover != pool_cover::none && each.pool.cover_instrument.empty())
      faults.push_back(venue_fault(fmt::format("{}.connections.{}.pool.cover", path, each.name),
                                   "would reduce a position, and spot has none",
                                   "leave it out, or write 'cover: each_fill' with a cover_instrument"));
}

/// With its leading dot, as in ".binance.com".
std::string_view domain_of(std::string_view host) {
  return host.substr(host.rfind('.', host.rfind('.') - 1));
}

/// A simulator or a relay serves everything on one host. An exchange does not, and names its hosts by no rule.
void check_unknown_host(const exchange_config& exchange, const std::string& path, std::vector<fault>& faults) {
  const auto& venue = profile_of(exchange.venue);
  const auto host = base::to_lower(exchange.url.host);
  const auto family = std::ranges::find_if(venue.hosts, [&host](const host_family& known) {
    return host.ends_with(domain_of(known.sockets)) || host.ends_with(domain_of(known.trade));
  });
  if (family == venue.hosts.end())
    return;
  std::string missing;
  for (const auto& [name, usual] : {std::pair{"rest", family->rest}, {"trade", family->trade}})
    if (usual != family->sockets && std::ranges::count(exchange.url.hosts, name, &host_override::name) == 0 &&
        endpoint_of(exchange, name).host == exchange.url.host)
      missing += fmt::format("{}url.{}", missing.empty() ? "" : " and ", name);
  if (!missing.empty())
    faults.push_back(venue_fault(path + ".url.host",
                                 fmt::format("is a host of {} whose other hosts are not known", venue.title),
                                 fmt::format("add {}, or write wss://{}", missing, venue.hosts.front().sockets)));
}

/// Orders would go to one installation, and the queries about them to another.
void check_hosts(const exchange_config& exchange, const std::string& path, std::vector<fault>& faults) {
  const auto& venue = profile_of(exchange.venue);
  const auto* own = family_of(exchange.venue, exchange.url.host);
  const auto has = [](const host_family& family, std::string_view written) {
    const auto host = base::to_lower(written);
    return host == family.sockets || host == family.rest || host == family.trade;
  };
  for (const auto& family : venue.hosts) {
    if (own == nullptr && has(family, exchange.url.host))
      return faults.push_back(
          venue_fault(path + ".url.host", fmt::format("is not where {} has its streams", venue.title),
                      fmt::format("write wss://{}; the other hosts follow from it", family.sockets)));
    for (const auto& each : exchange.url.hosts)
      if (own != nullptr && own->is_test != family.is_test && has(family, each.host) && !has(*own, each.host) &&
          (each.name != "public" || each.host != own->market_data))
        faults.push_back(venue_fault(
            fmt::format("{}.url.{}", path, each.name),
            fmt::format("is a host for {}, unlike the url", family.is_test ? "tests" : "real money"), "leave it out"));
  }
  if (own == nullptr)
    check_unknown_host(exchange, path, faults);
}

void check_okx(const exchange_config& exchange, const std::string& path, std::vector<fault>& faults) {
  constexpr std::uint16_t closed_port = 8443;
  const auto& okx = exchange.okx;
  const bool is_spot = okx.market == okx_market::spot;
  if (okx.trade_mode == (is_spot ? okx_trade_mode::isolated : okx_trade_mode::cash))
    faults.push_back(venue_fault(
        path + ".okx.trade_mode", fmt::format("does not go with 'market: {}'", word_of(okx.market)),
        is_spot ? "write cash, or cross on an account with multi-currency margin" : "write cross or isolated"));
  if (exchange.cancel_after.count() % 1000 != 0)
    faults.push_back(venue_fault(path + ".cancel_after", "must be whole seconds", {}));
  const auto* family = family_of(exchange.venue, exchange.url.host);
  if (family != nullptr && family->is_test != okx.demo)
    faults.push_back(venue_fault(path + ".okx.demo",
                                 fmt::format("contradicts {}, which is for {}", family->sockets,
                                             family->is_test ? "demo trading" : "real money"),
                                 "leave it out, or change the url"));
  if (family != nullptr && exchange.url.port == closed_port)
    faults.push_back(
        venue_fault(path + ".url.port", "is a port that OKX has closed", "leave it out of the url, or write 443"));
}

bool has_login(const connection_config& connection) {
  return connection.auth.method != auth_method::none;
}

void check_binance(const exchange_config& exchange, const std::string& path, std::vector<fault>& faults) {
  if (exchange.cancel_on_disconnect && !exchange.orders.exclusive_account)
    faults.push_back(
        venue_fault(path + ".cancel_on_disconnect", "is Binance's countdown, which cancels the orders of others too",
                    "set orders.exclusive_account if nothing else trades on the account, or leave it out"));
}

bool is_one_place(const exchange_config& one, const exchange_config& other) {
  return one.venue == other.venue && one.url.host == other.url.host && one.url.port == other.url.port;
}

/// What OKX allows a sub-account. A takeover needs one login more.
void check_okx_account(const node_config& config, const exchange_config& exchange, const connection_config& entry,
                       std::vector<fault>& faults) {
  constexpr std::size_t timers_max = 20;
  constexpr std::size_t logins_max = 29;
  std::size_t timers = 0;
  std::size_t logins = 0;
  for (const auto& other : config.exchanges)
    for (const auto& each : other.connections)
      if (is_one_place(exchange, other) && has_login(each) &&
          (each.auth.client_id == entry.auth.client_id || (&other == &exchange && each.account == entry.account))) {
        logins += each.count;
        timers += other.cancel_on_disconnect ? each.count : 0;
      }
  const auto path = fmt::format("exchanges.{}.connections.{}.count", exchange.name, entry.name);
  if (timers > timers_max)
    faults.push_back(venue_fault(
        path, fmt::format("makes {} connections with a cancel timer, and OKX gives an account {}", timers, timers_max),
        "lower the counts, use sub-accounts, or write 'cancel_on_disconnect: false'"));
  else if (logins > logins_max)
    faults.push_back(
        venue_fault(path,
                    fmt::format("makes {} logins of an account; OKX allows {}, and a takeover needs one of them",
                                logins, logins_max + 1),
                    "lower the counts, or use sub-accounts"));
}

/// As far as a file can tell: two keys may be of one account.
bool have_one_key(const exchange_config& one, const exchange_config& other) {
  if (!is_one_place(one, other))
    return false;
  for (const auto& mine : one.connections)
    for (const auto& theirs : other.connections)
      if (mine.auth.method != auth_method::none && theirs.auth.method != auth_method::none &&
          mine.auth.client_id == theirs.auth.client_id)
        return true;
  return false;
}

/// Bybit counts the orders of linear and inverse contracts together, OKX those of each instrument. Both count the
/// queries of all markets together.
bool share_order_limits(const exchange_config& one, const exchange_config& other) {
  if (one.venue == venue::okx)
    return one.okx.market == other.okx.market;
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
  if (exchange.orders.shared_account && exchange.orders.exclusive_account)
    faults.push_back(venue_fault(path + ".orders.shared_account", "contradicts orders.exclusive_account",
                                 "set only the one that is true of the account"));
  check_login(exchange.auth, venue, path, faults);
  for (const auto& connection : exchange.connections) {
    const auto below = fmt::format("{}.connections.{}", path, connection.name);
    if (connection.own_auth)
      check_login(connection.auth, venue, below, faults);
    check_channels(connection, venue, below, faults);
    if (!connection.record.empty() && !connection.record.ends_with(".jsonl"))
      faults.push_back(venue_fault(below + ".record", "is not the name of a recording",
                                   "name a file that ends with .jsonl, as in /var/lib/caf-node/frames.jsonl"));
  }
  if (exchange.venue == venue::bybit)
    check_bybit(exchange, path, faults);
  if (exchange.venue == venue::okx)
    check_okx(exchange, path, faults);
  if (exchange.venue == venue::binance)
    check_binance(exchange, path, faults);
  if (market_of(exchange) == "spot")
    check_spot(exchange, path, faults);
  if (exchange.orders.self_trade == self_trade_rule::allow &&
      (exchange.venue == venue::okx || exchange.venue == venue::binance))
    faults.push_back(venue_fault(path + ".orders.self_trade", fmt::format("cannot be 'allow' at {}", venue.title),
                                 "write cancel_maker, cancel_taker or cancel_both"));
  check_hosts(exchange, path, faults);
  return faults;
}

std::vector<fault> check_shared_limits(const node_config& config) {
  std::vector<fault> faults;
  const auto& all = config.exchanges;
  for (auto entry = all.begin(); entry != all.end(); ++entry) {
    for (const auto& each : entry->connections)
      if (entry->venue == venue::okx && has_login(each) && !has_errors(faults))
        check_okx_account(config, *entry, each, faults);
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

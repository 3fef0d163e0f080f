#include "conf/venue_keys.hpp"

#include "conf/egress_keys.hpp"
#include "conf/venue_profile.hpp"

#include <algorithm>
#include <array>

namespace cafnode::conf {

namespace {

// clang-format off
constexpr std::array venue_keys{
  key{scope::exchange, "url.rest", value_form::endpoint, 1, 253, apply_effect::restart_child, pushed_by::owner, false,
      [](const scopes& o) -> field { return endpoint_field{&o.exchange->url.hosts, rest_endpoint}; },
      "Where the REST API is. Not for Deribit.", "the one that goes with `url.host`"},
  key{scope::exchange, "url.public", value_form::endpoint, 1, 253, apply_effect::restart_child, pushed_by::owner, false,
      [](const scopes& o) -> field { return endpoint_field{&o.exchange->url.hosts, "public"}; },
      "Where the socket for market data is; Binance: for books.", "`url.host`"},
  key{scope::exchange, "url.market", value_form::endpoint, 1, 253, apply_effect::restart_child, pushed_by::owner, false,
      [](const scopes& o) -> field { return endpoint_field{&o.exchange->url.hosts, "market"}; },
      "Where Binance's socket for other market data is.", "`url.host`"},
  key{scope::exchange, "url.private", value_form::endpoint, 1, 253, apply_effect::restart_child, pushed_by::owner,
      false, [](const scopes& o) -> field { return endpoint_field{&o.exchange->url.hosts, "private"}; },
      "Where the socket for the account's updates is.", "`url.host`"},
  key{scope::exchange, "url.trade", value_form::endpoint, 1, 253, apply_effect::restart_child, pushed_by::owner, false,
      [](const scopes& o) -> field { return endpoint_field{&o.exchange->url.hosts, "trade"}; },
      "Where the socket for orders is, at Bybit and Binance.", "the one that goes with `url.host`"},
  key{scope::exchange, "auth.passphrase", value_form::secret, 1, 4096, apply_effect::restart_child, pushed_by::owner,
      false, [](const scopes& o) -> field { return &o.exchange->auth.passphrase; },
      "Where the passphrase of an OKX key is.", "none"},
  key{scope::connection, "auth.passphrase", value_form::secret, 1, 4096, apply_effect::restart_child, pushed_by::owner,
      false, [](const scopes& o) -> field { return &o.connection->auth.passphrase; },
      "As for the exchange.", "the exchange's `auth`"},
  key{scope::exchange, "cancel_after", value_form::duration, 3'000, 600'000, apply_effect::restart_child,
      pushed_by::operate, false, [](const scopes& o) -> field { return &o.exchange->cancel_after; },
      "At OKX (10s to 2m) and Binance, `cancel_on_disconnect` is a timer that the node renews. It runs this long."},
  key{scope::exchange, "orders.query_lag", value_form::duration, 100, 30'000, apply_effect::restart_child,
      pushed_by::operate, false, [](const scopes& o) -> field { return &o.exchange->orders.query_lag; },
      "How far the exchange's queries may be behind its book. An order in doubt counts as absent only after this "
      "time, and after a marker.",
      "`10s`; Deribit: `2s`"},
  key{scope::exchange, "orders.markers", value_form::boolean, 0, 0, apply_effect::restart_child, pushed_by::operate,
      false, [](const scopes& o) -> field { return &o.exchange->orders.markers; },
      "Whether the node may send a marker, an order of its own far from the market, to prove another order absent. "
      "With `false`, an order in doubt waits until some later order ends in its instrument."},
  key{scope::exchange, "orders.self_trade", value_form::choice, 0, 0, apply_effect::restart_child, pushed_by::operate,
      false, [](const scopes& o) -> field { return &o.exchange->orders.self_trade; },
      "What the exchange does when an order would trade with another one of the account. `usual` is `cancel_maker` at "
      "Bybit, and the account's setting elsewhere. Only Bybit has `allow`. Not for Deribit."},
  key{scope::exchange, "orders.by_rest", value_form::boolean, 0, 0, apply_effect::restart_child, pushed_by::operate,
      false, [](const scopes& o) -> field { return &o.exchange->orders.by_rest; },
      "Whether orders go by REST instead of the socket, at Bybit and OKX. At Bybit's demo trading they always do."},
  key{scope::connection, "record", value_form::text, 1, 4096, apply_effect::restart_child, pushed_by::owner, false,
      [](const scopes& o) -> field { return &o.connection->record; },
      "A file that gets the connection's frames, without secrets, for a bug report. Its name ends with `.jsonl`.",
      "none"},
  key{scope::exchange, "bybit.category", value_form::choice, 0, 0, apply_effect::restart_child, pushed_by::operate,
      false, [](const scopes& o) -> field { return &o.exchange->bybit.category; },
      "The market of this entry; another one needs its own entry. Entries with one key share its limits, so their "
      "`rate.use_percent` must add up to 100 at most. Only where `venue` is `bybit`."},
  key{scope::exchange, "bybit.settle_coins", value_form::text_list, 1, 8, apply_effect::restart_child,
      pushed_by::operate, false, [](const scopes& o) -> field { return &o.exchange->bybit.settle_coins; },
      "The coins of the `linear` contracts that are traded. Only where `venue` is `bybit`.", "`[USDT, USDC]`"},
  key{scope::exchange, "okx.market", value_form::choice, 0, 0, apply_effect::restart_child, pushed_by::operate, false,
      [](const scopes& o) -> field { return &o.exchange->okx.market; },
      "The market of this entry; another one needs its own entry. Only where `venue` is `okx`."},
  key{scope::exchange, "okx.trade_mode", value_form::choice, 0, 0, apply_effect::restart_child, pushed_by::operate,
      false, [](const scopes& o) -> field { return &o.exchange->okx.trade_mode; },
      "The `tdMode` of orders. On spot, `cash` follows the account's level, and `cross` also accepts auto-borrow. "
      "Only where `venue` is `okx`.", "`cross`; spot: `cash`"},
  key{scope::exchange, "okx.quote_currency", value_form::text, 1, 16, apply_effect::restart_child, pushed_by::owner,
      false, [](const scopes& o) -> field { return &o.exchange->okx.quote_currency; },
      "The coin that orders on spot books such as `BTC-USD` spend and receive, as in `USDC`. Only where `venue` is "
      "`okx`.", "`USD`"},
  key{scope::exchange, "okx.demo", value_form::boolean, 0, 0, apply_effect::restart_child, pushed_by::owner, false,
      [](const scopes& o) -> field { return &o.exchange->okx.demo; },
      "Whether REST requests are for demo trading. Only where `venue` is `okx`.", "by `url.host`"},
  key{scope::exchange, "binance.renew_after", value_form::duration, 5'000, 82'800'000, apply_effect::restart_child,
      pushed_by::operate, false, [](const scopes& o) -> field { return &o.exchange->binance.renew_after; },
      "A connection is replaced by this age; Binance cuts it at 24 hours. Only where `venue` is `binance`."},
  key{scope::exchange, "binance.listen_key_every", value_form::duration, 1'000, 1'800'000, apply_effect::restart_child,
      pushed_by::operate, false, [](const scopes& o) -> field { return &o.exchange->binance.listen_key_every; },
      "Time between renewals of the listen key, which lasts an hour. Only where `venue` is `binance`."},
};
// clang-format on

} // namespace

std::vector<key> with_venue_keys(std::span<const key> others) {
  std::vector<key> all{others.begin(), others.end()};
  for (const auto& each : venue_keys)
    insert_key(all, each);
  return all;
}

std::string_view section_venue(std::string_view path) noexcept {
  const auto section = path.substr(0, path.find('.'));
  const auto& venues = words_of(venue{});
  return section.size() < path.size() && std::find(venues.begin(), venues.end(), section) != venues.end()
             ? section
             : std::string_view{};
}

bool is_foreign(std::string_view path, std::string_view venue) noexcept {
  const auto of = section_venue(path);
  return !of.empty() && of != venue;
}

key key_at(venue which, key general) noexcept {
  for (const auto& range : profile_of(which).ranges)
    if (general.in == scope::exchange && general.path == range.path) {
      general.low = range.low.count();
      general.high = range.high.count();
    }
  return general;
}

} // namespace cafnode::conf

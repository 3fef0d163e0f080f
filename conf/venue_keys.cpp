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
      "Where Bybit's REST API is.", "`url.host`, with `api` for `stream`"},
  key{scope::exchange, "url.public", value_form::endpoint, 1, 253, apply_effect::restart_child, pushed_by::owner, false,
      [](const scopes& o) -> field { return endpoint_field{&o.exchange->url.hosts, "public"}; },
      "Where its socket for market data is.", "`url.host`"},
  key{scope::exchange, "url.private", value_form::endpoint, 1, 253, apply_effect::restart_child, pushed_by::owner,
      false, [](const scopes& o) -> field { return endpoint_field{&o.exchange->url.hosts, "private"}; },
      "Where its socket for the account's updates is.", "`url.host`"},
  key{scope::exchange, "url.trade", value_form::endpoint, 1, 253, apply_effect::restart_child, pushed_by::owner, false,
      [](const scopes& o) -> field { return endpoint_field{&o.exchange->url.hosts, "trade"}; },
      "Where its socket for orders is.", "`url.host`"},
  key{scope::exchange, "orders.query_lag", value_form::duration, 100, 30'000, apply_effect::restart_child,
      pushed_by::operate, false, [](const scopes& o) -> field { return &o.exchange->orders.query_lag; },
      "How far the exchange's queries may be behind its book. An order in doubt counts as absent only after this "
      "time; too short a one can double an order.", "`2s`; Bybit: `10s`"},
  key{scope::exchange, "bybit.category", value_form::choice, 0, 0, apply_effect::restart_child, pushed_by::operate,
      false, [](const scopes& o) -> field { return &o.exchange->bybit.category; },
      "The market of this entry; another one needs its own entry. Entries with one key share its limits, so their "
      "`rate.use_percent` must add up to 100 at most. Only where `venue` is `bybit`."},
  key{scope::exchange, "bybit.settle_coins", value_form::text_list, 1, 8, apply_effect::restart_child,
      pushed_by::operate, false, [](const scopes& o) -> field { return &o.exchange->bybit.settle_coins; },
      "The coins of the `linear` contracts that are traded. Only where `venue` is `bybit`.", "`[USDT, USDC]`"},
};
// clang-format on

} // namespace

std::vector<key> with_venue_keys(std::span<const key> others) {
  std::vector<key> all{others.begin(), others.end()};
  for (const auto& each : venue_keys)
    insert_key(all, each);
  return all;
}

bool is_venue_key(std::string_view path) noexcept {
  return std::ranges::find(venue_keys, path, &key::path) != venue_keys.end();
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
  if (general.in == scope::exchange && general.path == "heartbeat.interval") {
    general.low = profile_of(which).heartbeat_min.count();
    general.high = profile_of(which).heartbeat_max.count();
  }
  return general;
}

} // namespace cafnode::conf

#include "actors/venues/registry.hpp"

#include "actors/venues/binance/venue.hpp"
#include "actors/venues/bybit/venue.hpp"
#include "actors/venues/deribit/account_id.hpp"
#include "actors/venues/deribit/data_dialect.hpp"
#include "actors/venues/deribit/make_machine.hpp"
#include "actors/venues/deribit/rules.hpp"
#include "actors/venues/okx/venue.hpp"

#include <algorithm>
#include <array>

namespace cafnode::venues {

namespace {

std::string deribit_channel(market_feed feed, std::string_view instrument, bool is_raw) {
  std::string name = feed == market_feed::ticker ? "ticker." : feed == market_feed::book ? "book." : "trades.";
  return name.append(instrument).append(is_raw ? ".raw" : ".100ms");
}

constexpr std::array venues_known{
    venue{"deribit",
          &deribit::make_machine,
          deribit::subscribe_pool,
          deribit::query_credits,
          keep_alive::answers,
          {deribit::label_bytes_max, "._-"},
          deribit::day_ends_at,
          &deribit_channel,
          {"private/get_account_summaries", R"({"extended":true})", &deribit::account_id_in},
          {},
          {.account_lists = deribit::trade_currencies,
           .wide_lists = {&deribit::widest_list_of, &deribit::has_legs},
           .streams_requests = true},
          {},
          {.counts_messages = true},
          {},
          false,
          {},
          &deribit::dialect_of_data},
    bybit::registry_row,
    okx::registry_row,
    binance::registry_row,
};

} // namespace

std::span<const venue> all_venues() noexcept {
  return venues_known;
}

const venue* find_venue(std::string_view name) noexcept {
  const auto at =
      std::find_if(venues_known.begin(), venues_known.end(), [name](const venue& one) { return one.name == name; });
  return at == venues_known.end() ? nullptr : &*at;
}

} // namespace cafnode::venues

#include "sim/dialects/deribit/instruments.hpp"

#include <array>
#include <chrono>

namespace cafnode::sim {

namespace {

using namespace std::chrono;

constexpr std::int64_t perpetual_end_ms = 32'503'708'800'000;

constexpr std::int64_t first_id = 124'972;
constexpr hours expiry_time{8};
constexpr days far_ahead{60};

numeric number(std::string_view text) {
  return numeric::parse(text).value();
}

/// The last Friday of its month, at least `ahead` after `start`; contracts end at 08:00 UTC.
sys_days last_friday(base::moment start, days ahead) {
  const auto earliest = floor<days>(start.wall) + ahead;
  const year_month_day day{earliest};
  for (auto month = day.year() / day.month();; month += months{1}) {
    const sys_days friday{month / Friday[last]};
    if (friday >= earliest)
      return friday;
  }
}

std::string date_name(sys_days day) {
  constexpr std::array<const char*, 12> names{"JAN", "FEB", "MAR", "APR", "MAY", "JUN",
                                              "JUL", "AUG", "SEP", "OCT", "NOV", "DEC"};
  const year_month_day date{day};
  return std::to_string(static_cast<unsigned>(date.day())) + names[static_cast<unsigned>(date.month()) - 1] +
         std::to_string(static_cast<int>(date.year()) % 100);
}

std::int64_t end_ms(sys_days day) {
  return duration_cast<milliseconds>((day + expiry_time).time_since_epoch()).count();
}

instrument inverse_future(const std::string& coin) {
  instrument made;
  made.style = pay_style::inverse;
  made.base = made.settlement = coin;
  made.quote = made.counter = "USD";
  made.index = coin == "BTC" ? "btc_usd" : "eth_usd";
  made.tick = number(coin == "BTC" ? "0.5" : "0.05");
  made.contract = made.min_amount = made.amount_step = whole(coin == "BTC" ? 10 : 1);
  made.max_amount = whole(10'000'000);
  made.taker_fee = number("0.0005");
  made.leverage = 50;
  return made;
}

instrument inverse_perpetual(const std::string& coin) {
  auto made = inverse_future(coin);
  made.name = coin + "-PERPETUAL";
  made.period = "perpetual";
  made.expires_ms = perpetual_end_ms;
  return made;
}

instrument dated_future(const std::string& coin, sys_days day, std::int64_t basis_ppm) {
  auto made = inverse_future(coin);
  made.name = coin + "-" + date_name(day);
  made.period = "month";
  made.expires_ms = end_ms(day);
  made.tick = number(coin == "BTC" ? "2.5" : "0.25");
  made.basis_ppm = basis_ppm;
  return made;
}

instrument linear_perpetual(const std::string& coin) {
  instrument made;
  made.name = coin + "_USDC-PERPETUAL";
  made.base = coin;
  made.quote = made.counter = made.settlement = "USDC";
  made.period = "perpetual";
  made.index = coin == "BTC" ? "btc_usdc" : "eth_usdc";
  made.expires_ms = perpetual_end_ms;
  made.tick = number(coin == "BTC" ? "0.5" : "0.1");
  made.contract = made.min_amount = made.amount_step = number(coin == "BTC" ? "0.0001" : "0.001");
  made.max_amount = whole(coin == "BTC" ? 500 : 10'000);
  made.taker_fee = number("0.0005");
  made.leverage = 50;
  return made;
}

instrument option(sys_days day, std::int64_t strike, bool call) {
  instrument made;
  made.name = "BTC-" + date_name(day) + "-" + std::to_string(strike) + (call ? "-C" : "-P");
  made.kind = instrument_kind::option;
  made.base = made.quote = made.settlement = "BTC";
  made.counter = "USD";
  made.period = "month";
  made.index = "btc_usd";
  made.expires_ms = end_ms(day);
  made.tick = number("0.0001");
  made.tick_steps = {{number("0.005"), number("0.0005")}};
  made.contract = whole(1);
  made.min_amount = made.amount_step = number("0.1");
  made.max_amount = whole(1'000);
  made.maker_fee = made.taker_fee = number("0.0003");
  made.strike = whole(strike);
  made.call = call;
  return made;
}

/// The dated future bought and the perpetual sold, at the difference of their prices.
instrument future_spread(const std::string& coin, sys_days day, std::int64_t basis_ppm) {
  auto made = dated_future(coin, day, basis_ppm);
  made.legs = {{coin + "-PERPETUAL", false}, {made.name, true}};
  made.name = coin + "-FS-" + date_name(day) + "_PERP";
  made.kind = instrument_kind::future_combo;
  made.style = pay_style::linear;
  made.tick = number("0.5");
  made.taker_fee = {};
  made.has_makers = false;
  return made;
}

instrument spot(const std::string& coin) {
  instrument made;
  made.name = coin + "_USDC";
  made.kind = instrument_kind::spot;
  made.style = pay_style::spot;
  made.base = coin;
  made.quote = made.counter = made.settlement = "USDC";
  made.index = coin == "BTC" ? "btc_usdc" : "eth_usdc";
  made.expires_ms = perpetual_end_ms;
  made.tick = number(coin == "BTC" ? "1" : "0.1");
  made.contract = made.min_amount = made.amount_step = number("0.0001");
  made.max_amount = whole(coin == "BTC" ? 500 : 10'000);
  return made;
}

instrument as_listed(instrument made, std::int64_t id, std::int64_t created_ms) {
  made.id = id;
  made.maintenance_rate = number("0.01");
  made.created_ms = created_ms;
  return made;
}

instrument daily_option(sys_days day, std::int64_t strike, bool call) {
  auto made = option(day, strike, call);
  made.period = "day";
  made.has_makers = false;
  made.is_replaced = true;
  return made;
}

/// A call and a put at each strike. Daily strikes lie between the round ones, so that no name is that of a monthly.
std::vector<instrument> with_chain(std::vector<instrument> all, base::moment start, const exchange_options& options) {
  const auto first_morning = floor<days>(start.wall - expiry_time) + days{1};
  for (std::size_t place = 0; place < options.chain_options; ++place) {
    const auto pair = static_cast<std::int64_t>(place / 2);
    const auto strike = 40'000 + 100 * pair;
    const bool call = place % 2 == 0;
    auto made = options.chain_days == 0
                    ? option(last_friday(start, far_ahead), strike, call)
                    : daily_option(first_morning + days{pair % options.chain_days}, strike + 50, call);
    made.has_makers = false;
    all.push_back(as_listed(std::move(made), first_id + std::ssize(all), base::to_unix_ms(start.wall - days{1})));
  }
  return all;
}

/// The same strike, `chain_days` later. Mornings that the clock has jumped over are left out.
instrument successor_of(const instrument& expired, std::int64_t now_ms, const exchange_options& options) {
  auto day = floor<days>(sys_time<milliseconds>{milliseconds{expired.expires_ms}});
  do
    day += days{options.chain_days};
  while (end_ms(day) <= now_ms);
  return as_listed(daily_option(day, expired.strike.whole_part(), expired.call),
                   expired.id + static_cast<std::int64_t>(options.chain_options), now_ms);
}

} // namespace

bool listed_under(const instrument& what, std::string_view currency) {
  return currency == "any" || what.settlement == currency ||
         (what.kind == instrument_kind::spot && what.base == currency);
}

std::vector<instrument> default_instruments(base::moment start, numeric btc_price) {
  const auto near = last_friday(start, days{7});
  const auto far = last_friday(start, far_ahead);
  std::vector<instrument> all{inverse_perpetual("BTC"),
                              inverse_perpetual("ETH"),
                              dated_future("BTC", near, 2'000),
                              dated_future("BTC", far, 8'000),
                              dated_future("ETH", near, 2'000),
                              linear_perpetual("BTC"),
                              linear_perpetual("ETH"),
                              spot("BTC"),
                              spot("ETH")};
  const auto centre = floor_to(btc_price, whole(1'000)).whole_part();
  for (const std::int64_t strike : {centre - 5'000, centre, centre + 5'000})
    if (strike > 0)
      for (const bool call : {true, false})
        all.push_back(option(near, strike, call));
  all.push_back(future_spread("BTC", near, 2'000));
  std::int64_t id = first_id;
  for (auto& each : all)
    each = as_listed(std::move(each), id++, base::to_unix_ms(start.wall - days{1}));
  return all;
}

venue_rules deribit_rules(base::moment start, const exchange_options& options) {
  const auto counted_from = [](std::uint64_t first) {
    return [first](const instrument& on, std::uint64_t count) {
      return (on.settlement == "BTC" ? "" : on.settlement + "-") + std::to_string(first + count);
    };
  };
  // As `ETH-SLIS-12`: what kind of waiting order it is can be read from its id.
  const auto trigger_id = [](const instrument& on, const order& waiting, std::uint64_t count) {
    const bool stop = is_stop_loss(waiting.type);
    const char watched = waiting.trigger == trigger_source::index_price  ? 'I'
                         : waiting.trigger == trigger_source::mark_price ? 'M'
                                                                         : 'T';
    const char direction = waiting.direction == side::buy ? 'B' : 'S';
    return on.settlement + (stop ? "-SL" : "-TP") + watched + direction + "-" + std::to_string(count);
  };
  return {.instruments = with_chain(default_instruments(start, options.btc_price), start, options),
          .ids = id_scope::currency,
          .order_id = counted_from(1'000'000),
          .trade_id = counted_from(200'000),
          .trigger_id = trigger_id,
          .successor = [options](const instrument& expired,
                                 std::int64_t now_ms) { return successor_of(expired, now_ms, options); },
          .delivers = true,
          .at_band = band_rule::rests};
}

} // namespace cafnode::sim

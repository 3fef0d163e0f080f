#include "actors/venues/rest/signature.hpp"
#include "chaos/plan/venues/common_draws.hpp"
#include "chaos/plan/venues/simulated_venue.hpp"

#include <fmt/format.h>

#include <array>
#include <cctype>

namespace cafnode::chaos {

namespace {

constexpr std::array okx_markets{
    simulated_market{
        .instrument = "BTC-USDT-SWAP", .hedge_instrument = "ETH-USDT-SWAP", .plan_units = 1'000, .units_per_coin = 100},
    simulated_market{.instrument = "BTC-USD-SWAP", .plan_units = 100},
    simulated_market{.instrument = "BTC-USD-301227", .plan_units = 100},
    simulated_market{.instrument = "BTC-USDT", .plan_units = 100'000, .units_per_coin = 1}};
constexpr std::array okx_kinds{conf::okx_market::swap, conf::okx_market::swap, conf::okx_market::futures,
                               conf::okx_market::spot};
constexpr std::array okx_codes{10459, 10458, 200001, 3}; // `instIdCode`
constexpr std::array<std::string_view, 1> okx_orders{R"("op":"order")"};

constexpr std::array okx_own_faults{drawn_kind{"exchange_announce_close", "ms", "3000"},
                                    drawn_kind{"exchange_announce_close", "ms", "60000"},
                                    drawn_kind{"exchange_fire_timers"}, drawn_kind{"exchange_fire_timers"}};
constexpr auto okx_faults = joined(common_faults, okx_own_faults);
constexpr auto okx_pool_faults = joined(common_pool_faults, okx_own_faults);

void configure_okx(const world_plan& world, conf::exchange_config& exchange) {
  exchange.okx.market = okx_kinds.at(world.market);
  if (exchange.okx.market == conf::okx_market::spot)
    exchange.okx.trade_mode = conf::okx_trade_mode::cash;
  exchange.cancel_on_disconnect = world.cancel_after.count() != 0;
  if (exchange.cancel_on_disconnect)
    exchange.cancel_after = world.cancel_after;
}

/// Nodes dial as if each had an address of its own, and the simulator sees one.
std::string okx_limits(const world_plan& world) {
  return fmt::format(R"({{"orders_per_instrument":{},"prevents_self_trades":{},"address_dials_max":{}}})",
                     2 * world.orders_per_second, world.self_trades == self_trade_rule::cancel_maker,
                     3 * world.nodes.size());
}

/// Whatever OKX's pages leave open is drawn.
void draw_okx(world_plan& world, std::size_t accounts, base::rng& chance) {
  world.market = chance.next() % okx_markets.size();
  world.query_lag = std::chrono::seconds{chance.chance(2, 3) ? 2 : 0};
  world.keeps_lag = chance.chance(2, 3);
  world.has_switch = chance.chance(2, 3);
  world.cancel_after = std::chrono::seconds{world.has_switch ? 10 : 0};
  settings_text settings{accounts};
  for (const auto* name :
       {"engine_checks_deadline", "crossing_post_only_goes_live", "cancel_follows_orders", "crossing_amend_cancels"})
    settings.set(name, chance.chance(1, 2));
  draw_delays(settings, chance);
  settings.set("repeat_percent", chance.chance(1, 2) ? 20 : 0);
  settings.set("page_rows_max", chance.chance(1, 3) ? 8 : 0);
  settings.set("timer_delay_ms", chance.chance(1, 2) ? chance.between(0, 2'000) : 0);
  settings.set("timer_cancel_every_ms", chance.chance(1, 2) ? 100 : 0);
  world.exchange_settings = settings.text();
}

std::string okx_login(std::string_view key, std::string_view secret, std::int64_t now_ms) {
  const auto seconds = now_ms / 1000;
  return fmt::format(R"({{"op":"login","args":[{{"apiKey":"{}","passphrase":"{}","timestamp":"{}","sign":"{}"}}]}})",
                     key, simulated_passphrase, seconds,
                     venues::rest::hmac_sha256_base64(base::secret{std::string{secret}},
                                                      fmt::format("{}GET/users/self/verify", seconds)));
}

std::string okx_request(const foreign_request& wanted) {
  constexpr std::array operations{"order", "amend-order", "cancel-order"};
  auto label = wanted.label;
  std::erase_if(label, [](unsigned char each) { return std::isalnum(each) == 0; });
  auto params = fmt::format(R"("instIdCode":{})", okx_codes.at(wanted.market));
  if (wanted.act == user_act::place)
    params += fmt::format(R"(,"tdMode":"{}","side":"{}","ordType":"limit","clOrdId":"{}","sz":"{}","px":"{}")",
                          okx_kinds.at(wanted.market) == conf::okx_market::spot ? "cash" : "cross",
                          wanted.buys ? "buy" : "sell", label, wanted.amount, wanted.price);
  else
    params += fmt::format(R"(,"ordId":"{}")", wanted.order_id);
  if (wanted.act == user_act::edit)
    params += fmt::format(R"(,"newSz":"{}","newPx":"{}")", wanted.amount, wanted.price);
  return fmt::format(R"({{"id":"1","op":"{}","args":[{{{}}}]}})", operations.at(static_cast<std::size_t>(wanted.act)),
                     params);
}

} // namespace

constinit const simulated_venue simulated_okx{
    .markets = okx_markets,
    .has_thin_books = true,
    .lowest_tier = 30,
    .address_load = 8,
    .configure = configure_okx,
    .limit_settings = okx_limits,
    .draw_settings = draw_okx,
    .faults = okx_faults,
    .pool_faults = okx_pool_faults,
    .late_execution = "exchange_hold_orders",
    .late_cancel = "exchange_late_cod",
    .login_text = R"("login")",
    .order_texts = okx_orders,
    .foreign = {"/ws/v5/private", okx_login, R"("event":"login")", okx_request, "/data/0/ordId", "127.0.0.2"},
    .timer_path = "/api/v5/trade/cancel-all-after",
    .announces_restarts = true,
};

} // namespace cafnode::chaos

#include "gateway/shadow/shadow_call.hpp"

#include <algorithm>
#include <array>

namespace cafnode::gateway {

// The reads that go to the exchange. No method that is not named here ever does.

namespace {

constexpr std::size_t passed_params_max = 2'048;

/// They are kept for a minute, and are large.
constexpr auto lasting_reads = std::to_array<std::string_view>(
    {"public/get_instruments", "public/get_currencies", "public/get_combos", "public/get_index_price_names"});

constexpr auto passed_reads = std::to_array<std::string_view>({"public/get_instrument",
                                                               "public/get_combo_details",
                                                               "public/get_combo_ids",
                                                               "public/get_contract_size",
                                                               "public/get_expirations",
                                                               "public/ticker",
                                                               "public/get_order_book",
                                                               "public/get_order_book_by_instrument_id",
                                                               "public/get_book_summary_by_currency",
                                                               "public/get_book_summary_by_instrument",
                                                               "public/get_index_price",
                                                               "public/get_supported_index_names",
                                                               "public/get_last_trades_by_currency",
                                                               "public/get_last_trades_by_currency_and_time",
                                                               "public/get_last_trades_by_instrument",
                                                               "public/get_last_trades_by_instrument_and_time",
                                                               "public/get_tradingview_chart_data",
                                                               "public/get_funding_chart_data",
                                                               "public/get_funding_rate_history",
                                                               "public/get_funding_rate_value",
                                                               "public/get_historical_volatility",
                                                               "public/get_volatility_index_data",
                                                               "public/get_mark_price_history",
                                                               "public/get_delivery_prices",
                                                               "public/get_last_settlements_by_currency",
                                                               "public/get_last_settlements_by_instrument",
                                                               "public/get_trade_volumes",
                                                               "public/get_announcements",
                                                               "public/status",
                                                               "private/get_account_summary",
                                                               "private/get_account_summaries",
                                                               "private/get_position",
                                                               "private/get_positions",
                                                               "private/get_margins",
                                                               "private/get_settlement_history_by_currency",
                                                               "private/get_settlement_history_by_instrument"});

bool is_lasting(std::string_view method) {
  return std::ranges::count(lasting_reads, method) != 0;
}

void pass_read(shadow_call& call) {
  if (call.in.take("subaccount_id") != nullptr)
    return call.fail(deribit_code::forbidden, "a key reads the account of its pool, and no other");
  auto passed = call.given;
  std::erase_if(passed.items, [](const json& each) { return each.name == "access_token"; });
  std::ranges::stable_sort(passed.items, {}, &json::name);
  exchange_read wanted{exchange_read::kind::any, std::string{call.method}, passed.written()};
  if (wanted.params.size() > passed_params_max)
    call.in.fail("params", "is too long for a read");
  if (call.is_faulty() || call.lacks_exchange())
    return;
  constexpr std::int64_t lasting_cost = 4;
  const bool lasts = is_lasting(call.method);
  const read_cache::question asked{
      {}, call.key ? call.key->name : "", std::chrono::seconds{lasts ? 60 : 0}, lasts ? lasting_cost : 1};
  const auto done = [respond = call.respond](const read_result& read) {
    read.reason == refusal_reason::none ? respond(read.result) : respond(base::failure{deribit_error(read)});
  };
  if (call.method.starts_with("public/"))
    call.context.market.read_public(call.exchange(), std::move(wanted), asked, done);
  else if (const auto pool = call.pool())
    call.context.market.read_private(*pool, std::move(wanted), asked, done);
}

} // namespace

const shadow_method* find_passed_read(std::string_view name) {
  static constexpr shadow_method lasting{{}, method_access::anybody, pass_read, 50};
  static constexpr shadow_method of_market{{}, method_access::anybody, pass_read};
  static constexpr shadow_method of_account{{}, method_access::key, pass_read};
  if (is_lasting(name))
    return &lasting;
  return std::ranges::count(passed_reads, name) == 0 ? nullptr : name.starts_with("public/") ? &of_market : &of_account;
}

} // namespace cafnode::gateway

#include "sim/dialects/deribit/faults.hpp"
#include "sim/dialects/deribit/instruments.hpp"
#include "sim/dialects/deribit/methods.hpp"

#include <fmt/chrono.h>

#include <algorithm>
#include <array>
#include <map>
#include <set>

namespace cafnode::sim {

namespace json = boost::json;

namespace {

std::int64_t ms_of(const request& asked) {
  return base::to_unix_ms(asked.now.wall);
}

json::object listed_object(trading_rooms& rooms, const listing& at) {
  auto shown = rooms.writer.instrument_object(at.what);
  if (at.is_delivered) {
    shown["is_active"] = false;
    shown["state"] = "delivered";
  }
  return shown;
}

rpc_answer get_instruments(trading_rooms& rooms, request& asked) {
  const auto currency = currency_of(asked.in, "any");
  const auto kind = kind_of(asked.in);
  const bool expired = asked.in.flag("expired", false);
  if (asked.in.failed())
    return failed(asked.in.why());
  json::array all;
  for (const auto& each : rooms.floor.all())
    if (expired == each->is_delivered && listed_under(each->what, currency) &&
        (kind == "any" || kind == name_of(each->what.kind)))
      all.push_back(listed_object(rooms, *each));
  return answered(std::move(all));
}

rpc_answer get_instrument(trading_rooms& rooms, request& asked) {
  const auto* at = instrument_of(rooms, asked.in);
  return at == nullptr ? failed(asked.in.why()) : answered(listed_object(rooms, *at));
}

rpc_answer get_contract_size(trading_rooms& rooms, request& asked) {
  const auto* at = instrument_of(rooms, asked.in);
  return at == nullptr ? failed(asked.in.why())
                       : answered(json::object{{"contract_size", rooms.writer.number(at->what.contract)}});
}

json::object currency_object(trading_rooms& rooms, const std::string& name) {
  const bool coin = name == "BTC" || name == "ETH";
  const auto* long_name = name == "BTC"    ? "Bitcoin"
                          : name == "ETH"  ? "Ethereum"
                          : name == "USDC" ? "USD Coin"
                                           : "Tether USD";
  return {{"currency", name},
          {"currency_long", long_name},
          {"coin_type", name == "BTC" ? "BITCOIN" : "ETHER"},
          {"decimals", coin ? 8 : 6},
          {"fee_precision", coin ? 8 : 6},
          {"min_confirmations", 1},
          {"min_withdrawal_fee", rooms.writer.number(numeric::scaled(1, 4))},
          {"withdrawal_fee", rooms.writer.number(numeric::scaled(1, 4))},
          {"withdrawal_priorities", json::array{}},
          {"network_currency", name == "BTC" ? "BTC" : "ETH"},
          {"network_fee", rooms.writer.number(numeric::scaled(1, 4))},
          {"in_cross_collateral_pool", false}};
}

rpc_answer get_currencies(trading_rooms& rooms, request&) {
  json::array all;
  for (const auto& name : currencies())
    all.push_back(currency_object(rooms, name));
  return answered(std::move(all));
}

rpc_answer ticker(trading_rooms& rooms, request& asked) {
  const auto* at = instrument_of(rooms, asked.in);
  return at == nullptr ? failed(asked.in.why()) : answered(rooms.writer.ticker_object(*at, ms_of(asked)));
}

rpc_answer get_order_book(trading_rooms& rooms, request& asked) {
  constexpr std::array<std::int64_t, 8> depths{1, 5, 10, 20, 50, 100, 1'000, 10'000};
  const auto depth = asked.in.whole("depth", 5, 1, 10'000);
  if (std::find(depths.begin(), depths.end(), depth) == depths.end())
    asked.in.refuse("depth", "invalid value");
  const auto* at = instrument_of(rooms, asked.in);
  if (asked.in.failed())
    return failed(asked.in.why());
  return answered(rooms.writer.book_object(*at, ms_of(asked), static_cast<std::size_t>(depth)));
}

rpc_answer get_summary_by_instrument(trading_rooms& rooms, request& asked) {
  const auto* at = instrument_of(rooms, asked.in);
  return at == nullptr ? failed(asked.in.why()) : answered(json::array{rooms.writer.summary_object(*at, ms_of(asked))});
}

rpc_answer get_summary_by_currency(trading_rooms& rooms, request& asked) {
  const auto currency = currency_of(asked.in, "");
  const auto kind = kind_of(asked.in);
  if (asked.in.failed())
    return failed(asked.in.why());
  json::array all;
  for (const auto& each : rooms.floor.all())
    if (!each->is_delivered && listed_under(each->what, currency) &&
        (kind == "any" || kind == name_of(each->what.kind)))
      all.push_back(rooms.writer.summary_object(*each, ms_of(asked)));
  return answered(std::move(all));
}

rpc_answer get_index_price(trading_rooms& rooms, request& asked) {
  const auto name = asked.in.text("index_name");
  if (asked.in.failed())
    return failed(asked.in.why());
  for (const auto& each : rooms.floor.all())
    if (each->what.index == name)
      return answered(json::object{{"index_price", rooms.writer.number(each->index)},
                                   {"estimated_delivery_price", rooms.writer.number(each->index)}});
  return failed(bad_parameter("index_name", "invalid value"));
}

/// The index on each day on which a known instrument was delivered, newest first.
rpc_answer get_delivery_prices(trading_rooms& rooms, request& asked) {
  const auto name = asked.in.text("index_name");
  const auto offset = asked.in.whole("offset", 0, 0, 1'000'000);
  const auto count = asked.in.whole("count", 10, 1, 1'000);
  if (asked.in.failed())
    return failed(asked.in.why());
  if (std::ranges::count(rooms.floor.instruments(), name, &instrument::index) == 0)
    return failed(bad_parameter("index_name", "invalid value"));
  std::map<std::string, numeric, std::greater<>> prices;
  for (const auto& each : rooms.floor.all())
    if (each->is_delivered && each->what.index == name)
      prices.emplace(fmt::format("{:%Y-%m-%d}", fmt::gmtime(std::time_t{each->what.expires_ms / 1'000})), each->index);
  json::array rows;
  std::int64_t place = 0;
  for (const auto& [date, price] : prices)
    if (place++ >= offset && std::ssize(rows) < count)
      rows.push_back(json::object{{"date", date}, {"delivery_price", rooms.writer.number(price)}});
  return answered(json::object{{"data", std::move(rows)}, {"records_total", prices.size()}});
}

rpc_answer get_index_price_names(trading_rooms& rooms, request&) {
  std::set<std::string> names;
  for (const auto& each : rooms.floor.all())
    names.insert(each->what.index);
  json::array all;
  for (const auto& name : names)
    all.push_back(json::value(name));
  return answered(std::move(all));
}

rpc_answer status(trading_rooms&, request&) {
  return answered(json::object{{"locked", "false"}, {"locked_indices", json::array{}}});
}

constexpr method_entry entries[] = {
    {"public/get_instruments", get_instruments},
    {"public/get_instrument", get_instrument},
    {"public/get_contract_size", get_contract_size},
    {"public/get_currencies", get_currencies},
    {"public/ticker", ticker},
    {"public/get_order_book", get_order_book},
    {"public/get_book_summary_by_instrument", get_summary_by_instrument},
    {"public/get_book_summary_by_currency", get_summary_by_currency},
    {"public/get_index_price", get_index_price},
    {"public/get_delivery_prices", get_delivery_prices},
    {"public/get_index_price_names", get_index_price_names},
    {"public/get_supported_index_names", get_index_price_names},
    {"public/status", status},
};

} // namespace

std::span<const method_entry> instrument_methods() {
  return entries;
}

} // namespace cafnode::sim

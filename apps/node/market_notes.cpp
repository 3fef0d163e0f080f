#include "apps/node/market_notes.hpp"

#include "actors/orders/order_records.hpp"
#include "actors/orders/trading_thread.hpp"
#include "conf/venue_profile.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::node {

namespace {

struct noted_market {
  std::string exchange; // the name of its entry
  std::string market;   // empty: nothing is noted
};

std::string connection_note(std::string_view name) {
  return fmt::format("market of connection {}", name);
}

std::string pools_note(std::string_view exchange) {
  return fmt::format("market of the pools of {}", exchange);
}

/// Another margin mode mixes no names, and shows as a position that differs. So a mere doubt bars no start for it.
std::string without_margin_mode(const std::string& market) {
  return market.substr(0, market.find(','));
}

noted_market read_note(const orders::order_records& records, const std::string& name) {
  const auto text = records.note(name);
  const auto end = text.find('\n');
  return end == std::string::npos ? noted_market{} : noted_market{text.substr(0, end), text.substr(end + 1)};
}

void write_note(orders::order_records& records, const std::string& name, const conf::exchange_config& exchange) {
  const auto text = exchange.name + "\n" + conf::market_text(exchange);
  if (text != records.note(name))
    records.write_note(name, text);
}

bool has_connection(const conf::exchange_config& exchange, std::string_view name) {
  return std::ranges::any_of(exchange.connections, [name](const conf::connection_config& entry) {
    return entry.name == (entry.count > 1 ? orders::pool_of_connection(name) : name);
  });
}

} // namespace

void note_markets(orders::order_records& records, const conf::node_config& config) {
  orders::on_trading_thread([&] {
    for (const auto& exchange : config.exchanges)
      for (const auto& entry : exchange.connections) {
        if (entry.auth.method != conf::auth_method::none)
          write_note(records, connection_note(entry.name), exchange);
        if (entry.is_pool)
          write_note(records, pools_note(exchange.name), exchange);
      }
  });
}

std::string noted_market_of(const orders::order_records& records, const std::string& connection) {
  return orders::on_trading_thread([&] { return read_note(records, connection_note(connection)).market; });
}

std::optional<std::string> why_positions_would_mix(const orders::order_records& records,
                                                   const conf::node_config& wanted) {
  return orders::on_trading_thread([&]() -> std::optional<std::string> {
    for (const auto& [name, instruments] : records.positions().by_pool()) {
      auto noted = read_note(records, connection_note(name));
      if (noted.market.empty()) // it may be one of an entry's `count`
        noted = read_note(records, connection_note(orders::pool_of_connection(name)));
      if (noted.market.empty() || !records.positions().has_position(name))
        continue;
      // A connection of another name takes over the positions of its entry's account.
      for (const auto& exchange : wanted.exchanges)
        if (conf::market_text(exchange) != noted.market &&
            (exchange.name == noted.exchange || has_connection(exchange, name)))
          return fmt::format("the connection {} has a position in {}, which would be taken for one in {}: close it "
                             "first, or give the exchange entry {} and its connections new names",
                             name, noted.market, conf::market_text(exchange), exchange.name);
    }
    return std::nullopt;
  });
}

std::optional<std::string> why_pools_could_mix(const orders::order_records& records, const conf::node_config& wanted) {
  for (const auto& exchange : wanted.exchanges)
    for (const auto& entry : exchange.connections)
      for (const auto& note : {connection_note(entry.name), pools_note(exchange.name)})
        if (const auto noted = entry.is_pool ? read_note(records, note) : noted_market{};
            !noted.market.empty() &&
            without_margin_mode(noted.market) != without_margin_mode(conf::market_text(exchange)))
          return fmt::format("the pool {} may have a position in {}, which would be taken for one in {}: start with "
                             "the old file and push the change, or give the exchange entry {} and its pools new names",
                             entry.name, noted.market, conf::market_text(exchange), exchange.name);
  return std::nullopt;
}

} // namespace cafnode::node

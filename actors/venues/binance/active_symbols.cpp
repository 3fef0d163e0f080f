#include "actors/venues/binance/active_symbols.hpp"

#include <algorithm>

namespace cafnode::binance {

active_symbols::active_symbols(bool keeps_orders, const venues::machine_config& config)
    : keeps_orders_{keeps_orders},
      listing_{config.listing ? config.listing : std::make_shared<venues::listing_state>()} {
  listing_->begin(config.client_id);
}

active_symbols::symbol_state* active_symbols::touch(std::string_view symbol, base::time_point now) {
  listing_->use(symbol);
  auto found = symbols_.find(symbol);
  if (found == symbols_.end()) {
    if (symbol.empty() || (symbols_.size() >= symbols_max && names(now).size() >= symbols_max))
      return nullptr;
    found = symbols_.emplace(symbol, symbol_state{}).first;
    has_news_ = true;
  }
  found->second.doubted = now;
  return &found->second;
}

void active_symbols::placing(std::string_view symbol, base::time_point now) {
  touch(symbol, now);
}

void active_symbols::heard(const venues::order_report& order, base::time_point now) {
  using enum venues::order_state;
  const bool is_over = order.state == filled || order.state == cancelled || order.state == rejected;
  if (is_over && (!keeps_orders_ || !symbols_.contains(order.instrument)))
    return;
  auto* symbol = is_over ? &symbols_.find(order.instrument)->second : touch(order.instrument, now);
  if (symbol == nullptr || !keeps_orders_ ||
      (symbol->orders.size() >= orders_max && !symbol->orders.contains(order.order_id)))
    return;
  auto& mark = symbol->orders[order.order_id];
  mark = {now, is_over || mark.is_over}; // an answer may come after the news of the end
}

void active_symbols::listed(base::time_point asked) {
  for (auto& [name, symbol] : symbols_)
    std::erase_if(symbol.orders, [asked](const auto& one) { return asked - one.second.heard > doubt_lasts; });
}

std::set<std::string> active_symbols::names(base::time_point now) {
  std::set<std::string> all;
  for (auto& [name, symbol] : symbols_) {
    std::erase_if(symbol.orders,
                  [now](const auto& one) { return one.second.is_over && now - one.second.heard > doubt_lasts; });
    const auto lives = [](const auto& one) { return !one.second.is_over; };
    if (now - symbol.doubted <= doubt_lasts || std::any_of(symbol.orders.begin(), symbol.orders.end(), lives))
      all.insert(name);
  }
  std::erase_if(symbols_, [&all](const auto& one) { return !all.contains(one.first); });
  return all;
}

} // namespace cafnode::binance

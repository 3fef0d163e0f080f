#include "sim/dialects/okx/private_streams.hpp"

#include "sim/dialects/okx/encode_account.hpp"

#include <fmt/format.h>

namespace cafnode::sim::okx {

namespace {

/// One subscription of one socket.
struct listener {
  host_services& host;
  backend& exchange;
  client& to;
  const subscription& wanted;

  [[nodiscard]] frame_text frame(std::string_view more, std::string_view rows) const {
    return make_frame(fmt::format(R"({{"arg":{{{},"uid":"{}"}},{}"data":[{}]}})", wanted.members(),
                                  exchange.uid_of(to.ws->account), more, rows));
  }

  void push(std::string_view more, std::string_view rows) const {
    deliver_event(host, to, to.account(), frame(more, rows));
  }

  [[nodiscard]] std::string rows_of(const std::vector<position_row>& positions) const {
    std::string rows;
    for (const position_row& each : positions)
      if (wanted.filter.takes(*each.on))
        add_row(rows, encode_position(each, exchange.listing_of(*each.on), now_ms(host)));
    return rows;
  }

  [[nodiscard]] std::string balance() const {
    return encode_balance(balances_of(exchange.core(), to.ws->account), now_ms(host), settings_of(host).account_level);
  }

  void push_orders(const std::vector<order_update>& updates) const {
    for (const order_update& each : updates)
      if (wanted.filter.takes(*each.order.on))
        push("", encode_update(each, exchange.listing_of(*each.order.on)));
  }

  void push_algos(const std::vector<algo_row>& rows) const {
    for (const algo_row& each : rows)
      if (wanted.filter.takes(*each.on))
        push("", encode_algo(each));
  }

  void push_all(const account_events& events) const {
    if (wanted.channel == "orders-algo")
      return push_algos(events.algos);
    if (wanted.channel == "orders")
      return push_orders(events.orders);
    if (const std::string rows = wanted.channel == "account" ? balance() : rows_of(events.positions); !rows.empty())
      push(R"("eventType":"event_update",)", rows);
  }
};

/// A repeat comes behind all that happened in the same step, so it may show a state that is over.
void add_repeats(host_services& host, std::vector<order_update>& updates) {
  const std::int64_t percent = settings_of(host).repeat_percent;
  for (std::size_t at = 0, count = updates.size(); at < count && percent > 0; ++at) {
    if (!host.chance.chance(percent, 100))
      continue;
    order_update again = updates[at];
    ++again.order.updated_ms;
    updates.push_back(std::move(again));
  }
}

} // namespace

void send_snapshot(host_services& host, backend& exchange, client& to, const subscription& wanted) {
  if (wanted.channel.starts_with("orders"))
    return;
  const listener one{host, exchange, to, wanted};
  auto positions = exchange.positions_of(to.ws->account, base::time_point::max());
  std::erase_if(positions, [](const position_row& each) { return each.size.is_zero(); });
  deliver(host, to,
          one.frame(R"("eventType":"snapshot","curPage":1,"lastPage":true,)",
                    wanted.channel == "account" ? one.balance() : one.rows_of(positions)));
}

void publish_private(host_services& host, backend& exchange) {
  for (auto& [account, events] : exchange.take_events()) {
    add_repeats(host, events.orders);
    const bool orders_first = host.chance.chance(1, 2); // OKX promises no order between channels
    for (auto& [id, each] : host.clients) {
      if (each.account() != account)
        continue;
      for (const bool is_orders : {orders_first, !orders_first})
        for (const auto& [name, wanted] : session_of(each).subscriptions)
          if (is_private_channel(wanted.channel) && (wanted.channel == "orders") == is_orders)
            listener{host, exchange, each, wanted}.push_all(events);
    }
  }
}

} // namespace cafnode::sim::okx

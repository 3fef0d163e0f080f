#include "bench/order_round.hpp"

#include "bench/contest.hpp"
#include "bench/order_exchange.hpp"

#include <fmt/format.h>

namespace cafnode::bench {

std::string order_params(std::int64_t price) {
  return fmt::format(R"({{"instrument":"BTC-PERPETUAL","side":"buy","amount":10,"price":{},"tif":"ioc"}})", price);
}

order_round::order_round(gateway_fixture& fixture, passer at, strategy_wire& strategy, std::uint64_t number)
    : at_{at},
      strategy_{strategy},
      exchange_{fixture.exchange(at, "orders")},
      number_{number},
      price_{gateway_fixture::mark_price - static_cast<std::int64_t>(number % 1'000)},
      request_{fmt::format(R"({{"jsonrpc":"2.0","id":{},"method":"order.place","params":{}}})", number,
                           order_params(price_))} {}

void order_round::send() {
  strategy_.write(request_);
  for (arrived_ = exchange_.read(); !asks_for("\"price\":", arrived_); arrived_ = exchange_.read())
    exchange_.write(reply_to(arrived_));
}

void order_round::answer() {
  require(value_of("\"price\":", arrived_) == std::to_string(price_),
          "another order arrived than the one that was placed");
  exchange_.write(ended_order(arrived_, number_));
  // The node also tells the strategy's stream that the order has begun and ended, before or after its response.
  for (bool is_answered = false, has_ended = at_ != passer::ours; !is_answered || !has_ended;) {
    const auto message = strategy_.read();
    const bool is_event = asks_for(R"("method":"order")", message);
    require(is_event || asks_for(fmt::format(R"("id":{},"result":)", number_), message),
            fmt::format("an order got {}", message));
    is_answered = is_answered || !is_event;
    has_ended = has_ended || (is_event && asks_for(R"("status":"cancelled")", message));
  }
}

} // namespace cafnode::bench

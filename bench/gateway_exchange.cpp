#include "bench/gateway_exchange.hpp"

#include "bench/contest.hpp"

#include <fmt/format.h>

#include <array>
#include <span>
#include <sys/epoll.h>

namespace cafnode::bench {

namespace {

constexpr std::uint64_t first_change = 204'000'000'000;
constexpr std::int64_t book_depth = 200;

constexpr std::string_view perpetual =
    R"({"instrument_name":"BTC-PERPETUAL","kind":"future","instrument_type":"reversed","is_active":true,)"
    R"("settlement_period":"perpetual","tick_size":0.5,"tick_size_steps":[],"contract_size":10.0,)"
    R"("min_trade_amount":10.0,"base_currency":"BTC","quote_currency":"USD","settlement_currency":"BTC",)"
    R"("expiration_timestamp":32503708800000})";

std::string book_frame(std::string_view type, std::uint64_t id, std::string_view bids, std::string_view asks) {
  return fmt::format(R"({{"jsonrpc":"2.0","method":"subscription","params":{{"channel":"book.BTC-PERPETUAL.100ms",)"
                     R"("data":{{"timestamp":{},"type":"{}","change_id":{},)"
                     R"("instrument_name":"BTC-PERPETUAL","bids":[{}],"asks":[{}]{}}}}}}})",
                     gateway_exchange::now_ms(), type, id, bids, asks,
                     type == "change" ? fmt::format(R"(,"prev_change_id":{})", id - 1) : "");
}

std::string book_side(std::int64_t step) {
  std::vector<std::string> levels;
  for (std::int64_t level = 1; level <= book_depth; ++level)
    levels.push_back(fmt::format(R"(["new",{}.0,46110.0])", gateway_exchange::mark_price + level * step));
  return fmt::to_string(fmt::join(levels, ","));
}

std::string account_news(std::string_view kind, std::string_view data) {
  return fmt::format(
      R"({{"jsonrpc":"2.0","method":"subscription","params":{{"channel":"user.{}.any.any.raw","data":{}}}}})", kind,
      data);
}

/// The least that the C++ client takes from a gateway.
std::string gateway_result(std::string_view method, std::string_view request) {
  if (method == "login")
    return R"({"node":"relay","may_trade":true,"ready":true,"lease_ms":600000,"early":true,"pools":[]})";
  if (method == "orders.subscribe")
    return R"({"stream":"relay","seq":0,"resumed":true})";
  if (method != "order.place")
    return "{}";
  return fmt::format(R"({{"epoch":1,"record":1,"order":{{"id":"{0}","order_id":"{0}","side":"buy","amount":"10",)"
                     R"("filled":"0","status":"cancelled","post_only":false,"reduce_only":false,"in_doubt":false,)"
                     R"("cancelling":false,"created_ms":{1},"updated_ms":{1}}}}})",
                     value_of(R"("id":")", request), gateway_exchange::now_ms());
}

void watch_for_input(int events, int socket) {
  epoll_event wanted{EPOLLIN, {.fd = socket}};
  require(::epoll_ctl(events, EPOLL_CTL_ADD, socket, &wanted) == 0, "the exchange cannot watch a socket");
}

} // namespace

gateway_exchange::gateway_exchange(ssl_ctx_st* tls)
    : tls_{tls}, listener_{listen_on_loopback(port_)}, events_{::epoll_create1(EPOLL_CLOEXEC)} {
  watch_for_input(descriptor(), listener_.get());
}

order_wire& gateway_exchange::accept() {
  auto newcomer = std::make_unique<order_wire>(listener_.get(), tls_);
  const int socket = newcomer->descriptor();
  watch_for_input(descriptor(), socket);
  return *(wires_[socket] = std::move(newcomer));
}

void gateway_exchange::welcome_relay(const std::string& channel) {
  auto& newcomer = accept();
  channels_[{newcomer.path(), channel}] = &newcomer;
}

void gateway_exchange::serve() {
  constexpr int ready_max = 64;
  std::array<epoll_event, ready_max> ready; // not set to zeros each time
  const int count = std::max(0, ::epoll_wait(descriptor(), ready.data(), ready_max, 0));
  for (const auto& event : std::span{ready}.first(static_cast<std::size_t>(count))) {
    const int socket = event.data.fd;
    try {
      if (socket == listener_.get()) {
        accept();
        continue;
      }
      auto& from = *wires_.at(socket);
      while (const auto request = from.try_read())
        answer(from, *request);
      from.flush();
    } catch (const std::runtime_error&) { // the connection that read the instruments ends; `wire` misses any other
      std::erase_if(channels_, [socket](const auto& each) { return each.second->descriptor() == socket; });
      wires_.erase(socket);
    }
  }
}

bool gateway_exchange::has_wire(const std::string& path, const std::string& channel) const {
  return channels_.contains({path, channel});
}

order_wire& gateway_exchange::wire(const std::string& path, const std::string& channel) {
  require(has_wire(path, channel), "the exchange has lost the connection for " + channel);
  return *channels_.at({path, channel});
}

void gateway_exchange::answer(order_wire& from, std::string_view request) {
  const auto read_at = base::clock::now();
  const auto method = value_of(R"("method":")", request);
  const bool is_new_order = method == "private/buy" || method == "private/sell";
  if (is_new_order || method == "order.place")
    arrivals_.push_back(
        {read_at, from.path(), std::string{value_of(is_new_order ? R"("price":)" : R"("price":")", request)}});
  if (is_new_order || method == "private/edit" || method == "private/cancel")
    return answer_order(from, method, request);
  const auto result = asks_for("/", method) ? account_result(from, method) : gateway_result(method, request);
  from.queue(result.empty() ? reply_to(request) : reply_with(result, request));
  if (method == "private/get_open_orders")
    channels_[{from.path(), "orders"}] = &from;
  if (method.ends_with("/subscribe"))
    begin_channels(from, request);
}

/// Empty: `reply_to` knows the result.
std::string gateway_exchange::account_result(const order_wire& from, std::string_view method) const {
  const bool is_other = from.path().ends_with(other_account);
  if (method == "public/get_instruments")
    return fmt::format("[{}]", perpetual);
  if (method == "private/get_account_summaries")
    return fmt::format(R"({{"id":{},"summaries":[]}})", is_other ? 2 : 1);
  if (method.starts_with("private/get_user_trades") && method.ends_with("_and_time"))
    return R"({"trades":[],"has_more":false})";
  if (method == "private/get_positions" && !is_other && position_ != 0)
    return fmt::format(R"([{{"instrument_name":"BTC-PERPETUAL","kind":"future","size":{},"average_price":{}}}])",
                       position_, mark_price);
  if (method != "private/get_open_orders" || is_other)
    return {};
  std::vector<std::string> listed;
  for (const auto& [id, order] : resting_)
    listed.push_back(order.text());
  return fmt::format("[{}]", fmt::join(listed, ","));
}

void gateway_exchange::begin_channels(order_wire& from, std::string_view request) {
  if (asks_for("\"ticker.", request)) {
    channels_[{from.path(), "ticker"}] = &from;
    from.queue(ticker(now_ms()));
  }
  if (asks_for("\"book.", request)) {
    channels_[{from.path(), "book"}] = &from;
    from.queue(book_frame("snapshot", first_change + ++changes_[from.path()], book_side(-1), book_side(1)));
  }
}

void gateway_exchange::answer_order(order_wire& from, std::string_view method, std::string_view request) {
  auto found = resting_.find(value_of(R"("order_id":")", request));
  if (method == "private/buy" || method == "private/sell") {
    const stub_order placed{request, ++orders_};
    found = resting_.emplace(placed.id, placed).first;
  } else if (found == resting_.end()) {
    return from.queue(fmt::format(R"({{"jsonrpc":"2.0","id":{},"error":{{"code":11044,"message":"not_open_order"}}}})",
                                  value_of(R"("id":)", request)));
  } else if (method == "private/edit") {
    ++edits_;
    found->second.price = value_of(R"("price":)", request);
    found->second.change_to("open");
  } else {
    found->second.change_to("cancelled");
  }
  from.queue(found->second.reply(request));
  from.queue(account_news("orders", found->second.text()));
  if (found->second.state != "open")
    resting_.erase(found);
}

std::string gateway_exchange::fill_order(order_wire& owner) {
  require(resting_.size() == 1, "not just one order rests at the exchange");
  auto order = resting_.begin()->second;
  resting_.clear();
  order.change_to("filled");
  position_ += order.direction == "buy" ? 10 : -10;
  owner.queue(account_news(
      "trades", fmt::format(R"([{{"trade_id":"{0}","trade_seq":{0},"order_id":"{1}","label":"{2}","direction":"{3}",)"
                            R"("instrument_name":"BTC-PERPETUAL","amount":10.0,"price":{4},"timestamp":{5},)"
                            R"("state":"filled","liquidity":"M","fee":0.0,"fee_currency":"BTC"}}])",
                            ++trades_, order.id, order.label, order.direction, order.price, order.updated_ms)));
  owner.queue(account_news("orders", order.text()));
  return std::to_string(trades_);
}

void gateway_exchange::keep_marks_fresh() {
  if (base::clock::now() - marked_ < std::chrono::milliseconds{500})
    return;
  marked_ = base::clock::now();
  for (const auto& [which, subscriber] : channels_)
    if (which.second == "ticker")
      subscriber->write(ticker(now_ms()));
}

std::string gateway_exchange::gateway_ticker(std::uint64_t at_ms, std::int64_t bid_amount) {
  return fmt::format(R"({{"jsonrpc":"2.0","method":"ticker","params":{{"exchange":"deribit",)"
                     R"("instrument":"BTC-PERPETUAL","at_ms":{0},"bid":"59999","bid_amount":"{1}","ask":"60001",)"
                     R"("ask_amount":"18760","last":"60001","mark":"{2}.61","index":"60004.3",)"
                     R"("quote_at_ms":{0},"mark_at_ms":{0},"received_ms":{0}}}}})",
                     at_ms, bid_amount, mark_price);
}

std::uint64_t gateway_exchange::now_ms() {
  return static_cast<std::uint64_t>(std::chrono::system_clock::now().time_since_epoch() / std::chrono::milliseconds{1});
}

std::string gateway_exchange::ticker(std::uint64_t at_ms, std::int64_t bid_amount) {
  // As recorded, with the length of a real one.
  return fmt::format(
      R"({{"jsonrpc":"2.0","method":"subscription","params":{{"channel":"ticker.BTC-PERPETUAL.100ms","data":{{)"
      R"("timestamp":{},"stats":{{"volume_usd":96383940.0,"volume":1423.5,"price_change":-0.4213,)"
      R"("low":59010.5,"high":60420.0}},"state":"open","settlement_price":59810.22,"open_interest":1002034570,)"
      R"("min_price":58402.5,"max_price":61425.0,"mark_price":{}.61,"last_price":60001.0,)"
      R"("instrument_name":"BTC-PERPETUAL","index_price":60004.3,"funding_8h":1.423e-5,)"
      R"("estimated_delivery_price":60004.3,"current_funding":0.0,"best_bid_price":59999.0,)"
      R"("best_bid_amount":{}.0,"best_ask_price":60001.0,"best_ask_amount":18760.0}}}}}})",
      at_ms, mark_price, bid_amount);
}

std::string gateway_exchange::next_change(const std::string& path) {
  const auto id = first_change + ++changes_[path];
  const auto amount = 10 * (id % 1'000 + 1);
  const auto between = [](std::uint64_t turn) { return mark_price - 2 - static_cast<std::int64_t>(turn % 50); };
  return book_frame("change", id,
                    fmt::format(R"(["change",{}.0,{}.0],["new",{}.5,50.0],["delete",{}.5,0.0])", mark_price - 1, amount,
                                between(id), between(id - 1)),
                    fmt::format(R"(["change",{}.0,{}.0])", mark_price + 1, amount));
}

std::uint64_t gateway_exchange::last_change(const std::string& path) {
  return first_change + changes_[path];
}

} // namespace cafnode::bench

#include "bench/market_maker.hpp"

#include "bench/contest.hpp"
#include "chaos/stage/json_caller.hpp"
#include "runtime/net/signing.hpp"

#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>
#include <fmt/format.h>

#include <poll.h>

namespace cafnode::bench {

namespace {

using namespace std::chrono_literals;

constexpr auto maker_patience = 40s;
constexpr auto maker_renewal_period = 5s; // of each key's lease of 30 s
constexpr auto maker_retry_pause = 100ms;

/// A fifth away from the mark: within the collar, and too far to be reached by the market during a run.
maker_quote quote_around(const quoted_option& option, std::size_t key, bool buys) {
  const auto wanted = option.mark * (buys ? 4 : 6) / 5;
  const std::int64_t tick = wanted < 45 ? 1 : 5; // Deribit's tick grows at 0.005
  const auto price = wanted / tick * tick;
  return {key, option.name, buys, base::numeric::scaled(price, 4), base::numeric::scaled(price + tick, 4)};
}

std::int64_t amount_of(const maker_quote& quote) {
  return quote.buys ? market_maker::bid_amount : market_maker::ask_amount;
}

} // namespace

market_maker::market_maker(std::vector<maker_key> keys, const std::vector<quoted_option>& chain)
    : keys_{std::move(keys)} {
  for (std::size_t index = 0; index < chain.size(); ++index) {
    const auto key = index % 2 == 0 || keys_.size() == 1 ? 0 : 1 + index / 2 % (keys_.size() - 1);
    for (const bool buys : {true, false})
      quotes_.push_back(quote_around(chain[index], key, buys));
  }
}

void market_maker::log_in(std::uint16_t port) {
  sockets_.clear();
  for (const auto& key : keys_) {
    const auto at_ms = std::chrono::system_clock::now().time_since_epoch() / 1ms;
    unsent_.push_back({sockets_.size(), "login",
                       fmt::format(R"({{"key":"{}","session":"main","lease_ms":30000,"early":true,"api_version":2,)"
                                   R"("timestamp_ms":{},"signature":"{}"}})",
                                   key.name, at_ms, net::hmac_hex(key.secret, fmt::format("{}\n\n", at_ms)))});
    sockets_.emplace_back(port, "/v1");
    send_all();
  }
  for (const std::string_view method : {"lease.renew", "orders.subscribe"}) {
    for (std::size_t key = 0; key < keys_.size(); ++key)
      unsent_.push_back({key, method, "{}"});
    send_all(keys_.size());
  }
}

void market_maker::log_in_bots(std::uint16_t port) {
  for (const auto& key : keys_) {
    unsent_.push_back({sockets_.size(), "public/auth",
                       fmt::format(R"({{"grant_type":"client_credentials","client_id":"{}","client_secret":"{}"}})",
                                   key.name, key.secret)});
    sockets_.emplace_back(port, "/ws/api/v2");
    send_all();
  }
}

std::string market_maker::id_of(std::size_t quote) const {
  return fmt::format("{:07}-{:08}", placements_, quote); // as long as the clients' own IDs
}

void market_maker::place() {
  ++placements_;
  for (std::size_t index = 0; index < quotes_.size(); ++index) {
    const auto& quote = quotes_[index];
    unlogged_[id_of(index)] = quote.price;
    unsent_.push_back({quote.key, "order.place",
                       fmt::format(R"({{"first":true,"id":"{0}","label":"{0}","instrument":"{1}","side":"{2}",)"
                                   R"("amount":{3},"price":"{4}"}})",
                                   id_of(index), quote.instrument, quote.buys ? "buy" : "sell", amount_of(quote),
                                   quote.price.to_string())});
  }
  send_all();
}

void market_maker::edit() {
  for (std::size_t index = 0; index < quotes_.size(); ++index) {
    auto& quote = quotes_[index];
    std::swap(quote.price, quote.next_price);
    unlogged_[id_of(index)] = quote.price;
    unsent_.push_back(
        {quote.key, "order.edit", fmt::format(R"({{"id":"{}","price":"{}"}})", id_of(index), quote.price.to_string())});
  }
  send_all();
}

void market_maker::edit_by_label() {
  for (std::size_t index = 0; index < quotes_.size(); ++index) {
    auto& quote = quotes_[index];
    std::swap(quote.price, quote.next_price);
    unlogged_[id_of(index)] = quote.price;
    unsent_.push_back({keys_.size() + quote.key, "private/edit_by_label",
                       fmt::format(R"({{"label":"{}","instrument_name":"{}","amount":{},"price":{}}})", id_of(index),
                                   quote.instrument, amount_of(quote), quote.price.to_string())});
  }
  send_all();
}

void market_maker::cancel_all() {
  for (std::size_t key = 0; key < keys_.size(); ++key)
    unsent_.push_back({key, "order.cancel_all", R"({"timeout_ms":30000})"});
  send_all(keys_.size());
}

void market_maker::send_all(std::size_t window) {
  serve_until("the market maker's requests are answered and logged", [&] {
    while (!unsent_.empty() && in_flight_.size() < window && unsent_.front().not_before <= base::clock::now()) {
      const auto& next = in_flight_[++last_request_] = std::move(unsent_.front());
      unsent_.pop_front();
      sockets_[next.socket].write(fmt::format(R"({{"jsonrpc":"2.0","id":{},"method":"{}","params":{}}})", last_request_,
                                              next.method, next.params));
    }
    return unsent_.empty() && in_flight_.empty() && unlogged_.empty();
  });
}

void market_maker::serve_until(const std::string& what, const std::function<bool()>& holds) {
  for (advanced_at_ = base::clock::now(); !holds(); serve(10ms))
    if (base::clock::now() > advanced_at_ + maker_patience)
      require(false, fmt::format("never came true: {} ({} unsent, {} unanswered, {} not logged; last refusal: {})",
                                 what, unsent_.size(), in_flight_.size(), unlogged_.size(), last_refusal_));
}

void market_maker::serve_for(std::chrono::milliseconds lasts) {
  for (const auto end = base::clock::now() + lasts; base::clock::now() < end;)
    serve(10ms);
}

void market_maker::serve(std::chrono::milliseconds wait_max) {
  renew_next_lease();
  std::vector<pollfd> watched;
  watched.reserve(sockets_.size());
  for (const auto& socket : sockets_)
    watched.push_back({socket.descriptor(), POLLIN, 0});
  ::poll(watched.data(), watched.size(), static_cast<int>(wait_max.count()));
  for (std::size_t index = 0; index < watched.size(); ++index)
    while (watched[index].revents != 0 && sockets_[index].receive())
      while (const auto message = sockets_[index].take())
        on_message(boost::json::parse(*message).as_object());
}

/// The keys take turns, so that each measurement has the same share of renewals.
void market_maker::renew_next_lease() {
  if (sockets_.size() < keys_.size() || base::clock::now() < renewal_due_)
    return;
  renewal_due_ = base::clock::now() + std::chrono::microseconds{maker_renewal_period} / std::ssize(keys_);
  sockets_[renewals_++ % keys_.size()].write(R"({"jsonrpc":"2.0","id":0,"method":"lease.renew","params":{}})");
}

void market_maker::on_message(const boost::json::object& message) {
  if (const auto* id = message.if_contains("id")) {
    if (auto asked = in_flight_.extract(id->to_number<std::int64_t>()))
      on_response(std::move(asked.mapped()), message);
    return;
  }
  const auto& method = message.at("method").as_string();
  require(method != "lease_ended", "a key's lease has ended");
  if (method == "fill") {
    ++fills_;
    advanced_at_ = base::clock::now();
  } else if (method == "order") {
    const auto& order = message.at("params").at("order");
    if (chaos::text_in(order, "status") == "cancelled") // a slow cancel-all is measured too
      advanced_at_ = base::clock::now();
    if (const auto awaited = unlogged_.find(chaos::text_in(order, "id"));
        awaited != unlogged_.end() && chaos::text_in(order, "status") == "open" &&
        base::numeric::parse(chaos::text_in(order, "price")).value() == awaited->second)
      unlogged_.erase(awaited);
  }
}

void market_maker::on_response(request asked, const boost::json::object& response) {
  const auto* error = response.if_contains("error");
  if (error == nullptr && chaos::number_in(response.at("result"), "left") == 0) {
    advanced_at_ = base::clock::now();
    return;
  }
  const auto* data = error != nullptr ? error->as_object().if_contains("data") : nullptr;
  const auto reason = data != nullptr ? chaos::text_in(*data, "reason") : error != nullptr ? "other" : "orders_left";
  ++refusals_[reason];
  last_refusal_ = fmt::format("{} {} {}", asked.method, asked.params, boost::json::serialize(response));
  require(reason != "exchange_refused", last_refusal_);
  if (constexpr std::string_view first = R"({"first":true)";
      asked.params.starts_with(first) && (data == nullptr || chaos::text_in(*data, "sent") != "no"))
    asked.params.replace(0, first.size(), R"({"first":false)");
  asked.not_before = base::clock::now() + maker_retry_pause;
  unsent_.push_back(std::move(asked));
}

} // namespace cafnode::bench

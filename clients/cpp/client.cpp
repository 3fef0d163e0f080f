#include "clients/cpp/client.hpp"

#include "clients/cpp/order_calls.hpp"
#include "clients/cpp/params.hpp"
#include "runtime/base/spelling.hpp"

#include <boost/asio/post.hpp>
#include <boost/asio/use_awaitable.hpp>

namespace cafnode::strategy {

struct client::parts {
  parts(boost::asio::any_io_executor executor, client_options options)
      : link{std::make_shared<session>(std::move(executor), std::move(options))} {}

  [[nodiscard]] const trading_state& state() const noexcept { return link->events().state(); }

  std::shared_ptr<session> link;
  std::shared_ptr<lease_renewer> renewer = std::make_shared<lease_renewer>(link);
  order_calls orders{*link, *renewer};
  std::optional<steady::time_point> event_given_at;
};

namespace {

/// A call may outlive its client: a loop that was stopped destroys its coroutines last.
template<class Value>
task<Value> keeping([[maybe_unused]] std::shared_ptr<void> state, task<Value> work) {
  co_return co_await std::move(work);
}

task<outcome<done>> await_key(session& link, lease_renewer& renewer) {
  auto& hold = link.events().hold();
  if (hold.is_held())
    co_return done{};
  while (!hold.is_held() && !link.failure()) {
    hold.wait_again();
    renewer.renew_if_due();
    co_await link.arrived().within(renewer.pause() / 2, [&] { return hold.is_held() || link.failure(); });
  }
  if (link.failure())
    co_return base::failure{*link.failure()};
  link.events().start_over();
  co_return done{};
}

task<outcome<done>> start(session& link, lease_renewer& renewer) {
  auto started = co_await link.start();
  if (!started || !link.options().waits_for_key)
    co_return started;
  co_return co_await await_key(link, renewer);
}

template<class Value>
auto field_reader(const char* name) {
  return [name](const json::value& result) { return read_field<Value>(result, name); };
}

} // namespace

client::client(boost::asio::any_io_executor executor, client_options options)
    : parts_{std::make_shared<parts>(std::move(executor), std::move(options))} {}

client::~client() {
  parts_->link->fail({error_kind::refused, "not_live", "the client is closed"});
}

task<outcome<done>> client::connect() {
  return keeping(parts_, start(*parts_->link, *parts_->renewer));
}

task<void> client::close(bool hands_over) {
  return keeping(parts_, parts_->link->stop(hands_over));
}

task<outcome<done>> wait_for_key(client& node) {
  return keeping(node.parts_, await_key(*node.parts_->link, *node.parts_->renewer));
}

task<outcome<done>> save(client& node, std::string state) {
  json::object params;
  params["value"] = state;
  params["sequence"] = steady::now().time_since_epoch().count();
  params["timeout_ms"] = 0;
  const auto result = co_await node.call("state.save", std::move(params));
  co_return read_result(result, [](const json::value&) { return done{}; });
}

task<outcome<std::optional<std::string>>> load(client& node) {
  const auto result = co_await node.call("state.load", {});
  co_return read_result(result, field_reader<std::optional<std::string>>("value"));
}

task<outcome<event>> client::next_event() {
  for (;;) {
    auto next = co_await next_event(std::chrono::hours{1});
    if (!next)
      co_return base::failure{next.fault()};
    if (next.value())
      co_return std::move(*next.value());
  }
}

task<outcome<std::optional<event>>> client::next_event(std::chrono::milliseconds within) {
  const auto own = parts_;
  constexpr std::chrono::milliseconds slow_handler{500}; // after that, unread messages may outdate the inbox
  auto& link = *own->link;
  auto& renewer = *own->renewer;
  if (link.login().node.empty() && !link.failure())
    co_return base::failure{error{error_kind::refused, "not_live", "the client is not connected: await connect()"}};
  const auto began = steady::now();
  if (began - std::exchange(own->event_given_at, std::nullopt).value_or(began) > slow_handler)
    co_await renewer.catch_up();
  renewer.renew_if_due();
  if (!link.events().empty() || within.count() <= 0) // the socket is read and written between two events
    co_await boost::asio::post(link.executor(), boost::asio::use_awaitable);
  const auto has_news = [&link] { return link.failure() || !link.events().empty() || link.events().hold().is_lost(); };
  while (!has_news()) {
    const auto left = std::min<std::chrono::milliseconds>(within, std::chrono::years{1}) - (steady::now() - began);
    if (left.count() <= 0)
      co_return std::optional<event>{};
    co_await link.arrived().within(std::min(left, renewer.pause() / 2), has_news);
    renewer.renew_if_due();
  }
  if (link.failure())
    co_return base::failure{*link.failure()};
  if (link.events().hold().is_lost())
    co_return base::failure{key_hold::lost_error()};
  own->event_given_at = steady::now();
  co_return std::optional{link.events().take()};
}

task<outcome<done>> client::renew() {
  return keeping(parts_, parts_->renewer->renew(parts_->link->options().timeout));
}

task<outcome<order>> client::place(new_order wanted) {
  return keeping(parts_, parts_->orders.place(std::move(wanted)));
}

task<outcome<exit_pair>> client::place_exits(new_exits wanted) {
  return keeping(parts_, parts_->orders.place_exits(std::move(wanted)));
}

task<outcome<order>> client::edit(std::string id, std::optional<number> price, std::optional<number> amount,
                                  std::optional<number> trigger_price) {
  return keeping(parts_, parts_->orders.edit(std::move(id), price, amount, trigger_price));
}

task<outcome<std::optional<order>>> client::cancel(std::string id) {
  return keeping(parts_, parts_->orders.cancel(std::move(id)));
}

task<outcome<std::uint64_t>> client::cancel_all(std::string instrument, std::optional<order_side> side,
                                                protective_stops stops) {
  return keeping(parts_, parts_->orders.cancel_all(std::move(instrument), side, stops));
}

task<outcome<done>> client::subscribe(subscription wanted) {
  const auto own = parts_;
  const auto params = params_of(wanted);
  const auto result = co_await call("market.subscribe", params);
  co_return read_result(result, [&](const json::value& said) {
    const topic which{wanted.channel, read_field<std::string>(said, "exchange"),
                      read_field<std::string>(said, "instrument"), read_field<std::string>(said, "period")};
    own->link->subscribed().markets[which] = params;
    return done{};
  });
}

task<outcome<done>> client::unsubscribe(subscription which) {
  const auto own = parts_;
  auto& markets = own->link->subscribed().markets;
  std::vector<topic> topics;
  for (const auto& [each, params] : markets)
    if (each.channel == which.channel && (which.exchange.empty() || each.exchange == which.exchange) &&
        base::equal_ignoring_case(each.instrument, which.instrument) &&
        (which.period.empty() || each.period == which.period))
      topics.push_back(each);
  for (const auto& each : topics) {
    markets.erase(each);
    auto params = params_of({{"channel", name_of(each.channel)},
                             {"exchange", each.exchange},
                             {"instrument", each.instrument},
                             {"period", each.period}});
    const auto result = co_await call("market.unsubscribe", std::move(params));
    if (!result || own->link->failure()) // the client may be gone
      co_return base::failure{result ? *own->link->failure() : result.fault()};
    own->link->events().market().forget(each);
  }
  co_return done{};
}

task<outcome<done>> client::subscribe_budget() {
  const auto own = parts_;
  json::object params;
  params["budget"] = true;
  const auto result = co_await call("status.subscribe", std::move(params));
  own->link->subscribed().has_budget |= result.has_value();
  co_return read_result(result, [](const json::value&) { return done{}; });
}

task<outcome<order>> client::get_order(std::string id) {
  auto params = params_of({{"id", id}});
  const auto result = co_await call("order.get", std::move(params));
  co_return read_result(result, field_reader<order>("order"));
}

task<outcome<std::vector<fill>>> client::fills() {
  const auto own = parts_;
  const auto result = co_await call("fills", json::object());
  co_return read_result(result, [&own](const json::value& said) {
    auto listed = read_field<std::vector<fill>>(said, "fills");
    for (std::size_t each = 0; each < listed.size(); ++each) {
      listed[each].position = read_field<number>(field_in(said, "fills").at(each), "position");
      own->state().orders.name(listed[each]);
    }
    return listed;
  });
}

task<outcome<instrument_rules>> client::instrument(std::string name, std::string exchange) {
  auto params = params_of({{"exchange", exchange}});
  params["name"] = name;
  const auto result = co_await call("instruments", std::move(params));
  auto listed = read_result(result, field_reader<std::vector<instrument_rules>>("instruments"));
  if (!listed)
    co_return base::failure{listed.fault()};
  if (listed.value().empty())
    co_return base::failure{error{error_kind::refused, "unknown_instrument", "the exchange does not list " + name}};
  co_return std::move(listed.value().front());
}

task<outcome<std::vector<instrument_rules>>> client::instruments(std::string kind, std::string exchange) {
  auto params = params_of({{"kind", kind}, {"exchange", exchange}});
  const auto result = co_await call("instruments", std::move(params));
  co_return read_result(result, field_reader<std::vector<instrument_rules>>("instruments"));
}

task<outcome<std::vector<account_balance>>> client::balances(std::string pool) {
  auto params = params_of({{"pool", pool}});
  const auto result = co_await call("account.balances", std::move(params));
  co_return read_result(result, field_reader<std::vector<account_balance>>("balances"));
}

task<outcome<by_name<number>>> client::account_positions(std::string pool) {
  auto params = params_of({{"pool", pool}});
  const auto result = co_await call("account.positions", std::move(params));
  co_return read_result(result, [](const json::value& said) {
    by_name<number> sizes;
    for (const auto& each : read_field<std::vector<position_row>>(said, "positions"))
      sizes[each.instrument] = each.size;
    return sizes;
  });
}

task<outcome<json::value>> client::call(std::string method, json::object params) {
  const auto own = parts_;
  repeated_call what{std::move(method), std::move(params), own->link->options().timeout};
  const auto waiting = own->renewer->wait();
  auto result = co_await own->link->call(what);
  if (result && what.method == "account.subscribe")
    own->link->subscribed().account = what.params;
  co_return result;
}

const std::string& client::node() const noexcept {
  return parts_->link->login().node;
}

const by_name<order>& client::orders() const noexcept {
  return parts_->state().orders.open();
}

const by_name<number>& client::positions() const noexcept {
  return parts_->state().positions.totals();
}

number client::position(std::string_view instrument) const {
  auto found = positions().find(instrument);
  if (found == positions().end())
    found = std::ranges::find_if(
        positions(), [instrument](const auto& each) { return base::equal_ignoring_case(each.first, instrument); });
  return found != positions().end() ? found->second : number{};
}

outcome<number> client::position(std::string_view instrument, std::string_view pool) const {
  const auto& state = parts_->state();
  if (state.homes.contains(pool) || state.pools.contains(pool) || state.positions.has_pool(pool))
    return state.positions.in_pool(pool, instrument);
  std::string known;
  for (const auto& each : state.homes)
    known += (known.empty() ? "" : ", ") + each.first;
  return base::failure{
      error{error_kind::refused, "bad_request",
            "the key has no pool '" + std::string{pool} + "'; it has " + (known.empty() ? "none" : known)}};
}

const by_name<halt>& client::halts() const noexcept {
  return parts_->state().halts;
}

const by_name<pool_state>& client::pool_states() const noexcept {
  return parts_->state().pools;
}

const by_name<budget>& client::budgets() const noexcept {
  return parts_->state().budgets;
}

task<outcome<account_summary>> get_account(client& node, std::string currency) {
  auto params = params_of({{"currency", currency}});
  const auto result = co_await node.call("account.summary", std::move(params));
  co_return read_result(result, read_as<account_summary>);
}

task<outcome<done>> subscribe_account(client& node, std::string currency) {
  auto params = params_of({{"currency", currency}});
  const auto result = co_await node.call("account.subscribe", std::move(params));
  co_return read_result(result, [](const json::value&) { return done{}; });
}

task<outcome<done>> set_leverage(client& node, std::string instrument, number leverage, std::string pool) {
  auto params = params_of({{"instrument", instrument}, {"pool", pool}});
  add_param(params, "leverage", leverage);
  const auto result = co_await node.call("account.set_leverage", std::move(params));
  co_return read_result(result, [](const json::value&) { return done{}; });
}

task<outcome<market_stats>> get_stats(client& node, std::string instrument, std::string exchange) {
  auto params = params_of({{"instrument", instrument}, {"exchange", exchange}});
  const auto result = co_await node.call("market.stats", std::move(params));
  co_return read_result(result, read_as<market_stats>);
}

task<outcome<std::vector<candle>>> get_candles(client& node, candle_request wanted) {
  auto params =
      params_of({{"instrument", wanted.instrument}, {"period", wanted.period}, {"exchange", wanted.exchange}});
  if (wanted.count)
    params["count"] = *wanted.count;
  if (wanted.until_ms)
    params["until_ms"] = *wanted.until_ms;
  const auto result = co_await node.call("market.candles", std::move(params));
  co_return read_result(result, field_reader<std::vector<candle>>("candles"));
}

} // namespace cafnode::strategy

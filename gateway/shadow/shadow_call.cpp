#include "gateway/shadow/shadow_call.hpp"

#include "actors/venues/deribit/rules.hpp"
#include "trading/strategy_service.hpp"

#include <algorithm>
#include <set>

namespace cafnode::gateway {

namespace {

constexpr const char* key_session = "deribit/key";
constexpr std::size_t deribit_label_max = 64;

bool is_at_deribit(const conf::exchange_config& exchange) {
  return exchange.venue == conf::venue::deribit;
}

void keep_lease(gateway_context& context, const std::string& key, const std::string& session,
                std::chrono::milliseconds timeout, order_entry::on_lease done) {
  if (done)
    context.orders.with_lease(key, session, timeout, std::move(done));
  else if (context.inputs.strategies->renew(key, session) == 0 && !context.orders.is_asking_for(key, session) &&
           context.inputs.strategies->is_current())
    context.orders.with_lease(key, session, timeout, [](const auto&) {});
}

std::string_view read_order_type(params& in) {
  return in
      .word<std::string_view>("type", {{"all", ""},
                                       {"limit", "limit"},
                                       {"trigger_all", "trigger_all"},
                                       {"stop", "stop"},
                                       {"stop_all", "stop"},
                                       {"stop_limit", "stop_limit"},
                                       {"stop_market", "stop_market"},
                                       {"take", "take"},
                                       {"take_all", "take"},
                                       {"take_limit", "take_limit"},
                                       {"take_market", "take_market"},
                                       {"trailing_all", "trailing"},
                                       {"trailing_stop", "trailing"}})
      .value_or("");
}

} // namespace

/// By Deribit's names: BTC_USDC, BTC-PERPETUAL, BTC-25DEC26-60000-C, BTC-FS-25DEC26_PERP, BTC-CS-25DEC26-60000_70000.
std::string_view kind_of_name(std::string_view instrument) {
  const auto dash = instrument.find('-');
  if (dash == std::string_view::npos)
    return "spot";
  const auto rest = instrument.substr(dash + 1);
  if (rest.find('-') == std::string_view::npos)
    return "future";
  if (rest.front() >= '0' && rest.front() <= '9')
    return "option";
  return rest.starts_with("FS-") ? "future_combo" : "option_combo";
}

numeric deribit_average(const gateway_context& context, const orders::order_view& order) {
  const auto& instrument = order.terms.instrument;
  if (order.filled.is_zero() || kind_of_name(instrument) != "future" || deribit::is_linear(instrument))
    return order.average_price;
  std::vector<orders::shared_event> early;
  context.early.add_fills(order.order_id, early);
  const auto totals = context.names.totals_of(order, early);
  // Any other figure than the node's own mean is the exchange's.
  const bool is_own_mean = totals.amount == order.filled && totals.average_price() == order.average_price;
  return is_own_mean ? totals.harmonic_price().value_or(order.average_price) : order.average_price;
}

bool shadow_call::is_faulty(bool changes_orders) const {
  const auto fault = changes_orders ? in.finish() : in.fault();
  if (fault)
    respond(base::failure{deribit_error(*fault)});
  return fault.has_value();
}

std::optional<trading_pool> shadow_call::find_pool() const {
  if (const auto usual = context.names.find_pool(*key, {}); usual && is_at_deribit(*usual.value().exchange))
    return usual.value();
  for (auto& each : context.names.pools_of(*key))
    if (is_at_deribit(*each.exchange))
      return std::move(each);
  return std::nullopt;
}

std::optional<trading_pool> shadow_call::pool() const {
  if (auto found = find_pool())
    return found;
  const auto usual = context.names.find_pool(*key, {});
  fail(deribit_code::forbidden,
       usual ? "the key has no pool at Deribit; other exchanges need the native API at /v1" : usual.fault());
  return std::nullopt;
}

std::string shadow_call::exchange() const {
  if (key)
    if (const auto usual = context.names.find_pool(*key, {}); usual && is_at_deribit(*usual.value().exchange))
      return usual.value().exchange->name;
  for (const auto& each : context.names.exchanges())
    if (is_at_deribit(*each))
      return each->name;
  return {};
}

bool shadow_call::lacks_exchange() const {
  if (!exchange().empty() || context.names.exchanges().empty())
    return false;
  fail(deribit_code::forbidden, "this node has no exchange at Deribit; other exchanges need the native API at /v1");
  return true;
}

rpc_error refuse_login(gateway_context& context, deribit_code code, const login_fault& fault) {
  if (!context.stream())
    return deribit_error(deribit_code::retry, "this node has not caught up with the cluster's log");
  context.report(fault);
  return deribit_error(code, fault.why);
}

void touch_key(gateway_context& context, const risk::strategy_key& key, order_entry::on_lease done) {
  for (auto [at, end] = context.kept_sessions.equal_range(key.name); at != end;)
    at = context.inputs.strategies->renew(key.name, at->second) == 0 ? context.kept_sessions.erase(at) : std::next(at);
  if (key.may_trade && key.lease_ms != 0)
    keep_lease(context, key.name, key_session, std::chrono::milliseconds{key.lease_ms}, std::move(done));
  else if (done)
    done(std::uint64_t{0});
}

void touch_socket(gateway_context& context, const risk::strategy_key& key, const shadow_state& state,
                  order_entry::on_lease done) {
  keep_lease(context, key.name, state.socket_session(), risk::node_loss_grace, std::move(done));
}

bool order_selection::matches(const orders::order_view& order) const {
  const auto& name = order.terms.instrument;
  const auto own_kind = kind_of_name(name);
  const bool is_of_kind = kind.empty() || own_kind == kind || (kind == "combo" && own_kind.ends_with("_combo"));
  const auto is_in = [&](const std::string& coin) {
    return coin == "ANY" || deribit::currency_of(name) == coin || (own_kind == "spot" && name.starts_with(coin + "_"));
  };
  const bool is_of_currency =
      (currency.empty() || is_in(currency)) && (currencies.empty() || std::ranges::any_of(currencies, is_in));
  const auto stem = name.substr(0, name.find('-')); // an inverse instrument leaves its USD out
  const bool is_of_pair = pair.empty() || pair == stem || pair == stem + "_USD";
  const bool is_of_type =
      type.empty() || (is_waiting_stop(order) ? type == "trigger_all" || deribit_type_of(order.terms).starts_with(type)
                                              : type == "limit");
  return is_of_kind && is_of_type && is_of_currency && is_of_pair && (instrument.empty() || name == instrument) &&
         (!label || order.label == *label);
}

order_selection read_selection(const shadow_call& call) {
  const auto has = [&call](std::string_view part) { return call.method.find(part) != std::string_view::npos; };
  auto& in = call.in;
  order_selection chosen;
  if (has("by_instrument")) {
    in.require({"instrument_name"});
    chosen.instrument = in.text("instrument_name", text_kind::instrument).value_or("");
  }
  if (has("by_currency_pair")) {
    in.require({"currency_pair"});
    chosen.pair = in.text("currency_pair", text_kind::instrument).value_or("");
  } else if (has("by_currency") || has("by_kind_or_type")) {
    in.require({"currency"});
  }
  if (has("by_label")) {
    in.require({"label"});
    chosen.label = in.any_text("label", deribit_label_max).value_or("");
  }
  if (has("by_kind_or_type") && call.given["currency"].is(json::kind::array)) {
    for (const auto& each : in.texts("currency"))
      chosen.currencies.push_back(control::normalized(text_kind::instrument, each));
    if (chosen.currencies.empty())
      in.fail("currency", "is an empty list");
  } else {
    chosen.currency = in.text("currency", text_kind::instrument).value_or("ANY");
  }
  chosen.kind = in.word<std::string>("kind", {{"any", ""},
                                              {"future", "future"},
                                              {"option", "option"},
                                              {"spot", "spot"},
                                              {"future_combo", "future_combo"},
                                              {"option_combo", "option_combo"},
                                              {"combo", "combo"}})
                    .value_or("");
  if (chosen.currency == "ANY")
    chosen.currency.clear();
  chosen.type = read_order_type(in);
  return chosen;
}

bool tells_early(gateway_context& context, const std::string& pool) {
  if (context.names.home_of(pool) != context.inputs.node || context.inputs.node.empty())
    return false;
  context.early.update(context.loop.now());
  return true;
}

std::optional<orders::order_view> newest_order(gateway_context& context, std::string_view order_id) {
  context.early.refresh(context.loop.now());
  return context.early.newest(order_id, context.names.find_by_order_id(order_id));
}

std::vector<orders::order_view> newest_live_orders(gateway_context& context, const orders::stream_scope& scope,
                                                   const std::optional<std::string>& label) {
  const auto stream = context.stream();
  const bool is_indexed = label && !label->empty() && !scope.key.empty();
  std::vector<orders::order_view> found;
  if (stream)
    found = is_indexed ? stream->labelled(scope.key, *label) : stream->snapshot(scope).orders;
  context.early.refresh(context.loop.now());
  std::set<std::string> logged;
  for (auto& each : found) {
    logged.insert(each.order_id);
    each = context.early.newest(each.order_id, each).value_or(each);
  }
  for (const auto& order_id :
       is_indexed ? context.early.order_ids_of(scope.key, *label) : context.early.order_ids_of(scope.key))
    if (auto order = logged.contains(order_id) ? std::nullopt : newest_order(context, order_id))
      found.push_back(std::move(*order));
  std::erase_if(found, [](const auto& each) { return each.is_over(); });
  return found;
}

} // namespace cafnode::gateway

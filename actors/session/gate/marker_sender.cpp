#include "actors/session/gate/marker_sender.hpp"

#include "actors/orders/assumed_rules.hpp"
#include "actors/orders/instrument_book.hpp"
#include "actors/orders/marker.hpp"
#include "actors/orders/restore_rules.hpp"
#include "actors/risk/closing_rules.hpp"
#include "actors/risk/order_check.hpp"
#include "actors/risk/risk_board.hpp"
#include "runtime/base/points.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <utility>

namespace cafnode::session::gate {

namespace {

constexpr std::size_t markers_per_minute = 20;        // Binance restricts an account of which too many orders expire
constexpr std::chrono::seconds marker_awaited_for{5}; // before anybody is told
constexpr std::chrono::milliseconds budget_retry_min{25};
constexpr std::chrono::seconds price_holds_for{5};
constexpr std::chrono::seconds ticker_pause_min{1};
constexpr std::chrono::seconds ticker_pause_max{60};
constexpr std::chrono::milliseconds unsent_ticker_pause{500};
constexpr std::int64_t ticker_overdue_ms = 1000; // after its marker was due
constexpr std::chrono::seconds marker_warning_every{60};
constexpr std::chrono::milliseconds live_looked_for_every{100};

constexpr std::string_view no_price_text = "no price is known at which it cannot trade";

/// An instrument that the table lacks may have been listed since it was read.
bool takes_no_more_orders(const gate_core& core, const orders::instrument_table& table, const std::string& instrument) {
  return orders::has_ended(table, instrument, core.context.exchange.ms(core.now())) &&
         (table.find(instrument) != nullptr || !table.may_be_new(instrument, core.now().steady));
}

std::string text_of_doubt(std::string_view instrument, std::string_view why) {
  return fmt::format("an order in {} stays in doubt, since no marker can be placed: {}. Any later order of the account "
                     "that ends there settles it",
                     instrument, why);
}

/// A marker is sent on behalf of the order in doubt. That its strategy's lease has ended is no obstacle. Nor is a halt
/// or a revoked key, if a protective stop or a flatten waits for the proof.
permission_check marker_permission(const gate_core& core, std::uint64_t intent) {
  const auto& outside = core.context.outside;
  const auto* one = core.find_live(intent);
  if (!outside.risk || (one != nullptr && risk::is_exempt(one->asked, risk::request_kind::restore) &&
                        !CAFNODE_MUTANT(halt_holds_stops_marker)))
    return {};
  return [board = outside.risk, pool = outside.tenure ? outside.tenure->pool : core.context.config.name,
          origin = one != nullptr ? one->origin : orders::order_origin{}]() -> std::optional<not_sent> {
    const auto rules = board->rules();
    const std::array scopes{std::string{risk::all_scope}, risk::pool_scope(pool), risk::key_scope(origin.key)};
    if (std::ranges::any_of(scopes, [&rules](const auto& scope) { return risk::is_being_flattened(*rules, scope); }))
      return std::nullopt;
    if (!origin.key.empty() && rules->find_key(origin.key) == nullptr)
      return not_sent{"its key is revoked", false, refusal_reason::not_permitted};
    if (std::ranges::any_of(scopes, [&rules](const auto& scope) { return rules->halts().contains(scope); }))
      return not_sent{"it is under a halt", false, refusal_reason::halted};
    return std::nullopt;
  };
}

/// The order in doubt, if it is reduce-only and may be sent. A marker like it may then be sent too. Otherwise null.
const orders::intent* permitted_exit(const gate_core& core, std::uint64_t intent) {
  const auto& outside = core.context.outside;
  const auto* order = core.find_live(intent);
  if (order == nullptr || !order->asked.reduce_only || !outside.risk)
    return nullptr;
  const auto is_stopped = marker_permission(core, intent);
  const auto& pool = outside.tenure ? outside.tenure->pool : core.context.config.name;
  return is_stopped && risk::check_permission(*outside.risk->rules(), pool, order->origin, true, false) ? nullptr
                                                                                                        : order;
}

/// Whether a reduce-only marker may be taken where this marker was not. The sell is tried first, and then the buy.
bool may_reduce_instead(const venues::order_request& refused, const venues::request_failed& failed) {
  using venues::disposition;
  // An offer that is refused for its price may be beyond the liquidation price of a short, which a bid reduces.
  if (refused.reduce_only && refused.side == venues::side::buy)
    return false;
  return failed.reason == refusal_reason::not_reducing || failed.disposition == disposition::reject ||
         failed.disposition == disposition::reprice || failed.reason == refusal_reason::not_live || failed.is_unlisted;
}

void ask_ticker(gate_core& core, const std::string& instrument, auto& last) {
  const auto at = core.now().steady;
  const auto doubled = at - last.asked_at > 2 * ticker_pause_max ? base::duration{} : 2 * last.pause;
  orders::question ticker;
  ticker.kind = orders::question_kind::ticker;
  ticker.instrument = instrument;
  last = {core.ask(std::move(ticker)), at, std::clamp<base::duration>(doubled, ticker_pause_min, ticker_pause_max)};
}

/// Whether the ticker is read on credit. Polls for a marker can take all credits while the marker waits for its price.
/// Only Bybit has a bid floor, and it does not count a ticker against the account's limits.
bool ticker_goes_first(const gate_core& core, const orders::errand& task) {
  return core.context.config.care.proof.has_bid_floor && task.what.from_ms != 0 &&
         core.context.exchange.ms(core.now()) - task.what.from_ms >= ticker_overdue_ms;
}

} // namespace

void marker_sender::serve() {
  while (auto task = core_.care.next(orders::lane::markers, core_.book(), core_.now())) {
    const auto at = core_.now().steady;
    if (!core_.is_live && permitted_exit(core_, task->intent) == nullptr)
      core_.care.put_back(*task, at + live_looked_for_every);
    else if (const auto how = try_to_send(*task))
      core_.care.marked(*task, *how, core_.book(), core_.now());
    else
      core_.care.put_back(*task, at + std::max<base::duration>(core_.policy.cancel_wait(at), budget_retry_min));
  }
}

/// None: it waits for the rate budget, or for the ticker.
std::optional<orders::marking> marker_sender::try_to_send(const orders::errand& task) {
  const auto& instrument = task.what.ask.instrument;
  const auto& instruments = core_.context.outside.instruments;
  const auto table = instruments ? instruments->table() : nullptr;
  if (table && takes_no_more_orders(core_, *table, instrument))
    return orders::marking::needless;
  const auto withhold = [&](std::string_view why) {
    warn_if_lasting(task, why);
    return orders::marking::withheld;
  };
  if (!core_.context.config.care.proof.sends_markers)
    return withhold("orders.markers is false");
  auto stopped = marker_permission(core_, task.intent);
  const auto forbidden = stopped ? stopped() : std::nullopt;
  const auto* exit = permitted_exit(core_, task.intent);
  if (forbidden && exit == nullptr)
    return withhold(forbidden->why);
  const auto* rules = table ? table->find(instrument) : nullptr;
  if (rules == nullptr && instruments)
    instruments->doubt();
  if (exit != nullptr && (forbidden || rules == nullptr || !core_.is_live))
    return send_like_exit(task, *exit, rules);
  if (rules == nullptr)
    return withhold("the instrument's rules are not known");
  if (!has_room())
    return orders::marking::withheld;
  const auto& proof = core_.context.config.care.proof;
  auto marker = orders::marker_for(*rules, proof, fresh_price(instrument));
  if (!marker && orders::marker_needs_ticker(*rules, proof) && awaits_ticker(instrument)) {
    if (auto& last = tickers_.at(instrument); last.token == 0 && ticker_goes_first(core_, task))
      ask_ticker(core_, instrument, last);
    return std::nullopt;
  }
  if (!marker)
    return exit != nullptr ? send_like_exit(task, *exit, rules) : withhold(no_price_text);
  if (const auto used = tickers_.find(instrument); used != tickers_.end())
    used->second.pause = {};
  if (!sender_.admit(instrument))
    return std::nullopt;
  send(std::move(*marker), std::move(stopped));
  return orders::marking::sent;
}

bool marker_sender::has_room() {
  std::erase_if(sent_at_,
                [at = core_.now().steady](base::time_point sent) { return at - sent >= std::chrono::minutes{1}; });
  return sent_at_.size() < markers_per_minute && core_.may_decide() && !CAFNODE_MUTANT(marker_unsent);
}

std::optional<orders::marking> marker_sender::send_like_exit(const orders::errand& task, const orders::intent& exit,
                                                             const venues::instrument_rules* rules) {
  const auto& context = core_.context;
  const auto& instrument = task.what.ask.instrument;
  const auto mark = context.outside.risk->marks().ask({context.config.exchange, instrument}, core_.now().steady).mark;
  auto assumed = orders::assumed_rules(
      instrument, quotient(mark.value_or(base::numeric{}), base::numeric::whole(100), base::rounding::toward_zero));
  assumed.amount_min = exit.amount; // no smaller amount is known to be valid
  auto marker =
      mark ? orders::reducing_marker_for(rules != nullptr ? *rules : assumed, exit.asked.side, *mark) : std::nullopt;
  if (!marker)
    warn_if_lasting(task, no_price_text);
  if (!marker || !has_room())
    return orders::marking::withheld;
  if (!sender_.admit(instrument))
    return std::nullopt;
  send(std::move(*marker), {});
  return orders::marking::sent;
}

/// An account may be able to reduce, but not to open: it has no free margin, or the contract takes no new positions. It
/// tries both sides, since its position may be in doubt.
bool marker_sender::send_reducing(const venues::order_request& refused) {
  const auto& context = core_.context;
  const auto table = context.outside.instruments ? context.outside.instruments->table() : nullptr;
  const auto* rules = table ? table->find(refused.instrument) : nullptr;
  if (rules == nullptr || !context.outside.risk)
    return false;
  const auto mark = context.outside.risk->marks().ask({context.config.exchange, rules->name}, core_.now().steady).mark;
  const auto side = refused.reduce_only ? venues::side::buy : venues::side::sell;
  auto marker = mark ? orders::reducing_marker_for(*rules, side, *mark) : std::nullopt;
  if (!marker || !core_.may_decide() || !sender_.admit(rules->name))
    return false;
  send(std::move(*marker), {});
  return true;
}

venues::market_price marker_sender::fresh_price(const std::string& instrument) const {
  const auto found = tickers_.find(instrument);
  const bool is_fresh = found != tickers_.end() && core_.now().steady - found->second.asked_at <= price_holds_for;
  return is_fresh ? found->second.price : venues::market_price{};
}

/// Asks for it if that is due. False: the last answer was of no use, and it is too early to ask again.
bool marker_sender::awaits_ticker(const std::string& instrument) {
  const auto at = core_.now().steady;
  auto& last = tickers_[instrument];
  if (last.token != 0)
    return true;
  if (at - last.asked_at < last.pause)
    return false;
  if (core_.policy.admit_query(core_.context.config.query_credits, at) == gate_verdict::pass)
    ask_ticker(core_, instrument, last);
  return true;
}

void marker_sender::send(venues::order_request marker, permission_check stopped) {
  const auto now = core_.now();
  sent_at_.push_back(now.steady);
  withheld_since_.erase(marker.instrument);
  tickers_.erase(marker.instrument);
  marker.label = orders::marker_label(core_.book().labels(), sender_.next_label_ms());
  sender_.send(std::move(marker), core_.valid_until_ms(now), core_.epoch(), std::move(stopped));
}

bool marker_sender::take_ticker(const order_news& news) {
  for (auto& [instrument, ticker] : tickers_)
    if (ticker.token == news.token) {
      ticker.token = 0;
      if (const auto* price = std::get_if<venues::market_price>(&news.what))
        ticker.price = *price;
      else if (std::holds_alternative<not_sent>(news.what)) // the exchange was not asked, so it need not be spared
        ticker.pause = unsent_ticker_pause;
      return true;
    }
  return false;
}

/// The answer proves nothing: only the list does. A marker that does not show there is followed by another.
void marker_sender::answered(const unlogged_orders::answer& answer) {
  const auto& instrument = answer.order.instrument;
  if (!answer.was_sent) {
    orders::errand task; // nobody should wait for it to show
    task.what.ask.instrument = instrument;
    return core_.care.marked(task, orders::marking::withheld, core_.book(), core_.now());
  }
  const auto* failed = answer.failure;
  const bool is_refused = failed != nullptr && failed->code != 0 &&
                          failed->disposition != venues::disposition::back_off &&
                          (failed->is_unlisted || failed->disposition != venues::disposition::unknown);
  const bool is_followed =
      failed != nullptr && may_reduce_instead(answer.order, *failed) && send_reducing(answer.order);
  if (is_refused && !is_followed)
    warn(instrument, failed->text);
}

/// On a busy account another order serves before anybody has to know.
void marker_sender::warn_if_lasting(const orders::errand& task, std::string_view why) {
  const auto at = core_.now().steady;
  if (at - std::exchange(withheld_at_, at) > marker_awaited_for)
    withheld_since_.clear();
  const auto& instrument = task.what.ask.instrument;
  auto& since = withheld_since_.try_emplace(instrument, at).first->second;
  if (at < since || at - since < marker_awaited_for)
    return;
  since = base::time_point::max(); // it is told once
  if (core_.context.config.care.proof.sends_markers)
    return warn(instrument, why);
  core_.raise_as_owner({task.what.label, {}}, text_of_doubt(instrument, why));
}

void marker_sender::warn(const std::string& instrument, std::string_view why) {
  const auto now = core_.now();
  if (now.steady < quiet_until_)
    return;
  quiet_until_ = now.steady + marker_warning_every;
  core_.context.notify(fact::upkeep_failed{{}}, now, text_of_doubt(instrument, why));
}

} // namespace cafnode::session::gate

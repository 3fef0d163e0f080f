#include "actors/session/gate/marker_sender.hpp"

#include "actors/orders/instrument_book.hpp"
#include "actors/orders/marker.hpp"
#include "actors/orders/reading.hpp"
#include "actors/orders/restore_rules.hpp"
#include "actors/risk/risk_board.hpp"
#include "runtime/base/points.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace cafnode::session::gate {

namespace {

constexpr std::size_t markers_per_minute = 20;        // Binance restricts an account of which too many orders expire
constexpr std::chrono::seconds marker_awaited_for{5}; // before anybody is told
constexpr std::chrono::milliseconds budget_retry_min{25};
constexpr std::chrono::minutes price_holds_for{10};
constexpr std::chrono::seconds marker_warning_every{60};

/// An instrument that the table lacks may have been listed since it was read.
bool takes_no_more_orders(const gate_core& core, const orders::instrument_table& table, const std::string& instrument) {
  return orders::has_ended(table, instrument, core.context.exchange.ms(core.now())) &&
         (table.find(instrument) != nullptr ||
          table.why_not({instrument, base::numeric::whole(1), std::nullopt}, core.now()));
}

/// A market order has no price to go by. Any recent limit order in the instrument has.
venues::order_report priced_order(const gate_core& core, const venues::order_report& lost) {
  constexpr std::size_t ended_searched_max = 256;
  auto found = lost;
  auto found_ms = base::to_unix_ms(core.now().wall - price_holds_for);
  const auto look = [&](const orders::intent& one) {
    const auto& latest = one.latest();
    if (one.asked.instrument == lost.instrument && one.asked.kind == venues::order_kind::limit &&
        latest.planned_ms > found_ms) {
      found = orders::not_yet_seen(one.asked, {});
      found_ms = latest.planned_ms;
    }
  };
  if (lost.kind == venues::order_kind::limit)
    return lost;
  for (const auto& [number, one] : core.book().live())
    look(one);
  std::size_t searched = 0;
  core.book().ended().for_latest([&](const orders::intent& one) {
    look(one);
    return ++searched < ended_searched_max;
  });
  return found;
}

/// Only a node with a gateway has mark prices. The price of a recent fill serves as well.
std::optional<base::numeric> market_price(const gate_core& core, const std::string& instrument) {
  constexpr std::size_t fills_searched_max = 100;
  const auto& context = core.context;
  if (const auto& board = context.outside.risk)
    if (const auto mark = board->marks().ask({context.config.exchange, instrument}, core.now().steady).mark)
      return mark;
  const auto since_ms = context.exchange.ms(core.now()) - std::chrono::milliseconds{price_holds_for}.count();
  std::optional<base::numeric> price;
  for (const auto& each : context.orders->records().latest_fills(fills_searched_max))
    if (each.ledger == context.orders->name() && each.instrument == instrument && each.what.at_ms > since_ms)
      price = each.what.price;
  return price;
}

std::optional<venues::order_request> make_marker(const gate_core& core, const venues::instrument_rules* rules,
                                                 const orders::attempt* lost) {
  if (rules == nullptr || lost == nullptr)
    return std::nullopt;
  const auto& proof = core.context.config.care.proof;
  if (!orders::marker_follows_market(*rules, proof))
    return orders::marker_for(*rules, proof, lost->report, std::nullopt);
  return orders::marker_for(*rules, proof, priced_order(core, lost->report), market_price(core, rules->name));
}

std::string text_of_doubt(std::string_view instrument, std::string_view why) {
  return fmt::format("an order in {} stays in doubt, since no marker can be placed: {}. Any later order of the account "
                     "that ends there settles it",
                     instrument, why);
}

/// A marker is sent on behalf of the order in doubt. That its strategy's lease has ended is no obstacle.
permission_check marker_permission(const gate_core& core, std::uint64_t intent) {
  const auto& outside = core.context.outside;
  const auto* one = core.find_live(intent);
  if (!outside.risk || one == nullptr)
    return {};
  return [board = outside.risk, pool = outside.tenure ? outside.tenure->pool : core.context.config.name,
          origin = one->origin]() -> std::optional<not_sent> {
    const auto rules = board->rules();
    if (!origin.key.empty() && rules->find_key(origin.key) == nullptr)
      return not_sent{"its key is revoked", false, refusal_reason::not_permitted};
    for (const auto& scope : {std::string{risk::all_scope}, risk::pool_scope(pool), risk::key_scope(origin.key)})
      if (rules->halts().contains(scope))
        return not_sent{"it is under a halt", false, refusal_reason::halted};
    return std::nullopt;
  };
}

} // namespace

void marker_sender::serve() {
  while (auto task = core_.care.next(orders::lane::markers, core_.book(), core_.now())) {
    const auto at = core_.now().steady;
    if (const auto how = try_to_send(*task))
      core_.care.marked(*task, *how, core_.book(), core_.now());
    else
      core_.care.put_back(*task, at + std::max<base::duration>(core_.policy.order_wait(at), budget_retry_min));
  }
}

/// None: it waits for the rate budget.
std::optional<orders::marking> marker_sender::try_to_send(const orders::errand& task) {
  const auto at = core_.now().steady;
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
  if (const auto why = stopped ? stopped() : std::nullopt)
    return withhold(why->why);
  auto marker =
      make_marker(core_, table ? table->find(instrument) : nullptr, core_.book().find_attempt(task.what.label));
  if (instruments && (!table || table->find(instrument) == nullptr))
    instruments->doubt();
  if (!marker)
    return withhold("the instrument's rules or its price are not known");
  std::erase_if(sent_at_, [at](base::time_point each) { return at - each >= std::chrono::minutes{1}; });
  if (sent_at_.size() >= markers_per_minute || !core_.may_decide() || CAFNODE_MUTANT(marker_unsent))
    return orders::marking::withheld;
  if (core_.policy.admit_order(true, at, {venues::endpoint_place, instrument}) != gate_verdict::pass)
    return std::nullopt;
  send(std::move(*marker), std::move(stopped));
  return orders::marking::sent;
}

void marker_sender::send(venues::order_request marker, permission_check stopped) {
  const auto now = core_.now();
  sent_at_.push_back(now.steady);
  withheld_since_.erase(marker.instrument);
  labelled_ms_ = std::max(labelled_ms_ + 1, core_.context.exchange.ms(now));
  marker.label = orders::marker_label(core_.book().labels(), labelled_ms_);
  marker.valid_until_ms = core_.valid_until_ms(now);
  const auto token = core_.next_token();
  sent_.emplace(token, sent_marker{marker.instrument, core_.policy.take_slot()});
  core_.send({token, std::move(marker), core_.epoch(), std::move(stopped)});
}

/// The answer proves nothing: only the list does. A marker that does not show there is followed by another.
bool marker_sender::take(const order_news& news) {
  auto one = sent_.extract(news.token);
  if (!one)
    return false;
  const auto at = core_.now().steady;
  if (std::holds_alternative<not_sent>(news.what))
    one.mapped().slot.unsent(at);
  else
    one.mapped().slot.answered(at);
  core_.policy.answered();
  const auto* failed = std::get_if<venues::request_failed>(&news.what);
  if (failed != nullptr && failed->disposition == venues::disposition::back_off)
    core_.policy.drain(at);
  else if (failed != nullptr && failed->code != 0 && failed->disposition != venues::disposition::unknown)
    warn(one.mapped().instrument, failed->text);
  return true;
}

void marker_sender::forget() {
  for (auto& [token, each] : std::exchange(sent_, {})) {
    each.slot.answered(core_.now().steady);
    core_.policy.answered();
  }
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

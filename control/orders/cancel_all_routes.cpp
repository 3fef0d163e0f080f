#include "control/orders/cancel_all_routes.hpp"

#include "actors/orders/instrument_book.hpp"
#include "actors/orders/name_distance.hpp"
#include "actors/risk/risk_board.hpp"
#include "control/generated/orders.hpp"
#include "control/generated/queries.hpp"
#include "control/orders/order_refusal.hpp"
#include "control/pools/pool_orders.hpp"
#include "runtime/base/spelling.hpp"
#include "trading/order_service.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::control {

namespace {

using trading::cancel_all_report;
using trading::cancel_all_request;

reading<cancel_all_request> read_cancel_all(const api_call& call) {
  const auto pool = read_text(call.request, api::delete_orders::pool, text_kind::connection);
  const auto connection = read_text(call.request, api::delete_orders::connection, text_kind::connection);
  const auto instrument = read_text(call.request, api::delete_orders::instrument, text_kind::instrument);
  const auto key = read_text(call.request, api::delete_orders::key, text_kind::connection);
  for (const auto* each : {&pool, &connection, &instrument, &key})
    if (!*each)
      return base::failure{each->fault()};
  cancel_all_request wanted{
      pool.value(),
      connection.value(),
      {instrument.value(), {}, key.value(), has_flag(call.request, api::delete_orders::protective)}};
  if (!key.value().empty() && !(call.views.risk && call.views.risk->rules()->keys().contains(key.value())))
    return base::failure{api_fault{404, "not_found", "no key has the name " + key.value(),
                                   "nothing was cancelled; cafctl key ls shows the names"}};
  const auto side = base::to_lower(call.request.query_value(api::delete_orders::side.name));
  if (side == "buy" || side == "sell")
    wanted.filter.side = side == "buy" ? venues::side::buy : venues::side::sell;
  else if (!side.empty())
    return base::failure{bad_request("side is not one of buy, sell")};
  const auto holders = order_holders(call.views);
  const bool is_pool = std::ranges::count(holders, wanted.pool, &order_holder::pool) != 0 ||
                       (is_pooled(call.views, wanted.pool) && not_read_yet(call.views, wanted.pool));
  if (!wanted.pool.empty() && !is_pool)
    return base::failure{api_fault{404, "not_found", fmt::format("there is no pool '{}'", shown(wanted.pool)),
                                   "nothing was cancelled; cafctl pool ls shows the names"}};
  return wanted;
}

/// Cancels the orders of removed connections where their account has another connection, and gives warnings. The
/// request does not wait for these orders: no connection looks them up, so one that has ended earlier stays unknown.
std::vector<std::string> cancel_deserted(const node_views& views, const cancel_all_request& wanted) {
  std::vector<std::string> warnings;
  for (const auto& holder : order_holders(views)) {
    if (!holder.is_gone() || !wanted.pool.empty() ||
        (!wanted.connection.empty() && !holder.is_called(wanted.connection)))
      continue;
    const bool can_cancel = has_stand_in(views, holder);
    const auto count = holder.orders->read([&](const orders::ledger& book) {
      std::size_t matching = 0;
      for (const auto& [number, order] : book.live()) {
        if (!wanted.filter.matches(order) || !orders::may_live(order))
          continue;
        ++matching;
        if (can_cancel && order.is_wanted && !wanted.only_waits)
          holder.orders->cancel(number); // it may live, so it stays among these orders
      }
      return matching;
    });
    if (count != 0)
      warnings.push_back(fmt::format(
          "{} is no longer configured, and {} of its orders may live: {}", holder.connection, count,
          can_cancel ? "another connection of its account tries to cancel them" : "cancel them at the exchange"));
  }
  return warnings;
}

/// Whether `name` has the letters of `part` in their order, as BTC-PERPETUAL has those of BTCPERP.
bool abbreviates(std::string_view part, std::string_view name) noexcept {
  for (const char each : name)
    part.remove_prefix(part.starts_with(each) ? 1 : 0);
  return part.empty();
}

/// A mistyped instrument must not look like an empty book. Empty: an exchange lists the name, or no order is live.
/// Without a list, only a name that is near that of an order, or abbreviates it, counts as mistyped.
std::string typo_warning(const node_views& views, const std::string& instrument) {
  if (instrument.empty())
    return {};
  bool has_list = false;
  if (views.instruments)
    for (const auto& [exchange, book] : views.instruments()) {
      const auto table = book->table();
      if (table && table->find(instrument) != nullptr)
        return {};
      has_list = has_list || table != nullptr;
    }
  constexpr std::size_t typos_max = 2;
  orders::name_distance distance{instrument};
  auto least = has_list ? orders::name_distance::far + 1 : typos_max + 1;
  std::string near;
  for (const auto& each : order_holders(views))
    if (each.orders)
      each.orders->read([&](const orders::ledger& book) {
        for (const auto& [number, one] : book.live())
          if (const auto& name = one.asked.instrument; name != instrument) {
            const auto apart = abbreviates(instrument, name) ? 1 : distance.to(name, orders::name_distance::far);
            near = apart < least ? name : near;
            least = std::min(least, apart);
          }
      });
  return near.empty() ? near : fmt::format("no order is on {}, but there are orders on {}", instrument, near);
}

std::string report_json(const cancel_all_report& report) {
  const auto order = [](const auto& each) { return api::order_left{.connection = each.connection, .id = each.name}; };
  const auto warning = [](const std::string& each) { return api::cancel_warning{.message = each}; };
  return api::to_json(api::cancel_all_report{.complete = report.is_complete(),
                                             .matched = report.matched,
                                             .left = report.left,
                                             .protective_left = report.protective,
                                             .durable = report.is_durable,
                                             .left_orders = api::list_of(report.named, order),
                                             .warnings = api::list_of(report.warnings, warning)});
}

void ask_cancel_all(api_call& call, bool only_waits) {
  if (!call.actions.orders)
    return call.fail({501, "not_implemented", "this node takes no orders here", {}});
  const auto deadline = read_deadline(call.request);
  auto wanted = read_cancel_all(call);
  if (!deadline || !wanted)
    return call.fail(order_refusal(deadline ? wanted.fault() : deadline.fault()));
  wanted.value().only_waits = only_waits;
  auto warnings = cancel_deserted(call.views, wanted.value());
  auto typo = only_waits ? std::string{} : typo_warning(call.views, wanted.value().filter.instrument);
  call.actions.orders->cancel_all(
      std::move(wanted).value(), deadline.value(),
      [reply = call.reply, warnings = std::move(warnings),
       typo = std::move(typo)](const trading::cancel_all_result& outcome) {
        if (!outcome)
          return reply->send(to_response(order_refusal(outcome.fault())));
        auto report = outcome.value();
        report.warnings.insert(report.warnings.end(), warnings.begin(), warnings.end());
        if (report.matched == 0 && !typo.empty())
          report.warnings.push_back(typo);
        reply->send({report.is_complete() ? 200 : 202, "application/json", report_json(report)});
      });
}

} // namespace

void delete_all_orders(api_call& call) {
  ask_cancel_all(call, false);
}

void get_cancels(api_call& call) {
  ask_cancel_all(call, true);
}

} // namespace cafnode::control

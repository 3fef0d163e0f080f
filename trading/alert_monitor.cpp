#include "trading/alert_monitor.hpp"

#include "actors/pool/pool_board.hpp"
#include "actors/pool/state/pool_causes.hpp"
#include "actors/risk/holder_fence.hpp"
#include "actors/risk/host_alerts.hpp"
#include "actors/risk/past_alerts.hpp"
#include "actors/session/board.hpp"
#include "runtime/cluster/cluster_board.hpp"
#include "runtime/cluster/master/master_board.hpp"
#include "runtime/observe/event_of.hpp"
#include "trading/account_service.hpp"
#include "trading/strategy_service.hpp"

#include <fmt/format.h>

namespace cafnode::trading {

namespace {

/// A pool has `pool_degraded` for this.
void add_lost_connections(std::vector<risk::alert_condition>& to, const session::board& board) {
  for (const auto& connection : board.all())
    if (const auto shown = connection->is_live() ? session::connection_view{} : connection->view();
        shown.has_own_orders)
      to.push_back({risk::happened::exchange_lost,
                    shown.name,
                    fmt::format("the connection {} cannot trade at {}{}{}", shown.name, shown.exchange,
                                shown.closed.text.empty() ? "" : ": ", shown.closed.text),
                    alert_monitor::exchange_lost_after,
                    true,
                    {},
                    fmt::format(". See `cafctl conn show {}`", shown.name)});
}

/// `pool_degraded` comes as the sockets close, which is before the exchange has said why.
void add_refused_pools(std::vector<risk::alert_condition>& to, const guard_inputs& inputs) {
  if (inputs.master->lease.left().epoch == 0)
    return;
  inputs.pools->read([&to](const pool::pool_picture& picture) {
    for (const auto& [name, row] : picture.tables().pools)
      if (auto refusal = pool::why_refused(picture.tables(), name); !refusal.empty())
        to.push_back({risk::happened::exchange_lost, name, std::move(refusal)});
    return true;
  });
}

void add_lost_nodes(std::vector<risk::alert_condition>& to, const guard_inputs& inputs) {
  const auto view = inputs.nodes->latest();
  for (const auto& row : view->rows)
    if (row.state == cluster::member_state::down)
      to.push_back(
          {risk::happened::node_lost,
           row.about.node,
           fmt::format("the node {} is down", row.about.node),
           alert_monitor::node_lost_after,
           inputs.master->lease.left().epoch != 0,
           {},
           ": start it again soon, since the next loss may stop trading. `cafctl failover ls` shows what has moved"});
}

/// In a cluster the master tells of them. An alert is raised only once, so it waits until the node is the master.
void add_alerts_of_rules(std::vector<risk::alert_condition>& to, const guard_inputs& inputs,
                         const risk::holdings& held) {
  if (inputs.master && inputs.master->lease.left().epoch == 0)
    return;
  std::ranges::move(risk::past_alerts(*held.rules), std::back_inserter(to));
  std::ranges::move(risk::unheld_keys(*held.rules), std::back_inserter(to));
}

void add_wrong_clock(std::vector<risk::alert_condition>& to, const guard_inputs& inputs, base::moment now) {
  if (const auto error = risk::clock_error_text(inputs.strategies->board()->accounts().confirmed_ms(now), now);
      !error.empty())
    to.push_back({.kind = risk::happened::clock_wrong,
                  .subject = inputs.node,
                  .text = fmt::format("the clock of {} is {} the exchange's", inputs.node, error),
                  .raised_after = alert_monitor::clock_wrong_after,
                  .remedy = "; the trading day goes by the exchange's: check the host's time service"});
}

} // namespace

void tell_alerts(const risk::alert_states::step& step, base::moment now,
                 const std::function<void(observe::event)>& tell) {
  for (const auto& alert : step.raised)
    if (alert.is_told_here)
      tell(observe::event_of(now, alert.kind, alert.subject, alert.text + alert.remedy));
  for (const auto& alert : step.cleared)
    if (alert.is_told_here)
      tell(observe::event_of(now, risk::happened::alert_cleared, alert.subject, "this is over: " + alert.text,
                             {observe::kv("alert", alert.kind)}));
}

void alert_monitor::look_at_margins(const guard_inputs& inputs, const risk::holdings& held, base::time_point now) {
  if (!held.is_current)
    return;
  margins_.clear();
  std::set<std::string> seen;
  for (const auto& pool : held.pools) {
    const auto has_size = [](const auto& each) { return !each.second.is_zero(); };
    if (pool.is_retired || !std::ranges::any_of(pool.sizes, has_size) || !seen.insert(pool.account).second)
      continue;
    const auto report = inputs.strategies->board()->accounts().margin_report(pool.account, now);
    if (const auto why = risk::why_margin_is_low(report); !why.empty())
      margins_.push_back({risk::happened::margin_low,
                          pool.account,
                          fmt::format("the account {} has little margin: {}", pool.account, why),
                          {},
                          pool.is_here});
  }
}

void alert_monitor::look(const guard_inputs& inputs, const risk::holdings& held, base::moment now) {
  if (now.steady < due_)
    return;
  due_ = now.steady + look_every;
  if (inputs.tell) // a margin costs a request, so it is read only if somebody can hear of it
    look_at_margins(inputs, held, now.steady);
  auto conditions = margins_;
  add_lost_connections(conditions, *inputs.board);
  add_alerts_of_rules(conditions, inputs, held);
  if (inputs.nodes && inputs.master)
    add_lost_nodes(conditions, inputs);
  if (inputs.pools && inputs.master)
    add_refused_pools(conditions, inputs);
  add_wrong_clock(conditions, inputs, now);
  if (const auto step = states_.next(std::move(conditions), now.steady); inputs.tell)
    tell_alerts(step, now, inputs.tell);
  for (const auto kind : {risk::happened::margin_low, risk::happened::clock_wrong})
    inputs.strategies->board()->publish_alerts(kind, states_.texts_of(kind));
}

} // namespace cafnode::trading

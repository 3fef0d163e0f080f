#include "trading/pools/witness_relay.hpp"

#include "actors/session/messages.hpp"
#include "actors/venues/combination_name.hpp"
#include "runtime/base/points.hpp"
#include "runtime/process/tell.hpp"

#include <algorithm>
#include <span>

namespace cafnode::pool {

namespace {

/// Both lists are nearly always in the same order, so each search begins where the last has ended.
void add_missing_fills(std::vector<venues::fill_report>& to, const std::vector<venues::fill_report>& heard,
                       std::span<const orders::fill> logged) {
  auto last = logged.begin();
  for (const auto& fill : heard) {
    auto found = std::ranges::find(last, logged.end(), fill.trade_id, &orders::fill::trade_id);
    if (found == logged.end())
      found = std::ranges::find(logged, fill.trade_id, &orders::fill::trade_id);
    if (found != logged.end())
      last = found;
    else if (!venues::is_combination_name(fill.instrument)) // a combination's fees are those of its legs
      to.push_back(fill);
  }
}

} // namespace

/// Of an order that the log has, only what stays true: an old report must not end a doubt.
session::witnessed witness_relay::news_for(const std::string& connection, const connection_row& row,
                                           const session::witness_book& witness) const {
  const auto& book = at_.picture.state.ledger(connection)->book();
  session::witnessed news;
  witness.for_each([&](const std::string& label, const session::witness_book::heard_order& heard) {
    const auto parts = news.reports.size() + news.fills.size() < news_max ? book.labels().read(label) : std::nullopt;
    const auto* logged = parts ? book.find_attempt(label) : nullptr;
    const bool is_of_lost_home =
        parts && parts->direct_mark != 0 && !row.unswept.keys.empty() && parts->intent > row.unswept.last_logged;
    const bool is_unlogged =
        (is_of_lost_home || (parts && orders::is_closing_label(label))) && book.number_of(label) == 0;
    if ((logged == nullptr && !is_unlogged) || (logged != nullptr && logged->report.trigger))
      return;
    const auto& report = heard.report;
    if (report && (is_unlogged || (!logged->is_over() && orders::is_over(report->state) &&
                                   (report->state == venues::order_state::filled || !logged->is_known()))))
      news.reports.push_back(*report);
    const auto order = heard.fills.empty() ? nullptr : book.peek(book.number_of(label));
    add_missing_fills(news.fills, heard.fills, order ? std::span{order->fills} : std::span<const orders::fill>{});
  });
  return news;
}

const berth* witness_relay::listener_of(const std::string& pool) const {
  for (const auto& [name, here] : sessions_.all())
    if (here.pool().name == pool && here.is_current() && here.record->is_live())
      return &here;
  return nullptr;
}

void witness_relay::tick() {
  auto before = std::exchange(handed_, {});
  for (const auto& [name, row] : at_.tables().connections) {
    const bool needs_witness = !row.unswept.keys.empty() || row.said.is_silent || !row.said.is_live;
    const auto* witness = row.node.empty() ? nullptr : at_.witness_of(row.pool);
    if (witness == nullptr || !(needs_witness || (row.number == 1 && witness->has_closing_orders())) ||
        !at_.picture.has_caught_up || CAFNODE_MUTANT(witness_silent))
      continue;
    handed_.insert(before.extract(name));
    auto& last = handed_[name];
    const auto* listener = row.said.is_silent && row.node != at_.inputs.node ? listener_of(row.pool) : nullptr;
    if (listener != nullptr && at_.now() - last.probed_at >= probe_gap) {
      last.probed_at = at_.now();
      process::tell(at_.self, listener->record->client(), session::send_probe{});
    }
    const auto pinged_at = listener != nullptr ? listener->record->counters.stream_pinged_at.load() : last.pinged_at;
    const bool has_pong = pinged_at != last.pinged_at;
    const auto pause = last.version == witness->version()
                           ? base::duration{repeated_after}
                           : base::duration{pause_per_order * static_cast<std::int64_t>(witness->order_count())};
    if (last.epoch == row.epoch && !has_pong && at_.now() - last.at < pause)
      continue;
    last = {row.epoch, witness->version(), at_.now(), pinged_at, last.probed_at};
    testimony told{name, row.epoch, news_for(name, row, *witness), at_.inputs.node};
    if (has_pong)
      told.current_ms = at_.stamp_ms() + listener->tenure()->exchange_lead_ms -
                        (at_.now() - pinged_at) / std::chrono::milliseconds{1};
    if (told.heard.reports.empty() && told.heard.fills.empty() && !has_pong)
      continue;
    if (row.node == at_.inputs.node)
      receive(std::move(told));
    else
      keepers_.tell(row.node, parcel_of(told));
  }
}

void witness_relay::receive(testimony told) {
  const auto* here = sessions_.find(told.connection, told.epoch);
  if (const auto gate = here != nullptr && here->is_current() ? here->record->gate() : caf::actor{})
    process::tell(at_.self, gate, std::move(told.heard));
}

} // namespace cafnode::pool

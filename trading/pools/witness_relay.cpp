#include "trading/pools/witness_relay.hpp"

#include "actors/venues/combination_name.hpp"
#include "runtime/base/points.hpp"
#include "runtime/process/tell.hpp"
#include "trading/pools/exit_rules.hpp"

namespace cafnode::pool {

/// Of an order that the log has, only what stays true: an old report must not end a doubt.
session::witnessed witness_relay::news_for(const std::string& connection, const connection_row& row,
                                           const session::witness_book& witness) const {
  const auto& book = at_.picture.state.ledger(connection)->book();
  session::witnessed news;
  witness.for_each([&](const std::string& label, const session::witness_book::heard_order& heard) {
    const auto parts = news.reports.size() + news.fills.size() < news_max ? book.labels().read(label) : std::nullopt;
    const auto* logged = parts ? book.find_attempt(label) : nullptr;
    const bool is_unlogged = parts && parts->direct_mark != 0 && !row.unswept.keys.empty() &&
                             parts->intent > row.unswept.last_logged && book.number_of(label) == 0;
    if ((logged == nullptr && !is_unlogged) || (logged != nullptr && logged->report.trigger))
      return;
    const auto& report = heard.report;
    if (report && (is_unlogged || (!logged->is_over() && orders::is_over(report->state) &&
                                   (report->state == venues::order_state::filled || !logged->is_known()))))
      news.reports.push_back(*report);
    for (const auto& fill : heard.fills) // a combination's fees are those of its legs
      if (!venues::is_combination_name(fill.instrument) && lacks_fill(book, fill))
        news.fills.push_back(fill);
  });
  return news;
}

void witness_relay::tick() {
  auto before = std::exchange(handed_, {});
  for (const auto& [name, row] : at_.tables().connections) {
    const bool needs_witness = !row.unswept.keys.empty() || row.said.is_silent || !row.said.is_live;
    const auto* witness = needs_witness && !row.node.empty() ? at_.witness_of(row.pool) : nullptr;
    if (witness == nullptr || !at_.picture.has_caught_up || CAFNODE_MUTANT(witness_silent))
      continue;
    handed_.insert(before.extract(name));
    auto& last = handed_[name];
    if (last.epoch == row.epoch && last.version == witness->version() && at_.now() - last.at < repeated_after)
      continue;
    last = {row.epoch, witness->version(), at_.now()};
    testimony told{name, row.epoch, news_for(name, row, *witness)};
    if (told.heard.reports.empty() && told.heard.fills.empty())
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

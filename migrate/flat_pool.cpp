#include "migrate/flat_pool.hpp"

#include "actors/pool/state/pool_fields.hpp"
#include "migrate/flat_orders.hpp"
#include "migrate/flat_risk.hpp"

namespace cafnode::pool {

template<class Archive>
void old_fields(Archive& all, takeover_edits& of) {
  all(of.rows_);
}

} // namespace cafnode::pool

namespace cafnode::migrate {

// -- entries ----------------------------------------------------------------------------------------------------------

template<class Archive>
void old_fields(Archive& all, pool::pool_spec& of) {
  auto& rules = of.rules;
  auto& limits = of.limits;
  std::uint8_t durability = 0;
  all(of.name, of.exchange, of.account, of.count, of.identity, of.query_credits, of.setup.other, of.setup.subscribe,
      of.label_bytes_max, of.label_signs, of.version, rules.regions, rules.balance, rules.node_max, rules.rebalance,
      rules.lost_after, rules.strategy, rules.part_lots, durability, rules.after_loss, rules.when_unavailable,
      rules.cover, rules.cover_instrument, limits.matching.pool, limits.matching.per_second, limits.other.pool,
      limits.other.per_second, limits.subscribe.pool, limits.subscribe.per_second);
  if (!pool::read_durability(durability, rules.durability))
    all.refuse();
}

template<class Archive>
void old_fields(Archive& all, pool::reach& of) {
  all(of.exchange, of.round_trip_us, of.jitter_us);
}

template<class Archive>
void old_fields(Archive& all, pool::node_outlook& of) {
  all(of.forecasts, of.acts_for);
}

template<class Archive>
void old_fields(Archive& all, pool::order_part& of) {
  all(of.connection, of.amount);
}

template<class Archive>
void old_fields(Archive& all, pool::forecast& of) {
  std::uint8_t kind = 0; // one that is not known is dropped with its forecast
  all(kind, of.exchange, of.value, of.seconds_left, of.is_due);
  of.kind = static_cast<pool::trend_kind>(kind);
}

template<class Archive>
void old_fields(Archive& all, session::label_block& of) {
  all(of.from_ms, of.until_ms, of.instruments);
}

template<class Archive>
void old_fields(Archive& all, conf::hedge_rule& of) {
  all(of.instrument, of.to_pool, of.to_instrument, of.size.times, of.size.per, of.size.price, of.order_max);
}

template<class Archive>
void old_fields(Archive& all, pool::hedge_order& of) {
  all(of.number, of.amount);
}

template<class Archive>
void old_fields(Archive& all, pool::offered_hedges& of) {
  all(of.node, of.pool, of.rules);
}

template<class Archive>
void old_fields(Archive& all, pool::hedge_row& of) {
  all(of.number, of.pool, of.rule, of.is_retired, of.owed, of.dust, of.open, of.hedged, of.fills, of.orders,
      of.failures, of.failure, of.alarm);
}

template<class Archive>
void old_fields(Archive& all, pool::hedge_tables& of) {
  all(of.offers, of.rows, of.last_row, of.is_used);
}

template<class Archive>
void old_fields(Archive& all, pool::hedge_command::offer& of) {
  all(of.pools);
}

template<class Archive>
void old_fields(Archive& all, pool::hedge_command::cut& of) {
  all(of.row, of.amount);
}

template<class Archive>
void old_fields(Archive& all, pool::hedge_command::withdraw& of) {
  all(of.row, of.order, of.why);
}

template<class Archive>
void old_fields(Archive& all, pool::hedge_command::alarm& of) {
  all(of.row, of.why);
}

template<class Archive>
void old_fields(Archive& all, pool::hedge_command::close& of) {
  all(of.row, of.owed, of.why);
}

template<class Archive>
void old_fields(Archive& all, pool::hedge_command::any& of) {
  all.template one_of<5>(of);
}

// The outlook, the waits and the level travel as further reaches, under names that no exchange can have: format 1 has
// no fields for them.
constexpr std::string_view level_reach = "#format";
constexpr std::string_view wait_reach = "#wait ";
constexpr std::string_view outlook_reach = "#outlook ";

static void unpack_reaches(pool::command::node_report& of) {
  auto& reaches = of.reaches;
  if (!reaches.empty() && reaches.back().exchange == level_reach)
    reaches.pop_back();
  for (; !reaches.empty() && reaches.back().exchange.starts_with(wait_reach); reaches.pop_back())
    of.waits.insert(of.waits.begin(),
                    {reaches.back().exchange.substr(wait_reach.size()), reaches.back().round_trip_us});
  if (!reaches.empty() && reaches.back().exchange.starts_with(outlook_reach)) {
    if (!read_whole(std::string_view{reaches.back().exchange}.substr(outlook_reach.size()), of.outlook))
      of.outlook = {};
    std::erase_if(of.outlook.forecasts,
                  [](const pool::forecast& each) { return each.kind > pool::trend_kind::errors; });
    reaches.pop_back();
  }
}

template<class Archive>
void old_fields(Archive& all, pool::command::node_report& of) {
  all(of.stamp_ms, of.is_draining, of.cpu_permille, of.memory_permille, of.lateness_us, of.clock_error_us, of.commit_us,
      of.voter_trip_us, of.master_lease_us);
  all(of.reaches);
  unpack_reaches(of);
}

template<class Archive>
void old_fields(Archive& all, pool::command::record& of) {
  all(of.connection, of.epoch, of.number, of.bytes);
  convert_command(of.bytes);
}

template<class Archive>
void old_fields(Archive& all, pool::command::rule& of) {
  all(of.ticket, of.bytes);
  convert_change(of.bytes);
}

template<class Archive>
void old_fields(Archive& /*all*/, pool::command::sign& /*of*/) {}

template<class Archive>
void old_fields(Archive& all, pool::command::enrol& of) {
  all(of.region, of.host, of.offers);
}

template<class Archive>
void old_fields(Archive& all, pool::command::connection_report& of) {
  all(of.connection, of.epoch, of.is_live, of.is_swept, of.is_proven, of.trouble, of.latency_us, of.mean_us, of.p99_us,
      of.block);
}

template<class Archive>
void old_fields(Archive& all, pool::command::order_range& of) {
  all(of.connection, of.last_intent);
}

template<class Archive>
void old_fields(Archive& all, pool::command::cancel_matching& of) {
  all(of.filter, of.ranges);
}

template<class Archive>
void old_fields(Archive& all, pool::command::takeover_edit& of) {
  all(of.connection, of.epoch, of.seen, of.intent, of.amount, of.price);
}

template<class Archive>
void old_fields(Archive& all, pool::command::offer& of) {
  all(of.offers);
}

template<class Archive>
void old_fields(Archive& all, pool::command::key_proof& of) {
  all(of.identity, of.account);
}

template<class Archive>
void old_fields(Archive& all, pool::command::rotate& of) {
  all(of.pool, of.ticket);
}

template<class Archive>
void old_fields(Archive& all, pool::command::rotated& of) {
  all(of.ticket, of.renewed, of.failure);
}

template<class Archive>
void old_fields(Archive& all, pool::command::hedge& of) {
  all(of.what);
}

template<class Archive>
void old_fields(Archive& all, pool::command::split& of) {
  all(of.pool, of.id, of.terms, of.parts);
}

template<class Archive>
void old_fields(Archive& all, pool::command::unwanted& of) {
  all(of.connection, of.intent);
}

template<class Archive>
void old_fields(Archive& all, pool::command::cover_ended& of) {
  all(of.number, of.attempt, of.tries_again, of.failure);
}

template<class Archive>
void old_fields(Archive& all, pool::command::bar& of) {
  all(of.connection, of.epoch, of.id);
}

template<class Archive>
void old_fields(Archive& all, pool::command::release& of) {
  all(of.connection, of.epoch);
}

template<class Archive>
void old_fields(Archive& all, pool::command::define& of) {
  all(of.pool, of.at_ms);
}

template<class Archive>
void old_fields(Archive& all, pool::command::assign& of) {
  all(of.connection, of.epoch, of.node, of.cause, of.why, of.is_planned, of.hindrance);
}

template<class Archive>
void old_fields(Archive& all, pool::command::grant& of) {
  all(of.node, of.account, of.share);
}

template<class Archive>
void old_fields(Archive& all, pool::command::lapse& of) {
  all(of.node, of.heard_at, of.is_forgotten);
}

template<class Archive>
void old_fields(Archive& all, pool::command::grade& of) {
  all(of.pool, of.now);
}

template<class Archive>
void old_fields(Archive& all, pool::command::checkpoint& of) {
  all(of.base, of.offset, of.total, of.bytes);
}

template<class Archive>
void old_fields(Archive& all, pool::command::any& of) {
  all.template one_of<24>(of);
}

bool read(std::string_view bytes, pool::batch& entry) {
  reader from{bytes};
  entry.level = 0;
  from(entry.node, entry.run, entry.number, entry.seen, entry.wants_witness, entry.commands);
  return from.is_good();
}

// -- checkpoints ------------------------------------------------------------------------------------------------------

template<class Archive>
void old_fields(Archive& all, pool::pool_row& of) {
  all(of.spec, of.grade, of.last_prices);
}

template<class Archive>
void old_fields(Archive& all, pool::share_row& of) {
  all(of.granted, of.held, of.since, of.floor);
}

template<class Archive>
void old_fields(Archive& all, pool::node_row& of) {
  all(of.is, of.said, of.run, of.batches, of.enrolled_at, of.heard_at, of.seen, of.has_lapsed, of.shares);
}

template<class Archive>
void old_fields(Archive& all, pool::attempt_name& of) {
  all(of.intent, of.attempt);
}

template<class Archive>
void old_fields(Archive& all, pool::connection_row& of) {
  bool has_other_ids = false;
  all(of.pool, of.number, of.traits, of.remembered, of.epoch, of.node, of.heir, of.before, of.cause, of.why,
      of.hindrance, of.was_released, of.is_starting, of.said, of.unswept, has_other_ids, of.inherited, of.planned,
      of.given_up);
}

template<class Archive>
void old_fields(Archive& all, pool::claim_row& of) {
  all(of.connection, of.parts, of.terms, of.filled);
}

template<class Archive>
void old_fields(Archive& all, pool::cover_row& of) {
  all(of.pool, of.terms, of.until_proven, of.attempt, of.is_wanted);
  of.terms.purpose = orders::purpose::hedge;
}

template<class Archive>
void old_fields(Archive& all, pool::takeover_edits::row& of) {
  all(of.amount, of.price, of.node, of.entry, of.epoch);
}

template<class Archive>
void old_fields(Archive& all, pool::pool_tables& of) {
  all(of.applied, of.revision, of.pools, of.nodes, of.connections, of.covers, of.last_cover);
}

/// Each part stands at the end only once the log has had a command of its format, or of a later one.
bool read(std::string_view bytes, pool::saved_pools& checkpoint) {
  auto& tables = checkpoint.tables;
  reader from{bytes};
  tables.level = 0;
  from(tables, checkpoint.fills, checkpoint.last_fill);
  pool::add_claims(tables, from.taken<pool::aged_claims>());
  for (const auto& [name, row] : tables.connections) {
    from(checkpoint.ledgers[name]);
    std::ranges::for_each(checkpoint.ledgers[name], convert_ledger_item);
  }
  if (from.has_tail())
    from(tables.extension.edits);
  if (from.has_tail() &&
      !(read(from.taken<std::string>(), tables.rules) && read(from.taken<std::string>(), tables.rates) &&
        read(from.taken<std::string>(), checkpoint.stream)))
    return false;
  if (from.has_tail())
    from(tables.accounts);
  if (from.has_tail())
    from(tables.hedges);
  return from.at_end();
}

} // namespace cafnode::migrate

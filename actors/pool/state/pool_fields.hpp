#pragma once

#include "actors/orders/written.hpp"
#include "actors/pool/state/pool_tables.hpp"
#include "actors/risk/rule_fields.hpp"

// The stored fields of a checkpoint. Append only: see envelope.hpp.

namespace cafnode::conf {

template<class Archive>
void fields(Archive& all, hedge_rule& of) {
  all(of.instrument, of.to_pool, of.to_instrument, of.size.times, of.size.per, of.size.price, of.order_max);
}

} // namespace cafnode::conf

namespace cafnode::session {

template<class Archive>
void fields(Archive& all, label_block& of) {
  all(of.from_ms, of.until_ms, of.instruments, of.keys, of.asked, of.at_ms, of.last_logged, of.families, of.spare_codes,
      of.found);
}

} // namespace cafnode::session

namespace cafnode::pool {

/// All that a pool_state is made from.
struct saved_pools {
  pool_tables& tables;
  std::vector<orders::told_fill> fills{};
  std::uint64_t last_fill = 0;
  by_name<std::vector<std::string>> ledgers{}; // the items of each connection's snapshot
  orders::saved_stream stream{};
  std::vector<std::string> transfers{};
};

/// Stands before a checkpoint. No checkpoint that lacks envelopes can begin so.
inline constexpr std::string_view checkpoint_mark = "\xff\xff\xff\xff\xff\xff\xff\xff\xff\xff";

/// False: it cannot be read. The caller looks at its level.
[[nodiscard]] bool read_checkpoint(std::string_view bytes, saved_pools& saved);

/// The claims, oldest first.
using aged_claims = std::vector<std::pair<std::string, claim_row>>;

[[nodiscard]] aged_claims claims_of(const pool_tables& tables);
void add_claims(pool_tables& tables, aged_claims claims);

/// The stored numbers begin at 1. The retired number 0 is read as `quorum`.
[[nodiscard]] std::uint8_t stored_number_of(conf::pool_durability durability) noexcept;
[[nodiscard]] bool read_durability(std::uint8_t number, conf::pool_durability& durability) noexcept;

template<class Archive>
void fields(Archive& all, pool_spec& of) {
  auto& rules = of.rules;
  auto& limits = of.limits;
  auto durability = stored_number_of(rules.durability);
  all(of.name, of.exchange, of.account, of.count, of.identity, of.query_credits, of.setup.other, of.setup.subscribe,
      of.label_bytes_max, of.label_signs, of.version, rules.regions, rules.balance, rules.node_max, rules.rebalance,
      rules.lost_after, rules.strategy, rules.part_lots, durability, rules.after_loss, rules.when_unavailable,
      rules.cover, rules.cover_instrument, limits.matching.pool, limits.matching.per_second, limits.other.pool,
      limits.other.per_second, limits.subscribe.pool, limits.subscribe.per_second);
  if constexpr (Archive::is_reading)
    if (!read_durability(durability, rules.durability))
      all.refuse();
}

template<class Archive>
void fields(Archive& all, reach& of) {
  all(of.exchange, of.round_trip_us, of.jitter_us);
}

template<class Archive>
void fields(Archive& all, forecast& of) {
  all(of.kind, of.exchange, of.value, of.seconds_left, of.is_due);
}

template<class Archive>
void fields(Archive& all, node_outlook& of) {
  all(of.forecasts, of.acts_for);
}

template<class Archive>
void fields(Archive& all, order_part& of) {
  all(of.connection, of.amount);
}

template<class Archive>
void fields(Archive& all, queue_wait& of) {
  all(of.connection, of.us);
}

template<class Archive>
void fields(Archive& all, rate_demand& of) {
  all(of.account, of.permille);
}

template<class Archive>
void fields(Archive& all, spare_logins& of) {
  all(of.pool, of.count);
}

namespace command {

template<class Archive>
void fields(Archive& all, enrol& of) {
  all(of.region, of.host, of.offers);
}

template<class Archive>
void fields(Archive& all, node_report& of) {
  std::uint32_t retired = 0;
  all(of.stamp_ms, of.is_draining, of.cpu_permille, of.memory_permille, of.lateness_us, of.clock_error_us, of.commit_us,
      of.voter_trip_us, of.master_lease_us, of.reaches, retired, of.waits, of.outlook, of.demands, of.is_stopping,
      of.logins, of.exchange_times_ms);
}

template<class Archive>
void fields(Archive& all, connection_report& of) {
  all(of.connection, of.epoch, of.is_live, of.is_swept, of.is_proven, of.trouble, of.latency_us, of.mean_us, of.p99_us,
      of.block, of.is_silent, of.is_witnessed, of.awaits_marker);
}

} // namespace command

template<class Archive>
void fields(Archive& all, pool_row& of) {
  all(of.spec, of.grade, of.last_prices, of.cover_remainders, of.profits);
}

template<class Archive>
void fields(Archive& all, share_row& of) {
  all(of.granted, of.held, of.since, of.floor);
}

template<class Archive>
void fields(Archive& all, node_row& of) {
  all(of.is, of.said, of.run, of.batches, of.enrolled_at, of.heard_at, of.seen, of.has_lapsed, of.shares,
      of.holders_ended);
}

template<class Archive>
void fields(Archive& all, attempt_name& of) {
  all(of.intent, of.attempt);
}

template<class Archive>
void fields(Archive& all, connection_row& of) {
  bool retired = false;
  all(of.pool, of.number, of.traits, of.remembered, of.epoch, of.node, of.heir, of.before, of.cause, of.why,
      of.hindrance, of.was_released, of.is_starting, of.said, of.unswept, retired, of.inherited, of.planned,
      of.given_up, of.halted_until_ms, of.records, of.reserves, of.lost_reserves, of.alarms, of.unproven);
}

template<class Archive>
void fields(Archive& all, claim_row& of) {
  all(of.connection, of.parts, of.terms, of.filled);
}

template<class Archive>
void fields(Archive& all, cover_row& of) {
  all(of.pool, of.terms, of.until_proven, of.attempt, of.is_wanted, of.fill_instrument, of.fill_price, of.alarm);
}

template<class Archive>
void fields(Archive& all, takeover_edits::row& of) {
  all(of.amount, of.price, of.node, of.entry, of.epoch);
}

template<class Archive>
void fields(Archive& all, takeover_edits& of) {
  all(of.rows_);
}

template<class Archive>
void fields(Archive& all, hedge_order& of) {
  all(of.number, of.amount);
}

template<class Archive>
void fields(Archive& all, offered_hedges& of) {
  all(of.node, of.pool, of.rules);
}

template<class Archive>
void fields(Archive& all, hedge_source& of) {
  all(of.kind, of.is_inverse, of.unit_size);
}

template<class Archive>
void fields(Archive& all, hedge_row& of) {
  all(of.number, of.pool, of.rule, of.is_retired, of.owed, of.dust, of.open, of.hedged, of.fills, of.orders,
      of.failures, of.failure, of.alarm, of.source);
}

template<class Archive>
void fields(Archive& all, hedge_tables& of) {
  all(of.offers, of.rows, of.last_row, of.is_used);
}

template<class Archive>
void fields(Archive& all, pool_tables& of) {
  auto claims = claims_of(of);
  all(of.level, of.applied, of.revision, of.pools, of.nodes, of.connections, claims, of.covers, of.last_cover,
      of.extension.edits, of.rules, of.rates, of.accounts, of.hedges);
  if constexpr (Archive::is_reading)
    add_claims(of, std::move(claims));
}

template<class Archive>
void fields(Archive& all, saved_pools& of) {
  all(of.tables, of.fills, of.last_fill, of.ledgers, of.stream, of.transfers);
}

} // namespace cafnode::pool

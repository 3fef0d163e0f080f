#include "actors/session/from_config.hpp"

#include "actors/session/tenure.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::session {

namespace {

/// Wide enough not to bind before the rules do, also with its reserve for cancels, and soon full: it starts empty.
base::token_bucket_config bucket_above(const std::vector<venues::rate_rule>& rules) {
  base::token_bucket_config bucket{0, 0};
  for (const auto& rule : rules) {
    // Such cancels never wait for the bucket, and other rules count stops too.
    if (rule.endpoints == venues::endpoint_cancel_batch || (rule.endpoints & venues::stop_endpoints) != 0)
      continue;
    bucket.pool += 2 * rule.limit;
    bucket.per_second += std::max(rule.limit, (rule.limit * 1000 + rule.window.count() - 1) / rule.window.count());
  }
  return bucket;
}

} // namespace

session_config session_config_of(const wanted_connection& wanted) {
  const auto& exchange = *wanted.exchange;
  const auto& venue = venue_of(exchange);
  session_config session;
  session.name = wanted.name;
  session.exchange = exchange.name;
  session.path = wanted.path;
  session.has_orders = wanted.entry->auth.method != conf::auth_method::none && !wanted.as_spare;
  session.is_spare = wanted.as_spare.has_value();
  session.cancel_on_disconnect = exchange.cancel_on_disconnect;
  session.heartbeat = {exchange.heartbeat.answer_deadline, exchange.heartbeat.silence_limit,
                       exchange.heartbeat.interval, venue.keep_alive == venues::keep_alive::answers};
  session.labels = venue.labels;
  session.traits = venue.orders;
  session.address = venue.address;
  session.system = wanted.node;
  session.ledger = fmt::format("{}/{}#{:x}", exchange.name, wanted.name, wanted.identity);
  if (session.has_orders)
    session.account = exchange.name + "/" + wanted.entry->account;
  session.instruments_bytes_max = exchange.limits.instruments_bytes_max;
  session.query_credits = venue.query_credits;
  session.care.day_ends_at = venue.day_ends_at;
  session.care.list_gap = venue.orders.list_gap;
  session.care.wide_lists = venue.orders.wide_lists;
  session.care.proof = proof_rules_of(exchange);
  session.gate.in_flight_max = exchange.orders.in_flight_max;
  session.gate.valid_for = exchange.orders.valid_for;
  session.gate.waits_for_disk = exchange.orders.durability == conf::order_durability::local;
  session.gate.restore_within = exchange.orders.restore_within;
  session.gate.exclusive_account = exchange.orders.exclusive_account;
  session.gate.shared_account = exchange.orders.shared_account;
  if (wanted.tenure) {
    session.ledger = wanted.tenure->ledger;
    session.gate.waits_for_disk = true;
  }
  return session;
}

rate_limits rate_limits_of(const conf::exchange_config& exchange) {
  const auto& rate = exchange.rate;
  const auto part = [&](std::int64_t whole) { return std::max<std::int64_t>(1, whole * rate.use_percent / 100); };
  rate_limits limits;
  limits.matching = {part(rate.matching_burst), part(rate.matching_per_second)};
  limits.other = {part(rate.other_credits), part(rate.other_per_second)};
  // The exchange gives credits of both kinds back at one pace.
  limits.subscribe = {venue_of(exchange).subscribe_credits * rate.use_percent / 100, limits.other.per_second};
  for (auto rule : venue_of(exchange).rate_rules) {
    const auto whole = rule.limit > 0 ? rule.limit : rate.matching_per_second * rule.window.count() / 1000;
    rule.limit = part(whole * rule.times);
    limits.rules.push_back(rule);
  }
  if (!limits.rules.empty())
    limits.matching = bucket_above(limits.rules);
  return limits;
}

connection_restarts restarts_of(const conf::exchange_config& exchange) {
  connection_restarts restarts;
  restarts.intensity = exchange.restart.intensity;
  restarts.period = exchange.restart.period;
  const auto& backoff = exchange.connect.backoff;
  restarts.pacing.backoff = {backoff.first, backoff.cap, backoff.jitter_percent};
  // A connection that lasts until its planned renewal is healthy. That comes after four fifths of the time or later.
  if (exchange.venue == conf::venue::binance)
    restarts.pacing.healthy_after = std::min(restarts.pacing.healthy_after, exchange.binance.renew_after * 3 / 4);
  return restarts;
}

} // namespace cafnode::session

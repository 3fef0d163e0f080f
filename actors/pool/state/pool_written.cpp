// How batches and checkpoints are written down: see record_codec.hpp.
#include "actors/orders/order_stream.hpp"
#include "actors/orders/written.hpp"
#include "actors/pool/state/hedge_codec.hpp"
#include "actors/pool/state/pool_state.hpp"
#include "actors/risk/rule_codec.hpp"
#include "runtime/consensus/log/bytes.hpp"

namespace cafnode::pool {

template<class Archive>
void fields(Archive& all, pool_spec& of) {
  auto& rules = of.rules;
  auto lost_after_ms = rules.lost_after.count();
  all(of.name, of.exchange, of.account, of.count, of.identity, of.query_credits, of.setup.other, of.setup.subscribe,
      of.label_bytes_max, of.label_signs, of.version);
  all(rules.regions, rules.balance, rules.node_max, rules.rebalance, lost_after_ms, rules.strategy, rules.part_lots,
      rules.durability, rules.after_loss, rules.when_unavailable, rules.cover, rules.cover_instrument);
  for (auto* each : {&of.limits.matching, &of.limits.other, &of.limits.subscribe})
    all(each->pool, each->per_second);
  if constexpr (std::is_same_v<Archive, base::record_reader>)
    rules.lost_after = std::chrono::milliseconds{lost_after_ms};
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
void fields(Archive& all, batch& of) {
  all(of.node, of.run, of.number, of.seen, of.wants_witness, of.commands);
}

namespace command {

using consensus::fields; // of a variant

template<class Archive>
void fields(Archive&, sign&) {}

template<class Archive>
void fields(Archive& all, enrol& of) {
  all(of.region, of.host, of.offers);
}

/// The outlook, the waits and the format travel as further reaches, under names that no exchange can have: format 1 has
/// no fields for them, and its nodes keep the reaches in their checkpoints without using them.
template<class Archive>
void fields(Archive& all, node_report& of) {
  constexpr std::string_view format_name = "#format", wait_prefix = "#wait ", outlook_prefix = "#outlook ";
  all(of.stamp_ms, of.is_draining, of.cpu_permille, of.memory_permille, of.lateness_us, of.clock_error_us, of.commit_us,
      of.voter_trip_us, of.master_lease_us);
  if constexpr (std::is_same_v<Archive, base::record_reader>) {
    all(of.reaches);
    if (!of.reaches.empty() && of.reaches.back().exchange == format_name) {
      of.format = of.reaches.back().round_trip_us;
      of.reaches.pop_back();
    }
    for (; !of.reaches.empty() && of.reaches.back().exchange.starts_with(wait_prefix); of.reaches.pop_back())
      of.waits.insert(of.waits.begin(),
                      {of.reaches.back().exchange.substr(wait_prefix.size()), of.reaches.back().round_trip_us});
    if (!of.reaches.empty() && of.reaches.back().exchange.starts_with(outlook_prefix)) {
      const auto bytes = of.reaches.back().exchange.substr(outlook_prefix.size());
      of.outlook = consensus::read_as<node_outlook>(bytes).value_or(node_outlook{});
      std::erase_if(of.outlook.forecasts, [](const forecast& each) { return each.kind > trend_kind::errors; });
      of.reaches.pop_back();
    }
  } else {
    auto reaches = of.reaches;
    if (!of.outlook.forecasts.empty())
      reaches.push_back({std::string{outlook_prefix} + consensus::bytes_of(of.outlook)});
    for (const auto& each : of.waits)
      reaches.push_back({std::string{wait_prefix} + each.connection, each.us});
    if (of.format > 1)
      reaches.push_back({std::string{format_name}, of.format});
    all(reaches);
  }
}

template<class Archive>
void fields(Archive& all, order_range& of) {
  all(of.connection, of.last_intent);
}

template<class Archive>
void fields(Archive& all, cancel_matching& of) {
  all(of.filter, of.ranges);
}

template<class Archive>
void fields(Archive& all, takeover_edit& of) {
  all(of.connection, of.epoch, of.seen, of.intent, of.amount, of.price);
}

template<class Archive>
void fields(Archive& all, rule& of) {
  all(of.ticket, of.bytes);
}

template<class Archive>
void fields(Archive& all, offer& of) {
  all(of.offers);
}

template<class Archive>
void fields(Archive& all, key_proof& of) {
  all(of.identity, of.account);
}

template<class Archive>
void fields(Archive& all, rotate& of) {
  all(of.pool, of.ticket);
}

template<class Archive>
void fields(Archive& all, rotated& of) {
  all(of.ticket, of.renewed, of.failure);
}

template<class Archive>
void fields(Archive& all, hedge& of) {
  all(of.what);
}

template<class Archive>
void fields(Archive& all, split& of) {
  all(of.pool, of.id, of.terms, of.parts);
}

template<class Archive>
void fields(Archive& all, unwanted& of) {
  all(of.connection, of.intent);
}

template<class Archive>
void fields(Archive& all, cover_ended& of) {
  all(of.number, of.attempt, of.tries_again, of.failure);
}

template<class Archive>
void fields(Archive& all, connection_report& of) {
  all(of.connection, of.epoch, of.is_live, of.is_swept, of.is_proven, of.trouble, of.latency_us, of.mean_us, of.p99_us,
      of.block);
}

template<class Archive>
void fields(Archive& all, record& of) {
  all(of.connection, of.epoch, of.number, of.bytes);
}

template<class Archive>
void fields(Archive& all, bar& of) {
  all(of.connection, of.epoch, of.id);
}

template<class Archive>
void fields(Archive& all, release& of) {
  all(of.connection, of.epoch);
}

template<class Archive>
void fields(Archive& all, define& of) {
  all(of.pool, of.at_ms);
}

template<class Archive>
void fields(Archive& all, assign& of) {
  all(of.connection, of.epoch, of.node, of.cause, of.why, of.is_planned, of.hindrance);
}

template<class Archive>
void fields(Archive& all, grant& of) {
  all(of.node, of.account, of.share);
}

template<class Archive>
void fields(Archive& all, lapse& of) {
  all(of.node, of.heard_at, of.is_forgotten);
}

template<class Archive>
void fields(Archive& all, grade& of) {
  all(of.pool, of.now);
}

template<class Archive>
void fields(Archive& all, checkpoint& of) {
  all(of.base, of.offset, of.total, of.bytes);
}

} // namespace command

std::string written(const batch& what) {
  return consensus::bytes_of(what);
}

std::string written(const command::any& what) {
  return consensus::bytes_of(what);
}

std::optional<batch> read_batch(std::string_view bytes) {
  return consensus::read_as<batch>(bytes);
}

// -- checkpoints ------------------------------------------------------------------------------------------------------

template<class Key, class Row, class Less>
void fields(base::record_writer& all, std::map<Key, Row, Less>& of) {
  all(of.size());
  for (const auto& [key, row] : of)
    all(key, row);
}

template<class Key, class Row, class Less>
void fields(base::record_reader& all, std::map<Key, Row, Less>& of) {
  std::size_t left = 0;
  for (all(left); left > 0 && all.is_good(); --left) {
    Key key{};
    all(key);
    all(of[key]);
  }
}

template<class Archive>
void fields(Archive& all, pool_row& of) {
  all(of.spec, of.grade);
  fields(all, of.last_prices);
}

template<class Archive>
void fields(Archive& all, share_row& of) {
  all(of.granted, of.held, of.since, of.floor);
}

template<class Archive>
void fields(Archive& all, node_row& of) {
  all(of.is, of.said, of.run, of.batches, of.enrolled_at, of.heard_at, of.seen, of.has_lapsed, of.shares);
}

template<class Archive>
void fields(Archive& all, attempt_name& of) {
  all(of.intent, of.attempt);
}

template<class Archive>
void fields(Archive& all, connection_row& of) {
  all(of.pool, of.number, of.traits, of.remembered, of.epoch, of.node, of.heir, of.before, of.cause, of.why,
      of.hindrance, of.was_released, of.is_starting, of.said, of.unswept, of.has_other_ids, of.inherited, of.planned,
      of.given_up);
}

template<class Archive>
void fields(Archive& all, claim_row& of) {
  all(of.connection, of.parts, of.terms, of.filled);
}

template<class Archive>
void fields(Archive& all, cover_row& of) {
  all(of.pool, of.terms, of.until_proven, of.attempt, of.is_wanted);
}

template<class Archive>
void fields(Archive& all, pool_tables& of) {
  all(of.applied, of.revision, of.pools, of.nodes, of.connections, of.covers, of.last_cover);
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
void fields(Archive& all, pool_extension& of) {
  all(of.edits);
}

namespace {

bool read_risk(base::record_reader& from, pool_tables& tables, orders::order_stream& stream) {
  std::string rule_bytes, rate_bytes, stream_bytes;
  from(rule_bytes, rate_bytes, stream_bytes);
  auto rules = risk::read_rules(rule_bytes);
  auto rates = risk::read_rates(rate_bytes);
  if (!rules || !rates)
    return false;
  tables.rules = std::move(*rules);
  tables.rates = std::move(*rates);
  return stream.read_from(stream_bytes);
}

} // namespace

std::string pool_state::checkpoint() const {
  std::string bytes;
  base::record_writer to{bytes};
  to(is_, shelf_->records->latest_fills(fills_kept), shelf_->records->fill_numbers().second, is_.claims.size());
  is_.claim_order.for_each([&](const std::string& key) { to(key, is_.claims.at(key)); });
  for (const auto& [name, kept] : shelf_->ledgers) {
    std::vector<std::string> items;
    kept.book().write([&items](std::string_view item) { items.emplace_back(item); });
    to(items);
  }
  const bool has_accounts = is_.hedges.is_used || !is_.accounts.empty(); // format 4
  const bool has_rules = has_accounts || is_.rules.version() != 0;       // format 3
  if (has_rules || !is_.extension.is_empty())
    to(is_.extension);
  if (has_rules)
    to(risk::written(is_.rules), risk::written(is_.rates), stream()->written());
  if (auto accounts = is_.accounts; has_accounts)
    fields(to, accounts);
  if (is_.hedges.is_used) // format 6
    to(is_.hedges);
  return bytes;
}

std::optional<pool_state> pool_state::recall(std::string_view checkpoint) {
  pool_state made;
  base::record_reader from{checkpoint};
  std::vector<orders::told_fill> fills;
  std::uint64_t last_fill = 0, claims = 0;
  for (from(made.is_, fills, last_fill, claims); claims > 0 && from.is_good(); --claims) {
    std::string key;
    from(key);
    from(made.is_.claims[key]);
    made.is_.claim_order.add(std::move(key));
  }
  auto archive = std::make_unique<orders::ledger_archive>();
  for (auto& each : fills)
    archive->fills().recall(std::move(each));
  archive->fills().recall_last(last_fill);
  made.shelf_->records = std::make_shared<orders::order_records>(std::move(archive));
  made.shelf_->records->publish_to(std::make_shared<orders::order_stream>());
  for (const auto& [name, row] : made.is_.connections) {
    std::vector<std::string> items;
    from(items);
    if (!from.is_good())
      return std::nullopt;
    auto book = orders::make_ledger(row.traits, {.ended_max = row.remembered});
    for (const auto& item : items)
      if (!book.recall(item))
        return std::nullopt;
    made.shelve(name, std::move(book));
  }
  if (!from.at_end())
    from(made.is_.extension);
  if (!from.rest().empty() && !read_risk(from, made.is_, *made.stream()))
    return std::nullopt;
  if (!from.rest().empty())
    fields(from, made.is_.accounts);
  if (!from.rest().empty())
    from(made.is_.hedges);
  return from.at_end() ? std::optional{std::move(made)} : std::nullopt;
}

} // namespace cafnode::pool

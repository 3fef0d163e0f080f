// How batches and checkpoints are written down. Fields are appended, never moved: see envelope.hpp.
#include "actors/orders/transfers.hpp"
#include "actors/pool/state/pool_fields.hpp"
#include "actors/pool/state/pool_state.hpp"
#include "actors/risk/trading_state.hpp"

namespace cafnode::pool {

namespace hedge_command {

template<class Archive>
void fields(Archive& all, offer& of) {
  all(of.pools);
}

template<class Archive>
void fields(Archive& all, cut& of) {
  all(of.row, of.amount);
}

template<class Archive>
void fields(Archive& all, withdraw& of) {
  all(of.row, of.order, of.why);
}

template<class Archive>
void fields(Archive& all, alarm& of) {
  all(of.row, of.why);
}

template<class Archive>
void fields(Archive& all, close& of) {
  all(of.row, of.owed, of.why);
}

template<class Archive>
void fields(Archive& all, describe& of) {
  all(of.row, of.source);
}

} // namespace hedge_command

namespace command {

template<class Archive>
void fields(Archive& all, sign& of) {
  all(of.holders_ended);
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
  all(of.connection, of.intent, of.note, of.holder);
}

template<class Archive>
void fields(Archive& all, cover_ended& of) {
  all(of.number, of.attempt, of.tries_again, of.failure, of.filled, of.only_waits, of.is_unplaced);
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
  all(of.node, of.heard_at, of.is_forgotten, of.is_of_quotas);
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

template<class Archive>
void fields(Archive& all, batch& of) {
  all(of.level, of.node, of.run, of.number, of.seen, of.wants_witness, of.commands);
}

std::string written(const batch& what) {
  return orders::record_of(what);
}

std::size_t size_of(const command::any& what) {
  return orders::record_of(what).size() - orders::record_mark.size();
}

std::optional<batch> read_batch(std::string_view bytes) {
  batch what;
  return orders::read_record(bytes, what) ? std::optional{std::move(what)} : std::nullopt;
}

// -- checkpoints ------------------------------------------------------------------------------------------------------

namespace {

constexpr std::array stored_durabilities{conf::pool_durability::quorum, conf::pool_durability::global,
                                         conf::pool_durability::direct};

/// Whether all that the tables name is in them.
bool are_consistent(const pool_tables& tables) {
  const auto is_connection = [&tables](const std::string& name) { return tables.connections.contains(name); };
  const auto is_usable = [&tables](const auto& each) {
    const auto& row = each.second;
    return tables.pools.contains(row.pool) && row.remembered > 0 && orders::are_usable(row.traits);
  };
  const auto has_owner = [&](const auto& each) {
    const auto& claim = each.second;
    return (claim.connection.empty() || is_connection(claim.connection)) &&
           std::ranges::all_of(claim.parts, is_connection, &order_part::connection);
  };
  return std::ranges::all_of(tables.connections, is_usable) && std::ranges::all_of(tables.claims, has_owner) &&
         std::ranges::all_of(tables.pools, [](const auto& each) { return why_unusable(each.second.spec).empty(); });
}

} // namespace

std::uint8_t stored_number_of(conf::pool_durability durability) noexcept {
  return static_cast<std::uint8_t>(std::ranges::find(stored_durabilities, durability) - stored_durabilities.begin() +
                                   1);
}

bool read_durability(std::uint8_t number, conf::pool_durability& durability) noexcept {
  if (number > stored_durabilities.size())
    return false;
  durability = stored_durabilities[number == 0 ? 0 : number - 1U];
  return true;
}

aged_claims claims_of(const pool_tables& tables) {
  aged_claims claims;
  claims.reserve(tables.claims.size());
  tables.claim_order.for_each([&](const std::string& key) { claims.emplace_back(key, tables.claims.at(key)); });
  return claims;
}

void add_claims(pool_tables& tables, aged_claims claims) {
  for (auto& [key, row] : claims)
    if (tables.claims.try_emplace(key, std::move(row)).second)
      tables.claim_order.add(std::move(key));
}

std::string pool_state::checkpoint() const {
  saved_pools saved{const_cast<pool_tables&>(is_), // it is only read
                    shelf_->records->latest_fills(fills_kept),
                    shelf_->records->fill_numbers().second,
                    {},
                    stream()->saved(),
                    orders::saved_transfers(*shelf_->records)};
  for (const auto& [name, kept] : shelf_->ledgers)
    kept.book().write([&items = saved.ledgers[name]](std::string_view item) { items.emplace_back(item); });
  return std::string{checkpoint_mark} + orders::record_of(saved);
}

bool read_checkpoint(std::string_view bytes, saved_pools& saved) {
  return bytes.starts_with(checkpoint_mark) && orders::read_record(bytes.substr(checkpoint_mark.size()), saved);
}

std::optional<pool_state> pool_state::recall(std::string_view checkpoint) {
  return recall([checkpoint](saved_pools& saved) { return read_checkpoint(checkpoint, saved); });
}

std::optional<pool_state> pool_state::recall(const std::function<bool(saved_pools&)>& read) {
  pool_state made;
  saved_pools saved{made.is_};
  if (!read(saved) || made.is_.level != base::level || !are_consistent(made.is_))
    return std::nullopt;
  auto archive = std::make_unique<orders::ledger_archive>();
  for (auto& each : saved.fills)
    archive->fills().recall(std::move(each));
  archive->fills().recall_last(saved.last_fill);
  made.shelf_->records = std::make_shared<orders::order_records>(std::move(archive));
  made.shelf_->records->use_pools();
  made.shelf_->records->publish_orders();
  for (const auto& [name, row] : made.is_.connections) {
    auto book = orders::make_ledger(row.traits, {.ended_max = row.remembered});
    for (const auto& item : saved.ledgers[name])
      if (!book.recall(item))
        return std::nullopt;
    made.shelve(name, std::move(book));
  }
  risk::set_transfers(made.shelf_->records->positions(), made.is_.rules);
  orders::restore_transfers(*made.shelf_->records, saved.transfers);
  made.stream()->restore(std::move(saved.stream));
  return made;
}

} // namespace cafnode::pool

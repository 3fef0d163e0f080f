// Nodes, their shares, and who has which connection.
#include "actors/pool/state/pool_state.hpp"

#include "actors/orders/account_positions.hpp"
#include "actors/orders/order_names.hpp"
#include "actors/orders/order_stream.hpp"
#include "actors/pool/state/forecast_events.hpp"
#include "actors/pool/state/hedge_book.hpp"
#include "actors/pool/state/pool_causes.hpp"
#include "actors/pool/state/reserve_book.hpp"
#include "runtime/base/points.hpp"
#include "runtime/consensus/log/restore_leap.hpp"
#include "runtime/observe/generated/event_fields.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>

namespace cafnode::pool {

namespace {

void widen(session::label_block& block, const session::label_block& by) {
  if (by.instruments.empty())
    return;
  block.from_ms = block.instruments.empty() ? by.from_ms : std::min(block.from_ms, by.from_ms);
  block.until_ms = std::max(block.until_ms, by.until_ms);
  for (const auto& each : by.instruments)
    if (std::ranges::count(block.instruments, each) == 0)
      block.instruments.push_back(each);
  for (const auto& each : by.keys)
    if (!block.names(each))
      block.keys.push_back(each);
  for (const auto& family : by.families)
    if (!block.is_in_family(family))
      block.families.push_back(family);
  block.spare_codes.insert(by.spare_codes.begin(), by.spare_codes.end());
}

bool is_about_orders(const command::any& what) {
  return std::holds_alternative<command::record>(what) || std::holds_alternative<command::sign>(what) ||
         std::holds_alternative<command::bar>(what) || std::holds_alternative<command::split>(what) ||
         std::holds_alternative<command::unwanted>(what) || std::holds_alternative<command::takeover_edit>(what);
}

} // namespace

pool_state::pool_state() : shelf_{std::make_shared<shelf>()} {
  shelf_->records = std::make_shared<orders::order_records>(std::make_unique<orders::ledger_archive>());
  shelf_->records->use_pools();
  shelf_->records->publish_orders();
}

pool_news pool_state::apply(const batch& what, const verdicts& rules) {
  ++is_.applied;
  verdicts_ = &rules;
  is_.has_limits_by_pool = rules.has_limits_by_pool();
  sender_ = what.node;
  news_.has_only_orders = what.number > 1 && std::ranges::all_of(what.commands, is_about_orders);
  if (const auto before = std::exchange(is_.revision, what.revision);
      what.revision >= before + consensus::revision_leap)
    give_up_orders(what.revision >= before + consensus::restore_leap);
  news_.is_taken = what.number == 0 || admit(what);
  if (what.is_unreadable)
    set_aside({}, "it cannot be read");
  if (news_.is_taken)
    for (const auto& each : what.commands)
      std::visit([this](const auto& one) { take(one); }, each);
  hedge_book{is_, *this, news_.events}.finish(what);
  rules.finish_entry(*this, is_);
  is_.has_limits_by_pool = false;
  widen_stream();
  return std::exchange(news_, {});
}

/// Only read-only keys see orders without a key, so a cluster that never had one does not pay for their events.
void pool_state::widen_stream() {
  if (stream()->has_all_orders() || !risk::has_read_only_key(is_.rules))
    return;
  std::vector<std::shared_ptr<const orders::kept_ledger>> ledgers;
  for (const auto& [name, kept] : shelf_->ledgers)
    ledgers.emplace_back(shelf_, &kept);
  stream()->include_all_orders(ledgers);
}

bool pool_state::admit(const batch& what) {
  auto* node = what.number == 1 ? &is_.nodes[what.node] : row_of(is_.nodes, what.node);
  if (node == nullptr)
    return false;
  // A late word of a run that is over has not seen its successor.
  if (what.number == 1 && node->run != what.run && what.seen >= node->enrolled_at) {
    node->run = what.run;
    node->batches = 0;
    node->enrolled_at = is_.applied;
  }
  const bool is_next =
      what.number == node->batches + 1 || (what.number > node->batches && CAFNODE_MUTANT(batch_skipped));
  if (node->run != what.run || !is_next)
    return false;
  node->batches = what.number;
  node->heard_at = is_.applied;
  node->seen = std::max(node->seen, what.seen);
  node->has_lapsed = false;
  if (what.number != 1) // the first batch of a run gives up the connections of the run before
    is_.extension.edits.drop_if([&](const std::string& connection, std::uint64_t epoch) {
      return own(connection, epoch) != nullptr; // their owner was not lost after all
    });
  for (auto& [account, share] : node->shares)
    if (what.seen >= share.since)
      share = {share.granted, share.granted, share.since, 0};
  return true;
}

void pool_state::take(const command::sign& what) {
  if (auto* node = row_of(is_.nodes, sender_))
    node->holders_ended = std::max(node->holders_ended, what.holders_ended);
}

void pool_state::tell(std::string_view kind, std::string subject, std::string cause, observe::field_list fields) {
  news_.events.push_back({0, {}, std::string{kind}, std::move(subject), std::move(cause), {}, std::move(fields)});
}

// -- what cannot be applied -------------------------------------------------------------------------------------------

void pool_state::set_aside(const std::string& pool, const std::string& why) {
  const auto tell_of = [&](const std::string& subject) {
    tell(happened::record_set_aside, subject, fmt::format("entry {} of the pools' log: {}", is_.applied, why),
         event_fields::record_set_aside{.entry = is_.applied, .node = sender_});
  };
  if (is_.pools.contains(pool) || is_.pools.empty())
    return tell_of(pool);
  for (const auto& [name, row] : is_.pools)
    tell_of(name);
}

void pool_state::end_epoch(const std::string& connection) {
  take(command::assign{connection,
                       is_.connections.at(connection).epoch,
                       {},
                       move_cause::failed,
                       "a record of its orders was set aside"});
}

// -- nodes ------------------------------------------------------------------------------------------------------------

void pool_state::take(const command::enrol& what) {
  auto& node = is_.nodes[sender_];
  node.is = what;
  node.said = {};
  enforce(is_.rules.lose_node(sender_, sender_));
  for (auto& [name, row] : is_.connections)
    if (row.node == sender_)
      take(command::assign{name, row.epoch, {}, move_cause::lost, sender_ + " has begun anew"});
}

void pool_state::take(const command::offer& what) {
  is_.nodes[sender_].is.offers = what.offers;
}

void pool_state::take(const command::key_proof& what) {
  std::set<std::uint64_t> in_use;
  for (const auto& [name, pool] : is_.pools)
    in_use.insert(pool.spec.identity);
  for (const auto& [name, node] : is_.nodes)
    for (const auto& offer : node.is.offers)
      in_use.insert(offer.identity);
  if (is_.accounts.size() >= accounts_max)
    std::erase_if(is_.accounts, [&in_use](const auto& each) { return !in_use.contains(each.first); });
  is_.accounts[what.identity] = what.account;
}

void pool_state::take(const command::node_report& what) {
  add_forecast_events(sender_, is_.nodes[sender_].said.outlook, what.outlook, news_.events);
  is_.nodes[sender_].said = what;
}

void pool_state::take(const command::grant& what) {
  auto* node = row_of(is_.nodes, what.node);
  if (node == nullptr || node->has_lapsed)
    return;
  // Until now orders had the shares of their account, and nodes that have not read this go on using those.
  for (const auto& [name, pool] : is_.pools)
    if (const auto& account = pool.spec.account; what.account == orders_of(account) && !is_.has_order_shares(account))
      for (auto& [other, row] : is_.nodes)
        if (const auto* usual = row_of(row.shares, account))
          row.shares[what.account] = *usual;
  auto& share = node->shares[what.account];
  share.granted = std::min(what.share, share.held + is_.free_of(what.account));
  share.held = CAFNODE_MUTANT(share_taken_unseen) ? share.granted : std::max(share.held, share.granted);
  share.since = is_.applied;
}

void pool_state::take(const command::lapse& what) {
  auto* node = row_of(is_.nodes, what.node);
  if (node == nullptr || node->heard_at != what.heard_at)
    return;
  if (!what.is_of_quotas && !CAFNODE_MUTANT(lost_lease_kept))
    enforce(is_.rules.lose_node(what.node, sender_));
  if (what.is_forgotten)
    is_.nodes.erase(what.node);
  else if (!std::exchange(node->has_lapsed, node->has_lapsed || !what.is_of_quotas))
    for (auto& [account, share] : node->shares) {
      const auto left = std::max(session::floor_of(share.held), share.floor);
      share = {left, left, is_.applied, left};
      // A node that is alone cancels with the floor of its account's share, also where orders have had less.
      if (auto* of_orders = row_of(node->shares, orders_of(account)))
        of_orders->floor = std::min(of_orders->held, left);
    }
}

// -- pools ------------------------------------------------------------------------------------------------------------

void pool_state::take(const command::define& what) {
  const auto& spec = what.pool;
  const bool is_timely = what.at_ms >= 0 && what.at_ms <= orders::label_shape::birth_ms_max;
  if (const auto why = is_timely ? why_unusable(spec) : "its time fits into no label"; !why.empty())
    return set_aside(spec.name, fmt::format("the pool {} cannot be defined: {}", spec.name, why));
  auto& pool = is_.pools[spec.name];
  if (!is_.is_one_account(pool.spec.identity, spec.identity) && live_orders(spec.name) != 0)
    return;
  pool.spec = spec;
  for (auto& [name, row] : is_.connections)
    if (row.pool == spec.name)
      positions(spec.account)->join(shelf_->ledgers.at(name));
  for (std::uint32_t number = 1; number <= spec.count; ++number) {
    const auto name = spec.connection(number);
    if (is_.connections.contains(name))
      continue;
    auto& row = is_.connections[name];
    row.pool = spec.name;
    row.number = number;
    row.traits = {name, "pool", spec.label_bytes_max, spec.label_signs, what.at_ms};
    row.remembered = std::max(remembered_of_pool / spec.count, 32U);
    shelve(name, orders::make_ledger(row.traits, {.ended_max = row.remembered}));
  }
}

void pool_state::shelve(const std::string& connection, orders::ledger book) {
  const auto& made =
      shelf_->ledgers.try_emplace(connection, connection, std::move(book), *shelf_->records).first->second;
  shelf_->records->positions().add_ledger(connection, made.book());
  const auto& pool = *is_.spec_named(connection);
  positions(pool.account)->join(made);
  shelf_->live_orders[pool.name] += made.live_count();
}

void pool_state::take(const command::grade& what) {
  auto* pool = row_of(is_.pools, what.pool);
  const auto before = pool != nullptr ? std::exchange(pool->grade, what.now) : what.now;
  const bool is_well = what.now == pool_grade::healthy;
  if (before == what.now || (is_well && before == pool_grade::starting))
    return;
  const auto total = pool->spec.count;
  std::uint32_t healthy = 0;
  std::uint32_t live = 0;
  std::string obstacle = is_.lacks_second_region(pool->spec) ? ", but its orders need a second region" : "";
  for (const auto& [name, row] : is_.connections) {
    if (row.pool != what.pool || row.number > total || !row.said.is_live)
      continue;
    ++live;
    if (row.is_healthy())
      ++healthy;
    else
      obstacle = fmt::format(", but {} can send no order: {}", name, row.said.trouble);
  }
  if (live == 0 && what.now == pool_grade::degraded) // the master's next grade would only tell the same again
    pool->grade = pool_grade::down;
  if (const auto cause = why_not_live(is_, what.pool); !is_well)
    obstacle += fmt::format("{}{}. See `cafctl pool show {}`", cause.empty() ? "" : "; ", cause, what.pool);
  tell(is_well ? happened::recovered : happened::degraded, what.pool,
       fmt::format("{} of {} connections are live{}", live, total, obstacle),
       event_fields::pool_degraded{
           .total_connections = total, .healthy_connections = healthy, .failed_connections = total - healthy});
}

// -- connections ------------------------------------------------------------------------------------------------------

/// Null: it is not the sender's, or not under that epoch.
connection_row* pool_state::own(const std::string& connection, std::uint64_t epoch) {
  auto* row = row_of(is_.connections, connection);
  return row != nullptr && ((row->node == sender_ && row->epoch == epoch) || CAFNODE_MUTANT(stale_tenure_writes))
             ? row
             : nullptr;
}

void pool_state::take(const command::assign& what) {
  auto* row = row_of(is_.connections, what.connection);
  if (row == nullptr || row->epoch != what.epoch || (what.is_planned && row->node.empty()))
    return;
  if (row->is_starting && row->heir.empty() && (what.cause == move_cause::lost || what.cause == move_cause::failed))
    tell(happened::replacement_failed, what.connection, what.why, event_fields::replacement_failed{.node = row->node});
  if (std::exchange(row->hindrance, what.hindrance).empty() && !what.hindrance.empty())
    tell(happened::replacement_failed, what.connection, what.hindrance,
         event_fields::replacement_failed{.node = "none"});
  row->cause = what.cause;
  row->why = what.why;
  if (what.is_planned)
    row->heir = what.node;
  else if (!row->node.empty() || !what.node.empty())
    hand_over(what.connection, *row, what.node, false);
}

void pool_state::take(const command::release& what) {
  if (auto* row = own(what.connection, what.epoch))
    hand_over(what.connection, *row, row->heir, true);
}

void pool_state::hand_over(const std::string& name, connection_row& row, std::string node, bool is_released) {
  news_.has_only_orders = false;
  if (!row.unproven.instruments.empty()) {
    orders::add_direct_orders(row.unproven.found, ledger(name)->book(), row.unproven.last_logged);
    row.unswept = std::exchange(row.unproven, {});
  }
  if (!is_released && !row.said.block.keys.empty())
    inherit_block(name, row);
  if (!is_released)
    widen(row.unswept, row.said.block);
  reserve_book{*this, row}.end(is_released);
  if (!row.node.empty() && !is_released && row.cause != move_cause::retired) {
    tell(happened::lost, name, row.why,
         event_fields::connection_lost{.node = row.node, .orders = ledger(name)->live_count()});
    cover_loss(name, row);
  }
  for (const auto& alarm : std::exchange(row.alarms, {}))
    tell(happened::order_alarm, alarm.subject, alarm.cause,
         event_fields::order_alarm{.label = alarm.label, .order_id = alarm.order_id});
  if (!row.node.empty())
    row.before = row.node;
  ++row.epoch;
  row.records = 0;
  row.node = std::move(node);
  row.heir.clear();
  row.said = {};
  row.was_released = is_released;
  row.is_starting = !row.node.empty();
  change(name, orders::command::lost{});
  note_inherited(name, row);
  if (row.is_starting)
    tell(happened::assigned, name, row.why, event_fields::connection_assigned{.node = row.node, .epoch = row.epoch});
}

void pool_state::take(const command::connection_report& what) {
  auto* row = own(what.connection, what.epoch);
  if (row == nullptr)
    return;
  if (std::exchange(row->said, what).is_live && !what.is_live && row->heir.empty())
    cover_loss(what.connection, *row);
  if (what.is_live) // its gate has taken them over
    is_.extension.edits.drop_if(
        [&](const std::string& connection, std::uint64_t) { return connection == what.connection; });
  if (!what.awaits_marker) {
    row->unproven = {};
  } else if (what.is_swept && !row->unswept.instruments.empty()) {
    row->unproven = row->unswept;
    orders::add_direct_orders(row->unproven.found, ledger(what.connection)->book(), row->unproven.last_logged);
  }
  if (what.is_swept)
    row->unswept = {};
  reserve_book{*this, *row}.follow_report(what.connection);
  if (what.is_proven)
    for (auto& [number, cover] : is_.covers)
      cover.is_wanted = cover.is_wanted && cover.until_proven != what.connection;
  if (what.is_live && std::exchange(row->is_starting, false) && !row->before.empty())
    tell(row->was_released && row->cause != move_cause::failed ? happened::moved : happened::replaced, what.connection,
         row->why, event_fields::replaced{.from = row->before, .to = row->node, .epoch = row->epoch});
}

// -- what is known ----------------------------------------------------------------------------------------------------

std::shared_ptr<const orders::kept_ledger> pool_state::ledger(const std::string& connection) const {
  return {shelf_, &shelf_->ledgers.at(connection)};
}

std::shared_ptr<const orders::order_records> pool_state::records() const {
  return {shelf_, shelf_->records.get()};
}

std::shared_ptr<orders::account_positions> pool_state::positions(const std::string& account) const {
  return {shelf_, &shelf_->records->account(account)};
}

std::shared_ptr<orders::order_stream> pool_state::stream() const {
  return shelf_->records->stream();
}

orders::exposure pool_state::exposure_of(std::string_view pool, std::string_view key,
                                         std::string_view instrument) const {
  auto held = shelf_->records->exposure_of(pool, key, instrument);
  for (const auto& [name, row] : is_.pools)
    if (!key.empty() && name != pool && is_.shares_limit(pool, row))
      risk::add_other_pool(held, is_.rules, *shelf_->records, name, key, instrument);
  return held;
}

std::optional<orders::intent> pool_state::order(const std::string& pool, const std::string& id) const {
  const auto* claimed = is_.claim_of(pool, id);
  return claimed != nullptr && !claimed->connection.empty() ? ledger(claimed->connection)->find(id) : std::nullopt;
}

std::optional<base::numeric> pool_state::forgotten_part(const std::string& pool, const std::string& id) const {
  const auto* claimed = is_.claim_of(pool, id);
  return claimed != nullptr && !claimed->connection.empty() && !order(pool, id) ? std::optional{claimed->filled}
                                                                                : std::nullopt;
}

std::size_t pool_state::live_orders(std::string_view pool) const {
  std::size_t count = 0;
  if (!pool.empty()) {
    const auto* known = row_of(shelf_->live_orders, pool);
    return known != nullptr ? *known : 0;
  }
  for (const auto& [name, of_pool] : shelf_->live_orders)
    count += of_pool;
  return count;
}

} // namespace cafnode::pool

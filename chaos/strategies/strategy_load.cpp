#include "chaos/strategies/strategy_load.hpp"

#include "actors/orders/instrument_book.hpp"
#include "actors/pool/pool_board.hpp"
#include "chaos/run/observer.hpp"
#include "chaos/run/prices.hpp"
#include "chaos/strategies/client_events.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

namespace cafnode::chaos {

namespace {

constexpr std::chrono::milliseconds load_tick{50};
constexpr std::array set_delays{std::chrono::milliseconds{1'200}, std::chrono::milliseconds{3'000}};
constexpr std::int64_t mark_jump_ticks = 2'400; // 2 %: resting buys leave a collar of 4 %

risk::risk_board* board_of(computer& at) {
  return at.node() != nullptr ? at.node()->strategies().board().get() : nullptr;
}

account_rows rows_at(computer& at, const std::string& instrument) {
  const auto& state = at.node()->member()->pools().state;
  const auto& tables = state.tables();
  const auto& account = tables.pools.find(pool_name)->second.spec.account;
  account_rows rows{at.name()};
  std::vector<std::string> pools;
  for (const auto& [name, pool] : tables.pools)
    if (pool.spec.account == account)
      rows.of_pools += state.position_of(pools.emplace_back(name), instrument);
  rows.outside = tables.rules.positions().outside_size({account, instrument}, pools);
  return rows;
}

} // namespace

strategy_load::strategy_load(world& where, const strategy_plan& plan)
    : world_{where}, plan_{plan}, nodes_(where.computers().size()) {}

void strategy_load::set_up() {
  for (const auto& each : world_.computers())
    each->serve_strategies();
  for (const auto& each : plan_.setup)
    operator_.ask(each);
  tick();
}

bool strategy_load::is_ready() const {
  return !traders_.empty() && std::ranges::all_of(traders_, &strategy_trader::may_trade);
}

void strategy_load::begin() {
  auto& agenda = world_.time().agenda();
  begun_ = world_.time().now();
  history_.answers_within_us = plan_.answers_within.count();
  history_.edits_max = world_.plan().edits_max;
  if (history_.answers_within_us != 0)
    history_.timed_from_us = world_.age_us() + std::chrono::microseconds{strategy_plan::warm_after}.count();
  for (const auto& each : plan_.changes)
    agenda.at(*begun_ + each.at, [this, &each] { operator_.ask(each); });
  for (const auto& each : plan_.steps)
    if (each.strategy < traders_.size())
      agenda.at(*begun_ + each.at, [this, &each] { traders_[each.strategy].act(each, partner_of(each.strategy)); });
}

strategy_trader& strategy_load::partner_of(std::size_t strategy) {
  for (std::size_t other = 0; other < traders_.size(); ++other)
    if (other != strategy && plan_.strategies[other].key == plan_.strategies[strategy].key)
      return traders_[other];
  return traders_[strategy];
}

bool strategy_load::is_idle() const {
  return age() > strategy_plan::span && operator_.is_idle() && std::ranges::all_of(traders_, &strategy_trader::is_idle);
}

void strategy_load::tick() {
  world_.time().agenda().at(world_.time().now() + load_tick, [this] { tick(); });
  operator_.tick();
  if (traders_.empty() && !operator_.is_idle())
    return;
  for (const auto& each : plan_.setup)
    if (traders_.empty() && !each.reads_pool.empty())
      copies_.emplace_back(world_, history_, each);
  for (auto& each : copies_)
    each.tick(begun_ && age() < strategy_plan::span);
  while (traders_.size() < plan_.strategies.size())
    traders_.emplace_back(world_, history_, fmt::format("strategy{}", traders_.size()),
                          plan_.strategies[traders_.size()]);
  for (std::size_t node = 0; node < nodes_.size(); ++node)
    watch(node);
  for (auto& each : traders_)
    each.session().tick();
  supply_marks();
  watch_sweep();
  if (age() > strategy_plan::span && operator_.is_idle())
    lift_halts();
}

void strategy_load::watch_absence(std::size_t node) {
  auto& at = *world_.computers()[node];
  auto& known = nodes_[node];
  const auto* tables = at.node() != nullptr ? &at.node()->member()->pools().tables() : nullptr;
  const auto* own = tables != nullptr ? pool::row_of(tables->nodes, at.name()) : nullptr;
  const bool has_restarted = own != nullptr && std::exchange(known.run, own->run) != own->run;
  if (own != nullptr && !has_restarted && at.node()->strategies().is_current()) {
    if (const auto ended = std::exchange(known.absence, std::nullopt))
      history_.absences[*ended].to_us = world_.age_us();
    return;
  }
  if (!known.absence) {
    known.absence = history_.absences.size();
    history_.absences.push_back({node, world_.age_us(), never_us, true});
  }
  history_.absences[*known.absence].has_session &=
      own != nullptr && !has_restarted && std::ranges::any_of(tables->connections, [&at](const auto& each) {
        return each.second.node == at.name() && each.second.said.is_live;
      });
}

void strategy_load::watch_list(std::size_t node) {
  auto& at = *world_.computers()[node];
  const auto* picture = at.node() != nullptr ? &at.node()->member()->pools() : nullptr;
  const auto is_read = [](const auto& each) { return each.second->table() != nullptr; };
  const auto is_own = [&at](const auto& each) { return each.second.node == at.name(); };
  const bool has_list = picture != nullptr && std::ranges::any_of(picture->instruments, is_read);
  // It may have got a connection, and the list, since the last look.
  const bool had_list = std::exchange(nodes_[node].has_list, has_list);
  if (picture != nullptr && !(has_list && had_list) && std::ranges::any_of(picture->tables().connections, is_own))
    history_.without_list.push_back(world_.age_us());
}

/// Each stream that a node publishes is read from its first event.
void strategy_load::watch(std::size_t node) {
  auto& at = *world_.computers()[node];
  auto& known = nodes_[node];
  watch_absence(node);
  watch_list(node);
  const auto start = at.node() != nullptr ? at.starts() : 0;
  if (const auto before = std::exchange(known.start, start); before != 0 && before != start)
    history_.node_ends.push_back({node, world_.age_us(), never_us, known.is_master});
  if (start == 0)
    return;
  for (auto& each : history_.node_ends)
    each.back_us = each.node == node ? std::min(each.back_us, world_.age_us()) : each.back_us;
  known.is_master = at.node()->member()->role() == consensus::node_role::master;
  watch_positions(*board_of(at)->rules());
  const auto stream = board_of(at)->stream();
  if (!stream || stream->id() == 0)
    return;
  if (stream->has_all_orders())
    history_.all_streamed_us = std::min(history_.all_streamed_us, world_.age_us());
  if (known.reader && !known.reader->follows(stream.get())) {
    history_.teeth["stream_reread"] += stream->last({}) != 0 ? 1 : 0;
    known.reader->set_current(false);
    known.reader.reset();
  }
  if (!known.reader)
    known.reader.emplace(history_, at.name(), stream);
  known.reader->read(world_.age_us());
}

/// The operator sets each uncertain position to 0 a little later, and once more in case orders were still open.
void strategy_load::watch_positions(const risk::rule_book& rules) {
  for (const auto& [name, row] : rules.positions().rows()) {
    if (row.number <= positions_seen_ || row.is_certain || row.pool != pool_name ||
        row.instrument != market_of(world_.plan()).instrument)
      continue;
    if (!row.restricts()) {
      history_.doubted.push_back({row.scope, world_.age_us()});
      history_.lines.emplace(world_.age_us(), fmt::format("{} is in doubt by {}", row.scope, row.doubt.to_string()));
      continue;
    }
    history_.uncertain.push_back({row.scope, world_.age_us()});
    history_.lines.emplace(world_.age_us(), fmt::format("{} is uncertain after a {}", row.scope, to_string(row.cause)));
    for (const auto delay : set_delays)
      if (risk::has_position_limit(rules, row.scope, row.instrument))
        world_.time().agenda().at(world_.time().now() + delay, [this, scope = row.scope] {
          operator_.ask({change_kind::set_position, scope});
        });
  }
  positions_seen_ = std::max(positions_seen_, rules.positions().last());
}

void strategy_load::watch_sweep() {
  const auto* picture = picture_of(world_);
  const auto* home = picture != nullptr ? picture->tables().home_of(pool_name) : nullptr;
  auto& sweeps = history_.sweeps;
  const bool was_sweeping = !sweeps.empty() && sweeps.back().second == never_us;
  if (home == nullptr)
    return;
  if (!home->unswept.keys.empty() && !was_sweeping)
    sweeps.emplace_back(world_.age_us(), never_us);
  else if (home->unswept.keys.empty() && was_sweeping)
    sweeps.back().second = world_.age_us();
  if (std::exchange(home_epoch_, home->epoch) != home->epoch && was_sweeping && !home->was_released)
    ++history_.teeth["lost_in_sweep"];
}

void strategy_load::supply_marks() {
  if (age() >= plan_.marks_stop_at && age() < strategy_plan::span)
    return;
  const auto mark = price_at(false, age() >= plan_.mark_jumps_at ? mark_jump_ticks : 0);
  history_.marks.emplace_back(world_.age_us(), mark);
  for (const auto& at : world_.computers()) {
    if (at->node() == nullptr || at->is_frozen(world_.time().now()))
      continue;
    const auto now = at->node()->world().home().timers().now().steady;
    auto& marks = board_of(*at)->marks();
    for (const auto& each : marks.wanted(now))
      if (each.second == market_of(world_.plan()).instrument)
        marks.set(each, mark, now);
  }
}

/// A halt whose answer was lost may take effect after the resume that was meant for it.
void strategy_load::lift_halts() {
  auto& at = *world_.computers().front();
  if (at.node() == nullptr || !at.node()->strategies().is_current())
    return;
  const auto rules = board_of(at)->rules();
  for (const auto& [scope, halt] : rules->halts())
    operator_.ask({change_kind::resume, scope});
}

const strategy_history& strategy_load::at_rest() {
  history_.rest_us = world_.age_us();
  history_.snapshots.clear();
  history_.rows.clear();
  for (std::size_t node = 0; node < nodes_.size(); ++node) {
    watch(node);
    auto& at = *world_.computers()[node];
    const auto stream = at.node() != nullptr ? board_of(at)->stream() : nullptr;
    if (stream && at.node()->strategies().is_current())
      history_.rows.push_back(rows_at(at, std::string{market_of(world_.plan()).instrument}));
    history_.snapshots[at.name()] = stream ? stream->snapshot({}) : orders::stream_snapshot{};
  }
  complete_client_events(history_);
  for (auto& each : traders_)
    each.note_rejections();
  return history_;
}

} // namespace cafnode::chaos

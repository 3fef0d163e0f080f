#include "trading/holdings_reader.hpp"

#include "actors/orders/account_positions.hpp"
#include "actors/orders/instrument_book.hpp"
#include "actors/pool/lone_count.hpp"
#include "actors/risk/account_board.hpp"
#include "actors/risk/forced_shares.hpp"
#include "actors/risk/retired_pools.hpp"
#include "actors/session/depot.hpp"
#include "actors/session/witness_book.hpp"
#include "runtime/base/mirror_map.hpp"

#include <span>

namespace cafnode::trading {

namespace {

constexpr std::chrono::seconds alone_after{1}; // the end of its lease; an election is over sooner

template<class Books>
void add_tables(risk::instrument_tables& to, const Books& books) {
  for (const auto& [exchange, book] : books)
    if (auto table = book->table())
      to.emplace(exchange, std::move(table));
}

/// A retired pool counts for as long as it has an order or a position, or something to hand over.
bool is_forgotten(const risk::holdings& held, const risk::pool_holdings& pool) {
  const bool has_successor = std::ranges::any_of(
      held.pools, [&pool](const auto& other) { return other.account == pool.account && !other.is_retired; });
  return pool.is_retired && pool.orders.empty() &&
         (has_successor ? pool.sizes.empty() && !risk::has_rules_to_hand_over(held, pool) &&
                              !risk::is_implied_pool(*held.rules, pool.name)
                        : std::ranges::all_of(pool.sizes, [](const auto& each) { return each.second.is_zero(); }));
}

/// Without its expiry and its strike, as `BTC---C`.
std::string series_of(std::string_view instrument) {
  std::string series;
  for (std::size_t from = 0; from <= instrument.size(); series += '-') {
    const auto part = instrument.substr(from, instrument.find('-', from) - from);
    series += part.find_first_of("0123456789") == std::string_view::npos ? part : std::string_view{};
    from += part.size() + 1;
  }
  return series;
}

/// An option can expire before any list of this node has had it. Those of one series have the same terms.
std::optional<venues::instrument_rules> rules_of_sibling(const orders::instrument_table& table,
                                                         const std::string& instrument) {
  const auto sibling = std::ranges::find_if(table.all(), [series = series_of(instrument)](const auto& rules) {
    return rules.kind == "option" && rules.unusable.empty() && series_of(rules.name) == series;
  });
  if (sibling == table.all().end())
    return std::nullopt;
  auto rules = *sibling;
  rules.name = instrument;
  rules.expires_ms = 0;
  return rules;
}

/// As risk::sizes_of. True: they have changed.
bool mirror_sizes(risk::holder_sizes& to, const orders::position_table& positions, std::string_view pool) {
  base::map_mirror mirror{to};
  for (const auto& rows : positions.rows_of(pool))
    for (const auto& row : rows.second)
      if (const auto size = row.second.size(); !size.is_zero())
        mirror.add(
            [&](const risk::holder_name& holder) {
              return std::tie(holder.first, holder.second) <=> std::tie(rows.first, row.first);
            },
            [&] {
              return risk::holder_name{rows.first, row.first};
            },
            size);
  return mirror.finish();
}

/// True: they have changed.
bool mirror_profits(risk::profit_book& to, const risk::profit_book& from) {
  base::mirror_map(to.funded_ms, from.funded_ms);
  base::mirror_map(to.charged_ms, from.charged_ms);
  base::mirror_map(to.payments, from.payments);
  base::mirror_map(to.values.contracts, from.values.contracts);
  base::mirror_map(to.values.rates, from.values.rates);
  const bool has_new_prices = base::mirror_map(to.values.prices, from.values.prices);
  return base::mirror_map(to.rows, from.rows) || has_new_prices;
}

/// Gives the pool these sizes, and a size of zero for each other row of its profits.
void mirror_holders(risk::pool_holdings& pool, const risk::holder_sizes& sizes) {
  base::map_mirror mirror{pool.sizes};
  const auto add = [&mirror](const risk::holder_name& holder, base::numeric size) {
    mirror.add([&holder](const risk::holder_name& known) { return known <=> holder; }, [&holder] { return holder; },
               size);
  };
  auto row = pool.profits.rows.begin();
  for (const auto& [holder, size] : sizes) {
    for (; row != pool.profits.rows.end() && row->first <= holder; ++row)
      if (row->first != holder)
        add(row->first, {});
    add(holder, size);
  }
  for (; row != pool.profits.rows.end(); ++row)
    add(row->first, {});
  mirror.finish();
}

/// A copy of the mark prices. What it was asked for is wanted from its end on.
class mark_reader {
public:
  mark_reader(std::shared_ptr<risk::risk_board> board, std::shared_ptr<risk::mark_board> copy, base::time_point now)
      : board_{std::move(board)}, copy_{std::move(copy)}, now_{now} {
    board_->marks().copy_to(*copy_);
  }

  mark_reader(const mark_reader&) = delete;
  mark_reader& operator=(const mark_reader&) = delete;

  ~mark_reader() {
    if (!asked_.empty())
      orders::post_to_trading_thread([board = board_, asked = std::move(asked_), now = now_] {
        for (const auto& instrument : asked)
          board->marks().ask(instrument, now);
      });
  }

  risk::mark_board::reading ask(const std::string& exchange, const std::string& instrument) {
    constexpr std::chrono::seconds asked_again_after{10}; // far less than a mark stays wanted
    name_.first = exchange;
    name_.second = instrument;
    const auto read = copy_->ask(name_, now_);
    if (read.unasked_for >= asked_again_after)
      asked_.push_back(name_);
    return read;
  }

private:
  std::shared_ptr<risk::risk_board> board_;
  std::shared_ptr<risk::mark_board> copy_;
  base::time_point now_;
  risk::mark_board::instrument name_; // keeps its memory
  std::vector<risk::mark_board::instrument> asked_;
};

} // namespace

/// Holdings, and what their large tables were made from.
class holdings_reader::copy {
public:
  struct source {
    risk::holder_sizes sizes;                              // of the ledgers
    std::shared_ptr<const orders::instrument_table> table; // that its contracts are from
    bool has_changed = true;                               // since then
    base::change_stamp of_positions{};
  };

  void put_aside(std::span<risk::pool_holdings> pools) {
    for (auto& pool : pools)
      std::swap(set_aside[pool.name], pool);
  }

  void begin(std::int64_t started_ms) {
    put_aside(held.pools);
    held = {.rules = std::move(held.rules), .started_ms = started_ms};
  }

  /// The reference holds until the next call.
  risk::pool_holdings& add_pool(risk::pool_holdings pool, const orders::position_table& positions,
                                const risk::profit_book& profits) {
    auto& from = sources[pool.name];
    if (const auto found = set_aside.extract(pool.name)) {
      auto* old = &found.mapped();
      from.has_changed = from.has_changed || old->account != pool.account;
      pool.sizes = std::move(old->sizes);
      pool.profits = std::move(old->profits);
      pool.listed = std::move(old->listed);
      pool.ended = std::move(old->ended);
      pool.outside = std::move(old->outside);
    }
    if (std::exchange(from.of_positions, positions.stamp()) != positions.stamp())
      from.has_changed = mirror_sizes(from.sizes, positions, pool.name) || from.has_changed;
    if (std::exchange(pool.profits.stamp, profits.stamp) != profits.stamp)
      from.has_changed = mirror_profits(pool.profits, profits) || from.has_changed;
    pool.profits.last_fill = profits.last_fill;
    return held.pools.emplace_back(std::move(pool));
  }

  /// True: some pools have not been added again.
  bool drop_other_pools() {
    for (const auto& [name, pool] : set_aside)
      sources.erase(name);
    return !std::exchange(set_aside, {}).empty();
  }

  risk::holdings held{.rules = nullptr};
  pool::by_name<risk::pool_holdings> set_aside; // of the last reading, and not in `held`
  std::map<std::string, source> sources;        // by pool
};

holdings_reader::holdings_reader(const account_inputs& inputs)
    : inputs_{inputs}, started_{inputs.clock->now().steady} {}

holdings_reader::~holdings_reader() = default;

std::shared_ptr<const risk::holdings> holdings_reader::read(risk::which_orders which) {
  const auto kept = copies_.lend();
  auto& held = kept->held;
  const auto rules_before = held.rules;
  const auto now = inputs_.risk->accounts().dated(inputs_.clock->now());
  kept->begin(base::to_unix_ms((now + (started_ - now.steady)).wall));
  orders::on_trading_thread([&] {
    held.rules = inputs_.risk->rules();
    for (const auto& report : inputs_.risk->position_reports())
      if (!report.word.empty() && !held.rules->positions().knows(report))
        held.unknown_words[{report.account, report.instrument}] = report.word;
    if (inputs_.pools)
      read_pools(*kept, which);
    else
      read_own(*kept, which);
    if (const auto ledgers = which == risk::which_orders::all ? records() : nullptr)
      for (const auto& [scope, target] : held.rules->standing_targets())
        if (target->stop)
          held.rests[target->number] = risk::amount_left(*target->stop, *ledgers);
  });
  held.has_unknown_rows = std::ranges::any_of(held.rules->positions().rows(),
                                              [](const auto& row) { return !row.second.unknown_word.empty(); });
  bool has_changed = kept->drop_other_pools();
  const auto table_of = [&held](const risk::pool_holdings& pool) {
    const auto* table = pool::row_of(held.tables, pool.exchange);
    return table != nullptr ? *table : nullptr;
  };
  for (auto& pool : held.pools) {
    auto& from = kept->sources.at(pool.name);
    if (std::exchange(from.table, table_of(pool)) != table_of(pool)) {
      pool.listed.clear();
      has_changed = true;
    }
    has_changed = std::exchange(from.has_changed, false) || has_changed;
  }
  if (has_changed) {
    for (auto& pool : held.pools) {
      mirror_holders(pool, kept->sources.at(pool.name).sizes);
      add_contracts(pool, table_of(pool).get());
    }
    risk::apply_forced_shares(held);
  }
  if (has_changed || rules_before != held.rules) {
    for (auto& pool : held.pools)
      pool.outside.clear();
    risk::add_outside(held);
  }
  std::set<std::string> forgotten;
  for (const auto& pool : held.pools)
    if (is_forgotten(held, pool))
      forgotten.insert(pool.name);
  const auto gone =
      std::stable_partition(held.pools.begin(), held.pools.end(),
                            [&forgotten](const risk::pool_holdings& pool) { return !forgotten.contains(pool.name); });
  kept->put_aside({gone, held.pools.end()});
  held.pools.erase(gone, held.pools.end());
  return {kept, &held};
}

std::shared_ptr<const orders::order_records> holdings_reader::records() const {
  return inputs_.pools ? inputs_.pools->read([](const pool::pool_picture& picture) { return picture.state.records(); })
                       : inputs_.records;
}

void holdings_reader::read_pools(copy& into, risk::which_orders which) const {
  auto& to = into.held;
  inputs_.pools->read([&](const pool::pool_picture& picture) {
    const auto& tables = picture.tables();
    to.is_current = picture.has_caught_up && inputs_.clock->now().steady < picture.lease_until;
    to.entry = tables.applied;
    add_tables(to.tables, picture.instruments);
    const auto now = inputs_.risk->accounts().dated(inputs_.clock->now());
    const auto cut = now + (picture.lease_until - now.steady);
    const bool is_alone =
        picture.has_caught_up && picture.lease_until != base::time_point{} && now.steady >= cut.steady + alone_after;
    auto alone = is_alone ? std::optional{pool::count_alone(picture, inputs_.node, base::to_unix_ms(cut.wall),
                                                            base::to_unix_ms(now.wall))}
                          : std::nullopt;
    for (const auto& [name, row] : tables.pools) {
      auto& made = into.add_pool({name, row.spec.exchange, row.spec.account},
                                 alone ? alone->positions : picture.state.records()->positions(),
                                 alone ? alone->profits[name] : row.profits);
      made.alone = alone ? std::optional{alone->accounts[row.spec.account]} : std::nullopt;
      const auto* first = tables.home_of(name);
      made.is_here = first != nullptr && first->node == inputs_.node;
      made.is_retired = row.spec.count == 0;
      made.is_read = made.is_live = made.is_retired;
      made.is_witnessed = true;
      auto& unswept_keys = made.unswept_keys.emplace();
      for (const auto& [connection, each] : tables.connections_like(name))
        if (each.pool == name) {
          const auto ledger = picture.state.ledger(connection);
          risk::add_orders(made, ledger->book(), made.is_retired ? risk::which_orders::all : which);
          // The log has no comparisons. A connection makes one as soon as it is live.
          made.is_read = made.is_read || each.said.is_live || !ledger->book().sums().all().empty();
          made.is_live = made.is_live || each.said.is_live;
          if (const auto* owner = pool::row_of(tables.nodes, each.node);
              owner != nullptr && !each.said.block.instruments.empty())
            made.entry_read = std::min(made.entry_read, owner->seen);
          made.is_complete = made.is_complete && (each.unswept.instruments.empty() || row.spec.count == 0);
          unswept_keys.insert(each.unswept.keys.begin(), each.unswept.keys.end());
          made.is_witnessed = made.is_witnessed && (each.unswept.instruments.empty() || each.said.is_witnessed);
        }
      // The log may still lack what a node has closed without a master.
      if (const auto* witness = pool::row_of(picture.witnesses, row.spec.account))
        made.is_live = made.is_live && !(*witness)->has_closing_orders();
    }
  });
}

void holdings_reader::read_own(copy& into, risk::which_orders which) const {
  auto& to = into.held;
  const auto sessions = inputs_.sessions.lock();
  to.is_current = sessions && inputs_.records;
  if (!to.is_current)
    return;
  add_tables(to.tables, sessions->instruments());
  const auto& records = *inputs_.records;
  std::set<std::string> added;
  const auto add_pool = [&](const std::string& connection, const std::string& account) -> risk::pool_holdings& {
    added.insert(connection);
    const auto* profits = inputs_.strategies->own_profits_of(connection);
    static const risk::profit_book no_profits;
    return into.add_pool({connection, account.substr(0, account.find('/')), account}, records.positions(),
                         profits != nullptr ? *profits : no_profits);
  };
  for (const auto& each : inputs_.board->all()) {
    const auto wanted = sessions->find(each->name());
    if (!wanted || wanted->entry->auth.method == conf::auth_method::none)
      continue;
    auto& made = add_pool(each->name(), each->account());
    made.exchange = each->exchange();
    const auto ledger = each->orders();
    made.is_complete = ledger != nullptr;
    made.is_live = each->is_live();
    if (ledger)
      risk::add_orders(made, ledger->book(), which);
  }
  for (const auto* account : records.accounts()) {
    for (auto& pool : to.pools)
      pool.is_read = pool.is_read && (pool.account != account->name() || account->was_listed());
    for (const auto& connection : account->connections())
      if (!added.contains(connection) && !inputs_.board->find(connection)) {
        auto& made = add_pool(connection, account->name());
        made.is_retired = true;
        for (const auto* kept : records.ledgers_of(connection))
          risk::add_orders(made, kept->book(), risk::which_orders::all);
      }
  }
}

/// What the pool has already stays, so the caller clears it when the table has changed.
void holdings_reader::add_contracts(risk::pool_holdings& pool, const orders::instrument_table* table) {
  const auto is_gone = [&pool](const std::string& instrument) {
    const auto held = pool.sizes.lower_bound({instrument, {}});
    return held == pool.sizes.end() || held->first.first != instrument;
  };
  std::erase_if(pool.ended, is_gone);
  bool has_changed = std::erase_if(pool.listed, [&](const auto& each) { return is_gone(each.first); }) != 0;
  const std::lock_guard guard{mutex_};
  auto& before = contracts_[pool.name];
  const std::string* last = nullptr;
  for (const auto& [holder, size] : pool.sizes) {
    const auto& instrument = holder.first;
    if (const auto* previous = std::exchange(last, &instrument); previous != nullptr && *previous == instrument)
      continue;
    const auto* listed = table != nullptr ? table->find(instrument) : nullptr;
    const auto* price = risk::entry_of(pool.profits.values.prices, instrument);
    const bool is_delivered = price != nullptr && price->is_final; // this node's list can be an hour old
    if (is_delivered ||
        (listed != nullptr ? listed->state == venues::instrument_state::over : table != nullptr && table->complete()))
      pool.ended.insert(pool.ended.end(), instrument);
    else
      pool.ended.erase(instrument);
    if (pool.listed.contains(instrument))
      continue;
    listed = listed != nullptr ? listed : pool::row_of(before, instrument);
    if (listed != nullptr && listed->unusable.empty())
      has_changed = pool.listed.try_emplace(instrument, *listed).second;
    else if (listed == nullptr && table != nullptr && !pool.profits.values.contracts.contains(instrument))
      if (auto rules = rules_of_sibling(*table, instrument))
        has_changed = pool.listed.try_emplace(instrument, std::move(*rules)).second;
  }
  if (has_changed || pool.listed.empty())
    before = pool.listed;
  if (before.empty())
    contracts_.erase(pool.name);
}

risk::heard_marks holdings_reader::marks(bool* is_loading) const {
  const auto now = inputs_.clock->now();
  const auto reader = std::make_shared<mark_reader>(inputs_.risk, marks_.lend(), now.steady);
  const auto fresh = [reader, is_loading](const std::string& exchange, const std::string& instrument) {
    const auto read = reader->ask(exchange, instrument);
    if (read.is_coming && is_loading != nullptr)
      *is_loading = true;
    return read.mark;
  };
  const auto latest = [reader, now,
                       board = inputs_.risk](const std::string& exchange,
                                             const std::string& instrument) -> std::optional<risk::dated_price> {
    const auto read = reader->ask(exchange, instrument);
    const auto mark = read.mark ? read.mark : read.old_mark;
    if (!mark)
      return std::nullopt;
    // It is dated only now, since the caller may have found a confirmed time after this reader was made.
    return risk::dated_price{*mark, base::to_unix_ms(board->accounts().dated(now).wall) -
                                        std::chrono::floor<std::chrono::milliseconds>(read.age).count()};
  };
  const auto best = [reader](const std::string& exchange, const std::string& instrument, venues::side side) {
    const auto [bid, ask] = reader->ask(exchange, instrument).best;
    return side == venues::side::sell ? bid : ask;
  };
  return {fresh, latest, best};
}

risk::heard_marks holdings_reader::marks_at_hand() const {
  const auto copied = marks_.lend();
  inputs_.risk->marks().copy_to(*copied);
  return {[copied, now = inputs_.clock->now()](const std::string& exchange, const std::string& instrument) {
            return copied->ask({exchange, instrument}, now.steady).mark;
          },
          [](const std::string&, const std::string&) { return std::optional<risk::dated_price>{}; }};
}

} // namespace cafnode::trading

#include "actors/risk/position_book.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <utility>

namespace cafnode::risk {

namespace {

/// A list of positions can be dated so much later than a trade that it lacks.
constexpr std::int64_t listing_slack_ms = 3'000;
/// What is no older than this belongs to the latest expiry.
constexpr std::int64_t young_ms = 12 * 3'600'000;

std::string row_name(std::string_view scope, std::string_view pool, std::string_view instrument) {
  return fmt::format("{} {} {}", scope, pool, instrument);
}

bool is_plain(const position_entry& row) noexcept {
  return row.is_certain && row.correction.is_zero();
}

/// A difference has no ID. It is a known move if it is as large, and began before that move was found.
bool is_same_move(const position_book::move& known, const command::position_moved& what) {
  if (known.account != what.account || known.instrument != what.instrument)
    return false;
  if (!what.id.empty())
    return known.id == what.id;
  return known.change == what.change && what.since_ms < known.at_ms + (known.id.empty() ? 0 : listing_slack_ms);
}

} // namespace

std::string_view to_string(position_cause cause) noexcept {
  constexpr std::array<std::string_view, 9> words{
      "liquidation", "deleveraging", "settlement", "difference", "settlement", "set", "difference", "set", "set"};
  const auto place = static_cast<std::size_t>(cause);
  return place < words.size() ? words.at(place) : "difference";
}

std::string position_name(std::string_view instrument, std::string_view pool) {
  return fmt::format("{} in {}", instrument, pool);
}

const position_book::move* position_book::find_move(const command::position_moved& what) const {
  const auto found = std::ranges::find_if(moves_, [&what](const move& each) { return is_same_move(each, what); });
  return found == moves_.end() ? nullptr : &*found;
}

std::int64_t position_book::remembered_since_ms() const noexcept {
  return moves_.size() < moves_kept ? 0 : moves_.front().at_ms;
}

bool position_book::remember(const command::position_moved& what) {
  if (knows(what))
    return false;
  moves_.push_back({what.account, what.instrument, what.id, what.change, what.at_ms});
  // Each change of the rules copies them, so the higher bound serves only the latest expiry.
  while (moves_.size() > (moves_.front().at_ms > what.at_ms - young_ms ? young_moves_kept : moves_kept))
    moves_.pop_front();
  return true;
}

position_entry* position_book::touch(const position_holder& holder, const std::string& instrument) {
  auto name = row_name(holder.scope, holder.pool, instrument);
  if (rows_.size() >= rows_max && !rows_.contains(name))
    return nullptr;
  auto& row = rows_.try_emplace(std::move(name), position_entry{holder.scope, holder.pool, instrument}).first->second;
  row.number = ++last_;
  return &row;
}

/// Strategies learn from these rows that their positions have expired, and a chain expires at once. So the book
/// keeps the rows of the latest expiry, in at most half of its places.
void position_book::drop_plain_rows() {
  std::vector<decltype(rows_)::const_iterator> plain;
  std::int64_t latest_ms = 0;
  for (auto row = rows_.begin(); row != rows_.end(); ++row)
    if (is_plain(row->second)) {
      plain.emplace_back(row);
      latest_ms = std::max(latest_ms, row->second.at_ms);
    }
  if (plain.size() <= plain_rows_max)
    return;
  const auto by_age = [](const auto& row) { return row->second.number; };
  const auto is_young = [latest_ms](const auto& row) {
    return row->second.cause == position_cause::expiry && row->second.at_ms > latest_ms - young_ms;
  };
  if (plain.size() <= rows_max / 2)
    std::erase_if(plain, is_young);
  std::ranges::sort(plain, {}, by_age);
  const auto kept = plain.size() > rows_max / 2 ? rows_max / 2 : plain_rows_max;
  for (std::size_t place = 0; place + kept < plain.size(); ++place)
    rows_.erase(plain[place]);
}

bool position_book::mark(const position_holder& holder, const command::position_moved& what) {
  const bool has_expired = what.cause == position_cause::expiry;
  auto* row = touch(holder, what.instrument);
  if (row == nullptr)
    return has_expired;
  row->is_certain = has_expired;
  row->cause = what.cause;
  row->change = what.change;
  row->at_ms = what.at_ms;
  if (!what.word.empty())
    row->unknown_word = what.word;
  if (has_expired) {
    row->correction = row->doubt = {};
    row->unknown_word.clear();
    drop_plain_rows();
  }
  return true;
}

bool position_book::correct(const command::set_position& what, base::numeric by) {
  auto* row = touch({what.scope, what.pool}, what.instrument);
  if (row == nullptr)
    return false;
  row->correction += by;
  row->doubt = {};
  row->unknown_word.clear();
  row->is_certain = true;
  row->cause = position_cause::set;
  row->change = by;
  row->at_ms = what.at_ms;
  drop_plain_rows();
  return true;
}

bool position_book::apply(const row_change& change, position_cause cause) {
  auto* row = touch(change.holder, change.instrument);
  if (row == nullptr)
    return false;
  row->correction += change.share;
  row->doubt = change.doubt.value_or(row->doubt);
  if (!row->restricts()) {
    row->is_certain = row->doubt.is_zero();
    row->cause = row->is_certain ? cause : position_cause::trade;
    row->change = change.trade.change;
    row->at_ms = change.trade.at_ms;
  }
  drop_plain_rows();
  return true;
}

std::optional<std::size_t> position_book::replace_pool(const command::pool_replaced& what) {
  std::map<std::pair<std::string, std::string>, base::numeric> sizes; // by key and instrument
  for (const auto& row : what.held)
    sizes[{row.key, row.instrument}] += row.size;
  for (const auto& [name, row] : rows_)
    if (row.pool == what.from)
      sizes.try_emplace({std::string{key_in(row.scope)}, row.instrument});
  const auto holder_in = [](const std::string& pool, const std::string& key) {
    return position_holder{key.empty() ? pool_scope(pool) : key_scope(key), pool};
  };
  std::erase_if(sizes, [&](const auto& each) {
    const auto* row = find(holder_in(what.from, each.first.first).scope, what.from, each.first.second);
    return each.second.is_zero() && (row == nullptr || row->is_certain);
  });
  if (!has_room_for(2 * sizes.size()))
    return std::nullopt;
  for (const auto& [holder, size] : sizes) {
    auto& from = *touch(holder_in(what.from, holder.first), holder.second);
    auto& to = *touch(holder_in(what.to, holder.first), holder.second);
    if (to.is_certain || from.restricts())
      to.cause = from.is_certain ? position_cause::set : from.cause;
    to.is_certain = std::exchange(from.is_certain, true) && to.is_certain;
    to.doubt += std::exchange(from.doubt, {});
    if (!from.unknown_word.empty())
      to.unknown_word = std::exchange(from.unknown_word, {});
    from.cause = position_cause::set;
    from.correction += from.change = -size;
    to.correction += to.change = size;
    from.at_ms = to.at_ms = what.at_ms;
  }
  successors_.erase(what.to);
  if (successors_.size() >= successors_max)
    successors_.erase(successors_.begin());
  successors_[what.from] = what.to;
  return sizes.size();
}

std::string_view position_book::successor_of(std::string_view pool) const {
  const auto found = successors_.find(pool);
  return found == successors_.end() ? std::string_view{} : found->second;
}

/// An entry that holds nothing only tells repeated trades from new ones, so the oldest of those makes room.
outside_entry* position_book::open_outside(const account_instrument& place) {
  if (const auto known = outside_.find(place); known != outside_.end())
    return &known->second;
  const auto is_empty = [](const auto& each) { return each.second.beside.is_zero(); };
  if (static_cast<std::size_t>(std::ranges::count_if(outside_, is_empty)) >= plain_rows_max)
    outside_.erase(std::ranges::min_element(outside_, {}, [&is_empty](const auto& each) {
      return std::pair{!is_empty(each), std::max(each.second.read_ms, each.second.traded_ms)};
    }));
  return outside_.size() < rows_max ? &outside_[place] : nullptr;
}

base::numeric position_book::outside_size(const account_instrument& place, std::vector<std::string> pools) const {
  base::numeric size;
  if (const auto known = outside_.find(place); known != outside_.end()) {
    size = known->second.beside;
    for (const auto& pool : known->second.pools)
      if (std::ranges::count(pools, pool) == 0)
        pools.push_back(pool);
  }
  for (const auto& pool : pools)
    size += -correction(pool_scope(pool), pool, place.second);
  return size;
}

const position_entry* position_book::find(std::string_view scope, std::string_view pool,
                                          std::string_view instrument) const {
  const auto found = rows_.empty() ? rows_.end() : rows_.find(row_name(scope, pool, instrument));
  return found == rows_.end() ? nullptr : &found->second;
}

base::numeric position_book::correction(std::string_view scope, std::string_view pool,
                                        std::string_view instrument) const {
  const auto* row = find(scope, pool, instrument);
  return row != nullptr ? row->correction : base::numeric{};
}

base::numeric position_book::doubt_at_worst(std::string_view scope, std::string_view pool, std::string_view instrument,
                                            bool is_buy) const {
  const auto* row = find(scope, pool, instrument);
  if (row == nullptr)
    return {};
  return is_buy ? std::max(row->doubt, base::numeric{}) : std::min(row->doubt, base::numeric{});
}

} // namespace cafnode::risk

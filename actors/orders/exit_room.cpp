#include "actors/orders/exit_room.hpp"

#include "actors/orders/kept_ledger.hpp"
#include "runtime/base/points.hpp"

#include <fmt/format.h>

namespace cafnode::orders {

namespace {

/// The open orders that matter to an exit.
struct orders_at_stake {
  open_uses own_exits{};
  numeric own_entries{};
  numeric all_entries{};

  void add(const exposure_book& open, std::string_view key, const order_terms& exit) {
    const auto entry_side = exit.side == venues::side::buy ? venues::side::sell : venues::side::buy;
    const auto own = open.of(key, exit.instrument);
    own_exits += own.uses_of(exit.side);
    own_entries += own.uses_of(entry_side).entries;
    all_entries += open.of({}, exit.instrument).uses_of(entry_side).entries;
    if (!key.empty())
      return;
    for (const auto& [other_key, rows] : open.by_key()) // the row without a key has the orders of all
      if (const auto row = rows.find(exit.instrument); !other_key.empty() && row != rows.end()) {
        const auto& exits = row->second.uses_of(exit.side);
        own_exits += {{}, -exits.immediate_exits, -exits.resting_exits};
        own_entries += -row->second.uses_of(entry_side).entries;
      }
  }
};

numeric fills_beyond(const ledger& newer, const ledger& logged, std::string_view key, std::string_view instrument) {
  return newer.sums().of(key, instrument) - logged.sums().of(key, instrument);
}

} // namespace

void side_holders::add(std::string_view key, numeric size) noexcept {
  const auto closable = side_ == venues::side::sell ? size : -size;
  without_key_ += key.empty() ? closable : -closable;
  if (!key.empty() && key == key_)
    of_key_ += closable;
  else if (!key.empty() && closable > numeric{})
    do_other_keys_hold_ = true;
}

std::optional<exit_room> room_for_exit(const account_books& account, std::string_view key, const order_terms& exit,
                                       bool has_partner) {
  side_holders holders{key, exit.side};
  orders_at_stake open;
  holders.add({}, account.outside);
  for (const auto& pool : account.pools) {
    const kept_ledger* outdated = nullptr;
    for (const auto* kept : account.records.ledgers_of(pool)) {
      const bool is_outdated =
          account.newer != nullptr && account.newer != kept && account.newer->name() == kept->name();
      outdated = is_outdated ? kept : outdated;
      open.add((is_outdated ? account.newer : kept)->book().exposures(), key, exit);
    }
    auto rows = account.records.positions().rows_of(pool, exit.instrument);
    if (outdated != nullptr) {
      rows[{}].filled += fills_beyond(account.newer->book(), outdated->book(), {}, exit.instrument);
      for (const auto& [holder, sizes] : account.newer->book().sums().by_key())
        rows[holder].filled += fills_beyond(account.newer->book(), outdated->book(), holder, exit.instrument);
    }
    for (const auto& [holder, row] : rows)
      holders.add(holder, row.size());
  }
  if ((!holders.do_others_hold() && open.all_entries == open.own_entries) || CAFNODE_MUTANT(exit_not_cut))
    return std::nullopt;
  if (exit.trigger)
    return exit_room{holders.own(), holders.own() + open.own_entries};
  const auto taken = has_partner          ? numeric{}
                     : is_immediate(exit) ? open.own_exits.immediate_exits
                                          : open.own_exits.immediate_exits + open.own_exits.resting_exits;
  return exit_room{holders.own(), std::max(numeric{}, holders.own() - taken), open.own_entries > numeric{}};
}

std::string beyond_holder_text(std::string_view key, const order_terms& exit, const exit_room& room) {
  return fmt::format("{} holds {} of {} on that side{}, and this order would close what others hold{}",
                     key.empty() ? "the operator" : fmt::format("the key {}", key), room.held.to_string(),
                     exit.instrument,
                     room.most >= room.held ? "" : ", of which its other exits leave " + room.most.to_string(),
                     room.most >= room.held ? ". `cafctl position set` gives a holding to a key"
                                            : ": cancel or edit one of those exits");
}

} // namespace cafnode::orders

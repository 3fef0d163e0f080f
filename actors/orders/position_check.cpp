#include "actors/orders/position_check.hpp"

#include "runtime/base/points.hpp"

#include <algorithm>
#include <optional>
#include <utility>

namespace cafnode::orders {

namespace {

using base::numeric;

constexpr std::size_t trades_named = 20;
constexpr std::size_t told_max = 1000;
constexpr std::uint32_t changes_awaited_max = 3;      // comparisons in a row: others may never stop trading
constexpr std::int64_t position_dated_within_ms = 50; // after the trade that changed it

numeric size_in(const position_sizes& all, std::string_view instrument) {
  const auto found = all.find(instrument);
  return found == all.end() ? numeric{} : found->second;
}

bool moves(const own_positions& before, const own_positions& after, std::string_view instrument) {
  return size_in(before.sizes, instrument) != size_in(after.sizes, instrument) ||
         before.unsettled.contains(instrument) || after.unsettled.contains(instrument);
}

std::set<std::string> names_in(const auto&... all) {
  std::set<std::string> names;
  const auto add = [&names](const auto& some) {
    auto next = names.begin(); // both are sorted
    for (const auto& each : some)
      next = std::next(names.insert(next, each.first));
  };
  (add(all), ...);
  return names;
}

/// Trades in a row, from `begin` up to `end`.
struct run {
  std::size_t begin = 0;
  std::size_t end = 0;
};

/// The trades that make up a change from one comparison to the next. Those close to either may belong to it or not.
std::optional<run> find_run(const std::vector<unknown_trade>& trades, numeric change, std::int64_t from_ms,
                            std::int64_t to_ms, std::int64_t slack_ms) {
  std::map<numeric, std::size_t> begins; // by what all trades before add up to
  numeric sum;
  bool may_begin = true;
  for (std::size_t i = 0; i <= trades.size(); ++i) {
    if (may_begin)
      begins.emplace(sum, i);
    const bool may_end = i == trades.size() || trades[i].at_ms >= to_ms - slack_ms;
    if (const auto begin = begins.find(sum - change); may_end && begin != begins.end())
      return run{begin->second, i};
    if (i == trades.size())
      break;
    may_begin = may_begin && trades[i].at_ms <= from_ms + slack_ms;
    sum = sum + trades[i].change;
  }
  return std::nullopt;
}

/// Removes the trades before that time, and gives the sum of those that a ledger of ours has yet to learn.
numeric take_earlier(std::vector<unknown_trade>& trades, std::int64_t before_ms) {
  numeric ours;
  for (const auto& each : trades)
    ours = ours + (each.is_ours && each.at_ms < before_ms ? each.change : numeric{});
  std::erase_if(trades, [before_ms](const unknown_trade& each) { return each.at_ms < before_ms; });
  return ours;
}

bool has_fill_until(const std::vector<unknown_trade>& trades, std::int64_t until_ms) {
  return std::ranges::any_of(trades,
                             [until_ms](const auto& each) { return each.is_in_ledger && each.at_ms <= until_ms; });
}

/// The sum of the fills that the ledgers have learned since the agreement, and that are older than the agreement.
numeric late_fills(const std::vector<unknown_trade>& trades, const position_check::line& of) {
  numeric since;
  for (const auto& each : trades)
    since = since + (each.is_in_ledger && each.at_ms > of.agreed_ms ? each.change : numeric{});
  return has_fill_until(trades, of.agreed_ms) ? of.ours - of.ours_agreed - since : numeric{};
}

/// What a baseline may hold of our fills if its list was dated too early, as by a guess of the exchange's clock: one
/// sum for each fill just after it. Empty if the positions have agreed again since.
std::vector<numeric> fills_near_baseline(const std::vector<unknown_trade>& trades, const position_check::line& of) {
  constexpr std::int64_t early_max_ms = 500; // the guess is behind by a round trip at most
  std::vector<numeric> sums;
  auto sum = late_fills(trades, of);
  for (const auto& each : trades)
    if (of.agreed_ms == of.baseline_ms && each.is_in_ledger && each.at_ms > of.baseline_ms &&
        each.at_ms <= of.baseline_ms + early_max_ms)
      sums.push_back(sum = sum + each.change);
  return sums;
}

/// Whether a list of the trades from `from_ms` on ends before one that is known. The positions were read before it, so
/// they are read once more after it has caught up.
bool must_catch_up(position_check::line& of, const std::vector<unknown_trade>& trades, std::int64_t from_ms,
                   const unknown_trade& latest_fill, std::int64_t listed_ms) {
  const auto lacks = [&](std::int64_t at_ms, std::string_view id) {
    return at_ms > from_ms &&
           std::ranges::none_of(trades, [&](const auto& each) { return each.at_ms >= at_ms || each.trade_id == id; });
  };
  // Funding dates a position anew without a trade, so that date is waited for only as long as a list may lag.
  const bool lacks_baseline = listed_ms < of.held_since_ms + position_check::late_trades_ms &&
                              lacks(of.held_since_ms - position_dated_within_ms, {});
  const bool is_behind = (lacks(latest_fill.at_ms, latest_fill.trade_id) || lacks(of.told_ms, {}) || lacks_baseline) &&
                         !CAFNODE_MUTANT(stale_positions_trusted);
  if (!std::exchange(of.was_behind, is_behind) && !is_behind)
    return false;
  of.looks_back_at = of.looks_back_at != 0 ? of.differed + 1 : 0;
  return true;
}

/// A position that is dated after the list which showed it has changed before the exchange's clock was set back. The
/// trade of that date is in the baseline, and must not stand between the trades that have followed it.
void date_into_baseline(std::vector<unknown_trade>& trades, const position_check::line& of) {
  if (of.baseline_ms == 0 || of.held_since_ms <= of.baseline_ms)
    return;
  for (auto& trade : trades)
    if (!trade.is_ours && trade.at_ms > of.baseline_ms && trade.at_ms <= of.held_since_ms &&
        trade.at_ms >= of.held_since_ms - position_dated_within_ms)
      trade.at_ms = of.baseline_ms;
  std::ranges::stable_sort(trades, {}, &unknown_trade::at_ms);
}

/// The trades of others that make up a change, wherever they stand among those that have explained none yet.
std::vector<unknown_trade> find_untold(std::vector<unknown_trade> trades, numeric change,
                                       const position_check::line& of, std::int64_t from_ms) {
  std::erase_if(trades, [&](const unknown_trade& each) {
    return each.is_ours || each.at_ms < from_ms || std::ranges::find(of.told, each.trade_id) != of.told.end();
  });
  const auto made = trades.empty() ? std::nullopt : find_run(trades, change, trades.back().at_ms, 0, 0);
  if (!made)
    return {};
  return {trades.begin() + static_cast<std::ptrdiff_t>(made->begin),
          trades.begin() + static_cast<std::ptrdiff_t>(made->end)};
}

/// Whether to compare again once the ledgers have learned the fills among `trades` that they lack. A stale agreement
/// can hide such fills together with trades of others. It waits once, and longer only while the two make up the change.
bool awaits_fills(const std::vector<unknown_trade>& trades, numeric change, const position_check::line& of,
                  std::int64_t from_ms) {
  numeric lacking;
  for (const auto& each : trades)
    lacking = lacking + (each.is_ours && !each.is_in_ledger ? each.change : numeric{});
  return !lacking.is_zero() && (of.looks_back_at == 0 || !find_untold(trades, change - lacking, of, from_ms).empty());
}

/// Our last fills before the baseline, as one trade at the time of the first, if the list that the baseline was taken
/// from must have lacked them: they make up the change, alone or with trades of others.
std::optional<unknown_trade> find_unlisted(const std::vector<unknown_trade>& trades, numeric change,
                                           const position_check::line& of, std::int64_t from_ms) {
  unknown_trade all;
  for (auto at = trades.rbegin(); at != trades.rend() && at->at_ms >= from_ms; ++at) {
    if (!at->is_in_ledger || at->at_ms > of.baseline_ms)
      continue;
    all.change = all.change + at->change;
    all.at_ms = at->at_ms;
    if (!all.change.is_zero() &&
        (all.change == change || !find_untold(trades, change - all.change, of, from_ms).empty()))
      return all;
  }
  return std::nullopt;
}

void note_told(position_check::line& of, const unknown_trade& trade) {
  if (of.told.size() >= told_max)
    of.told.erase(of.told.begin(), of.told.begin() + told_max / 2);
  of.told.push_back(trade.trade_id);
  of.told_ms = std::max(of.told_ms, trade.at_ms);
}

} // namespace

void position_check::settle(line& of, std::int64_t at_ms) {
  of.agreed_ms = at_ms;
  of.since_ms = of.since_ms == 0 ? at_ms : of.since_ms;
  of.differed = 0;
  of.has_own_fill = false;
  of.looks_back_at = 0;
  of.was_behind = false;
  of.ours_agreed = of.ours;
}

void position_check::compare(const own_positions& before, const listed_positions& listed, const own_positions& after) {
  doubted_.clear();
  // An order of a combination trades in other instruments than its own.
  const bool may_have_legs = !std::ranges::all_of(after.traded, listed.has_positions);
  const auto left_out = std::exchange(left_out_, {});
  for (const auto& name : names_in(lines_, listed.sizes, after.sizes)) {
    if (!listed.has_positions(name)) { // or it has expired, and what was held of it was settled
      changed_ = lines_.erase(name) > 0 || changed_;
      if (!size_in(after.sizes, name).is_zero())
        left_out_.insert(name);
      continue;
    }
    // What is new was listed by nobody before: there was nothing then. An instrument that was left out, as while the
    // instrument list was not read yet, has never agreed.
    const auto agreed_ms = left_out.contains(name) ? 0 : listed_ms_;
    auto& each = lines_.try_emplace(name, line{{}, {}, {}, agreed_ms, agreed_ms, 0}).first->second;
    const auto beside_before = each.exchange - each.ours;
    each.exchange = size_in(listed.sizes, name);
    const auto ours_before = std::exchange(each.ours, size_in(after.sizes, name));
    each.has_own_fill = each.has_own_fill || each.ours != ours_before;
    if (moves(before, after, name))
      continue;
    const auto beside = each.exchange - each.ours;
    const bool is_first = each.agreed_ms == 0;
    const bool is_traded = may_have_legs || after.traded.contains(name);
    const bool is_free = is_first && each.ours.is_zero() && !is_traded; // nothing of it can be ours
    if (is_free)
      each.beside = beside;
    if (is_first) {
      const auto changed = listed.changed_ms.find(name);
      each.baseline_ms = listed.at_ms;
      each.held_since_ms = changed == listed.changed_ms.end() || beside.is_zero() ? 0 : changed->second;
    }
    if (beside == each.beside && (!is_first || is_free || each.differed > 0)) {
      const bool is_guessed = is_traded && (is_first || each.is_guessed);
      changed_ = changed_ || is_first || is_guessed != each.is_guessed;
      each.is_guessed = is_guessed;
      settle(each, listed.at_ms);
    } else if (is_first) { // what the account holds from before, if it is the same the next time
      each.beside = beside;
      each.differed = 1;
    } else if (++each.differed > 1) {
      each.since_ms = 0;
      // The trade behind a change since the last comparison may not be listed yet.
      each.was_behind = each.was_behind || (beside != beside_before && each.differed <= changes_awaited_max);
      doubted_.push_back(name);
    }
  }
  listed_ms_ = listed.at_ms;
  std::erase_if(lines_, [](const auto& each) {
    const auto& of = each.second;
    return of.agreed_ms != 0 && of.differed == 0 && of.exchange.is_zero() && of.ours.is_zero() && of.beside.is_zero();
  });
}

std::int64_t position_check::trades_from_ms(std::string_view instrument) const {
  const auto found = lines_.find(instrument);
  if (found == lines_.end())
    return listed_ms_;
  const auto& of = found->second;
  const bool looks_back = of.looks_back_at != 0 && of.looks_back_at == of.differed;
  return std::max<std::int64_t>(0, of.agreed_ms - slack_ms_ - (looks_back ? look_back_ms : late_trades_ms));
}

position_finding position_check::explain(const std::string& instrument, std::vector<unknown_trade> trades,
                                         const own_positions& now, const unknown_trade& latest_fill) {
  position_finding found;
  found.instrument = instrument;
  const auto at = lines_.find(instrument);
  if (at == lines_.end() || now.unsettled.contains(instrument) ||
      size_in(now.sizes, instrument) != at->second.ours) // a fill came meanwhile
    return found;
  // A buy and a sell may have come meanwhile, which leave the size as it was.
  const auto is_later = [this](const unknown_trade& trade) { return trade.is_in_ledger && trade.at_ms > listed_ms_; };
  if (is_later(latest_fill) || std::ranges::any_of(trades, is_later))
    return found;
  auto& of = at->second;
  std::ranges::stable_sort(trades, {}, &unknown_trade::at_ms);
  if (must_catch_up(of, trades, trades_from_ms(instrument), latest_fill, listed_ms_))
    return found;
  date_into_baseline(trades, of);
  return explain_by(of, std::move(trades), std::move(found));
}

position_finding position_check::explain_by(line& of, std::vector<unknown_trade> trades, position_finding found) {
  const auto change = of.exchange - of.ours - of.beside;
  const auto untold_from_ms = of.agreed_ms - slack_ms_ - late_trades_ms;
  auto untold = find_untold(trades, change, of, untold_from_ms);
  const bool lacks_fills = untold.empty() && awaits_fills(trades, change, of, untold_from_ms);
  const auto unlisted = find_unlisted(trades, change, of, untold_from_ms);
  if (of.looks_back_at == 0)
    take_earlier(trades, of.agreed_ms - slack_ms_);
  // An agreement that lacked a fill of ours was chance: it lacked earlier trades too, which offset the fill.
  const auto late = of.looks_back_at != 0 ? late_fills(trades, of) : numeric{};
  const bool may_be_in_baseline = !late.is_zero() && has_fill_until(trades, of.baseline_ms);
  auto in_baseline = of.looks_back_at != 0 ? fills_near_baseline(trades, of) : std::vector<numeric>{};
  std::erase_if(trades, [](const unknown_trade& each) { return each.is_in_ledger; });
  const auto makes_up = [&](numeric sum) { return find_run(trades, sum, of.agreed_ms, listed_ms_, slack_ms_); };
  const bool needs_earlier = !late.is_zero() && makes_up(change);
  // A node that lags behind the cluster's log takes fills of other nodes for what the account held before.
  if (may_be_in_baseline)
    in_baseline.insert(in_baseline.begin(), late);
  if (const auto held =
          std::ranges::find_if(in_baseline, [&](numeric sum) { return makes_up(change + sum).has_value(); });
      held != in_baseline.end() && !makes_up(change)) {
    of.beside = of.beside - *held;
    of.ours_agreed = of.ours_agreed + *held;
    changed_ = true;
    return found;
  }
  const auto own_earlier =
      of.looks_back_at != 0 && !needs_earlier ? take_earlier(trades, of.agreed_ms - slack_ms_) : numeric{};
  auto made = makes_up(change);
  const bool may_have_earlier = of.looks_back_at == 0 && of.has_own_fill && !of.is_guessed;
  const bool has_earlier = !own_earlier.is_zero() && makes_up(change - own_earlier);
  if (!made && (may_have_earlier || has_earlier || lacks_fills)) {
    of.looks_back_at = of.differed + 1;
    return found;
  }
  if (!made && !untold.empty() && !of.is_guessed) {
    trades = std::move(untold);
    made = run{0, trades.size()};
  }
  if (!made && unlisted && !of.is_guessed) {
    of.beside = of.beside + unlisted->change;
    of.baseline_ms = unlisted->at_ms - 1; // they explain nothing twice
    changed_ = true;
    return found;
  }
  const auto later = std::find_if(trades.begin(), trades.end(),
                                  [&of](const unknown_trade& each) { return each.at_ms > of.agreed_ms; });
  const auto part = made.value_or(run{static_cast<std::size_t>(later - trades.begin()), trades.size()});
  const std::span<const unknown_trade> all{trades};
  if (!decide(of, all.subspan(part.begin, part.end - part.begin), made.has_value(), found))
    of.looks_back_at = needs_earlier ? of.differed + 1 : of.looks_back_at;
  return found;
}

/// `is_made`: the trades make up the change. False: a ledger has yet to learn one of them.
bool position_check::decide(line& of, std::span<const unknown_trade> trades, bool is_made, position_finding& found) {
  numeric sum;
  numeric ours;
  bool has_ours = false;
  for (const auto& each : trades) {
    if (found.trades.size() < trades_named)
      found.trades.push_back(each.trade_id);
    sum = sum + each.change;
    ours = ours + (each.is_ours ? each.change : numeric{});
    has_ours = has_ours || each.is_ours;
  }
  found.exchange = of.exchange;
  found.expected = of.ours + of.beside + sum;
  if (is_made && has_ours)
    return false;
  for (const auto& each : trades)
    if (!each.is_ours)
      note_told(of, each);
  if (is_made)
    found.what = position_finding::verdict::others;
  else if (!std::exchange(of.is_guessed, false)) // else fills from before the guess were told late: it is made anew
    found.what = position_finding::verdict::differs;
  found.change = of.exchange - of.ours - ours - of.beside;
  found.since_ms = of.agreed_ms;
  found.at_ms = listed_ms_;
  of.beside = of.exchange - of.ours - ours; // told once: from now on it is what the account holds
  changed_ = true;
  settle(of, listed_ms_);
  return true;
}

bool position_check::is_unsure() const noexcept {
  return std::any_of(lines_.begin(), lines_.end(),
                     [](const auto& each) { return each.second.differed > 0 || each.second.agreed_ms == 0; });
}

void position_check::take_in(const position_sizes& ledger) {
  for (const auto& [name, size] : ledger)
    if (listed_ms_ != 0 && !size.is_zero()) {
      auto& of = lines_.try_emplace(name, line{{}, {}, {}, listed_ms_, listed_ms_, 0}).first->second;
      of.beside = of.beside - size;
      of.ours_agreed = of.ours_agreed + size;
      changed_ = true;
    }
}

bool position_check::take_changed() noexcept {
  return std::exchange(changed_, false);
}

void position_check::recall(std::int64_t listed_ms, std::map<std::string, line, std::less<>> lines) {
  listed_ms_ = listed_ms;
  lines_ = std::move(lines);
  for (auto& [name, of] : lines_)
    of.ours_agreed = of.ours;
}

} // namespace cafnode::orders

#include "actors/orders/position_check.hpp"

#include <algorithm>
#include <optional>
#include <utility>

namespace cafnode::orders {

namespace {

using base::numeric;

constexpr std::size_t trades_named = 20;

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
    for (const auto& each : some)
      names.insert(each.first);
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

} // namespace

void position_check::settle(line& of, std::int64_t at_ms) {
  of.agreed_ms = at_ms;
  of.since_ms = of.since_ms == 0 ? at_ms : of.since_ms;
  of.differed = 0;
  of.has_own_fill = false;
  of.looks_back_at = 0;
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
    each.exchange = size_in(listed.sizes, name);
    each.has_own_fill = each.has_own_fill || each.ours != size_in(after.sizes, name);
    each.ours = size_in(after.sizes, name);
    if (moves(before, after, name))
      continue;
    const auto beside = each.exchange - each.ours;
    const bool is_first = each.agreed_ms == 0;
    const bool is_traded = may_have_legs || after.traded.contains(name);
    const bool is_free = is_first && each.ours.is_zero() && !is_traded; // nothing of it can be ours
    if (is_free)
      each.beside = beside;
    if (is_first)
      each.baseline_ms = listed.at_ms;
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
  return std::max<std::int64_t>(0, of.agreed_ms - slack_ms_ - (looks_back ? look_back_ms : 0));
}

position_finding position_check::explain(const std::string& instrument, std::vector<unknown_trade> trades,
                                         const own_positions& now) {
  position_finding found;
  found.instrument = instrument;
  const auto at = lines_.find(instrument);
  if (at == lines_.end() || now.unsettled.contains(instrument) ||
      size_in(now.sizes, instrument) != at->second.ours) // a fill came meanwhile
    return found;
  auto& of = at->second;
  std::ranges::stable_sort(trades, {}, &unknown_trade::at_ms);
  const auto change = of.exchange - of.ours - of.beside;
  // An agreement that lacked a fill of ours was chance: it lacked earlier trades too, which offset the fill.
  const auto late = of.looks_back_at != 0 ? late_fills(trades, of) : numeric{};
  const bool may_be_in_baseline = !late.is_zero() && has_fill_until(trades, of.baseline_ms);
  std::erase_if(trades, [](const unknown_trade& each) { return each.is_in_ledger; });
  const bool needs_earlier = !late.is_zero() && find_run(trades, change, of.agreed_ms, listed_ms_, slack_ms_);
  // A node that lags behind the cluster's log takes fills of other nodes for what the account held before.
  if (may_be_in_baseline && !needs_earlier && find_run(trades, change + late, of.agreed_ms, listed_ms_, slack_ms_)) {
    of.beside = of.beside - late;
    of.ours_agreed = of.ours_agreed + late;
    changed_ = true;
    return found;
  }
  const auto own_earlier =
      of.looks_back_at != 0 && !needs_earlier ? take_earlier(trades, of.agreed_ms - slack_ms_) : numeric{};
  const auto made = find_run(trades, change, of.agreed_ms, listed_ms_, slack_ms_);
  const bool may_have_earlier = of.looks_back_at == 0 && of.has_own_fill && !of.is_guessed;
  const bool has_earlier =
      !own_earlier.is_zero() && find_run(trades, change - own_earlier, of.agreed_ms, listed_ms_, slack_ms_);
  if (!made && (may_have_earlier || has_earlier)) {
    of.looks_back_at = of.differed + 1;
    return found;
  }
  const auto later = std::find_if(trades.begin(), trades.end(),
                                  [&of](const unknown_trade& each) { return each.at_ms > of.agreed_ms; });
  const auto part = made.value_or(run{static_cast<std::size_t>(later - trades.begin()), trades.size()});
  numeric sum;
  numeric ours;
  bool has_ours = false;
  for (auto i = part.begin; i < part.end; ++i) {
    if (found.trades.size() < trades_named)
      found.trades.push_back(trades[i].trade_id);
    sum = sum + trades[i].change;
    ours = ours + (trades[i].is_ours ? trades[i].change : numeric{});
    has_ours = has_ours || trades[i].is_ours;
  }
  found.exchange = of.exchange;
  found.expected = of.ours + of.beside + sum;
  if (made && has_ours) {
    of.looks_back_at = needs_earlier ? of.differed + 1 : of.looks_back_at;
    return found;
  }
  if (made)
    found.what = position_finding::verdict::others;
  else if (!std::exchange(of.is_guessed, false)) // else fills from before the guess were told late: it is made anew
    found.what = position_finding::verdict::differs;
  of.beside = of.exchange - of.ours - ours; // told once: from now on it is what the account holds
  changed_ = true;
  settle(of, listed_ms_);
  return found;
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

#include "actors/orders/account_positions.hpp"

#include "actors/orders/kept_ledger.hpp"
#include "actors/orders/ledger_pools.hpp"
#include "actors/orders/legs.hpp"
#include "actors/orders/order_names.hpp"
#include "actors/orders/own_label.hpp"
#include "actors/orders/rollback_check.hpp"
#include "actors/orders/trading_thread.hpp"
#include "runtime/base/points.hpp"
#include "runtime/base/record_codec.hpp"

#include <algorithm>

namespace cafnode::orders {

namespace {

using base::numeric;

constexpr std::uint8_t note_version = 2;
constexpr std::int64_t note_every_ms = 600'000; // so long a reading of trades may have to go back after a restart
constexpr std::size_t hurried_max = 4;
constexpr std::size_t trades_max = 10'000; // of others, between two comparisons
constexpr std::size_t to_learn_max = 1000;
constexpr std::size_t fills_searched_max = 1000; // for the latest of an instrument
constexpr std::chrono::milliseconds baseline_retry_after{500};
constexpr std::chrono::seconds baseline_turn_max{6}; // longer than a query may take

void add(position_sizes& to, const position_sizes& more) {
  auto next = to.begin(); // both are sorted
  for (const auto& [instrument, size] : more) {
    next = to.try_emplace(next, instrument);
    auto& sum = (next++)->second;
    sum = sum + (size < numeric{} && CAFNODE_MUTANT(position_miscounted) ? -size : size);
  }
}

/// Whether more may be filled of an order than is known.
bool is_unsettled(const attempt& which) noexcept {
  return which.standing == standing::asked || which.standing == standing::in_doubt ||
         (which.is_known() && which.lacks_trades());
}

void add(position_sizes& to, const fill_sums& sums) {
  add(to, sums.all());
  add(to, sums.legs());
}

void add_orders(own_positions& to, const ledger& book, bool names_traded) {
  for (const auto& [number, one] : book.live()) {
    if (names_traded)
      to.traded.insert(one.asked.instrument);
    if (std::any_of(one.attempts.begin(), one.attempts.end(), is_unsettled))
      to.unsettled.insert(one.asked.instrument);
  }
}

bool is_held(const position_sizes& sizes, const std::string& instrument) {
  const auto found = sizes.find(instrument);
  return found != sizes.end() && !found->second.is_zero();
}

bool has_new_instrument(const position_sizes& before, const position_sizes& now) {
  return std::any_of(now.begin(), now.end(), [&before](const auto& each) { return !before.contains(each.first); });
}

numeric change_by(const venues::fill_report& trade) {
  return trade.side == venues::side::buy ? trade.amount : -trade.amount;
}

enum class owner : std::uint8_t { others, ledger, will_be_ledger };

/// Whether the order left ahead of its record, and its connection's new owner may still be looking for it. Only a
/// direct pool plans orders before that search is over. What the search has missed counts as a difference after a
/// while.
bool is_being_sought(const venues::fill_report& trade, const ledger& book, std::int64_t now_ms) {
  constexpr std::int64_t sought_for_ms = 180'000; // longer than a search waits for its marker
  const auto parts = book.labels().read(trade.label);
  return parts && parts->epoch != 0 && (parts->direct_mark != 0 || parts->intent > planned_at_most(book)) &&
         now_ms < trade.at_ms + sought_for_ms;
}

/// Whose a trade is, as far as this ledger can tell.
owner owner_of(const venues::fill_report& trade, const ledger& book, std::int64_t now_ms) {
  if (is_leg(book, trade)) {
    if (!has_own_label(book, trade.label))
      return owner::others;
    return book.legs().has(trade) ? owner::ledger : owner::will_be_ledger;
  }
  const auto one = book.peek(trade.label.empty() ? book.number_of_order(trade.instrument, trade.order_id)
                                                 : number_at_exchange(book, trade.label));
  if (!one && book.has_forgotten(trade.label) && !is_yet_to_find(book, trade.label) &&
      !is_being_sought(trade, book, now_ms))
    return owner::ledger;
  if (!one)
    return book.labels().read(trade.label) ? owner::will_be_ledger : owner::others;
  if (book.labels().read_legacy(trade.label) && trade.order_id != one->latest().report.order_id)
    return owner::others;
  const bool is_known = place_of_fill(*one, trade.trade_id, trade.order_id).second;
  return is_known ? owner::ledger : owner::will_be_ledger;
}

/// The order that a stop has become may trade before the exchange has named it. So a trade about where a stop fires is
/// left to the comparison.
bool may_be_of_stop(const venues::fill_report& trade, const ledger& book) {
  return std::ranges::any_of(book.live(), [&trade](const auto& each) {
    const auto& order = each.second;
    const auto trigger = order.trigger();
    if (!trigger || order.asked.side != trade.side || order.asked.instrument != trade.instrument)
      return false;
    const bool fires_below = (trigger->kind == venues::stop_kind::stop_loss) == (trade.side == venues::side::sell);
    const auto distance = fires_below ? trade.price - trigger->price : trigger->price - trade.price;
    constexpr std::int64_t parts_of_price = 500;
    return distance <= quotient(trigger->price, numeric::whole(parts_of_price), base::rounding::nearest);
  });
}

/// A line as it is written down.
struct noted_line {
  std::string instrument;
  position_check::line what;
};

template<class Archive>
void fields(Archive& all, noted_line& of) {
  all(of.instrument, of.what.exchange, of.what.ours, of.what.beside, of.what.agreed_ms, of.what.since_ms,
      of.what.is_guessed);
}

/// The newest change of a position that is no fill of ours. After a restart too, lists that lack it are behind. These
/// have a note of their own, so that the note of the lines keeps its form.
struct noted_change {
  std::string instrument;
  std::int64_t at_ms = 0;
};

template<class Archive>
void fields(Archive& all, noted_change& of) {
  all(of.instrument, of.at_ms);
}

void recall_changes(std::string_view note, std::map<std::string, position_check::line, std::less<>>& lines) {
  base::record_reader from{note};
  std::vector<noted_change> changes;
  from(changes);
  for (const auto& each : changes)
    if (const auto line = lines.find(each.instrument); line != lines.end() && from.at_end())
      line->second.held_since_ms = each.at_ms;
}

/// Empty if there is none.
std::string note_of_changes(const position_check& check) {
  std::vector<noted_change> changes;
  for (const auto& [instrument, what] : check.lines())
    if (const auto at_ms = std::max(what.held_since_ms, what.told_ms); at_ms != 0)
      changes.push_back({instrument, at_ms});
  std::string text;
  if (!changes.empty())
    base::record_writer{text}(changes);
  return text;
}

} // namespace

account_positions::account_positions(std::string name, order_records& records)
    : name_{std::move(name)}, records_{&records} {
  const auto note = records.note("positions " + name_);
  base::record_reader from{note};
  std::uint8_t version = 0;
  std::int64_t listed_ms = 0;
  std::vector<std::string> members;
  std::vector<noted_line> lines;
  from(version, listed_ms, members, lines);
  if (version != note_version || !from.at_end())
    return;
  members_ = {members.begin(), members.end()};
  std::map<std::string, position_check::line, std::less<>> known;
  for (auto& each : lines)
    known.emplace(std::move(each.instrument), each.what);
  recall_changes(records.note("position changes " + name_), known);
  check_.recall(listed_ms, std::move(known));
  noted_ms_ = listed_ms;
}

void account_positions::write_down(bool is_due) {
  if (!check_.take_changed() && !is_due)
    return;
  noted_ms_ = check_.listed_ms();
  std::vector<noted_line> lines;
  for (const auto& [instrument, what] : check_.lines())
    lines.push_back({instrument, what});
  std::string text;
  base::record_writer to{text};
  to(note_version, noted_ms_, std::vector<std::string>{members_.begin(), members_.end()}, lines);
  records_->write_note("positions " + name_, std::move(text));
  if (auto changes = note_of_changes(check_); changes != records_->note("position changes " + name_))
    records_->write_note("position changes " + name_, std::move(changes));
}

void account_positions::join(const kept_ledger& ledger) {
  deserted_.erase(ledger.name());
  if (std::find(ledgers_.begin(), ledgers_.end(), &ledger) != ledgers_.end())
    return;
  ledgers_.push_back(&ledger);
  connections_of_.reset();
  const bool is_new = members_.insert(ledger.name()).second;
  separate_other_accounts(*records_, ledger.connection(), members_);
  if (!is_new)
    return;
  position_sizes its;
  ledger.read([&its](const orders::ledger& book) { add(its, book.sums()); });
  check_.take_in(its);
  write_down(true); // it is one of the account's also when it has no connection any more
}

void account_positions::leave(const kept_ledger& ledger) {
  std::erase(ledgers_, &ledger);
  members_.erase(ledger.name());
  connections_of_.reset();
  position_sizes its;
  add(its, ledger.book().sums());
  for (auto& [instrument, size] : its)
    size = -size;
  check_.take_in(its);
  write_down(true);
}

own_positions account_positions::own(detail wanted) const {
  own_positions sum;
  const auto add_ledger = [&](const kept_ledger& kept) {
    add(sum.sizes, kept.book().sums());
    // The orders of a retired pool stay in doubt for good, which must not stop the comparison.
    if (wanted != detail::sizes && !is_retired(kept.name()))
      add_orders(sum, kept.book(), wanted == detail::traded);
  };
  for (const auto* each : ledgers_)
    add_ledger(*each);
  if (ledgers_.size() == members_.size())
    return sum;
  std::set<std::string_view> left{members_.begin(), members_.end()}; // of connections that are not configured any more
  for (const auto* each : ledgers_)
    left.erase(each->name());
  for (const auto& opened : records_->opened())
    if (left.erase(opened->name()) != 0)
      add_ledger(*opened);
  for (const auto member : left)
    if (const auto* sums = records_->sums_of(member))
      add(sum.sizes, *sums);
  return sum;
}

bool account_positions::is_retired(std::string_view ledger_name) const {
  return !retired_.empty() && retired_.contains(records_->positions().pool_of(pool_of_ledger(*records_, ledger_name)));
}

bool account_positions::give_to_retired(const venues::fill_report& trade) {
  if (retired_.empty() || records_->positions().has_pools())
    return false;
  return std::ranges::any_of(records_->opened(), [&](const auto& kept) {
    if (!members_.contains(kept->name()) || !is_retired(kept->name()))
      return false;
    if (owner_of(trade, kept->book(), trade.at_ms) == owner::will_be_ledger)
      records_->learn_for(kept->name(), trade);
    return owner_of(trade, kept->book(), trade.at_ms) == owner::ledger;
  });
}

void account_positions::give_to_deserted(const venues::order_report& report) {
  if (report.state == venues::order_state::cancelled && report.cause() == venues::cancel_cause::user)
    for (const auto& ledger : deserted_)
      records_->learn_for(ledger, report);
}

// -- comparing --------------------------------------------------------------------------------------------------------

base::duration account_positions::use_lag(std::chrono::milliseconds lag) {
  const auto slack = std::max<std::chrono::milliseconds>(pause, lag + std::chrono::seconds{1});
  check_.use_slack(slack.count());
  return pause_ = slack;
}

void account_positions::hurry(base::time_point now) {
  due_ = std::min(due_, now);
}

void account_positions::rest(base::time_point now) {
  stage_ = stage::rests;
  is_asked_ = false;
  hurried_ = check_.is_unsure() && hurried_ < hurried_max ? hurried_ + 1 : 0;
  due_ = hurried_ > 0 || CAFNODE_MAYBE("positions.compared_again") ? now : now + every;
}

std::optional<question> account_positions::next(comparer who, base::time_point now, bool orders_wait) {
  bool skips_pause = false;
  const auto turn = orders_wait ? base::duration{baseline_turn_max} : turn_max + pause_ - pause;
  if (who_ != who && stage_ != stage::rests && now - touched_ < turn)
    return std::nullopt;
  if (who_ != who || is_asked_) // who was asked for it will not say it any more
    stage_ = stage::rests;
  is_asked_ = false;
  who_ = who;
  if (stage_ == stage::rests) {
    // The first fill in an instrument does not wait for its turn.
    const auto due = orders_wait ? std::min(due_, touched_ + baseline_retry_after) : due_;
    if (now < due && !has_new_instrument(before_.sizes, own(detail::sizes).sizes))
      return std::nullopt;
    before_ = own();
    stage_ = stage::has_begun;
    touched_ = now;
    // The pause lets lists catch up with our fills, and before our first order there are none. What a reduce-only
    // order has traded is compared twice anyway, so waiting orders need no pause for it.
    const bool has_traded = !before_.sizes.empty() || !before_.traded.empty();
    skips_pause = check_.listed_ms() == 0 && (orders_wait || (pause_ > pause && !has_traded));
    if (!skips_pause)
      return std::nullopt;
  }
  question asked;
  if (stage_ == stage::has_begun) {
    if (!skips_pause && now - touched_ < pause_)
      return std::nullopt;
    asked.kind = question_kind::positions;
  } else {
    asked.kind = question_kind::fills_since;
    asked.instrument = doubted_.back();
    asked.since_ms = trades_from_ms_;
  }
  is_asked_ = true;
  touched_ = now;
  return asked;
}

bool account_positions::lacks_baseline() const {
  if (check_.listed_ms() != 0)
    return false;
  if (const auto ours = own(); ours.sizes.empty() && ours.traded.empty())
    return true;
  bool has_exit = false;
  bool has_other = false;
  const auto look = [&](const intent& order) {
    (order.asked.reduce_only ? has_exit : has_other) = true;
    return !has_other;
  };
  each_ledger([&look](const ledger& book) {
    if (std::ranges::all_of(book.live(), [&look](const auto& entry) { return look(entry.second); }))
      book.ended().for_latest(look);
  });
  return has_exit && !has_other;
}

bool account_positions::is_at_it(comparer who) const {
  return who_ == who && stage_ != stage::rests;
}

void account_positions::failed(comparer who, base::time_point now) {
  if (who == who_)
    rest(now);
}

void account_positions::put_off(comparer who, base::time_point now) {
  failed(who, now);
  put_off_for_ = std::clamp<base::duration>(2 * put_off_for_, pause_, std::max<base::duration>(pause_, every));
  hurry(now + put_off_for_);
}

void account_positions::begin_trades() {
  trades_.clear();
  seen_.clear();
  trades_from_ms_ = doubted_.empty() ? 0 : check_.trades_from_ms(doubted_.back());
  stage_ = stage::reads_trades;
  is_asked_ = false;
}

compared_rows account_positions::listed(comparer who, const listed_positions& all, base::time_point now) {
  const auto ours = own();
  auto before = rows_with(ours);
  if (who == who_ && stage_ == stage::has_begun)
    compare(all, ours, now);
  return {.before = std::move(before), .after = rows_with(ours)};
}

void account_positions::compare(const listed_positions& all, const own_positions& after, base::time_point now) {
  was_listed_ = true;
  put_off_for_ = {};
  check_.compare(before_, all, after);
  expired_.clear();
  for (const auto& [instrument, size] : after.sizes)
    if (all.has_ended && all.has_ended(instrument) && !is_held(all.sizes, instrument) &&
        before_.sizes.contains(instrument) && !before_.traded.contains(instrument) &&
        !after.traded.contains(instrument))
      expired_.insert(instrument);
  write_down(all.at_ms - noted_ms_ > note_every_ms);
  doubted_ = check_.doubted();
  if (doubted_.empty())
    rest(now);
  else
    begin_trades();
}

/// None: a ledger has it.
std::optional<unknown_trade> account_positions::unknown(const venues::fill_report& trade) {
  auto whose = give_to_retired(trade) ? owner::ledger : owner::others;
  for (const auto* each : ledgers_)
    if (const auto found = whose == owner::others ? owner_of(trade, each->book(), check_.listed_ms()) : whose;
        found == owner::ledger || !is_retired(each->name()))
      whose = found;
  if (whose == owner::ledger)
    return std::nullopt;
  if (whose == owner::will_be_ledger) {
    to_learn_.push_back(trade);
    ++learned_;
    if (to_learn_.size() > to_learn_max)
      to_learn_.pop_front();
  }
  return unknown_trade{trade.trade_id, change_by(trade), trade.at_ms, whose == owner::will_be_ledger};
}

void account_positions::note_move(const venues::fill_report& move) {
  constexpr std::size_t moves_max = 256;
  if (std::ranges::any_of(moves_, [&move](const auto& known) {
        return known.trade_id == move.trade_id && known.instrument == move.instrument;
      }))
    return;
  moves_.push_back(move);
  if (moves_.size() > moves_max)
    moves_.pop_front();
}

/// The exchange does not say whether it also lists a move among the trades.
void account_positions::add_moves(const std::string& instrument) {
  for (const auto& move : moves_)
    if (move.instrument == instrument && move.at_ms >= check_.trades_from_ms(instrument) &&
        std::ranges::none_of(trades_, [&move](const unknown_trade& trade) {
          return trade.at_ms == move.at_ms && trade.change == change_by(move);
        }))
      trades_.insert(std::ranges::upper_bound(trades_, move.at_ms, {}, &unknown_trade::at_ms),
                     unknown_trade{move.trade_id, change_by(move), move.at_ms});
}

void account_positions::hand_on_closing(const venues::fill_report& trade) {
  if (is_closing_label(trade.label))
    static_cast<void>(unknown(trade));
}

unknown_trade account_positions::latest_fill(std::string_view instrument) const {
  unknown_trade latest;
  for (const auto& each : records_->latest_fills(fills_searched_max))
    if (each.instrument == instrument && each.what.at_ms >= latest.at_ms && members_.contains(each.ledger))
      latest = {each.what.trade_id, {}, each.what.at_ms, true, true};
  return latest;
}

std::optional<position_finding> account_positions::traded(comparer who, const venues::fills_listed& page,
                                                          base::time_point now) {
  if (who != who_ || stage_ != stage::reads_trades || doubted_.empty())
    return std::nullopt;
  is_asked_ = false;
  bool is_readable = page.unreadable == 0 && seen_.size() < trades_max;
  for (const auto& each : page.fills) {
    is_readable = is_readable && (each.lacks & (venues::field_amount | venues::field_side)) == 0;
    if (!each.is_of_other_position && seen_.emplace(each.trade_id, each.order_id).second)
      trades_.push_back(unknown(each).value_or(unknown_trade{each.trade_id, change_by(each), each.at_ms, true, true}));
  }
  if (page.has_more && is_readable && page.next_ms() > trades_from_ms_) {
    trades_from_ms_ = page.next_ms();
    return std::nullopt;
  }
  position_finding found;
  const auto ours = own();
  add_moves(doubted_.back());
  if (is_readable && !page.has_more)
    found = check_.explain(doubted_.back(), std::move(trades_), ours, latest_fill(doubted_.back()));
  write_down(false);
  doubted_.pop_back();
  // Where a fill has come since, the trades could explain nothing. After a lag of the log that is a whole chain.
  std::erase_if(doubted_, [&](const std::string& instrument) {
    const auto size = ours.sizes.find(instrument);
    const auto line = check_.lines().find(instrument);
    return size != ours.sizes.end() && line != check_.lines().end() && size->second != line->second.ours;
  });
  begin_trades();
  if (doubted_.empty())
    rest(now);
  return found;
}

std::vector<venues::fill_report> account_positions::to_learn(std::uint64_t& place) const {
  const auto news = std::min<std::uint64_t>(learned_ - std::min(place, learned_), to_learn_.size());
  place = learned_;
  return {to_learn_.end() - static_cast<std::ptrdiff_t>(news), to_learn_.end()};
}

bool account_positions::take_if_foreign(const venues::fill_report& trade) {
  constexpr std::size_t heard_max = 64;
  auto name = trade.trade_id + ' ' + trade.order_id;
  if (std::find(heard_.rbegin(), heard_.rend(), name) != heard_.rend())
    return false;
  heard_.push_back(std::move(name));
  if (heard_.size() > heard_max)
    heard_.pop_front();
  if (give_to_retired(trade))
    return false;
  const auto holds_for_a_ledger = [&](const auto& test) {
    const auto holds = [&](const auto& kept) { return !is_retired(kept->name()) && test(kept->book()); };
    // A connection that has not started yet may have orders.
    return std::ranges::any_of(ledgers_, holds) ||
           (members_.size() != ledgers_.size() && std::ranges::any_of(records_->opened(), holds));
  };
  // Nearly every trade has an owner, and only the search for a stop walks through all orders.
  return !holds_for_a_ledger([&trade](const ledger& book) {
    return owner_of(trade, book, trade.at_ms) != owner::others;
  }) && !holds_for_a_ledger([&trade](const ledger& book) { return may_be_of_stop(trade, book); });
}

// -- what is known ----------------------------------------------------------------------------------------------------

void account_positions::each_ledger(const std::function<void(const ledger&)>& look) const {
  for (const auto* each : ledgers_)
    each->read(std::cref(look));
}

std::vector<const kept_ledger*> account_positions::ledgers() const {
  return on_trading_thread([&] { return ledgers_; });
}

std::set<std::string> account_positions::connections() const {
  std::set<std::string> names;
  for (const auto& ledger_name : members_)
    names.insert(pool_of_ledger(*records_, ledger_name));
  return names;
}

const std::set<std::string>& account_positions::known_connections() {
  if (const auto stamp = records_->positions().stamp(); std::exchange(connections_of_, stamp) != stamp)
    connections_ = connections();
  return connections_;
}

std::set<std::string> account_positions::expired() const {
  return expired_;
}

std::vector<position_row> account_positions::rows() const {
  return on_trading_thread([&] { return rows_with(own(detail::unsettled)); });
}

std::vector<position_row> account_positions::rows_with(const own_positions& now) const {
  const auto& ours = now.sizes;
  std::vector<position_row> all;
  for (const auto& [instrument, of] : check_.lines()) {
    const auto held = ours.find(instrument);
    // What waits for an order in doubt to be compared agreed once, and may not do so now.
    // So does what waits a long pause for its second comparison.
    const bool waits = (now.unsettled.contains(instrument) || (pause_ > pause && of.differed > 0)) &&
                       of.exchange != of.ours + of.beside;
    all.push_back({instrument, held == ours.end() ? numeric{} : held->second, of.exchange, of.beside,
                   of.agreed_ms == 0 ? 0 : check_.listed_ms(), waits ? 0 : of.since_ms, of.agreed_ms});
  }
  const auto compared = std::ssize(all);
  for (const auto& [instrument, size] : ours)
    if (!size.is_zero() && !check_.lines().contains(instrument) && !expired_.contains(instrument))
      all.push_back({instrument, size, std::nullopt, {}, 0, 0});
  std::ranges::inplace_merge(all, all.begin() + compared, {}, &position_row::instrument);
  return all;
}

} // namespace cafnode::orders

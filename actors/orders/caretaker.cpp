#include "actors/orders/caretaker.hpp"

#include "actors/orders/order_names.hpp"
#include "runtime/base/invariant.hpp"
#include "runtime/base/points.hpp"

#include <algorithm>
#include <utility>

namespace cafnode::orders {

using namespace std::chrono_literals;

namespace {

constexpr base::duration tick = 20ms;              // later than the moment that is waited for
constexpr std::int64_t trades_wait_max_ms = 5'000; // after an order's look-up, for those of others
constexpr std::int64_t short_lag_ms = 1'500;
constexpr std::chrono::milliseconds long_lag_pause_max{8'000};

constexpr std::chrono::milliseconds closing_pause_max{1'000};

lane lane_of(const step& what) noexcept {
  return what.act == step::act::cancel        ? lane::cancels
         : what.act == step::act::place_again ? lane::orders
         : what.act == step::act::mark        ? lane::markers
                                              : lane::questions;
}

/// It stands at the head of its lane when the next credit comes.
base::duration lead_of(const step& what) noexcept {
  return what.goes_first ? tick : base::duration{};
}

bool is_list(const errand& which) noexcept {
  return which.what.act == step::act::ask && which.what.ask.kind == question_kind::open_orders;
}

bool is_scan(const errand& which) noexcept {
  return which.intent == 0 && which.what.ask.kind == question_kind::closed_orders;
}

/// Whether a whole list of an instrument's trades has all that `what` would ask for.
bool is_answered_by(const std::optional<step>& what, const question& trades) noexcept {
  return what && what->act == step::act::ask && what->ask.kind == question_kind::fills_since &&
         what->ask.instrument == trades.instrument && what->ask.since_ms >= trades.since_ms;
}

/// Whether the trades of this instrument are being asked for, on behalf of an order in doubt.
bool is_reading_trades(const auto& courses, const ledger& book, std::string_view instrument, const proof_rules& rules) {
  return std::ranges::any_of(courses, [&](const auto& each) {
    const auto found = each.second.is_under_way ? book.live().find(each.first) : book.live().end();
    if (found == book.live().end() || found->second.asked.instrument != instrument || !is_in_doubt(found->second))
      return false;
    const auto asked = next_step(found->second, each.second.known, rules);
    return asked && asked->act == step::act::ask && asked->ask.kind == question_kind::fills_since;
  });
}

/// The next steps of an instrument's orders in doubt, among the first of an agenda.
std::vector<step> doubts_ahead(const auto& agenda, const auto& courses, const ledger& book, std::string_view instrument,
                               const proof_rules& rules) {
  constexpr std::size_t looked_at_max = 64;
  std::vector<step> steps;
  auto at = agenda.begin();
  for (std::size_t count = 0; count < looked_at_max && at != agenda.end(); ++count, ++at) {
    const auto one = book.live().find(at->second);
    if (one == book.live().end() || !is_in_doubt(one->second) || one->second.asked.instrument != instrument)
      continue;
    if (auto next = next_step(one->second, courses.at(at->second).known, rules))
      steps.push_back(std::move(*next));
  }
  return steps;
}

bool is_alike(const step& one, const step& other) noexcept {
  // Each try to place an order again has a label of its own.
  return one.act == other.act && one.ask.kind == other.ask.kind && one.ask.is_old == other.ask.is_old &&
         (one.act == step::act::place_again || one.label == other.label);
}

/// Whether a position that is to be closed waits for this step. A closing order waits until the exit before it is gone.
bool keeps_position_open(const intent& order, const step& what) noexcept {
  return order.asked.reduce_only &&
         (what.act == step::act::cancel || (what.act == step::act::place_again && order.has_fired));
}

/// Whether queries spend the weight of the whole address, which all its connections and their cancel timers need too.
bool are_queries_dear(const care_limits& limits) noexcept {
  return limits.list_gap.count() != 0;
}

/// The exchange has refused a protective stop's new trigger. That says nothing against the one with which it has
/// rested.
bool returns_to_earlier_trigger(const intent& stop) {
  const auto& tried = stop.latest();
  return stop.asked.is_protective && tried.ending == ending::refused && tried.report.trigger &&
         tried.report.trigger->price != stop.trigger_price;
}

/// When to repeat a dear question that showed only the past at `asked_ms`; 0: as any other. After a short lag the pause
/// is three times the wait so far, or the lag would use up the weight that is needed to end the doubt after it.
std::int64_t dear_repeat_ms(std::int64_t began_ms, std::int64_t asked_ms) noexcept {
  const auto waited_ms = asked_ms - began_ms;
  return began_ms == 0 || waited_ms < short_lag_ms ? 0 : asked_ms + std::min(3 * waited_ms, long_lag_pause_max.count());
}

/// The wait for a marker begins after the proof's other steps, or when markers are no longer withheld. The first poll
/// after each marker does not wait. Nor does a poll while no marker is out, since the marker would wait behind it.
/// An edit in doubt needs a marker only once it can no longer show.
std::int64_t dear_poll_ms(const attempt& which, const evidence& known, const proof_rules& rules) noexcept {
  constexpr std::int64_t dated_within_ms = 500;
  const bool has_failed = known.closed_ms + dated_within_ms < known.polled_ms; // so it has shown no lag
  if (has_failed || known.marked_ms == 0 || known.polled_ms <= known.marked_ms)
    return 0;
  const auto edit_ms = which.edit && which.clear_from_ms > 0 ? which.clear_from_ms + extra_lag_ms(rules) : 0;
  return dear_repeat_ms(std::max({known.traded_ms, known.label_cancelled_ms, known.withheld_ms, edit_ms}),
                        known.polled_ms);
}

/// Whether the next step for this order is a marker, or a poll for one.
bool awaits_lists(const ledger& book, std::uint64_t number, const evidence& known, const proof_rules& rules) {
  const auto one = book.live().find(number);
  const auto what = one != book.live().end() ? next_step(one->second, known, rules) : std::nullopt;
  return what && what->ask.kind == question_kind::closed_orders;
}

/// The numbers of the orders that the exchange has accepted and that dear look-ups keep denying. They take turns to
/// probe whether the lag is over. One that is old enough to be forgotten leaves them for a proof of its own.
std::vector<std::uint64_t> hidden_by_lag(const auto& courses, const ledger& book, const care_limits& limits,
                                         std::int64_t now_ms) {
  std::vector<std::uint64_t> numbers;
  if (!are_queries_dear(limits))
    return numbers;
  for (const auto& [number, of] : courses) {
    const auto* which = of.last.ask.kind == question_kind::by_id ? book.find_attempt(of.last.label) : nullptr;
    if (which != nullptr && which->standing == standing::in_doubt && of.known.unclear_ms == 0 &&
        of.known.looked_up_ms > which->clear_from_ms + extra_lag_ms(limits.proof) &&
        now_ms < std::max(which->report.updated_ms, which->planned_ms) + limits.proof.forget_margin_ms &&
        !(which->edit && awaits_lists(book, number, of.known, limits.proof)))
      numbers.push_back(number);
  }
  return numbers;
}

/// Whether a look-up has denied an order that is older than any ordinary lag, so that no marker can show yet.
bool is_lag_long(const auto& courses, const ledger& book, const care_limits& limits, std::int64_t now_ms) {
  return std::ranges::any_of(hidden_by_lag(courses, book, limits, now_ms), [&](std::uint64_t number) {
    const auto& of = courses.at(number);
    const auto* which = book.find_attempt(of.last.label);
    return of.known.looked_up_ms > std::max(which->report.updated_ms, which->planned_ms) + limits.proof.lag_max_ms;
  });
}

/// Until when a step that is due leaves it to the probe to test the lag; 0: it does not. A poll for a marker costs more
/// than a probe, whose success plans it again. A look-up waits for the one under way, which is answered sooner as a
/// rule.
std::int64_t probe_awaited_ms(const auto& courses, const ledger& book, const care_limits& limits, std::uint64_t number,
                              const step& what, std::int64_t now_ms) {
  constexpr std::int64_t answered_within_ms = 180;
  const auto& of = courses.at(number);
  if (what.seeks_marker && of.known.marked_ms != 0 && is_lag_long(courses, book, limits, now_ms))
    return of.known.polled_ms + long_lag_pause_max.count();
  if (what.ask.kind != question_kind::by_id || !is_alike(what, of.last))
    return 0;
  const auto hidden = hidden_by_lag(courses, book, limits, now_ms);
  const auto is_probing = [&](std::uint64_t each) { return courses.at(each).is_under_way; };
  const bool waits = std::ranges::binary_search(hidden, number) && std::ranges::any_of(hidden, is_probing);
  return waits ? now_ms + answered_within_ms : 0;
}

/// Whether the order is in doubt, or shown as open although it has to go: that may be the past too.
bool needs_look_up(const ledger& book, std::uint64_t number) {
  const auto found = book.live().find(number);
  return found != book.live().end() && std::ranges::any_of(found->second.attempts, [&](const attempt& each) {
           return each.standing == standing::in_doubt ||
                  (each.standing == standing::open && has_to_go(found->second, each));
         });
}

bool seeks_marker(const auto& courses, const intent& one, const proof_rules& rules) {
  const auto of = courses.find(one.number);
  if (of == courses.end() || of->second.known.marked_ms == 0 || !of->second.waits_in)
    return false;
  const auto what = next_step(one, of->second.known, rules);
  return what && what->seeks_marker;
}

/// Lets the answer to the look-up of `probe` count for the other `hidden` orders. If it is hidden still, they rest as
/// long as it does, and the one that was asked about longest ago probes next. If it was found, two are let go: all
/// follow within a few round trips, and a lag that has only moved on costs two look-ups.
void share_probe(auto& courses, std::vector<std::uint64_t> hidden, std::uint64_t probe, bool was_found) {
  const bool is_hidden = std::erase(hidden, probe) != 0;
  std::erase_if(hidden, [&](std::uint64_t number) { return courses.at(number).is_under_way; });
  std::ranges::stable_sort(hidden, {}, [&](std::uint64_t number) { return courses.at(number).known.looked_up_ms; });
  for (std::size_t turn = 0; turn < hidden.size(); ++turn) {
    auto& of = courses.at(hidden[turn]);
    if (is_hidden)
      of.rests_until = std::max(of.rests_until, courses.at(probe).rests_until - (turn == 0 ? tick : base::duration{}));
    else if (was_found && turn < 2)
      of.last = {};
  }
}

} // namespace

caretaker::caretaker(care_limits limits, const exchange_clock& exchange, std::uint64_t seed)
    : limits_{limits}, exchange_{&exchange}, chance_{seed}, list_pauses_{{250ms, 10s, 50}} {}

void caretaker::begin(const ledger& book, base::moment now) {
  courses_.clear();
  agendas_ = {};
  unheard_.clear();
  conclusions_.clear();
  scans_ = {};
  refusals_ = {};
  list_pauses_.reset();
  is_listed_ = is_listing_ = false;
  listed_ms_ = 0;
  under_way_ = 0;
  list_due_ = now.steady;
  for (const auto& [number, one] : book.live())
    if (is_in_doubt(one))
      unheard_.insert(number);
}

// -- the agenda -------------------------------------------------------------------------------------------------------

caretaker::course& caretaker::course_of(std::uint64_t number) {
  return courses_.try_emplace(number, course{{}, base::backoff{limits_.pauses}, {}, {}, false, {}, {}}).first->second;
}

void caretaker::withdraw(std::uint64_t number, course& of) {
  if (const auto in = std::exchange(of.waits_in, std::nullopt))
    agendas_[static_cast<std::size_t>(*in)].erase({of.due, number});
}

void caretaker::set_due(std::uint64_t number, course& of, lane in, base::time_point at) {
  withdraw(number, of);
  of.waits_in = in;
  of.due = at;
  agendas_[static_cast<std::size_t>(in)].emplace(at, number);
}

void caretaker::unplan(std::uint64_t number) {
  unheard_.erase(number);
  const auto found = courses_.find(number);
  if (found == courses_.end())
    return;
  withdraw(number, found->second);
  courses_.erase(found);
}

base::duration caretaker::until(std::int64_t exchange_ms, base::moment now) const {
  const auto wait = exchange_ms - exchange_->ms(now);
  return exchange_ms == 0 || wait <= 0 ? base::duration{} : std::chrono::milliseconds{wait} + tick;
}

/// None: for ever.
std::optional<base::duration> caretaker::refusal_wait(const step& what, base::time_point now) const {
  const bool may_be_held = what.act == step::act::ask && what.ask.kind != question_kind::open_orders;
  return may_be_held ? refusals_.wait(what.ask, now) : base::duration{};
}

/// Puts the next step for an intent on the agenda; what is proven by now is concluded at once.
void caretaker::plan(const intent& one, base::moment now, base::duration after) {
  auto& of = course_of(one.number);
  if (of.is_under_way)
    return;
  if (is_in_doubt(one)) {
    of.known.listed_ms = std::max(of.known.listed_ms, listed_ms_);
    scans_.add_evidence(one.asked.instrument, of.known);
    // A list right after the cancel of the label seldom has a later order, so a dear one is saved for the marker.
    if (are_queries_dear(limits_))
      of.known.polled_ms = std::max(of.known.polled_ms, of.known.label_cancelled_ms);
  }
  const auto what = next_step(one, of.known, limits_.proof);
  if (!what || what->act == step::act::conclude || (is_in_doubt(one) && CAFNODE_MUTANT(missing_not_asked))) {
    if (what && what->act == step::act::conclude)
      conclusions_.push_back(what->conclusion);
    return unplan(one.number);
  }
  const auto refused_for = refusal_wait(*what, now.steady);
  if (!refused_for) {
    unheard_.erase(one.number);
    return withdraw(one.number, of);
  }
  auto wait = std::max({after, until(what->from_ms, now), *refused_for});
  if (what->seeks_marker && are_queries_dear(limits_))
    wait = std::max(wait, until(dear_poll_ms(one.latest(), of.known, limits_.proof), now));
  if (is_alike(*what, of.last))
    wait = std::max<base::duration>(wait, of.rests_until - now.steady);
  if (what->ask.kind == question_kind::fills_of_order && !is_in_doubt(one) && is_listed_ && unheard_.empty())
    wait = std::max<base::duration>(wait, limits_.trades_grace);
  if (what->act != step::act::ask || wait > base::duration{})
    unheard_.erase(one.number); // the rest takes its time
  set_due(one.number, of, lane_of(*what), now.steady + wait - lead_of(*what));
}

void caretaker::plan_all(const ledger& book, base::moment now) {
  for (const auto& [number, one] : book.live())
    plan(one, now);
}

void caretaker::plan_doubts(const std::string& instrument, const ledger& book, base::moment now) {
  for (const auto& [number, one] : book.live())
    if (limits_.wide_lists.includes(instrument, one.asked.instrument) &&
        (is_in_doubt(one) || courses_.contains(number)))
      plan(one, now);
}

bool caretaker::is_through() const noexcept {
  const bool has_work = due(lane::cancels) || due(lane::orders);
  return is_listed_ && (unheard_.empty() || (has_work && unheard_.size() > limits_.under_way_max));
}

void caretaker::review(const ledger& book, const std::vector<std::uint64_t>& changed, base::moment now) {
  for (const auto number : changed) {
    const auto found = book.live().find(number);
    if (found == book.live().end())
      unplan(number);
    else if (is_listed_)
      plan(found->second, now);
  }
}

// -- errands ----------------------------------------------------------------------------------------------------------

/// A chain of options has few orders in each of many instruments. A wide list counts only for the orders that it shows,
/// and proves the absence of none.
void caretaker::consider_wide_scan(const ledger& book, question page, base::time_point now) {
  constexpr std::size_t looked_at_max = 1'000;
  page.instrument = limits_.wide_lists.of(page.instrument);
  if (!scans_.may_begin(page.instrument, now) || refusals_.wait(page, now) != base::duration{})
    return;
  std::set<std::string_view> instruments;
  std::size_t looked_at = 0;
  for (const auto& [due, number] : agendas_[static_cast<std::size_t>(lane::questions)]) {
    if (due > now || instruments.size() > venues::wide_lists::singly_max || ++looked_at > looked_at_max)
      break;
    if (const auto order = book.live().find(number);
        order != book.live().end() && courses_.at(number).known.looked_up_ms == 0 && is_in_doubt(order->second) &&
        limits_.wide_lists.includes(page.instrument, order->second.asked.instrument))
      instruments.insert(order->second.asked.instrument);
  }
  if (instruments.size() > venues::wide_lists::singly_max || CAFNODE_MAYBE("caretaker.scans_wide_list"))
    scans_.begin(page.instrument, now);
}

/// Where many orders of an instrument are in doubt, a scan of its closed orders tells of all of them. Only those that
/// it does not settle are looked up one by one, when it is over.
bool caretaker::waits_for_scan(const ledger& book, const step& what, const course& of, base::time_point now) {
  if (what.ask.kind != question_kind::by_id && what.ask.kind != question_kind::by_label)
    return false;
  auto page = what.ask;
  page.kind = question_kind::closed_orders;
  if (const std::string wide{limits_.wide_lists.of(page.instrument)}; !wide.empty() && of.known.looked_up_ms == 0) {
    consider_wide_scan(book, page, now);
    if (scans_.is_running(wide))
      return true;
  }
  if (scans_.may_begin(page.instrument, now) && refusals_.wait(page, now) == base::duration{}) {
    std::size_t alike = 1;
    for (const auto& [due, number] : agendas_[static_cast<std::size_t>(lane::questions)]) {
      const auto found = book.live().find(number);
      if (due > now || alike >= limits_.many)
        break;
      alike += found != book.live().end() && found->second.asked.instrument == page.instrument ? 1 : 0;
    }
    if (alike >= limits_.many)
      scans_.begin(page.instrument, now);
  }
  return of.known.looked_up_ms == 0 && scans_.is_running(page.instrument);
}

/// The errand of an intent whose turn it is; none: it needs nothing of this lane now.
std::optional<errand> caretaker::take(lane from, std::uint64_t number, const ledger& book, base::moment now) {
  auto& of = courses_.at(number);
  withdraw(number, of);
  const auto found = book.live().find(number);
  const auto what = found == book.live().end() ? std::nullopt : next_step(found->second, of.known, limits_.proof);
  if (!what || what->act == step::act::conclude || lane_of(*what) != from ||
      refusal_wait(*what, now.steady) != base::duration{}) {
    if (found == book.live().end())
      unplan(number);
    else
      plan(found->second, now);
    return std::nullopt;
  }
  if (const auto wait = until(probe_awaited_ms(courses_, book, limits_, number, *what, exchange_->ms(now)), now);
      wait > base::duration{}) {
    set_due(number, of, from, now.steady + wait);
    return std::nullopt;
  }
  if (what->seeks_marker) { // the end of the scan plans all who wait for it
    scans_.poll(what->ask.instrument, now.steady, exchange_->ms(now));
    return std::nullopt;
  }
  if (from == lane::questions && waits_for_scan(book, *what, of, now.steady))
    return std::nullopt;
  if (is_list({0, *what})) { // one for all who wait for it
    set_due(number, of, from, now.steady + of.pauses.next(chance_));
    if (!is_listing_)
      list_due_ = std::max(now.steady, list_free_at_);
    return std::nullopt;
  }
  errand taken{number, *what};
  if (what->ask.kind == question_kind::fills_since && is_in_doubt(found->second) && of.known.trades_from_ms == 0) {
    // One list of trades serves all doubts of its instrument: it lets their look-ups pass, and begins with the
    // earliest.
    if (is_reading_trades(courses_, book, what->ask.instrument, limits_.proof)) {
      set_due(number, of, from, now.steady + 10 * tick); // its answer comes sooner, as a rule
      return std::nullopt;
    }
    const auto others =
        doubts_ahead(agendas_[static_cast<std::size_t>(from)], courses_, book, what->ask.instrument, limits_.proof);
    const auto is_due_look_up = [&](const step& each) {
      return each.ask.kind == question_kind::by_label && until(each.from_ms, now) == base::duration{};
    };
    if (exchange_->ms(now) - of.known.looked_up_ms < trades_wait_max_ms &&
        std::ranges::any_of(others, is_due_look_up)) {
      set_due(number, of, from, now.steady + 5 * tick);
      return std::nullopt;
    }
    for (const auto& each : others)
      if (each.ask.kind == question_kind::fills_since)
        taken.what.ask.since_ms = std::min(taken.what.ask.since_ms, each.ask.since_ms);
  }
  of.is_under_way = true;
  of.known.asked_after_ms = of.known.shown_ms;
  of.known.sought_trades = of.known.sought_trades || what->ask.kind == question_kind::fills_of_order;
  return taken;
}

std::optional<errand> caretaker::next(lane from, const ledger& book, base::moment now) {
  const auto& waiting = agendas_[static_cast<std::size_t>(from)];
  const bool asks = from == lane::questions;
  if (asks && (under_way_ >= limits_.under_way_max || (under_way_ > 0 && CAFNODE_MAYBE("caretaker.asks_one_by_one"))))
    return std::nullopt;
  const auto lists_now = [&] { return asks && list_due_ && *list_due_ <= now.steady; };
  std::optional<errand> found;
  while (!found && !lists_now()) {
    if (auto page = asks ? scans_.next(now.steady) : std::nullopt)
      found.emplace().what.ask = std::move(*page);
    else if (!waiting.empty() && waiting.begin()->first <= now.steady)
      found = take(from, waiting.begin()->second, book, now);
    else
      break;
  }
  if (!found && lists_now()) {
    list_due_.reset();
    is_listing_ = true;
    list_free_at_ = now.steady + limits_.list_gap;
    found = errand{};
  }
  under_way_ += asks && found ? 1 : 0;
  return found;
}

std::optional<base::time_point> caretaker::due(lane from) const {
  const auto& waiting = agendas_[static_cast<std::size_t>(from)];
  std::optional<base::time_point> first;
  if (from == lane::questions && under_way_ >= limits_.under_way_max)
    return first;
  if (!waiting.empty())
    first = waiting.begin()->first;
  if (from == lane::questions)
    for (const auto& other : {list_due_, scans_.due()})
      first = other && (!first || *other < *first) ? other : first;
  return first;
}

void caretaker::list_again(base::time_point at) {
  if (!is_listing_ && (!list_due_ || *list_due_ > at))
    list_due_ = at;
}

errand caretaker::begin_cancel(std::uint64_t intent, const attempt& which) {
  auto& of = course_of(intent);
  withdraw(intent, of);
  of.is_under_way = true;
  errand begun{intent, {}};
  begun.what.act = step::act::cancel;
  begun.what.label = which.report.label;
  begun.what.order_id = which.report.order_id;
  return begun;
}

void caretaker::put_back(const errand& which, base::time_point at) {
  under_way_ -= which.what.act == step::act::ask ? 1 : 0;
  if (is_list(which)) {
    is_listing_ = false;
    list_due_ = at;
  }
  if (is_scan(which))
    scans_.put_back(which.what.ask.instrument, at);
  if (const auto found = courses_.find(which.intent); found != courses_.end()) {
    found->second.is_under_way = false;
    set_due(which.intent, found->second, lane_of(which.what), at - lead_of(which.what));
  }
}

// -- answers ----------------------------------------------------------------------------------------------------------

/// Plans what comes after an errand; the same once more comes after a pause.
void caretaker::go_on(const errand& after, const ledger& book, base::moment now) {
  const auto of = courses_.find(after.intent);
  if (of == courses_.end())
    return;
  of->second.is_under_way = false;
  if (after.what.act == step::act::cancel)
    of->second.known.cancelled_ms = of->second.known.unclear_ms;
  const auto found = book.live().find(after.intent);
  if (found == book.live().end())
    return unplan(after.intent);
  scans_.add_evidence(found->second.asked.instrument, of->second.known);
  const auto next = next_step(found->second, of->second.known, limits_.proof);
  const bool repeats = next && is_alike(*next, after.what);
  if (repeats && CAFNODE_MUTANT(doubt_asked_once))
    return unplan(after.intent);
  const auto& known = of->second.known;
  const bool is_dear = are_queries_dear(limits_) && after.what.ask.kind == question_kind::by_id;
  // A look-up that lags shows as open what a cancel does not find, and each calls for the other. Only the look-up
  // rests.
  const bool alternates = is_dear && next && next->act == step::act::cancel && known.sought_trades;
  if (repeats && returns_to_earlier_trigger(found->second))
    of->second.pauses.reset();
  if (repeats || alternates) {
    const auto dear_ms = is_dear && repeats ? dear_repeat_ms(known.traded_ms, known.looked_up_ms) : 0;
    base::duration pause = of->second.pauses.next(chance_);
    if (repeats && keeps_position_open(found->second, after.what))
      pause = std::min<base::duration>(pause, closing_pause_max);
    of->second.last = after.what;
    of->second.rests_until = now.steady + std::max(pause, until(dear_ms, now));
  } else if (after.what.ask.kind == question_kind::fills_of_order && next && next->ask.kind == question_kind::by_id &&
             is_lag_long(courses_, book, limits_, exchange_->ms(now))) {
    of->second.last = *next; // it takes its turn with the others
    of->second.rests_until = now.steady + limits_.pauses.first;
  } else if (after.what.ask.kind == question_kind::fills_since || cancels_label(after.what)) {
    of->second.pauses.reset(); // the last steps of a proof of absence start with short pauses
  }
  plan(found->second, now);
}

/// A scan goes on while many orders of its instrument have not been looked up.
void caretaker::on_closed_orders(const errand& which, const answer_worth& worth, const ledger& book, base::moment now) {
  const auto& instrument = which.what.ask.instrument;
  const auto waits = [&](const auto& each) {
    const auto of = courses_.find(each.first);
    return limits_.wide_lists.includes(instrument, each.second.asked.instrument) && is_in_doubt(each.second) &&
           of != courses_.end() && of->second.known.looked_up_ms == 0;
  };
  if (is_scan(which) && worth.full_page != 0 &&
      std::cmp_greater_equal(std::ranges::count_if(book.live(), waits), limits_.many))
    scans_.turn_page(instrument, worth.full_page, now.steady);
  else if (is_scan(which))
    scans_.end(instrument);
  plan_doubts(instrument, book, now);
}

void caretaker::answered(const errand& which, const answer_worth& worth, const ledger& book, base::moment now) {
  const auto at_ms = worth.exchange_ms == 0 ? exchange_->ms(now) : worth.exchange_ms;
  const auto& asked = which.what.ask;
  for (const auto& name : worth.unclear)
    if (const auto number = number_at_exchange(book, name); book.live().contains(number))
      course_of(number).known.unclear_ms = at_ms;
  if (which.what.act == step::act::ask) {
    --under_way_;
    refusals_.answered(asked);
    if (const auto found = courses_.find(which.intent); found != courses_.end())
      add_evidence(found->second.known, asked, worth, at_ms);
  }
  if (const auto found = courses_.find(which.intent); found != courses_.end() && cancels_label(which.what)) {
    auto& known = found->second.known;
    known.label_cancelled_ms = known.label_cancels < label_cancels_max ? at_ms : known.label_cancelled_ms;
    known.label_cancels = worth.is_whole ? label_cancels_max : static_cast<std::uint8_t>(known.label_cancels + 1);
  }
  if (asked.kind == question_kind::closed_orders) {
    if (worth.is_whole)
      scans_.listed(asked, at_ms, worth.shown_ms);
    go_on(which, book, now);
    return on_closed_orders(which, worth, book, now);
  }
  if (asked.kind == question_kind::fills_since && worth.is_whole) // one list for all who wait for a part of it
    for (const auto& [number, one] : book.live()) {
      const auto of = courses_.find(number);
      if (of == courses_.end() || of->second.is_under_way || !is_in_doubt(one) ||
          !is_answered_by(next_step(one, of->second.known, limits_.proof), asked))
        continue;
      add_evidence(of->second.known, asked, worth, at_ms);
      plan(one, now);
    }
  if (!is_list(which)) {
    go_on(which, book, now);
    if (asked.kind != question_kind::by_id || !are_queries_dear(limits_))
      return;
    const auto hidden = hidden_by_lag(courses_, book, limits_, exchange_->ms(now));
    const bool was_found = !needs_look_up(book, which.intent);
    share_probe(courses_, hidden, which.intent, was_found);
    for (const auto& [number, one] : book.live())
      if (std::ranges::binary_search(hidden, number) || (was_found && seeks_marker(courses_, one, limits_.proof)))
        plan(one, now);
    return;
  }
  is_listing_ = false;
  is_listed_ = true;
  list_pauses_.reset();
  if (worth.is_whole)
    listed_ms_ = at_ms;
  plan_all(book, now);
}

void caretaker::found_open(std::uint64_t intent, std::int64_t exchange_ms) {
  auto& known = course_of(intent).known;
  known.looked_up_ms = known.looked_up_ms != 0 ? known.looked_up_ms : exchange_ms;
  known.denied_ms = 0;
  known.sought_trades = true;
}

void caretaker::marked(const errand& which, marking how, const ledger& book, base::moment now) {
  const auto& instrument = which.what.ask.instrument;
  scans_.marked(instrument, how, exchange_->ms(now));
  if (const auto found = courses_.find(which.intent); found != courses_.end())
    found->second.is_under_way = false;
  plan_doubts(instrument, book, now);
}

void caretaker::failed(const errand& which, const ledger& book, base::moment now) {
  under_way_ -= which.what.act == step::act::ask ? 1 : 0;
  if (is_list(which)) {
    is_listing_ = false;
    list_due_ = now.steady + list_pauses_.next(chance_);
    return;
  }
  if (is_scan(which)) {
    scans_.end(which.what.ask.instrument);
    return plan_doubts(which.what.ask.instrument, book, now);
  }
  unheard_.erase(which.intent); // the connection does not wait for it
  go_on(which, book, now);
}

bool caretaker::refused(const errand& which, const ledger& book, base::moment now) {
  const bool is_news = refusals_.add(which.what.ask, now.steady);
  failed(which, book, now);
  return is_news;
}

void caretaker::forget_refusals(const ledger& book, base::moment now) {
  refusals_ = {};
  if (is_listed_)
    plan_all(book, now);
}

std::vector<command::any> caretaker::take_conclusions() {
  return std::exchange(conclusions_, {});
}

} // namespace cafnode::orders

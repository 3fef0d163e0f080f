#include "actors/session/gate/block_sweeper.hpp"

#include "actors/orders/answer_worth.hpp"
#include "actors/orders/instrument_book.hpp"
#include "actors/orders/order_names.hpp"
#include "actors/risk/risk_board.hpp"
#include "actors/session/asked_again.hpp"
#include "runtime/base/points.hpp"

#include <algorithm>
#include <set>
#include <utility>

namespace cafnode::session::gate {

namespace {

constexpr std::int64_t set_back_max_ms = 60'000; // the exchange's clock, while the block was reckoned by the old one
constexpr std::size_t closed_pages_max = 20;     // of one instrument, with those that have failed

constexpr std::int64_t repeated_for_ms = 30'000; // after the block's end, a sweep without a marker

constexpr std::int64_t marker_worth_ms = 2'000; // a lag up to this is waited out: a marker costs an order's credits

constexpr std::chrono::milliseconds halt_look_pause{250};
constexpr std::chrono::milliseconds terms_wait{25};
constexpr std::size_t terms_waits_max = 80;

/// Whether an order is known by its trades alone, and is being looked up. Until then any request with its id would fit
/// it, also that of a user who wants other terms.
bool lacks_terms(const orders::ledger& book) {
  return std::ranges::any_of(book.live(), [](const auto& each) {
    return orders::is_in_doubt(each.second) && each.second.latest().report.amount.is_zero();
  });
}

/// An exchange may cut a reduce-only order. It never moves a price: a post-only order that would cross is refused.
bool has_terms(const venues::order_report& found, const place_order& wanted) {
  const bool was_cut = wanted.reduce_only && found.reduce_only && found.amount < wanted.amount;
  return found.kind == wanted.kind && found.post_only == wanted.post_only &&
         (found.amount == wanted.amount || was_cut) &&
         (found.price == wanted.price || found.kind != venues::order_kind::limit);
}

bool reads_closed() {
  return !CAFNODE_MUTANT(sweep_skips_closed);
}

bool reads_families(const label_block& block) {
  return !block.families.empty() && !CAFNODE_MUTANT(family_swept_by_name);
}

/// Whether the label is of an order that left ahead of its record, and that the ledger lacks.
bool is_unrecorded(const orders::ledger& book, const std::string& label) {
  const auto parts = book.labels().read(label);
  return parts && parts->birth_ms == book.birth_ms() && parts->epoch != 0 && book.number_of(label) == 0;
}

/// Of its families, those that the exchange lists or that the ledger has orders in.
std::vector<std::string> instruments_of(const gate_core& core, const label_block& block) {
  auto all = block.instruments;
  std::set<std::string_view> seen{block.instruments.begin(), block.instruments.end()};
  const auto add = [&](const std::string& instrument) {
    if (block.is_in_family(instrument) && reads_families(block) && seen.insert(instrument).second)
      all.push_back(instrument);
  };
  for (const auto& [number, order] : core.book().live())
    add(order.asked.instrument);
  const auto& instruments = core.context.outside.instruments;
  const auto table = instruments ? instruments->table() : nullptr;
  for (const auto& listed : table ? std::span{table->all()} : std::span<const venues::instrument_rules>{})
    add(listed.name);
  return all;
}

/// Whether a sweep that a halt has left without a marker is made again at once. An order that the exchange has accepted
/// and does not show is a sign that the lists lag. Orders that reduce are not held up for that.
bool is_worth_repeating(const gate_core& core, const label_block& block) {
  const auto& outside = core.context.outside;
  if (!outside.risk || !core.context.config.care.proof.sends_markers ||
      core.context.exchange.ms(core.now()) > block.until_ms + repeated_for_ms)
    return false;
  const auto rules = outside.risk->rules();
  for (const auto& scope : {std::string{risk::all_scope}, risk::pool_scope(outside.tenure->pool)})
    if (const auto halt = rules->halts().find(scope);
        halt != rules->halts().end() && halt->second.mode != risk::halt_mode::halted)
      return false;
  return std::ranges::any_of(core.book().live(), [](const auto& each) {
    const auto& which = each.second.latest();
    return which.standing == orders::standing::in_doubt && which.is_known() && !which.report.amount.is_zero();
  });
}

} // namespace

/// The open orders once none can come any more; then, when what was not among them shows there, the trades and the
/// closed orders.
void block_sweeper::sweep() {
  const auto& tenure = core_.context.outside.tenure;
  if (!tenure || !tenure->is_sweeping() || !core_.tends_exits())
    return;
  if (tenure->is_swept && are_markers_halted(core_.context)) {
    timer_ = core_.self.after(halt_look_pause, [this] { sweep(); });
    return;
  }
  const auto& block = tenure->unswept;
  if (names_.empty())
    choose_lists(block);
  const bool lacks_trades = trades_.instruments < names_.size();
  const bool lacks_closed = closed_.instruments < names_.size() && reads_closed();
  if (!lacks_trades && !lacks_closed && waits_ < terms_waits_max && lacks_terms(core_.book())) {
    ++waits_;
    timer_ = core_.self.after(terms_wait, [this] { sweep(); });
    return;
  }
  if ((!lacks_trades && !lacks_closed) || CAFNODE_MUTANT(block_unswept)) {
    const bool is_unproven = !lacks_trades && !lacks_closed && core_.context.config.care.proof.sends_markers &&
                             core_.context.outside.instruments &&
                             lists_.advance(names_, block.until_ms) == list_barrier::state::unmarked;
    if (!is_unproven || !is_worth_repeating(core_, block)) {
      tenure->is_swept = true;
      tenure->awaits_marker = is_unproven;
    }
    if (is_unproven)
      orders::add_direct_orders(tenure->unswept.found, core_.book(), block.last_logged);
    return is_unproven ? begin_again() : void();
  }
  const bool is_hasty = CAFNODE_MUTANT(sweep_without_lag);
  if (!is_hasty && !have_lists_passed(block))
    return;
  if (listed_ms_ == 0)
    return ask(trades_, {}, is_hasty ? 0 : block.until_ms + core_.context.config.care.proof.lag_max_ms);
  read_lists(block, is_hasty ? 0 : second_reading_ms());
}

void block_sweeper::choose_lists(const label_block& block) {
  const auto& wide_lists = core_.context.config.care.wide_lists;
  const bool is_wide = reads_families(block) || CAFNODE_MAYBE("sweep.reads_wide_list");
  names_ = wide_lists.covering(block.instruments, is_wide ? 0 : venues::wide_lists::singly_max);
  lists_.allow_wide_lists(block.instruments, block.families);
  later_lists_.allow_wide_lists(block.instruments, block.families);
}

/// A refusal for one instrument says that it has no list. That of a wide list says nothing of its instruments, so the
/// sweep begins again with their own lists. True: it does.
bool block_sweeper::falls_back(bool was_refused) {
  if (!was_refused || std::exchange(has_fallen_back_, true))
    return false;
  const auto before = std::exchange(names_, instruments_of(core_, core_.context.outside.tenure->unswept));
  if (names_ == before)
    return false;
  forget_question();
  trades_.from_ms = 0;
  closed_.offset = closed_.pages = 0;
  begin_again();
  return true;
}

void block_sweeper::begin_again() {
  lists_.restart();
  later_lists_.restart();
  listed_ms_ = 0;
  trades_.instruments = closed_.instruments = 0;
  timer_ = core_.self.after({}, [this] { sweep(); });
}

/// An order that ended just before the open orders were listed may be missing in the other lists for one more lag. A
/// marker from after that listing ends the wait sooner.
std::int64_t block_sweeper::second_reading_ms() {
  const auto& proof = core_.context.config.care.proof;
  const auto by_time_ms = listed_ms_ + proof.lag_max_ms;
  if (CAFNODE_MUTANT(sweep_with_one_lag))
    return 0;
  if (!trusts_marker_ || !proof.needs_marker || proof.lag_max_ms <= marker_worth_ms ||
      core_.context.exchange.ms(core_.now()) >= by_time_ms)
    return by_time_ms;
  return later_lists_.advance(names_, listed_ms_, 0) == list_barrier::state::passed ? 0 : by_time_ms;
}

void block_sweeper::read_lists(const label_block& block, std::int64_t due_ms) {
  const bool lacks_closed = closed_.instruments < names_.size() && reads_closed();
  if (trades_.instruments < names_.size()) {
    orders::question next;
    next.kind = orders::question_kind::fills_since;
    next.instrument = names_[trades_.instruments];
    next.since_ms = std::max(block.from_ms - set_back_max_ms, trades_.from_ms);
    ask(trades_, std::move(next), due_ms);
  }
  if (lacks_closed) {
    orders::question next;
    next.kind = orders::question_kind::closed_orders;
    next.instrument = names_[closed_.instruments];
    next.offset = closed_.offset;
    ask(closed_, std::move(next), due_ms);
  }
}

/// The markers leave while the sweep waits anyway. Only where none may be sent does the sweep rest on the lag alone.
bool block_sweeper::have_lists_passed(const label_block& block) {
  if (CAFNODE_MUTANT(swept_by_time))
    return true;
  const auto state = lists_.advance(names_, block.until_ms);
  if (state == list_barrier::state::timed_out && !std::exchange(has_warned_, true))
    core_.context.notify(fact::upkeep_failed{{}}, core_.now(),
                         "the exchange lists no marker, so orders that the last owner left no record of may be missed");
  return state != list_barrier::state::waiting;
}

void block_sweeper::ask(reading& by, orders::question question, std::int64_t due_ms) {
  const auto at = core_.now();
  const auto refused_for = refusals_.wait(question, at.steady);
  if (by.token != 0 || !refused_for)
    return;
  const auto credits = core_.context.config.query_credits;
  const auto early =
      std::max<base::duration>(std::chrono::milliseconds{due_ms - core_.context.exchange.ms(at)}, *refused_for);
  if (early.count() > 0 || core_.policy.admit_query(credits, at.steady) != gate_verdict::pass) {
    by.timer =
        core_.self.after(early.count() > 0 ? early : core_.policy.query_wait(credits, at.steady), [this] { sweep(); });
    return;
  }
  by.asked = std::move(question);
  by.token = core_.ask(by.asked);
}

bool block_sweeper::take(const order_news& news) {
  if (lists_.take(news) || later_lists_.take(news)) {
    static_cast<void>(falls_back(lists_.was_refused() || later_lists_.was_refused()));
    return true;
  }
  if (news.token != trades_.token && news.token != closed_.token)
    return false;
  auto& by = news.token == trades_.token ? trades_ : closed_;
  by.token = 0;
  if (const auto* failed = std::get_if<venues::request_failed>(&news.what);
      falls_back(failed != nullptr && listed_ms_ != 0 && orders::is_final_refusal(failed->disposition)))
    return true;
  const auto progress = [&] { return std::tuple{listed_ms_, by.instruments, by.from_ms, by.offset}; };
  const auto before = progress();
  if (&by == &trades_)
    take_open_or_trades(news);
  else
    take_closed(news, core_.context.outside.tenure->unswept);
  by.timer = core_.self.after(std::chrono::seconds{before != progress() ? 0 : 1}, [this] { sweep(); });
  return true;
}

void block_sweeper::take_open_or_trades(const order_news& news) {
  const auto* failed = std::get_if<venues::request_failed>(&news.what);
  // An instrument that the exchange does not have any more.
  bool is_through = failed != nullptr && listed_ms_ != 0 && failed->disposition == venues::disposition::reject;
  if (failed != nullptr && !is_through && orders::is_final_refusal(failed->disposition) &&
      refusals_.add(trades_.asked, core_.now().steady))
    writer_.tell_refused_query({}, *failed);
  if (const auto* open = std::get_if<venues::orders_listed>(&news.what)) {
    // The sweep's markers serve the last owner's edits too. A marker for each instrument would take many minutes.
    const auto until_ms = core_.context.outside.tenure->unswept.until_ms;
    const bool is_proven = lists_.advance(names_, until_ms) == list_barrier::state::passed;
    for (const auto& each : open->orders) {
      const auto* known = core_.book().find_attempt(each.label);
      writer_.learn_listed(each, open->exchange_ms,
                           is_proven && known != nullptr && known->edit && known->edit->valid_until_ms <= until_ms);
    }
    listed_ms_ = open->unreadable == 0 ? core_.context.exchange.ms(core_.now()) : 0;
  } else if (const auto* page = std::get_if<venues::fills_listed>(&news.what);
             page != nullptr && page->unreadable == 0) {
    for (const auto& each : page->fills)
      writer_.learn(each);
    is_through = !page->has_more || page->next_ms() == 0;
    trades_.from_ms = is_through ? 0 : page->next_ms();
  }
  trades_.instruments += is_through ? 1 : 0;
}

/// An order that shows only in the closed orders has not traded. So if the exchange refuses that list for good, the
/// sweep goes on without it.
void block_sweeper::take_closed(const order_news& news, const label_block& block) {
  const auto* failed = std::get_if<venues::request_failed>(&news.what);
  bool is_through = failed != nullptr && orders::is_final_refusal(failed->disposition);
  const auto* page = std::get_if<venues::orders_listed>(&news.what);
  // Before the lag is over, a list counts only if it shows by itself that it is new enough.
  if (core_.context.exchange.ms(core_.now()) < listed_ms_ + core_.context.config.care.proof.lag_max_ms &&
      closed_.offset == 0 && (page == nullptr || orders::worth_of(closed_.asked, *page).shown_ms < listed_ms_) &&
      trusts_marker_) {
    trusts_marker_ = false;
    trades_.instruments = 0;
    return;
  }
  if (page != nullptr) {
    const auto since_ms = block.from_ms - core_.context.config.care.proof.lag_max_ms;
    is_through = !page->has_more;
    for (const auto& each : page->orders) {
      is_through = is_through || (each.updated_ms != 0 && each.updated_ms < since_ms);
      if (is_unrecorded(core_.book(), each.label))
        writer_.learn(each, "query", page->exchange_ms);
    }
    closed_.offset += page->orders.size() + page->unreadable;
  }
  if (is_through || ++closed_.pages >= closed_pages_max) {
    ++closed_.instruments;
    closed_.offset = closed_.pages = 0;
  }
}

bool block_sweeper::name_stray(const place_order& wanted) {
  if (!core_.context.outside.tenure)
    return true;
  const auto stray = core_.book().find_unnamed(wanted.id);
  if (!stray || core_.book().number_of_id(wanted.id) != 0 || CAFNODE_MUTANT(stray_unnamed))
    return true;
  const auto& is = stray->latest().report;
  // An order that is known only by its trades has no amount or price to compare.
  const bool fits =
      is.instrument == wanted.instrument && is.side == wanted.side &&
      (is.amount.is_zero() || has_terms(is, wanted) || orders::is_keyed_id(wanted.id)); // a strategy's may be edited
  if (!fits && !wanted.instrument.empty())
    return false;
  core_.apply(orders::command::named{stray->number, wanted.id, fits ? terms_of(wanted) : stray->asked});
  named_timer_ = core_.self.after({}, core_.attend); // once the request has had its say
  return true;
}

} // namespace cafnode::session::gate

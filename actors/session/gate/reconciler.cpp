#include "actors/session/gate/reconciler.hpp"

#include "actors/orders/checked_time.hpp"
#include "actors/orders/instrument_book.hpp"
#include "actors/orders/marker.hpp"
#include "runtime/base/points.hpp"
#include "runtime/process/tell.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace cafnode::session::gate {

namespace {

/// The gate looks in steps, and must not miss one by a moment.
constexpr std::chrono::milliseconds poll_margin{500};
/// After a stall of this process, the reports may be waiting in the socket.
constexpr std::chrono::seconds last_look_after{1};
constexpr std::chrono::minutes absence_watched_for{10};

bool trusts_stream() noexcept {
  return CAFNODE_MUTANT(stream_trusted);
}

constexpr std::size_t ended_searched_max = 256;

bool may_prove_wrongly(const gate_core& core) {
  const auto& proof = core.context.config.care.proof;
  return proof.remembers_labels || proof.cancels_absent;
}

/// Whether a recent order was taken for one that never arrived, by this gate or an earlier one on any node.
bool has_recent_absence(const gate_core& core) {
  const auto since_ms = orders::checked_ms(core.context.exchange, core.now() + -absence_watched_for);
  const auto was_absent = [since_ms](const orders::intent& one) {
    return std::ranges::any_of(one.attempts, [since_ms](const orders::attempt& each) {
      return each.planned_ms >= since_ms &&
             (each.ending == orders::ending::absent || (each.ending == orders::ending::refused && each.may_again));
    });
  };
  bool found = std::ranges::any_of(core.book().live(), [&](const auto& each) { return was_absent(each.second); });
  std::size_t searched = 0;
  core.book().ended().for_latest([&](const orders::intent& one) {
    found = found || was_absent(one);
    return !found && ++searched < ended_searched_max;
  });
  return found;
}

/// Whether the exchange had taken this stop, and then knew nothing of it.
bool is_denied_stop(const orders::intent& order) {
  return order.asked.trigger && std::ranges::any_of(order.attempts, [](const orders::attempt& attempt) {
           return attempt.ending == orders::ending::forgotten;
         });
}

/// Whether a refused question is answered all the same: there is no such order, or the exchange has no such instrument.
/// Any other refusal speaks of the question, and what was never looked for is not proven absent.
bool tells_that_none_is_there(const orders::question& asked, const venues::request_failed& failed,
                              const orders::instrument_book* instruments) {
  using kind = orders::question_kind;
  using venues::disposition;
  if (asked.kind == kind::open_orders)
    return false;
  const bool is_of_one = asked.kind != kind::closed_orders && asked.kind != kind::fills_since;
  if (is_of_one && failed.disposition == disposition::gone)
    return true;
  const auto listed = instruments == nullptr ? nullptr : instruments->table();
  return (failed.disposition == disposition::reject || failed.disposition == disposition::our_bug) && listed &&
         listed->complete() && listed->find(asked.instrument) == nullptr;
}

/// The time of the first trade after `after_ms` that the ledger lacks, if this answer lists a combination's trades
/// without their legs. 0: there is none.
std::int64_t first_lacking_legs(const gate_core& core, const orders::errand& asked, const order_news& answer,
                                std::int64_t after_ms) {
  const auto& question = asked.what.ask;
  const auto has_legs = core.context.config.care.wide_lists.has_legs;
  const auto* listed = std::get_if<venues::fills_listed>(&answer.what);
  if (listed == nullptr || question.kind != orders::question_kind::fills_of_order || has_legs == nullptr ||
      !has_legs(question.instrument))
    return 0;
  const auto order = core.book().peek(asked.intent);
  std::int64_t first_ms = 0;
  for (const auto& each : listed->fills)
    if (order && each.at_ms > after_ms && (first_ms == 0 || each.at_ms < first_ms) &&
        std::ranges::count(order->fills, each.trade_id, &orders::fill::trade_id) == 0)
      first_ms = each.at_ms;
  return first_ms;
}

} // namespace

// -- a connection begins ----------------------------------------------------------------------------------------------

void reconciler::begin() {
  core_.is_reconciled = false;
  asked_.clear();
  legs_due_.clear();
  legs_asked_.clear();
  lists_.forget();
  markers_.forget();
  unlogged_.forget();
  stream_.heard();
  core_.apply(orders::command::lost{});
  doubted_before_.clear();
  for (const auto& [number, one] : core_.book().live())
    if (orders::is_in_doubt(one))
      doubted_before_.push_back(number);
  if (may_prove_wrongly(core_) && has_recent_absence(core_))
    watches_until_ = core_.now().steady + absence_watched_for;
  core_.book().ended().for_latest([this, left = ended_searched_max](const orders::intent& order) mutable {
    if (is_denied_stop(order))
      denied_stops_.insert(order.asked.instrument);
    return --left != 0;
  });
  core_.care.begin(core_.book(), core_.now());
  rollback_.begin();
}

void reconciler::announce() {
  if (core_.is_reconciled || !core_.care.is_through() || !rollback_.finish())
    return;
  core_.is_reconciled = true;
  reconcile_summary summary;
  doubted_before_.append_range(lists_.take_found());
  for (const auto number : doubted_before_) {
    const auto one = core_.book().find(number);
    if (!one || orders::is_in_doubt(*one))
      continue;
    const auto ending = one->latest().ending;
    auto& count = orders::may_live(*one)                ? summary.adopted
                  : ending == orders::ending::absent    ? summary.absent
                  : ending == orders::ending::forgotten ? summary.forgotten
                                                        : summary.ended;
    ++count;
  }
  summary.in_doubt = core_.book().doubt_count();
  summary.foreign = lists_.foreign();
  doubted_before_.clear();
  process::tell(core_.self, core_.context.client, reconciled{summary});
}

// -- what is due ------------------------------------------------------------------------------------------------------

void reconciler::review(const std::vector<std::uint64_t>& changed) {
  core_.care.review(core_.book(), changed, core_.now());
  conclude_proven();
}

/// Where a proof of absence may be wrong, the open orders are watched for a while, even if none is known.
/// True: something was proven.
bool reconciler::conclude_proven() {
  const auto conclusions = core_.care.take_conclusions();
  for (const auto& proven : conclusions) {
    writer_.conclude(proven);
    if (const auto* forgotten = std::get_if<orders::command::forgotten>(&proven))
      if (const auto order = core_.book().peek(core_.book().number_of(forgotten->label));
          order && is_denied_stop(*order))
        denied_stops_.insert(order->asked.instrument);
    if (may_prove_wrongly(core_))
      watches_until_ = core_.now().steady + absence_watched_for;
  }
  return !conclusions.empty();
}

void reconciler::serve() {
  rollback_.serve();
  ask_for_legs();
  ask_questions();
  // A question that waited for credits may have become needless.
  auto next = conclude_proven() ? core_.now().steady : core_.care.due(orders::lane::questions);
  const auto wake_for = [&](orders::lane lane) {
    if (const auto due = core_.care.due(lane); due && (!next || *due < *next))
      next = due;
  };
  // The cancels of users go first, and wake the gate when the last one has left.
  const bool tends_exits = core_.tends_exits() || (core_.takes_exits() && rollback_.awaits_lists());
  if ((tends_exits || (core_.can_cancel && rollback_.awaits_lists())) && cancels_.empty()) {
    cancel_unwanted();
    if (tends_exits) {
      restorer_.place_lost();
      wake_for(orders::lane::orders);
    }
    if (cancels_.has_room()) // else an answer makes room
      wake_for(orders::lane::cancels);
  }
  // A cancel may be waiting for a proof, so a marker does not wait for cancels.
  if (tends_exits) {
    markers_.serve();
    wake_for(orders::lane::markers);
  }
  wake_for(orders::lane::questions); // what was sent may have made one due
  if (!legs_due_.empty()) {
    const auto at = core_.now().steady;
    next = std::min(next.value_or(base::time_point::max()),
                    at + core_.policy.query_wait(core_.context.config.query_credits, at));
  }
  if (next)
    timer_ = core_.self.after(std::max<base::duration>(*next - core_.now().steady, std::chrono::milliseconds{1}),
                              core_.attend);
  else
    timer_.cancel();
}

void reconciler::ask_questions() {
  const auto credits = core_.context.config.query_credits;
  while (auto task = core_.care.next(orders::lane::questions, core_.book(), core_.now())) {
    const auto at = core_.now().steady;
    if (at < core_.queries_rest_until)
      return core_.care.put_back(*task, core_.queries_rest_until);
    if (core_.policy.admit_query(credits, at) != gate_verdict::pass) {
      core_.care.put_back(*task, at + core_.policy.query_wait(credits, at));
      if (!core_.is_reconciled)
        process::tell(core_.self, core_.context.client, reconcile_waits{});
      return;
    }
    auto question = task->what.ask;
    if (question.kind == orders::question_kind::open_orders) // such a stop may be there all the same
      question.stops_in.insert(question.stops_in.end(), denied_stops_.begin(), denied_stops_.end());
    const auto token = core_.ask(std::move(question));
    asked_.emplace(token, std::move(*task));
  }
}

void reconciler::ask_for_legs() {
  constexpr std::int64_t legs_before_ms = 10; // legs are traded just before their combination
  while (!legs_due_.empty() &&
         core_.policy.admit_query(core_.context.config.query_credits, core_.now().steady) == gate_verdict::pass) {
    orders::question question;
    question.kind = orders::question_kind::fills_since;
    question.instrument = legs_due_.front().asked.what.ask.instrument;
    question.since_ms = legs_due_.front().legs_from_ms - legs_before_ms;
    legs_asked_.emplace(core_.ask(std::move(question)), std::move(legs_due_.front()));
    legs_due_.pop_front();
  }
}

void reconciler::cancel_unwanted() {
  while (cancels_.has_room()) {
    auto task = core_.care.next(orders::lane::cancels, core_.book(), core_.now());
    if (!task)
      return;
    const auto at = core_.now().steady;
    if (core_.policy.admit_cancel(true, at, core_.charge_of(venues::endpoint_cancel, task->intent)) !=
        gate_verdict::pass)
      return core_.care.put_back(*task, at + core_.policy.cancel_wait(at));
    cancels_.send(std::move(*task), false);
  }
}

// -- answers to questions ---------------------------------------------------------------------------------------------

/// Takes the answer, unless it has a trade whose legs were not sought yet.
void reconciler::seek_legs(held_trades held) {
  held.legs_from_ms = first_lacking_legs(core_, held.asked, held.answer, held.legs_from_ms);
  if (held.legs_from_ms != 0)
    legs_due_.push_back(std::move(held));
  else
    answered(held.asked, held.answer);
}

bool reconciler::take(const order_news& news) {
  if (auto held = legs_asked_.extract(news.token)) {
    const auto* page = std::get_if<venues::fills_listed>(&news.what);
    if (page == nullptr) { // a fill matters more than its fee
      answered(held.mapped().asked, held.mapped().answer);
      return true;
    }
    for (const auto& fill : page->fills)
      writer_.learn(fill);
    seek_legs(std::move(held.mapped()));
    return true;
  }
  const auto question = asked_.extract(news.token);
  if (question && first_lacking_legs(core_, question.mapped(), news, 0) != 0)
    seek_legs({question.mapped(), news});
  else if (question)
    answered(question.mapped(), news);
  if (!question.empty() || rollback_.take(news) || markers_.take_ticker(news))
    return true;
  const auto answer = unlogged_.take(news);
  if (answer && orders::is_marker_label(answer->order.label))
    markers_.answered(*answer);
  return answer.has_value();
}

void reconciler::answered(const orders::errand& asked, const order_news& news) {
  if (const auto* orders = std::get_if<venues::orders_listed>(&news.what))
    return lists_.take({.asked = asked, .orders = *orders, .arrived = core_.now()});
  orders::answer_worth worth;
  if (const auto* fills = std::get_if<venues::fills_listed>(&news.what)) {
    for (const auto& fill : fills->fills)
      writer_.learn(fill);
    worth = orders::worth_of(*fills);
  } else if (const auto* failed = std::get_if<venues::request_failed>(&news.what)) {
    if (!tells_that_none_is_there(asked.what.ask, *failed, core_.context.outside.instruments.get())) {
      if (!orders::is_final_refusal(failed->disposition)) {
        core_.note_failed_query();
        core_.care.failed(asked, core_.book(), core_.now());
      } else if (core_.care.refused(asked, core_.book(), core_.now())) {
        writer_.tell_refused_query(asked.what.label, *failed);
      }
      if (asked.what.ask.kind == orders::question_kind::open_orders)
        core_.context.notify(fact::upkeep_failed{{}}, core_.now(),
                             failed->text + (core_.is_reconciled
                                                 ? "; asked again"
                                                 : "; asked again, no order is taken before that is answered"));
      return;
    }
  } else if (std::holds_alternative<not_sent>(news.what)) {
    return core_.care.failed(asked, core_.book(), core_.now());
  }
  core_.care.answered(asked, worth, core_.book(), core_.now());
  conclude_proven();
}

void reconciler::on_list_learned(const list_reader::answer& list) {
  const auto& question = list.asked.what.ask;
  if (auto* poll = question.kind == orders::question_kind::open_orders ? shared_poll() : nullptr)
    poll->publish(core_.context.outside.logins.get(), std::make_shared<const venues::orders_listed>(list.orders));
  core_.care.answered(list.asked, orders::worth_of(question, list.orders), core_.book(), list.arrived);
  conclude_proven();
}

// -- the stream -------------------------------------------------------------------------------------------------------

void reconciler::take_unasked(const order_news& news) {
  if (news.token == 0) {
    stream_.heard(core_.context.last_token);
    stream_doubted_ = false;
  }
  if (const auto* updated = std::get_if<venues::order_updated>(&news.what); updated && !CAFNODE_MUTANT(stream_unheard))
    writer_.learn_streamed(updated->order);
  else if (const auto* filled = std::get_if<venues::filled>(&news.what))
    writer_.learn_streamed(filled->fill);
  else if (const auto* accepted = std::get_if<venues::order_accepted>(&news.what))
    writer_.learn(accepted->order, "answer to an earlier gate");
}

void reconciler::expect_report(std::uint64_t token) {
  stream_.answered(token, core_.now().steady);
  if (!watches_reports_ && !trusts_stream())
    watch_reports(false);
}

void reconciler::watch_reports(bool is_last_look) {
  const auto& context = core_.context;
  const auto at = core_.now().steady;
  const auto due = core_.is_live && core_.can_cancel ? stream_.report_due() : std::nullopt;
  watches_reports_ = due && (at < *due || !is_last_look);
  if (watches_reports_)
    report_timer_ = core_.self.after(at < *due ? *due - at : last_look_after,
                                     [this, is_due = at >= *due] { watch_reports(is_due); });
  if (watches_reports_ || !due)
    return;
  stream_.forget_requests();
  const std::string text =
      "the exchange answers requests for orders, and its stream reports none of them: fills are known late";
  const bool again = std::exchange(stream_doubted_, true);
  context.notify(fact::private_stream_silent{again}, core_.now(), text);
  // Where a new connection costs the orders, it waits until a query shows that the stream has hidden something.
  if (again && !context.config.traits.end_with_connection)
    return process::tell(core_.self, context.client, private_stream_muted{text, true});
  core_.care.list_again(at);
  core_.attend();
}

/// Null: each connection asks by itself.
open_order_poll* reconciler::shared_poll() const {
  const auto& outside = core_.context.outside;
  return core_.context.config.traits.polled_per_account && outside.budget && outside.logins ? &outside.budget->polls()
                                                                                            : nullptr;
}

bool reconciler::check_stream() {
  const auto& context = core_.context;
  const auto at = core_.now().steady;
  if (auto muted = stream_.take_muted(at)) {
    const auto text = fmt::format("the exchange says of an order what its stream has not told: {}", *muted);
    context.notify(fact::private_stream_silent{stream_doubted_}, core_.now(), text);
    process::tell(core_.self, context.client, private_stream_muted{text, std::exchange(stream_doubted_, true)});
    return false;
  }
  if ((core_.book().open_count() == 0 && at >= watches_until_ && denied_stops_.empty()) || trusts_stream())
    return false;
  auto* poll = shared_poll();
  const auto* login = context.outside.logins.get();
  const auto shared = poll != nullptr ? poll->newer_than(login, lists_.listed_ms()) : nullptr;
  if (shared)
    lists_.take_shared(*shared);
  const auto pause = context.config.traits.poll_every - poll_margin;
  if (!context.spending.can_spare(context.config.query_credits, at) ||
      (poll != nullptr && !poll->take_turn(login, at, pause)))
    return shared != nullptr;
  core_.care.list_again(at);
  return true;
}

} // namespace cafnode::session::gate

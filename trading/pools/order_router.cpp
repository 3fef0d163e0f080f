// Tries, and what comes of them. Where a request goes: order_router_choice.cpp.
#include "trading/pools/order_router.hpp"

#include "actors/risk/holder_fence.hpp"
#include "actors/session/asked_again.hpp"
#include "actors/session/cancel_while_down.hpp"
#include "runtime/base/points.hpp"
#include "runtime/process/ask.hpp"
#include "trading/pools/edit_retry.hpp"

#include <fmt/format.h>

namespace cafnode::pool {

using session::refusal_reason;

namespace {

constexpr std::chrono::seconds owner_patience{25};
/// At the gate, in one try: well within what its node waits for the gate.
constexpr std::chrono::milliseconds edit_wait_max{3000}, cancel_wait_max{8000};
constexpr std::size_t id_bytes_max = 60; // those of its parts are longer
constexpr unsigned times_logged_max = 3; // an owner that goes on committing is alive, only not heard here
/// An edit that is asked for so often was made at about the same time as one through another node, which stands.
constexpr unsigned tickets_max = 4;
/// The last try for which the rate has no room ends early enough for its refusal to reach the user.
constexpr std::chrono::seconds time_for_exit_try{1};

bool drops_cancels() {
  return CAFNODE_MUTANT(unanswered_cancel_dropped);
}

/// Whether this node has no lease, and no master has confirmed its copy of the log since that time.
bool is_cut_off_since(const keeper_context& at, base::time_point since) {
  return !at.has_lease() && at.lease_end - node_lease < at.lease_now() - (at.now() - since);
}

std::uint64_t holder_of_cancel(const order_wish& wish) {
  const auto* cancel = std::get_if<session::cancel_order>(&wish);
  return cancel != nullptr ? cancel->holder : 0;
}

/// Of the order that a wish is about; empty: of none.
const std::string& name_in(const order_wish& wish) {
  static const std::string none;
  return std::visit(
      [](const auto& one) -> const std::string& {
        if constexpr (requires { one.id; })
          return one.id;
        else if constexpr (requires { one.name; })
          return one.name;
        else
          return none;
      },
      wish);
}

} // namespace

order_router::~order_router() {
  is_stopping_ = true;
  for (auto& [number, one] : jobs_)
    if (one.done) {
      one.hindrance = "the pools of this node have stopped";
      give_up(one);
    }
}

void order_router::ask(pool_request wanted, on_answer done) {
  const auto* order = std::get_if<session::place_order>(&wanted.wish);
  const bool is_too_long = order != nullptr && order->id.size() > id_bytes_max && order->origin.key.empty();
  if (is_too_long || (order != nullptr && order->id.find(own_id_sign) != std::string::npos))
    return done(answer_of(request_end::answered, refusal_reason::bad_request,
                          fmt::format("in a pool an id has {} characters at most, and no '{}': nothing was sent",
                                      id_bytes_max, own_id_sign)));
  if (const auto& name = name_in(wanted.wish);
      name.starts_with(hedge_id_prefix) && holders_of({}, name).empty()) // is not to be barred
    return done(answer_of(request_end::not_found, "there is no " + name));
  if (jobs_.size() >= session::queue_cap(jobs_max, is_reduce_only(wanted.wish)) &&
      !std::holds_alternative<session::cancel_order>(wanted.wish))
    return done(answer_of(request_end::unavailable, refusal_reason::too_many_requests,
                          "too many requests wait at this node: nothing was sent"));
  ask_own(std::move(wanted), {}, [done = std::move(done)](order_outcome answer) {
    // The last try may find the order that an earlier try of this request has placed, and one part may find its order
    // while another is placed.
    if (answer.is_answered() && answer.sent != session::was_sent::no)
      answer.text = answer.text.substr(0, answer.text.find(": nothing was sent now"));
    done(std::move(answer));
  });
}

void order_router::ask_own(pool_request wanted, std::string preferred, on_answer done) {
  const auto sent_by =
      wanted.until - std::clamp<base::duration>((wanted.until - at_.now()) / 4, {}, std::chrono::seconds{1});
  ++last_;
  auto& one = jobs_.emplace(last_, job{last_, std::move(wanted), std::move(done), sent_by, {}, std::move(preferred)})
                  .first->second;
  one.asked = at_.now();
  ready_.insert(last_);
  if (const auto* edit = std::get_if<session::edit_order>(&one.wanted.wish))
    edits_.emplace(edit->name, last_);
  supersede_older(one, false);
}

void order_router::store_kept_cancels() {
  if (at_.picture.has_caught_up) // before that their orders cannot be found, and their time would run out
    std::erase_if(stored_.recalled(), [this](const auto& cancel) { return keep_cancel(cancel.first, cancel.second); });
  // A protective stop's cancel leaves without the log after a while, and a later owner would take it for a person's.
  auto waiting = kept_;
  for (const auto& [number, request] : jobs_) {
    const auto* cancel = std::get_if<session::cancel_order>(&request.wanted.wish);
    if (cancel == nullptr || cancel->holder != 0 || request.intent == 0 || !request.done || drops_cancels())
      continue;
    if (const auto* order = row_of(at_.picture.state.ledger(request.connection)->book().live(), request.intent);
        order != nullptr && order->is_wanted && order->asked.is_protective)
      waiting.emplace(request.wanted.target, cancel->name);
  }
  stored_.store(std::move(waiting));
}

bool order_router::keep_cancel(const std::string& target, const std::string& name) {
  const std::pair key{target, name};
  if (is_stopping_ || kept_.size() >= kept_cancels_max || drops_cancels())
    return kept_.contains(key);
  if (!kept_.insert(key).second)
    return true;
  ask_own({target, session::cancel_order{name}, at_.now() + cancel_kept_for}, {},
          [this, key](const order_outcome&) { kept_.erase(key); });
  jobs_.at(last_).is_kept = true;
  return true;
}

std::vector<std::pair<std::string, std::string>> order_router::overtaken_by(const bulk_cancel_request& cancel) const {
  std::vector<std::pair<std::string, std::string>> found;
  for (const auto& [number, one] : jobs_) {
    const auto* order = std::get_if<session::place_order>(&one.wanted.wish);
    if (order == nullptr || order->origin.key.empty() || is_immediate(session::terms_of(*order)) ||
        at_.tables().claim_of(one.pool, order->id) != nullptr)
      continue;
    orders::intent like;
    like.asked = session::terms_of(*order);
    like.origin = order->origin;
    const auto may_take_it = [&routed = one](const std::string& connection) {
      return routed.connection.empty() ? orders::pool_of_connection(connection) == routed.pool
                                       : connection == routed.connection;
    };
    if (cancel.filter.matches(like) && std::ranges::any_of(cancel.connections, may_take_it))
      found.emplace_back(one.pool, order->id);
  }
  return found;
}

void order_router::review() {
  for_commit_.clear();
  for_entry_.clear();
  for_time_.clear();
  for (const auto& [number, one] : jobs_)
    ready_.insert(ready_.end(), number);
}

void order_router::settle() {
  for_commit_.release(at_.out.committed(), ready_);
  for_entry_.release(at_.tables().applied, ready_);
  for_time_.release(at_.now(), ready_);
  const auto due = std::exchange(ready_, {});
  for (const bool wants_reducing : {true, false}) // after a wait they reach their gates first
    for (const auto number : due)
      if (const auto* one = row_of(jobs_, number); one != nullptr && is_reduce_only(one->wanted.wish) == wants_reducing)
        advance(number);
  if (!ready_.empty())
    at_.post({});
}

/// A job that is in no list afterwards waits for an answer, or for a change of the cluster. So does one that has just
/// found its connection not live: only a review shows that it may be now.
void order_router::advance(std::uint64_t number) {
  auto& one = jobs_.at(number);
  const auto was_not_before = one.not_before;
  step(one);
  if (!one.done) {
    end_try(one);
    if (const auto* edit = std::get_if<session::edit_order>(&one.wanted.wish))
      edits_.erase({edit->name, number});
    else if (const auto* order = std::get_if<session::place_order>(&one.wanted.wish)) // edits may have waited for it
      for (auto at = edits_.lower_bound({order->id, 0}); at != edits_.end() && at->first == order->id; ++at)
        ready_.insert(at->second);
    jobs_.erase(number);
  } else if (one.heard) {
    for_entry_.add(one.heard->seen, number);
  } else if (one.command > at_.out.committed()) {
    for_commit_.add(one.command, number);
  } else if (!one.out_under && one.not_before > at_.now() &&
             (one.not_before == was_not_before || one.reason != refusal_reason::not_live)) {
    for_time_.add(one.not_before, number);
  }
}

void order_router::end_try(job& one) {
  if (std::exchange(one.out_under, std::nullopt))
    --in_flight_.at(one.connection);
}

void order_router::step(job& one) {
  const auto now = at_.now();
  if (const auto* row = one.out_under ? &at_.tables().connections.at(one.connection) : nullptr;
      row != nullptr && row->epoch != *one.out_under && !row->was_released) {
    end_try(one);
    one.heard = {answer_of(request_end::unknown, row->why)};
  }
  // Who has an answer finds what it speaks of in this node's lists.
  if (one.heard && (at_.tables().applied >= one.heard->seen ||
                    (now >= one.wanted.until && one.heard->answer.outcome == session::outcome::done)))
    conclude(one, std::exchange(one.heard, std::nullopt)->answer);
  if (!one.done)
    return;
  if (const auto fenced = risk::check_fence(at_.tables().rules, holder_of_cancel(one.wanted.wish))) {
    one.hindrance = fenced->text;
    one.reason = fenced->reason;
    one.intent = 0;
    return give_up(one);
  }
  if (one.out_under)
    log_for_new_owner(one);
  if (now - one.asked >= cancel_relay::log_patience ||
      (one.intent != 0 && one.out_under && !relay_.is_owner_able(one.connection)))
    withdraw(one);
  const bool is_under_way = one.out_under || one.heard || one.command > at_.out.committed();
  if (now >= (is_under_way ? one.wanted.until : one.sent_by))
    return give_up(one);
  if (!is_under_way && one.is_superseded) {
    one.hindrance = "a newer edit has replaced it";
    return one.is_doubtful ? give_up(one) : finish(one, superseded_edit());
  }
  if (is_under_way || now < one.not_before)
    return;
  if (one.is_kept)
    one.not_before = now + pool_tick;
  const auto& target = one.wanted.target;
  if (!at_.picture.has_caught_up)
    return wait(one, "this node has not caught up with the cluster's log", refusal_reason::not_master);
  if (const auto* pool = at_.tables().spec_named(target))
    one.pool = pool->name;
  else if (!target.empty())
    return wait(one, "the master has not taken up " + target);
  if (auto* order = std::get_if<session::place_order>(&one.wanted.wish))
    place(one, *order);
  else if (const auto& name = name_in(one.wanted.wish); !name.empty())
    change(one, name);
  else if (target != one.pool)
    send(one, target);
  else
    finish(one, answer_of(request_end::not_found, target + " is a pool: name one of its connections"));
}

void order_router::send(job& one, const std::string& connection) {
  const auto& row = at_.tables().connections.at(connection);
  const auto* node = row_of(at_.tables().nodes, row.node);
  const auto* sight = row_of(at_.picture.seen.nodes, row.node);
  const bool is_edit = std::holds_alternative<session::edit_order>(one.wanted.wish);
  if (is_edit) {
    one.connection = connection;
    if (may_undo_home(one)) {
      one.hindrance = session::unknown_edit_text;
      return one.is_doubtful
                 ? give_up(one)
                 : finish(one, answer_of(request_end::answered, refusal_reason::order_in_doubt, one.hindrance));
    }
    if (!may_repeat_edit(one) && one.is_doubtful)
      return give_up(one);
    log_for_new_owner(one);
  }
  if (node == nullptr || sight == nullptr || !sight->link.is_heard)
    return wait(
        one, row.node.empty()
                 ? fmt::format("{} is on no node ({})", connection, row.hindrance.empty() ? row.why : row.hindrance)
                 : fmt::format("{} is on {}, which this node does not hear (another one may)", connection, row.node));
  routed_wish wanted{connection, row.epoch, node->said.stamp_ms, one.wanted.wish};
  wanted.edit = {at_.run, one.number, (at_.now() - one.asked) / std::chrono::milliseconds{1},
                 one.ticket_epoch == row.epoch ? one.ticket : 0};
  one.ticket = 0;
  one.ticket_epoch = row.epoch;
  std::visit(
      [&](auto& wish) {
        if constexpr (requires { wish.waits_at_most; })
          wish.waits_at_most =
              std::min({wish.waits_at_most, is_edit ? edit_wait_max : cancel_wait_max,
                        std::chrono::ceil<std::chrono::milliseconds>((one.wanted.until - at_.now()) / 2)});
      },
      wanted.wish);
  one.connection = connection;
  one.out_under = one.epoch = row.epoch;
  ++in_flight_[connection];
  one.hindrance = row.node + " has not answered";
  const bool is_remote = row.node != at_.inputs.node;
  send_to(row.node, std::move(wanted),
          [this, is_remote, number = one.number, which = ++one.tries](routed_answer answer) {
            auto* still = row_of(jobs_, number);
            if (still == nullptr || still->tries != which || !still->out_under)
              return;
            end_try(*still);
            still->ticket = answer.ticket;
            still->heard = std::move(answer);
            ready_.insert(number);
            if (is_remote) // the desk answers just before `settle`, or within it
              at_.post({});
          });
}

/// An edit that waits here is not sent after a newer one of the same order, unless it changes what that one leaves
/// alone and can still go first.
void order_router::supersede_older(const job& newer, bool is_done) {
  const auto* edit = std::get_if<session::edit_order>(&newer.wanted.wish);
  if (edit == nullptr)
    return;
  for (auto at = edits_.lower_bound({edit->name, 0}); at->second != newer.number; ++at) {
    auto& other = jobs_.at(at->second);
    const bool is_same_pool = other.wanted.target == newer.wanted.target || (is_done && other.pool == newer.pool);
    if (other.is_superseded || !is_same_pool ||
        !(is_done || replaces(*edit, std::get<session::edit_order>(other.wanted.wish))))
      continue;
    other.is_superseded = true;
    ready_.insert(other.number);
  }
}

/// False: the order has had another edit since this one was first routed.
bool order_router::may_repeat_edit(job& one) {
  const auto& edit = std::get<session::edit_order>(one.wanted.wish);
  const auto& book = at_.picture.state.ledger(one.connection)->book();
  const auto* order = row_of(book.live(), book.number_of(edit.name));
  if (order == nullptr)
    return true; // its owner refuses it
  one.edits_before = one.edits_before.value_or(edits_seen(book, *order));
  return may_repeat(edit, book, *order, *one.edits_before);
}

/// A home that is cut off may go on editing, and the log hears nothing of it. So no edit of a strategy waits for the
/// home's successor: it could undo a later one.
bool order_router::may_undo_home(job& one) {
  const auto& name = std::get<session::edit_order>(one.wanted.wish).name;
  const auto& row = at_.tables().connections.at(one.connection);
  if (row.number != home_number || CAFNODE_MUTANT(edit_held_for_new_owner))
    return false;
  const auto& book = at_.picture.state.ledger(one.connection)->book();
  const auto* order = row_of(book.live(), book.number_of(name));
  if (order != nullptr && order->is_wanted && order->latest().has_unknown_edit())
    return true;
  const bool is_keyed = order != nullptr ? !order->origin.key.empty() : orders::is_keyed_id(name);
  if (!is_keyed || (!is_direct(at_.tables().spec_of(row)) && row.said.block.keys.empty() && !one.home_epoch))
    return false;
  if (order == nullptr && row.unswept.names(orders::key_of_id(name)) && !book.find(book.number_of(name)))
    return true;
  const auto before = std::exchange(one.home_epoch, row.epoch).value_or(row.epoch);
  return row.epoch != before && (row.epoch != before + 1 || !row.was_released);
}

/// While the owner of an order is lost its edit goes into the log, where the new owner finds it before it places the
/// order again. The edit is sent to that one all the same, for the answer.
void order_router::log_for_new_owner(job& one) {
  const auto* edit = std::get_if<session::edit_order>(&one.wanted.wish);
  if (edit == nullptr || edit->trigger_price || edit->holder != 0 || one.is_superseded || one.home_epoch)
    return;
  const auto& tables = at_.tables();
  const auto& row = tables.connections.at(one.connection);
  const auto* sight = row_of(at_.picture.seen.nodes, row.node);
  if ((sight != nullptr && sight->link.is_heard) || !at_.has_lease() ||
      tables.spec_of(row).rules.when_unavailable == conf::pool_wait::refuse || !may_repeat_edit(one))
    return;
  const auto intent = at_.picture.state.ledger(one.connection)->book().number_of(edit->name);
  if (one.logged_under == row.epoch) {
    // The log drops the edit if it commits one more batch of the owner, as it may just after that one's death.
    const auto* owner = row_of(tables.nodes, row.node);
    if (owner == nullptr || owner->heard_at <= one.logged_seen || one.times_logged >= times_logged_max ||
        tables.extension.edits.of(one.connection).contains(intent))
      return;
  }
  at_.out.push(command::takeover_edit{one.connection, row.epoch, tables.applied, intent, edit->amount, edit->price});
  one.logged_under = row.epoch;
  one.logged_seen = tables.applied;
  ++one.times_logged;
  one.is_doubtful = true;
}

void order_router::send_to(const std::string& node, routed_wish wanted, order_desk::on_routed done) {
  if (node == at_.inputs.node)
    return desk_.serve(std::move(wanted), std::move(done), true);
  if (const auto* keeper = keepers_.find(node))
    return process::ask(
        at_.self, *keeper, owner_patience, parcel_of(wanted),
        [done, node](const cluster::parcel& said) {
          auto message = message_in(said);
          auto* answer = message ? std::get_if<routed_answer>(&*message) : nullptr;
          done(answer != nullptr
                   ? std::move(*answer)
                   : routed_answer{answer_of(request_end::unknown, "the answer of " + node + " cannot be read")});
        },
        [done, node](const caf::error&) { done({answer_of(request_end::unknown, node + " did not answer")}); });
  keepers_.look_up(node, [this, node, wanted, done](bool is_found) {
    if (is_found)
      send_to(node, wanted, done);
    else
      done({answer_of(request_end::unavailable, "this node has no way to the pools of " + node)});
  });
}

/// After a try that has no outcome.
void order_router::try_again(job& one, const order_outcome& what, bool is_repeatable) {
  if (what.end == request_end::unknown) {
    one.is_doubtful = true;
    one.doubted = {one.connection, one.epoch};
  }
  one.not_before = one.ticket != 0 ? at_.now() : at_.now() + (one.is_kept ? pool_tick : pool_tick / 5);
  one.hindrance = what.text;
  if (one.is_doubtful && !is_repeatable)
    give_up(one);
  else if (one.ticket == 0)
    wait(one, what.text, what.reason == refusal_reason::none ? refusal_reason::not_live : what.reason);
  else if (++one.tickets >= tickets_max)
    one.is_superseded = true;
}

void order_router::conclude(job& one, order_outcome answer) {
  const bool is_place = std::holds_alternative<session::place_order>(one.wanted.wish);
  const bool is_cancel = std::holds_alternative<session::cancel_order>(one.wanted.wish);
  const bool is_edit = std::holds_alternative<session::edit_order>(one.wanted.wish);
  auto& what = answer;
  if (!answer.is_answered())
    return try_again(one, answer, is_place || is_cancel || is_edit);
  const auto& name = name_in(one.wanted.wish);
  const auto* claim = is_place ? at_.tables().claim_of(one.pool, name) : claim_on(one.pool, name);
  const bool is_refused = what.outcome == session::outcome::refused;
  const bool is_barred = claim != nullptr && claim->connection.empty() && claim->parts.empty();
  if (claim != nullptr && claim->connection != one.connection &&
      !(is_cancel && is_barred && (!is_refused || what.code != 0)))
    return; // the log has decided otherwise meanwhile
  if (is_place && is_refused && claim == nullptr && !at_.tables().other_pool_of(one.pool, name).empty())
    return; // likewise, for another pool
  if (is_place && is_refused && claim == nullptr && is_for_home(at_.tables(), one.pool, one.wanted.wish) &&
      at_.tables().connections.at(one.connection).number != home_number)
    return; // likewise, for the pool's home
  if (is_edit && is_refused && claim == nullptr && what.reason == refusal_reason::not_found && one.home_epoch &&
      !std::exchange(one.is_unknown_at_home, true))
    return; // another connection may have it
  // It took back a request that waited, and a retry of that got into the log before the ID was barred. That order may
  // be on its way, even if another cancel has marked it meanwhile.
  if (is_cancel && !is_refused && what.order.label.empty() && claim != nullptr && !is_barred &&
      at_.picture.state.ledger(one.connection)->find(name))
    return;
  const auto is_being_cancelled = [&] {
    const auto known = at_.picture.state.ledger(one.connection)->find(name);
    return known && !orders::is_settled(*known) && (!known->is_wanted || what.code == 0) &&
           what.reason != refusal_reason::filled;
  };
  // The try before may still wait there, be at work, or have left while this one was turned away unread.
  const bool is_of_this_try = claim == nullptr || (what.code == 0 && what.id.empty());
  if (is_refused && (is_place ? one.is_doubtful && is_of_this_try : is_cancel && is_being_cancelled())) {
    one.not_before = at_.now() + 4 * pool_tick;
    return wait(one, what.text);
  }
  if (is_refused && claim == nullptr && waits_for_quota(one, what)) {
    one.not_before = at_.now() + pool_tick;
    return wait(one, what.text, what.reason);
  }
  if (is_edit && is_refused && one.is_doubtful &&
      refuses_all_tries(what, at_.picture.state.ledger(one.connection)->book(), name, one.edits_before))
    one.is_doubtful = false;
  if (is_edit && is_refused && one.is_doubtful) { // the refusal says nothing of the try before
    one.hindrance = what.text;
    return give_up(one);
  }
  if (is_edit && !is_refused)
    supersede_older(one, true);
  if (!is_place && is_refused)
    tell_if_over(one, name, what);
  what.executor = one.connection;
  what.why_there = fmt::format("on {}{}{}", at_.tables().connections.at(one.connection).node,
                               one.why_there.empty() ? "" : ", ", one.why_there);
  finish(one, std::move(answer));
}

/// A new owner has little of the rate until the lease of the lost one has ended. An exit waits for that.
bool order_router::waits_for_quota(const job& one, const order_outcome& refusal) const {
  const auto* pool = at_.tables().spec_named(one.pool);
  return is_reduce_only(one.wanted.wish) && refusal.reason == refusal_reason::over_budget && refusal.code == 0 &&
         pool != nullptr && pool->rules.when_unavailable != conf::pool_wait::refuse &&
         at_.now() + time_for_exit_try < one.sent_by;
}

/// A cancel or an edit that is refused because nothing is left says so by the state of its order.
void order_router::tell_if_over(const job& one, const std::string& name, session::order_outcome& refusal) const {
  const auto known = at_.picture.state.ledger(one.connection)->find(name);
  if (!known)
    return;
  if (!orders::is_settled(*known)) {
    if (known->is_wanted && refusal.order.state != venues::order_state::filled &&
        orders::is_over(refusal.order.state)) // one attempt is, and the next may follow
      refusal.order.state = venues::order_state::unknown;
    return;
  }
  refusal.order = known->latest().report;
  session::speak_of_whole(refusal.order, *known);
  const bool is_filled = refusal.order.state == venues::order_state::filled;
  if (refusal.reason == refusal_reason::none)
    refusal.reason = is_filled ? refusal_reason::filled : refusal_reason::cancelled;
  if (!is_filled && std::holds_alternative<session::cancel_order>(one.wanted.wish)) // by whomever
    refusal = session::cancel_taken(*known, {});
}

/// A cancel always waits, and so does what may have been done.
void order_router::wait(job& one, std::string why, refusal_reason reason) {
  one.hindrance = std::move(why);
  one.reason = reason;
  withdraw(one);
  const auto* pool = at_.tables().spec_named(one.pool);
  if (pool != nullptr && pool->rules.when_unavailable == conf::pool_wait::refuse && !one.is_doubtful &&
      !std::holds_alternative<session::cancel_order>(one.wanted.wish))
    give_up(one);
}

/// The order of a cancel need not wait for its owner any longer.
void order_router::withdraw(job& one) {
  if (one.intent == 0 || is_stopping_ || drops_cancels())
    return;
  one.is_doubtful = true;
  const auto& cancel = std::get<session::cancel_order>(one.wanted.wish);
  if (!risk::is_fenced(at_.tables().rules, cancel.holder)) // else the order may be its successor's by now
    relay_.withdraw(one.connection, one.intent, cancel.note);
}

/// For a cancel whose time is up. False: it is another request, or it cannot be kept; nobody was answered then.
bool order_router::outlasts_answer(job& one, const std::string& why) {
  const auto* cancel = std::get_if<session::cancel_order>(&one.wanted.wish);
  if (cancel == nullptr || one.is_kept)
    return false;
  withdraw(one);
  auto known = one.intent != 0 ? at_.picture.state.ledger(one.connection)->book().find(one.intent) : std::nullopt;
  if (known && !known->is_wanted) {
    // Nobody places it again, so an end that its owner has heard of holds before the log has it.
    const auto* here = sessions_.find(one.connection, at_.tables().connections.at(one.connection).epoch);
    if (here != nullptr)
      if (auto own = here->record->orders()->read([&one](const auto& book) { return book.find(one.intent); });
          own && !own->is_wanted && !orders::may_live(*own))
        known = std::move(own);
    auto answer = session::cancel_taken(*known, why);
    // Other nodes may have shown the order's end long ago: its user has to ask one of them.
    if (answer.outcome == session::outcome::in_doubt && here == nullptr && is_cut_off_since(at_, one.asked)) {
      finish(one, answer_of(request_end::unknown,
                            fmt::format("{}: it is not known what has become of {}. The log has its cancel{}", why,
                                        cancel->name, without_master())));
      return true;
    }
    answer.executor = one.connection;
    finish(one, std::move(answer));
    return true;
  }
  // A kept cancel would outlive its holder, and might meet an order of the next.
  if (cancel->holder != 0 || !keep_cancel(one.wanted.target, cancel->name))
    return false;
  finish(one,
         answer_of(request_end::unknown,
                   fmt::format("{}: it is not known what has become of {}. {}, and goes on trying{}", why, cancel->name,
                               relay_.is_gone(one.connection, one.intent)
                                   ? "The exchange says that it is not open; this node has kept the cancel"
                                   : "This node has kept the cancel",
                               without_master())));
  return true;
}

std::string_view order_router::without_master() const {
  return at_.has_lease() ? "" : ". No master has confirmed this node lately: `cafctl status` says why";
}

void order_router::give_up(job& one) {
  const auto& name = name_in(one.wanted.wish);
  const bool is_place = std::holds_alternative<session::place_order>(one.wanted.wish);
  const auto why = one.hindrance.empty() ? "the request was too old when it was read" : one.hindrance;
  constexpr std::string_view unsent = ": nothing was sent";
  const auto cause = why.substr(0, why.find(unsent));
  const auto advice = why.substr(std::min(why.size(), cause.size() + unsent.size()));
  if (outlasts_answer(one, cause))
    return;
  // An owner may have barred the ID or begun to cancel before it turned the request away.
  const auto has_taken_effect = [&] {
    if (!std::holds_alternative<session::cancel_order>(one.wanted.wish) ||
        !at_.tables().connections.contains(one.connection))
      return false;
    const auto* claim = claim_on(one.pool, name);
    const auto known = at_.picture.state.ledger(one.connection)->find(name);
    return known ? !known->is_wanted : claim != nullptr && claim->connection.empty() && claim->parts.empty();
  };
  if (one.out_under || one.heard || one.is_doubtful || one.command > at_.out.committed() || has_taken_effect() ||
      (is_place && at_.tables().claim_of(one.pool, name) != nullptr))
    finish(one, answer_of(request_end::unknown, fmt::format("{}: it is not known what has become of {}{}", cause,
                                                            name.empty() ? "this" : name, without_master())));
  else
    finish(one, answer_of(request_end::unavailable, one.hindrance.empty() ? refusal_reason::expired : one.reason,
                          fmt::format("{}: this request has sent nothing{}{}", cause, advice, without_master())));
}

void order_router::finish(job& one, order_outcome answer) {
  if (one.is_doubtful && answer.sent == session::was_sent::no)
    answer.sent = session::was_sent::maybe;
  std::exchange(one.done, nullptr)(std::move(answer));
}

} // namespace cafnode::pool

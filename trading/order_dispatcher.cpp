#include "trading/order_dispatcher.hpp"

#include "actors/orders/kept_ledger.hpp"
#include "actors/pool/pool_board.hpp"
#include "actors/pool/pool_messages.hpp"
#include "actors/session/asked_again.hpp"
#include "actors/session/cancel_while_down.hpp"
#include "runtime/process/ask.hpp"
#include "runtime/process/services.hpp"
#include "runtime/process/system_config.hpp"
#include "runtime/process/tell.hpp"
#include "trading/cancel_all_job.hpp"
#include "trading/dispatch_queue.hpp"

#include <caf/sec.hpp>
#include <fmt/format.h>

namespace cafnode::trading {

namespace {

using session::refusal_reason;
using session::request_end;

constexpr std::string_view look_at_pools = "`cafctl pool ls` and `order ls` show the current state";

/// A try that failed may carry what its gate knew of the order, which says nothing of the request as a whole.
void give_pool_answer(outcome_answer& answer, const session::order_outcome& said) {
  if (said.is_answered())
    answer.give(said);
  else
    answer.fail(said.end, said.reason, said.text, said.end == request_end::unknown ? "" : look_at_pools);
}

void give_gate_answer(outcome_answer& answer, const session::order_outcome& said) {
  answer.give(said);
}

/// A cancel stays in its call, since it goes another way if its gate has ended.
template<class Order>
decltype(auto) take_order(order_call<Order>& call) {
  if constexpr (std::is_same_v<Order, session::cancel_order>)
    return Order{call.order};
  else
    return std::move(call.order);
}

template<class Order>
void fail_down(const shared_call<Order>& call) {
  call->answer.fail(request_end::unavailable, refusal_reason::not_live,
                    call->target +
                        " is down, between two attempts to connect, a spare, or has no account: nothing was sent");
}

/// The answer to a cancel waits for the journal, also when the exchange has long done its part.
template<class Order>
std::string timeout_text(const shared_call<Order>& call, const session::connection_record& connection) {
  if constexpr (std::is_same_v<Order, session::cancel_order>) {
    const auto ledger = connection.orders();
    if (const auto known = ledger ? ledger->find(call->order.name) : std::nullopt; known && !orders::may_live(*known))
      return fmt::format("the order is not open at the exchange, but the cancel was not known to be on disk within {} "
                         "ms, so a crash may bring the order back; `cafctl status` tells whether the disk is full",
                         call->deadline.count());
  }
  return fmt::format("the order gate did not answer within {} ms", call->deadline.count());
}

/// Stands in for a connection that has this order and is no longer configured. Null: there is none.
std::shared_ptr<session::connection_record> deserted_holder(const service_inputs& inputs, const std::string& connection,
                                                            const std::string& order) {
  if (!inputs.records)
    return nullptr;
  const auto& ledgers = inputs.records->ledgers_of(connection);
  const auto configured = ledgers.empty() ? nullptr : inputs.board->find(connection);
  const auto current = configured ? configured->orders() : nullptr;
  const auto has_order = [&order](const orders::kept_ledger* ledger) { return ledger->book().number_of(order) != 0; };
  if (current ? ledgers.size() == 1 || has_order(current.get())
              : inputs.pools && inputs.pools->read([&](const auto& picture) { return picture.knows(connection); }))
    return nullptr;
  const auto found = std::ranges::find_if(ledgers, has_order);
  if (found == ledgers.end())
    return nullptr;
  auto holder = std::make_shared<session::connection_record>(connection, std::string{}, std::string{});
  holder->set_orders({inputs.records, *found});
  return holder;
}

} // namespace

order_dispatcher::order_dispatcher(caf::actor_config& config, std::string label,
                                   std::shared_ptr<const service_inputs> inputs, std::shared_ptr<dispatch_queue> queue,
                                   std::function<bool()> is_service_open)
    : process_base{config, std::move(label)},
      inputs_{std::move(inputs)},
      queue_{std::move(queue)},
      is_service_open_{std::move(is_service_open)} {}

caf::behavior order_dispatcher::behave() {
  if (queue_)
    queue_->attach(caf::actor{this});
  const auto run = [this](const auto& request) { this->dispatch(request); };
  return {
      [this, run](const work_queued&) {
        if (const auto work = queue_->pop(id()))
          std::visit(run, work->what);
      },
      [run](const dispatcher_work& work) { std::visit(run, work.what); },
      [this](const cluster::parcel& what) {
        auto promise = make_response_promise();
        if (const auto wanted = cancel_request_in(what))
          cancel_held_orders(*this, *inputs_->board, *wanted,
                             [promise](const held_orders& held) mutable { promise.deliver(parcel_of(held)); });
        else
          promise.deliver(cluster::not_known(what));
        return promise;
      },
  };
}

// -- one order --------------------------------------------------------------------------------------------------------

template<class Order>
std::shared_ptr<session::connection_record> order_dispatcher::route(const shared_call<Order>& call) {
  const auto& name = call->target;
  auto& answer = call->answer;
  auto cap = open_max;
  if constexpr (std::is_same_v<Order, session::place_order>)
    cap = session::queue_cap(open_max, call->order.reduce_only);
  if (!std::is_same_v<Order, session::cancel_order> && static_cast<std::size_t>(open_.use_count()) > cap) {
    answer.fail(request_end::busy, refusal_reason::too_many_requests,
                "too many requests wait at this node: nothing was sent");
    return nullptr;
  }
  if (now().steady >= call->asked.steady + call->deadline) {
    answer.fail(request_end::unavailable, refusal_reason::expired,
                "the request was too old when it was read: nothing was sent");
    return nullptr;
  }
  auto connection = inputs_->board->find(name);
  const auto knows = [&name](const pool::pool_picture& picture) { return name.empty() || picture.knows(name); };
  const bool is_pooled = inputs_->pools && (!connection || is_of_pool(*connection)) && inputs_->pools->read(knows);
  if (connection && !is_pooled)
    return connection;
  if (is_pooled)
    ask_pools(call);
  else
    answer.fail(request_end::not_found, refusal_reason::not_found, "no connection has the name " + name);
  return nullptr;
}

void order_dispatcher::dispatch(const shared_call<session::place_order>& call) {
  const auto connection = route(call);
  if (!connection)
    return;
  if (connection->gate())
    return ask_gate(call, connection);
  // Whoever did not hear the first answer would take "nothing was sent" for that one.
  const auto ledger = call->order.id.empty() ? nullptr : connection->orders();
  if (const auto known = ledger ? ledger->find(call->order.id) : std::nullopt; known && known->id == call->order.id)
    return call->answer.give(session::answer_again(*known, call->order));
  fail_down(call);
}

void order_dispatcher::dispatch(const shared_call<session::edit_order>& call) {
  if (const auto connection = route(call))
    ask_gate(call, connection);
}

void order_dispatcher::dispatch(const shared_call<session::cancel_order>& call) {
  if (const auto at = now(); at.steady >= call->asked.steady + call->deadline / 2) // a cancel is never too old
    call->asked = at;
  if (const auto deserted = deserted_holder(*inputs_, call->target, call->order.name))
    return cancel_while_down(call, deserted);
  const auto connection = route(call);
  if (connection && !connection->gate() && connection->orders())
    cancel_while_down(call, connection);
  else if (connection)
    ask_gate(call, connection);
}

template<class Order, class OnFailure>
void order_dispatcher::ask_for_outcome(const shared_call<Order>& call, const caf::actor& whom, caf::message question,
                                       void (*finish)(outcome_answer&, const session::order_outcome&),
                                       OnFailure on_failure) {
  call->answer.begin();
  // An ask keeps both handlers until it ends. The second owns the call, so the first needs no memory of its own.
  ask_message(
      caf::actor_cast<caf::strong_actor_ptr>(whom), call->asked.steady + call->deadline - now().steady,
      std::move(question),
      [&answer = call->answer, finish](caf::type_erased_tuple& reply) {
        const bool is_outcome = reply.match_elements<session::order_outcome>();
        if (is_outcome)
          finish(answer, reply.get_as<session::order_outcome>(0));
        return is_outcome;
      },
      [call, open = hold_open(), on_failure = std::move(on_failure)](const caf::error& reason) { on_failure(reason); });
}

template<class Order>
void order_dispatcher::ask_gate(const shared_call<Order>& call,
                                const std::shared_ptr<session::connection_record>& connection) {
  const auto gate = connection->gate();
  if (!gate)
    return fail_down(call);
  auto& order = call->order;
  // Nothing is sent after its user was told that no answer came: half of the time is left for the exchange.
  order.waits_at_most = std::min(order.waits_at_most, call->deadline / 2);
  if constexpr (requires { order.asked_ms; })
    order.asked_ms = base::to_unix_ms(call->asked.wall);
  ask_for_outcome(call, gate, caf::make_message(take_order(*call)), give_gate_answer,
                  [this, call, connection](const caf::error& reason) {
                    // One that had read the request would have answered in its last moment.
                    const bool is_unread = reason == caf::sec::request_receiver_down;
                    if constexpr (std::is_same_v<Order, session::cancel_order>)
                      if (is_unread)
                        return cancel_while_down(call, connection);
                    if (is_unread)
                      call->answer.fail(request_end::unavailable, refusal_reason::not_live,
                                        "the order gate ended before it read this: nothing was done; try again");
                    else
                      call->answer.fail(request_end::unknown, refusal_reason::no_answer,
                                        reason == caf::sec::request_timeout
                                            ? timeout_text(call, *connection)
                                            : "the order gate did not answer: " + process::text_of(reason));
                  });
}

void order_dispatcher::cancel_while_down(const shared_call<session::cancel_order>& call,
                                         const std::shared_ptr<session::connection_record>& connection) {
  const auto number = ++last_deadline_;
  const auto outcome = std::make_shared<session::order_outcome>();
  const auto on_durable = [this, number, outcome, ledger = std::weak_ptr{connection->orders()}, name = call->order.name,
                           asked = std::weak_ptr{call}](order_dispatcher&) {
    // What became of the order may have become known while the disk took its time.
    const auto kept = ledger.lock();
    if (const auto known = kept ? kept->find(name) : std::nullopt; known && !orders::may_live(*known))
      *outcome = session::cancel_taken(*known, {});
    const auto waiting = asked.lock();
    if (waiting && outcome->outcome == session::outcome::refused)
      waiting->answer.fail(request_end::declined, outcome->reason, outcome->text);
    else if (waiting)
      waiting->answer.give(*outcome);
    deadlines_.erase(number);
  };
  call->answer.begin();
  deadlines_[number] = after(call->asked.steady + call->deadline - now().steady, [this, number, call,
                                                                                  open = hold_open()] {
    call->answer.fail(request_end::unknown, refusal_reason::not_durable, "the disk has not taken the cancel in time");
    deadlines_.erase(number);
  });
  *outcome = session::cancel_while_down(*connection, call->order.name, [self = address(), on_durable] {
    if (const auto still = caf::actor_cast<caf::actor>(self))
      process::tell_anonymous(still, dispatcher_work{on_durable});
  });
}

template<class Order>
void order_dispatcher::ask_pools(const shared_call<Order>& call) {
  const auto keeper = process::services_of(system()).names().whereis(pool::keeper_name);
  if constexpr (std::is_same_v<Order, session::cancel_order>)
    if (!keeper && deadlines_.size() < waiting_cancels_max)
      return await_pools(call);
  if (!keeper)
    return call->answer.fail(request_end::unavailable, refusal_reason::not_live,
                             "the pools of this node do not run now: this request has sent nothing", look_at_pools);
  const auto until = call->asked.steady + call->deadline;
  const auto margin = std::min(call->deadline / 4, std::chrono::milliseconds{100}); // it says why, unlike a timeout
  ask_for_outcome(call, keeper->holder,
                  caf::make_message(pool::pool_request{call->target, take_order(*call), until - margin}),
                  give_pool_answer,
                  [call](const caf::error&) { // one that was killed says nothing in its last moment
                    call->answer.fail(request_end::unknown, refusal_reason::no_answer,
                                      "this node's pool service did not answer in time");
                  });
}

void order_dispatcher::await_pools(const shared_call<session::cancel_order>& call) {
  const auto number = ++last_deadline_;
  call->answer.begin();
  unfinished_[number] = {call};
  deadlines_[number] = after(pool::pool_tick, [this, number, call] {
    unfinished_.erase(number);
    const auto fired = deadlines_.extract(number);
    const auto waited = now().steady - call->asked.steady;
    if (waited + 2 * pool::pool_tick >= call->deadline / 2)
      call->answer.fail(request_end::unknown, refusal_reason::no_answer,
                        "the pools of this node do not run now. It has kept the cancel, and sends it if they are back "
                        "within five minutes; cancel at another node too");
    if (process::services_of(system()).names().whereis(pool::keeper_name)) {
      if (waited >= call->deadline / 2)
        call->asked = now();
      ask_pools(call);
    } else if (waited < cancel_waits_for) {
      await_pools(call);
    }
  });
}

// -- all orders, and the end ------------------------------------------------------------------------------------------

void order_dispatcher::dispatch(const std::shared_ptr<cancel_all_call>& call) {
  const auto number = ++last_deadline_;
  if (now().steady < call->until) // or a request that crashes its dispatcher would do so for ever
    unfinished_[number] = {call};
  call->answer->begin();
  run_cancel_all(*this, *inputs_, *call, [this, number, call, open = hold_open()](const cancel_all_result& made) {
    unfinished_.erase(number);
    call->answer->give(made);
  });
}

void order_dispatcher::change_rules(const risk::command::any& what, base::time_point until,
                                    const std::shared_ptr<outcome_answer>& answer) {
  const auto keeper = process::services_of(system()).names().whereis(pool::keeper_name);
  if (!keeper)
    return answer->fail(request_end::unavailable, refusal_reason::not_live,
                        "this node's part of the log does not run now; nothing was changed");
  const auto left = std::max<base::duration>(until - now().steady, std::chrono::milliseconds{1});
  const auto on_answer = [answer, open = hold_open()](const session::order_outcome& said) { answer->give(said); };
  answer->begin();
  process::ask(*this, keeper->holder, left,
               pool::rule_request{what, until - std::min<base::duration>(left / 4, 2 * pool::pool_tick)}, on_answer,
               [answer](const caf::error&) {
                 answer->fail(request_end::unknown, refusal_reason::no_answer,
                              "this node's part of the log did not answer");
               });
}

std::shared_ptr<void> order_dispatcher::hold_open() {
  return open_;
}

void order_dispatcher::end_if_idle() {
  constexpr std::chrono::milliseconds look_every{10};
  const bool keeps_cancels = !unfinished_.empty() && is_service_open_ && is_service_open_();
  if (open_.use_count() == 1 && !keeps_cancels)
    return stop({});
  end_timer_ = after(look_every, [this] { end_if_idle(); });
}

/// Behind the requests that are in the mailbox already.
void order_dispatcher::on_stop(const caf::error&) {
  if (queue_)
    queue_->detach(id());
  process::tell(*this, caf::actor{this}, dispatcher_work{[](order_dispatcher& self) { self.end_if_idle(); }});
}

void order_dispatcher::on_end(const caf::error&) {
  std::deque<dispatcher_work> unfinished;
  for (auto& [number, work] : std::exchange(unfinished_, {}))
    unfinished.push_back(std::move(work));
  if (const auto queue = std::exchange(queue_, nullptr))
    queue->detach(id(), std::move(unfinished));
  deadlines_.clear();
}

} // namespace cafnode::trading

#include "trading/dispatch_queue.hpp"

#include "actors/orders/trading_thread.hpp"
#include "runtime/process/spawn.hpp"
#include "runtime/process/tell.hpp"
#include "trading/lone_timer.hpp"

namespace cafnode::trading {

namespace {

/// Where to answer a request that may add risk; null for any other request.
outcome_answer* answer_if_risky(const dispatcher_work& work) {
  if (const auto* edit = std::get_if<shared_call<session::edit_order>>(&work.what))
    return &(*edit)->answer;
  const auto* place = std::get_if<shared_call<session::place_order>>(&work.what);
  if (place == nullptr || (*place)->order.reduce_only || (*place)->order.is_protective)
    return nullptr;
  return &(*place)->answer;
}

} // namespace

dispatch_queue::dispatch_queue(caf::actor_system& system, std::shared_ptr<const service_inputs> inputs)
    : system_{system}, inputs_{std::move(inputs)} {}

void dispatch_queue::push(dispatcher_work&& work) {
  if (!orders::is_trading_thread()) {
    if (!process::is_caller_fenced()) // a guard that was replaced must not trade beside its successor
      orders::post_to_trading_thread(
          [queue = shared_from_this(), work = std::move(work)]() mutable { queue->push(std::move(work)); });
    return;
  }
  requests_.push_back(std::move(work));
  if (dispatcher_)
    process::tell_anonymous(dispatcher_, work_queued{});
  else
    await_dispatcher();
}

void dispatch_queue::push_urgent(dispatcher_work&& work) {
  push(std::move(work));
  orders::post_to_trading_thread([queue = shared_from_this()] { queue->watch_reader(); });
}

/// The timer runs on the dispatcher's thread, so a dispatcher that can run has had its turn by then.
void dispatch_queue::watch_reader() {
  if (!dispatcher_ || requests_.empty() || is_closed_ || is_watching_reader_)
    return;
  const auto on_due = [weak = weak_from_this(), reads = reads_] {
    const auto queue = weak.lock();
    if (!queue)
      return;
    queue->is_watching_reader_ = false;
    if (queue->reads_ == reads)
      queue->bypass_dispatcher();
    else
      queue->watch_reader();
  };
  is_watching_reader_ =
      process::try_spawn_process<lone_timer>(system_, inputs_->home, restart_wait_max, on_due).has_value();
}

std::optional<dispatcher_work> dispatch_queue::pop(caf::actor_id reader) {
  if (requests_.empty() || !dispatcher_ || dispatcher_.id() != reader)
    return std::nullopt;
  std::optional oldest{std::move(requests_.front())};
  requests_.pop_front();
  ++reads_;
  return oldest;
}

void dispatch_queue::attach(const caf::actor& dispatcher) {
  dispatcher_ = dispatcher;
  was_attached_ = true;
  for (auto left = requests_.size(); left > 0; --left)
    process::tell_anonymous(dispatcher, work_queued{});
}

void dispatch_queue::detach(caf::actor_id reader, std::deque<dispatcher_work> unfinished) {
  if (dispatcher_ && dispatcher_.id() == reader)
    dispatcher_ = nullptr;
  for (; !unfinished.empty(); unfinished.pop_back()) {
    requests_.push_front(std::move(unfinished.back()));
    process::tell_anonymous(dispatcher_, work_queued{}); // a reader that was stuck has a successor already
  }
  if (!dispatcher_ && !requests_.empty())
    await_dispatcher();
}

void dispatch_queue::close() {
  is_closed_ = true;
}

void dispatch_queue::await_dispatcher() {
  const bool is_restarting = was_attached_ && !is_closed_;
  if (is_restarting && std::exchange(is_timer_running_, true))
    return;
  const auto on_due = [weak = weak_from_this()] {
    if (const auto queue = weak.lock())
      queue->stop_waiting();
  };
  if (!is_restarting || !process::try_spawn_process<lone_timer>(system_, inputs_->home, restart_wait_max, on_due))
    stop_waiting();
}

void dispatch_queue::stop_waiting() {
  is_timer_running_ = false;
  if (!dispatcher_)
    bypass_dispatcher();
}

void dispatch_queue::bypass_dispatcher() {
  auto requests = std::exchange(requests_, {});
  const bool is_restarting = was_attached_ && !is_closed_;
  if (requests.empty())
    return;
  const auto is_open = [weak = weak_from_this()] {
    const auto queue = weak.lock();
    return queue && !queue->is_closed_;
  };
  const auto temporary = process::spawn_process<order_dispatcher>(system_, inputs_->home, "orders/temporary_dispatcher",
                                                                  inputs_, std::shared_ptr<dispatch_queue>{}, is_open);
  for (auto& each : requests) {
    if (auto* answer = is_restarting ? answer_if_risky(each) : nullptr)
      answer->fail(session::request_end::unavailable, session::refusal_reason::not_live,
                   "this node's order dispatcher is restarting: this request has sent nothing");
    else
      process::tell_anonymous(temporary, std::move(each));
  }
  process::ask_to_stop(temporary);
}

} // namespace cafnode::trading

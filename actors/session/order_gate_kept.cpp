#include "actors/session/order_gate.hpp"
#include "runtime/process/tell.hpp"

#include <utility>

// What happens only when a crash of the machine cannot make the gate forget why: an order leaves, a fill is told, and
// users hear what is not to be true of their orders any more.
namespace cafnode::session {

namespace {

/// The exchange refuses an order that comes later than it is valid, and somebody waits for each answer.
constexpr std::chrono::seconds patience{5};

} // namespace

void order_gate::once_kept(std::uint64_t record, unkept what) {
  const bool is_kept = !context_->config.gate.waits_for_disk || context_->orders->records().is_synced(record);
  const bool keeps_its_turn = std::holds_alternative<notice>(what); // fills are told in their order
  if (is_kept && (unkept_.empty() || !keeps_its_turn))
    return carry_out(std::move(what));
  unkept_.emplace_back(context_->orders->latest_record(), std::move(what));
  wait_for_journal();
}

/// What became of a cancelled order may have become known while its answer waited.
void order_gate::deliver(kept_answer answer) const {
  auto& told = answer.outcome;
  const auto one = told.outcome == outcome::in_doubt ? book().find(answer.cancelled) : std::nullopt;
  if (one && !orders::may_live(*one)) {
    told = outcome_of(answer.cancelled, told.order.label, outcome::done);
    if (told.order.state == venues::order_state::filled) {
      told.outcome = outcome::refused;
      told.text = "it was filled before it could be cancelled";
    }
  }
  answer.promise.deliver(std::move(told));
}

void order_gate::tell(notice news) {
  if (const auto* fill = std::get_if<fact::fill_seen>(&news.what))
    told_ = fill->number;
  context_->outside.notices->publish(std::move(news));
}

void order_gate::carry_out(unkept what) {
  auto* command = std::get_if<order_command>(&what);
  const auto& tenure = context_->outside.tenure;
  const auto asked = command != nullptr && tenure ? awaited_.find(command->token) : awaited_.end();
  if (asked != awaited_.end() && asked->second.what == awaited::what::place &&
      tenure->take_refusal(asked->second.label)) {
    want_no_more(asked->second.intent);
    context_->spending.handed_on({1, 0, 0}, false, now().steady);
    settle(take_awaited(asked), {command->token, not_sent{"the cluster's log has refused this order"}});
  } else if (command != nullptr)
    process::tell(*this, context_->client, std::move(*command));
  else if (auto* news = std::get_if<notice>(&what))
    tell(std::move(*news));
  else if (auto* answer = std::get_if<kept_answer>(&what))
    deliver(std::move(*answer));
}

void order_gate::on_kept() {
  waits_for_journal_ = false;
  journal_timer_.cancel();
  while (!unkept_.empty() && context_->orders->records().is_synced(unkept_.front().first)) {
    auto next = std::move(unkept_.front().second);
    unkept_.pop_front();
    carry_out(std::move(next));
  }
  if (!unkept_.empty())
    wait_for_journal();
  else
    end_if_idle();
}

void order_gate::wait_for_journal() {
  if (std::exchange(waits_for_journal_, true))
    return;
  journal_timer_ = after(patience, [this] { give_up_journal(); });
  // The journal keeps this for as long as it likes, and the gate keeps the journal.
  context_->orders->records().when_synced(unkept_.front().first, [gate = caf::actor_cast<caf::actor_addr>(this)] {
    if (const auto still = caf::actor_cast<caf::actor>(gate))
      process::tell_anonymous(still, orders_kept{});
  });
}

/// The disk takes too long: what waits is too old to be sent, and better told now than never.
void order_gate::give_up_journal() {
  waits_for_journal_ = false; // what comes next has its own time to wait
  for (auto& [record, what] : end_unkept("the disk did not take the order in time"))
    tell(std::move(what));
  after_news();
}

/// No order leaves any more; what is not written down for sure is answered as a doubt, or not at all. The fills are
/// left: whoever tells them later, or hears of them anew after a crash, tells them once.
session_context::untold_fills order_gate::end_unkept(const char* why) {
  session_context::untold_fills fills;
  for (auto& [record, what] : std::exchange(unkept_, {})) {
    if (const auto* command = std::get_if<order_command>(&what)) {
      context_->spending.handed_on({1, 0, 0}, false, now().steady);
      if (const auto at = awaited_.find(command->token); at != awaited_.end())
        settle(take_awaited(at), {command->token, not_sent{why}});
    } else if (auto* news = std::get_if<notice>(&what)) {
      fills.emplace_back(record, std::move(*news));
    } else if (auto* answer = std::get_if<kept_answer>(&what)) {
      if (answer->cancelled != 0) { // a crash could make it forgotten: nobody can promise the end of the order
        answer->promise.deliver(caf::make_error(caf::sec::request_timeout));
        continue;
      }
      answer->outcome.outcome = outcome::in_doubt;
      answer->outcome.text +=
          "; but the disk does not have that yet: after a crash the order may be placed all the same";
      deliver(std::move(*answer));
    }
  }
  return fills;
}

} // namespace cafnode::session

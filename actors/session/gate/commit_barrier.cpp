#include "actors/session/gate/commit_barrier.hpp"

#include "runtime/process/tell.hpp"

#include <utility>

namespace cafnode::session::gate {

namespace {

/// The exchange refuses an order that comes later than it is valid, and somebody waits for each answer.
constexpr std::chrono::seconds journal_patience{5};

} // namespace

void commit_barrier::resume() {
  auto& context = core_.context;
  for (const auto& fill : context.orders->take_untold())
    release(context.make_notice(fact::seen(fill), core_.now(), "filled"));
  for (auto& [record, fill] : std::exchange(context.untold, {}))
    add(record, std::move(fill));
}

void commit_barrier::after(std::uint64_t record, action then) {
  add(record, std::move(then));
}

void commit_barrier::publish(notice fill) {
  add(core_.context.orders->latest_record(), std::move(fill));
}

void commit_barrier::deliver(caf::response_promise promise, order_outcome refusal) {
  after(core_.context.orders->latest_record(),
        [promise = std::move(promise), answer = std::move(refusal)](const char* failure) mutable {
          if (failure != nullptr) {
            answer.outcome = outcome::in_doubt;
            answer.reason = refusal_reason::not_durable;
            answer.text += "; but the disk does not have that yet: after a crash the order may be placed all the same";
          }
          promise.deliver(std::move(answer));
        });
}

bool commit_barrier::is_durable(std::uint64_t record) const {
  return !core_.context.config.gate.waits_for_disk || core_.context.orders->records().is_synced(record);
}

void commit_barrier::add(std::uint64_t record, entry what) {
  const bool keeps_its_turn = std::holds_alternative<notice>(what);
  if (is_durable(record) && (waiting_.empty() || !keeps_its_turn))
    return release(std::move(what));
  waiting_.emplace_back(core_.context.orders->latest_record(), std::move(what));
  watch_journal();
}

void commit_barrier::release(entry what) {
  auto* news = std::get_if<notice>(&what);
  if (news == nullptr)
    return std::get<action>(what)(nullptr);
  if (const auto* fill = std::get_if<fact::fill_seen>(&news->what))
    published_ = fill->number;
  core_.context.outside.notices->publish(std::move(*news));
}

void commit_barrier::on_committed() {
  is_watching_ = false;
  timer_.cancel();
  while (!waiting_.empty() && core_.context.orders->records().is_synced(waiting_.front().first)) {
    auto next = std::move(waiting_.front().second);
    waiting_.pop_front();
    release(std::move(next));
  }
  if (!waiting_.empty())
    watch_journal();
}

void commit_barrier::note_published() const {
  if (published_ != 0)
    core_.context.orders->told(published_);
}

void commit_barrier::watch_journal() {
  if (std::exchange(is_watching_, true))
    return;
  timer_ = core_.self.after(journal_patience, [this] { give_up(); });
  // By address: the journal may keep this for ever, and the gate keeps the journal.
  core_.context.orders->records().when_synced(waiting_.front().first, [gate = core_.self.address()] {
    if (const auto still = caf::actor_cast<caf::actor>(gate))
      process::tell_anonymous(still, orders_kept{});
  });
}

/// The disk takes too long: orders are too old to be sent, and fills are better published now than never.
void commit_barrier::give_up() {
  is_watching_ = false; // what comes next has its own time to wait
  for (auto& [record, fill] : abandon("the disk did not take the order in time"))
    release(std::move(fill));
  core_.attend();
}

session_context::untold_fills commit_barrier::abandon(const char* why) {
  session_context::untold_fills fills;
  for (auto& [record, what] : std::exchange(waiting_, {})) {
    if (auto* fill = std::get_if<notice>(&what))
      fills.emplace_back(record, std::move(*fill));
    else
      std::get<action>(what)(why);
  }
  return fills;
}

} // namespace cafnode::session::gate

#include "clients/cpp/standby.hpp"

#include <algorithm>

namespace cafnode::strategy {

void standby::start() {
  start_task(executor_, keep(shared_from_this()));
}

void standby::stop() {
  is_stopped_ = true;
  if (const auto last = take())
    last->link->close("the client is closed");
  for (const auto& each : std::exchange(dialed_, {}))
    each->close("the client is closed");
  stopped_.notify_all();
}

std::optional<standby::login> standby::take() {
  auto taken = std::exchange(login_, std::nullopt);
  return taken && taken->link->is_open() ? std::move(taken) : std::nullopt;
}

bool standby::is_of_use(std::size_t index) const {
  return !is_stopped_ && std::ranges::count(owner_.other_nodes(), index) != 0;
}

task<void> standby::keep(std::shared_ptr<standby> self) {
  for (steady::duration pause = look_pause; !self->is_stopped_;) {
    self->review_login();
    const auto indexes = self->owner_.other_nodes();
    for (const auto index : indexes)
      if (self->is_of_use(index) && (!self->login_ || self->owner_.nodes.is_visit_due(index, steady::now())))
        co_await self->visit(index);
    pause = self->login_ || indexes.empty() ? steady::duration{look_pause}
                                            : std::min<steady::duration>(2 * pause, pause_max);
    co_await self->stopped_.within(pause, [&self] { return self->is_stopped_; });
  }
}

void standby::review_login() {
  if (!login_)
    return;
  if (!login_->link->is_open())
    owner_.nodes.note_failure(login_->index, steady::now());
  else if (const auto trip = login_->link->least_round_trip())
    owner_.nodes.note_trip(login_->index, *trip, steady::now());
  if (!login_->link->is_open() || !is_of_use(login_->index))
    std::exchange(login_, std::nullopt)->link->close("the client has not stayed");
}

task<void> standby::visit(std::size_t index) {
  const auto at = *dialed_.insert(owner_.dial(index)).first;
  const on_exit closing{[this, &at] {
    dialed_.erase(at);
    if (!login_ || login_->link != at)
      at->close("the client has not stayed");
  }};
  static_cast<void>(co_await at->open()); // the handshake is no part of the round trip
  const auto asked_at = steady::now();
  const auto result = co_await log_in(*at, options_, true);
  const auto now = steady::now();
  if (is_stopped_)
    co_return;
  if (result)
    owner_.nodes.note_login(index, result.value(), now);
  if (!result || !result.value().ready)
    co_return owner_.nodes.note_failure(index, now);
  const auto trip = now - asked_at;
  owner_.nodes.note_trip(index, trip, now);
  if (!is_of_use(index) ||
      (login_ && !node_list::is_clearly_quicker(trip, login_->link->least_round_trip().value_or(login_->trip))))
    co_return;
  if (const auto former = std::exchange(login_, login{index, at, result.value(), trip}))
    former->link->close("the client has not stayed");
}

void standby::tell_of_move(std::size_t index, steady::time_point counts_until) {
  start_task(executor_, tell(shared_from_this(), index, counts_until));
}

task<void> standby::tell(std::shared_ptr<standby> self, std::size_t index, steady::time_point until) {
  for (steady::duration pause = look_pause; steady::now() < until && self->is_of_use(index);) {
    const auto at = *self->dialed_.insert(self->owner_.dial(index)).first;
    const auto result = co_await log_in(*at, self->options_, true);
    bool is_over = false;
    if (result) {
      connection::request moved{*at, "lease.moved", {}};
      auto limit = time_limit::patient(login_wait);
      const auto said = co_await moved.response(limit);
      is_over = said.has_value();
    }
    self->dialed_.erase(at);
    at->close("the client has not stayed");
    if (is_over)
      break;
    pause *= 2;
    co_await self->stopped_.within(pause, [&self] { return self->is_stopped_; });
  }
}

void standby::begin_request(const std::shared_ptr<connection>& at) {
  ++requests_;
  if (login_ && std::exchange(watched_, at.get()) != at.get())
    start_task(executor_, watch(shared_from_this(), at));
}

/// It counts steps and not time, since a handler may block the event loop.
task<void> standby::watch(std::shared_ptr<standby> self, std::shared_ptr<connection> at) {
  std::uint64_t other_signs = 0;
  for (int silent_steps = 0; self->requests_ != 0 && at->is_open() && self->login_;) {
    const auto other = self->login_->link;
    if (silent_steps == 0) {
      other_signs = other->signs_of_life();
    } else if ((silent_steps - 1) * step >= silent_max + 2 * at->round_trip() && other->signs_of_life() > other_signs) {
      at->close("the node has not answered a ping");
    } else {
      at->ping_soon();
      other->ping_soon();
    }
    const auto signs = at->signs_of_life();
    co_await at->wait_closed(step);
    silent_steps = at->signs_of_life() == signs ? silent_steps + 1 : 0;
  }
  if (self->watched_ == at.get())
    self->watched_ = nullptr;
}

} // namespace cafnode::strategy

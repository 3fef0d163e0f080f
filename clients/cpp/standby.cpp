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
    auto& login = self->login_;
    if (login && !(login->link->is_open() && self->is_of_use(login->index)))
      std::exchange(login, std::nullopt)->link->close("the client has not stayed");
    if (!login)
      co_await self->find_node();
    pause = login ? steady::duration{look_pause} : std::min<steady::duration>(2 * pause, pause_max);
    co_await self->stopped_.within(pause, [&self] { return self->is_stopped_; });
  }
}

task<void> standby::find_node() {
  const auto indexes = owner_.other_nodes();
  for (const auto index : indexes) {
    const auto at = *dialed_.insert(owner_.dial(index)).first;
    const auto result = co_await log_in(*at, options_, true);
    dialed_.erase(at);
    if (result && !is_stopped_)
      owner_.note_login(index, result.value());
    if (result && result.value().ready && is_of_use(index))
      login_ = login{index, at, result.value()};
    else
      at->close("the client has not stayed");
    if (login_ || is_stopped_)
      break;
  }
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

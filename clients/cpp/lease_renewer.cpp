#include "clients/cpp/lease_renewer.hpp"

namespace cafnode::strategy {

steady::duration lease_renewer::pause() const noexcept {
  constexpr int renewals_per_lease = 5;
  const std::chrono::milliseconds lease{session_->login().lease_ms};
  // Without a lease, a renewal still finds out that the node is cut off.
  return lease.count() != 0 ? lease / renewals_per_lease : std::chrono::seconds{1};
}

task<outcome<done>> lease_renewer::renew(steady::duration timeout) {
  repeated_call renewal{"lease.renew", {}, timeout};
  const auto result = co_await session_->call(renewal);
  co_return read_result(result, [this](const json::value& said) {
    session_->events().note_lease(read_field<std::optional<std::uint64_t>>(said, "lease"));
    return done{};
  });
}

void lease_renewer::renew_if_due() {
  if (const auto now = steady::now(); now - renewed_at_ >= pause() && !session_->failure()) {
    renewed_at_ = now;
    start_task(session_->executor(), renew_beside(shared_from_this()));
  }
}

task<void> lease_renewer::renew_beside(std::shared_ptr<lease_renewer> self) {
  (void)co_await self->renew(2 * self->pause());
}

task<void> lease_renewer::catch_up() {
  constexpr std::chrono::milliseconds catch_up_wait{100}; // the session adds its time for the way back
  renewed_at_ = steady::now();
  const auto renewed = co_await renew(catch_up_wait);
  if (!renewed)
    renewed_at_ = {};
}

void lease_renewer::begin_wait() {
  ++waits_;
  if (!std::exchange(is_watching_waits_, true))
    start_task(session_->executor(), renew_while_waiting(shared_from_this()));
}

task<void> lease_renewer::renew_while_waiting(std::shared_ptr<lease_renewer> self) {
  auto& link = *self->session_;
  for (;;) {
    co_await link.changed().within(self->pause() / 4, [&link] { return link.failure().has_value(); });
    if (self->waits_ == 0 || link.failure())
      break;
    self->renew_if_due();
  }
  self->is_watching_waits_ = false;
}

} // namespace cafnode::strategy

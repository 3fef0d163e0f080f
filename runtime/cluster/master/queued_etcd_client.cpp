#include "runtime/cluster/master/queued_etcd_client.hpp"

#include <utility>

namespace cafnode::cluster {

namespace etcd = consensus::etcd;

bool queued_etcd_client::push(std::function<void()> call, std::size_t event_bytes) {
  {
    const std::lock_guard guard{mutex_};
    if (event_bytes != 0 && event_bytes_ >= event_bytes_max)
      return false;
    event_bytes_ += event_bytes;
    calls_.push_back(std::move(call));
  }
  wake_();
  return true;
}

void queued_etcd_client::transact(etcd::transaction wanted, base::duration timeout,
                                  std::function<void(etcd::outcome)> done) {
  inner_->transact(std::move(wanted), timeout, [this, done = std::move(done)](etcd::outcome answer) {
    push([done, answer = std::move(answer)]() mutable { done(std::move(answer)); });
  });
}

void queued_etcd_client::watch(etcd::watch_request wanted) {
  const auto on_end = [this, ended = std::move(wanted.on_end)](etcd::failure why) {
    push([ended, why = std::move(why)] { ended(why); });
  };
  wanted.on_end = on_end;
  wanted.on_events = [this, on_end, take = std::move(wanted.on_events),
                      has_ended = false](std::vector<etcd::key_value> events) mutable {
    std::size_t bytes = 0;
    for (const auto& each : events)
      bytes += each.key.size() + each.value.size();
    if (has_ended || push([take, events = std::move(events)]() mutable { take(std::move(events)); }, bytes))
      return;
    has_ended = true;
    on_end({etcd::failure::kind::compacted, "this node is behind with its work"});
  };
  inner_->watch(std::move(wanted));
}

void queued_etcd_client::run_callbacks() {
  std::unique_lock guard{mutex_};
  const auto calls = std::exchange(calls_, {});
  event_bytes_ = 0;
  guard.unlock();
  for (const auto& each : calls)
    each();
}

} // namespace cafnode::cluster

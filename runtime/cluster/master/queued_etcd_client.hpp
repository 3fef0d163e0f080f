#pragma once

#include "runtime/consensus/etcd/client.hpp"

#include <memory>
#include <mutex>

namespace cafnode::cluster {

/// Holds the callbacks of an etcd client, which come on any thread, until the log's own thread runs them.
class queued_etcd_client final : public consensus::etcd::client {
public:
  /// A watch whose events wait beyond this is ended. The log bounds its requests itself.
  static constexpr std::size_t event_bytes_max = std::size_t{64} << 20U;

  /// `wake` is called on any thread when a callback waits.
  queued_etcd_client(std::unique_ptr<client> inner, std::function<void()> wake)
      : wake_{std::move(wake)}, inner_{std::move(inner)} {}

  void transact(consensus::etcd::transaction wanted, base::duration timeout,
                std::function<void(consensus::etcd::outcome)> done) override;
  void watch(consensus::etcd::watch_request wanted) override;

  [[nodiscard]] std::string endpoint() const override { return inner_->endpoint(); }

  void run_callbacks();

private:
  bool push(std::function<void()> call, std::size_t event_bytes = 0);

  std::function<void()> wake_;
  std::mutex mutex_;
  std::vector<std::function<void()>> calls_;
  std::size_t event_bytes_ = 0;
  std::unique_ptr<client> inner_; // last: its thread uses the others
};

} // namespace cafnode::cluster

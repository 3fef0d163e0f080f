#pragma once

#include "runtime/store/journal.hpp"

#include <map>
#include <vector>

namespace cafnode::pool {

/// The journal of a pool's connection: what is appended waits for the keeper, and is synced when the log has taken it.
/// So the ledger and the gate are the same as on one node.
class tenure_journal final : public store::journal {
public:
  /// `wake` tells the keeper that records wait.
  explicit tenure_journal(std::function<void()> wake) : wake_{std::move(wake)} {}

  /// Only commands are kept: notes are of one node.
  std::uint64_t append(std::string_view record) override;

  [[nodiscard]] std::uint64_t synced() const noexcept override { return synced_; }

  void when_synced(std::uint64_t number, std::function<void()> reached) override;

  [[nodiscard]] std::string trouble() const override { return {}; }

  [[nodiscard]] std::uint64_t appended() const noexcept { return appended_; }

  /// In their order; each is given once.
  [[nodiscard]] std::vector<std::string> take();
  void reach(std::uint64_t number);

private:
  std::function<void()> wake_;
  std::vector<std::string> waiting_;
  std::multimap<std::uint64_t, std::function<void()>> waiters_;
  std::uint64_t appended_ = 0;
  std::uint64_t synced_ = 0;
};

} // namespace cafnode::pool

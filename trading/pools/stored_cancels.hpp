#pragma once

#include <memory>
#include <set>
#include <string>

namespace cafnode::orders {
class order_records;
} // namespace cafnode::orders

namespace cafnode::pool {

using cancel_names = std::set<std::pair<std::string, std::string>>; // targets and names

/// A copy, in the node's own journal, of the cancels that the log does not have yet.
class stored_cancels {
public:
  /// `notes` may be null: then nothing outlives the process.
  explicit stored_cancels(std::shared_ptr<orders::order_records> notes);

  /// Those of an earlier run. They stay stored until they are taken out of this set.
  [[nodiscard]] cancel_names& recalled() noexcept { return recalled_; }

  /// Writes only if something has changed.
  void store(cancel_names waiting);

private:
  std::shared_ptr<orders::order_records> notes_;
  cancel_names recalled_;
  cancel_names stored_;
};

} // namespace cafnode::pool

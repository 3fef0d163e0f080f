#include "actors/pool/tenure_journal.hpp"

#include "actors/orders/ledger_archive.hpp"
#include "runtime/base/deferred_work.hpp"

#include <utility>

namespace cafnode::pool {

std::uint64_t tenure_journal::append(std::string_view record) {
  const auto command = orders::ledger_archive::command_in(record);
  if (command.empty())
    return appended_;
  const bool is_first = waiting_.empty();
  waiting_.emplace_back(command);
  const auto number = ++appended_;
  if (is_first) // a request that goes ahead of the log is written first, and a cycle's records make one batch
    base::deferred_work::defer(wake_);
  return number;
}

void tenure_journal::when_synced(std::uint64_t number, std::function<void()> reached) {
  if (number > synced_)
    waiters_.emplace(number, std::move(reached));
  else
    reached();
}

std::vector<std::string> tenure_journal::take() {
  return std::exchange(waiting_, {});
}

void tenure_journal::reach(std::uint64_t number) {
  synced_ = std::max(synced_, number);
  while (!waiters_.empty() && waiters_.begin()->first <= number)
    waiters_.extract(waiters_.begin()).mapped()();
}

} // namespace cafnode::pool

#include "gateway/wait_table.hpp"

#include "actors/orders/intent.hpp"

#include <utility>

namespace cafnode::gateway {

void wait_table::add(std::string subject, std::function<bool()> holds, base::time_point until,
                     std::function<void(bool)> then) {
  if (holds())
    return then(true);
  waiting_[std::move(subject)].push_back({std::move(holds), until, std::move(then)});
}

void wait_table::note_change(const std::string& subject) {
  if (waiting_.contains(subject))
    changed_.insert(subject);
}

void wait_table::note_order(const std::string& id, const std::string& key) {
  if (waiting_.empty())
    return;
  note_change(orders::keyed_id(id, key));
  note_change(orders::keyed_id({}, key));
}

/// A look at one order may take in news of others, and a response may begin another wait.
void wait_table::check_changed() {
  while (!changed_.empty()) {
    auto found = waiting_.extract(changed_.extract(changed_.begin()).value());
    if (!found)
      continue;
    for (auto& each : found.mapped())
      if (const bool holds = each.holds(); holds || loop_.now() >= each.until)
        each.then(holds);
      else
        waiting_[found.key()].push_back(std::move(each));
  }
}

void wait_table::check_all() {
  for (const auto& [subject, waiters] : waiting_)
    changed_.insert(subject);
  check_changed();
}

} // namespace cafnode::gateway

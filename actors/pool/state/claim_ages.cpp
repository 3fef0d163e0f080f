#include "actors/pool/state/claim_ages.hpp"

#include "actors/orders/intent.hpp"
#include "actors/pool/state/pool_spec.hpp"

#include <algorithm>

namespace cafnode::pool {

void age_queue::add(std::string key) {
  newest_.push_back(std::move(key));
  if (newest_.size() > kept_) {
    overdue_.push_back(std::move(newest_.front()));
    newest_.pop_front();
  }
}

void age_queue::erase(const std::string& key) {
  if (const auto found = std::ranges::find(overdue_, key); found != overdue_.end()) {
    overdue_.erase(found);
  } else if (const auto newer = std::ranges::find(newest_, key); newer != newest_.end()) {
    newest_.erase(newer);
    if (!overdue_.empty()) {
      newest_.push_front(std::move(overdue_.back()));
      overdue_.pop_back();
    }
  }
}

std::optional<std::string> age_queue::take_overdue() {
  if (overdue_.empty())
    return std::nullopt;
  auto key = std::move(overdue_.front());
  overdue_.pop_front();
  return key;
}

void claim_ages::add(std::string key) {
  if (key.find(own_id_sign) != std::string::npos)
    return of_cluster_.add(std::move(key));
  spared_.enter_window(orders::key_of_id(key));
  of_users_.add(std::move(key));
  if (const auto displaced = of_users_.take_overdue()) {
    spared_.leave_window(orders::key_of_id(*displaced));
    spared_.spare(orders::key_of_id(*displaced), *displaced);
  }
}

std::optional<std::string> claim_ages::take_overdue_of_user(const std::string& added) {
  return spared_.take_surplus(orders::key_of_id(added));
}

void claim_ages::put_back_of_user(std::string key) {
  spared_.spare(orders::key_of_id(key), key);
}

bool claim_ages::take_spared(const std::string& key) {
  return spared_.erase(orders::key_of_id(key), key);
}

} // namespace cafnode::pool

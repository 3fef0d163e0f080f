#include "actors/pool/state/claim_ages.hpp"

#include "actors/orders/features.hpp"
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

void claim_ages::use_level(std::uint32_t level) {
  const auto wanted = level >= orders::features::ids_by_key.level ? sorting::by_key
                      : level >= 2                                ? sorting::cluster_apart
                                                                  : sorting::together;
  if (sorting_ == wanted)
    return;
  claim_ages sorted;
  sorted.sorting_ = wanted;
  for_each([&sorted](const std::string& key) { sorted.add(key); });
  *this = std::move(sorted);
}

void claim_ages::add(std::string key) {
  if (sorting_ != sorting::together && key.find(own_id_sign) != std::string::npos)
    return of_cluster_.add(std::move(key));
  if (sorting_ != sorting::by_key)
    return of_users_.add(std::move(key));
  spared_.enter_window(orders::key_of_id(key));
  of_users_.add(std::move(key));
  if (const auto displaced = of_users_.take_overdue()) {
    spared_.leave_window(orders::key_of_id(*displaced));
    spared_.spare(orders::key_of_id(*displaced), *displaced);
  }
}

std::optional<std::string> claim_ages::take_overdue_of_user(const std::string& added) {
  return sorting_ == sorting::by_key ? spared_.take_surplus(orders::key_of_id(added)) : of_users_.take_overdue();
}

void claim_ages::put_back_of_user(std::string key) {
  if (sorting_ == sorting::by_key)
    spared_.spare(orders::key_of_id(key), key);
  else if (sorting_ == sorting::cluster_apart)
    of_users_.put_back(std::move(key));
  else
    of_users_.add(std::move(key));
}

} // namespace cafnode::pool

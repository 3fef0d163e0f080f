#include "supervisors/tuning_registry.hpp"

#include <caf/actor_cast.hpp>

#include <utility>

namespace cafnode::supervision {

tuning tuning_registry::enroll(const caf::actor& supervisor, supervisor_profile profile) {
  const std::lock_guard lock{mutex_};
  const auto settings = tuning_for(rules_, profile);
  entries_[supervisor.id()] = {caf::actor_cast<caf::weak_actor_ptr>(supervisor), std::move(profile), settings};
  return settings;
}

void tuning_registry::withdraw(caf::actor_id supervisor) {
  const std::lock_guard lock{mutex_};
  entries_.erase(supervisor);
}

tuning tuning_registry::settings_for(const supervisor_profile& profile) const {
  const std::lock_guard lock{mutex_};
  return tuning_for(rules_, profile);
}

void tuning_registry::set_rules(std::vector<tuning_rule> rules) {
  const std::lock_guard lock{mutex_};
  rules_ = std::move(rules);
}

std::vector<tuning_registry::update> tuning_registry::take_updates() {
  std::vector<update> due;
  const std::lock_guard lock{mutex_};
  for (auto& [id, each] : entries_) {
    const auto wanted = tuning_for(rules_, each.profile);
    if (each.in_force == wanted)
      continue;
    each.in_force.reset();
    if (auto supervisor = caf::actor_cast<caf::actor>(each.supervisor))
      due.push_back({each.profile.path, std::move(supervisor), wanted});
  }
  return due;
}

void tuning_registry::confirm(const update& done) {
  const std::lock_guard lock{mutex_};
  if (const auto found = entries_.find(done.supervisor.id()); found != entries_.end())
    found->second.in_force = done.settings;
}

std::vector<supervisor_profile> tuning_registry::profiles() const {
  const std::lock_guard lock{mutex_};
  std::vector<supervisor_profile> all;
  all.reserve(entries_.size());
  for (const auto& [id, each] : entries_)
    all.push_back(each.profile);
  return all;
}

} // namespace cafnode::supervision

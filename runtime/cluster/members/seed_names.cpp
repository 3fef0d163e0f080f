#include "runtime/cluster/members/seed_names.hpp"

#include "runtime/base/points.hpp"
#include "runtime/cluster/members/address.hpp"

namespace cafnode::cluster {

bool seed_names::is_name(std::string_view seed) {
  const auto parts = split_address(seed);
  return parts && parts->host.find(':') == std::string::npos &&
         parts->host.find_first_not_of("0123456789.") != std::string::npos;
}

seed_names::seed_names(const std::vector<std::string>& seeds) {
  for (const auto& each : seeds)
    if (is_name(each))
      names_.try_emplace(each);
}

std::vector<std::string> seed_names::to_look_up(base::time_point now) {
  std::vector<std::string> due;
  for (auto& [name, one] : names_)
    if (!one.is_pending && one.due <= now) {
      one.is_pending = true;
      due.push_back(name);
    }
  return due;
}

void seed_names::looked_up(const std::string& name, const std::vector<std::string>& addresses, base::time_point now) {
  const auto found = names_.find(name);
  if (found == names_.end())
    return;
  auto& one = found->second;
  one.is_pending = false;
  one.due = now + (addresses.empty() ? retry_after : refresh_every);
  if (addresses.empty())
    return;
  std::erase_if(one.addresses, [now](const auto& each) { return now - each.second >= kept_for; });
  for (const auto& each : addresses) {
    if (one.addresses.size() < addresses_max || one.addresses.contains(each))
      one.addresses[each] = now;
    if (CAFNODE_MUTANT(first_seed_address_only))
      break;
  }
}

void seed_names::apply_to(membership& members) const {
  std::vector<std::string> all;
  for (const auto& [name, one] : names_)
    if (!members.is_advertised(name))
      for (const auto& [address, seen_at] : one.addresses)
        all.push_back(address);
  members.set_resolved_seeds(all);
}

std::vector<std::string> seed_names::unanswered(const membership& members) const {
  auto all = members.unanswered();
  for (const auto& [name, one] : names_)
    if (one.addresses.empty() && !members.is_advertised(name) && !CAFNODE_MUTANT(unresolved_seed_ignored))
      all.push_back(name);
  return all;
}

} // namespace cafnode::cluster

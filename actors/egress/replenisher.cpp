#include "actors/egress/replenisher.hpp"

#include "conf/egress_source.hpp"

#include <algorithm>
#include <set>

namespace cafnode::egress {

void replenisher::use(std::vector<conf::proxy_config> list) {
  list_ = std::move(list);
  std::set<std::string_view> ids;
  for (const auto& each : list_)
    ids.insert(each.id);
  std::erase_if(chosen_, [&ids](const std::string& id) { return !ids.contains(id); });
}

void replenisher::resume(std::vector<conf::proxy_config> chosen) {
  list_ = std::move(chosen);
  for (const auto& each : list_)
    chosen_.push_back(each.id);
}

bool replenisher::choose(std::uint32_t size, std::size_t configured, const verdicts& verdict_of, base::time_point now) {
  const auto before = chosen_;
  std::erase_if(retired_, [now](const auto& each) { return each.second <= now; });
  const auto wanted =
      size == 0 ? std::min(list_.size(), conf::proxies_max) : size - std::min<std::size_t>(size, configured);
  const auto is_failing = [&](const std::string& id) { return size != 0 && verdict_of(id).is_failing; };
  auto working = chosen_.size() - static_cast<std::size_t>(std::ranges::count_if(chosen_, is_failing));
  const std::set<std::string> taken{chosen_.begin(), chosen_.end()};
  std::vector<std::string> added;
  for (const auto& each : list_)
    if (working + added.size() < wanted && !taken.contains(each.id) && !retired_.contains(each.id))
      added.push_back(each.id);
  working += added.size();
  lacks_ = wanted - std::min(wanted, working);
  for (auto at = chosen_.size(); at-- > 0 && chosen_.size() + added.size() > wanted;) {
    const auto id = chosen_[at];
    if (is_failing(id))
      retired_.emplace(id, now + retired_for);
    else if (working > wanted && !verdict_of(id).is_busy)
      --working;
    else
      continue;
    chosen_.erase(chosen_.begin() + static_cast<std::ptrdiff_t>(at));
  }
  chosen_.insert(chosen_.end(), added.begin(), added.end());
  return chosen_ != before;
}

std::vector<conf::proxy_config> replenisher::chosen() const {
  const std::set<std::string_view> ids{chosen_.begin(), chosen_.end()};
  std::vector<conf::proxy_config> all;
  for (const auto& each : list_)
    if (ids.contains(each.id))
      all.push_back(each);
  return all;
}

} // namespace cafnode::egress

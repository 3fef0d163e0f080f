#include "actors/orders/fill_sums.hpp"

#include "runtime/base/points.hpp"

namespace cafnode::orders {

void fill_sums::add(const std::string& key, const std::string& instrument, base::numeric change) {
  all_[instrument] += change;
  if (!key.empty())
    by_key_[key][instrument] += change;
}

void fill_sums::add_to_request(const std::string& request, base::numeric amount) {
  const auto [sum, is_new] = by_request_.try_emplace(request);
  sum->second += amount;
  if (is_new)
    requests_.push_back(request);
  for (; requests_.size() > requests_max; requests_.pop_front())
    by_request_.erase(requests_.front());
}

base::numeric fill_sums::of_request(std::string_view request) const {
  const auto found = by_request_.find(request);
  return found == by_request_.end() ? base::numeric{} : found->second;
}

request_fills fill_sums::saved_requests() const {
  request_fills saved;
  for (const auto& request : requests_)
    saved.rows.emplace_back(request, of_request(request));
  return saved;
}

bool fill_sums::expire(const std::string& instrument) {
  for (auto& [key, sizes] : by_key_)
    sizes.erase(instrument);
  return all_.erase(instrument) + legs_.erase(instrument) > 0;
}

base::numeric fill_sums::of(std::string_view key, std::string_view instrument) const {
  const auto of_key = by_key_.find(key);
  if (!key.empty() && of_key == by_key_.end())
    return {};
  const auto& sizes = key.empty() ? all_ : of_key->second;
  const auto found = sizes.find(instrument);
  return found == sizes.end() ? base::numeric{} : found->second;
}

key_positions fill_sums::saved_keys() const {
  key_positions saved;
  for (const auto& [key, sizes] : by_key_)
    for (const auto& [instrument, size] : sizes)
      if (!size.is_zero() && !CAFNODE_MUTANT(key_position_unsaved))
        saved.rows.emplace_back(std::pair{key, instrument}, size);
  return saved;
}

void fill_sums::restore_keys(const key_positions& saved) {
  for (const auto& [holder, size] : saved.rows)
    by_key_[holder.first][holder.second] = size;
}

} // namespace cafnode::orders

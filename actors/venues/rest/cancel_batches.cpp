#include "actors/venues/rest/cancel_batches.hpp"

#include <algorithm>
#include <utility>

namespace cafnode::venues::rest {

void cancel_batches::add(request_id id, std::string row, std::string_view group) {
  unsent_[std::string{group}].push_back({id, std::move(row)});
}

std::vector<cancel_batches::batch> cancel_batches::take_unsent(std::size_t size_max) {
  const auto waits = [this](request_id id) { return calls_.waits(id); };
  std::erase_if(sent_, [&waits](const auto& each) { return std::ranges::none_of(each.second, waits); });
  std::vector<batch> all;
  for (auto& [group, cancels] : std::exchange(unsent_, {})) {
    std::erase_if(cancels, [&waits](const cancel& each) { return !waits(each.id); });
    const auto first = all.size();
    const auto count = (cancels.size() + size_max - 1) / size_max;
    all.resize(first + count, {{}, group, {}});
    for (std::size_t i = 0; i < cancels.size(); ++i) {
      auto& into = all[first + i * count / cancels.size()];
      into.rows.append(into.ids.empty() ? "" : ",").append(cancels[i].row);
      into.ids.push_back(cancels[i].id);
    }
  }
  for (const auto& each : all)
    sent_.emplace(each.ids.front(), each.ids);
  return all;
}

std::vector<request_id> cancel_batches::take_answered(request_id id) {
  auto found = sent_.extract(id);
  return found ? std::move(found.mapped()) : std::vector<request_id>{};
}

} // namespace cafnode::venues::rest

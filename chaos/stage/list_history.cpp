#include "chaos/stage/list_history.hpp"

#include <utility>

namespace cafnode::chaos {

void list_history::add(shown_lists sample) {
  listed_us_ = sample.at_us;
  rows_ += sample.orders.size();
  samples_.push_back(std::move(sample));
  if (rows_ <= rows_max)
    return;
  between_us_ *= 2;
  rows_ = 0;
  std::vector<shown_lists> kept;
  for (std::size_t i = 0; i < samples_.size(); i += 2) {
    rows_ += samples_[i].orders.size();
    kept.push_back(std::move(samples_[i]));
  }
  samples_ = std::move(kept);
}

} // namespace cafnode::chaos

#include "actors/orders/refused_questions.hpp"

#include <algorithm>

namespace cafnode::orders {

bool is_final_refusal(venues::disposition why) noexcept {
  using venues::disposition;
  return why == disposition::our_bug || why == disposition::reject || why == disposition::fatal;
}

refused_questions::key refused_questions::key_of(const question& asked) {
  const bool is_of_instrument = asked.kind == question_kind::closed_orders || asked.kind == question_kind::fills_since;
  return {{asked.kind, asked.is_old}, is_of_instrument ? asked.instrument : asked.label};
}

bool refused_questions::add(const question& asked, base::time_point now) {
  const auto name = key_of(asked);
  // Those that were under way together count once.
  if (wait(asked, now) == base::duration{} && (refused_.size() < questions_max || refused_.contains(name))) {
    auto& its = refused_[name];
    its = {its.count + 1, now};
  }
  return told_.insert(name.first).second;
}

void refused_questions::answered(const question& asked) {
  if (!refused_.empty() && refused_.erase(key_of(asked)) > 0 && refused_.empty())
    told_.clear();
}

std::optional<base::duration> refused_questions::wait(const question& asked, base::time_point now) const {
  if (!told_.contains({asked.kind, asked.is_old}))
    return base::duration{};
  const auto found = refused_.find(key_of(asked));
  if (found == refused_.end())
    return refused_.size() < questions_max ? std::optional{base::duration{}} : std::nullopt;
  const auto& [count, at] = found->second;
  if (count > pauses.size())
    return std::nullopt;
  return std::max<base::duration>(at + pauses[count - 1] - now, {});
}

} // namespace cafnode::orders

#pragma once

#include "actors/risk/order_check.hpp"

namespace cafnode::risk {

/// The limits that the requests of one pool have met since the rules last changed. Pure.
class limit_cache {
public:
  static constexpr std::size_t entries_max = 32'768; // then it starts empty

  [[nodiscard]] const std::shared_ptr<const resolved_limits>& of(const std::shared_ptr<const rule_book>& rules,
                                                                 const checked_request& request) {
    if (rules != rules_ || size_ >= entries_max) {
      rules_ = rules;
      entries_.clear();
      size_ = 0;
    }
    auto& entry = entries_[request.origin.key][request.terms.instrument];
    if (!entry) {
      entry = std::make_shared<const resolved_limits>(resolved_limits{rules, limits_of(*rules, request)});
      ++size_;
    }
    return entry;
  }

private:
  std::shared_ptr<const rule_book> rules_;
  rule_book::by_name<rule_book::by_name<std::shared_ptr<const resolved_limits>>> entries_; // by key and instrument
  std::size_t size_ = 0;
};

} // namespace cafnode::risk

#include "gateway/market/read_cache.hpp"

#include <fmt/format.h>

namespace cafnode::gateway {

bool read_cache::ask(const question& asked, on_read done, base::time_point now) {
  if (const auto kept = kept_.find(asked.name); kept != kept_.end() && now < kept->second.until) {
    done(kept->second.result);
    return false;
  }
  const auto joined = waiting_.find(asked.name);
  const bool is_new = joined == waiting_.end();
  if (is_new ? caps_.try_emplace(asked.caller, caller_cap, now).first->second.take(asked.cost, now)
             : joined->second.size() < waiters_max) {
    waiting_[asked.name].push_back(std::move(done));
    return is_new;
  }
  done({venues::refusal_reason::over_budget,
        fmt::format("at most {} reads a second are passed on to the exchange for one key", caller_cap.per_second)});
  return false;
}

void read_cache::answer(const question& asked, const read_result& result, base::time_point now) {
  forget_old(now);
  const auto bytes = asked.name.size() + result.result.size();
  if (asked.keep_for != base::duration{} && result.reason == venues::refusal_reason::none &&
      kept_bytes_ + bytes <= bytes_max &&
      kept_.try_emplace(asked.name, kept_answer{result, now + asked.keep_for}).second)
    kept_bytes_ += bytes;
  if (const auto waiters = waiting_.extract(asked.name))
    for (const auto& done : waiters.mapped())
      done(result);
}

void read_cache::forget_old(base::time_point now) {
  std::erase_if(kept_, [&](const auto& each) {
    kept_bytes_ -= each.second.until <= now ? each.first.size() + each.second.result.result.size() : 0;
    return each.second.until <= now;
  });
  std::erase_if(caps_, [now](const auto& each) { return each.second.available(now) == caller_cap.pool; });
}

} // namespace cafnode::gateway

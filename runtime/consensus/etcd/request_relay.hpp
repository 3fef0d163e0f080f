#pragma once

#include "runtime/consensus/core/tuning.hpp"
#include "runtime/consensus/group/packet.hpp"

#include <map>

namespace cafnode::consensus::etcd {

/// The requests that a node has passed to the master, until their answers come or their time is over.
class request_relay {
public:
  static constexpr std::size_t requests_max = 4'096;

  explicit request_relay(std::uint64_t seed) noexcept : last_token_{seed} {}

  /// Gives its token. None: too many wait, and it was answered.
  std::optional<std::uint64_t> add(on_answer answered, time_point until) {
    if (open_.size() >= requests_max) {
      answered({fate::unavailable, "too much waits to be committed: try again"});
      return std::nullopt;
    }
    open_.emplace(++last_token_, std::pair{std::move(answered), until});
    return last_token_;
  }

  void settle(answer_passed back) {
    if (const auto found = open_.extract(back.token))
      found.mapped().first(std::move(back.answer));
  }

  void expire(time_point now) {
    while (!open_.empty() && open_.begin()->second.second <= now)
      settle({open_.begin()->first, {fate::unknown, "no word came in time: it may have been done"}});
  }

private:
  std::uint64_t last_token_;
  std::map<std::uint64_t, std::pair<on_answer, time_point>> open_;
};

} // namespace cafnode::consensus::etcd

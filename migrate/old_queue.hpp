#pragma once

#include "actors/pool/state/queue_replay.hpp"

namespace cafnode::migrate {

/// The pools' state after the last entry of an earlier level, as that level's nodes had it. The same values give the
/// same state. None: there is no such entry, or the queue has a gap. Pure.
///
/// Only a test passes `wrong_verdicts`, to show that a fixture needs the old ones.
[[nodiscard]] std::optional<pool::replayed_queue> replay_old_queue(const std::vector<consensus::shared_value>& values,
                                                                   const pool::verdicts* wrong_verdicts = nullptr);

/// As pool::replay_queue, for a log of any level up to today's.
[[nodiscard]] std::optional<pool::replayed_queue> replay_any_queue(const std::vector<consensus::shared_value>& values);

} // namespace cafnode::migrate

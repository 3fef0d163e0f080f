#pragma once

#include "control/push/config_messages.hpp"
#include "control/rollout/log_copy.hpp"
#include "runtime/base/result.hpp"

namespace cafnode::control::rollout {

/// A version with its text; `number` 0 is the latest. The fault is the answer for whoever asked.
[[nodiscard]] base::result<std::pair<version, std::string>, config_answer> find_version(const log_copy& log,
                                                                                        std::uint64_t number);

/// `text` with the secrets that its placeholders stand for (conf/secret_values.hpp), from the cluster's versions. The
/// fault names a key whose secret none of them has.
[[nodiscard]] base::result<std::string, std::string> with_logged_secrets(const log_copy& log, const std::string& text);

/// Answers `history`, `version` and `diff`.
[[nodiscard]] config_answer answer_query(const log_copy& log, const config_wish& wanted);

} // namespace cafnode::control::rollout

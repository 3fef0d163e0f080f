#pragma once

#include "runtime/consensus/group/wish.hpp"

namespace cafnode::consensus {

// The answers that every backend of the log gives.

[[nodiscard]] wish_answer answer_to(effect had, position at);
[[nodiscard]] wish_answer read_answer(const value_table& values, std::string_view key, term_number epoch);

[[nodiscard]] bool is_too_large(const wish& wanted);
[[nodiscard]] wish_answer too_large_answer();

} // namespace cafnode::consensus

#pragma once

#include "actors/risk/rule_book.hpp"

#include <string>
#include <vector>

// What a change of the rules has done, in the sentences that cafctl and the page show. Pure.
namespace cafnode::control {

/// `rule` is the halt that is in force now.
[[nodiscard]] std::string halted_text(const std::string& scope, const risk::halt_rule& rule);

[[nodiscard]] std::string resumed_text(const std::string& scope, bool was_halted);

/// What a resume of the scope gives up, by the rules before it.
[[nodiscard]] std::vector<std::string> ended_by_resume(const risk::rule_book& rules, const std::string& scope);

[[nodiscard]] std::string revoked_text(const std::string& key, std::size_t protective_stops);

/// The first line of a flatten's result.
[[nodiscard]] std::string flattened_text(const std::string& scope, bool is_flat, bool goes_on);

/// How far the latest flatten of a halted scope has got.
[[nodiscard]] std::string flatten_progress_text(const risk::flatten_rule& flatten);

} // namespace cafnode::control

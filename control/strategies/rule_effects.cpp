#include "control/strategies/rule_effects.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::control {

namespace {

/// "key maker" of "key:maker".
std::string scope_in_words(std::string scope) {
  std::ranges::replace(scope, ':', ' ');
  return scope == risk::all_scope ? "all trading" : scope;
}

} // namespace

std::string halted_text(const std::string& scope, const risk::halt_rule& rule) {
  const bool is_full = rule.mode == risk::halt_mode::halted;
  const auto* cancelled = is_full ? "its orders are being cancelled" : "its other orders are being cancelled";
  return fmt::format("{} is {}; {}", scope_in_words(scope), is_full ? "halted" : "reduce-only",
                     rule.keeps_orders ? "resting orders stay" : cancelled);
}

std::string resumed_text(const std::string& scope, bool was_halted) {
  return scope_in_words(scope) + (was_halted ? " is resumed" : " had no halt of its own");
}

std::vector<std::string> ended_by_resume(const risk::rule_book& rules, const std::string& scope) {
  std::vector<std::string> warnings;
  const auto add = [&warnings](const std::string& what, const risk::flatten_rule& target) {
    if (!target.is_over)
      warnings.push_back(
          fmt::format("this has ended {}, and {}", what,
                      target.left.empty() ? "a position may still be open" : risk::left_text(target.left)));
  };
  if (const auto* flatten = risk::entry_of(rules.flattens(), scope))
    add("its flatten", *flatten);
  for (const auto& [name, target] : rules.stop_targets())
    if (target.stop && target.stop->scope() == scope)
      add("the closing for the stop " + name, target);
  return warnings;
}

std::string revoked_text(const std::string& key, std::size_t protective_stops) {
  const auto text = fmt::format("key {} is revoked, and its orders are being cancelled", key);
  if (protective_stops == 0)
    return text;
  return fmt::format("{}, except for {} protective {}", text, protective_stops,
                     protective_stops == 1 ? "stop, which stays" : "stops, which stay");
}

std::string flattened_text(const std::string& scope, bool is_flat, bool goes_on) {
  if (is_flat)
    return scope_in_words(scope) + " is flat, and halted until a resume";
  return fmt::format("{} is halted, but not flat{}", scope_in_words(scope),
                     goes_on ? " yet; the flatten goes on until a resume" : "");
}

std::string flatten_progress_text(const risk::flatten_rule& flatten) {
  const auto left = flatten.left.empty() ? "" : ": " + risk::left_text(flatten.left);
  if (flatten.is_suspended)
    return "the flatten is suspended";
  if (!flatten.is_over)
    return "the flatten goes on until a resume" + left;
  return left.empty() ? "the flatten is complete" : "the flatten has ended" + left;
}

} // namespace cafnode::control

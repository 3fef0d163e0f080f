#include "chaos/judge/tables.hpp"

#include "chaos/judge/dangers.hpp"
#include "chaos/judge/rules.hpp"

#include <fmt/format.h>

namespace cafnode::chaos {

std::string rules_table() {
  std::string text = "| rule | broken when | applies |\n|---|---|---|\n";
  for (const auto& one : all_rules())
    text += fmt::format("| `{}` | {} | {} |\n", one.name, one.broken_when, one.applies.text);
  return text;
}

std::string dangers_table() {
  std::string text = "| danger | what happens | within runs |\n|---|---|---|\n";
  for (const auto& one : all_dangers())
    text += fmt::format("| `{}` | {} | {} |\n", one.name, one.what, one.lives);
  return text;
}

} // namespace cafnode::chaos

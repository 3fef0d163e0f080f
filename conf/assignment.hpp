#pragma once

#include "conf/document.hpp"
#include "conf/schema.hpp"
#include "runtime/base/result.hpp"

/// Reads lines of `[regions.NAME.|nodes.NAME.][exchanges.NAME.][connections.NAME.]KEY=VALUE`. Pure.
namespace cafnode::conf {

inline constexpr std::size_t assignments_max = 64;

struct assignment {
  std::string written{};    // the whole key
  std::string group{};      // "regions" or "nodes"; empty: the common part
  std::string section{};    // in that group
  std::string exchange{};   // empty: all
  std::string connection{}; // empty: all pools
  scope in = scope::node;
  std::string key{};                    // within its scope
  std::optional<document_node> value{}; // none: the key is removed
};

/// A fault names the key and proposes the nearest. It never repeats a value, which may be a secret.
[[nodiscard]] base::result<std::vector<assignment>, std::string> parse_assignments(std::string_view lines);

/// "supervisors.connections.period" for the `restart.period` of all exchanges; empty for other keys.
[[nodiscard]] std::string supervisor_key_of(const assignment& wanted);

/// Whether a difference at `path`, as `diff` names it, can follow from this assignment.
[[nodiscard]] bool explains_change(const assignment& wanted, std::string_view path);

} // namespace cafnode::conf

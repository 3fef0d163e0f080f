#pragma once

#include <string>
#include <string_view>
#include <vector>

/// How people name actors, in commands, scripts and the configuration. Pure.
namespace cafnode::base {

/// Whether `pattern` means the whole of `path`, level by level: "*" stands for any part of one level, "**" as a whole
/// level for any number of them, also none; at the end for at least one, so that "tokyo/**" is all below tokyo.
[[nodiscard]] bool matches_path(std::string_view pattern, std::string_view path);

/// Whether `name` is a pattern for `path` or for its last levels: "quotes-*/order_gate".
[[nodiscard]] bool names_actor(std::string_view name, std::string_view path);

struct resolved_name {
  std::vector<std::string> matches; // in the order given
  std::string nearest;              // without matches: the name that was probably meant; empty if none is near
};

/// The paths that `name` means. If it matches whole paths, it means only those.
[[nodiscard]] resolved_name resolve_actor_name(std::string_view name, const std::vector<std::string>& paths);

} // namespace cafnode::base

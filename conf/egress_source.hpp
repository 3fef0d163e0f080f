#pragma once

#include "conf/fault.hpp"
#include "conf/node_config.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace cafnode::conf {

struct loaded_egress {
  egress_config config; // usable unless there are errors
  std::vector<fault> faults;
};

/// `section` with what its file holds now: settings there win, and lists are joined. Reads that file, if there is one.
[[nodiscard]] loaded_egress load_egress(const egress_config& section);

struct proxy_list {
  std::vector<proxy_config> proxies; // in the order of the list, each once, with an id that does not depend on it
  std::vector<fault> faults;         // warnings: lines that were left out; errors: the list cannot be used
};

inline constexpr std::size_t proxies_max = 1'000;         // of a node
inline constexpr std::size_t listed_proxies_max = 10'000; // of one list

/// Reads what a group's file or command gives. No fault repeats a password. Pure.
[[nodiscard]] proxy_list parse_proxy_list(std::string name, std::string text, const proxy_group_config& group);

/// The same from the group's file, which must be private if it holds passwords.
[[nodiscard]] proxy_list read_proxy_list(const proxy_group_config& group);

/// Whether exchanges that name no group use default_egress. Known without reading any file, so that a file which is
/// missing or empty never leads to a direct dial.
[[nodiscard]] bool has_default_group(const egress_config& section) noexcept;

/// The group that a connection uses, given what it and its exchange name; empty: it dials directly.
[[nodiscard]] std::string egress_group(const egress_config& section, std::string_view of_exchange,
                                       std::string_view of_connection = {});

/// What budgets and bans of this proxy are kept under.
[[nodiscard]] const std::string& outgoing_address(const proxy_config& proxy) noexcept;

} // namespace cafnode::conf

#pragma once

#include "conf/fault.hpp"
#include "conf/node_config.hpp"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace cafnode::setup {

inline constexpr std::size_t hosts_max = 15; // what the full mesh of links is meant for

/// One node of a cluster, as a user lists it.
struct host_entry {
  std::string name;
  std::string region;
  std::string address; // a DNS name in lower case, or an IP address in its shortest form
  std::uint16_t port = conf::cluster_config{}.port;
  std::string source{};   // the file or argument that lists it
  std::uint32_t line = 0; // in that file; 0 for an argument
};

/// The hosts that could be read, and what is wrong with the others.
struct host_list {
  std::vector<host_entry> hosts;
  std::vector<conf::fault> faults;
};

/// Reads lines of `NAME REGION ADDRESS[:PORT]`, with blanks, tabs, commas or semicolons between the fields. `#` begins
/// a comment. A title row may put the columns in another order, and add others, such as the port or notes.
/// A JSON list of objects is read as such a table.
[[nodiscard]] host_list parse_host_file(const std::string& file, std::string_view text);

/// Reads one host from each argument, or from each three plain words.
[[nodiscard]] host_list parse_host_arguments(const std::vector<std::string>& arguments);

/// Why these hosts cannot be one cluster: duplicates, too many, or addresses that cannot reach each other.
[[nodiscard]] std::vector<conf::fault> find_conflicts(const std::vector<host_entry>& hosts);

/// `HOST:PORT`, with brackets around an IPv6 address.
[[nodiscard]] std::string endpoint(const std::string& host, std::uint16_t port);

[[nodiscard]] bool is_ipv6(std::string_view host);

} // namespace cafnode::setup

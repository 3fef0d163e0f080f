#pragma once

#include <boost/asio/ip/address.hpp>

#include <chrono>
#include <iosfwd>
#include <string>
#include <string_view>
#include <vector>

namespace cafnode::net {

/// What resolv.conf(5) says.
struct resolver_config {
  std::vector<std::string> servers; // "192.0.2.53:53", "[::1]:53"
  std::vector<std::string> search;
  int ndots = 1;
  std::chrono::seconds timeout{2}; // glibc's default of 5 s is half of what a dial may take
  int attempts = 2;
};

/// What stands over the file, or in for it. Empty: not set.
struct resolver_environment {
  std::string local_domain; // LOCALDOMAIN
  std::string options;      // RES_OPTIONS
  std::string host_name;    // its domain is searched when no other is named

  [[nodiscard]] static resolver_environment of_this_process();
};

/// Reads the file as glibc does: of `search` and `domain` the last counts, and numbers are cut to its bounds.
[[nodiscard]] resolver_config read_resolver_config(std::istream& file, const resolver_environment& environment);

/// The absolute names that `host` may stand for, each once, in the order in which they are asked for.
[[nodiscard]] std::vector<std::string> search_names(const resolver_config& config, const std::string& host);

/// All addresses that a hosts(5) file gives to `host`, IPv6 first.
[[nodiscard]] std::vector<boost::asio::ip::address> addresses_in_hosts(std::istream& file, std::string_view host);

} // namespace cafnode::net

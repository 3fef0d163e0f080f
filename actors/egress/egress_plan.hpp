#pragma once

#include "conf/node_config.hpp"
#include "runtime/net/proxy_options.hpp"

#include <map>
#include <memory>
#include <string>
#include <vector>

namespace cafnode::egress {

/// A proxy that this node is to use.
struct proxy {
  conf::proxy_config config;
  std::shared_ptr<const net::proxy_options> dial; // null: see `fault`
  std::string fault{};
  bool is_listed = false;
};

/// An entry of `connections` that uses a group.
struct group_user {
  std::shared_ptr<const conf::connection_config> entry;
  std::string login{};           // its client id; empty: it has none, or that cannot be read
  std::uint64_t secret_mark = 0; // another one when the secret has changed
};

/// One group as one exchange uses it.
struct demand {
  std::string group;
  std::shared_ptr<const conf::exchange_config> exchange; // without its connections
  std::vector<group_user> users{};
};

struct list_state {
  std::uint32_t size = 0;
  std::string trouble{};
};

/// All that the configuration, its file and its lists want at one moment, with every reference resolved.
struct egress_plan {
  std::uint64_t generation = 0;   // of the node's configuration
  conf::egress_config settings{}; // without groups and proxies
  std::vector<std::shared_ptr<const proxy>> proxies{};
  std::vector<demand> demands{};
  std::map<std::string, list_state, std::less<>> lists{}; // by group
  std::string file_trouble{};
};

} // namespace cafnode::egress

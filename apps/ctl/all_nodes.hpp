#pragma once

#include "apps/ctl/commands.hpp"

#include <string>
#include <vector>

/// Commands that look at every node of a cluster, through the one that is asked.
namespace cafnode::ctl {

struct known_node {
  std::string name;
  std::string region;
  std::string state;
  std::string incarnation;
  bool is_self = false;
};

/// Empty: the node is in no cluster, or does not say. With `--node` that one alone, as it knows itself.
[[nodiscard]] std::vector<known_node> nodes_of_cluster(const options& chosen);

/// As /api/v1/connections. In a cluster each has its `node`, and `missing` has the nodes that did not tell theirs.
[[nodiscard]] answer connections_everywhere(const options& chosen);

/// `filter` has no `since`: each node has its own numbers.
[[nodiscard]] exit_code tail_everywhere(const options& chosen, const event_filter& filter,
                                        std::vector<known_node> nodes);

/// Where `path` begins with the name of a node: takes that off, and gives the options that ask that node.
[[nodiscard]] options at_node_of(options chosen, std::string& path);

} // namespace cafnode::ctl

#pragma once

#include "apps/ctl/setup/host_list.hpp"
#include "runtime/base/result.hpp"

#include <optional>
#include <string>
#include <vector>

namespace cafnode::setup {

inline constexpr std::string_view service_folder = "/etc/caf-node"; // where the package's unit looks
inline constexpr std::string_view node_placeholder = "{node}";
inline constexpr std::string_view single_node_connection = "orders";

/// A host with all that its node.yaml says.
struct host_layout {
  host_entry entry;
  std::string folder; // where its files are, on the host
  std::string listen_address;
  std::uint16_t control_port = 0;
  std::uint16_t gateway_port = 0;
};

struct cluster_layout {
  std::string name;
  std::uint32_t voters = 0;
  std::vector<host_layout> hosts;
  std::vector<conf::venue> venues{conf::venue::deribit}; // of the configuration to start from
};

struct layout_options {
  std::string install_folder{service_folder}; // `{node}` stands for a node's name
  bool listen_all = false;                    // on 0.0.0.0 or ::, as a host behind NAT must
};

/// `cluster` with these hosts added. Nodes that share an address get different ports. The error says what to change.
[[nodiscard]] base::result<cluster_layout, std::string>
add_hosts(cluster_layout cluster, const std::vector<host_entry>& hosts, const layout_options& options);

/// A host as its node.yaml describes it.
[[nodiscard]] host_layout layout_of(const conf::node_config& config, const std::string& file);

/// The names and addresses that clients may dial a host by; its own address is the first.
[[nodiscard]] std::vector<std::string> server_names(const host_layout& host);

[[nodiscard]] std::string node_file_text(const cluster_layout& cluster, const host_layout& host);

/// The variables that lead a strategy on this host to its gateway.
[[nodiscard]] std::string gateway_file_text(const host_layout& host);

/// Whether a commit has to cross between regions, which is too long for an order to wait.
[[nodiscard]] bool spans_regions(const cluster_layout& cluster);

/// The deepest folder that all hosts' folders are in. The exchanges' key files are there.
[[nodiscard]] std::string common_folder(const cluster_layout& cluster);

/// A configuration to start from: a pool on each venue's testnet, or at `url`. It is direct if the cluster spans
/// regions.
[[nodiscard]] std::string cluster_file_text(const cluster_layout& cluster, const std::string& url);

/// The configuration of a node without a cluster, with one connection. An empty `url` means the venue's testnet.
/// `folder` has the key's files, and is an absolute path.
[[nodiscard]] std::string single_node_file_text(conf::venue venue, const std::string& url, const std::string& folder);

/// What those configurations call the file with a key's `id`, `secret` or `passphrase`.
[[nodiscard]] std::string key_file_name(conf::venue venue, std::string_view part);

/// Shell commands that point cafctl at all hosts. `folder` is the operator's, as an absolute path.
[[nodiscard]] std::string environment_file_text(const cluster_layout& cluster, const std::string& folder);

/// Such a file with the cluster's hosts added to its addresses, and all else as it is. None: it sets CAF_ADDR in a way
/// that only a shell can read.
[[nodiscard]] std::optional<std::string> with_all_addresses(const std::string& environment,
                                                            const cluster_layout& cluster);

/// The two commands that copy a host's archive from `folder`, and install it there.
[[nodiscard]] std::vector<std::string> deploy_commands(const host_layout& host, const std::string& folder);

/// `text` as one word of a shell command.
[[nodiscard]] std::string shell_word(const std::string& text);

} // namespace cafnode::setup

#pragma once

#include "apps/ctl/client.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace cafnode::ctl {

/// What the command line says about where the node is and what is allowed there; empty: not said.
struct node_wish {
  std::string address;    // a unix socket's path, a node's name, or HOST:PORT; or a list of those
  std::string token_file; // with a token, for TCP
  std::string ca_file;    // PEM, for https://
  std::string node{};     // another one of its cluster that is to answer; empty: itself
};

/// How a node is chosen from a list of addresses.
struct node_choice {
  std::chrono::milliseconds timeout{5'000};
  bool first_only = false;                        // the command changes the node that takes it: no other will do
  bool repeats_reads = false;                     // as in node_list
  std::function<void(const std::string&)> tell{}; // as in node_list
};

/// The sockets in `folders` that somebody listens on, by path. Folders of others are passed over;
/// one that two paths lead to is looked at once.
[[nodiscard]] std::vector<std::string> live_sockets(const std::vector<std::string>& folders);

/// Where to ask. Without an address: a node of this user that runs here, found by its unix socket. Several local nodes
/// count as a list if they are one cluster, and are a fault otherwise or with `first_only`. Of a list: the first that
/// answers. Also a fault: no node runs here, or the token or the CA file cannot be read.
[[nodiscard]] base::result<node_address, ctl_fault>
find_node(const node_wish& wish, const std::vector<std::string>& folders, const node_choice& how = {});

/// `find_node` in the folders where this user's nodes keep their sockets.
[[nodiscard]] base::result<node_address, ctl_fault> find(const node_wish& wish, const node_choice& how);

/// The addresses that `text` names, as split_addresses gives them. The path of a socket that exists is never split.
[[nodiscard]] base::result<std::vector<std::string>, std::string> addresses_in(const std::string& text);

} // namespace cafnode::ctl

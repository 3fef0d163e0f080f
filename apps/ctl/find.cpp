#include "apps/ctl/find.hpp"

#include "apps/ctl/address_list.hpp"
#include "conf/loopback.hpp"
#include "conf/secret_source.hpp"
#include "control/generated/received.hpp"
#include "runtime/net/local_folders.hpp"
#include "runtime/net/local_socket.hpp"
#include "runtime/net/tls_context.hpp"

#include <fmt/ranges.h>

#include <algorithm>
#include <cstdlib>
#include <dirent.h>
#include <memory>
#include <numeric>
#include <set>
#include <sys/stat.h>
#include <unistd.h>
#include <utility>

namespace cafnode::ctl {

namespace {

constexpr std::string_view ending = ".sock";
constexpr const char* trial_prefix = "trial."; // of a local trial's sockets
constexpr int looked_at_max = 10'000;
constexpr std::size_t local_nodes_max = 64;                // each is asked on a thread of its own
constexpr std::chrono::milliseconds local_patience{1'000}; // what a frozen node adds to a command

using found = base::result<node_address, ctl_fault>;

/// A folder, whatever path leads to it.
using folder_id = std::pair<dev_t, ino_t>;

std::optional<folder_id> own_folder(const std::string& path) {
  struct stat about {};

  // Only root can make the service's folder, so root may trust whomever it was given to.
  const bool is_trusted = ::geteuid() == 0 && path == net::service_socket_folder;
  if (::lstat(path.c_str(), &about) != 0 || !S_ISDIR(about.st_mode) || (about.st_uid != ::geteuid() && !is_trusted))
    return std::nullopt;
  return folder_id{about.st_dev, about.st_ino};
}

void add_sockets(const std::string& folder, std::vector<std::string>& into) {
  const std::unique_ptr<DIR, int (*)(DIR*)> list{::opendir(folder.c_str()), ::closedir};
  const dirent* entry = nullptr;
  for (int seen = 0; list && seen < looked_at_max && (entry = ::readdir(list.get())) != nullptr; ++seen) {
    auto path = folder + "/" + entry->d_name;
    if (path.ends_with(ending) && net::listener_at(path))
      into.push_back(std::move(path));
  }
}

/// The node's name that a socket's path tells.
std::string_view name_in(std::string_view path) {
  path.remove_prefix(path.rfind('/') + 1);
  path.remove_suffix(ending.size());
  return path;
}

node_address at_socket(std::string path) {
  node_address where;
  where.socket = std::move(path);
  return where;
}

/// The demo links the folder of its further nodes as `demo`. A bare `cafctl` looks there last, so that it asks the
/// demo's first node while that runs.
std::vector<std::string> with_demo_folders(const std::vector<std::string>& folders) {
  auto all = folders;
  for (const auto& folder : folders)
    if (own_folder(folder))
      all.push_back(folder + "/demo/.");
  return all;
}

found where_is(const std::string& address, const std::vector<std::string>& folders) {
  if (address.find_first_of("/:") == std::string::npos) {
    const auto live = live_sockets(with_demo_folders(folders));
    for (const auto& name : {address, trial_prefix + address})
      if (const auto path = std::ranges::find(live, std::string_view{name}, name_in); path != live.end())
        return at_socket(*path);
    // A name server would make another machine of a node's name.
    if (address != "localhost" && !conf::is_address(address))
      return base::failure{ctl_fault{exit_code::unreachable, "no_node",
                                     fmt::format("no node of this user is called {} on this machine", address),
                                     "is caf-node running, and as this user? a host is HOST:PORT"}};
  }
  if (const auto where = parse_address(address))
    return *where;
  return base::failure{
      ctl_fault{exit_code::usage, "usage", "--addr: not an address", "a path, a node's name, or HOST:PORT"}};
}

bool goes_in_clear(const node_address& where) {
  return where.socket.empty() && !where.encrypted && where.host != "localhost" &&
         !conf::is_loopback_address(where.host);
}

std::optional<ctl_fault> add_credentials(std::vector<node_address>& nodes, const node_wish& wish) {
  std::shared_ptr<const net::tls_context> tls;
  for (auto& node : nodes) {
    if (!wish.token_file.empty() && &node == &nodes.front()) {
      auto token = conf::read_token(wish.token_file);
      if (!token)
        return ctl_fault{exit_code::usage, "token_file", token.fault(), "--token-file or CAF_TOKEN_FILE"};
      node.token = std::move(token).value();
    } else if (!wish.token_file.empty()) {
      node.token = nodes.front().token;
    }
    if (!wish.token_file.empty() && goes_in_clear(node))
      return ctl_fault{exit_code::usage, "token_in_clear", "the token would cross the network in clear",
                       nodes.size() == 1 ? "write https:// before the address"
                                         : fmt::format("write https:// before {}", node.text())};
    if (node.encrypted && !tls) {
      auto context = net::make_tls_client({wish.ca_file, true});
      if (!context)
        return ctl_fault{exit_code::usage, "ca_file", context.fault(), "--ca-file or CAF_CA_FILE"};
      tls = std::move(context).value();
    }
    node.tls = node.encrypted ? tls : nullptr;
  }
  return std::nullopt;
}

found chosen_from(const std::shared_ptr<node_list>& list, const node_choice& how) {
  std::vector<std::size_t> places(list->nodes.size());
  std::iota(places.begin(), places.end(), std::size_t{0});
  const auto first = list->first_answering(places, how.timeout);
  if (!first && how.first_only)
    return base::failure{ctl_fault{first.fault().code, first.fault().word, first.fault().message,
                                   "this command changes the node that takes it, so only the first address was tried: "
                                   "name the node with --addr"}};
  if (!first)
    return base::failure{first.fault()};
  list->current = first.value();
  auto where = list->nodes[list->current];
  where.list = list;
  return where;
}

/// What the node at a socket says of its cluster.
struct local_view {
  using member = std::pair<std::string, std::string>; // name and link address
  std::string socket;
  std::optional<member> self{}; // none: it did not answer
  std::vector<member> peers{};

  /// Two clusters may use the same names, but not the same addresses. Of a silent node only the name is known.
  [[nodiscard]] bool knows(const local_view& other) const {
    const std::string prefix = name_in(socket).starts_with(trial_prefix) ? trial_prefix : "";
    return &other == this || std::ranges::any_of(peers, [&other, &prefix](const member& peer) {
      return other.self ? peer == *other.self : prefix + peer.first == name_in(other.socket);
    });
  }
};

local_view view_from(const std::string& socket, std::chrono::milliseconds timeout) {
  local_view view{socket};
  const response<api::node_list> listed = client{at_socket(socket), timeout}.get("/api/v1/nodes");
  if (!listed)
    return view;
  for (const auto row : listed.body().nodes()) {
    local_view::member named{text_of(row.name()), text_of(row.address())};
    if (row.self().get())
      view.self = std::move(named);
    else
      view.peers.push_back(std::move(named));
  }
  return view;
}

/// Those that know all others come first. Empty: no node does, so they may be of several clusters.
std::vector<node_address> as_one_cluster(const std::vector<std::string>& sockets, std::chrono::milliseconds timeout) {
  if (sockets.size() > local_nodes_max)
    return {};
  std::vector<std::future<local_view>> pending;
  pending.reserve(sockets.size());
  for (const auto& socket : sockets)
    pending.push_back(std::async(std::launch::async, view_from, socket, timeout));
  std::vector<local_view> views;
  views.reserve(pending.size());
  for (auto& each : pending)
    views.push_back(each.get());
  std::vector<node_address> nodes, others;
  for (const auto& view : views) {
    const bool knows_all = std::ranges::all_of(views, [&view](const auto& other) { return view.knows(other); });
    (knows_all ? nodes : others).push_back(at_socket(view.socket));
  }
  if (!nodes.empty())
    nodes.insert(nodes.end(), others.begin(), others.end());
  return nodes;
}

ctl_fault which_node(const std::vector<std::string>& sockets, std::string_view why) {
  std::vector<std::string_view> names;
  for (const auto& path : sockets)
    names.push_back(name_in(path));
  return {exit_code::usage, "which_node", fmt::format("{} nodes run here: {}", names.size(), fmt::join(names, ", ")),
          fmt::format("{}: say which one with --addr NAME, or CAF_ADDR", why)};
}

found find_local(const node_wish& wish, const std::vector<std::string>& folders, const node_choice& how) {
  auto live = live_sockets(folders);
  if (live.empty() && !how.first_only)
    live = live_sockets(with_demo_folders(folders));
  if (live.empty())
    return base::failure{ctl_fault{
        exit_code::unreachable, "no_node", "no node of this user was found by its socket",
        "is caf-node running, and as this user? The package's service takes sudo. --addr says where: the path of a "
        "socket, or HOST:PORT with --token-file"}};
  if (live.size() > 1 && how.first_only)
    return base::failure{which_node(live, "this command concerns a single node")};
  auto nodes = live.size() > 1 ? as_one_cluster(live, std::min(how.timeout, local_patience))
                               : std::vector{at_socket(live.front())};
  if (nodes.empty() && how.timeout > local_patience) // on a busy machine all of them may be slow
    nodes = as_one_cluster(live, how.timeout);
  if (nodes.empty())
    return base::failure{which_node(live, "they do not answer as one cluster")};
  if (auto fault = add_credentials(nodes, wish))
    return base::failure{std::move(*fault)};
  auto where = nodes.front();
  if (nodes.size() > 1)
    where.list = std::make_shared<node_list>(node_list{std::move(nodes), 0, how.repeats_reads, how.tell});
  return where;
}

} // namespace

std::vector<std::string> live_sockets(const std::vector<std::string>& folders) {
  std::vector<std::string> live;
  std::set<folder_id> seen;
  for (const auto& folder : folders)
    if (const auto own = own_folder(folder); own && seen.insert(*own).second)
      add_sockets(folder, live);
  std::sort(live.begin(), live.end());
  return live;
}

base::result<std::vector<std::string>, std::string> addresses_in(const std::string& text) {
  struct stat about {};

  const auto whole = parse_address(text);
  if (whole && !whole->socket.empty() && ::stat(whole->socket.c_str(), &about) == 0)
    return std::vector<std::string>{text};
  return split_addresses(text);
}

found find_node(const node_wish& wish, const std::vector<std::string>& folders, const node_choice& how) {
  if (wish.address.empty())
    return find_local(wish, folders, how);
  auto listed = addresses_in(wish.address);
  if (!listed)
    return base::failure{ctl_fault{exit_code::usage, "usage", "--addr: " + listed.fault(), {}}};
  auto words = std::move(listed).value();
  const bool is_list = words.size() > 1;
  words.resize(how.first_only ? 1 : words.size());
  auto list = std::make_shared<node_list>(node_list{{}, 0, how.repeats_reads, how.tell});
  std::vector<std::pair<std::string, ctl_fault>> absent; // names of nodes that do not run here now
  for (const auto& word : words) {
    auto where = where_is(word, folders);
    if (where)
      list->nodes.push_back(std::move(where).value());
    else
      absent.emplace_back(word, where.fault());
  }
  if (list->nodes.empty())
    return base::failure{absent.front().second};
  if (auto fault = add_credentials(list->nodes, wish))
    return base::failure{std::move(*fault)};
  if (!is_list)
    return list->nodes.front();
  for (const auto& [name, fault] : absent)
    list->pass_over(name, fault.message);
  return chosen_from(list, how);
}

base::result<node_address, ctl_fault> find(const node_wish& wish, const node_choice& how) {
  const auto folders = net::control_socket_folders([](const char* name) { return std::getenv(name); }, ::geteuid());
  return find_node(wish, folders, how);
}

} // namespace cafnode::ctl

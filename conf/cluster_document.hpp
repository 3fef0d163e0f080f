#pragma once

#include "conf/diff.hpp"
#include "conf/document.hpp"
#include "conf/loader.hpp"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace cafnode::conf {

inline constexpr std::string_view cluster_kind = "Cluster";
inline constexpr std::size_t cluster_sections_max = 256; // of regions, and of nodes

/// Whether a key of the node describes one host (its name, addresses, certificates and files), and so comes from that
/// host's file alone.
[[nodiscard]] bool is_host_key(std::string_view path) noexcept;

/// Whom a cluster document is read for. An empty name matches no section.
struct cluster_target {
  std::string node;
  std::string region;
};

/// The configuration that all nodes of a cluster share: the keys of a node, and sections under `regions` and `nodes`
/// that are laid over them in this order. Maps merge by key, exchanges and connections by name. Pure.
class cluster_document {
public:
  /// `name` stands for the file in faults. A document of kind Node is accepted too.
  cluster_document(std::string name, std::string text);

  /// Whether the text calls itself a cluster's.
  [[nodiscard]] bool has_cluster_kind() const noexcept { return has_cluster_kind_; }

  /// Without them, each node keeps those of its own file.
  [[nodiscard]] bool has_exchanges() const noexcept;

  [[nodiscard]] std::vector<std::string> regions() const { return section_names("regions"); }

  [[nodiscard]] std::vector<std::string> nodes() const { return section_names("nodes"); }

  /// What the document alone says for one node. `origins` lists the keys that it sets; a host's own key is a warning.
  [[nodiscard]] loaded resolve(const cluster_target& target) const;

  /// The faults of the common part and of every section, each once.
  [[nodiscard]] std::vector<fault> check() const;

  /// `host`, a node's own file, with the keys that the document sets, and with its exchanges if it has any.
  [[nodiscard]] loaded compose(loaded host, const cluster_target& target) const;

private:
  [[nodiscard]] std::vector<std::string> section_names(std::string_view group) const;

  source source_;
  std::optional<document_node> root_;
  std::vector<fault> syntax_faults_;
  bool has_cluster_kind_ = false;
};

/// What differs for the whole cluster, then what differs only in a section, with paths such as
/// "nodes.tokyo-1.log.level".
[[nodiscard]] std::vector<change> diff(const cluster_document& before, const cluster_document& after);

/// The path of the first difference, for any node or region, that only an owner may push.
[[nodiscard]] std::optional<std::string> first_for_owner(const cluster_document& before, const cluster_document& after);

} // namespace cafnode::conf

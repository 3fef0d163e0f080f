#pragma once

#include "bench/launched_nodes.hpp"
#include "bench/scratch_folder.hpp"

namespace cafnode::bench {

/// Real nodes with a pool behind the shim, and an exchange-sim. What goes wrong is thrown as std::runtime_error.
class pool_bed {
public:
  /// Waits until the pool is healthy.
  pool_bed(const chaos::script_stage& wanted, const std::string& folder,
           std::function<void(conf::node_config&)> adjust = {});

  [[nodiscard]] launched_nodes& stage() noexcept { return stage_; }

  /// Of the node of that name, "node-2".
  boost::json::value ask(const std::string& node, const std::string& method, const std::string& target,
                         const std::string& body = {}) const;

  [[nodiscard]] boost::json::value pool() const { return ask("node-1", "GET", "/api/v1/pools/quotes"); }

  /// Places one that rests, and gives its label.
  std::string place(const std::string& node, const std::string& connection);

  /// Until all nodes and connections are there, and then for `more`.
  void rest(std::chrono::milliseconds more);
  void wait_for(const std::string& what, const std::function<bool()>& holds);

private:
  scratch_folder folder_;
  std::size_t nodes_;
  std::string instrument_;
  launched_nodes stage_;
};

} // namespace cafnode::bench

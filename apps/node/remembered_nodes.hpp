#pragma once

#include <memory>
#include <string>
#include <vector>

namespace cafnode::node {

/// The addresses of the other nodes, in a file of the state folder: a node that starts again finds them although its
/// seeds may be gone. What cannot be read or written is missed by nobody but the next start.
class remembered_nodes {
public:
  explicit remembered_nodes(std::string state_folder);

  [[nodiscard]] std::vector<std::string> read() const;

  /// Returns at once: a thread writes and syncs the latest list, at the latest when the last copy of this goes.
  void write(const std::vector<std::string>& addresses) const;

private:
  class writer;

  std::string folder_;
  std::shared_ptr<writer> writer_;
};

} // namespace cafnode::node

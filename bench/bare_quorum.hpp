#pragma once

#include "bench/bare_disk.hpp"
#include "bench/scratch_folder.hpp"
#include "bench/wire_socket.hpp"

#include <thread>
#include <vector>

namespace cafnode::bench {

/// The least that three voters do for a commit. The caller leads. Two threads follow, each with a file of its own and
/// a link under TLS, as nodes have. Throws std::runtime_error when a disk or a follower fails.
class bare_quorum {
public:
  /// The files are below `folder`.
  explicit bare_quorum(const std::string& folder);

  /// Returns when the leader and one follower have synced `record`, which has no line break.
  void commit(std::string_view record);
  /// Returns when the other follower has too. It follows each commit.
  void settle();

private:
  scratch_folder folder_;
  bare_disk disk_;
  std::vector<std::jthread> followers_;
  std::vector<wire_socket> links_; // closing them ends the followers
  std::size_t slower_ = 0;
};

} // namespace cafnode::bench

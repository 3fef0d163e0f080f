#pragma once

#include "runtime/cluster/beats/detector.hpp"
#include "runtime/cluster/links/side_stream.hpp"
#include "runtime/cluster/master/log_watch.hpp"
#include "runtime/cluster/master/master_board.hpp"
#include "runtime/consensus/group/wish.hpp"
#include "runtime/consensus/log/snapshot.hpp"

#include <functional>
#include <string>

namespace cafnode::cluster {

/// All that a node knows to be committed, at one moment.
struct log_copy {
  consensus::ownership owner;
  consensus::snapshot committed;
};

/// A node's access to the cluster's log and election, wherever they are kept. It shows its state and its lease on a
/// master_board. Every backend guarantees:
///
/// - Each command has a revision of its own, and a command of another epoch changes nothing.
/// - A queue is numbered from 1 without a gap, and an emptied entry keeps its revision.
/// - `done` is never lost, and `unavailable` means that nothing happened.
/// - A leap of revisions means that entries may be lost.
/// - No two nodes hold a lease at once.
class cluster_log {
public:
  cluster_log() = default;
  cluster_log(const cluster_log&) = delete;
  cluster_log& operator=(const cluster_log&) = delete;
  virtual ~cluster_log() = default;

  // -- any thread; none waits -----------------------------------------------------------------------------------------

  /// `answered` is called on any thread.
  virtual void ask(consensus::wish wanted, consensus::on_answer answered) = 0;
  virtual void watch(log_watch wanted) = 0;
  /// Copies no value, only a pointer to each. False: the log does not run, and `copied` is not called.
  [[nodiscard]] virtual bool copy(std::function<void(log_copy)> copied) = 0;
  /// While set, this node hands mastership over and ranks last for it, as one that is drained.
  virtual void avoid_mastership(bool avoids) noexcept = 0;

  /// The link has a second stream, or another one.
  virtual void linked(link_number link, std::string node, side_stream stream, const beat_news& so_far) = 0;
  virtual void unlinked(link_number link) = 0;
  virtual void carried(link_number link, side_stream::content bytes) = 0;
  virtual void heard(const beat_news& news) = 0;

  // -- the log_keeper, the process that does its work -----------------------------------------------------------------

  /// `wake` is called from any thread when there is work. `beats` lasts until `close`.
  virtual void open(std::uint64_t keeper, detector& beats, std::function<void()> wake) = 0;
  /// Gives how long until there is more.
  [[nodiscard]] virtual base::duration work() = 0;
  /// Hands over if it is master, and is not to be made one again.
  virtual void retire() = 0;
  [[nodiscard]] virtual bool has_retired() const noexcept = 0;
  /// Nothing where another keeper has opened it since: one that was given up ends late.
  virtual void close(std::uint64_t keeper) = 0;
};

} // namespace cafnode::cluster

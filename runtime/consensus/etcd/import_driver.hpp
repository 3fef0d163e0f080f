#pragma once

#include "runtime/consensus/etcd/claimant.hpp"
#include "runtime/consensus/etcd/log_import.hpp"

namespace cafnode::consensus::etcd {

/// Decides when this node founds the log or writes a restored one into etcd, and runs recoveries.
class import_driver {
public:
  /// All outlive it.
  import_driver(context& shared, log_mirror& mirror, const peer_table& peers, const claimant& claims,
                std::optional<log_content> restored);

  /// `answered` is called when it has ended, with `text` if it was done.
  void recover(std::string text, on_answer answered);

  /// Gives when there is more to do.
  time_point turn();

  /// The epoch under which an import runs; 0: none does.
  [[nodiscard]] term_number epoch() const noexcept { return running_ ? running_->own().epoch : 0; }

  /// A restored log is not in etcd yet.
  [[nodiscard]] bool has_backup() const noexcept { return restored_.has_value(); }

  /// It is of another log than etcd has, so it is never written.
  [[nodiscard]] bool has_other_backup() const;

  /// Why the log is not founded, or the backup not written; empty: nothing is in the way.
  [[nodiscard]] std::string hindrance() const;

private:
  void begin();
  void finish(wish_answer result);

  context& shared_;
  log_mirror& mirror_;
  const peer_table& peers_;
  const claimant& claims_;
  std::optional<log_content> restored_;
  std::optional<log_import> running_;
  on_answer answered_;
  std::string answer_text_;
  time_point answer_due_{};
  time_point founding_from_;
  time_point retry_from_{};
};

} // namespace cafnode::consensus::etcd

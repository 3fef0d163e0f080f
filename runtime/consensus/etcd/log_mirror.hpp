#pragma once

#include "runtime/consensus/etcd/prefix_reader.hpp"

#include <set>

namespace cafnode::consensus::etcd {

enum class mirror_state : std::uint8_t {
  unread,
  following,
  empty,         // the prefix has no log, and this node has never seen one
  other_cluster, // has the prefix
  newer_format,
  damaged,    // its values do not match its head
  rolled_back // etcd has lost what this node has read; only a recovery ends that
};

/// A node's copy of the log: it reads the prefix, follows it by a watch, and reads anew after a gap. It takes only what
/// a master wrote, and notes the keys that anybody else has changed.
class log_mirror {
public:
  log_mirror(context& shared, duration compaction_within);

  /// Gives when there is more to do.
  time_point turn();

  /// This node's own transaction was committed at `revision`; the watch may have brought it already.
  void commit(const head& next, std::vector<command> commands, revision_number revision);

  /// Reads all again at the next turn.
  void reload();

  [[nodiscard]] mirror_state state() const noexcept { return state_; }

  [[nodiscard]] bool is_following() const noexcept { return state_ == mirror_state::following; }

  /// It follows, and is not about to read all again.
  [[nodiscard]] bool is_settled() const noexcept { return is_following() && !needs_values_; }

  /// Whether `top` and `values` are a copy of a log.
  [[nodiscard]] bool has_log() const noexcept { return top_.name.id != 0; }

  [[nodiscard]] const head& top() const noexcept { return top_; }

  [[nodiscard]] const value_table& values() const noexcept { return values_; }

  /// Counts the times that the copy was replaced by one of a recovered or restored log.
  [[nodiscard]] std::uint64_t replacements() const noexcept { return replacements_; }

  // What etcd has, as far as this node knows.
  [[nodiscard]] const key_value& master_key() const noexcept { return master_key_; }

  [[nodiscard]] const std::optional<claim>& master() const noexcept { return master_; }

  [[nodiscard]] revision_number head_revision() const noexcept { return head_revision_; }

  [[nodiscard]] const std::optional<head>& last_read() const noexcept { return last_read_; }

  [[nodiscard]] revision_number revision() const noexcept { return watched_; }

  /// When the master or the head was last seen to change.
  [[nodiscard]] time_point changed_at() const noexcept { return changed_at_; }

  /// Keys whose value in etcd is not the one here.
  [[nodiscard]] const std::set<std::string>& tampered() const noexcept { return tampered_; }

  [[nodiscard]] bool lacks_compaction() const noexcept { return lacks_compaction_; }

private:
  void read();
  [[nodiscard]] mirror_state judge(const prefix_content& found, std::uint64_t sequence_before) const;
  [[nodiscard]] bool can_resume(const prefix_content& found) const;
  void take_content(const prefix_content& found, mirror_state verdict);
  void take_master(key_value stored);
  void watch();
  [[nodiscard]] bool take_revision(std::span<const key_value> events);
  [[nodiscard]] bool take_head(const key_value& stored, std::span<const key_value> events);
  void check_compaction();

  context& shared_;
  prefix_reader reader_;
  call_scope watch_;
  call_scope probe_;
  mirror_state state_ = mirror_state::unread;
  head top_;
  value_table values_;
  std::uint64_t replacements_ = 0;
  key_value master_key_;
  std::optional<claim> master_;
  std::optional<head> last_read_;
  revision_number head_revision_ = 0;
  revision_number watched_ = 0;
  revision_number resumed_from_ = 0; // `watched_` when a watch was last resumed with changes to catch up on
  std::set<std::string> tampered_;
  bool needs_values_ = false;
  time_point read_due_{};
  time_point changed_at_;

  duration compaction_within_;
  revision_number marked_ = 0; // should be compacted by `probe_due_`
  std::size_t bytes_since_mark_ = 0;
  time_point probe_due_{};
  bool lacks_compaction_ = false;
};

} // namespace cafnode::consensus::etcd

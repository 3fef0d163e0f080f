#pragma once

#include "runtime/consensus/etcd/prefix_reader.hpp"

namespace cafnode::consensus::etcd {

/// Makes etcd hold a given log: claims the master key, reads the prefix, writes what differs, and last the head. Until
/// then no node takes the prefix for a log. So a log is founded, restored from a backup, or recovered.
class log_import {
public:
  /// Chooses the log, from what etcd has once nobody else can write; the fault says why there is none.
  using chooser = std::function<base::result<log_content, std::string>(const prefix_content&)>;

  /// `own` replaces the master key if `conditions` hold.
  log_import(context& shared, claim own, std::vector<condition> conditions, chooser choose);

  /// Gives when there is more to do.
  time_point turn();

  [[nodiscard]] const claim& own() const noexcept { return own_; }

  /// None: it is under way.
  [[nodiscard]] const std::optional<wish_answer>& result() const noexcept { return result_; }

private:
  void on_read(const base::result<prefix_content, failure>& found);
  void prepare_next();
  void on_written(const outcome& answer);

  context& shared_;
  claim own_;
  chooser choose_;
  call_scope calls_;
  prefix_reader reader_;
  value_table values_;
  std::string head_bytes_;
  std::vector<std::string> keys_left_;
  transaction next_;
  bool is_last_ = false;
  unsigned attempts_ = 0;
  time_point send_due_ = time_point::max();
  std::optional<wish_answer> result_;
};

} // namespace cafnode::consensus::etcd

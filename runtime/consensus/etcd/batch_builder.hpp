#pragma once

#include "runtime/consensus/etcd/records.hpp"

#include <set>

namespace cafnode::consensus::etcd {

/// Turns commands into the operations of one transaction, and applies them to the master's table, which is ahead of
/// what is committed.
class batch_builder {
public:
  static constexpr std::size_t bytes_wanted = 65'536; // orders wait behind a batch

  /// `next` is the head before, with the epoch of the batch. The first two outlive this.
  batch_builder(const key_layout& keys, value_table& ahead, head next,
                std::size_t operations_max = transaction::operations_max);

  /// None: it has to wait for the next batch, and nothing was changed.
  [[nodiscard]] std::optional<effect> add(const command& what);

  /// Writes the table's value of this key again. False: it has to wait.
  bool rewrite(const std::string& key);

  /// Its index is that of the last command that took effect.
  [[nodiscard]] const head& top() const noexcept { return top_; }

  [[nodiscard]] std::vector<command> take_commands() noexcept { return std::move(commands_); }

  /// With the put of the head.
  [[nodiscard]] std::vector<operation> take_operations();

private:
  [[nodiscard]] bool has_room() const noexcept;
  [[nodiscard]] bool is_touched(const std::string& key) const;
  [[nodiscard]] std::optional<effect> add_trim(const command& what);
  [[nodiscard]] effect apply(const command& what, bool is_put);
  void store(const std::string& key);

  const key_layout& keys_;
  value_table& ahead_;
  head top_;
  std::size_t operations_max_;
  std::vector<command> commands_;
  std::vector<operation> operations_;
  std::set<std::string> stored_;
  std::vector<std::pair<std::string, std::string>> erased_; // ranges
  std::size_t bytes_ = 0;
};

} // namespace cafnode::consensus::etcd

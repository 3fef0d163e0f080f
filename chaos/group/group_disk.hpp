#pragma once

#include "chaos/world/virtual_folder.hpp"
#include "runtime/consensus/log/kept_state.hpp"
#include "runtime/store/log_journal.hpp"

namespace cafnode::chaos {

/// The disk of one member of a simulated group. It keeps whole records, of which a crash loses the last ones that were
/// not synced; or, where it `has_files`, bytes, by the real store on a virtual disk that tears them.
class group_disk {
public:
  explicit group_disk(bool has_files) : has_files_{has_files} { wipe(); }

  std::uint64_t append(const consensus::record& what);

  [[nodiscard]] std::uint64_t appended() const noexcept { return synced_ + pending_.size(); }

  [[nodiscard]] bool is_synced() const noexcept { return pending_.empty(); }

  /// Up to that record. False: the disk has failed.
  [[nodiscard]] bool sync(std::uint64_t number, base::rng& chance);

  /// The next sync fails.
  void fail(int error);

  [[nodiscard]] bool is_sound() const noexcept { return error_ == 0; }

  void lose_power(base::rng& chance);

  /// While nobody uses it. False: it cannot be read any more.
  [[nodiscard]] bool flip_bit(base::rng& chance);

  void wipe();

  /// What it has for certain.
  [[nodiscard]] const consensus::kept_state& durable() const noexcept { return durable_; }

private:
  [[nodiscard]] bool open(std::uint64_t seed);

  bool has_files_;
  int error_ = 0;
  std::uint64_t synced_ = 0;
  std::deque<consensus::record> pending_;
  consensus::kept_state durable_;
  virtual_disk files_;
  std::unique_ptr<store::log_journal> journal_;
};

} // namespace cafnode::chaos

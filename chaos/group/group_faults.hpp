#pragma once

#include "chaos/group/group_world.hpp"

namespace cafnode::chaos {

/// Draws what befalls a group. Each life has only some of the kinds, so that these come often enough to meet. No more
/// disks are lost at a time than a group can bear.
class group_faults {
public:
  /// Faults last for some `unit`s at most.
  group_faults(group_world& world, std::uint64_t seed, base::duration unit);

  void strike(std::uint64_t seed);

  /// Ends all of them, or lets some last for good that leave a majority alone.
  void settle();

  /// Since then a vote was taken from that majority, by a wish that was on its way; or one was given to a disk just
  /// lost.
  [[nodiscard]] bool is_majority_gone() const {
    return (!outsiders_.empty() || world_.judge().commit() > 1) && !can_do_without(outsiders_);
  }

private:
  using kind = void (group_faults::*)();

  void crash();
  void crash_many();
  void pause();
  void isolate();
  void split();
  void cut_one_way();
  void bridge();
  void blind();
  void spoil_ways();
  void slow_disk();
  void fail_disk();
  void lose_disk();
  void transfer();
  void change_vote();
  void upgrade();

  void cut(const std::function<bool(std::size_t from, std::size_t to)>& which, bool cuts_log, bool cuts_beats);
  void later(std::function<void()> what);
  void restart_later(std::size_t who);

  [[nodiscard]] std::size_t any() { return chance_.next() % world_.size(); }

  [[nodiscard]] std::size_t victim();
  [[nodiscard]] base::duration span();
  [[nodiscard]] bool can_do_without(const std::set<std::size_t>& outsiders) const;
  void cast_out(std::size_t who);

  group_world& world_;
  base::rng chance_;
  std::uint64_t end_seed_;
  base::duration unit_;
  std::vector<kind> kinds_;
  std::vector<group_way> usual_;
  std::set<std::size_t> outsiders_;
  bool is_over_ = false;
};

} // namespace cafnode::chaos

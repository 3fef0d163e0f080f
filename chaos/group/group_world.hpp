#pragma once

#include "chaos/group/group_disk.hpp"
#include "chaos/group/group_judge.hpp"

#include <queue>

namespace cafnode::chaos {

struct group_options {
  std::uint64_t seed = 1;
  std::size_t nodes = 3;
  consensus::placement wanted{};
  consensus::tuning limits{};
  bool has_files = false; // see group_disk
  bool tells = false;     // the story
};

/// From one member to another.
struct group_way {
  base::duration delay = std::chrono::microseconds{100};
  base::duration jitter{}; // so that messages overtake each other
  int lost_percent = 0;
  int doubled_percent = 0;
  int stray_percent = 0; // come very late
  bool is_cut = false;
  bool is_unheard = false; // the failure detector's heartbeats are cut
};

/// The computer of one member.
struct group_machine {
  std::int64_t drift_ppm = 0; // changed only while no process runs
  base::duration sync = std::chrono::microseconds{300};
  base::time_point disk_hangs_until{};
  bool is_preferred = false;
  bool is_later_version = false; // says more than this one knows, and asks for longer leases
};

/// Real participants under virtual time, with a wire, disks, clocks and a failure detector that are models, and a
/// judge: each call may throw broken_invariant. No member runs at first. One thread.
class group_world {
public:
  explicit group_world(const group_options& options);
  ~group_world();

  void run_for(base::duration span);
  void after(base::duration span, std::function<void()> what);

  // Each does nothing where it is so already.
  void start(std::size_t who);
  void crash(std::size_t who);

  /// The whole process, or all but its heartbeats.
  void pause(std::size_t who, base::duration span, bool is_whole);

  /// Crashes it, and its disk is replaced, or has a bit flipped.
  void spoil_disk(std::size_t who, bool is_flipped);

  void ask(std::size_t who, consensus::wish wanted, consensus::on_answer answered = {});

  /// After ways were changed.
  void rewire();

  [[nodiscard]] group_way& way(std::size_t from, std::size_t to) { return ways_[from * size() + to].how; }

  [[nodiscard]] group_machine& machine(std::size_t who);
  [[nodiscard]] group_disk& disk(std::size_t who);

  /// Null: it does not run.
  [[nodiscard]] const consensus::participant* member(std::size_t who) const;

  [[nodiscard]] std::size_t size() const noexcept { return options_.nodes; }

  [[nodiscard]] base::time_point now() const noexcept { return now_; }

  [[nodiscard]] const group_judge& judge() const noexcept { return judge_; }

  [[nodiscard]] std::optional<std::size_t> master() const { return judge_.master(now_); }

  [[nodiscard]] std::uint64_t fingerprint() const noexcept { return base::rng{chance_}.next() ^ events_; }

  [[nodiscard]] std::uint64_t snapshots() const noexcept { return snapshots_; }

  [[nodiscard]] const std::string& story() const noexcept { return story_; }

  [[nodiscard]] static std::string name_of(std::size_t who) { return {static_cast<char>('a' + who)}; }

  void tell(std::size_t who, std::string_view text);
  void tell(std::string_view text);

private:
  struct node;

  struct way_state {
    group_way how;
    consensus::sight told; // last, by the detector at its end
    base::time_point told_at{};
  };

  struct timer {};

  /// For one run of one node; a function is for the world.
  struct event {
    std::size_t to = 0, from = 0;
    std::uint64_t run = 0;
    std::variant<timer, consensus::packet, consensus::sight, std::uint64_t, std::function<void()>> what{};
  };

  using due = std::tuple<base::time_point, std::uint64_t, std::size_t>; // when, in which order, which slot

  event& plan(base::time_point at, std::size_t to, std::size_t from = 0);
  void happen(event& next);
  void turn(node& one);
  void sync_soon(node& one);
  void carry(node& from, std::size_t to, consensus::packet what);
  void detect(const node& whom);
  [[nodiscard]] base::duration up_to(base::duration most);

  group_options options_;
  base::rng chance_;
  base::time_point now_{std::chrono::seconds{1}};
  group_judge judge_;
  std::vector<std::unique_ptr<node>> nodes_;
  std::vector<way_state> ways_;
  std::priority_queue<due, std::vector<due>, std::greater<>> agenda_;
  std::vector<std::unique_ptr<event>> slots_;
  std::vector<std::size_t> free_slots_;
  std::uint64_t events_ = 0;
  std::uint64_t snapshots_ = 0;
  std::string story_;
};

} // namespace cafnode::chaos

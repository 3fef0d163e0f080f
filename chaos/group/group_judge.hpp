#pragma once

#include "runtime/consensus/group/participant.hpp"

#include <set>

namespace cafnode::chaos {

/// Sees all that the members of a simulated group do, their disks and the world's clock, and throws broken_invariant at
/// the first thing that must not be. It has a state machine of its own.
class group_judge {
public:
  /// Members are numbered as they are added. `disk` outlives it.
  void add(const consensus::kept_state& disk) { members_.push_back({&disk}); }

  /// Null: its process has ended.
  void runs(std::size_t who, const consensus::replica* core);

  void loses_disk(std::size_t who) { lost_.insert(members_[who].disk->owner.id); }

  void sends(std::size_t who, const consensus::message& what);
  void keeps(std::size_t who, const consensus::record& what);
  void commits(std::size_t who, consensus::position at, const consensus::entry& what, consensus::effect had);

  /// Both by the world's clock.
  void holds(std::size_t who, base::lease granted, base::time_point now);

  /// After each of its turns.
  void looks_at(std::size_t who);

  /// What judges the answer to a wish that is asked now. Each value is written once, but below `config/`, where answers
  /// are not judged.
  [[nodiscard]] consensus::on_answer awaits(const consensus::wish& wanted);

  /// Whose lease holds.
  [[nodiscard]] std::optional<std::size_t> master(base::time_point now) const;

  [[nodiscard]] bool is_lost(consensus::member_id id) const { return lost_.contains(id); }

  [[nodiscard]] std::size_t leaders() const noexcept { return leaders_.size(); }

  [[nodiscard]] consensus::log_index commit() const noexcept { return history_.size() - 1; }

  [[nodiscard]] std::size_t rosters() const noexcept { return rosters_.size(); }

private:
  struct member {
    const consensus::kept_state* disk;
    const consensus::replica* core = nullptr;
    base::lease lease{};
    consensus::term_number led = 0; // in this run
    consensus::log_index told = 0;  // of its commits
    bool has_changed = true;
    bool is_restored = true; // from a disk or a snapshot
  };

  struct committed {
    consensus::entry what;
    consensus::term_number in_term = 0;
    consensus::effect had = consensus::effect::done;
    std::uint64_t state = 0; // a sum of the values after it
  };

  void commits_first(const consensus::replica& by, consensus::position at, const consensus::entry& what);
  void apply(committed& next);
  void votes(consensus::member_id voter, consensus::term_number term, consensus::member_id whom);
  void begins_to_lead(const consensus::replica& core);
  void check_roster(const consensus::replicated_log& log) const;

  std::vector<member> members_;
  std::vector<committed> history_{1}; // by index
  std::map<consensus::log_index, consensus::roster> rosters_{{0, {}}};
  std::map<consensus::position, std::pair<consensus::term_number, consensus::entry>> entries_; // with the term before
  std::set<consensus::term_number> leaders_;
  std::map<std::pair<consensus::member_id, consensus::term_number>, consensus::member_id> votes_;
  std::set<consensus::member_id> lost_;
  std::map<std::string, consensus::value> values_;
  std::map<std::string, consensus::log_index> acknowledged_; // by key
  std::map<std::string, consensus::log_index> written_;      // by value; 0: its writer was told that it was not
  consensus::term_number acted_ = 0;
};

} // namespace cafnode::chaos

#pragma once

#include "runtime/consensus/core/replica.hpp"

#include <set>
#include <source_location>

namespace cafnode::consensus {

using namespace std::chrono_literals;

/// Throws where it is not so.
void expect(bool holds, std::source_location where = std::source_location::current());

/// `story` has to pass, and to fail with the mistake switched on that it is about.
void refutes(std::string_view mutant, const std::function<void()>& story);

/// From a leader whose clock shows 0; an entry for each of `terms`.
[[nodiscard]] append entries_after(position previous, log_index commit, std::initializer_list<term_number> terms = {});

/// Replicas 1, 2, ... whose messages, syncs and time a test has in its hand. All begin in term 1 with the log 1/1, and
/// have no failure detector. Two leases at once throw.
class hand_group {
public:
  struct member final : replica::effects {
    void send(message what) override { outbox.push_back(std::move(what)); }

    std::uint64_t keep(const record& what) override;

    void hold(base::lease granted) override { lease = granted; }

    void committed(position at, const entry& what, effect had) override;

    kept_state disk;
    std::deque<record> unsynced;
    std::uint64_t synced = 0;
    bool disk_hangs = false;
    std::vector<message> outbox;
    base::lease lease;
    std::vector<std::string> applied; // the keys of the commands that were done
    std::optional<replica> core;
  };

  explicit hand_group(member_id voters = 3, member_id learners = 0, tuning limits = {});

  replica& operator[](member_id id) { return *of(id).core; }

  member& of(member_id id) { return members_.at(id - 1); }

  [[nodiscard]] bool acts(member_id id) { return of(id).lease.holds_at(now); }

  /// Messages pass between these only.
  void only(std::set<member_id> ids);
  void run(duration span);

  /// Nobody else is heard asking until it acts, or only until it leads. False: it does not come to that.
  bool elect(member_id id, bool acts_too = true);

  void write(member_id id, const std::string& key, std::size_t bytes = 1);
  hindrance change(member_id by, member_id whom, suffrage has);
  void sync(member_id id, std::size_t records = SIZE_MAX);

  /// With what its disk has.
  void restart(member_id id);

  /// Gives it to its receiver, and what that sends to nobody.
  std::vector<message> give(message what);

  /// The last answer of that kind; none: there was none.
  template<class Body>
  std::optional<Body> answer(message what) {
    std::optional<Body> found;
    for (const auto& each : give(std::move(what)))
      if (const auto* body = std::get_if<Body>(&each.body))
        found = *body;
    return found;
  }

  /// The last one of that kind that did not pass to this member.
  template<class Body>
  [[nodiscard]] message last_stopped(member_id to) const {
    const auto found = std::find_if(stopped.rbegin(), stopped.rend(), [to](const message& each) {
      return each.to == to && std::holds_alternative<Body>(each.body);
    });
    expect(found != stopped.rend());
    return *found;
  }

  time_point now{1s};
  std::function<bool(const message&)> passes; // empty: all do
  std::vector<message> stopped;

private:
  void turn(member_id id);

  tuning limits_;
  std::deque<member> members_;
  std::uint64_t starts_ = 0;
};

template<class Body>
[[nodiscard]] bool is_a(const message& what) {
  return std::holds_alternative<Body>(what.body);
}

} // namespace cafnode::consensus

#pragma once

#include "runtime/consensus/core/replica.hpp"
#include "runtime/consensus/group/lag_watch.hpp"
#include "runtime/consensus/group/log_status.hpp"
#include "runtime/consensus/group/packet.hpp"

namespace cafnode::consensus {

struct participant_options {
  std::string cluster;
  std::string node;
  std::string region;
  placement wanted{};
  tuning limits{};
  std::uint64_t seed = 0; // another one at each start of any node: identities are drawn from it
  bool has_past = false;  // its disk is empty since what it had was damaged
  duration
      founding_wait{}; // from its start: nodes that have a log, and that it does not know of, have dialed it by then
};

/// What the cluster's membership says.
struct surroundings {
  std::vector<std::string> known;      // all other nodes
  std::vector<std::string> unanswered; // addresses at which more may be
  std::vector<std::string> forgotten;
  fitness fit;
  std::int64_t unix_ms = 0;
  std::vector<std::string> left{}; // of the known ones
};

/// A node's part in the log: its replica, and all that Raft leaves to an operator. It founds the log with the others,
/// seats who comes, ranks successors, and takes wishes to the master. Pure, and called as a replica is.
class participant final : replica::effects {
public:
  static constexpr std::size_t wishes_max = 4'096;

  /// As replica::effects, between nodes.
  class carrier {
  public:
    virtual void send(const std::string& node, packet what) = 0;
    virtual std::uint64_t keep(const record& what) = 0;
    virtual void hold(base::lease granted) = 0;

    virtual void committed(position, const entry&, effect) {}

    /// A sentence for the operator.
    virtual void tell(const std::string& text) = 0;

  protected:
    ~carrier() = default;
  };

  participant(participant_options options, kept_state kept, carrier& out, time_point now);

  void receive(const std::string& node, packet what, time_point now);
  void see(const std::string& node, const sight& how, time_point now);
  void look_around(surroundings around);

  /// There is a new way to this node.
  void greet(const std::string& node);

  void synced(std::uint64_t write, time_point now) { replica_.synced(write, now); }

  /// `answered` is called within answer_time(), perhaps at once, and does not call this.
  void ask(wish wanted, on_answer answered, time_point now);

  time_point turn(time_point now);

  [[nodiscard]] const replica& core() const noexcept { return replica_; }

  [[nodiscard]] duration answer_time() const noexcept { return options_.limits.stall; }

  /// 0: none is known. This node only while its lease holds.
  [[nodiscard]] member_id master() const;
  [[nodiscard]] node_role role_of(member_id whom) const;
  [[nodiscard]] log_status status() const;

private:
  struct neighbour {
    std::string node;
    log_name log{};
    hello said{};
    sight seen{};
    time_point heard_since{}; // but for false alarms
    time_point missed_since{};
    bool is_owed_hello = true;
    time_point said_at{};
  };

  struct open_wish {
    on_answer answered;
    time_point until;
    position at{};      // of its entry
    member_id heir = 0; // of a transfer
  };

  // participant.cpp
  void send(message what) override;
  std::uint64_t keep(const record& what) override;
  void hold(base::lease granted) override;
  void post(const std::string& node, packet_body body);
  void begin_empty(bool has_past);
  void identify(neighbour& one, member_id id);
  void on_hello(neighbour& from, hello said);
  [[nodiscard]] neighbour* meet(const std::string& node);
  [[nodiscard]] const neighbour* find(member_id id) const;
  [[nodiscard]] const neighbour* find(const std::string& node) const;
  [[nodiscard]] bool is_heard(member_id id) const;
  [[nodiscard]] bool hears_most() const;

  [[nodiscard]] const ownership& owner() const noexcept { return replica_.kept().owner; }

  [[nodiscard]] const roster& members() const noexcept { return replica_.log().members(); }

  // participant_steward.cpp
  void review();
  void say_hello();
  [[nodiscard]] std::uint64_t view() const;
  [[nodiscard]] std::string why_not_founded() const;
  [[nodiscard]] std::vector<seat> present() const;
  void found();
  void mend_roster();
  [[nodiscard]] fitness fitness_of(member_id whom) const;
  [[nodiscard]] std::vector<member_id> successors() const;
  void yield_to_fitter(member_id best);
  [[nodiscard]] const neighbour* elder() const;
  [[nodiscard]] const neighbour* dissenter() const;

  // participant_wishes.cpp
  void committed(position at, const entry& what, effect had) override;
  void serve(wish wanted, on_answer answered);
  void serve_seat(const wish& wanted, on_answer answered);
  void await(hindrance why, on_answer answered, member_id heir = 0);
  void settle_wishes();
  [[nodiscard]] wish_answer recover(bool is_meant);

  // participant_status.cpp
  [[nodiscard]] std::string why_no_master() const;
  [[nodiscard]] std::string split() const;
  [[nodiscard]] std::string trouble() const;
  [[nodiscard]] std::vector<member_id> lagging(bool takes_hearsay) const;

  participant_options options_;
  carrier& out_;
  base::rng chance_;
  time_point now_;
  time_point began_ = now_;
  time_point quorum_at_ = now_;   // most voters were heard then, or it began
  std::uint64_t owner_write_ = 0; // nobody hears of an identity before the disk has it
  base::lease lease_;
  std::vector<neighbour> neighbours_;
  std::optional<surroundings> around_;
  time_point review_due_{};
  time_point hello_due_{};
  time_point yield_due_{};
  member_id yielded_to_ = 0;
  unsigned vain_yields_ = 0; // in a row: each has cost the cluster its master for a moment
  std::uint64_t last_token_;
  std::map<std::uint64_t, open_wish> passed_; // to the master, by their tokens
  std::multimap<log_index, open_wish> proposed_;
  std::optional<open_wish> transfer_;
  lag_watch lag_;
  replica replica_;
};

} // namespace cafnode::consensus

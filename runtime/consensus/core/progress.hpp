#pragma once

#include "runtime/consensus/core/messages.hpp"
#include "runtime/consensus/core/tuning.hpp"
#include "runtime/consensus/log/replicated_log.hpp"

namespace cafnode::consensus {

/// What a leader knows of one follower's log, and what it has to send it. Of one term. match < next. Pure.
class progress {
public:
  progress(member_id whose, log_index next, time_point now) : id{whose}, heard_at{now}, next_{next} {}

  member_id id;
  time_point heard_at;
  bool has_answered = false;
  time_point heartbeat_due{};
  time_point lease_until{}; // what it has granted, by the leader's clock

  /// So far its disk has the leader's log.
  [[nodiscard]] log_index match() const noexcept { return match_; }

  [[nodiscard]] bool is_installing() const noexcept { return sending_ != nullptr; }

  /// Whether something can be sent before the next heartbeat.
  [[nodiscard]] bool has_news(const replicated_log& log, const tuning& limits) const;

  /// That, or else a heartbeat: which also finds out whether something was lost. The lease that it asks for is longer
  /// by `per_byte` of all that is on its way.
  [[nodiscard]] message_body next_message(const replicated_log& log, const tuning& limits, stamp sent,
                                          duration per_byte);

  void take(const append_ok& answer, const replicated_log& log);
  void take(const append_refused& answer, const replicated_log& log);
  void take(const install_answer& answer);

  /// It does not answer: nothing is held for it any more.
  void give_up(const replicated_log& log);

private:
  struct flight {
    std::uint64_t end; // in the log, or in the snapshot
    std::size_t bytes;
  };

  template<class Item>
  void launch(stamp& sent, const std::vector<Item>& items, std::uint64_t end, duration per_byte);
  void probe_from(log_index next);
  void begin_anew();
  void arrived(std::uint64_t end);

  log_index next_;
  log_index match_ = 0;
  bool is_probing_ = false; // where the two logs part
  bool is_probe_due_ = false;
  std::shared_ptr<const snapshot> sending_;
  std::uint64_t offset_ = 0; // in it
  std::vector<flight> in_flight_;
  std::uint64_t sequence_ = 0; // of the last message
  std::uint64_t outdated_ = 0; // a refusal of this one or an earlier one has been acted on
};

} // namespace cafnode::consensus

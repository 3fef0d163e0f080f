#pragma once

#include "actors/pool/keeper_context.hpp"
#include "actors/pool/pool_messages.hpp"
#include "trading/pools/wait_list.hpp"

#include <map>
#include <set>

namespace cafnode::pool {

class cancel_relay;

/// Connects the node's risk board to the log: writes changes of the rules and the ends of leases, and publishes the
/// rules and the order stream that the log has. What it cannot write, a local halt or the end of a lease, it carries
/// out through `relay`.
class rule_writer {
public:
  static constexpr std::size_t jobs_max = 1'024;

  rule_writer(keeper_context& context, cancel_relay& relay) : at_{context}, relay_{relay} {}

  rule_writer(const rule_writer&) = delete;
  rule_writer& operator=(const rule_writer&) = delete;
  /// Whoever waits is answered.
  ~rule_writer();

  /// `done` is called once, and the board shows the change by then. A halt, a limit or a revocation is done when every
  /// node has read it or has lost its node lease.
  void ask(const rule_request& wanted, on_answer done);
  /// For each entry, before anything else acts on it.
  void on_applied(const batch& entry, const pool_news& news);
  /// Gets on with the requests that are new, or have what they waited for.
  void settle();
  /// Writes the reports of positions. The next `settle` looks at all requests.
  void review();
  void tick();

  /// Whether the node has to join the log's tables although it has no pools.
  [[nodiscard]] bool has_work() const;

  /// The node stops and leaves no majority, and orders that it has withdrawn for that may still rest.
  [[nodiscard]] bool is_ending_leases() const noexcept {
    return leases_ended_at_ && (leases_ended_at_ >= ticked_at_ || !at_.picture.unwanted.empty());
  }

private:
  struct job {
    rule_request wanted;
    on_answer done;
    std::string scope{};                          // empty: it is about a lease
    std::optional<std::int64_t> stored_halt_ms{}; // of the halt to resume, as a node that has not read the log knew it
    bool is_crossed = false;                      // its scope has changed since it was asked
    std::uint64_t sent_at = 0;                    // the place of its command in the outbox
    std::uint64_t entry = 0;                      // that has it
    std::set<std::string> unread{};               // nodes that may still act by the rules before that entry
    base::time_point asked{};
  };

  /// A halt of this node that the log does not have.
  struct local_halt {
    base::time_point since{};
    std::uint64_t sent_at = 0; // its place in the outbox
  };

  /// The answer, once the job has one.
  [[nodiscard]] std::optional<order_outcome> advance(std::uint64_t ticket, job& one);
  [[nodiscard]] std::optional<order_outcome> send(std::uint64_t ticket, job& one);
  [[nodiscard]] std::optional<order_outcome> confirm(const job& one) const;
  [[nodiscard]] order_outcome give_up(const job& one);
  void on_change(const batch& entry, const risk::command::any& what, std::uint64_t ticket, const std::string& refusal);
  void publish();
  /// True: one of them has waited for the log too long.
  [[nodiscard]] bool write_local_halts();
  void cancel_unwritten(bool has_halts);
  void end_leases_with_node();
  void write_position_reports();
  void keep_marks_wanted() const;

  keeper_context& at_;
  cancel_relay& relay_;
  std::map<std::uint64_t, job> jobs_; // by ticket
  ready_set ready_;
  std::set<std::uint64_t> unconfirmed_; // tickets of jobs with `unread` nodes
  by_name<local_halt> local_halts_;     // by scope
  std::uint64_t last_ticket_ = 0;
  std::uint64_t holders_signed_ = 0;
  std::uint64_t timers_sent_ = 0;  // the place of the last such command in the outbox
  std::uint64_t reports_sent_ = 0; // likewise of the last report of a position
  std::size_t reports_out_ = 0;    // how many of the board's reports are on their way
  std::optional<std::uint64_t> published_;
  base::time_point marks_due_{};
  base::time_point heard_at_{}; // when the latest entry was read
  base::time_point ticked_at_{};
  base::time_point awake_since_{};
  std::optional<base::time_point> leases_ended_at_; // when it has last withdrawn an order for its stop
};

} // namespace cafnode::pool

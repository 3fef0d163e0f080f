#pragma once

#include "trading/pools/cancel_relay.hpp"
#include "trading/pools/order_desk.hpp"
#include "trading/pools/peer_directory.hpp"
#include "trading/pools/stored_cancels.hpp"
#include "trading/pools/wait_list.hpp"

namespace cafnode::pool {

/// Whether this is an order that only the pool's home may place now.
[[nodiscard]] inline bool is_for_home(const pool_tables& tables, std::string_view pool, const order_wish& wish) {
  const auto* order = std::get_if<session::place_order>(&wish);
  return order != nullptr && order->id_use != session::id_use::first && tables.has_ids_at_home(pool, order->origin.key);
}

/// Takes a request from this node to the one that has its connection, or will have it, and has one outcome for it
/// whatever happens on the way. An order can be sent on any number of times: its id makes it one. A cancel is not
/// given up with its answer, and one that its owner does not take at once goes to the cancel_relay as well.
class order_router {
public:
  static constexpr std::size_t jobs_max = 2'048;
  /// Cancels for which nobody waits any more, and for how long each is tried.
  static constexpr std::size_t kept_cancels_max = 2'048;
  static constexpr std::chrono::hours cancel_kept_for{1};

  order_router(keeper_context& context, tenancy& sessions, order_desk& desk, cancel_relay& relay,
               peer_directory& keepers)
      : at_{context}, sessions_{sessions}, desk_{desk}, relay_{relay}, keepers_{keepers}, ids_{context.run} {}

  /// Whoever waits is answered.
  ~order_router();

  /// Of a user. `done` is called once, perhaps at once.
  void ask(pool_request wanted, on_answer done);
  /// Of the cluster itself. An order goes to `preferred` if that takes it.
  void ask_own(pool_request wanted, std::string preferred, on_answer done);
  /// Has the kept cancels outlive the process, and takes up those of an earlier run.
  void store_kept_cancels();

  /// Tries a cancel until the order's owner or the log has it. False: too many are kept.
  bool keep_cancel(const std::string& target, const std::string& name);
  /// The pools and IDs of the strategies' orders that are still on their way, and could rest behind this cancel.
  [[nodiscard]] std::vector<std::pair<std::string, std::string>> overtaken_by(const bulk_cancel_request& cancel) const;

  /// Gets on with the requests that are new, or have what they waited for: an answer, a commit, an entry or a time.
  void settle();
  /// The next `settle` looks at all requests: their deadlines may have passed, or their connections changed.
  void review();

private:
  struct job {
    std::uint64_t number = 0;
    pool_request wanted;
    on_answer done; // empty: it is over
    base::time_point sent_by{};
    std::string pool{};
    std::string connection{}; // of the last try
    std::string why_there{};
    std::string hindrance{};
    std::uint64_t tries = 0;
    std::optional<std::uint64_t> out_under{}; // the epoch of a try that has no answer yet
    bool is_doubtful = false;                 // one has never had one
    std::uint64_t command = 0;                // that has to be committed first
    base::time_point not_before{};
    std::optional<routed_answer> heard{};
    session::refusal_reason reason = session::refusal_reason::not_live; // of the hindrance
    base::time_point asked{};
    std::uint64_t epoch = 0; // of the last try
    std::optional<std::pair<std::string, std::uint64_t>>
        doubted{}; // the connection and epoch of the last without an answer

    // Of a cancel.
    std::uint64_t intent = 0; // of its order in the log, on `connection`; 0: not known
    bool is_kept = false;     // nobody waits for it

    // Of an edit.
    std::optional<std::uint64_t> edits_before{}; // of its order, when it was first routed
    std::uint64_t ticket = 0;                    // of the node of the last try
    std::uint64_t ticket_epoch = 0;              // the clock of a later owner is another one
    unsigned tickets = 0;
    std::optional<std::uint64_t> logged_under{}; // the epoch under which the log has it for a new owner
    std::uint64_t logged_seen = 0;               // the last entry that this node had applied then
    unsigned times_logged = 0;
    bool is_superseded = false;
    std::optional<std::uint64_t> home_epoch{}; // under which it was first routed to a direct pool's home
    bool is_unknown_at_home = false;           // which has no order of that name
  };

  // order_router.cpp
  void advance(std::uint64_t number);
  void step(job& one);
  void end_try(job& one);
  void send(job& one, const std::string& connection);
  void send_to(const std::string& node, routed_wish wanted, order_desk::on_routed done);
  void try_again(job& one, const order_outcome& what, bool is_repeatable);
  void conclude(job& one, order_outcome answer);
  [[nodiscard]] bool waits_for_quota(const job& one, const order_outcome& refusal) const;
  void tell_if_over(const job& one, const std::string& name, session::order_outcome& refusal) const;
  void wait(job& one, std::string why, session::refusal_reason reason = session::refusal_reason::not_live);
  void supersede_older(const job& newer, bool is_done);
  [[nodiscard]] bool may_repeat_edit(job& one);
  [[nodiscard]] bool may_undo_home(job& one);
  void log_for_new_owner(job& one);
  void withdraw(job& one);
  [[nodiscard]] bool outlasts_answer(job& one, const std::string& why);
  [[nodiscard]] std::string_view without_master() const;
  void give_up(job& one);
  static void finish(job& one, order_outcome answer);

  // order_router_choice.cpp
  void place(job& one, session::place_order& order);
  [[nodiscard]] bool has_doubt_ended(const job& one) const;
  [[nodiscard]] bool goes_home(job& one, const pool_spec& pool, session::place_order& order);
  [[nodiscard]] bool asks_home(job& one, const std::string& name);
  [[nodiscard]] bool goes_to_stray(job& one, const std::string& id);
  void place_anew(job& one, const pool_spec& pool, session::place_order& order);
  void place_known(job& one, const claim_row& claim, const session::place_order& order);
  void change(job& one, const std::string& name);
  /// False: it is no holder's cancel of a protective stop, and the job has its order's number.
  [[nodiscard]] bool cancel_stop_in_log(job& one, const std::string& name);
  void cancel_unowned(job& one, const std::string& connection, const std::string& name);
  [[nodiscard]] std::vector<std::pair<std::string, std::string>> holders_of(const job& one,
                                                                            const std::string& name) const;
  [[nodiscard]] const claim_row* claim_on(const std::string& pool, const std::string& name) const;
  void fan_out(job& one, const std::string& id, const claim_row& claim);

  keeper_context& at_;
  tenancy& sessions_;
  order_desk& desk_;
  cancel_relay& relay_;
  peer_directory& keepers_;
  base::rng ids_;
  std::map<std::uint64_t, job> jobs_;
  std::uint64_t last_ = 0;
  ready_set ready_;
  wait_list<std::uint64_t> for_commit_;                   // by their places in the outbox
  wait_list<std::uint64_t> for_entry_;                    // that this node has to apply
  wait_list<base::time_point> for_time_;                  // of the next try
  std::set<std::pair<std::string, std::uint64_t>> edits_; // the names of orders, and the jobs that edit them
  by_name<std::uint32_t> in_flight_;                      // tries without an answer, by connection
  cancel_names kept_;
  stored_cancels stored_{at_.inputs.notes};
  bool is_stopping_ = false;
  by_name<std::string> incumbents_; // by pool
};

} // namespace cafnode::pool

#pragma once

#include "actors/session/gate/block_sweeper.hpp"
#include "actors/session/gate/cancel_queue.hpp"
#include "actors/session/gate/edit_table.hpp"
#include "actors/session/gate/risk_check.hpp"

namespace cafnode::session::gate {

/// Takes the requests of users in. Orders and edits wait in one line for the budget, behind all cancels and lost
/// orders. With what is in flight the line holds in_flight_max requests, and as many more as the account could send at
/// once. An edit whose order cannot be edited
/// right now waits beside the line, and joins it when the order can.
///
/// Orders that the exchange holds to reducing, and their edits, stand at the head of the line and wait for nothing but
/// the budget. They are sent before the connection is live: see exits_only.hpp. Other requests take none of their room.
class admission_queue {
public:
  admission_queue(gate_core& core, commit_barrier& barrier, in_flight_table& in_flight, edit_table& edits,
                  cancel_queue& cancels, block_sweeper& sweeper)
      : core_{core}, barrier_{barrier}, in_flight_{in_flight}, edits_{edits}, cancels_{cancels}, sweeper_{sweeper} {}

  void ask(place_order&& wanted, caf::response_promise promise);
  void ask(const edit_order& wanted, caf::response_promise promise);
  void ask(const cancel_order& wanted, caf::response_promise promise);
  void ask(const cancel_orders& wanted, caf::response_promise promise);

  /// These orders have changed.
  void review(const std::vector<std::uint64_t>& changed);
  /// Sends what the budget allows, and refuses what has waited for too long.
  void serve();
  /// The gate stops: no edit waits for the connection any more.
  void close();

private:
  struct new_order {
    place_order wanted;
    caf::response_promise promise;
    base::moment asked;
    base::time_point until;
    std::shared_ptr<void> shown; // on the board, as waiting
  };

  /// An order, or the number of an order whose edit is in the table.
  using turn = std::variant<new_order, std::uint64_t>;

  /// The parts of the line, from its head.
  enum class priority : std::uint8_t { reduces_at_once, reduces, ordinary };

  [[nodiscard]] std::optional<order_outcome> why_not_taken(std::int64_t asked_ms,
                                                           std::optional<priority> needs_room) const;
  [[nodiscard]] priority priority_of(const place_order& wanted) const;
  [[nodiscard]] priority priority_of(const turn& one) const;
  [[nodiscard]] const std::string& instrument_of(const turn& request) const;
  void join_line(turn&& one);
  void park_head(const std::string& instrument, base::time_point at);
  void unpark();
  [[nodiscard]] bool answer_if_known(const place_order& wanted, caf::response_promise& promise) const;
  [[nodiscard]] bool is_editable(std::uint64_t intent) const;
  [[nodiscard]] bool leave_waiting_requests();
  [[nodiscard]] gate_verdict admit(const turn& next, base::time_point at);
  std::size_t take_back(const std::function<bool(const place_order&)>& is_meant);
  void review(std::uint64_t intent);
  void expire(base::time_point at);
  void expire_edit(std::uint64_t intent);
  void wake_by(base::time_point at);
  [[nodiscard]] risk_check::preview look_at_risk(const turn& next) const;
  void turn_away(const turn& next, gate_verdict why);
  void turn_away(const turn& next, const order_outcome& why);
  bool replace(std::uint64_t intent, waiting_edit& edit);
  void send(new_order& order, risk_check::preview& seen);
  void send(std::uint64_t intent, risk_check::preview& seen);

  gate_core& core_;
  commit_barrier& barrier_;
  in_flight_table& in_flight_;
  edit_table& edits_;
  cancel_queue& cancels_;
  block_sweeper& sweeper_;
  risk_check risk_{core_};
  std::deque<turn> line_;
  std::vector<turn>
      parked_; // ordinary requests from the head of the line that wait for a price, or for the log's rules
  std::set<std::string, std::less<>> parked_in_; // their instruments
  base::time_point parked_until_{};
  std::set<std::uint64_t> edits_in_line_;
  base::time_point expires_ = base::time_point::max(); // no request waits for less
  base::time_point wakes_ = base::time_point::max();   // when the timer fires
  process::timer timer_;
  bool is_closed_ = false;
};

} // namespace cafnode::session::gate

#pragma once

#include "chaos/run/exchange_desk.hpp"
#include "chaos/stage/json_caller.hpp"
#include "chaos/stage/line_finder.hpp"
#include "chaos/stage/stage.hpp"

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace cafnode::chaos {

/// Carries out faults through the control API of a node that allows them, as leases of one run: when the run is not
/// heard of, the node heals by itself. One thread.
class node_hand {
public:
  /// How long the node waits for a sign of life.
  static constexpr std::chrono::milliseconds lease{10'000};

  node_hand(api_address address, std::string run);

  /// The node is this run's from now on, for a lease. The failure says who has it, or that faults are not allowed
  /// there.
  [[nodiscard]] std::optional<call_failure> claim(std::chrono::milliseconds span = lease) const;

  [[nodiscard]] base::result<begun_fault, call_failure> try_begin(const fault_order& order,
                                                                  std::chrono::milliseconds span = lease) const;

  /// Empty: healed.
  [[nodiscard]] std::string heal(std::uint64_t fault) const;

  /// Heals all of this run, and lets the node go.
  void let_go() const;

  /// Why "KEY=VALUE" cannot be set in its configuration; empty: it can be tried.
  [[nodiscard]] std::string why_not_settable(const std::string& change) const;
  /// Sets it, and waits until it runs or was undone: up to 40 s. What became of it the events tell. Any thread.
  void push(const std::string& change, const std::string& reason) const;
  /// Has the node take back what the run with this ID has pushed. Empty: nothing is left. Waits as push().
  [[nodiscard]] std::string take_back(const std::string& run_id) const;

private:
  json_caller api_;
  std::string run_;
};

/// The connections of the exchange as it lists them, over its control API.
class exchange_lines {
public:
  struct line {
    std::int64_t id = 0;
    std::string account;
    std::int64_t requests = 0; // that came over it
    std::vector<std::string> channels;
    std::string peer{}; // where it comes from
  };

  /// `who` has all faults that begin here.
  exchange_lines(api_address address, fault_owner who) : api_{std::move(address)}, who_{std::move(who)} {}

  /// This run is still there: its faults last on.
  void renew() const;

  /// Nothing of this run is left there.
  void let_go() const;

  [[nodiscard]] std::vector<line> all() const;

  [[nodiscard]] request_counts requests() const;

  /// The HTTP requests of all clients together, as those of one line.
  [[nodiscard]] request_counts http_requests() const;

  /// Carries out cut_link or hold_link on these lines. Gives the numbers of the faults that last.
  [[nodiscard]] std::vector<std::uint64_t> break_lines(const std::vector<std::int64_t>& lines,
                                                       const fault_order& order) const;

  /// The time that its audit log would write now, and what a steady clock here showed in the middle of the question.
  struct reading {
    std::int64_t exchange_us = 0;
    std::int64_t steady_us = 0;
  };

  [[nodiscard]] std::optional<reading> read_clock() const;

  /// For a desk: asks the exchange as somebody in its own process would.
  [[nodiscard]] sim::control_answer ask(const sim::http_call& call) const;

private:
  /// Begins a fault on one of them. Gives its number, 0 for what is over at once; none: it was refused.
  [[nodiscard]] std::optional<std::uint64_t> strike(std::int64_t id, std::string_view type,
                                                    std::chrono::milliseconds lasts) const;

  json_caller api_;
  fault_owner who_;
};

} // namespace cafnode::chaos

#pragma once

#include "chaos/judge/testimony.hpp"
#include "chaos/plan/user_operation.hpp"
#include "chaos/plan/venues/simulated_venue.hpp"
#include "chaos/stage/json_caller.hpp"

#include <condition_variable>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <mutex>
#include <set>
#include <string>
#include <thread>
#include <vector>

namespace cafnode::chaos {

/// Users of a real node: each asks over the control API, waits for an answer, and knows of its orders what it was told.
/// Nobody waits for them. Any thread.
class crowd {
public:
  static constexpr std::size_t waiting_max = 1'000; // requests that no user is free for; beyond it they are not made
  static constexpr std::size_t users_max = 16;

  /// `connections` are those of the node, in the order in which operations count them. `clock_us` gives the time of the
  /// stage and may be called from any thread. The ids of all orders begin with `ids`, which no other run has.
  crowd(api_address node, std::vector<std::string> connections, std::function<std::int64_t()> clock_us, std::string ids,
        simulated_market market = simulated_deribit.markets.front());
  ~crowd();

  void ask(std::size_t index, const user_operation& wanted);

  /// What was answered until now, by time.
  [[nodiscard]] std::vector<told_answer> answers() const;

  /// Nobody asks for anything any more; waits for the answers that are under way, up to 5 s.
  void close();

  /// The labels of all orders that users were told to have.
  [[nodiscard]] std::set<std::string> placed() const;

  /// An order that may be there: who was to place it had no answer, so that nobody knows its label.
  struct unheard_order {
    std::string connection;
    std::string id;
  };

  [[nodiscard]] std::vector<unheard_order> placed_unanswered() const;

  /// Cancels an order by its label or id, and waits for the answer. True: the node says that it is over, will be, or
  /// never was.
  [[nodiscard]] bool cancel(const std::string& connection, const std::string& name) const;

private:
  struct question {
    std::size_t index = 0;
    user_operation what;
  };

  /// An order as its user placed it.
  struct own_order {
    std::string label;
    user_operation wanted;
  };

  [[nodiscard]] std::string id_of(std::size_t index) const;
  void live();
  void carry_out(const question& one);
  [[nodiscard]] own_order aim(const user_operation& wanted) const;
  void hear(told_answer told, const user_operation& wanted,
            const base::result<boost::json::value, call_failure>& answer);

  json_caller node_;
  std::vector<std::string> connections_;
  std::function<std::int64_t()> clock_us_;
  std::string ids_;
  simulated_market market_;
  mutable std::mutex mutex_; // guards what follows, but for the threads
  std::condition_variable bell_;
  std::deque<question> waiting_;
  std::map<std::size_t, std::vector<own_order>> orders_; // by connection
  std::vector<told_answer> answers_;
  bool is_over_ = false;
  std::vector<std::thread> users_;
};

} // namespace cafnode::chaos

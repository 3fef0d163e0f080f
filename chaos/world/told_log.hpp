#pragma once

#include "actors/session/notice.hpp"
#include "chaos/judge/testimony.hpp"
#include "control/push/config_news.hpp"
#include "supervisors/event.hpp"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <vector>

namespace cafnode::chaos {

/// A message to the exchange, of a node that needs a lease for orders.
struct fenced_message {
  std::int64_t at_us = 0;
  std::string breach; // the rule of pools that it breaks if it is an order or an edit; empty: none
  std::string text;   // if it would
};

/// Everything that one node tells its users and operators, over all its starts. All times are of the world's clock: a
/// node's own may be off. One thread.
class told_log {
public:
  static constexpr std::size_t kept_max = 1'000'000; // of each kind; what is beyond is counted

  /// Microseconds count from now. `world` outlives it.
  explicit told_log(const base::clock_source& world) : world_{world}, begun_{world.now().steady} {}

  void tell(session::notice happened);
  void tell(control::config_news happened);
  void tell(observe::event happened);

  /// A user asks, and waits from now on. Gives the number of the question.
  std::uint64_t ask(told_answer question);

  /// What `told` answers to it: the user does not wait any more. False: nobody did.
  bool answer(std::uint64_t question, told_answer told);

  /// The node is gone, and with it whoever was to answer.
  void hang_up();

  /// Drops what was told until now; who waits still does.
  void forget();

  [[nodiscard]] std::int64_t us(base::time_point at) const;

  std::vector<session::notice> notices;
  std::vector<told_answer> answers;                                       // by time
  std::vector<control::config_news> config;                               // bounded by the changes that are pushed
  std::vector<observe::event> of_cluster;                                 // bounded by the faults
  std::vector<told_letter> letters;                                       // a few per second and node
  std::vector<told_lease> leases;                                         // bounded by the faults
  std::map<std::pair<std::uint64_t, std::uint64_t>, fenced_message> sent; // by connection and number
  std::vector<told_post> posts;                                 // in a cluster; a few per second and connection
  std::size_t transitions = 0;                                  // of supervisors
  std::function<void(const supervision::event&)> on_transition; // who wants to hear each; may be null
  std::size_t lost = 0;

private:
  const base::clock_source& world_;
  base::time_point begun_;
  std::map<std::uint64_t, told_answer> waiting_; // by question; of each user one
  std::uint64_t last_question_ = 0;
};

} // namespace cafnode::chaos

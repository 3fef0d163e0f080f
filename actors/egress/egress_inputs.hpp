#pragma once

#include "actors/egress/board.hpp"
#include "actors/egress/check_schedule.hpp"
#include "actors/egress/way.hpp"
#include "runtime/consensus/group/wish.hpp"
#include "runtime/process/home.hpp"
#include "runtime/process/messages.hpp"
#include "runtime/process/process_base.hpp"
#include "runtime/process/tell.hpp"

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>

namespace cafnode::egress {

/// The root of the tree, beside those of the region and the cluster.
inline constexpr std::string_view root_name = "egress";

/// The cluster's log and members. Callbacks come on any thread.
struct log_access {
  struct members {
    share_ledger::node_names heard;
    share_ledger::node_names forgotten;
    std::map<std::string, base::duration, std::less<>> ahead; // their wall clocks, where measured
  };

  using on_changes = std::function<void(std::optional<consensus::changes>)>;

  std::function<void(consensus::wish, consensus::on_answer)> ask;
  std::function<void(consensus::log_index after, std::string prefix, base::duration patience, on_changes)> watch;
  std::function<members()> look;
};

/// What the processes of the tree work with. All of it outlives them.
struct egress_inputs {
  std::shared_ptr<egress::board> board;
  std::string node;
  std::uint64_t seed = 0;         // another one at each start
  process::home* io = nullptr;    // where checks dial
  process::home* aside = nullptr; // where a process may wait for a disk
  decltype(link_tools::make_link) make_link;

  /// Where a health check dials.
  std::function<net::dial_options(const conf::exchange_config&)> target_of;

  /// Starts a process that logs in once through `through`; `done` is called on any thread, unless it is stopped before.
  /// None: the account cannot spare the credits now.
  std::function<std::optional<caf::actor>(const due_check&, std::shared_ptr<way> through,
                                          std::function<void(login_result)> done)>
      check_login;

  /// Does not wait.
  std::function<void(observe::event, bool is_alert)> tell;
  std::optional<log_access> log{}; // none: the node is in no cluster
};

/// Work for a process, from a callback on another thread.
struct posted_call {
  std::function<void()> what;
};

} // namespace cafnode::egress

CAFNODE_LOCAL_MESSAGE(cafnode::egress::posted_call)

namespace cafnode::egress {

/// Gives a function that any thread may call, and that has `self` call `what` with its argument; nothing once `self`
/// has ended. `self` accepts posted_call.
template<class Argument>
[[nodiscard]] std::function<void(Argument)> posted_to(process::process_base& self, std::function<void(Argument)> what) {
  return [address = self.address(), what = std::move(what)](Argument argument) {
    if (const auto still = caf::actor_cast<caf::actor>(address))
      process::tell_anonymous(still, posted_call{[what, argument = std::move(argument)] { what(argument); }});
  };
}

} // namespace cafnode::egress

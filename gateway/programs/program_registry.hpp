#pragma once

#include "actors/risk/rule_command.hpp"
#include "gateway/event_loop.hpp"
#include "supervisors/supervisor.hpp"

#include <map>

namespace cafnode::trading {
class strategy_service;
} // namespace cafnode::trading

namespace cafnode::gateway {

class client_socket;
class program_actor;

/// What a runner says when a copy has exited.
struct exit_report {
  std::string copy;
  risk::program_exit exit{};
  bool was_asked = false; // to stop, by this node or by the runner's own user
  bool has_succeeded = false;
  bool is_last = false; // the runner is about to end
};

/// One runner at this node.
struct program_offer {
  std::weak_ptr<client_socket> runner;
  std::string version;
  std::string copy{};             // that it runs, or is told to start; empty: none
  bool is_stopping = false;       // that copy is told to end
  program_actor* actor = nullptr; // null between two incarnations
};

/// The programs that runners offer at this node, and the supervisors of their actors. It outlives both. The node starts
/// no process: it only tells a runner when to start or stop the one command that the runner has. Of the gateway's
/// thread.
class program_registry : public std::enable_shared_from_this<program_registry> {
public:
  program_registry(std::shared_ptr<trading::strategy_service> strategies, const event_loop& loop)
      : strategies_{std::move(strategies)}, post_{loop.post}, random_hex_{loop.random_hex} {}

  /// Starts the supervisor on the gateway's thread, which is `home`. It has a supervisor for each program. `plan` has
  /// no children. Any thread.
  [[nodiscard]] supervision::start_outcome start_supervisor(caf::actor_system& system, process::home* home,
                                                            supervision::supervisor_plan plan);

  /// `running` is the copy that has outlived the runner's last socket; empty: there is none. False: another runner
  /// offers this program. A runner that offers it again only tells the version of its copy.
  [[nodiscard]] bool offer(const std::string& key, const std::shared_ptr<client_socket>& runner, std::string version,
                           std::string running);
  /// The runner has gone. Its copy may go on through another node.
  void withdraw(const std::string& key, const client_socket& runner);
  /// False: that runner was not told to run this copy.
  [[nodiscard]] bool note_exit(const std::string& key, const client_socket& runner, const exit_report& report);

  /// Null: it is not offered.
  [[nodiscard]] program_offer* find(const std::string& key);
  void start_copy(const std::string& key);
  /// The runner asks the copy to end, and kills it after `grace`.
  void stop_copy(const std::string& key, std::chrono::milliseconds grace, std::string_view why_recalled = {});
  /// Has the log know of the copy that runs.
  void record_offer(const std::string& key);

  [[nodiscard]] const trading::strategy_service& strategies() const noexcept { return *strategies_; }

private:
  [[nodiscard]] supervision::supervisor_plan plan_of(const std::string& key);
  [[nodiscard]] supervision::child_factory factory_of(const std::string& key);
  void record(risk::command::any what) const;

  std::shared_ptr<trading::strategy_service> strategies_;
  decltype(event_loop::post) post_;
  decltype(event_loop::random_hex) random_hex_;
  supervision::supervisor_plan plan_;
  std::map<std::string, program_offer> offers_; // by key
  caf::actor_addr supervisor_;                  // weak, since its factories hold this
};

} // namespace cafnode::gateway

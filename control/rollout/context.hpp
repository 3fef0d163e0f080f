#pragma once

#include "control/push/config_messages.hpp"
#include "control/rollout/log_copy.hpp"
#include "control/rollout/rules.hpp"
#include "control/rollout/status_table.hpp"
#include "runtime/cluster/cluster_board.hpp"
#include "runtime/cluster/master/log_watch.hpp"
#include "runtime/cluster/master/master_board.hpp"
#include "runtime/consensus/group/wish.hpp"
#include "runtime/observe/event.hpp"
#include "runtime/process/process_base.hpp"

#include <map>

namespace cafnode::control::rollout {

/// What a node gives its rollout service. The functions are called on the service's thread.
struct inputs {
  std::string node;
  std::string region;
  std::uint64_t life_id = 0;
  std::shared_ptr<const cluster::cluster_board> nodes;
  std::shared_ptr<const cluster::master_board> master;
  std::shared_ptr<status_table> status;
  std::function<void(consensus::wish, consensus::on_answer)> ask_log;
  std::function<void(cluster::log_watch)> watch_log;
  std::function<caf::actor()> local_config;          // the process that changes this node's configuration
  std::function<conf::loaded()> read_file;           // the host's own, without flags and variables
  std::function<void(const applied_document&)> save; // may block for the disk
  std::function<std::string()> pool_trouble;         // empty: the pools are healthy and have this node's configuration
  std::function<void(observe::event)> publish;
  std::function<std::string()> changed_pool_trouble; // as pool_trouble, of the pools that the latest change can affect
};

/// Work that another thread hands to the service.
struct posted_work {
  std::function<void()> run;
};

/// What the parts of the service share: its copy of the log, and the ways to the log and to the node's configuration.
/// Every callback runs on the service's thread, and is followed by `on_change`.
class service_context {
public:
  service_context(process::process_base& self, inputs given, std::function<void()> on_change)
      : self_{self}, given_{std::move(given)}, on_change_{std::move(on_change)} {}

  [[nodiscard]] const inputs& given() const noexcept { return given_; }

  [[nodiscard]] const log_copy& log() const noexcept { return log_; }

  [[nodiscard]] base::moment now() const { return self_.now(); }

  /// By name, the absent ones too.
  [[nodiscard]] std::vector<member> members() const;

  /// Keeps the copy up to date. Called again and again, it also retries what has failed.
  void follow_log();
  /// Whether the copy holds all that was committed when this service began; a restarted node first replays old
  /// versions.
  [[nodiscard]] bool is_current() const;

  /// Gives the revision of `config/state` as the master has it; none: no master answers.
  void read_revision(std::function<void(std::optional<consensus::log_index>)> done);
  void write(consensus::command what, std::function<void(const consensus::wish_answer&)> done);
  /// Writes unless the log has these bytes already, or a write of the key is under way or has just failed.
  void ensure(const std::string& key, const std::string& bytes);
  /// A request that is not answered ends as `busy`.
  void ask_local(config_wish wanted, std::function<void(const config_answer&)> done);
  void publish(std::string_view kind, std::string cause, std::uint64_t number) const;

private:
  void ask_log(consensus::wish wanted, std::function<void(const consensus::wish_answer&)> done);
  [[nodiscard]] std::function<void(std::function<void()>)> poster();

  process::process_base& self_;
  inputs given_;
  std::function<void()> on_change_;
  log_copy log_;
  std::optional<consensus::log_index> revision_at_start_;
  std::map<std::string, base::time_point, std::less<>> held_until_; // by key; "" is the watch, state_key the first read
  std::map<std::string, consensus::log_index> written_at_; // the copy shows a write later than its answer comes
};

} // namespace cafnode::control::rollout

CAFNODE_LOCAL_MESSAGE(cafnode::control::rollout::posted_work)

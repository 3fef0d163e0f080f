#include "actors/pool/checkpoint_builder.hpp"

#include "actors/orders/trading_thread.hpp"
#include "actors/pool/state/queue_replay.hpp"
#include "runtime/cluster/master/cluster_log.hpp"
#include "runtime/process/spawn.hpp"

namespace cafnode::pool {

namespace {

using on_checkpoint = std::function<void(std::optional<command::checkpoint>)>;

std::optional<command::checkpoint> checkpoint_of(std::vector<consensus::shared_value> values) {
  const orders::private_state_scope scope;
  const auto replayed = replay_queue(std::move(values));
  if (!replayed)
    return std::nullopt;
  return command::checkpoint{replayed->state.tables().applied, 0, 0, replayed->state.checkpoint()};
}

/// It lives for one checkpoint.
class checkpoint_builder final : public process::process_base {
public:
  checkpoint_builder(caf::actor_config& config, std::vector<consensus::shared_value> values, on_checkpoint done)
      : process_base{config, "cluster/pools/checkpoint"}, values_{std::move(values)}, done_{std::move(done)} {}

private:
  caf::behavior behave() override {
    done_(checkpoint_of(std::move(values_)));
    stop({});
    return {};
  }

  std::vector<consensus::shared_value> values_;
  on_checkpoint done_;
};

} // namespace

void build_checkpoint(caf::actor_system& system, cluster::cluster_log& log, on_checkpoint done) {
  static_cast<void>(log.copy([&system, done = std::move(done)](cluster::log_copy copy) {
    static_cast<void>(process::spawn_process<checkpoint_builder>(system, process::spawn_options{},
                                                                 std::move(copy.committed.values), done));
  }));
}

} // namespace cafnode::pool

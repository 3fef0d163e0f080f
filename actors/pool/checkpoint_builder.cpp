#include "actors/pool/checkpoint_builder.hpp"

#include "actors/orders/trading_thread.hpp"
#include "migrate/old_queue.hpp"
#include "runtime/cluster/master/cluster_log.hpp"
#include "runtime/process/spawn.hpp"

namespace cafnode::pool {

namespace {

using on_checkpoint = std::function<void(std::optional<command::checkpoint>)>;

std::optional<command::checkpoint> checkpoint_of(std::vector<consensus::shared_value> values, bool converts) {
  const orders::private_state_scope scope;
  const auto replayed = converts ? migrate::replay_old_queue(values) : replay_queue(std::move(values));
  if (!replayed)
    return std::nullopt;
  return command::checkpoint{replayed->state.tables().applied, 0, 0, replayed->state.checkpoint()};
}

/// It lives for one checkpoint.
class checkpoint_builder final : public process::process_base {
public:
  checkpoint_builder(caf::actor_config& config, std::vector<consensus::shared_value> values, bool converts,
                     on_checkpoint done)
      : process_base{config, "cluster/pools/checkpoint"},
        values_{std::move(values)},
        converts_{converts},
        done_{std::move(done)} {}

private:
  caf::behavior behave() override {
    done_(checkpoint_of(std::move(values_), converts_));
    stop({});
    return {};
  }

  std::vector<consensus::shared_value> values_;
  bool converts_;
  on_checkpoint done_;
};

} // namespace

void build_checkpoint(caf::actor_system& system, cluster::cluster_log& log, bool converts, on_checkpoint done) {
  static_cast<void>(log.copy([&system, converts, done = std::move(done)](cluster::log_copy copy) {
    static_cast<void>(process::spawn_process<checkpoint_builder>(system, process::spawn_options{},
                                                                 std::move(copy.committed.values), converts, done));
  }));
}

} // namespace cafnode::pool

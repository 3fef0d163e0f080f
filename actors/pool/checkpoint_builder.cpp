#include "actors/pool/checkpoint_builder.hpp"

#include "actors/orders/trading_thread.hpp"
#include "actors/pool/state/queue_replay.hpp"
#include "runtime/cluster/master/cluster_log.hpp"
#include "runtime/process/spawn.hpp"

#include <malloc.h>

namespace cafnode::pool {

namespace {

constexpr std::size_t large_checkpoint_bytes = 1'000'000;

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
    auto made = checkpoint_of(std::move(values_));
    // Any worker may build one, and each would keep the memory of a whole state in its arena.
    if (made && made->bytes.size() >= large_checkpoint_bytes)
      ::malloc_trim(0);
    done_(std::move(made));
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
